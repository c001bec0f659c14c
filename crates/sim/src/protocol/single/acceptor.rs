//! The single-decree acceptor, which promises ballots and votes in them. Its stored state is what makes Paxos safe.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted. A *mutation* is a switch
//! that deliberately breaks one rule of the protocol, or replaces it with a safe variant. Names such as `maxBal` and
//! `Phase1b` are from Lamport's TLA+ specification.

use super::{Amnesia, Message, Mutation, Mutations};
use crate::base::{Ballot, Durable, Value, Vote};
use crate::protocol::rule::Rule;

/// The state of an acceptor. Both fields are durable: they reach the disk before the message that reports them is sent
/// (*Paxos Made Simple*, §2.5), so a crash and restart changes nothing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Acceptor {
    promised: Option<Ballot>,
    vote: Option<Vote>,
}

/// What an acceptor did with a message, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AcceptorStep {
    /// The acceptor promised the ballot, because it is higher than its previous promise.
    Promised {
        /// The promised ballot.
        ballot: Ballot,
        /// The previous promise.
        before: Option<Ballot>,
        /// The vote that the promise reports.
        report: Report,
    },
    /// The acceptor answered a `Prepare` that does not raise its promise, under [`Mutation::AnswersEqualPrepare`] or
    /// [`Mutation::AnswersAnyPrepare`].
    PromisedAgain {
        /// The ballot of the `Prepare`.
        ballot: Ballot,
        /// The promise, which is unchanged and at least as high.
        promised: Ballot,
        /// The vote that the answer reports.
        report: Report,
    },
    /// The acceptor ignored a `Prepare` for the ballot that it has already promised.
    AlreadyPromised {
        /// The ballot of the promise.
        ballot: Ballot,
    },
    /// The acceptor refused a `Prepare`, because it has promised a higher ballot.
    PrepareRefused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that it has promised.
        promised: Ballot,
    },
    /// The acceptor voted.
    Voted {
        /// The vote.
        vote: Vote,
        /// The previous promise. It is higher than the vote's ballot only under [`Mutation::AcceptIgnoresPromise`].
        before: Option<Ballot>,
        /// The promise after the vote. This is the vote's ballot, unless a mutation stops the vote from raising the
        /// promise.
        promised: Option<Ballot>,
        /// The earlier, higher vote that stays stored instead of this one, under [`Mutation::KeepsHighestVote`].
        kept: Option<Vote>,
    },
    /// The acceptor had already cast this vote. It sends its `Accepted` again, in case the first was lost.
    VotedAgain {
        /// The vote.
        vote: Vote,
    },
    /// The acceptor refused an `Accept`, because it has promised a higher ballot.
    AcceptRefused {
        /// The refused ballot.
        ballot: Ballot,
        /// The higher ballot that it has promised.
        promised: Ballot,
    },
    /// The acceptor ignored an `Accept` for a ballot that it has not promised, under [`Mutation::StrictAccept`].
    NotPromised {
        /// The ballot of the `Accept`.
        ballot: Ballot,
        /// The current promise.
        promised: Option<Ballot>,
    },
    /// The acceptor ignored an `Accept` because it has already voted: in any ballot under [`Mutation::FirstVoteOnly`],
    /// or in this ballot under [`Mutation::OneVotePerBallot`].
    HasVoted {
        /// The ballot of the `Accept`.
        ballot: Ballot,
        /// The earlier vote.
        vote: Vote,
    },
}

/// The vote that a promise reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The reported vote, if any.
    pub vote: Option<Vote>,
    /// The acceptor's real vote, if a mutation makes the promise hide or misreport it.
    pub instead_of: Option<Vote>,
}

impl AcceptorStep {
    /// Returns the message that the step sends, if any.
    pub fn message(&self) -> Option<Message> {
        match *self {
            // The promise is stored before the report is sent, so the acceptor casts no further vote below this ballot.
            AcceptorStep::Promised { ballot, report, .. }
            | AcceptorStep::PromisedAgain { ballot, report, .. } => Some(Message::Promise {
                ballot,
                vote: report.vote,
            }),
            // Stay silent. Quorums count acceptors, so a second promise would add nothing. If the first was lost, the
            // proposer's next ballot asks again.
            AcceptorStep::AlreadyPromised { .. } => None,
            AcceptorStep::Voted { vote, .. } | AcceptorStep::VotedAgain { vote } => {
                Some(Message::Accepted {
                    ballot: vote.ballot,
                    value: vote.value,
                })
            }
            AcceptorStep::PrepareRefused { ballot, promised }
            | AcceptorStep::AcceptRefused { ballot, promised } => {
                Some(Message::Nack { ballot, promised })
            }
            // Stay silent, because a `Nack` has to name a higher promise, and here there is none.
            AcceptorStep::NotPromised { .. } | AcceptorStep::HasVoted { .. } => None,
        }
    }
}

impl Acceptor {
    /// Creates an acceptor with this stored state.
    pub fn stored(promised: Option<Ballot>, vote: Option<Vote>) -> Self {
        Self { promised, vote }
    }

    /// Returns the stored state, which is all of the acceptor's state.
    pub fn durable(&self) -> Durable {
        Durable::new(self.promised, self.vote)
    }

    /// Returns the highest ballot that the acceptor has promised: `maxBal`.
    pub fn promised(&self) -> Option<Ballot> {
        self.promised
    }

    /// Returns the acceptor's latest vote: `maxVBal` and `maxVal`.
    pub fn vote(&self) -> Option<Vote> {
        self.vote
    }

