//! A scenario's `expect` field, which states the outcome of its run, and the check of a finished run against it.

use std::fmt;
use std::sync::Arc;

use crate::clients::{chosen_log, unanswered};
use crate::protocol::Invariant;
use crate::protocol::multi::Slot;
use crate::simulation::{Cluster, shorten_value};

/// The expected outcome of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Expect {
    /// The value that is chosen.
    pub chosen: Expected<Arc<str>>,
    /// The value that every running learner has learned. For Multi-Paxos, a value refers to slot 1 of every running
    /// replica, and [`Expected::Nothing`] to all slots.
    pub learned: Expected<Arc<str>>,
    /// An invariant that is violated. Other invariants may be violated too, since they depend on each other.
    pub violation: Expected<Invariant>,
    /// Multi-Paxos only: the chosen command of each slot up to the last chosen one, with `None` for a gap.
    pub log: Option<Vec<Option<Arc<str>>>>,
    /// Multi-Paxos only: whether every command of every client has a reply.
    pub answered: Option<bool>,
}

/// An expectation about an optional result, such as the chosen value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Expected<T> {
    /// The scenario does not specify the result.
    #[default]
    Anything,
    /// There must be no such result.
    Nothing,
    /// The result must be this one.
    Just(T),
}

/// An expectation that was not met: a sentence that names the field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missed(pub String);

impl fmt::Display for Missed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl Expect {
    /// Returns the expectations that the cluster's final state does not meet. Unless the scenario expects a violation,
    /// any violated invariant also counts as an unmet expectation.
    pub fn missed(&self, cluster: &Cluster) -> Vec<Missed> {
        let mut missed = Vec::new();
        let mut miss = |text: String| missed.push(Missed(text));
        let chosen = cluster.chosen().map(|vote| &**cluster.text(vote.value));
        match (&self.chosen, chosen) {
            (Expected::Just(value), None) => miss(format!(
                "expect.chosen is “{}”, but nothing was chosen",
                shorten_value(value)
            )),
            (Expected::Just(value), Some(chosen)) if **value != *chosen => miss(format!(
                "expect.chosen is “{}”, but “{}” was chosen",
                shorten_value(value),
                shorten_value(chosen)
            )),
            (Expected::Nothing, Some(chosen)) => {
                miss(format!(
                    "expect.chosen is null, but “{}” was chosen",
                    shorten_value(chosen)
                ));
            }
            _ => {}
        }
        self.miss_learned(cluster, &mut miss);
        self.miss_log(cluster, &mut miss);
        let failed: Vec<&str> = cluster
            .invariants()
            .filter_map(|(invariant, failure)| failure.map(|_| invariant.name()))
            .collect();
        match self.violation {
            Expected::Just(named) if !failed.contains(&named.name()) => miss(format!(
                "expect.violation is {}, but {}",
                named.name(),
                match failed.is_empty() {
                    true => "no invariant failed".to_owned(),
                    false => format!("{} failed", failed.join(", ")),
                }
            )),
            Expected::Just(_) => {}
            Expected::Nothing | Expected::Anything if failed.is_empty() => {}
            Expected::Nothing => miss(format!(
                "expect.violation is null, but {} failed",
                failed.join(", ")
            )),
            Expected::Anything => miss(format!(
                "expected no violation, but the run violates {}",
                failed.join(", ")
            )),
        }
        missed
    }

    /// Calls `miss` for each unmet expectation about the replicated log and the clients' replies.
    fn miss_log(&self, cluster: &Cluster, miss: &mut impl FnMut(String)) {
        if let Some(expected) = &self.log {
            let chosen = chosen_log(cluster);
            let entry = |log: &[Option<Arc<str>>], index: usize| log.get(index).cloned().flatten();
            let differs = |&index: &usize| entry(expected, index) != entry(&chosen, index);
            if let Some(index) = (0..expected.len().max(chosen.len())).find(differs) {
                let says = |log| {
                    entry(log, index)
                        .map_or("nothing".into(), |it| format!("“{}”", shorten_value(&it)))
                };
                let (slot, expected, chosen) = (index + 1, says(expected), says(&chosen));
                miss(format!(
                    "expect.log has {expected} in slot {slot}, but {chosen} was chosen"
                ));
            }
        }
        match self
            .answered
            .map(|expected| (expected, unanswered(cluster)))
        {
            Some((true, 1)) => miss("expect.answered is true, but 1 command has no reply".into()),
            Some((true, count @ 2..)) => miss(format!(
                "expect.answered is true, but {count} commands have no reply"
            )),
            Some((true, _)) if cluster.operations().is_empty() => {
                miss("expect.answered is true, but no client sent a command".into())
            }
            Some((false, 0)) => {
                miss("expect.answered is false, but no command is without a reply".into())
            }
            _ => {}
        }
    }

