//! Describes a program's processes and messages to the drawing code, by implementing [`Described`].
//!
//! A process is drawn as a *card*: a box with a row for each of its main variables. A program that takes clients'
//! commands, usually a replicated log, has its servers drawn in a ring instead. A *hue* is a color index.

mod clients;
mod console;
mod ring;
mod table;
mod variables;

use std::rc::Rc;

use paxos_sim::base::{Ballot, Phrase, ProcessId, Roles, phrase, shorten};
use paxos_sim::protocol::Protocol as _;
use paxos_sim::protocol::multi::Request;
use paxos_sim::simulation::{Cluster, Command, Envelope, Names, Nth, Process, Selector, Setup};
use paxos_view::view::cards::ExtraRows;
use paxos_view::view::description::{Described, Moment, Placement, Tabulator, power_switch};
use paxos_view::view::face::Tint;
use paxos_view::view::face::label_width;
use paxos_view::view::gist::{Arrow, Gist};
use paxos_view::view::hues::Hues;
use paxos_view::view::node::{Badge, Countdown, Field, Node};
use paxos_view::view::partial_quorums::{PartialQuorum, QuorumKind};
use paxos_view::view::profile::Arrangement;
use paxos_view::view::registry::profile;
use paxos_view::view::style::{Style, Weight};
use paxos_view::view::table::Tone;

use crate::monitor::{Monitor, describe_key};
use crate::property::Property;
use crate::protocol::{Cause, Exchange, Message, Programmed, Step, describe_ticks};
use crate::reply::Variable;
use crate::words::{MAX_SHOWN, without_number};
pub use clients::Clients;
pub use console::{console, startup_output};
pub use ring::reaches_majority;
pub use table::{COMMITTED, STORED, log_table, omission_after};
pub use variables::used_variables;
use variables::{BRIEF, LONG, value, vote};

/// The maximum number of variables on a process's card.
const MAX_ROWS: usize = 5;

/// Returns whether the processes are drawn in a ring, as those of a program that takes commands are.
fn is_ring(setup: &Setup) -> bool {
    profile(setup.protocol).arrangement == Arrangement::Ring
}

/// Shortens `object.field` to `field`, unless that is very short or another variable in `all` has the same field name.
fn short_name<'a>(name: &'a str, all: &[&Variable]) -> &'a str {
    let last = |name: &str| name.rfind('.').map_or(0, |it| it + 1);
    let field = &name[last(name)..];
    let namesakes = all.iter().filter(|it| it.name[last(&it.name)..] == *field);
    match field.len() > 2 && namesakes.count() == 1 {
        true => field,
        false => name.trim_start_matches("disk."),
    }
}

/// Returns whether a cluster that has run to the end of a counterexample still violates a property. If that is a safety
/// property, a violation of any safety property counts.
pub fn still_violates(cluster: &Cluster<Programmed>, property: Property) -> bool {
    let monitor = cluster.observer();
    let is_uninformed = |(id, it): (ProcessId, &Process<Programmed>)| {
        it.up && cluster.roles(id).learner && !monitor.learned.contains_key(&id)
    };
    match property {
        _ if !property.is_liveness() => !monitor.violations.is_empty(),
        _ if !monitor.commands.is_empty() => {
            monitor.commands.values().any(|it| it.answered.is_none())
        }
        Property::Termination => monitor.first.is_none() || cluster.processes().any(is_uninformed),
        _ => monitor.first.is_none(),
    }
}

/// Returns the liveness property that a counterexample violates, if its script has run to the end and the user has
/// added no action.
fn violated_liveness(cluster: &Cluster<Programmed>) -> Option<Property> {
    let (property, length) = cluster.config().counterexample?;
    // A counterexample uses manual delivery, where the time is the number of actions so far.
    let is_over = cluster.now().0 as usize == length && cluster.planned().next().is_none();
    Some(property).filter(|it| it.is_liveness() && is_over && still_violates(cluster, *it))
}

