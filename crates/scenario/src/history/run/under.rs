//! The same run under other rules.

use std::sync::Arc;

use crate::protocol::{Mutations, Protocol};
use crate::scenario::{Scenario, limits};
use crate::simulation::{Command, Refusal, Setup, SetupError};

use super::{Position, Run};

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
            run.follow(at, whole.by_count(command.clone()), limits::LINK_EVENTS);
        }
        Ok(run)
    }
}

impl<P: Protocol> Run<P> {
    /// Plays on to a moment of a similar run, unless that makes this one cost more than `most`. Until the two runs
    /// differ this is the same position, and after that the same time.
    #[doc(hidden)]
    pub fn reach(&mut self, at: Position, most: u64) {
        let is_before = |run: &Self| {
            run.next_due()
                .is_some_and(|due| due < at.time || due == at.time && run.cursor().steps < at.steps)
        };
        while is_before(self) && self.work() < most && self.step() {}
        if self.next_due().is_none_or(|due| due > at.time) {
            self.run_until(at.time);
        }
    }

    /// Gives a command of a similar run at its moment, if it can be followed here.
    #[doc(hidden)]
    pub fn follow(&mut self, at: Position, command: Command, most: u64) {
        self.reach(at, most);
        if matches!(
            self.cluster().check(&command),
            Ok(()) | Err(Refusal::MessageNotSent)
        ) {
            self.apply(command);
        }
    }
}
