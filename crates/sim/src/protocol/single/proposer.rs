//! The single-decree proposer, which starts ballots and picks each ballot's value from the votes that acceptors report.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted. A *mutation* is a switch
//! that deliberately breaks one rule of the protocol, or replaces it with a safe variant. Names such as `Phase1a` are
//! from Lamport's TLA+ specification.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

mod value;

use super::{Message, Mutation, Mutations};
use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Round, Value, Vote};

use value::value_of_ballot;
pub use value::{Promised, ValueSource};

/// The state of a proposer.
///
/// Only the highest round that it has used is durable. It is stored before the `Prepare` is sent, so the proposer never
/// uses a ballot twice, even after a crash (PMS §2.5).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposer {
    id: ProcessId,
    /// The highest round that it has used. Durable.
    last_round: Option<Round>,
    /// The highest round that a `Nack` has reported.
    heard_round: Option<Round>,
    /// The round that a user has picked for the next ballot.
    picked_round: Option<Round>,
    /// The value that the proposer was asked to propose.
    own_value: Option<Value>,
    phase: Phase,
    /// The acceptors that have refused the current ballot.
    refused_by: ProcessSet,
}

/// The progress of a proposer's current ballot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The proposer has not started a ballot since it last started or restarted.
    Idle,
    /// Phase 1: waiting for promises.
    Preparing {
        /// The current ballot.
        ballot: Ballot,
        /// The acceptors that have promised.
        promised_by: ProcessSet,
        /// The counted promises, in order of arrival. There is one per acceptor, except under
        /// [`Mutation::CountsMessages`].
        promises: Vec<Promised>,
    },
    /// Phase 2: waiting for votes.
    Accepting {
        /// The current ballot.
        ballot: Ballot,
        /// The ballot's value, which never changes.
        value: Value,
        /// The acceptors that are known to have voted.
        voted_by: ProcessSet,
    },
    /// The proposer knows that its ballot's value is chosen.
    Done {
        /// The ballot.
        ballot: Ballot,
        /// The chosen value.
        value: Value,
        /// The acceptors that are known to have voted.
        voted_by: ProcessSet,
    },
}

/// The reason why a proposer ignores a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ignored {
    /// The message is not for the current ballot.
    OtherBallot {
        /// The current ballot, if there is one.
        current: Option<Ballot>,
    },
    /// The sender was already counted.
    Repeated,
    /// A vote arrived before the proposer sent its `Accept`. This happens only if a broken rule lets a ballot be used
    /// twice.
    PhaseToCome,
    /// The phase that needed the message is over.
    PhaseOver,
    /// The sender is not an acceptor.
    NotAnAcceptor,
    /// The vote is for a value that the proposer did not send. This happens only if a broken rule lets a ballot be used
    /// twice.
    OtherValue,
}

/// What a proposer did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProposerStep {
    /// The proposer started phase 1 of a new ballot.
    Started {
        /// The new ballot, which is higher than every ballot that the proposer has used or heard of.
        ballot: Ballot,
        /// The value that the proposer wants to get chosen.
        own_value: Value,
        /// The previous ballot, if it was unfinished.
        abandoned: Option<Ballot>,
    },
    /// The proposer counted a promise, but does not have a quorum yet.
    PromiseCounted {
        /// The current ballot.
        ballot: Ballot,
        /// The promise.
        promise: Promised,
        /// The number of promises so far.
        have: u16,
        /// The number of promises needed.
        need: u16,
    },
    /// The proposer counted the promise that completes a quorum, and started phase 2.
    PromiseQuorum {
        /// The current ballot.
        ballot: Ballot,
        /// The acceptors that promised.
        promised_by: ProcessSet,
        /// The acceptors whose promise was for an older ballot, with that ballot. Empty except under
        /// [`Mutation::StalePromise`].
        older: Vec<(ProcessId, Ballot)>,
        /// The value that the ballot proposes.
        value: Value,
        /// The reason for this value.
        source: ValueSource,
    },
    /// The proposer ignored a promise.
    PromiseIgnored {
        /// The ballot of the promise.
        ballot: Ballot,
        /// The reason for ignoring it.
        why: Ignored,
    },
    /// The proposer counted a vote, but does not have a quorum yet.
    VoteCounted {
        /// The current ballot.
        ballot: Ballot,
        /// The acceptor that voted.
        from: ProcessId,
        /// The number of votes so far.
        have: u16,
        /// The number of votes needed.
        need: u16,
    },
    /// The proposer counted the vote that completes a quorum, and knows that the value is chosen.
    VoteQuorum {
        /// The current ballot.
        ballot: Ballot,
        /// The chosen value.
        value: Value,
        /// The acceptors that voted.
        voted_by: ProcessSet,
    },
    /// The proposer ignored a vote.
    VoteIgnored {
        /// The ballot of the vote.
        ballot: Ballot,
        /// The reason for ignoring it.
        why: Ignored,
    },
    /// The proposer received a refusal of its current ballot.
    ///
    /// The ballot continues, because the other acceptors may form a quorum, and an earlier answer from this acceptor
    /// may still arrive. The next ballot will be higher than `promised`.
    NackNoted {
        /// The current ballot.
        ballot: Ballot,
        /// The acceptor that refused.
        from: ProcessId,
        /// The higher ballot that the acceptor has promised.
        promised: Ballot,
        /// Whether too few acceptors remain for a quorum. The ballot can then succeed only through answers that were
        /// sent before the refusals.
        hopeless: bool,
    },
    /// The proposer ignored a refusal, except for noting how high its next ballot has to be.
    NackIgnored {
        /// The refused ballot.
        ballot: Ballot,
        /// The reason for ignoring it.
        why: Ignored,
    },
}

