//! The summary of a run, which `paxos run` prints after the events.

use paxos_playground::base::{Vote, shorten};
use paxos_playground::clients::Linearizability;
use paxos_playground::protocol::Invariant;
use paxos_playground::record::{ClientCommand, Configuration, LogState, Number, Violation};
use paxos_playground::scenario::{Expect, Expected, Reached, Scenario};
use paxos_playground::simulation::{Cluster, Names, shorten_value};
use serde::Serialize;
use serde_json::{Map, Value};

/// The last line of `--json`, and the only one with `"event": "end"`. Scripts rely on the field names.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    event: &'static str,
    scenario: String,
    seed: u64,
    at: u64,
    events: u64,
    pub chosen: Option<String>,
    /// What each learner that is up has learned.
    learned: Vec<Learned>,
    /// For Multi-Paxos, the log and the state of its servers and clients.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogState>,
    pub violations: Vec<Violation>,
    /// The time of the next event, if the scenario's `until` or a limit ended the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<u64>,
    /// A description of the limit that cut the run short.
    #[serde(skip_serializing_if = "Option::is_none")]
    limit: Option<String>,
    /// Descriptions of the scenario's scripted actions that never ran, because the message that they refer to was never
    /// sent.
    pub never_sent: Vec<String>,
    /// The scenario's notes (captions) that never appeared, each with the reason.
    pub notes_left_out: Vec<String>,
    /// The scenario's `expect` field.
    expect: Map<String, Value>,
    pub missed: Vec<String>,
    /// The violated invariants other than the one that the scenario expects.
    pub also_failed: Vec<&'static str>,
    /// Whether every expectation was met.
    pub met: bool,
    /// The cluster's configuration, so that `paxos conform` can validate this output as a trace.
    #[serde(flatten)]
    configuration: Option<Configuration>,
}

#[derive(Serialize)]
struct Learned {
    process: String,
    value: Option<String>,
}

/// Describes the answer that a command has received.
fn reply(asked: &ClientCommand) -> String {
    match asked.told {
        Some(Number(number)) => number.to_string(),
        None if asked.is_unset => "nothing".into(),
        None if asked.answered => "done".into(),
        None => "no answer".into(),
    }
}

/// Formats a replicated log, its servers' state and the commands' answers as lines of text. Only the last 20 entries
/// are shown of each list of slots or commands.
pub fn log_lines(log: &LogState, is_violated: bool) -> Vec<String> {
    const MAX_LISTED: usize = 20;
    let slots = (1..)
        .zip(&log.slots)
        .skip(log.slots.len().saturating_sub(MAX_LISTED));
    let mut lines: Vec<String> = slots
        .map(|(slot, value)| match value {
            Some(value) => format!("slot {slot}: “{}”", shorten_value(value)),
            None => format!("slot {slot}: open"),
        })
        .collect();
    lines.extend(log.servers.iter().map(|server| {
        let numbers = server.numbers.iter();
        let numbers: Vec<String> = numbers
            .map(|(key, Number(it))| format!("{key} is {it}"))
            .collect();
        let (name, executed) = (shorten(&server.process, usize::MAX), server.executed);
        let slots = if executed == 1 { "slot" } else { "slots" };
        let is = if numbers.is_empty() { "" } else { ": " };
        let membership = match server.membership {
            Some("leaving") => " (leaving: the new members still need its log)",
            Some(_) => " (removed)",
            None => "",
        };
        format!(
            "{name} has executed {executed} {slots}{is}{}{membership}",
            numbers.join(", ")
        )
    }));
    let clients = log.clients.iter();
    let clients = clients.skip(log.clients.len().saturating_sub(MAX_LISTED));
    lines.extend(clients.map(|asked| {
        let (client, command) = (shorten(&asked.client, usize::MAX), &asked.command);
        format!("{client} requested “{command}”: {}", reply(asked))
    }));
    // The commands that were given directly to a server, without a client.
    let direct = log
        .direct
        .iter()
        .skip(log.direct.len().saturating_sub(MAX_LISTED));
    lines.extend(direct.map(|asked| {
        let told = reply(asked);
        format!(
            "{} was asked for “{}”: {told}",
            shorten(&asked.client, usize::MAX),
            asked.command
        )
    }));
    let overflows = log
        .overflows
        .iter()
        .skip(log.overflows.len().saturating_sub(MAX_LISTED));
    lines.extend(overflows.map(|command| {
        format!("overflow: “{command}” had no effect: the sum does not fit in 64 bits")
    }));
    if log.without_result > 0 {
        lines.push(format!(
            "answers with no result to check: {}",
            log.without_result
        ));
    }
    if !log.clients.is_empty() || log.linearizability == Linearizability::Violated {
        lines.push(describe_linearizability(log.linearizability, is_violated).into());
    }
    lines
}

