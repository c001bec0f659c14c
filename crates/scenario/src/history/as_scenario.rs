//! A run as a scenario of its own, and played, for exports.

use crate::scenario::Played;
use crate::scenario::{Asked, Limit, PlayError, Scenario, limits};

use super::Run;

impl Run {
    /// Returns the run as a scenario, unless it has other branches, which a scenario cannot hold.
    pub fn alone(&self) -> Option<Scenario> {
        if self.branches().len() != 1 {
            return None;
        }
        let played = self.played().ok()?;
        Some(played.scenario().clone())
    }

    /// Returns the shown line up to its end, played: its scenario has the commands of the user in
    /// it, and gives the same events. If the line ends between two things of one instant, what is
    /// left of that instant happens too, since a scenario ends with an instant.
    ///
    /// What the scenario expects is what has come out, unless nobody did anything and its own
    /// expectations are met.
    ///
    /// # Errors
    /// If the run is longer than the limit; its setup is sound.
    pub fn played(&self) -> Result<Played, PlayError> {
        Ok(self.played_silently()?.narrated(self.narration().cloned()))
    }

    fn played_silently(&self) -> Result<Played, PlayError> {
        // As much as a session may hold.
        let limit = Limit::of_events(limits::KEPT_EVENTS);
        if self.cluster().is_in_hand() {
            let played = Played::with(limit, self.acts_as_script(), Vec::new(), self.end().time)?;
            return Ok(if self.is_touched() {
                played.expected()
            } else {
                played
            });
        }
        let scenario = Scenario::clone(self.scenario());
        // The time alone does not say where among the events of its millisecond a command came.
        let given = self.commands().map(|(at, command)| Asked {
            at: at.time,
            after: self.events_at(at) as u64,
            command: command.clone(),
        });
        Played::with(limit, scenario, given.collect(), self.end().time)
    }
}
