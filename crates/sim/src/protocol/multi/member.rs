//! What a server knows about the membership, and whose promises and votes it counts.
//!
//! A ballot belongs to the configuration of its first slot. Its leader proposes only in slots of that configuration,
//! and starts a new ballot when they are used up, so both phases always take place in the slot's own configuration.

mod words;

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};
use crate::protocol::{ExtensionRule, Membership};

use super::{Config, Leader};

/// What a process knows about the membership. It follows from the replica's log, and so is durable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub(super) id: ProcessId,
    pub(super) membership: Membership,
    /// The servers that take commands, as last announced.
    pub(super) servers: Vec<ProcessId>,
    /// The servers that were announced earlier. One of them may be the only one that has the log.
    pub(super) former: Vec<ProcessId>,
    /// Whether it has found out that it was removed.
    pub(super) has_left: bool,
    /// Whether its ballot ended with its configuration, and the next one is due.
    pub(super) is_switching: bool,
    /// How often it has asked around for the log.
    pub(super) asked: usize,
    /// Whether it asked for the log at its last timeout, instead of starting a ballot.
    pub(super) has_looked: bool,
}

/// What a server did because the membership can change.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MemberStep {
    /// It does not count a vote, because of the slot's configuration.
    Uncounted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// The voter, if it is not in that configuration; `None` if the configuration is not known yet.
        outsider: Option<ProcessId>,
    },
    /// Its ballot's configuration has no slots left.
    Outlived {
        /// The ballot.
        ballot: Ballot,
        /// The first slot of the next configuration.
        from: u32,
    },
    /// It finds out that it is no longer a member. It stops leading, but still answers requests for its log.
    Left,
    /// It is not a member and knows no leader, so it drops a command.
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
            asked: 0,
            has_looked: false,
        }
    }

    /// The configurations that it knows.
    pub fn membership(&self) -> &Membership {
        &self.membership
    }

    /// Takes note of newly announced servers, and returns the previous ones.
    pub(super) fn relist(&mut self, servers: Vec<ProcessId>) -> Vec<ProcessId> {
        let old = std::mem::replace(&mut self.servers, servers);
        self.former
            .extend(old.iter().filter(|id| !self.servers.contains(id)));
        old
    }

    /// The acceptors whose promises count for a ballot that starts at this slot.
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

    /// The acceptors whose votes count in a slot and ballot, if the server knows them.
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
        let all = &member.membership;
        let own = leader
            .as_ref()
            .filter(|leader| leader.ballot() == Some(ballot))
            .and_then(Leader::first_slot);
        // A leader that switches late counts the extra slot in its ballot's configuration.
        let slot_of_configuration = own
            .filter(|first| slot == last_slot(config, all, *first))
            .unwrap_or(slot);
        (slot <= all.horizon() || ignores_window(config))
            .then(|| &all.at(slot_of_configuration).quorums)
    }
}

/// The last slot that a ballot may use if it starts at `first`.
pub(super) fn last_slot(config: &Config, all: &Membership, first: u32) -> u32 {
    match all
        .end_of(first)
        .filter(|_| !config.breaks(ExtensionRule::Phase1InOldConfig))
    {
        Some(end) => end + u32::from(config.breaks(ExtensionRule::OldConfigForOneMoreSlot)),
        None => u32::MAX,
    }
}

/// The proposers that may lead among these members. A proposer that is not an acceptor always may.
pub(super) fn servers(config: &Config, members: &ProcessSet) -> Vec<ProcessId> {
    let mut servers = config.audiences.proposers.clone();
    servers
        .retain(|id| members.contains(*id) || !config.audiences.roles[usize::from(id.0)].acceptor);
    servers
}

pub(super) fn ignores_window(config: &Config) -> bool {
    config.breaks(ExtensionRule::WindowIgnored) || config.breaks(ExtensionRule::TakesEffectAtOnce)
}
