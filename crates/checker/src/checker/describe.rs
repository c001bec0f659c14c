//! Describes each step of a single-decree counterexample: in English, by its action's name, and by the numbers of its
//! acceptor, ballot and value.

use crate::checker::Action;
use crate::checker::ModelNames;
use paxos_sim::simulation::shorten_value;

impl ModelNames {
    /// Describes a step in one sentence, without a final period.
    pub fn describe(&self, action: &Action) -> String {
        match *action {
            Action::Phase1a { ballot } => {
                let proposer = &self.proposers[ballot as usize];
                format!("{proposer} sends Prepare({})", self.ballot(ballot))
            }
            Action::Phase1b { acceptor, ballot } => {
                let acceptor = &self.acceptors[acceptor as usize];
                format!(
                    "{acceptor} receives Prepare({}) and promises",
                    self.ballot(ballot)
                )
            }
            Action::Phase2a { ballot, value } => {
                let proposer = &self.proposers[ballot as usize];
                let value = self.value(value);
                let ballot = self.ballot(ballot);
                format!("{proposer} has a quorum of promises and sends Accept({ballot}, {value})")
            }
            Action::Phase2b {
                acceptor,
                ballot,
                value,
            } => {
                let acceptor = &self.acceptors[acceptor as usize];
                let value = self.value(value);
                let ballot = self.ballot(ballot);
                format!("{acceptor} receives Accept({ballot}, {value}) and votes")
            }
            Action::Suggest { proposal, value } => {
                let proposer = &self.proposers[proposal as usize];
                format!("{proposer} proposes {}", self.value(value))
            }
            Action::Vote {
                acceptor,
                proposal,
                value,
            } => {
                let acceptor = &self.acceptors[acceptor as usize];
                let proposer = &self.proposers[proposal as usize];
                let value = self.value(value);
                format!("{acceptor} hears from {proposer} first and votes for {value}")
            }
            Action::Forget { acceptor, lost } => {
                let acceptor = &self.acceptors[acceptor as usize];
                let what = match (lost.promise, lost.vote) {
                    (true, true) => "its promise and its vote",
                    (true, false) => "its promise",
                    _ => "its vote",
                };
                format!("{acceptor} crashes, forgets {what} and restarts")
            }
        }
    }

    fn value(&self, value: u32) -> String {
        shorten_value(&self.values[value as usize])
    }
}

impl Action {
    /// Returns the action's name. The four phases are named as in Lamport's specification, which lacks the other
    /// actions.
    pub fn name(&self) -> &'static str {
        match self {
            Action::Phase1a { .. } => "Phase1a",
            Action::Phase1b { .. } => "Phase1b",
            Action::Phase2a { .. } => "Phase2a",
            Action::Phase2b { .. } => "Phase2b",
            Action::Suggest { .. } => "Suggest",
            Action::Vote { .. } => "Vote",
            Action::Forget { .. } => "Forget",
        }
    }

    /// Returns the action's acceptor, ballot and value, each `None` if the action has none.
    pub fn numbers(&self) -> (Option<u32>, Option<u32>, Option<u32>) {
        match *self {
            Action::Phase1a { ballot } => (None, Some(ballot), None),
            Action::Phase1b { acceptor, ballot } => (Some(acceptor), Some(ballot), None),
            Action::Phase2a { ballot, value } => (None, Some(ballot), Some(value)),
            Action::Phase2b {
                acceptor,
                ballot,
                value,
            } => (Some(acceptor), Some(ballot), Some(value)),
            Action::Suggest { value, .. } => (None, None, Some(value)),
            Action::Vote {
                acceptor, value, ..
            } => (Some(acceptor), None, Some(value)),
            Action::Forget { acceptor, .. } => (Some(acceptor), None, None),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Amnesia;
    use crate::checker::Model;

    /// An action with its sentence, its name, and its acceptor, ballot and value.
    type Row = (
        Action,
        &'static str,
        &'static str,
        (Option<u32>, Option<u32>, Option<u32>),
    );

    fn check(rows: &[Row]) {
        let names = ModelNames::usual(&Model::new(3, 2, 2));
        for (action, sentence, name, numbers) in rows {
            assert_eq!(names.describe(action), *sentence);
            assert_eq!((action.name(), action.numbers()), (*name, *numbers));
        }
    }

    #[test]
    fn long_value_is_truncated() {
        let mut names = ModelNames::usual(&Model::new(3, 2, 2));
        names.values[1] = "x".repeat(10_000).into();
        let long = Action::Phase2a {
            ballot: 1,
            value: 1,
        };
        assert!(names.describe(&long).chars().count() < 120);
    }

    #[test]
    fn paxos_actions_have_a_sentence_a_name_and_numbers() {
        let (acceptor, ballot, value) = (2, 1, 0);
        check(&[
            (
                Action::Phase1a { ballot },
                "Q sends Prepare(1.Q)",
                "Phase1a",
                (None, Some(1), None),
            ),
            (
                Action::Phase1b { acceptor, ballot },
                "C receives Prepare(1.Q) and promises",
                "Phase1b",
                (Some(2), Some(1), None),
            ),
            (
                Action::Phase2a { ballot, value },
                "Q has a quorum of promises and sends Accept(1.Q, Hello)",
                "Phase2a",
                (None, Some(1), Some(0)),
            ),
            (
                Action::Phase2b {
                    acceptor,
                    ballot,
                    value,
                },
                "C receives Accept(1.Q, Hello) and votes",
                "Phase2b",
                (Some(2), Some(1), Some(0)),
            ),
        ]);
    }

    #[test]
    fn storage_losses_have_a_sentence_a_name_and_numbers() {
        let forget = |lost| Action::Forget { acceptor: 2, lost };
        check(&[
            (
                forget(Amnesia::ALL),
                "C crashes, forgets its promise and its vote and restarts",
                "Forget",
                (Some(2), None, None),
            ),
            (
                forget(Amnesia::PROMISE),
                "C crashes, forgets its promise and restarts",
                "Forget",
                (Some(2), None, None),
            ),
            (
                forget(Amnesia::VOTE),
                "C crashes, forgets its vote and restarts",
                "Forget",
                (Some(2), None, None),
            ),
        ]);
    }

    #[test]
    fn naive_actions_have_a_sentence_a_name_and_numbers() {
        let (acceptor, value) = (2, 0);
        check(&[
            (
                Action::Suggest { proposal: 1, value },
                "Q proposes Hello",
                "Suggest",
                (None, None, Some(0)),
            ),
            (
                Action::Vote {
                    acceptor,
                    proposal: 1,
                    value,
                },
                "C hears from Q first and votes for Hello",
                "Vote",
                (Some(2), None, Some(0)),
            ),
        ]);
    }
}
