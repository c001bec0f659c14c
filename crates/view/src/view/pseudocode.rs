//! The pseudocode of each protocol, line by line, and which lines an event has run.

use crate::base::ProcessId;
use crate::protocol::single::{AcceptorStep, LearnerStep, Mutation, ProposerStep, ValueSource};
use crate::protocol::{AnyStep, ProtocolName, Unfinished, naive, single};
use crate::simulation::Fact;

/// A line of the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Its name: the role's letter and a number.
    pub id: &'static str,
    /// How deep it stands.
    pub indent: u8,
    /// What it says.
    pub text: &'static str,
    /// What breaks the rules that are in it.
    pub mutations: Vec<Mutation>,
}

mod log;

/// A line as it is written here: its name, how deep it stands, and what it says.
type Written = (&'static str, u8, &'static str);

/// Returns the roles of a protocol with what each of them does.
pub fn of(protocol: ProtocolName) -> Vec<(&'static str, Vec<Line>)> {
    let roles: &[&[Written]] = match protocol {
        ProtocolName::Paxos => &[&PROPOSER, &ACCEPTOR, &LEARNER],
        ProtocolName::FirstVote => &[&ASKER, &VOTER, &COUNTER],
        ProtocolName::MultiPaxos => &[&log::LEADER, &log::ACCEPTOR, &log::REPLICA, &log::CLIENT],
    };
    let lines = |written: &[Written]| {
        let lines = written.iter().map(|&(id, indent, text)| Line {
            id,
            indent,
            text,
            mutations: (Mutation::ALL.into_iter())
                .filter(|its| its.line() == id && protocol.has_rule_of(*its))
                .collect(),
        });
        lines.collect()
    };
    let names = ["Proposer", "Acceptor", "Learner", "Client"].into_iter();
    names
        .zip(roles)
        .map(|(name, written)| (name, lines(written)))
        .collect()
}

/// Returns the lines that membership changes add to Multi-Paxos, and those that leases add.
pub fn of_extensions() -> [Vec<Line>; 2] {
    let line = |&(id, indent, text): &Written| Line {
        id,
        indent,
        text,
        mutations: Vec::new(),
    };
    [&log::MEMBERSHIP[..], &log::LEASE].map(|written| written.iter().map(line).collect())
}

/// What a proposer of Paxos does.
const PROPOSER: [Written; 9] = [
    ("P1", 0, "To propose v:"),
    ("P2", 1, "n ← own ballot, higher than any seen"),
    ("P3", 1, "send Prepare(n) to the acceptors"),
    ("P4", 0, "On Promise(n, vote): count its sender once"),
    (
        "P5",
        0,
        "Once a quorum has promised n, if any reported a vote: v ← the highest vote’s value",
    ),
    ("P6", 1, "send Accept(n, v) to the acceptors"),
    ("P7", 0, "On Accepted(n, v): count its sender once"),
    ("P8", 0, "Once a quorum has voted in n: v is chosen"),
    ("P9", 0, "On timeout: retry with a higher n"),
];

/// What an acceptor of Paxos does.
const ACCEPTOR: [Written; 8] = [
    (
        "A1",
        0,
        "Store promised and vote on disk: they survive a crash",
    ),
    ("A2", 0, "On Prepare(n), if n > promised:"),
    ("A3", 1, "promised ← n; answer Promise(n, vote)"),
    ("A4", 1, "otherwise, answer Nack(n, promised)"),
    ("A5", 0, "On Accept(n, v), if n ≥ promised:"),
    ("A6", 1, "promised ← n"),
    (
        "A7",
        1,
        "vote ← (n, v); tell learners and proposer Accepted(n, v)",
    ),
    ("A8", 1, "otherwise, answer Nack(n, promised)"),
];

/// What a learner of Paxos does.
const LEARNER: [Written; 2] = [
    ("L1", 0, "On Accepted(n, v): count its sender once, for n"),
    ("L2", 0, "Once a quorum has voted in n: v is learned"),
];

/// What a proposer does where the first vote wins.
const ASKER: [Written; 1] = [("P1", 0, "To propose v: send Suggest(v) to the acceptors")];

/// What an acceptor does there.
const VOTER: [Written; 3] = [
    ("A1", 0, "Store the vote on disk: it survives a crash"),
    ("A2", 0, "On Suggest(v), if it has not voted: vote ← v"),
    ("A3", 1, "either way, tell the learners Voted(vote)"),
];

/// What a learner does there.
const COUNTER: [Written; 2] = [
    ("L1", 0, "On Voted(v): count its sender once, for v"),
    ("L2", 0, "Once a quorum has voted for v: v is learned"),
];