    /// Handles a `Prepare` (`Phase1b`). If the ballot is *higher* than the current promise (`m.bal > maxBal[a]`), the
    /// acceptor promises it and reports its latest vote. A repeated `Prepare` is not higher, so it changes nothing.
    pub fn on_prepare(&mut self, ballot: Ballot, mutations: Mutations) -> AcceptorStep {
        if let Some(promised) = self.promised
            && ballot <= promised
            && (ballot == promised || !mutations.has_rule(Rule::PrepareLowersPromise))
        {
            return self.on_stale_prepare(ballot, promised, mutations);
        }
        // The reported vote tells the proposer about a value that may already be chosen.
        let report = self.report(mutations);
        AcceptorStep::Promised {
            ballot,
            // The check above ensures that `maxBal` only increases, unless that rule is broken.
            before: self.promised.replace(ballot),
            report,
        }
    }

    /// Handles a `Prepare` whose ballot is not higher than the current promise.
    fn on_stale_prepare(
        &self,
        ballot: Ballot,
        promised: Ballot,
        mutations: Mutations,
    ) -> AcceptorStep {
        let variant = match ballot == promised {
            true => Mutation::AnswersEqualPrepare,
            false => Mutation::AnswersAnyPrepare,
        };
        if mutations.has(variant) {
            return AcceptorStep::PromisedAgain {
                ballot,
                promised,
                report: self.report(mutations),
            };
        }
        match ballot == promised {
            // Do not promise again. The acceptor may have voted in this ballot by now, and a promise may report only
            // votes in lower ballots.
            true => AcceptorStep::AlreadyPromised { ballot },
            // The `Nack` is an optimization. Silence would be just as safe, but slower.
            false => AcceptorStep::PrepareRefused { ballot, promised },
        }
    }

    /// Returns the vote that a promise reports: the latest one, unless a mutation hides or distorts it.
    fn report(&self, mutations: Mutations) -> Report {
        let with_ballot = self.vote.map(|vote| Vote {
            // This mutation imitates an acceptor that stores one ballot for both its promise and its vote.
            ballot: match mutations.has(Mutation::PromiseAsVoteBallot) {
                true => self.promised.unwrap_or(vote.ballot),
                false => vote.ballot,
            },
            ..vote
        });
        let vote = with_ballot.filter(|_| !mutations.has(Mutation::PromiseHidesVote));
        Report {
            vote,
            instead_of: self.vote.filter(|_| self.vote != vote),
        }
    }

    /// Handles an `Accept` (`Phase2b`). The acceptor votes unless it has promised a *higher* ballot (`m.bal >=
    /// maxBal[a]`).
    ///
    /// It need not have promised this ballot. The vote raises the promise, so an acceptor that has voted in ballot `n`
    /// rejects every lower ballot.
    pub fn on_accept(
        &mut self,
        ballot: Ballot,
        value: Value,
        mutations: Mutations,
    ) -> AcceptorStep {
        // Honor the promise. The higher ballot's proposer relies on having heard of every vote that this acceptor will
        // ever cast below it.
        let before = self.promised;
        if let Some(promised) = before
            && ballot < promised
            && !mutations.has(Mutation::AcceptIgnoresPromise)
        {
            return AcceptorStep::AcceptRefused { ballot, promised };
        }
        let vote = Vote { ballot, value };
        if let Some(step) = self.abstains(vote, mutations) {
            return step;
        }
        // A vote implies a promise. Otherwise the acceptor could vote in a lower ballot next, and report that as its
        // latest vote.
        let keeps_highest = mutations.has(Mutation::KeepsHighestVote);
        if !keeps_highest && !mutations.has(Mutation::AcceptKeepsPromise) {
            self.promised = Some(ballot);
        }
        // A repeated vote only repeats the answer, which is harmless because quorums count acceptors. But if a broken
        // rule has just lowered the promise, the step must be `Voted`, so that the invariant monitor sees the change.
        if self.vote == Some(vote) && self.promised == before {
            return AcceptorStep::VotedAgain { vote };
        }
        // The earlier vote can be overwritten, because this one is higher and only the highest has to be reported
        // (*Paxos Made Simple*, §2.2). Under `KeepsHighestVote` this one may be lower, and then the earlier vote stays.
        let kept = self
            .vote
            .filter(|known| keeps_highest && known.ballot > ballot);
        self.vote = kept.or(Some(vote));
        AcceptorStep::Voted {
            vote,
            before,
            promised: self.promised,
            kept,
        }
    }

    /// Returns the step that ignores an `Accept`, if a mutation forbids a vote that Paxos would allow.
    fn abstains(&self, vote: Vote, mutations: Mutations) -> Option<AcceptorStep> {
        let Vote { ballot, .. } = vote;
        let promised = self.promised;
        let strict = mutations.has(Mutation::StrictAccept);
        if strict && promised != Some(ballot) && !mutations.has(Mutation::AcceptIgnoresPromise) {
            return Some(AcceptorStep::NotPromised { ballot, promised });
        }
        let cast = self.vote.filter(|cast| *cast != vote)?;
        let is_forbidden = mutations.has(Mutation::FirstVoteOnly)
            || mutations.has(Mutation::OneVotePerBallot) && cast.ballot == ballot;
        is_forbidden.then_some(AcceptorStep::HasVoted { ballot, vote: cast })
    }

    /// Erases the durable state that a crash with a storage fault loses. Paxos is not safe under such a fault.
    pub fn forget(&mut self, lost: Amnesia) {
        // Other processes already rely on the promise and the vote. The acceptor cannot repair the loss, so it just
        // continues without them.
        if lost.vote {
            self.vote = None;
        }
        // A remaining vote implies a promise of at least its ballot.
        if lost.promise {
            self.promised = self.vote.map(|vote| vote.ballot);
        }
    }
}

#[cfg(test)]
mod tests;
