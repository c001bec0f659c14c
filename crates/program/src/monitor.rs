//! Watches the steps of one run of a user's program for violations of safety: agreement, validity, linearizability,
//! exceptions and failed assertions.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::clients::{Answer, Linearizability, Operation, check_operations};
use paxos_sim::protocol::multi::Request;
use serde_json::Value;

use crate::program::Program;
use crate::property::Property;
use crate::reply::{Effects, Learned, Response};
use crate::status::{Slots, slot_of};
use crate::support::Support;
use crate::values::Values;
use crate::words;

/// The first violation of a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub property: Property,
    /// A sentence that describes the violation.
    pub text: String,
    /// The line that threw or asserted.
    pub line: Option<u32>,
}

/// A client command, such as `set x 1`, that has been sent to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub text: Arc<str>,
    request: Request,
    /// The client that sent the command. If `None`, the command was given directly to a server, and counts as answered
    /// as soon as the program calls `reply`.
    pub client: Option<ProcessId>,
    /// The logical time (see `Monitor::ticks`) at which the command started.
    asked: u32,
    /// The logical time of the command's answer, and that answer.
    pub answered: Option<(u32, Answer)>,
    /// The command's position in the order in which commands were first committed or replied to.
    rank: Option<u32>,
}

impl Command {
    /// Describes the command and its result.
    pub fn outcome(&self, id: i64) -> String {
        let result = match self.answered {
            Some((_, Answer::Number(number))) => format!("returned {}", serde_json::json!(number)),
            Some((_, Answer::Done)) => "was done".into(),
            None => "had no reply".into(),
        };
        format!("{} {result}", words::command(id, &self.text))
    }
}

/// The safety monitor's record of everything proposed, learned, committed and answered. A crash erases none of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Monitor {
    /// The proposed values, as JSON.
    proposed: BTreeSet<String>,
    /// The first value that any process has learned.
    pub first: Option<(ProcessId, Learned)>,
    /// The first learned value that differs from `first`.
    pub second: Option<Learned>,
    /// The first value that each process has learned.
    pub learned: BTreeMap<ProcessId, Learned>,
    /// The first value that any process has committed for each key.
    pub committed: BTreeMap<String, (ProcessId, Learned)>,
    /// The keys of `committed` that are slot numbers.
    pub slots: Slots,
    /// The first commit that contradicts another: its key, its process and its value.
    pub conflict: Option<(String, ProcessId, Learned)>,
    /// The id of the first command whose answer violates linearizability.
    pub wrong_reply: Option<i64>,
    /// The commands by their ids.
    pub commands: BTreeMap<i64, Command>,
    /// A logical clock, which advances whenever a command starts or is answered.
    ticks: u32,
    /// The number of commands that have a rank.
    ranked: u32,
    /// Whether the latest linearizability check ran out of budget before reaching a verdict.
    pub is_order_unknown: bool,
    /// Whether `learn` has been called with a second argument, which suggests that the user meant `commit`.
    pub learns_pairs: bool,
    /// The first reply whose result cannot be checked, as in “true for “cas x 0 1””.
    pub unchecked: Option<String>,
    /// The time of the latest step.
    pub clock: u64,
    pub violations: Vec<Violation>,
    /// The colors of the proposed values. Only the simulator records them, for drawing.
    pub values: Values,
    /// The quorums behind the learned values. Only the simulator records them, for drawing.
    pub support: Support,
}

impl Monitor {
    pub fn propose(&mut self, value: &str) {
        self.proposed.insert(Value::from(value).to_string());
    }

    /// Records the start of a command, unless this is a retry.
    pub fn ask(&mut self, id: i64, text: &Arc<str>, request: &Request, client: Option<ProcessId>) {
        self.ticks += 1;
        self.commands.entry(id).or_insert_with(|| Command {
            text: text.clone(),
            request: request.clone(),
            client,
            asked: self.ticks,
            answered: None,
            rank: None,
        });
    }

    /// Records that a command has taken effect, unless it already has.
    fn rank(&mut self, id: i64) {
        if let Some(command) = self.commands.get_mut(&id).filter(|it| it.rank.is_none()) {
            command.rank = Some(self.ranked);
            self.ranked += 1;
        }
    }

