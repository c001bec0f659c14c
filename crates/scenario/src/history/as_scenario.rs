//! Converts a run's current branch into a standalone scenario, from which files can be exported.

use crate::scenario::Played;
use crate::scenario::{Asked, Limit, PlayError, Scenario, limits};
use crate::simulation::Command;

use super::Run;

impl Run {
    /// Returns the run as a scenario. Returns `None` if it has several branches, which a scenario cannot hold, or is
    /// too long to replay.
    pub fn alone(&self) -> Option<Scenario> {
        if self.branches().len() != 1 {
            return None;
        }
        let played = self.played().ok()?;
        Some(played.scenario().clone())
    }

    /// Replays the current branch as a scenario that contains the user's commands and produces the same events.
    ///
    /// A scenario ends at a time, not at a step. If the branch ends between two steps of the same millisecond, the rest
    /// of that millisecond is played too.
    ///
    /// The scenario's expectations are set to the actual outcome, unless the user gave no command and the original
    /// expectations are met.
    ///
    /// # Errors
    /// Fails if the run is too long to replay. No other error is possible, because the setup of a run is always valid.
    pub fn played(&self) -> Result<Played, PlayError> {
        Ok(self.played_without_narration()?.authored(self.authoring()))
    }

    fn played_without_narration(&self) -> Result<Played, PlayError> {
        // Allow the same replay cost as for a saved session (`KEPT` means saved).
        let limit = Limit::of_events(limits::KEPT_EVENTS);
        let ends_manual = |command: &Command| matches!(command, Command::Release { message: None });
        if self.cluster().is_in_hand() && !self.commands().any(|(_, command)| ends_manual(command))
        {
            // In manual delivery the user's actions become the script. If there are any, the original expectations no
            // longer apply, so `expected` replaces them with the actual outcome.
            let played =
                Played::with(limit, self.actions_as_script(), Vec::new(), self.end().time)?;
            return Ok(if self.is_touched() {
                played.expected()
            } else {
                played
            });
        }
        let scenario = Scenario::clone(self.scenario());
        // Store each user command (an `Asked`) with the number of events before it, which orders it among the events of
        // its millisecond.
        let given = self.commands().map(|(at, command)| Asked {
            at: at.time,
            after: self.events_at(at) as u64,
            command: command.clone(),
        });
        Played::with(limit, scenario, given.collect(), self.end().time)
    }
}
