//! What a server does differently with leases.

use crate::base::{Ballot, ProcessId, Value};
use crate::protocol::ExtensionRule;

use super::super::{Config, LeaseStep, Phase, Step};
use super::Node;

impl Node {
    /// A grant reaches the leader.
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

    /// A server whose grant to another one runs does not start an election: it could not even promise itself.
    pub(in super::super) fn wait_for_grant(&mut self, config: &Config) -> Option<Step> {
        let (lease, leader) = (self.lease.as_ref()?, self.leader.as_mut()?);
        let grant = lease
            .binding(config, lease.id)
            .filter(|_| !leader.leads())?;
        leader.phase = Phase::Idle;
        Some(Step::Lease(LeaseStep::Bound {
            ballot: None,
            grant,
        }))
    }

    /// Whether it may reply to clients. With leases, only the leader of the current configuration may.
    pub(in super::super) fn may_reply(&self, config: &Config) -> bool {
        self.lease.is_none()
            || self.leader.as_ref().is_some_and(|leader| leader.leads())
                && self
                    .replica
                    .as_ref()
                    .is_some_and(|replica| replica.executed() <= self.last_slot(config))
    }

    /// Answers a read from its own state, if that is safe. Otherwise the read goes through the log.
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
        // Grants do not bind the acceptors of the next configuration.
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