    /// Ranks the commands within a committed value, such as a log entry or a batch.
    fn rank_within(&mut self, value: &Value) {
        match (value, value["id"].as_i64()) {
            (_, Some(id)) if value["op"].is_string() => self.rank(id),
            (Value::Array(items), _) => items.iter().for_each(|it| self.rank_within(it)),
            (Value::Object(fields), _) => fields.values().for_each(|it| self.rank_within(it)),
            _ => {}
        }
    }

    /// Records the answer to a command, unless it already has one.
    pub fn answer(
        &mut self,
        Response {
            id,
            result,
            has_result,
        }: Response,
    ) {
        let Some(command) = self
            .commands
            .get_mut(&id)
            .filter(|it| it.answered.is_none())
        else {
            return;
        };
        self.ticks += 1;
        // A write may be answered without its result.
        let answer = match command.request {
            Request::Get(_) => Answer::Number(result),
            Request::Cas(..) if has_result => Answer::Number(result),
            _ => result.map_or(Answer::Done, |_| Answer::Number(result)),
        };
        command.answered = Some((self.ticks, answer));
        if self
            .violations
            .iter()
            .all(|it| it.property != Property::Linearizability)
        {
            self.check_linearizability(id);
        }
    }

    /// Returns the linearizability verdict for the answers so far.
    pub fn linearizability(&self) -> Linearizability {
        if self
            .violations
            .iter()
            .any(|it| it.property == Property::Linearizability)
        {
            Linearizability::Violated
        } else if self.is_order_unknown {
            Linearizability::Unknown
        } else if self
            .commands
            .values()
            .any(|it| matches!(it.answered, Some((_, Answer::Number(_)))))
        {
            Linearizability::Holds
        } else {
            Linearizability::Unchecked
        }
    }

    /// Returns the commands as their clients have seen them, in the order of their ids.
    pub fn operations(&self) -> Vec<Operation> {
        let operations = self
            .commands
            .values()
            .enumerate()
            .map(|(place, it)| Operation {
                session: place,
                request: it.request.clone(),
                asked: it.asked,
                answered: it.answered,
                place,
                // The check verifies this order in one pass, and searches for another only if it fails.
                rank: it.rank,
            });
        operations.collect()
    }

    /// Checks linearizability after the answer to the command with id `latest`.
    fn check_linearizability(&mut self, latest: i64) {
        match check_operations(&self.operations()).0 {
            Linearizability::Violated => {
                self.wrong_reply = Some(latest);
                let others = self.commands.iter().rev().filter(|(id, _)| **id != latest);
                let mut others = Vec::from_iter(others.take(6).map(|(id, it)| it.outcome(*id)));
                others.reverse();
                let mut text = format!(
                    "The command {}, which no order of the commands explains.",
                    self.commands[&latest].outcome(latest)
                );
                if !others.is_empty() {
                    text += &format!(" Before that, {}.", words::list(&others));
                }
                self.report(Property::Linearizability, text, None);
            }
            verdict => self.is_order_unknown = verdict == Linearizability::Unknown,
        }
    }

    /// Checks and records a step's calls of `commit` and `reply`.
    fn see_commits(&mut self, program: &Program, process: ProcessId, outcome: &Effects) {
        for (key, value) in &outcome.commits {
            let Some((earlier, first)) = self.committed.get(key) else {
                self.committed.insert(key.clone(), (process, value.clone()));
                slot_of(key).inspect(|&it| self.slots.insert(it));
                self.rank_within(&serde_json::from_str(&value.json).unwrap_or_default());
                continue;
            };
            if !is_same_json(&first.json, &value.json) {
                let text = format!(
                    "{} committed {} for {}, and now {} commits {}.",
                    program.name(*earlier),
                    shorten(&first.text, 120),
                    describe_key(key),
                    program.name(process),
                    shorten(&value.text, 120),
                );
                self.conflict
                    .get_or_insert_with(|| (key.clone(), process, value.clone()));
                self.report(Property::Agreement, text, None);
            }
        }
        for response in &outcome.replies {
            self.rank(response.id);
            match self.commands.get(&response.id) {
                Some(command) if command.client.is_none() => self.answer(*response),
                // A client's command is answered only when the reply reaches the client.
                Some(_) => {}
                None => {
                    let text = format!(
                        "{} replies to #{}, a command that no client has sent.",
                        program.name(process),
                        response.id
                    );
                    self.report(Property::Linearizability, text, None);
                }
            }
        }
    }

