//! The acceptor of a log: one promise for all slots, and a vote for each.

use std::sync::Arc;

use crate::base::{Amnesia, Ballot, Value, Vote};
use crate::protocol::single::{self, AcceptorStep as OneSlot};

use super::{Message, Mutation, Mutations, SlotVote};

/// An acceptor. All of it is durable.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Acceptor {
    promised: Option<Ballot>,
    /// The last vote in each slot, from slot 1.
    votes: Vec<Option<Vote>>,
}

/// What an acceptor did with a message, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AcceptorStep {
    /// It promised, for every slot: the ballot is higher than any that it had promised.
    Promised {
        /// The promised ballot.
        ballot: Ballot,
        /// What it had promised until now.
        before: Option<Ballot>,
        /// What the promise reports.
        votes: Arc<[SlotVote]>,
    },
    /// Under a variant, it answers a `Prepare` that does not raise its promise.
    PromisedAgain {
        /// The ballot of the `Prepare`.
        ballot: Ballot,
        /// The promise that it keeps.
        promised: Ballot,
        /// What the answer reports.
        votes: Arc<[SlotVote]>,
    },
    /// It has given this very promise already.
    AlreadyPromised {
        /// The ballot.
        ballot: Ballot,
    },
    /// It keeps a promise to a higher ballot, and so does not promise this one.
    PrepareRefused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher one.
        promised: Ballot,
    },
    /// It voted in a slot.
    Voted {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
        /// What it had promised until now; higher than the vote only if a rule is broken.
        before: Option<Ballot>,
    },
    /// It has cast this very vote already, and says so again.
    VotedAgain {
        /// The slot.
        slot: u32,
        /// The vote.
        vote: Vote,
    },
    /// It keeps a promise to a higher ballot, and so does not vote.
    AcceptRefused {
        /// The slot.
        slot: u32,
        /// The refused ballot.
        ballot: Ballot,
        /// The higher one.
        promised: Ballot,
    },
    /// Under a variant, it does not vote in a ballot that it has not promised.
    NotPromised {
        /// The slot.
        slot: u32,
        /// The ballot.
        ballot: Ballot,
    },
    /// Under a variant, it does not vote for a second command in one ballot and slot.
    HasVoted {
        /// The slot.
        slot: u32,
        /// The vote that it keeps.
        vote: Vote,
    },
}

impl AcceptorStep {
    /// The message that the step sends, if any.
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
    /// The highest ballot that it has promised, for all slots.
    pub fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// Its last vote in a slot, which is counted from 1.
    pub fn vote(&self, slot: u32) -> Option<Vote> {
        *self.votes.get(slot.checked_sub(1)? as usize)?
    }

    /// Its last votes, slot by slot from slot 1.
    pub fn votes(&self) -> &[Option<Vote>] {
        &self.votes
    }

    /// The acceptor of one decree that this one is in a slot.
    fn in_slot(&self, slot: u32) -> single::Acceptor {
        single::Acceptor::stored(self.promised, self.vote(slot))
    }

    /// `Phase1b`: promises if the ballot is higher than any that was promised, and reports the last vote of every
    /// slot from this one on.
    pub fn on_prepare(&mut self, ballot: Ballot, from: u32, mutations: Mutations) -> AcceptorStep {
        let votes = self.report(from, mutations);
        // About promises all slots agree.
        let mut any = single::Acceptor::stored(self.promised, None);
        match any.on_prepare(ballot, mutations.in_one_slot()) {
            OneSlot::Promised { before, .. } => {
                self.promised = any.promised();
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

    /// The last vote of every slot from this one on.
    fn report(&self, from: u32, mutations: Mutations) -> Arc<[SlotVote]> {
        let slots = (1..).zip(&self.votes).skip(from.saturating_sub(1) as usize);
        let votes = slots.filter_map(|(slot, vote)| vote.map(|vote| SlotVote { slot, vote }));
        let mut votes: Vec<SlotVote> = votes.collect();
        let says = if mutations.has(Mutation::PromiseReportsLastSlot) {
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
            reported.vote.ballot = says.unwrap_or(reported.vote.ballot);
        }
        votes.into()
    }

    /// `Phase2b`: does in one slot what an acceptor of one decree does.
    pub fn on_accept(
        &mut self,
        slot: u32,
        ballot: Ballot,
        value: Value,
        mutations: Mutations,
    ) -> AcceptorStep {
        let before = self.promised;
        let is_late = mutations.has(Mutation::AcceptIgnoresPromise)
            || mutations.has(Mutation::PromiseForFirstSlotOnly)
                && slot > 1
                && self.vote(slot).is_none_or(|vote| vote.ballot <= ballot);
        let rules = match is_late {
            true => mutations
                .in_one_slot()
                .with(single::Mutation::AcceptIgnoresPromise, true),
            false => mutations.in_one_slot(),
        };
        let mut one = self.in_slot(slot);
        match one.on_accept(ballot, value, rules) {
            OneSlot::Voted { vote, .. } => {
                let place = slot.saturating_sub(1) as usize;
                if self.votes.len() <= place {
                    self.votes.resize(place + 1, None);
                }
                self.votes[place] = one.vote();
                // A late vote in one slot must not lower the promise for the others.
                self.promised = before.max(one.promised());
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

    /// A crash that loses durable state.
    pub fn forget(&mut self, lost: Amnesia) {
        if lost.vote {
            self.votes.clear();
        }
        // Votes that are left still say what was promised at least.
        if lost.promise {
            self.promised = self.votes.iter().flatten().map(|vote| vote.ballot).max();
        }
    }
}
