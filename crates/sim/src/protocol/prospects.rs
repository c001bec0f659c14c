//! The quorums that processes of the built-in protocols wait for, and whether an acceptor could still join one.

use std::cmp::Ordering;

use crate::base::{Ballot, ProcessSet, Vote};

use super::rule::Rule;
use super::{AnyConfig, AnyMessage, AnyNode, Kind, Mutation, Mutations};
use super::{multi, single};

/// A kind of reply that is counted toward a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Awaited {
    /// A promise for this ballot.
    Promise(Ballot),
    /// This vote, with its slot in a replicated log.
    Vote(Option<u32>, Vote),
}

impl Awaited {
    /// Returns whether a message is such a reply, or the request that asks for one.
    pub fn matches(self, message: &AnyMessage, rules: Mutations) -> bool {
        let ballot = message.ballot().unwrap_or(Ballot::NONE);
        match self {
            Self::Promise(own) => {
                let is_older = ballot < own && ballot.proposer == own.proposer;
                message.kind().is_first_phase()
                    && (ballot == own || is_older && rules.has(Mutation::StalePromise))
            }
            Self::Vote(slot, vote) => {
                message.kind() != Kind::Tell
                    && (message.slot(), ballot, message.value())
                        == (slot, vote.ballot, Some(vote.value))
            }
        }
    }
}

impl AnyNode {
    /// Returns what the node's proposer waits for, and whose replies it has counted. A leader waits in each `slot`.
    pub(crate) fn awaited(&self, slot: Option<u32>) -> Option<(Awaited, &ProcessSet)> {
        let Some(node) = self.multi() else {
            return match self.proposer()?.phase() {
                single::Phase::Preparing {
                    ballot,
                    promised_by,
                    ..
                } => Some((Awaited::Promise(*ballot), promised_by)),
                &single::Phase::Accepting {
                    ballot,
                    value,
                    ref voted_by,
                } => Some((Awaited::Vote(None, Vote { ballot, value }), voted_by)),
                single::Phase::Idle | single::Phase::Done { .. } => None,
            };
        };
        let leader = node.leader.as_ref()?;
        if let multi::Phase::Preparing {
            ballot,
            promised_by,
            ..
        } = leader.phase()
        {
            return Some((Awaited::Promise(*ballot), promised_by));
        }
        let index = slot?.checked_sub(1)? as usize;
        let multi::Slot::Open(learner) = node.replica.as_ref()?.slots().get(index)? else {
            return None;
        };
        let mut tallies = learner.tallies().iter();
        let own = tallies.find(|tally| Some(tally.vote.ballot) == leader.ballot())?;
        Some((Awaited::Vote(slot, own.vote), &own.voted_by))
    }

    /// Returns whether the node's acceptor could give a reply if it got the request, now or after a restart.
    /// `may_resend` says that a promise that it has already given can be sent again.
    pub(crate) fn could_give(&self, config: &AnyConfig, reply: Awaited, may_resend: bool) -> bool {
        let rules = config.acceptor_rules();
        let Some(stored) = self.acceptor() else {
            return false;
        };
        // These rules let a promise disappear or decrease, so no promise is final.
        let is_final = !rules.amnesia().promise
            && !rules.has(Mutation::AcceptIgnoresPromise)
            && !rules.has_rule(Rule::PrepareLowersPromise);
        let promised = if is_final { stored.promised() } else { None };
        let (slot, vote) = match reply {
            Awaited::Promise(ballot) => {
                return match promised.cmp(&Some(ballot)) {
                    Ordering::Less => true,
                    Ordering::Equal => may_resend || rules.has(Mutation::AnswersEqualPrepare),
                    Ordering::Greater => rules.has(Mutation::AnswersAnyPrepare),
                };
            }
            Awaited::Vote(slot, vote) => (slot, vote),
        };
        if let (AnyConfig::Multi(config), Some(slot)) = (config, slot) {
            if promised <= Some(vote.ballot) {
                return true;
            }
            // Only a broken rule allows a vote below the promise.
            let acceptor = self.multi().and_then(|node| node.acceptor.clone());
            let mut acceptor = acceptor.unwrap_or_default();
            let step = acceptor.on_accept(slot, vote.ballot, vote.value, config.mutations);
            return matches!(step.message(), Some(multi::Message::Accepted { .. }));
        }
        if self.naive().is_some() {
            return stored.vote().is_none_or(|cast| cast == vote);
        }
        let mut acceptor = single::Acceptor::stored(promised, stored.vote());
        acceptor.forget(rules.amnesia());
        // A strict acceptor votes only after its promise.
        acceptor.on_prepare(vote.ballot, rules);
        let step = acceptor.on_accept(vote.ballot, vote.value, rules);
        matches!(step.message(), Some(single::Message::Accepted { .. }))
    }
}

impl AnyConfig {
    /// Returns the broken rules and variants that apply to one slot.
    pub(crate) fn acceptor_rules(&self) -> Mutations {
        match self {
            Self::Single(config) => config.mutations,
            Self::Naive(_) => Mutations::NONE,
            Self::Multi(config) => config.mutations.in_one_slot(),
        }
    }
}
