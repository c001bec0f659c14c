//! The Multi-Paxos acceptor, which stores one promise for all slots and one vote per slot.
//!
//! It applies the rules of the single-decree acceptor to each slot.
//!
//! A *slot* is a position in the replicated log, counted from 1. A *broken rule* is a deliberate bug that can be
//! switched on, to show why the rule is needed. A *safe variant* is an optional, equally safe way to implement a rule.
//! Both are called *mutations*.

use std::sync::Arc;

use crate::base::{Amnesia, Ballot, Value, Vote};
use crate::protocol::single::{self, AcceptorStep as OneSlot};

use super::{Message, Mutation, Mutations, SlotVote};

/// The state of a Multi-Paxos acceptor. All of it is durable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acceptor {
    promised: Option<Ballot>,
    /// The latest vote in each slot. Index 0 is slot 1.
    votes: Vec<Option<Vote>>,
}

/// What an acceptor did with a message, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AcceptorStep {
    /// The acceptor promised the ballot for all slots, because it is higher than its previous promise.
    Promised {
        /// The promised ballot.
        ballot: Ballot,
        /// The previous promise.
        before: Option<Ballot>,
        /// The votes that the promise reports.
        votes: Arc<[SlotVote]>,
    },
    /// The acceptor answered a `Prepare` that does not raise its promise. Only a safe variant does this.
    PromisedAgain {
        /// The ballot of the `Prepare`.
        ballot: Ballot,
        /// The promise, which is unchanged.
        promised: Ballot,
        /// The votes that the answer reports.
        votes: Arc<[SlotVote]>,
    },
    /// The acceptor ignored a `Prepare` for the ballot that it has already promised.
    AlreadyPromised {
        /// The ballot of the `Prepare`.
        ballot: Ballot,
    },
    /// The acceptor refused a `Prepare`, because it has promised a higher ballot.
    PrepareRefused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that it has promised.
        promised: Ballot,
    },
    /// The acceptor voted in a slot.
    Voted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// The previous promise. It is higher than the vote's ballot only if a rule is broken.
        before: Option<Ballot>,
    },
    /// The acceptor had already cast this vote, and sends its `Accepted` again.
    VotedAgain {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
    },
    /// The acceptor refused an `Accept`, because it has promised a higher ballot.
    AcceptRefused {
        /// The slot.
        slot: u32,
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that it has promised.
        promised: Ballot,
    },
    /// The acceptor ignored an `Accept` for a ballot that it has not promised. Only a safe variant does this.
    NotPromised {
        /// The slot.
        slot: u32,
        /// The ballot of the `Accept`.
        ballot: Ballot,
    },
    /// The acceptor ignored an `Accept` for a second command in one ballot and slot. Only a safe variant does this.
    HasVoted {
        /// The slot.
        slot: u32,
        /// The earlier vote, which is unchanged.
        vote: Vote,
    },
}

impl AcceptorStep {
    /// Returns the message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            AcceptorStep::Promised {
                ballot, ref votes, ..
            }
            | AcceptorStep::PromisedAgain {
                ballot, ref votes, ..
            } => {
                let votes = votes.clone();
                Some(Message::Promise { ballot, votes })
            }
            AcceptorStep::AlreadyPromised { .. }
            | AcceptorStep::NotPromised { .. }
            | AcceptorStep::HasVoted { .. } => None,
            AcceptorStep::Voted { slot, vote, .. } | AcceptorStep::VotedAgain { slot, vote } => {
                Some(Message::Accepted {
                    ballot: vote.ballot,
                    slot,
                    value: vote.value,
                })
            }
            AcceptorStep::PrepareRefused { ballot, promised }
            | AcceptorStep::AcceptRefused {
                ballot, promised, ..
            } => Some(Message::Nack { ballot, promised }),
        }
    }
}

impl Acceptor {
    /// Returns the highest ballot that the acceptor has promised. It applies to all slots.
    pub fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// Returns the latest vote in a slot. Slots count from 1.
    pub fn vote(&self, slot: u32) -> Option<Vote> {
        *self.votes.get(slot.checked_sub(1)? as usize)?
    }

    /// Returns the latest vote in each slot. Index 0 is slot 1.
    pub fn votes(&self) -> &[Option<Vote>] {
        &self.votes
    }

    /// Returns this acceptor's state in one slot, as a single-decree acceptor.
    fn in_slot(&self, slot: u32) -> single::Acceptor {
        single::Acceptor::stored(self.promised, self.vote(slot))
    }