/// Who ran which lines in an event; nobody, if it ran none.
pub fn ran(fact: &Fact) -> Option<(ProcessId, &'static [&'static str])> {
    let (process, lines): (ProcessId, &[&str]) = match fact {
        Fact::Step {
            process,
            step: AnyStep::Single(single::Step::Proposer(step)),
        } => (*process, proposer(step)),
        Fact::Step {
            process,
            step: AnyStep::Single(single::Step::Acceptor(step)),
        } => (*process, acceptor(step)),
        Fact::Step {
            process,
            step: AnyStep::Single(single::Step::Learner(step)),
        } => (
            *process,
            match step {
                LearnerStep::Counted { .. } => &["L1"],
                LearnerStep::Learned { .. }
                | LearnerStep::Confirmed { .. }
                | LearnerStep::Contradicted { .. } => &["L1", "L2"],
                _ => &["L1"],
            },
        ),
        Fact::Step {
            process,
            step: AnyStep::Naive(step),
        } => (*process, naive(step)),
        Fact::Step {
            process,
            step: AnyStep::Multi(step),
        } => (*process, log::ran(step)),
        Fact::TimedOut {
            process,
            left: Unfinished::Leader,
            ..
        } => (*process, &["P12"]),
        Fact::TimedOut { process, .. } | Fact::BacksOff { process, .. } => (*process, &["P9"]),
        // Only a crash shows whether what that line asks for was done.
        Fact::Crashed { process, .. } => (*process, &["A1"]),
        _ => return None,
    };
    (!lines.is_empty()).then_some((process, lines))
}

fn proposer(step: &ProposerStep) -> &'static [&'static str] {
    match step {
        ProposerStep::Started { .. } => &["P1", "P2", "P3"],
        ProposerStep::PromiseCounted { .. } | ProposerStep::PromiseIgnored { .. } => &["P4"],
        ProposerStep::PromiseQuorum { source, .. } => match source {
            ValueSource::Adopted { .. } => &["P4", "P5", "P6"],
            // P5 was not followed: no vote was reported, or its rule is broken.
            _ => &["P4", "P6"],
        },
        ProposerStep::VoteCounted { .. } | ProposerStep::VoteIgnored { .. } => &["P7"],
        ProposerStep::VoteQuorum { .. } => &["P7", "P8"],
        _ => &[],
    }
}

fn naive(step: &naive::Step) -> &'static [&'static str] {
    match step {
        naive::Step::Suggested { .. } => &["P1"],
        naive::Step::Voted { .. } => &["A2", "A3"],
        naive::Step::VotedBefore { .. } => &["A3"],
        naive::Step::Counted { .. } | naive::Step::Unneeded { .. } => &["L1"],
        naive::Step::Learned { .. } | naive::Step::Contradicted { .. } => &["L1", "L2"],
    }
}

fn acceptor(step: &AcceptorStep) -> &'static [&'static str] {
    match step {
        AcceptorStep::Promised { .. } | AcceptorStep::PromisedAgain { .. } => &["A2", "A3"],
        AcceptorStep::AlreadyPromised { .. } => &["A2"],
        AcceptorStep::PrepareRefused { .. } => &["A2", "A4"],
        AcceptorStep::Voted { .. } => &["A5", "A6", "A7"],
        AcceptorStep::VotedAgain { .. } => &["A5", "A7"],
        AcceptorStep::AcceptRefused { .. } => &["A5", "A8"],
        AcceptorStep::NotPromised { .. } | AcceptorStep::HasVoted { .. } => &["A5"],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{BUILT_IN, built_in};

    fn all(protocol: ProtocolName) -> impl Iterator<Item = Line> {
        let roles = of(protocol).into_iter();
        roles.flat_map(|(_, lines)| lines)
    }

    #[test]
    fn every_rule_of_a_protocol_stands_in_exactly_one_line_and_no_other_does() {
        for protocol in ProtocolName::ALL {
            for mutation in Mutation::ALL {
                let lines = all(protocol).filter(|line| line.mutations.contains(&mutation));
                let wanted = usize::from(protocol.has_rule_of(mutation));
                assert_eq!(lines.count(), wanted, "{}", mutation.name());
            }
        }
    }

    #[test]
    fn every_line_is_run_by_some_scenario_and_every_line_that_runs_is_there() {
        for protocol in ProtocolName::ALL {
            let mut seen = Vec::new();
            let scenarios = BUILT_IN.iter().map(|(id, _)| built_in(id).unwrap());
            for scenario in scenarios.filter(|its| its.setup.protocol == protocol) {
                let play = scenario.play(|_, events| {
                    let lines = events.iter().filter_map(|event| ran(&event.fact));
                    seen.extend(lines.flat_map(|(_, lines)| lines.iter().copied()));
                });
                play.unwrap();
            }
            for line in all(protocol) {
                assert!(seen.contains(&line.id), "{} never runs", line.id);
            }
            for id in seen {
                let mut lines = all(protocol).chain(of_extensions().into_iter().flatten());
                assert!(lines.any(|line| line.id == id), "{id} is no line");
            }
        }
    }

    #[test]
    fn hello_runs_them_in_order() {
        let mut order: Vec<&str> = Vec::new();
        let scenario = built_in("hello").unwrap();
        let play = scenario.play(|_, events| {
            for (_, lines) in events.iter().filter_map(|event| ran(&event.fact)) {
                for line in lines {
                    if !order.contains(line) {
                        order.push(line);
                    }
                }
            }
        });
        play.unwrap();
        let expected = "P1 P2 P3 A2 A3 P4 P6 A5 A6 A7";
        assert!(order.join(" ").starts_with(expected), "{order:?}");
        assert!(!order.contains(&"P5"), "no vote was reported");
    }
}