    /// Checks and records the effects of one step.
    pub fn see(&mut self, program: &Program, process: ProcessId, outcome: &Effects) {
        self.learns_pairs |= outcome.learns_pairs;
        if let (None, Some((id, result))) = (&self.unchecked, outcome.unchecked.first()) {
            self.unchecked = self
                .commands
                .get(id)
                .map(|command| format!("{result} for “{}”", words::without_number(&command.text)));
        }
        self.see_commits(program, process, outcome);
        let name = program.name(process);
        if let Some(failure) = &outcome.failure {
            let (line, text) = (failure.line, shorten(&failure.text, 300));
            let text = match failure.property {
                Property::Assertion if text.is_empty() => {
                    format!("The assertion in line {line} fails on {name}.")
                }
                Property::Assertion => {
                    format!("The assertion in line {line} fails on {name}: {text}")
                }
                _ => format!("Line {line} throws on {name}: {text}"),
            };
            self.report(failure.property, text, Some(line));
        }
        for learned in &outcome.learns {
            let value = shorten(&learned.text, 60);
            self.learned
                .entry(process)
                .or_insert_with(|| learned.clone());
            let (earlier, first) = self
                .first
                .get_or_insert_with(|| (process, learned.clone()))
                .clone();
            if !program.traits.takes_requests && !self.proposed.contains(&learned.json) {
                let text = format!("{name} learns {value}, which no process has proposed.");
                self.report(Property::Validity, text, None);
            }
            if first.json != learned.json {
                self.second.get_or_insert_with(|| learned.clone());
                let (earlier, first) = (program.name(earlier), shorten(&first.text, 60));
                let text = format!("{earlier} learned {first}, and now {name} learns {value}.");
                self.report(Property::Agreement, text, None);
            }
        }
    }

    /// Records a violation, unless its property already has one.
    pub fn report(&mut self, property: Property, text: String, line: Option<u32>) {
        if self.violations.iter().all(|it| it.property != property) {
            self.violations.push(Violation {
                property,
                text,
                line,
            });
        }
    }
}

/// Describes a key of `commit`: “slot 3” for a number, and otherwise the quoted text.
pub fn describe_key(key: &str) -> String {
    match key.parse::<i64>() {
        Ok(slot) => format!("slot {slot}"),
        Err(_) => format!("“{}”", shorten(key, 60)),
    }
}

/// Returns whether two texts are equal, or are JSON that differs only in the order of keys.
fn is_same_json(one: &str, other: &str) -> bool {
    let parse = |text| serde_json::from_str::<Value>(text).ok();
    one == other || parse(one).is_some_and(|value| Some(value) == parse(other))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Forty additions have no reply, and a read sees every second one. A search would try their subsets.
    fn verdict(sum: i64, entry: fn(Value) -> Value) -> Linearizability {
        let mut monitor = Monitor::default();
        let additions = (0..40).map(|id| format!("add x {}", 1_i64 << id));
        for (id, text) in (0..).zip(additions.chain(["get x".into()])) {
            let request = Request::parse(&text).unwrap();
            monitor.ask(id, &text.into(), &request, None);
        }
        for id in (0..=40).step_by(2) {
            monitor.rank_within(&entry(json!({"id": id, "op": "add"})));
        }
        monitor.answer(Response {
            id: 40,
            result: Some(sum),
            has_result: true,
        });
        monitor.linearizability()
    }

    #[test]
    fn the_order_of_commits_decides_what_a_search_cannot() {
        let sum = 0x55_5555_5555;
        assert_eq!(verdict(sum, |command| command), Linearizability::Holds);
        let batch = |command| json!({"term": 1, "batch": [null, command]});
        assert_eq!(verdict(sum, batch), Linearizability::Holds);
        assert_eq!(verdict(sum, |_| Value::Null), Linearizability::Unknown);
        assert_ne!(verdict(-1, |command| command), Linearizability::Holds);
    }
}
