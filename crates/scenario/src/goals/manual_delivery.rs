//! Challenges in manual delivery, like the exercises of a course: the user picks which messages arrive, to reach a
//! given state.
//!
//! The released API calls a challenge a [`Goal`], and manual delivery `by_hand`. In each challenge, P proposes X and Q
//! proposes Y to the acceptors A, B and C.

use crate::base::{mark, t};

use super::challenge::{Goal, StartingCluster};

/// The challenges in manual delivery, in teaching order.
pub(super) const MANUAL_DELIVERY: [Goal; 3] = [OUTVOTED, DIVIDED, COMPLETED];

/// An acceptor votes for one value, and the other value is chosen.
const OUTVOTED: Goal = Goal {
    id: "outvoted",
    explanation: mark!(
        "One vote is not a choice. Q’s quorum did not include B, so it saw no vote for X, and its promises ensure that X can no longer be chosen in P’s ballot."
    ),
    title: mark!("B votes for X, but Y wins"),
    task: mark!(
        "Get Y chosen while B’s latest vote is for X. You are the network: choose which messages arrive."
    ),
    hint: mark!(
        "One vote is not a majority. Deliver P’s Accept only to B, then let Q ask the other two."
    ),
    cluster: StartingCluster::TwoProposers,
    allows_broken_rules: false,
    impossible: false,
    by_hand: true,
    check: |attempt| match (attempt.vote_of("B"), attempt.chosen()) {
        (Some("X"), Some("Y")) => Ok(t!("B voted for X, and Y is chosen.").into()),
        (_, Some("X")) => Err(t!("X is chosen, and that is final. Undo or retry.").into()),
        (Some("X"), None) => Err(t!("B has voted for X. Now get Y chosen.").into()),
        (None, _) => Err(t!("B has not voted yet.").into()),
        (Some(value), _) => Err(t!("B’s latest vote is for {value}, not X.")),
    },
};

/// Two acceptors vote for different values, and nothing is chosen.
const DIVIDED: Goal = Goal {
    id: "divided",
    explanation: mark!(
        "Acceptors may hold votes for different values, as long as the votes are from different ballots. The next proposer adopts the highest one that it hears of."
    ),
    title: mark!("Two votes, two values"),
    task: mark!(
        "Reach a state where A’s latest vote is for X, B’s is for Y, C has not voted, and nothing is chosen."
    ),
    hint: mark!(
        "Q can propose Y only if no acceptor in its majority reports X. Which have not voted for X?"
    ),
    cluster: StartingCluster::TwoProposers,
    allows_broken_rules: false,
    impossible: false,
    by_hand: true,
    check: |attempt| {
        let votes = ["A", "B", "C"].map(|name| attempt.vote_of(name));
        match (votes, attempt.chosen()) {
            ([Some("X"), Some("Y"), None], None) => {
                Ok(t!("A voted for X and B for Y, and both can still win.").into())
            }
            (_, Some(value)) => Err(t!("{value} is chosen. Undo or retry.")),
            (votes, None) => {
                let [a, b, c] = votes.map(|vote| vote.unwrap_or("–"));
                Err(t!("Latest votes: A {a}, B {b}, C {c}."))
            }
        }
    },
};

/// A proposer adopts another proposer's value instead of its own, and gets it chosen.
const COMPLETED: Goal = Goal {
    id: "completed",
    explanation: mark!(
        "Q cannot tell whether A’s vote was part of a quorum. X might be chosen, so Q must propose it."
    ),
    title: mark!("Q finishes what P began"),
    task: mark!(
        "Let only A vote in P’s ballot. Then get X chosen in one of Q’s ballots, although Q wants Y."
    ),
    hint: mark!("Q must see A’s vote before it sends its Accepts."),
    cluster: StartingCluster::TwoProposers,
    allows_broken_rules: false,
    impossible: false,
    by_hand: true,
    check: |attempt| {
        let chosen = attempt.cluster.chosen();
        let by = chosen.map(|vote| &*attempt.setup.spec(vote.ballot.proposer).name);
        match (attempt.chosen(), by) {
            (Some("X"), Some("Q")) => Ok(t!("X is chosen in Q’s ballot.").into()),
            (Some(value), Some(name)) => {
                Err(t!("{value} is chosen in {name}’s ballot. Undo or retry."))
            }
            _ => Err(t!("Nothing is chosen yet.").into()),
        }
    },
};

