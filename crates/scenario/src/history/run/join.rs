//! Somebody joins a run that goes on.

use std::fmt;
use std::sync::Arc;

use crate::base::ProcessId;
use crate::scenario::{Place, Scenario};
use crate::simulation::{Command, Refusal, Roles, SetupError, refusal};

use super::Run;
use super::restore::{Choices, Playing};

/// Steps and events of all branches together that are played again for somebody to join.
const PLAYED: u64 = 2_000_000;

/// Why nobody can join.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JoinError {
    /// An acceptor would: the acceptors are the configuration of the run.
    Acceptor,
    /// The membership change is refused.
    Refused(Refusal),
    /// The cluster would be unsound.
    Setup(SetupError),
    /// The run is so long that it cannot be played again for that.
    TooLong,
}

impl fmt::Display for JoinError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JoinError::Acceptor => f.write_str("an acceptor cannot join a run"),
            JoinError::Refused(why) => f.write_str(refusal(*why)),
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
        let process = self.absent(roles, place)?;
        self.apply(Command::Join { process });
        Ok(process)
    }

    /// A new server joins, and the leader proposes to add it, or to swap it for the one that it `replaces`.
    ///
    /// # Errors
    /// If the change is refused, or there is no room for one more; then nothing changes.
    pub fn add_server(
        &mut self,
        roles: Roles,
        place: Place,
        replaces: Option<ProcessId>,
    ) -> Result<ProcessId, JoinError> {
        self.cluster
            .check_addition(replaces)
            .map_err(JoinError::Refused)?;
        let server = self.absent(roles, place)?;
        self.apply(Command::change_server(Some(server), replaces));
        Ok(server)
    }

    /// Returns a process with these roles that can join now, and puts it in this place.
    fn absent(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        // A process whose joining was undone keeps its name. One that the script will add is not free.
        let setup = &self.scenario.setup;
        let is_planned = |id| {
            self.cluster.planned().any(|(.., command)| matches!(command, Command::Reconfigure { change, .. } if change.add.contains(&id)))
        };
        let is_free = |&id: &ProcessId| {
            self.cluster.process(id).is_none() && setup.spec(id).roles == roles && !is_planned(id)
        };
        let Some(process) = setup.late.iter().find(is_free) else {
            return self.add_late(roles, place);
        };
        self.move_process(process, place);
        Ok(process)
    }

    /// Makes the run one in which one more process may join.
    fn add_late(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        let mut scenario = Scenario::clone(&self.scenario);
        let process = scenario.add_late(roles, place);
        scenario.setup.validate().map_err(JoinError::Setup)?;
        self.replay_as(scenario)?;
        Ok(process)
    }

    /// Plays all branches again in a scenario in which the same things happen.
    pub(in super::super) fn replay_as(&mut self, scenario: Scenario) -> Result<(), JoinError> {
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
            narration: self.narration.take(),
            ..again
        };
        Ok(())
    }
}
