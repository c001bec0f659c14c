//! Replays a run with different protocol rules, for comparing the two.

use std::sync::Arc;

use crate::base::{ProcessId, mark};
use crate::protocol::{Mutations, Protocol};
use crate::scenario::{Scenario, limits};
use crate::simulation::{Command, Millis, Refusal, Setup, SetupError};

use super::{Position, Run};

impl Run {
    /// Returns the current branch replayed with other rules: `mutations` lists those that are broken or varied. The new
    /// run has the same cluster, seed and script, and gets the user's commands at the same positions or times. Commands
    /// that it would refuse are left out.
    ///
    /// # Errors
    /// Fails if the run's protocol lacks one of the rules.
    pub fn under(&self, mutations: Mutations) -> Result<Run, SetupError> {
        self.with_setup(Setup {
            mutations,
            ..self.scenario.setup.clone()
        })
    }

    /// Like [`Run::under`], for a setup that differs from this run's only in its rules.
    pub(crate) fn with_setup(&self, setup: Setup) -> Result<Run, SetupError> {
        let mut scenario = Scenario::clone(&self.scenario);
        // Drop the scenario's captions and expectations, which describe the run with the original rules.
        scenario.forget_story();
        scenario.summary = mark!("The same with other rules.").into();
        scenario.setup = setup;
        let mut run = Run::new(Arc::new(scenario))?;
        run.follow_all(&mut self.clone());
        Ok(run)
    }
}

impl<P: Protocol + 'static> Run<P> {
    /// Returns this new run with all branches of `old`, whose rules or settings differ, shown at time 0 of the
    /// current one. Commands that this run would refuse are left out.
    #[doc(hidden)]
    pub fn with_branches_of(&self, old: &Self) -> Option<Self> {
        let mut replays = Vec::new();
        for branch in old.branches() {
            let (mut original, mut replay) = (old.clone(), self.clone());
            // A switch would bring back the commands that are undone.
            if branch.id() != old.branch().id() {
                original.switch(branch.id()).ok()?;
            }
            let followed = replay.follow_all(&mut original);
            replay.reach(original.end(), limits::LINK_EVENTS);
            replays.push((replay, followed));
        }
        let mut run = old.rebuilt_from_replays(self, &replays, None)?;
        run.seek(Millis(0));
        run.id = self.id;
        Some(run)
    }

    /// Follows the commands of the current branch of `other`, and returns the indices of those that were possible.
    fn follow_all(&mut self, other: &mut Self) -> Vec<usize> {
        // `with_message_by_ordinal` finds only messages that were sent before the position shown.
        other.seek_event(usize::MAX);
        let mut followed = Vec::new();
        for (index, (at, command)) in other.commands().enumerate() {
            let mut command = other.with_message_by_ordinal(command.clone());
            if command.map_ids(&|id| self.namesake(other, id)) {
                self.follow(at, command, limits::LINK_EVENTS);
            }
            if self.commands_done() > followed.len() {
                followed.push(index);
            }
        }
        followed
    }

    /// Returns the process of this run that has the name of a process of `other`.
    pub(super) fn namesake(&self, other: &Self, id: ProcessId) -> Option<ProcessId> {
        let spec = other.scenario.setup.processes.get(usize::from(id.0))?;
        self.scenario.setup.id_of(&spec.name)
    }
}

impl<P: Protocol> Run<P> {
    /// Advances to the position `at` of a similar run, but stops early once the run's replay cost (`work`) reaches
    /// `max_work`. While the runs agree, this reaches the same position. Once they have diverged, it reaches the same
    /// time.
    #[doc(hidden)]
    pub fn reach(&mut self, at: Position, max_work: u64) {
        let is_before = |run: &Self| {
            run.next_due()
                .is_some_and(|due| due < at.time || due == at.time && run.cursor().steps < at.steps)
        };
        while is_before(self) && self.work() < max_work && self.step() {}
        if self.next_due().is_none_or(|due| due > at.time) {
            self.run_until(at.time);
        }
    }

    /// Advances to the position `at` of a similar run and applies that run's command, unless it would be refused.
    #[doc(hidden)]
    pub fn follow(&mut self, at: Position, command: Command, max_work: u64) {
        self.reach(at, max_work);
        // Also apply a command about a message that has not been sent yet: the cluster holds it until the message is
        // sent.
        if matches!(
            self.cluster().check(&command),
            Ok(()) | Err(Refusal::MessageNotSent)
        ) {
            self.apply(command);
        }
    }
}
