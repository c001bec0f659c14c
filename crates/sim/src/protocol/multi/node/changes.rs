//! The handlers that a server needs when the membership can change. `multi/member.rs` explains the rules.
//!
//! A *configuration* is the set of acceptors that decides a range of slots. A change that is chosen in one slot takes
//! effect a fixed number of slots later; that number is the *window*. A *broken rule* is a deliberate bug that can be
//! switched on, to show why the rule is needed.

use crate::base::ProcessId;
use crate::protocol::{ExtensionRule, Membership};

use super::super::member::{ignores_window, last_slot, servers};
use super::super::{Config, Leader, Member, MemberStep, Message, Phase, ReplicaStep, Slot, Step};
use super::Node;

impl Node {
    fn membership(&self) -> Option<&Membership> {
        Some(&self.member.as_ref()?.membership)
    }

    /// Returns the last slot of the current ballot's configuration, or `u32::MAX` if no end is known.
    pub(in super::super) fn last_slot(&self, config: &Config) -> u32 {
        let ballot = self
            .membership()
            .zip(self.leader.as_ref().and_then(Leader::first_slot));
        ballot.map_or(u32::MAX, |(membership, first)| {
            last_slot(config, membership, first)
        })
    }

    /// Returns whether a membership change is proposed in a slot that is not yet chosen, or is chosen and ends this
    /// ballot's configuration.
    pub(in super::super) fn expects_change(&self) -> bool {
        let (Some(membership), Some(leader)) = (self.membership(), &self.leader) else {
            return false;
        };
        let first = leader.first_slot().unwrap_or(1);
        let open = leader
            .log()
            .iter()
            .skip((self.chosen() + 1).saturating_sub(first) as usize);
        membership.end_of(first).is_some()
            || open
                .filter_map(|entry| entry.value)
                .any(|command| membership.is_change(command))
    }

    /// Returns whether this server may start a ballot.
    ///
    /// With heartbeats, a server that is an acceptor must be a current member. A new server finds out from the
    /// heartbeats when it has become one. Without heartbeats it might never find out, because the previous leader may
    /// have left silently. So only a former member is barred. A new server's `Prepare` then either fetches the log that
    /// it lacks, or lets it finish the change that adds it.
    pub(in super::super) fn may_lead(&self) -> bool {
        let has_heartbeats = self.leader.as_ref().is_some_and(Leader::has_heartbeats);
        let is_allowed = |member: &Member| match has_heartbeats {
            true => member.membership.current().quorums.is_acceptor(member.id),
            false => !member.membership.is_removed(member.id),
        };
        self.acceptor.is_none() || self.member.as_deref().is_none_or(is_allowed)
    }

    /// Updates the configurations from the replica's log, and with them the last slot that the leader may use.
    pub(in super::super) fn follow_membership(&mut self, config: &Config) {
        let (Some(member), Some(replica)) = (&mut self.member, &self.replica) else {
            return;
        };
        let learned = |slot: &Slot| slot.learned().map(|vote| vote.value);
        let membership = &mut member.membership;
        // Under this broken rule, a change applies from slot 1 as soon as the replica has learned it.
        if config.breaks(ExtensionRule::TakesEffectAtOnce) {
            let unexecuted = replica.slots().iter().skip(replica.executed() as usize);
            unexecuted
                .filter_map(learned)
                .for_each(|command| membership.apply(command, 1));
        }
        membership.scan_chosen(&|slot| learned(replica.slots().get(slot as usize - 1)?));
        let horizon = if ignores_window(config) {
            u32::MAX
        } else {
            membership.horizon()
        };
        // If the current configuration is about to end, the leader fills its remaining slots with no-ops.
        let padding = membership.end_of(replica.chosen() + 1);
        let last = self.last_slot(config);
        if let Some(leader) = &mut self.leader {
            leader.limit = Some(horizon.min(last));
            leader.pad_to(padding.filter(|end| *end <= last).unwrap_or(0));
        }
    }

