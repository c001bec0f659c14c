//! Adds a process to a run in progress, without invalidating what is recorded.
//!
//! The process is added to the setup as a *late* one, which is absent until a command makes it join. That command is
//! given at the *cursor*, the position that the user sees.

use std::fmt;
use std::sync::Arc;

use crate::base::{ProcessId, t};
use crate::scenario::{Place, Scenario};
use crate::simulation::{Command, Refusal, Roles, SetupError, refusal};

use super::Run;
use super::restore::{ReplayBudget, RunInputs};

/// The limit on the cost of replaying all branches when a process is added. The cost is the number of events, plus a
/// surcharge for expensive operations.
const MAX_REPLAY_WORK: u64 = 2_000_000;

/// The reason why a process cannot join a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JoinError {
    /// The process is an acceptor. Acceptors define the quorums, so they can join only through [`Run::add_server`].
    Acceptor,
    /// The membership change is refused.
    Refused(Refusal),
    /// The setup would be invalid with the new process.
    Setup(SetupError),
    /// The run is too long to replay, which adding a process requires.
    TooLong,
}

impl fmt::Display for JoinError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JoinError::Acceptor => f.write_str(t!("an acceptor cannot join a run")),
            JoinError::Refused(why) => f.write_str(refusal(*why)),
            JoinError::Setup(error) => error.fmt(f),
            JoinError::TooLong => f.write_str(&t!(
                "the run and its branches have more than {limit} events, too many to add a process",
                limit = MAX_REPLAY_WORK
            )),
        }
    }
}

impl std::error::Error for JoinError {}

impl Run {
    /// Adds a proposer or learner at the cursor, which opens a branch if the cursor is in the past. The recorded events
    /// of all branches stay the same, and the new process knows nothing of them.
    ///
    /// If an earlier join with the same roles was undone, that process joins again under the same name.
    ///
    /// # Errors
    /// Fails without changing anything if the process is an acceptor, the cluster is full, or the run is too long to
    /// replay.
    pub fn join(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        if roles.acceptor {
            return Err(JoinError::Acceptor);
        }
        let process = self.find_or_add_absent(roles, place)?;
        self.apply(Command::Join { process });
        Ok(process)
    }

    /// Starts a new Multi-Paxos server, and has the leader propose a membership change that adds it and removes
    /// `replaces`, if given.
    ///
    /// # Errors
    /// Fails without changing anything if the change is refused, the cluster is full, or the run is too long to replay.
    pub fn add_server(
        &mut self,
        roles: Roles,
        place: Place,
        replaces: Option<ProcessId>,
    ) -> Result<ProcessId, JoinError> {
        self.cluster
            .check_addition(replaces)
            .map_err(JoinError::Refused)?;
        let server = self.find_or_add_absent(roles, place)?;
        self.apply(Command::change_server(Some(server), replaces));
        Ok(server)
    }

    /// Finds or creates an absent process with these roles, and moves it to `place`.
    fn find_or_add_absent(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        // Reuse a process whose join was undone, but not a process that the script is going to add.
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

    /// Adds a late process to the setup, which is absent until it joins.
    fn add_late(&mut self, roles: Roles, place: Place) -> Result<ProcessId, JoinError> {
        let mut scenario = Scenario::clone(&self.scenario);
        let process = scenario.add_late(roles, place);
        scenario.setup.validate().map_err(JoinError::Setup)?;
        self.replay_as(scenario)?;
        Ok(process)
    }

    /// Replaces the scenario with one that produces the same steps, and replays all branches in it.
    pub(in super::super) fn replay_as(&mut self, scenario: Scenario) -> Result<(), JoinError> {
        let inputs = RunInputs {
            scenario: Arc::new(scenario),
            branches: self.branches.clone(),
            shown: self.branch().id(),
            // If undo has hidden the end of the current branch, keep it hidden.
            cut: self.cut,
            cursor: self.cursor,
        };
        // These commands were executed before, so only `MAX_REPLAY_WORK` can make the replay fail.
        let again = Run::rebuild(inputs, &mut ReplayBudget::at_most(MAX_REPLAY_WORK));
        let again = again.map_err(|_| JoinError::TooLong)?;
        *self = Self {
            // Keep the id, because callers still regard this as the same run.
            id: self.id,
            next_branch: self.next_branch,
            narration: self.narration.take(),
            shows_table: self.shows_table,
            view: self.view,
            lang: self.lang.clone(),
            source: self.source.take(),
            ..again
        };
        Ok(())
    }
}