/// Describes the verdict on the clients' answers. `is_violated` says whether the run has violated any invariant.
fn describe_linearizability(verdict: Linearizability, is_violated: bool) -> &'static str {
    match verdict {
        Linearizability::Holds if is_violated => "no reply has revealed the violation yet",
        Linearizability::Holds => {
            "linearizable: a single server could have given clients the same answers"
        }
        Linearizability::Violated => {
            "not linearizable: no order of the commands explains the answers that clients got"
        }
        Linearizability::Unknown => {
            "linearizability unknown: too many concurrent commands to try every order"
        }
        Linearizability::Unchecked => "linearizability not checked: no client got a result",
    }
}

impl Summary {
    pub fn of(scenario: &Scenario, cluster: &Cluster, reached: Option<Reached>) -> Self {
        let setup = &scenario.setup;
        let text = |vote: Vote| cluster.text(vote.value).to_string();
        let learned = cluster.processes().filter(|(_, process)| process.up);
        let learned = learned.filter_map(|(id, process)| {
            Some(Learned {
                process: setup.spec(id).name.to_string(),
                value: process.node.learned()?.map(text),
            })
        });
        let names = Names::new(setup, cluster);
        let waiting = cluster.waiting().into_iter();
        let missed = scenario.expect.missed(cluster);
        let violations = Violation::all(cluster);
        let also_failed = violations.iter().map(|violation| violation.invariant);
        let also_failed = also_failed.filter(|failed| !is_expected(&scenario.expect, failed));
        Self {
            configuration: Configuration::of(setup),
            event: "end",
            scenario: scenario.id.clone(),
            seed: setup.seed,
            at: cluster.now().0,
            events: cluster.recorded(),
            chosen: cluster.chosen().map(text),
            learned: learned.collect(),
            log: LogState::of(setup, cluster),
            also_failed: also_failed.collect(),
            violations,
            next: cluster.next_due().map(|due| due.0),
            limit: reached.map(|reached| reached.to_string()),
            never_sent: waiting
                .map(|command| names.command(command).to_string())
                .collect(),
            // The caller fills this in, because it needs the run's events.
            notes_left_out: Vec::new(),
            expect: expect_json(&scenario.expect),
            met: missed.is_empty(),
            missed: missed.into_iter().map(|missed| missed.0).collect(),
        }
    }
}

/// Returns whether `failed` is the invariant that the scenario expects to be violated.
pub fn is_expected(expect: &Expect, failed: &str) -> bool {
    matches!(expect.violation, Expected::Just(named) if named.name() == failed)
}

/// Returns whether the scenario expects a particular invariant to be violated.
pub fn expects_violation(expect: &Expect) -> bool {
    matches!(expect.violation, Expected::Just(_))
}

/// Converts the expectations to the JSON of a scenario file.
pub fn expect_json(expect: &Expect) -> Map<String, Value> {
    let value =
        |expected: &Expected<_>| expectation_json(expected, |value: &std::sync::Arc<str>| value);
    let violation = expectation_json(&expect.violation, |named| named.name());
    let fields = [
        ("chosen", value(&expect.chosen)),
        ("learned", value(&expect.learned)),
        ("violation", violation),
        (
            "log",
            expect
                .log
                .as_ref()
                .map(|log| log.iter().map(Option::as_deref).collect()),
        ),
        ("answered", expect.answered.map(Value::from)),
    ];
    let fields = fields.into_iter();
    fields
        .filter_map(|(name, value)| Some((name.to_owned(), value?)))
        .collect()
}

/// Converts one expectation to JSON, or returns `None` if it accepts anything.
fn expectation_json<T>(expected: &Expected<T>, text: impl Fn(&T) -> &str) -> Option<Value> {
    match expected {
        Expected::Anything => None,
        Expected::Nothing => Some(Value::Null),
        Expected::Just(this) => Some(text(this).into()),
    }
}

/// Describes the expectations, if there are any.
pub fn in_words(expect: &Expect) -> Option<String> {
    let value = |expected: &Expected<std::sync::Arc<str>>, what: &str| match expected {
        Expected::Anything => None,
        Expected::Nothing => Some(format!("nothing {what}")),
        Expected::Just(value) => Some(format!("“{}” {what}", shorten_value(value))),
    };
    let violation = match expect.violation {
        Expected::Anything => None,
        Expected::Nothing => Some("no invariant violated".to_owned()),
        Expected::Just(named) => Some(format!("{} violated", Invariant::name(named))),
    };
    let clauses = [
        value(&expect.chosen, "chosen"),
        value(&expect.learned, "learned"),
        expect
            .log
            .as_ref()
            .map(|_| "the given log chosen".to_owned()),
        expect.answered.map(|all| {
            if all {
                "every command answered"
            } else {
                "a command unanswered"
            }
            .to_owned()
        }),
        violation,
    ];
    let clauses: Vec<String> = clauses.into_iter().flatten().collect();
    (!clauses.is_empty()).then(|| clauses.join(", "))
}