    /// Ends a ballot whose configuration has no slots left. The next call then starts a ballot in the new
    /// configuration. A server that is not in it leaves the cluster instead.
    pub(in super::super) fn switch_configuration(&mut self, config: &Config) -> Option<Step> {
        let (chosen, last) = (self.chosen(), self.last_slot(config));
        let member = self.member.as_mut()?;
        let is_removed = member.membership.is_removed(member.id);
        // A removed leader leaves only once the last slot of its ballot is chosen. Unless a rule is broken, that is
        // already the case when its removal takes effect.
        let has_slot_left = last < u32::MAX && chosen < last;
        if is_removed && !member.has_left && !has_slot_left {
            member.has_left = true;
            self.leader.iter_mut().for_each(Leader::forget);
            return Some(Step::Member(MemberStep::Left));
        }
        let leader = self.leader.as_mut()?;
        if std::mem::take(&mut member.is_switching) {
            let command = leader.waiting().first().copied();
            return leader
                .start_ballot(command, chosen, config.mutations)
                .map(Step::Leader);
        }
        let ballot = leader
            .ballot()
            .filter(|_| chosen >= last && !leader.is_outdone())?;
        leader.phase = Phase::Idle;
        member.is_switching = leader.has_heartbeats() || !leader.waiting().is_empty();
        Some(Step::Member(MemberStep::Outlived {
            ballot,
            from: last + 1,
        }))
    }

    /// Replaces every second retry with a catch-up request, if there are no heartbeats and the servers that the
    /// simulator has announced differ from those in this server's log. A retry alone might never succeed, because the
    /// servers in that log may have been switched off.
    pub(in super::super) fn catch_up_instead_of_retry(&mut self, config: &Config) -> Option<Step> {
        let member = self.member.as_mut()?;
        let leader = self.leader.as_ref().filter(|its| !its.has_heartbeats())?;
        let known = servers(config, member.membership.at(u32::MAX).quorums.acceptors());
        member.skipped_retry =
            !member.skipped_retry && known != member.servers && !leader.waiting().is_empty();
        member.skipped_retry.then(|| self.request_missing_slots())?
    }

    /// Returns whether this server sent a catch-up request instead of retrying a ballot that is still unfinished.
    pub(in super::super) fn is_catching_up(&self) -> bool {
        self.member
            .as_ref()
            .is_some_and(|member| member.skipped_retry)
            && self
                .leader
                .as_ref()
                .is_some_and(|its| its.unfinished().is_some())
    }

    /// Asks the next server in turn for missing slots, which may contain a membership change.
    pub(in super::super) fn request_missing_slots(&mut self) -> Option<Step> {
        let from = self.chosen() + 1;
        let member = self.member.as_mut()?;
        let mut others = member.servers.clone();
        others.extend(member.membership.current().quorums.acceptors().iter());
        for former in &member.former {
            if !others.contains(former) {
                others.push(*former);
            }
        }
        others.retain(|other| *other != member.id);
        member.catch_up_count += 1;
        let of = *others.get(member.catch_up_count.checked_rem(others.len())?)?;
        Some(Step::Replica(ReplicaStep::Asked { of, from }))
    }

    /// Returns whether a slot's configuration has ended. A `Prepare` that starts there is answered with the missing
    /// slots instead of a promise, so a server that missed its own removal does not depose the leader.
    pub(in super::super) fn is_superseded(&self, slot: u32) -> bool {
        self.membership()
            .is_some_and(|membership| membership.current().from > slot)
    }

    /// Returns whether this server sends a message to a process, given what it knows of the membership.
    pub(in super::super) fn sends_to(
        &self,
        config: &Config,
        message: &Message,
        to: ProcessId,
    ) -> bool {
        let Some(membership) = self.membership() else {
            return true;
        };
        match *message {
            Message::Prepare { from, .. } => {
                Member::promisers(&self.member, config, from).is_acceptor(to)
            }
            Message::Accept { ballot, slot, .. } => {
                Member::voters(&self.member, &self.leader, config, slot, ballot)
                    .is_some_and(|voters| voters.is_acceptor(to))
            }
            Message::Accepted { ballot, slot, .. } => {
                to == ballot.proposer || !membership.has_left(to, slot)
            }
            Message::Heartbeat { .. } | Message::Renewal { .. } => !membership.is_removed(to),
            _ => true,
        }
    }
}