/// Returns the cluster's status line and its tone, or `None` if nothing is decided or violated.
pub fn unmarked_outcome(cluster: &Cluster<Programmed>) -> Option<(String, Tone)> {
    let monitor = cluster.observer();
    if let Some(property) = violated_liveness(cluster).filter(|_| monitor.violations.is_empty()) {
        let text = match property {
            Property::Termination => "Termination is violated: a learner never learns",
            _ if monitor.commands.is_empty() => "Progress is violated: nothing is learned",
            _ => "Progress is violated: a command has no reply",
        };
        return Some((text.into(), Tone::Violation));
    }
    let first = monitor.first.as_ref().map(|(_, it)| shorten(&it.text, 24));
    let answered = monitor
        .commands
        .values()
        .filter(|it| it.answered.is_some())
        .count();
    // `first` is the first learned value, and `second` a different value that was learned later.
    Some(match (monitor.violations.first(), first, &monitor.second) {
        (Some(_), Some(first), Some(second)) => (
            format!(
                "Agreement is violated: {first} and {} are learned",
                shorten(&second.text, 24)
            ),
            Tone::Violation,
        ),
        (Some(violation), ..) => {
            let text = match (violation.property, violation.line) {
                (Property::Exception, Some(line)) => format!("Line {line} throws"),
                (Property::Assertion, Some(line)) => {
                    format!("The assertion in line {line} fails")
                }
                (Property::Agreement, _) if monitor.conflict.is_some() => {
                    format!(
                        "Agreement is violated for {}",
                        describe_key(&monitor.conflict.as_ref()?.0)
                    )
                }
                (property, _) => format!("Violated: {}", property.name()),
            };
            (text, Tone::Violation)
        }
        (None, Some(first), _) => (format!("{first} is learned"), Tone::Chosen),
        _ if answered > 0 => (
            format!(
                "{answered} of {} commands are answered",
                monitor.commands.len()
            ),
            Tone::Chosen,
        ),
        _ if !monitor.committed.is_empty() && !cluster.config().program.traits.takes_requests => (
            format!("Committed: {}", monitor.committed.len()),
            Tone::Chosen,
        ),
        _ => return None,
    })
}

/// Returns the outcome with a symbol for its tone.
pub fn outcome(cluster: &Cluster<Programmed>) -> Option<(String, Tone)> {
    let (text, tone) = unmarked_outcome(cluster)?;
    let symbol = if tone == Tone::Violation {
        '✗'
    } else {
        '◆'
    };
    Some((format!("{symbol} {text}"), tone))
}