impl ProposerStep {
    /// Returns the message that the step sends to the acceptors, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            ProposerStep::Started { ballot, .. } => Some(Message::Prepare { ballot }),
            ProposerStep::PromiseQuorum { ballot, value, .. } => {
                Some(Message::Accept { ballot, value })
            }
            // Even a proposer with a quorum of votes sends nothing, because acceptors inform the learners directly (PMS
            // §2.3).
            _ => None,
        }
    }
}

impl Proposer {
    /// Creates an idle proposer whose ballots carry this id.
    pub fn new(id: ProcessId) -> Self {
        Self {
            id,
            last_round: None,
            heard_round: None,
            picked_round: None,
            own_value: None,
            phase: Phase::Idle,
            refused_by: ProcessSet::new(),
        }
    }

    /// Returns a copy of this proposer in another phase, for reconstructing its state from its messages.
    pub(super) fn in_phase(&self, phase: Phase) -> Self {
        Self {
            phase,
            ..self.clone()
        }
    }

    /// Returns the id in this proposer's ballots. It is the proposer's own, except under [`Mutation::SharedBallots`].
    pub fn id(&self) -> ProcessId {
        self.id
    }

    /// Returns the progress of the current ballot.
    pub fn phase(&self) -> &Phase {
        &self.phase
    }

    /// Returns the value that the proposer was asked to propose.
    pub fn own_value(&self) -> Option<Value> {
        self.own_value
    }

    #[doc(hidden)]
    #[deprecated(note = "use `own_value`")]
    pub fn wish(&self) -> Option<Value> {
        self.own_value()
    }

    /// Returns the highest round that the proposer has used. This is its only durable state.
    pub fn last_round(&self) -> Option<Round> {
        self.last_round
    }

    /// Returns the acceptors that have refused the current ballot.
    pub fn refused_by(&self) -> &ProcessSet {
        &self.refused_by
    }

