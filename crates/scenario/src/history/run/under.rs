//! The same run under other rules.

use std::sync::Arc;

use crate::protocol::Mutations;
use crate::scenario::{Scenario, limits};
use crate::simulation::{Refusal, Setup, SetupError};

use super::Run;

impl Run {
    /// Returns the shown line of this run as it goes under other rules: the same cluster with the same
    /// seed and script, and what the user did on this line, at the same moments as far as there are
    /// such. A command that cannot be followed there is left out.
    ///
    /// # Errors
    /// If the protocol of the run has no such rule.
    pub fn under(&self, mutations: Mutations) -> Result<Run, SetupError> {
        self.under_setup(Setup {
            mutations,
            ..self.scenario.setup.clone()
        })
    }

    /// The same for a setup that differs from this run's only in its rules.
    pub(crate) fn under_setup(&self, setup: Setup) -> Result<Run, SetupError> {
        let mut scenario = Scenario::clone(&self.scenario);
        scenario.forget_story();
        scenario.summary = "The same with other rules.".into();
        scenario.setup = setup;
        let mut run = Run::new(Arc::new(scenario))?;
        // A message is known by its number only once it was sent, also if that lies ahead.
        let mut whole = self.clone();
        whole.seek_event(usize::MAX);
        for (at, command) in whole.commands() {
            // Until the two part this is the very place; after that, the same time.
            let is_before = |run: &Run| {
                run.next_due().is_some_and(|due| {
                    due < at.time || due == at.time && run.cursor().steps < at.steps
                })
            };
            while is_before(&run) && run.work() < limits::LINK_EVENTS && run.step() {}
            if run.next_due().is_none_or(|due| due > at.time) {
                run.run_until(at.time);
            }
            let command = whole.by_count(command.clone());
            match run.cluster().check(&command) {
                Ok(()) | Err(Refusal::MessageNotSent) => run.apply(command),
                Err(_) => {}
            }
        }
        Ok(run)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Mutation;
    use crate::scenario::built_in;
    use crate::simulation::{Command, Millis, Selector};

    fn started(id: &str) -> Run {
        Run::new(Arc::new(built_in(id).unwrap())).unwrap()
    }

    #[test]
    fn under_the_same_rules_a_run_is_the_same_event_by_event() {
        let mut run = started("late-proposer");
        run.run_until(Millis(30));
        let first = run.cluster().in_flight().next().unwrap().id;
        let message = Some(Selector::Id(first));
        run.apply(Command::Hold { message });
        run.run_until(Millis(100));
        run.apply(Command::Release { message });
        run.run_until(Millis(1_000));
        // What was done is done also if it lies ahead of what is shown.
        run.seek(Millis(10));
        let mut same = run.under(run.cluster().mutations()).unwrap();
        same.run_until(Millis(1_000));
        assert_eq!(same.recorded().to_vec(), run.recorded().to_vec());
        assert_ne!(same.id(), run.id());
    }

    #[test]
    fn a_broken_rule_lets_the_same_run_end_in_another_way() {
        let mut run = started("accept-ignores-promise");
        run.run_until(Millis(800));
        let two = |run: &Run| {
            let mut failures = run.cluster().invariants();
            failures.any(|(_, failure)| failure.is_some())
        };
        assert!(two(&run));
        let mut kept = run.under(Mutations::NONE).unwrap();
        kept.run_until(Millis(800));
        assert!(!two(&kept));
        let mut broken = kept
            .under(Mutations::of([Mutation::AcceptIgnoresPromise]))
            .unwrap();
        broken.run_until(Millis(800));
        assert_eq!(broken.recorded().to_vec(), run.recorded().to_vec());
    }

    #[test]
    fn a_protocol_without_that_rule_cannot_break_it() {
        let run = started("first-vote-wins");
        assert!(run.under(Mutations::of([Mutation::AnyVote])).is_err());
    }
}
