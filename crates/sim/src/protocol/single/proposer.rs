//! The proposer: it starts ballots, and is bound by what the acceptors report.

use super::{Message, Mutation, Mutations};
use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Round, Value, Vote};

/// A proposer.
///
/// Durable is only the highest round that it has used, written before the `Prepare` is sent: so
/// it never uses a ballot twice, even when a crash takes everything else (PMS §2.5).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proposer {
    id: ProcessId,
    last_round: Option<Round>,
    heard_round: Option<Round>,
    own_value: Option<Value>,
    phase: Phase,
    refused_by: ProcessSet,
}

/// How far the current ballot of a proposer is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// No ballot since the start, or since the crash that lost it.
    Idle,
    /// Phase 1: waiting for promises.
    Preparing {
        /// The current ballot.
        ballot: Ballot,
        /// Who has promised.
        promised_by: ProcessSet,
        /// The promises that count, in the order in which they came: one of each acceptor, unless
        /// [`Mutation::CountsMessages`] is broken.
        promises: Vec<Promised>,
    },
    /// Phase 2: waiting for votes.
    Accepting {
        /// The current ballot.
        ballot: Ballot,
        /// Its value, which never changes.
        value: Value,
        /// Who is known to have voted.
        voted_by: ProcessSet,
    },
    /// It knows that its ballot's value is chosen.
    Done {
        /// The ballot.
        ballot: Ballot,
        /// The chosen value.
        value: Value,
        /// Who is known to have voted.
        voted_by: ProcessSet,
    },
}

/// A promise as its proposer counts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Promised {
    /// Who gave it.
    pub from: ProcessId,
    /// For which ballot: the proposer's present one, unless [`Mutation::StalePromise`] is broken.
    pub ballot: Ballot,
    /// The vote that it reports.
    pub vote: Option<Vote>,
}

/// Why a proposer does not count a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ignored {
    /// It is about another ballot than the current one, if there is one.
    OtherBallot {
        /// The current ballot.
        current: Option<Ballot>,
    },
    /// The sender is counted already.
    Repeated,
    /// The phase that waits for it has not begun: no value is proposed yet. By
    /// [`Mutation::SharedBallots`], somebody else did propose one in the same ballot.
    PhaseToCome,
    /// The phase that waited for it is over.
    PhaseOver,
    /// The sender is no acceptor of the configuration.
    NotAnAcceptor,
    /// It is a vote for a value that the proposer did not ask for: by [`Mutation::SharedBallots`],
    /// somebody else did so in the same ballot.
    OtherValue,
}

/// Where the value of a ballot comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueSource {
    /// No vote was reported, so the proposer was free and took its own value.
    Own,
    /// The highest vote reported. The proposer's own value has to stand back.
    Adopted {
        /// That vote.
        vote: Vote,
        /// What the proposer would have proposed.
        instead_of: Value,
    },
    /// Its own although a vote was reported, by [`Mutation::OwnValueAlways`].
    Insisted {
        /// The highest vote reported, which should have bound it.
        highest: Vote,
    },
    /// A reported vote that is not the highest, by [`Mutation::LowestVote`] or [`Mutation::AnyVote`].
    Misled {
        /// That vote.
        vote: Vote,
        /// The highest vote reported, which should have bound it.
        highest: Vote,
    },
}

