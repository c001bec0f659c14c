//! What the checker answers about a log, in the words of every [`Report`].

use crate::checker::{LogAction, LogModel, ModelNames, Outcome, Stop, Symmetry, Verdict};
use crate::protocol::multi::{Mutation, Property};
use crate::protocol::{Invariant, ProtocolName};
use crate::scenario::Scenario;

use super::about::{AboutScenario, because, listed, texts};
use super::coverage::no_effect;
use super::report::more_room;
use super::{About, AboutBallot, LogQuestion, PosedLog, Report, Step};

impl<'a> Report<'a> {
    /// The result of a check of a log.
    pub fn of_log(posed: &'a PosedLog, outcome: &Outcome<LogAction>, seconds: f64) -> Self {
        let PosedLog {
            model,
            names,
            about,
        } = posed;
        let progress = outcome.progress;
        let (verdict, limit, trace) = match &outcome.verdict {
            Verdict::Holds => ("holds", None, None),
            // A log is searched for what breaks the property.
            Verdict::Violated { trace, .. } | Verdict::Found { trace } => {
                ("violated", None, Some(trace))
            }
            Verdict::Incomplete(stop) => ("incomplete", Some(stop.name()), None),
        };
        let masked = || Some(no_effect(model.threat_to(model.property)?, about.property));
        let vacuous = model.vacuous().or_else(|| about.warning()).or_else(masked);
        Self {
            verdict,
            property: model.property.name(),
            distinct: progress.distinct,
            generated: progress.generated,
            depth: progress.depth,
            frontier: progress.frontier,
            steps: trace.map(Vec::len),
            seconds,
            bytes: progress.bytes,
            trace: trace
                .into_iter()
                .flatten()
                .map(|action| step(names, action))
                .collect(),
            // There is always a higher ballot, and always another slot.
            stuck: None,
            limit,
            symmetry: model.symmetry.name(),
            vacuous: vacuous.filter(|_| verdict == "holds"),
            advice: match outcome.verdict {
                Verdict::Incomplete(stop) => advice(model, stop),
                _ => Vec::new(),
            },
            about,
        }
    }
}

impl About {
    #[cold]
    pub(super) fn of_log(
        question: &LogQuestion,
        scenario: Option<&Scenario>,
        model: &LogModel,
        names: &ModelNames,
    ) -> Self {
        let leaders = texts(&names.proposers[..model.ballots as usize]);
        let commands = texts(&names.values[..model.commands as usize]);
        let property = model.property.name();
        let watched = ProtocolName::MultiPaxos.invariants().iter();
        let more = model.takes_more().map(|(_, ballots, _)| ballots);
        let quoted = commands.iter().map(|command| format!("“{command}”"));
        let not_asked: Vec<_> = watched
            .map(Invariant::name)
            .filter(|name| *name != property)
            .collect();
        let others = Property::ALL
            .iter()
            .map(|other| other.name())
            .filter(|name| *name != property);
        let not_checked = format!("not checked: {}", others.collect::<Vec<_>>().join(", "));
        // A scenario may expect a violation that Multi-Paxos has no property for.
        let expecting =
            scenario.filter(|its| its.expected_violation().map(Invariant::name) == Some(property));
        Self {
            scenario: scenario.map(AboutScenario::of),
            protocol: ProtocolName::MultiPaxos.name(),
            acceptors: model.acceptors,
            values: model.commands,
            ballots: model.ballots,
            slots: Some(model.slots),
            style: Some(model.style.name()),
            phase1: model.phase1,
            phase2: model.phase2,
            quorums: None,
            broken: model.mutations.iter().map(Mutation::name).collect(),
            variants: Vec::new(),
            property,
            reach: None,
            property_because: because(question.property.is_some(), expecting),
            not_asked,
            symmetry: model.symmetry.name(),
            proposals: (0..)
                .zip(&leaders)
                .map(|(ballot, leader)| AboutBallot {
                    ballot,
                    proposer: leader.clone(),
                    stands_for: None,
                    proposes: None,
                })
                .collect(),
            added: Vec::new(),
            left_out: Vec::new(),
            forgets: None,
            takes_more_ballots: more.filter(|more| *more > model.ballots),
            max_states: None,
            max_memory: None,
            says: vec![
                format!("leaders, one for each ballot: {}", leaders.join(", ")),
                format!("commands: {}", listed("and", quoted.collect())),
                format!("style {}: {}", model.style.name(), model.style.meaning()),
                format!("property {property}: {}", meaning(model.property)),
                not_checked,
            ],
            proposers: leaders,
            value_names: commands,
            acceptor_names: texts(&names.acceptors),
        }
    }
}