    /// Calls `miss` if the expectation about the learned value is not met.
    fn miss_learned(&self, cluster: &Cluster, miss: &mut impl FnMut(String)) {
        let learners = cluster.processes().filter(|(_, process)| process.up);
        // `learned` has one entry per running learner. For a Multi-Paxos replica it is the value of slot 1, or of any
        // slot if the scenario expects nothing to be learned.
        let learned: Vec<Option<&str>> = learners
            .filter_map(|(_, process)| match (process.node.multi(), &self.learned) {
                (Some(node), Expected::Nothing) => Some(
                    node.replica
                        .as_ref()?
                        .slots()
                        .iter()
                        .find_map(Slot::learned),
                ),
                _ => process.node.learned(),
            })
            .map(|learned| learned.map(|vote| &**cluster.text(vote.value)))
            .collect();
        match &self.learned {
            Expected::Anything => {}
            Expected::Just(value) if learned.is_empty() => miss(format!(
                "expect.learned is “{}”, but no learner is up",
                shorten_value(value)
            )),
            Expected::Just(value) => {
                let other = learned
                    .iter()
                    .find(|its| its.is_none_or(|its| *its != **value));
                match other {
                    None => {}
                    Some(None) => miss(format!(
                        "expect.learned is “{}”, but a learner has learned nothing",
                        shorten_value(value)
                    )),
                    Some(Some(other)) => miss(format!(
                        "expect.learned is “{}”, but a learner has learned “{}”",
                        shorten_value(value),
                        shorten_value(other)
                    )),
                }
            }
            Expected::Nothing => {
                if let Some(other) = learned.into_iter().flatten().next() {
                    miss(format!(
                        "expect.learned is null, but a learner has learned “{}”",
                        shorten_value(other)
                    ));
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{Scenario, built_in};
    use crate::simulation::Millis;

    fn ended(id: &str, change: fn(&mut Scenario)) -> Cluster {
        let mut scenario = built_in(id).unwrap();
        change(&mut scenario);
        scenario.play(|_, _| {}).unwrap()
    }

    fn missed(cluster: &Cluster, change: impl FnOnce(&mut Expect)) -> Vec<String> {
        let mut expect = Expect::default();
        change(&mut expect);
        let missed = expect.missed(cluster).into_iter();
        missed.map(|missed| missed.to_string()).collect()
    }

    fn text(value: &str) -> Expected<Arc<str>> {
        Expected::Just(value.into())
    }

    #[test]
    fn expect_chosen_is_checked() {
        let hello = ended("hello", |_| {});
        let nothing = ended("hello", |scenario| scenario.script.clear());
        let chosen = |cluster, expected| missed(cluster, |expect| expect.chosen = expected);
        assert_eq!(chosen(&hello, text("Hello")), [""; 0]);
        assert_eq!(chosen(&nothing, Expected::Nothing), [""; 0]);
        assert_eq!(
            chosen(&hello, text("World")),
            ["expect.chosen is “World”, but “Hello” was chosen"]
        );
        assert_eq!(
            chosen(&hello, Expected::Nothing),
            ["expect.chosen is null, but “Hello” was chosen"]
        );
        assert_eq!(
            chosen(&nothing, text("World")),
            ["expect.chosen is “World”, but nothing was chosen"]
        );
    }

    #[test]
    fn expect_learned_is_checked_for_every_running_learner() {
        let hello = ended("hello", |_| {});
        let unheard = ended("hello", |scenario| scenario.script.clear());
        let down = ended("chosen-is-not-learned", |scenario| {
            let process = scenario.setup.id_of("L").unwrap();
            let amnesia = crate::protocol::single::Amnesia::NONE;
            scenario.script = vec![(
                Millis(0),
                crate::simulation::Command::Crash { process, amnesia },
            )];
        });
        let learned = |cluster, expected| missed(cluster, |expect| expect.learned = expected);
        assert_eq!(learned(&hello, text("Hello")), [""; 0]);
        assert_eq!(learned(&unheard, Expected::Nothing), [""; 0]);
        assert_eq!(
            learned(&hello, text("World")),
            ["expect.learned is “World”, but a learner has learned “Hello”"]
        );
        assert_eq!(
            learned(&hello, Expected::Nothing),
            ["expect.learned is null, but a learner has learned “Hello”"]
        );
        assert_eq!(
            learned(&unheard, text("World")),
            ["expect.learned is “World”, but a learner has learned nothing"]
        );
        assert_eq!(
            learned(&down, text("World")),
            ["expect.learned is “World”, but no learner is up"]
        );
    }

    #[test]
    fn expect_violation_is_checked() {
        let correct = ended("hello", |_| {});
        let broken = ended("own-value-always", |_| {});
        let failed = |cluster, expected| missed(cluster, |expect| expect.violation = expected);
        assert_eq!(failed(&correct, Expected::Anything), [""; 0]);
        assert_eq!(failed(&correct, Expected::Nothing), [""; 0]);
        assert_eq!(
            failed(&broken, Expected::Just(Invariant::Agreement)),
            [""; 0]
        );
        assert_eq!(
            failed(&correct, Expected::Just(Invariant::Agreement)),
            ["expect.violation is agreement, but no invariant failed"]
        );
        assert_eq!(
            failed(&broken, Expected::Just(Invariant::Validity)),
            ["expect.violation is validity, but agreement, accept-is-safe failed"]
        );
        assert_eq!(
            failed(&broken, Expected::Nothing),
            ["expect.violation is null, but agreement, accept-is-safe failed"]
        );
        assert_eq!(
            failed(&broken, Expected::Anything),
            ["expected no violation, but the run violates agreement, accept-is-safe"]
        );
    }
}