#[cfg(test)]
mod tests {
    use super::super::challenge::{Attempt, Standing, StartedGoal};
    use super::*;
    use crate::scenario::Scenario;
    use crate::simulation::{Cluster, Command, Names, Selector};

    /// The most actions that a solution may take.
    const MAX_ACTIONS: usize = 16;

    /// Applies the first possible command whose description contains every `|`-separated part of `what`.
    fn apply_matching(cluster: &mut Cluster, scenario: &Scenario, what: &str) -> Command {
        let names = Names::new(&scenario.setup, cluster);
        let description = |command: &Command| match command {
            Command::Deliver { message } => {
                let mut all = cluster.under_way();
                let envelope = all.find(|its| Selector::Id(its.id) == *message);
                names.travels(envelope.unwrap()).to_string()
            }
            other => names.plan(other).to_string(),
        };
        let possible = cluster.possible();
        let found = possible.iter().find(|command| {
            let description = description(command);
            what.split('|').all(|part| description.contains(part))
        });
        let found = found
            .unwrap_or_else(|| panic!("{what} is not possible"))
            .clone();
        cluster.apply(found.clone(), &mut Vec::new());
        found
    }

    /// Asserts that the challenge is open before each action, and solved after the last.
    fn assert_solves(challenge: &Goal, actions: &[&str]) {
        let challenge = super::super::GOALS
            .iter()
            .find(|its| its.id == challenge.id)
            .unwrap();
        let (started, scenario) = StartedGoal::begin(challenge);
        let mut cluster = scenario.cluster().unwrap();
        let mut commands = Vec::new();
        let standing = |cluster: &Cluster, commands: &[Command]| {
            started.standing(&Attempt {
                setup: &scenario.setup,
                cluster,
                events: &[],
                commands: &commands.iter().collect::<Vec<_>>(),
            })
        };
        for what in actions {
            let before = standing(&cluster, &commands);
            assert!(
                matches!(before, Standing::Open(_)),
                "{} {before:?}",
                challenge.id
            );
            let done = apply_matching(&mut cluster, &scenario, what);
            commands.push(done);
        }
        let after = standing(&cluster, &commands);
        assert!(
            matches!(after, Standing::Reached(_)),
            "{} {after:?}",
            challenge.id
        );
        assert!(
            commands.len() <= MAX_ACTIONS,
            "{}: {}",
            challenge.id,
            commands.len()
        );
    }

    #[test]
    fn each_challenge_is_solved_by_the_last_action_of_a_short_solution() {
        let first = [
            "P will propose",
            "Prepare|to A",
            "Prepare|to B",
            "from A to P",
            "from B to P",
        ];
        let solutions: [(&Goal, &[&str]); 3] = [
            (
                &OUTVOTED,
                &[
                    "Accept|P to B",
                    "Q will propose",
                    "Prepare|Q to A",
                    "Prepare|Q to C",
                    "Promise|A to Q",
                    "Promise|C to Q",
                    "Accept|Q to A",
                    "Accept|Q to C",
                ],
            ),
            (
                &DIVIDED,
                &[
                    "Accept|P to A",
                    "Q will propose",
                    "Prepare|Q to B",
                    "Prepare|Q to C",
                    "Promise|B to Q",
                    "Promise|C to Q",
                    "Accept|Q to B",
                ],
            ),
            (
                &COMPLETED,
                &[
                    "Accept|P to A",
                    "Q will propose",
                    "Prepare|Q to A",
                    "Prepare|Q to C",
                    "Promise|A to Q",
                    "Promise|C to Q",
                    "Accept|Q to A",
                    "Accept|Q to C",
                ],
            ),
        ];
        for (challenge, rest) in solutions {
            assert_solves(challenge, &[&first[..], rest].concat());
        }
    }
}
