//! Picks the round of a ballot in the middle of a run.

use crate::base::{ProcessId, Round, t};
use crate::protocol::Rounds;
use crate::scenario::Scenario;

use super::Run;

impl Run {
    /// Returns this manual run with the round of a proposer's next ballot picked, or left to the proposer for `None`.
    ///
    /// Rounds are settings, which all branches share. So if the ballot may exist later or on another branch, the result
    /// is a new run with only the actions so far. Otherwise it has this run's id.
    ///
    /// # Errors
    /// Fails with a reason if the proposer cannot use the round.
    #[doc(hidden)]
    pub fn with_round(&self, proposer: ProcessId, round: Option<Round>) -> Result<Self, String> {
        let mut scenario = Scenario::clone(&self.scenario);
        let (rounds, next) = (
            &mut scenario.setup.extensions.rounds,
            self.cluster.ballots_started(proposer),
        );
        rounds.filter_map(&|other, index| ((other, index) != (proposer, next)).then_some(other));
        if let Some(round) = round {
            self.cluster
                .check_round(proposer, round)
                .map_err(|why| format!("{} {why}", self.scenario.setup.spec(proposer).shown()))?;
            if !rounds.set(proposer, next, round) {
                return Err(t!(
                    "A run can have {limit} picked rounds, each from 1 to {highest}",
                    limit = Rounds::CAPACITY,
                    highest = Rounds::HIGHEST
                ));
            }
        }
        let mut run = self.clone();
        if scenario.setup == self.scenario.setup {
            return Ok(run);
        }
        if self.branches.len() == 1 && self.cursor.steps == self.branch().end.steps {
            run.replay_as(scenario)
                .map_err(|_| t!("This run is too long to pick a round"))?;
        } else {
            run = self.sibling(scenario).map_err(|why| why.to_string())?;
            run.repeat(self);
            run.set_authoring(self.authoring());
        }
        Ok(run)
    }
}
