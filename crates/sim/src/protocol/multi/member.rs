//! Membership changes, which add and remove servers while the replicated log keeps running (*Paxos Made Simple*, §3).
//!
//! # The problem
//!
//! A *configuration* is a set of acceptors. Majorities of two different configurations need not intersect. If two
//! leaders used different configurations for the same slot, each could get a different command chosen. All servers must
//! therefore agree on the configuration of every slot, and they use the log itself for that.
//!
//! # The rules
//!
//! The labels are those of the pseudocode on the playground's web page. Most rules can be *broken* on purpose, to show
//! why they are needed.
//!
//! - **M1.** A change is a command in the log. If it is chosen in slot `s`, the new configuration governs the slots
//!   from `s + window` on. The *window* is a fixed number of slots, which Lamport calls α.
//! - **M2.** A leader proposes in a slot, and a replica counts votes in it, only once it knows the slot's
//!   configuration. That limits the pipeline to `window` slots beyond the chosen prefix.
//! - **M3.** A ballot belongs to the configuration of its first slot. Its leader proposes only in slots of that
//!   configuration, and starts a new ballot when they are used up.
//! - **M4.** After a change is chosen, the leader fills the rest of the window with no-ops, so that the change takes
//!   effect without waiting for more commands.
//!
//! A removed server stops leading, but still answers requests for its log, which a new server may need to catch up.
//!
//! # Why it is safe
//!
//! By induction over the slots: all servers agree on the chosen slots up to `s`, so they agree on the configuration of
//! slot `s + window`. Both phases for that slot use quorums of this one configuration, so the single-decree argument
//! applies unchanged. The old and new configurations need not overlap at all.
//!
//! # Limits
//!
//! Every configuration uses majority quorums. A removed server cannot rejoin under its old name, because it may have
//! lost its disk. A new server fetches the whole log, because there are no snapshots.
//!
//! [`Membership`] computes the configurations from the log. This file has a server's state, and decides whose promises
//! and votes it counts. `node/changes.rs` has the handlers.

mod sentences;

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};
use crate::protocol::{ExtensionRule, Membership};

use super::{Config, Leader};

/// One process's knowledge of the membership. It follows from the replica's log, and so is durable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub(super) id: ProcessId,
    pub(super) membership: Membership,
    /// The servers that accept commands, as the simulator last announced them. The announcements stand in for a name
    /// service such as DNS.
    pub(super) servers: Vec<ProcessId>,
    /// The servers that were announced earlier and no longer are. They are still asked for missing slots, because one
    /// of them may have the only copy.
    pub(super) former: Vec<ProcessId>,
    /// Whether this server has found out that it was removed.
    pub(super) has_left: bool,
    /// Whether this server's ballot has used up the slots of its configuration, so that the server has to start the
    /// next ballot.
    pub(super) is_switching: bool,
    /// The number of catch-up requests that this server has sent. It selects the server to ask next.
    pub(super) catch_up_count: usize,
    /// Whether this server sent a catch-up request at its last timeout, instead of starting a ballot.
    pub(super) skipped_retry: bool,
}

/// A step that occurs only when the membership can change.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MemberStep {
    /// The server did not count a vote, because of the slot's configuration.
    Uncounted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// The voter, if it is not in the slot's configuration. `None` if that configuration is not known yet.
        outsider: Option<ProcessId>,
    },
    /// The leader ended its ballot, because the ballot's configuration has no slots left.
    Outlived {
        /// The ballot.
        ballot: Ballot,
        /// The first slot of the next configuration.
        from: u32,
    },
    /// The server found out that it is no longer a member. It stops leading, but still answers requests for its log.
    Left,
    /// The server dropped a command, because it is not a member and knows no leader.
    Declined {
        /// The command.
        command: Value,
    },
}

impl Member {
    pub(super) fn new(config: &Config, id: ProcessId, window: u32) -> Self {
        Self {
            id,
            membership: Membership::new(window, config.quorums.clone()),
            servers: servers(config, config.quorums.acceptors()),
            former: Vec::new(),
            has_left: false,
            is_switching: false,
            catch_up_count: 0,
            skipped_retry: false,
        }
    }

    /// Returns the configurations that this process knows.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Stores a newly announced list of servers, and returns the previous list.
    pub(super) fn update_servers(&mut self, servers: Vec<ProcessId>) -> Vec<ProcessId> {
        let old = std::mem::replace(&mut self.servers, servers);
        self.former
            .extend(old.iter().filter(|id| !self.servers.contains(id)));
        old
    }

    /// Returns the acceptors whose promises count for a ballot that starts at slot `first`. `member` is `None` if the
    /// membership is fixed.
    pub(super) fn promisers<'a>(
        member: &'a Option<Box<Self>>,
        config: &'a Config,
        first: u32,
    ) -> &'a Quorums {
        match member {
            Some(member) if config.breaks(ExtensionRule::Phase1InOldConfig) => {
                &member.membership.before(first).quorums
            }
            Some(member) => &member.membership.at(first).quorums,
            None => &config.quorums,
        }
    }

    /// Returns the acceptors whose votes count in a slot and ballot, if the server knows them. `member` is `None` if
    /// the membership is fixed.
    pub(super) fn voters<'a>(
        member: &'a Option<Box<Self>>,
        leader: &Option<Leader>,
        config: &'a Config,
        slot: u32,
        ballot: Ballot,
    ) -> Option<&'a Quorums> {
        let Some(member) = member else {
            return Some(&config.quorums);
        };
        let membership = &member.membership;
        let ballot_start = leader
            .as_ref()
            .filter(|leader| leader.ballot() == Some(ballot))
            .and_then(Leader::first_slot);
        // Normally this is `slot` itself. But under the broken rule `OldConfigForOneMoreSlot`, a leader's last slot
        // lies in the next configuration, and the leader counts its votes in the configuration of the ballot's first
        // slot.
        let slot_of_configuration = ballot_start
            .filter(|first| slot == last_slot(config, membership, *first))
            .unwrap_or(slot);
        (slot <= membership.horizon() || ignores_window(config))
            .then(|| &membership.at(slot_of_configuration).quorums)
    }
}

/// Returns the last slot that a ballot may use if it starts at `first`: the end of that slot's configuration, or
/// `u32::MAX` if no end is known. The broken rule `Phase1InOldConfig` ignores the end, and `OldConfigForOneMoreSlot`
/// adds a slot to it.
pub(super) fn last_slot(config: &Config, membership: &Membership, first: u32) -> u32 {
    match membership
        .end_of(first)
        .filter(|_| !config.breaks(ExtensionRule::Phase1InOldConfig))
    {
        Some(end) => end + u32::from(config.breaks(ExtensionRule::OldConfigForOneMoreSlot)),
        None => u32::MAX,
    }
}

/// Returns the proposers that may lead among these members. A proposer that is not an acceptor always may.
pub(super) fn servers(config: &Config, members: &ProcessSet) -> Vec<ProcessId> {
    let mut servers = config.audiences.proposers.clone();
    servers
        .retain(|id| members.contains(*id) || !config.audiences.roles[usize::from(id.0)].acceptor);
    servers
}

/// Returns whether a broken rule lets a server use slots whose configuration is not known yet.
pub(super) fn ignores_window(config: &Config) -> bool {
    config.breaks(ExtensionRule::WindowIgnored) || config.breaks(ExtensionRule::TakesEffectAtOnce)
}