/// What a property says, as a part of a sentence.
fn meaning(property: Property) -> String {
    let meaning = property.meaning().trim_end_matches('.');
    let (first, rest) = meaning.split_at(1);
    first.to_lowercase() + rest
}

/// What makes a check of this end sooner, the most helpful first.
fn advice(model: &LogModel, stop: Stop) -> Vec<String> {
    let mut advice = Vec::new();
    if model.symmetry == Symmetry::NONE {
        advice.push("symmetry both merges states that differ only in names".into());
    }
    let bounds = [("ballots", model.ballots), ("slots", model.slots)];
    for (what, many) in bounds.into_iter().filter(|(_, many)| *many > 1) {
        let fewer = many - 1;
        advice.push(format!("{fewer} {what} give far fewer states than {many}"));
    }
    advice.extend(more_room(stop));
    advice
}

/// A step with its numbers and its sentence.
fn step(names: &ModelNames, action: &LogAction) -> Step {
    let says = says(names, action);
    let of = |action, acceptor, replica, ballot, slot, value| Step {
        action,
        acceptor,
        replica,
        ballot,
        slot,
        value,
        says,
    };
    match *action {
        LogAction::Phase1a { ballot } => of("Phase1a", None, None, Some(ballot), None, None),
        LogAction::Phase1b { acceptor, ballot } => {
            of("Phase1b", Some(acceptor), None, Some(ballot), None, None)
        }
        LogAction::Phase2a {
            ballot,
            slot,
            command,
        } => of("Phase2a", None, None, Some(ballot), Some(slot), command),
        LogAction::Phase2b {
            acceptor,
            ballot,
            slot,
            command,
        } => {
            let (ballot, slot) = (Some(ballot), Some(slot));
            of("Phase2b", Some(acceptor), None, ballot, slot, command)
        }
        LogAction::Execute {
            replica,
            slot,
            command,
        } => of("Execute", None, Some(replica), None, Some(slot), command),
        LogAction::Answer {
            ballot,
            slot,
            command,
        } => of(
            "Answer",
            None,
            None,
            Some(ballot),
            Some(slot),
            Some(command),
        ),
    }
}

/// A step as a sentence without its full stop.
fn says(names: &ModelNames, action: &LogAction) -> String {
    let what = |command: Option<u32>| match command {
        Some(command) => format!("“{}”", names.values[command as usize]),
        None => String::from("a no-op"),
    };
    let accept = |ballot, slot, command| {
        let (ballot, slot) = (names.ballot(ballot), slot + 1);
        format!("Accept({ballot}, slot {slot}, {})", what(command))
    };
    let leader = |ballot: u32| &names.proposers[ballot as usize];
    let acceptor = |acceptor: u32| &names.acceptors[acceptor as usize];
    match *action {
        LogAction::Phase1a { ballot } => {
            format!("{} sends Prepare({})", leader(ballot), names.ballot(ballot))
        }
        LogAction::Phase1b {
            acceptor: who,
            ballot,
        } => {
            let ballot = names.ballot(ballot);
            format!(
                "{} receives Prepare({ballot}) and promises for all slots",
                acceptor(who)
            )
        }
        LogAction::Phase2a {
            ballot,
            slot,
            command,
        } => format!("{} sends {}", leader(ballot), accept(ballot, slot, command)),
        LogAction::Phase2b {
            acceptor: who,
            ballot,
            slot,
            command,
        } => format!(
            "{} receives {} and votes",
            acceptor(who),
            accept(ballot, slot, command)
        ),
        LogAction::Execute {
            replica,
            slot,
            command,
        } => format!(
            "{} executes slot {}, {}",
            leader(replica),
            slot + 1,
            what(command)
        ),
        LogAction::Answer {
            ballot, command, ..
        } => format!(
            "{} tells the client that {} is done",
            leader(ballot),
            what(Some(command))
        ),
    }
}