/// What a proposer did, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProposerStep {
    /// It begins phase 1 of a new ballot.
    Started {
        /// The ballot, higher than every ballot that it used or heard of.
        ballot: Ballot,
        /// The value that it would like to see chosen.
        own_value: Value,
        /// The ballot that it leaves behind unfinished.
        abandoned: Option<Ballot>,
    },
    /// One more promise, not yet enough.
    PromiseCounted {
        /// The current ballot.
        ballot: Ballot,
        /// The promise.
        promise: Promised,
        /// How many promises there are now.
        have: u16,
        /// How many it takes.
        need: u16,
    },
    /// The last promise that was missing: phase 2 begins.
    PromiseQuorum {
        /// The current ballot.
        ballot: Ballot,
        /// Who promised.
        promised_by: ProcessSet,
        /// Who of them promised an older ballot, and which: nobody, unless [`Mutation::StalePromise`]
        /// is broken.
        older: Vec<(ProcessId, Ballot)>,
        /// The value of the ballot from now on.
        value: Value,
        /// Why this value.
        source: ValueSource,
    },
    /// A promise that changes nothing.
    PromiseIgnored {
        /// Its ballot.
        ballot: Ballot,
        /// Why it is not counted.
        why: Ignored,
    },
    /// One more vote, not yet enough.
    VoteCounted {
        /// The current ballot.
        ballot: Ballot,
        /// Who voted.
        from: ProcessId,
        /// How many votes there are now.
        have: u16,
        /// How many it takes.
        need: u16,
    },
    /// The last vote that was missing: the proposer knows that the value is chosen.
    VoteQuorum {
        /// The current ballot.
        ballot: Ballot,
        /// The chosen value.
        value: Value,
        /// Who voted.
        voted_by: ProcessSet,
    },
    /// A vote that changes nothing.
    VoteIgnored {
        /// Its ballot.
        ballot: Ballot,
        /// Why it is not counted.
        why: Ignored,
    },
    /// A refusal. The proposer goes on, since a quorum of others may do, or the refusing acceptor
    /// may have answered otherwise before; its next ballot will be higher than the one that it was
    /// told.
    NackNoted {
        /// The current ballot.
        ballot: Ballot,
        /// Who refused.
        from: ProcessId,
        /// What the acceptor has promised.
        promised: Ballot,
        /// Whether too few of those that were asked have not refused for a quorum. The ballot
        /// can succeed then only by what refusing acceptors sent before they refused.
        hopeless: bool,
    },
    /// A refusal that changes nothing but how high the next ballot has to be.
    NackIgnored {
        /// Its ballot.
        ballot: Ballot,
        /// Why it is not counted.
        why: Ignored,
    },
}

impl ProposerStep {
    /// The message that the step sends, to every acceptor, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            ProposerStep::Started { ballot, .. } => Some(Message::Prepare { ballot }),
            ProposerStep::PromiseQuorum { ballot, value, .. } => {
                Some(Message::Accept { ballot, value })
            }
            // Not even a proposer that has its quorum tells anybody: acceptors send their votes to
            // the learners themselves (PMS §2.3).
            _ => None,
        }
    }
}

impl Proposer {
    /// A proposer that has done nothing yet, and whose ballots bear this id.
    pub fn new(id: ProcessId) -> Self {
        Self {
            id,
            last_round: None,
            heard_round: None,
            own_value: None,
            phase: Phase::Idle,
            refused_by: ProcessSet::new(),
        }
    }

    /// The same proposer in another phase, for who knows of it by its messages alone.
    pub(super) fn in_phase(&self, phase: Phase) -> Self {
        Self {
            phase,
            ..self.clone()
        }
    }

    /// The id that its ballots bear: its own, unless [`Mutation::SharedBallots`] is broken.
    pub fn id(&self) -> ProcessId {
        self.id
    }

    /// How far it is.
    pub fn phase(&self) -> &Phase {
        &self.phase
    }

    /// The value that it was asked to propose.
    pub fn own_value(&self) -> Option<Value> {
        self.own_value
    }

    #[doc(hidden)]
    #[deprecated(note = "use `own_value`")]
    pub fn wish(&self) -> Option<Value> {
        self.own_value()
    }

    /// The highest round that it has used: the durable part.
    pub fn last_round(&self) -> Option<Round> {
        self.last_round
    }

    /// Who refused the current ballot.
    pub fn refused_by(&self) -> &ProcessSet {
        &self.refused_by
    }