    /// Returns the current ballot, whether or not it is finished.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. }
            | Phase::Accepting { ballot, .. }
            | Phase::Done { ballot, .. } => Some(ballot),
        }
    }

    /// Returns the current ballot, unless its value is known to be chosen.
    pub fn unfinished(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Preparing { ballot, .. } | Phase::Accepting { ballot, .. } => Some(ballot),
            Phase::Idle | Phase::Done { .. } => None,
        }
    }

    /// Makes the next ballot higher than any in this round, unless a user picks its round.
    pub(super) fn hear_of(&mut self, round: Round) {
        self.heard_round = self.heard_round.max(Some(round));
    }

    /// Uses this round for the next ballot, if it is above all that the proposer has used.
    pub(super) fn pick_round(&mut self, round: Round) {
        self.picked_round = (self.last_round < Some(round)).then_some(round);
    }

    /// Starts a new ballot for `own_value` (`Phase1a`), higher than any that the proposer has used or heard of. This
    /// abandons an unfinished ballot, which is always safe (PMS §2.2).
    ///
    /// Returns `None` if no higher round is left.
    pub fn propose(&mut self, own_value: Value) -> Option<ProposerStep> {
        // Exceed the used rounds so that no ballot is used twice, and the rounds heard of so that acceptors do not
        // refuse this one.
        let round = match self.last_round.max(self.heard_round) {
            // The round is compared first, so the next round beats any proposer's ballot in this one.
            Some(round) => round.next()?,
            None => Round(1),
        };
        let round = self.picked_round.take().unwrap_or(round);
        let ballot = Ballot {
            round,
            proposer: self.id,
        };
        // Messages in flight may still let the abandoned ballot choose its value. If so, the new ballot adopts that
        // value in phase 1.
        let abandoned = self.unfinished();
        // This must reach the disk before the `Prepare` is sent. Nothing else survives a crash.
        self.last_round = Some(round);
        self.own_value = Some(own_value);
        // Acceptors that refused the old ballot may promise this higher one.
        self.refused_by.clear();
        self.phase = Phase::Preparing {
            ballot,
            promised_by: ProcessSet::new(),
            promises: Vec::new(),
        };
        Some(ProposerStep::Started {
            ballot,
            own_value,
            abandoned,
        })
    }

    /// Counts a promise. Once a phase-1 quorum has promised, starts phase 2 (`Phase2a`) with the value of the highest
    /// reported vote, or with the proposer's own value if no vote was reported.
    pub fn on_promise(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        vote: Option<Vote>,
        quorums: &Quorums,
        mutations: Mutations,
    ) -> ProposerStep {
        let ignored = |why| ProposerStep::PromiseIgnored { ballot, why };
        let promise = Promised { from, ballot, vote };
        let ballot = self.counted_for(ballot, mutations);
        if let Some(why) = self.reason_to_ignore(from, ballot, quorums) {
            return ignored(why);
        }
        let Phase::Preparing {
            promised_by,
            promises,
            ..
        } = &mut self.phase
        else {
            return ignored(Ignored::PhaseOver);
        };
        // A duplicated promise counts once, because a quorum is a set of acceptors and not a number of messages.
        if !promised_by.insert(from) && !mutations.has(Mutation::CountsMessages) {
            return ignored(Ignored::Repeated);
        }
        promises.push(promise);
        let (mut have, need) = quorums.promises().count(promised_by);
        if mutations.has(Mutation::CountsMessages) {
            have = have.max(promises.len() as u16);
        }
        // It is too early to pick a value, because the acceptors so far may all have missed a chosen one.
        if have < need {
            return ProposerStep::PromiseCounted {
                ballot,
                promise,
                have,
                need,
            };
        }
        // This is the key rule of Paxos (P2c in PMS). If a lower ballot chooses a value, its phase-2 quorum shares an
        // acceptor with this phase-1 quorum. That acceptor has reported its vote from that ballot or from a later one,
        // which by the same argument has the same value. So the highest reported vote is for the only value that a
        // lower ballot can ever choose.
        let own_value = self
            .own_value
            .expect("`propose` sets the value whenever it starts a ballot");
        let (value, source) = value_of_ballot(own_value, promises, mutations);
        let older = promises.iter().filter(|its| its.ballot != ballot);
        let older = older.map(|its| (its.from, its.ballot)).collect();
        // A ballot has only one value, so any later promises are ignored.
        let promised_by = std::mem::take(promised_by);
        // If this process is also an acceptor, its own vote arrives as a message like any other.
        self.phase = Phase::Accepting {
            ballot,
            value,
            voted_by: ProcessSet::new(),
        };
        ProposerStep::PromiseQuorum {
            ballot,
            promised_by,
            older,
            value,
            source,
        }
    }

    /// Returns the ballot toward which a promise counts: the promised one, or the current one under
    /// [`Mutation::StalePromise`].
    fn counted_for(&self, promised: Ballot, mutations: Mutations) -> Ballot {
        let current = self.ballot().filter(|current| {
            mutations.has(Mutation::StalePromise)
                && promised < *current
                && promised.proposer == current.proposer
        });
        current.unwrap_or(promised)
    }

    /// Counts a vote for the current ballot, to find out when its value is chosen (PMS §2.3).
    pub fn on_accepted(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        voted: Value,
        quorums: &Quorums,
    ) -> ProposerStep {
        let ignored = |why| ProposerStep::VoteIgnored { ballot, why };
        if let Some(why) = self.reason_to_ignore(from, ballot, quorums) {
            return ignored(why);
        }
        let (value, voted_by) = match &mut self.phase {
            Phase::Accepting {
                value, voted_by, ..
            } => (value, voted_by),
            // The ballot is finished. A vote for another value in it is possible only if a broken rule lets the ballot
            // be used twice.
            Phase::Done { value, .. } if *value == voted => return ignored(Ignored::PhaseOver),
            Phase::Done { .. } => return ignored(Ignored::OtherValue),
            Phase::Idle | Phase::Preparing { .. } => return ignored(Ignored::PhaseToCome),
        };
        // Only votes for the same value in the same ballot add up.
        if *value != voted {
            return ignored(Ignored::OtherValue);
        }
        if !voted_by.insert(from) {
            return ignored(Ignored::Repeated);
        }
        let (have, need) = quorums.votes().count(voted_by);
        if have < need {
            return ProposerStep::VoteCounted {
                ballot,
                from,
                have,
                need,
            };
        }
        let (value, voted_by) = (*value, voted_by.clone());
        self.phase = Phase::Done {
            ballot,
            value,
            voted_by: voted_by.clone(),
        };
        ProposerStep::VoteQuorum {
            ballot,
            value,
            voted_by,
        }
    }

    /// Records a refusal, and how high the next ballot has to be. `prepared` is the set of acceptors that this ballot's
    /// `Prepare` was sent to.
    pub fn on_nack(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        promised: Ballot,
        quorums: &Quorums,
        prepared: &ProcessSet,
    ) -> ProposerStep {
        let ignored = |why| ProposerStep::NackIgnored { ballot, why };
        // Even a refusal of an old ballot shows how high the next ballot must be.
        self.hear_of(promised.round);
        if let Some(why) = self.reason_to_ignore(from, ballot, quorums) {
            return ignored(why);
        }
        // Ignore the refusal: a chosen value stays chosen, whatever the acceptors promise afterward.
        if matches!(self.phase, Phase::Done { .. }) {
            return ignored(Ignored::PhaseOver);
        }
        if !self.refused_by.insert(from) {
            return ignored(Ignored::Repeated);
        }
        ProposerStep::NackNoted {
            ballot,
            from,
            promised,
            hopeless: self.hopeless(quorums, prepared),
        }
    }

    /// Returns whether the acceptors that were asked and have not refused are too few for a quorum.
    fn hopeless(&self, quorums: &Quorums, prepared: &ProcessSet) -> bool {
        let (counted, quorum, asked) = match &self.phase {
            Phase::Preparing { promised_by, .. } => (promised_by, quorums.promises(), prepared),
            Phase::Accepting { voted_by, .. } => (voted_by, quorums.votes(), quorums.acceptors()),
            Phase::Idle | Phase::Done { .. } => return false,
        };
        // An acceptor that answered before it refused still counts.
        let left = asked
            .iter()
            .filter(|&id| counted.contains(id) || !self.refused_by.contains(id));
        !quorum.is_filled_by(&left.collect())
    }

    /// Erases everything except the last round, as a crash does. That includes the proposer's own value.
    pub fn forget(&mut self, mutations: Mutations) {
        let is_durable = !mutations.has(Mutation::ForgetfulProposer);
        // Losing `heard_round` is safe. At worst, the next ballot is too low and is refused.
        *self = Self {
            last_round: self.last_round.filter(|_| is_durable),
            ..Self::new(self.id)
        };
    }

    /// Returns the reason to ignore a message that is not for the current ballot or not from an acceptor.
    fn reason_to_ignore(
        &self,
        from: ProcessId,
        ballot: Ballot,
        quorums: &Quorums,
    ) -> Option<Ignored> {
        let current = self.ballot();
        // A late promise or vote for an abandoned ballot must not count toward the current one.
        if current != Some(ballot) {
            return Some(Ignored::OtherBallot { current });
        }
        (!quorums.is_acceptor(from)).then_some(Ignored::NotAnAcceptor)
    }
}

#[cfg(test)]
mod tests;