impl Described for Programmed {
    /// The fields are, in order: the variables that fit on the card, the proposal, the learned value, and the remaining
    /// variables.
    fn describe_node(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Node {
        let (Moment { cluster, .. }, node) = (moment, &process.node);
        if is_ring(moment.setup) {
            return ring::describe(cluster, id, process);
        }
        let (roles, values) = (cluster.roles(id), &cluster.observer().values);
        let tint = |text: &str| {
            values
                .hue(text)
                .map_or(Tint::Nobody, |hue| Tint::Vote(vote(hue)))
        };
        let variables = used_variables(cluster, id);
        let field = |it: &&Variable| Field {
            name: shorten(short_name(&it.name, &variables), LONG).into(),
            ..Field::new(
                "",
                Some((tint(&it.text), vec![value(&it.text), value(&it.brief)])),
            )
        };
        let mut fields = Vec::from_iter(variables.iter().map(field));
        // The number of rows for variables. An acceptor's card always has two, and `extra_rows` adds the rest.
        let room = usize::from(moment.extra_rows.of(roles)) + 2 * usize::from(roles.acceptor);
        // An acceptor's accepted value matters most. If the variable that holds it does not fit on the card, swap it
        // with the last variable that does.
        let with_value = fields.iter().position(|it| it.tint != Tint::Nobody);
        if let Some(index) = with_value.filter(|&it| roles.acceptor && it >= room) {
            fields.swap(index, room - 1);
        }
        // Otherwise the last row shows the most recently changed variable among those without a row of their own.
        let keeps_last_row = roles.acceptor && with_value.is_some_and(|it| it + 1 >= room);
        if !keeps_last_row && (1..fields.len()).contains(&room) {
            // `changed` lists the most recent change last.
            let recency = |index: &usize| {
                node.changed
                    .iter()
                    .position(|it| *it == variables[*index].name)
            };
            let latest = (room - 1..fields.len()).rev().max_by_key(recency);
            fields.swap(room - 1, latest.unwrap_or(room - 1));
        }
        let hidden = fields.split_off(room.min(fields.len()));
        let has_card = roles.acceptor || roles.proposer;
        fields.resize(if has_card { room } else { 0 }, Field::new("", None));
        if roles.proposer {
            let proposed = node
                .proposal
                .as_ref()
                .map(|it| &it.1)
                .or(cluster.planned_value(id));
            let tint = |text: &str| match tint(&serde_json::Value::from(text).to_string()) {
                Tint::Nobody => Tint::Own,
                tint => tint,
            };
            fields.push(Field::new(
                "wants",
                proposed.map(|it| (tint(it), vec![value(it)])),
            ));
        }
        if roles.learner {
            let all = Vec::from_iter(
                node.contradicted
                    .iter()
                    .chain(&node.learned)
                    .map(|it| it.trim_matches('"')),
            );
            let learned = (!all.is_empty()).then(|| (Tint::Learned, vec![value(&all.join(", "))]));
            fields.push(Field::new("learned", learned));
        }
        // A learner has no card. Its caption shows the first field with a value.
        fields.extend(hidden);
        Node {
            badges: Vec::from_iter(node.learned.as_ref().map(|_| Badge::Learned)),
            fields,
            ..Node::default()
        }
    }

    fn lines(moment: &Moment<Self>, id: ProcessId, process: &Process<Self>) -> Vec<Phrase> {
        let line = |name: &str, text| phrase![shorten(name, LONG), " "].and(value(text));
        let variables = used_variables(moment.cluster, id)
            .into_iter()
            .take(4 * MAX_ROWS);
        let down = (!process.up).then(|| phrase!["down"]);
        let learned = process.node.learned.iter().map(|it| line("learned", it));
        down.into_iter()
            .chain(learned)
            .chain(variables.map(|it| line(&it.name, &it.text)))
            .collect()
    }

    fn extra_rows(cluster: &Cluster<Self>) -> ExtraRows {
        let [acceptor, proposer] = [true, false].map(|is_acceptor| {
            let all = cluster.config().program.rows.get().into_iter().flatten();
            let cards = all.filter(|(roles, _)| {
                roles.acceptor == is_acceptor && (is_acceptor || roles.proposer)
            });
            let rows = cards
                .clone()
                .map(|(_, names)| names.len().min(MAX_ROWS) as u8)
                .max();
            let widths = cards
                .flat_map(|(_, names)| names)
                .map(|name| label_width(name).ceil() as u8);
            (rows.unwrap_or(0), widths.max().unwrap_or(0))
        });
        ExtraRows {
            // An acceptor's card has two rows already.
            acceptor: acceptor.0.saturating_sub(2),
            proposer: proposer.0,
            name_widths: [acceptor.1, proposer.1],
            title_width: 0,
        }
    }

    fn links(cluster: &Cluster<Self>) -> &[[Roles; 2]] {
        cluster.config().program.links.get().map_or(&[], |it| it)
    }

    /// A message has the color of the value that it carries, or else the color of the proposer that sends or receives
    /// it.
    fn style(setup: &Setup, message: &Message, from: ProcessId, to: ProcessId) -> Style {
        let style = Style::of_sender(setup, from);
        let proposer = [from, to]
            .into_iter()
            .find(|it| setup.spec(*it).roles.proposer);
        let hue = message.hue.or(proposer.map(|it| Hues(setup).of(it)));
        Style {
            kind: match message.exchange {
                Some(Exchange::Request(..)) => "request",
                Some(Exchange::Reply(_)) => "reply",
                None if message.is_quiet => "heartbeat",
                None => style.kind,
            },
            hue: hue.unwrap_or(style.hue),
            is_quiet: message.is_quiet,
            ..style
        }
    }

    /// While a counterexample runs as scripted, only the messages that the rest of its script refers to are drawn.
    ///
    /// If an edit of the code has fixed a safety violation, all messages in flight appear when the script ends, so that
    /// the user can deliver them. A program that takes commands has too many messages for that, so they appear only
    /// once the user adds an action.
    fn is_drawn(cluster: &Cluster<Self>, envelope: &Envelope<Message>) -> bool {
        let is_about = |command: &Command| {
            [Selector::Id(envelope.id), Selector::Nth(Nth::of(envelope))]
                .map(Some)
                .contains(&command.message())
        };
        let Some((property, length)) = cluster.config().counterexample else {
            return true;
        };
        let left = cluster.planned().count();
        let is_fixed = left == 0
            && !property.is_liveness()
            && cluster.observer().violations.is_empty()
            && !cluster.config().program.traits.takes_requests;
        // In manual delivery, each action takes one unit of time. So the time plus the number of script entries left
        // equals the script's length, unless the user has added an action.
        is_fixed
            || cluster.now().0 as usize + left != length
            || cluster.planned().any(|(.., command)| is_about(command))
    }

    fn label(_: &Names<Self>, message: &Message, is_brief: bool) -> Phrase {
        let args = shorten(&message.brief, if is_brief { BRIEF } else { LONG });
        phrase![
            format!("{} {args}", shorten(&message.name, LONG))
                .trim_end()
                .to_owned()
        ]
    }

    /// In manual delivery, someone has picked each message, so even a heartbeat matters.
    fn arrow(
        _: &Names<Self>,
        cluster: &Cluster<Self>,
        envelope: &Envelope<Message>,
    ) -> Option<Arrow> {
        let message = &envelope.message;
        (!message.is_quiet || cluster.is_in_hand()).then(|| Arrow {
            label: message.label(MAX_SHOWN),
            ..Arrow::default()
        })
    }

    fn gist(names: &Names<Self>, id: ProcessId, step: &Rc<Step>) -> Option<Gist> {
        let cause = match &step.cause {
            Cause::Proposal(_, text) => {
                // The suffix of a repeated command would look like the id that its reply names.
                let value = Request::parse(text).map_or(&**text, |_| without_number(text));
                Some(format!("proposes {}", shorten(value, MAX_SHOWN)))
            }
            Cause::Timer if step.messages.iter().any(|it| !it.1.is_quiet) => {
                Some("times out".into())
            }
            _ => None,
        };
        let all = Vec::from_iter(cause.into_iter().chain(step.decisions()));
        let text = format!("{} {}", phrase![names.process(id)], all.join(", "));
        (!all.is_empty()).then_some(Gist::Says(text, Tone::Plain))
    }

    fn message_name(message: &Message) -> Option<String> {
        Some(shorten(&message.name, 2 * BRIEF))
    }

    fn step_row(cluster: &Cluster<Self>, step: &Rc<Step>) -> Option<String> {
        let (program, (_, line)) = (&cluster.config().program, step.handler.as_ref()?);
        let effects = Some(step.effects_and_sends(program)).filter(|text| !text.is_empty());
        Some(format!(
            " {} (line {line}): {}",
            step.action_with_sender(program),
            effects
                .as_deref()
                .unwrap_or("no top-level variable changes")
        ))
    }

    fn output(step: &Rc<Step>) -> &[String] {
        &step.outcome.logs
    }

    fn is_tick(step: &Rc<Step>) -> bool {
        step.is_tick()
    }

    fn describe_ticks(cluster: &Cluster<Self>, ticks: &[(ProcessId, &Rc<Step>)]) -> String {
        describe_ticks(
            &cluster.config().program,
            &Vec::from_iter(ticks.iter().map(|&(process, step)| (process, &**step))),
        )
    }

    fn weight(step: &Rc<Step>) -> Weight {
        match Self::summary(step).name {
            "ignored" if step.outcome.logs.is_empty() && step.error.is_none() => Weight::Routine,
            _ if step.is_tick() && step.outcome.logs.is_empty() => Weight::Routine,
            _ => Weight::Notable,
        }
    }

    fn actions(
        setup: &Setup,
        cluster: &Cluster<Self>,
        process: ProcessId,
    ) -> Vec<(String, Command)> {
        // The user fires a program's timers only in manual delivery (`is_in_hand`). Otherwise they fire by themselves.
        let has_timer = cluster.is_in_hand()
            && cluster
                .process(process)
                .is_some_and(|it| it.node.due.is_some());
        let label = if has_timer { "Fire timer" } else { "Retry now" };
        let retry = (has_timer || cluster.roles(process).can_be_asked())
            .then(|| (label.into(), Command::Timeout { process }));
        [power_switch(setup, cluster, process)]
            .into_iter()
            .chain(retry)
            .collect()
    }

    fn countdown(moment: &Moment<Self>, id: ProcessId) -> Option<Countdown> {
        let node = &moment.cluster.process(id)?.node;
        let due = node.due.filter(|_| !moment.cluster.is_in_hand())?;
        Some(Countdown {
            kind: "timeout",
            due: due as f64,
            full: due.saturating_sub(node.waits_since).max(1) as f64,
        })
    }

    fn tabulator(setup: &Setup) -> Option<Box<dyn Tabulator<Self>>> {
        is_ring(setup).then(|| Box::new(table::Log) as _)
    }

    /// Returns whether the program has a replicated log to show. Not every program with clients does: a replicated
    /// register has no slots.
    fn has_table(cluster: &Cluster<Self>) -> bool {
        let has_log = |it: &Process<Self>| {
            it.node
                .status
                .as_ref()
                .is_some_and(|it| it.length.is_some())
        };
        cluster.config().program.traits.uses_commit || cluster.processes().any(|it| has_log(it.1))
    }

    /// Returns the quorum behind each learned value, except in a ring.
    fn marked_quorums(moment: &Moment<Self>, placement: Placement) -> Vec<(PartialQuorum, String)> {
        let Monitor {
            support, values, ..
        } = moment.cluster.observer();
        if placement.frame.has_ring() {
            return Vec::new();
        }
        let labeled = support.decisions.iter().map(|decision| {
            let count = decision.supporters.len() as u16;
            let quorum = PartialQuorum {
                ballot: Ballot::NONE,
                value: Some(vote(values.hue(&decision.value.json).unwrap_or(0)).value),
                kind: QuorumKind::Vote,
                members: decision.supporters.clone(),
                have: count,
                need: count,
                chosen: true,
            };
            let label = format!("decide {}", shorten(&decision.value.text, BRIEF));
            (quorum, label)
        });
        labeled.collect()
    }

    fn status(moment: &Moment<Self>) -> Option<(String, Tone)> {
        outcome(moment.cluster)
    }
}