    /// The current ballot, finished or not.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. }
            | Phase::Accepting { ballot, .. }
            | Phase::Done { ballot, .. } => Some(ballot),
        }
    }

    /// The current ballot, if its value is not known to be chosen.
    pub fn unfinished(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Preparing { ballot, .. } | Phase::Accepting { ballot, .. } => Some(ballot),
            Phase::Idle | Phase::Done { .. } => None,
        }
    }

    /// `Phase1a`: begin a new ballot, higher than any that it used or heard of, in the hope to get
    /// `own_value` chosen. An unfinished ballot is left behind, which is always safe (PMS §2.2).
    ///
    /// `None` if the rounds are used up.
    pub fn propose(&mut self, own_value: Value) -> Option<ProposerStep> {
        // Above what it used, so that no ballot is used twice; above what it heard of, so that this
        // one is not refused for that.
        let round = match self.last_round.max(self.heard_round) {
            // The next round is enough: it is higher whichever proposer the other ballot belongs
            // to.
            Some(round) => round.next()?,
            None => Round(1),
        };
        let ballot = Ballot {
            round,
            proposer: self.id,
        };
        // It may still be chosen by what is under way. Then the new ballot hears of it in phase 1,
        // and goes on with its value.
        let abandoned = self.unfinished();
        // This is what must be on disk before the `Prepare` leaves: after a crash it is all that is left.
        self.last_round = Some(round);
        self.own_value = Some(own_value);
        // They refused the old ballot. To this one, which is higher, they may well promise.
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

    /// `Phase2a`, as soon as a phase-1 quorum has promised: the value of the highest vote that
    /// these promises report, or the proposer's own if they report none.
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
        if let Some(why) = self.foreign(from, ballot, quorums) {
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
        // A promise that comes twice is one promise: a quorum is a set of acceptors, not a number of
        // messages.
        if !promised_by.insert(from) && !mutations.has(Mutation::CountsMessages) {
            return ignored(Ignored::Repeated);
        }
        promises.push(promise);
        let (mut have, need) = quorums.promises().count(promised_by);
        if mutations.has(Mutation::CountsMessages) {
            have = have.max(promises.len() as u16);
        }
        // Too early to send a value: an acceptor that is still missing may have voted for another one.
        if have < need {
            return ProposerStep::PromiseCounted {
                ballot,
                promise,
                have,
                need,
            };
        }
        // The heart of Paxos (P2c). Whatever was chosen in a lower ballot had the votes of a phase-2
        // quorum, and this phase-1 quorum shares an acceptor with it. That acceptor reports the value here,
        // or a vote of a ballot in between, which by the same argument is for the same value. So the
        // highest vote reported is for the chosen value, if there is one. And nothing can be chosen below
        // from now on but that, since this quorum has promised.
        let own_value = self
            .own_value
            .expect("a ballot is only started with a value of its own, and a crash ends both");
        let (value, source) = value_of_ballot(own_value, promises, mutations);
        let older = promises.iter().filter(|its| its.ballot != ballot);
        let older = older.map(|its| (its.from, its.ballot)).collect();
        // Later promises of this ballot come too late: its value is fixed, and a ballot has only one.
        let promised_by = std::mem::take(promised_by);
        // It does not count itself. If it is an acceptor too, its own vote comes as a message like
        // any other.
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

    /// The ballot that a promise counts for: its own, unless a broken rule has it count for a later one
    /// of the same proposer.
    fn counted_for(&self, promised: Ballot, mutations: Mutations) -> Ballot {
        let current = self.ballot().filter(|current| {
            mutations.has(Mutation::StalePromise)
                && promised < *current
                && promised.proposer == current.proposer
        });
        current.unwrap_or(promised)
    }

    /// Counts the votes for the current ballot, to know when its value is chosen (PMS §2.3).
    pub fn on_accepted(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        voted: Value,
        quorums: &Quorums,
    ) -> ProposerStep {
        let ignored = |why| ProposerStep::VoteIgnored { ballot, why };
        if let Some(why) = self.foreign(from, ballot, quorums) {
            return ignored(why);
        }
        let (value, voted_by) = match &mut self.phase {
            Phase::Accepting {
                value, voted_by, ..
            } => (value, voted_by),
            // Only with shared ballots can there be a vote for another value in one's own ballot.
            Phase::Done { value, .. } if *value == voted => return ignored(Ignored::PhaseOver),
            Phase::Done { .. } => return ignored(Ignored::OtherValue),
            Phase::Idle | Phase::Preparing { .. } => return ignored(Ignored::PhaseToCome),
        };
        // Votes add up within one ballot for one value; those of different ballots never do.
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

    /// Notes who refused, and how high the next ballot has to be. `prepared` are the acceptors
    /// that this ballot's `Prepare` went to; an `Accept` goes to all.
    pub fn on_nack(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        promised: Ballot,
        quorums: &Quorums,
        prepared: &ProcessSet,
    ) -> ProposerStep {
        let ignored = |why| ProposerStep::NackIgnored { ballot, why };
        // Even a refusal that came too late to matter says how high the next ballot must be.
        self.heard_round = self.heard_round.max(Some(promised.round));
        if let Some(why) = self.foreign(from, ballot, quorums) {
            return ignored(why);
        }
        // What is chosen stays chosen, whoever promises something higher afterwards.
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

    /// Whether those that were asked and have not refused are too few for a quorum.
    fn hopeless(&self, quorums: &Quorums, prepared: &ProcessSet) -> bool {
        let (counted, quorum, asked) = match &self.phase {
            Phase::Preparing { promised_by, .. } => (promised_by, quorums.promises(), prepared),
            Phase::Accepting { voted_by, .. } => (voted_by, quorums.votes(), quorums.acceptors()),
            Phase::Idle | Phase::Done { .. } => return false,
        };
        let left = asked
            .iter()
            // Who answered first and refused later still counts: its answer was given.
            .filter(|&id| counted.contains(id) || !self.refused_by.contains(id));
        !quorum.is_filled_by(&left.collect())
    }

    /// A crash: all but the durable part is gone, its own value included.
    pub fn forget(&mut self, mutations: Mutations) {
        let is_kept = !mutations.has(Mutation::ForgetfulProposer);
        // What it has heard of others may go. That costs at most one more refusal, and never
        // safety.
        *self = Self {
            last_round: self.last_round.filter(|_| is_kept),
            ..Self::new(self.id)
        };
    }

    /// Why a message cannot belong to the current ballot.
    fn foreign(&self, from: ProcessId, ballot: Ballot, quorums: &Quorums) -> Option<Ignored> {
        let current = self.ballot();
        // A promise or a vote speaks of its own ballot. One that comes late, for a ballot that was
        // left behind, must not count for this one.
        if current != Some(ballot) {
            return Some(Ignored::OtherBallot { current });
        }
        (!quorums.is_acceptor(from)).then_some(Ignored::NotAnAcceptor)
    }
}

/// The value of a ballot whose phase 1 is over: that of the highest vote reported, or the proposer's
/// own if none was.
fn value_of_ballot(
    own_value: Value,
    promises: &[Promised],
    mutations: Mutations,
) -> (Value, ValueSource) {
    let reports = || promises.iter().filter_map(|promise| promise.vote);
    // Nobody in the quorum has voted below this ballot, and nobody in it will: nothing is chosen there
    // or can be, so any value is safe.
    let Some(highest) = reports().reduce(higher) else {
        return (own_value, ValueSource::Own);
    };
    if mutations.has(Mutation::OwnValueAlways) {
        return (own_value, ValueSource::Insisted { highest });
    }
    // Only a mutation makes another vote decide than the highest.
    let vote = misleading(reports, mutations).unwrap_or(highest);
    // Two votes of one ballot, which takes a broken rule, are both the highest.
    if vote.ballot < highest.ballot {
        return (vote.value, ValueSource::Misled { vote, highest });
    }
    let instead_of = own_value;
    (vote.value, ValueSource::Adopted { vote, instead_of })
}

/// The vote of the higher ballot: by ballot, and never by how many report it.
fn higher(known: Vote, reported: Vote) -> Vote {
    // Two votes of one ballot are for one value, so of equals either will do.
    match reported.ballot > known.ballot {
        true => reported,
        false => known,
    }
}

/// The vote that decides by a broken rule, if one is broken that says which.
fn misleading<Reports: Iterator<Item = Vote>>(
    reports: impl Fn() -> Reports,
    mutations: Mutations,
) -> Option<Vote> {
    if mutations.has(Mutation::AnyVote) {
        return reports().last();
    }
    if mutations.has(Mutation::LowestVote) {
        return reports().min_by_key(|vote| vote.ballot);
    }
    if mutations.has(Mutation::MostVotes) {
        let count = |vote: Vote| reports().filter(|its| its.value == vote.value).count();
        // Of those that are reported as often, the first that came.
        return reports().reduce(|most, vote| match count(vote) > count(most) {
            true => vote,
            false => most,
        });
    }
    None
}

#[cfg(test)]
mod tests;