    /// Handles a `Prepare` (`Phase1b`). If the ballot is higher than the current promise, the acceptor promises it and
    /// reports its latest vote in each slot, starting at `from`.
    pub fn on_prepare(&mut self, ballot: Ballot, from: u32, mutations: Mutations) -> AcceptorStep {
        let votes = self.report(from, mutations);
        // All slots share one promise, so a single-decree acceptor without a vote can decide for all of them.
        let mut all_slots = single::Acceptor::stored(self.promised, None);
        match all_slots.on_prepare(ballot, mutations.in_one_slot()) {
            OneSlot::Promised { before, .. } => {
                self.promised = all_slots.promised();
                AcceptorStep::Promised {
                    ballot,
                    before,
                    votes,
                }
            }
            OneSlot::PromisedAgain { promised, .. } => AcceptorStep::PromisedAgain {
                ballot,
                promised,
                votes,
            },
            OneSlot::PrepareRefused { promised, .. } => {
                AcceptorStep::PrepareRefused { ballot, promised }
            }
            _ => AcceptorStep::AlreadyPromised { ballot },
        }
    }

    /// Returns the latest vote in each slot starting at `from`, unless a broken rule distorts the report.
    fn report(&self, from: u32, mutations: Mutations) -> Arc<[SlotVote]> {
        let slots = (1..).zip(&self.votes).skip(from.saturating_sub(1) as usize);
        let votes = slots.filter_map(|(slot, vote)| vote.map(|vote| SlotVote { slot, vote }));
        let mut votes: Vec<SlotVote> = votes.collect();
        // The ballot that a broken rule reports for every vote, instead of the vote's own.
        let reported_ballot = if mutations.has(Mutation::PromiseReportsLastSlot) {
            votes.drain(..votes.len().saturating_sub(1));
            None
        } else if mutations.has(Mutation::OneVoteBallotForAll) {
            self.votes.iter().flatten().map(|vote| vote.ballot).max()
        } else if mutations.has(Mutation::PromiseAsVoteBallot) {
            self.promised
        } else {
            None
        };
        for reported in &mut votes {
            reported.vote.ballot = reported_ballot.unwrap_or(reported.vote.ballot);
        }
        votes.into()
    }

    /// Handles an `Accept` (`Phase2b`) by applying the single-decree rule to one slot.
    pub fn on_accept(
        &mut self,
        slot: u32,
        ballot: Ballot,
        value: Value,
        mutations: Mutations,
    ) -> AcceptorStep {
        let before = self.promised;
        // Two broken rules allow a vote below the promise. `AcceptIgnoresPromise` does in every slot.
        // `PromiseForFirstSlotOnly` does in every slot but the first, and never replaces a higher vote.
        let ignores_promise = mutations.has(Mutation::AcceptIgnoresPromise)
            || mutations.has(Mutation::PromiseForFirstSlotOnly)
                && slot > 1
                && self.vote(slot).is_none_or(|vote| vote.ballot <= ballot);
        let rules = match ignores_promise {
            true => mutations
                .in_one_slot()
                .with(single::Mutation::AcceptIgnoresPromise, true),
            false => mutations.in_one_slot(),
        };
        let mut slot_acceptor = self.in_slot(slot);
        match slot_acceptor.on_accept(ballot, value, rules) {
            OneSlot::Voted { vote, .. } => {
                let place = slot.saturating_sub(1) as usize;
                if self.votes.len() <= place {
                    self.votes.resize(place + 1, None);
                }
                self.votes[place] = slot_acceptor.vote();
                // Under a broken rule, a vote below the promise must not lower the promise for the other slots.
                self.promised = before.max(slot_acceptor.promised());
                AcceptorStep::Voted { slot, vote, before }
            }
            OneSlot::AcceptRefused { promised, .. } => AcceptorStep::AcceptRefused {
                slot,
                ballot,
                promised,
            },
            OneSlot::NotPromised { .. } => AcceptorStep::NotPromised { slot, ballot },
            OneSlot::HasVoted { vote, .. } => AcceptorStep::HasVoted { slot, vote },
            _ => AcceptorStep::VotedAgain {
                slot,
                vote: Vote { ballot, value },
            },
        }
    }

    /// Erases the durable state that a crash with a storage fault loses.
    pub fn forget(&mut self, lost: Amnesia) {
        if lost.vote {
            self.votes.clear();
        }
        // The promise falls back to the highest ballot among the remaining votes, because a vote implies a promise.
        if lost.promise {
            self.promised = self.votes.iter().flatten().map(|vote| vote.ballot).max();
        }
    }
}
