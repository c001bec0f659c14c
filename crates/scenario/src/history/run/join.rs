//! Somebody joins a run that goes on.

use std::fmt;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::scenario::{Place, Scenario};
use crate::simulation::{Command, Roles, SetupError};

use super::Run;
use super::restore::{Choices, Playing};

/// Steps and events of all branches together that are played again for somebody to join.
const PLAYED: u64 = 2_000_000;

/// Why nobody can join.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JoinError {
    /// An acceptor would: the acceptors are the configuration of the run.
    Acceptor,
    /// The cluster would be unsound.
    Setup(SetupError),
    /// The run is so long that it cannot be played again for that.
    TooLong,
}

impl fmt::Display for JoinError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JoinError::Acceptor => f.write_str("an acceptor cannot join a run"),
            JoinError::Setup(error) => error.fmt(f),
            JoinError::TooLong => write!(
                f,
                "the run and its branches have more than {PLAYED} events, too many to add a process"
            ),
        }
    }
}

impl std::error::Error for JoinError {}

impl Run {
    /// A proposer or a learner joins now; in the past this opens a branch. All that has happened
    /// stays as it is, on every branch: the newcomer has heard none of it.
    ///
    /// Whoever has left with a command that was taken back joins again, under the same name.
    ///
    /// # Errors
    /// If it is an acceptor, or there is no room for one more; then nothing changes.
    pub fn join(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        if roles.acceptor {
            return Err(JoinError::Acceptor);
        }
        // Whoever has joined and was taken back still has a name and a place, and gets them again.
        let away = {
            let setup = &self.scenario.setup;
            let is_away = |&id: &ProcessId| self.cluster.process(id).is_none();
            let mut late = setup.late.iter().filter(is_away);
            late.find(|&id| setup.spec(id).roles == roles)
        };
        let process = match away {
            Some(process) => {
                // It stands where it is put now, and not where it stood before it was taken back.
                self.move_process(process, place);
                process
            }
            None => self.add_late(roles, place)?,
        };
        self.apply(Command::Join { process });
        Ok(process)
    }

    /// Returns whether a process of this name is there at the cursor.
    pub fn has(&self, name: &str) -> bool {
        let id = self.scenario.setup.id_of(name);
        id.is_some_and(|id| self.cluster.process(id).is_some())
    }

    /// Makes the run one in which one more process may join.
    fn add_late(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        let mut scenario = Scenario::clone(&self.scenario);
        let process = scenario.add_late(roles, place);
        scenario.setup.validate().map_err(JoinError::Setup)?;
        let choices = Choices {
            scenario: Arc::new(scenario),
            branches: self.branches.clone(),
            shown: self.branch().id(),
            cut: self.cut,
            cursor: self.cursor,
        };
        // The same was played before: only its length can be in the way.
        let again = Run::rebuild(choices, &mut Playing::at_most(PLAYED));
        let again = again.map_err(|_| JoinError::TooLong)?;
        *self = Self {
            // It is the same run to all who have its id.
            id: self.id,
            next_branch: self.next_branch,
            ..again
        };
        Ok(process)
    }
}
