//! The handlers that a server needs for leases and local reads. `multi/lease.rs` explains the rules.
//!
//! A *lease* lets the leader answer reads from its own state. It needs a quorum of *grants*, in which acceptors pledge
//! to serve no other leader for a fixed time. A *configuration* is the set of acceptors that decides a range of slots.

use crate::base::{Ballot, ProcessId, Value};
use crate::protocol::ExtensionRule;

use super::super::{Config, LeaseStep, Phase, Step};
use super::Node;

impl Node {
    /// Handles a grant, which counts toward a quorum of the ballot's configuration.
    pub(in super::super) fn on_grant(
        &mut self,
        config: &Config,
        from: ProcessId,
        ballot: Ballot,
        asked: u64,
    ) -> Option<Step> {
        let first = self.leader.as_ref()?.first_slot().unwrap_or(1);
        let quorums = self.member.as_ref().map_or(&config.quorums, |member| {
            &member.membership.at(first).quorums
        });
        Some(Step::Lease(
            self.lease
                .as_mut()?
                .on_grant(config, quorums, from, ballot, asked),
        ))
    }

    /// Postpones this server's election while its grant to another server is running, because its own acceptor could
    /// not promise.
    pub(in super::super) fn wait_for_grant(&mut self, config: &Config) -> Option<Step> {
        let (lease, leader) = (self.lease.as_ref()?, self.leader.as_mut()?);
        let grant = lease
            .blocking_grant(config, lease.id)
            .filter(|_| !leader.leads())?;
        leader.phase = Phase::Idle;
        Some(Step::Lease(LeaseStep::Bound {
            ballot: None,
            grant,
        }))
    }

    /// Returns whether this server may reply to clients. With leases, only the leader of the current configuration may.
    pub(in super::super) fn may_reply(&self, config: &Config) -> bool {
        self.lease.is_none()
            || self.leader.as_ref().is_some_and(|leader| leader.leads())
                && self
                    .replica
                    .as_ref()
                    .is_some_and(|replica| replica.executed() <= self.last_slot(config))
    }

    /// Answers a read from this server's own state, if that is safe. Otherwise returns `None`, and the read goes
    /// through the log.
    pub(in super::super) fn read_locally(
        &self,
        config: &Config,
        command: Value,
        to: Option<ProcessId>,
    ) -> Option<Step> {
        let lease = self.lease.as_ref().filter(|lease| lease.is_read(command))?;
        let (leader, replica) = (
            self.leader.as_ref().filter(|leader| leader.leads())?,
            self.replica.as_ref()?,
        );
        let (left, executed) = (
            lease.left(leader.ballot()?, lease.clock),
            replica.executed(),
        );
        let has_lease = left.is_some() || config.breaks(ExtensionRule::ReadsWithoutLease);
        let has_recovered =
            executed >= lease.reported() || config.breaks(ExtensionRule::ReadsBeforeRecovery);
        // Grants do not bind the acceptors of the next configuration, so do not read locally while a membership change
        // is expected.
        let is_safe = has_lease && has_recovered && !self.expects_change();
        let after = replica.done().len() as u32;
        is_safe.then_some(Step::Lease(LeaseStep::Read {
            command,
            to,
            after,
            executed,
            left,
        }))
    }
}
