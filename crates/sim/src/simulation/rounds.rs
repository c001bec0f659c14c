//! Gives ballots the rounds that a user has picked for them.

use crate::base::{ProcessId, Round, t};
use crate::protocol::{Any, Notice, Protocol};

use super::Cluster;

impl<P: Protocol> Cluster<P> {
    /// Returns the number of proposals and timeouts that a process has had. In single-decree Paxos, each starts a
    /// ballot.
    #[doc(hidden)]
    pub fn ballots_started(&self, id: ProcessId) -> u16 {
        self.process(id).map_or(0, |process| process.ballots)
    }

    /// Returns the round that the setup picks for a process's next proposal or timeout.
    pub(super) fn picked_round(&self, id: ProcessId) -> Option<Round> {
        self.setup
            .extensions
            .rounds
            .get(id, self.ballots_started(id))
    }

    /// Counts the ballot that a process is about to start, and tells the process its round if one is picked.
    pub(super) fn count_ballot(&mut self, id: ProcessId) {
        let round = self.picked_round(id);
        let process = &mut self.processes[usize::from(id.0)];
        if let Some(round) = round {
            P::notify(
                &self.setup.protocol,
                &mut process.node,
                &Notice::Round(round),
            );
        }
        process.ballots = process.ballots.saturating_add(1);
    }
}

impl Cluster {
    /// Tells a process the round of its next ballot, as an entry in the setup's picked rounds would.
    #[doc(hidden)]
    pub fn pick_round(&mut self, id: ProcessId, round: Round) {
        let node = &mut self.processes[usize::from(id.0)].node;
        Any::notify(&self.setup.protocol, node, &Notice::Round(round));
    }

    /// Checks that a proposer may use a round for its next ballot.
    ///
    /// # Errors
    /// Returns the reason, to follow the proposer's name.
    #[doc(hidden)]
    pub fn check_round(&self, id: ProcessId, round: Round) -> Result<(), String> {
        let last = self
            .process(id)
            .and_then(|process| match process.node.multi() {
                Some(node) => Some(node.leader.as_ref()?.last_round()),
                None => process.node.proposer()?.last_round(),
            });
        match last.filter(|&last| round <= last) {
            Some(Round(last)) => Err(t!(
                "after a proposer’s name" @ "has already used round {last}, so its next round must be higher"
            )),
            None => Ok(()),
        }
    }
}
