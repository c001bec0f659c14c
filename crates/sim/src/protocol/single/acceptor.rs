//! The single-decree acceptor, which promises ballots and votes in them. Its stored state is what makes Paxos safe.

use super::{Amnesia, Message, Mutation, Mutations};
use crate::base::{Ballot, Durable, Value, Vote};

/// The state of an acceptor. Both fields are durable: they reach the disk before the message that reports them is sent
/// (PMS §2.5), so a crash and restart changes nothing.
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
            // Quorums count acceptors, so a second promise would add nothing. If the first was
            // lost, the proposer's next ballot asks again.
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
            // A `Nack` names a higher promise, and here there is none.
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
        {
            return self.on_stale_prepare(ballot, promised, mutations);
        }
        // The reported vote tells the proposer about a value that may already be chosen.
        let report = self.report(mutations);
        AcceptorStep::Promised {
            ballot,
            // The check above ensures that `maxBal` only increases.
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
        let answers = match ballot == promised {
            true => Mutation::AnswersEqualPrepare,
            false => Mutation::AnswersAnyPrepare,
        };
        if mutations.has(answers) {
            return AcceptorStep::PromisedAgain {
                ballot,
                promised,
                report: self.report(mutations),
            };
        }
        match ballot == promised {
            // The acceptor may have voted in this ballot by now, and a promise reports only votes in lower ballots.
            true => AcceptorStep::AlreadyPromised { ballot },
            // The `Nack` is an optimization. Silence would be just as safe, but slower.
            false => AcceptorStep::PrepareRefused { ballot, promised },
        }
    }

    /// Returns the vote that a promise reports: the latest one, unless a mutation hides or distorts it.
    fn report(&self, mutations: Mutations) -> Report {
        let named = self.vote.map(|vote| Vote {
            // This mutation imitates an acceptor that stores one ballot for both its promise and its vote.
            ballot: match mutations.has(Mutation::PromiseAsVoteBallot) {
                true => self.promised.unwrap_or(vote.ballot),
                false => vote.ballot,
            },
            ..vote
        });
        let vote = named.filter(|_| !mutations.has(Mutation::PromiseHidesVote));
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
        // Keep the promise. The higher ballot's proposer relies on having heard of every vote that this acceptor will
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
        // rule has just lowered the promise, the step must be `Voted`, so that the monitor sees the change.
        if self.vote == Some(vote) && self.promised == before {
            return AcceptorStep::VotedAgain { vote };
        }
        // The earlier vote can be overwritten: this one is higher, and only the highest has to be reported (PMS §2.2).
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
        let bound = mutations.has(Mutation::FirstVoteOnly)
            || mutations.has(Mutation::OneVotePerBallot) && cast.ballot == ballot;
        bound.then_some(AcceptorStep::HasVoted { ballot, vote: cast })
    }

    /// Erases the durable state that a crash with a storage fault loses. Paxos is not safe under such a fault.
    pub fn forget(&mut self, lost: Amnesia) {
        // Other processes already rely on the promise and the vote, so nothing here can repair the loss.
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
mod tests {
    use super::*;
    use crate::base::{ProcessId, Round};

    fn n(round: u32) -> Ballot {
        Ballot {
            round: Round(round),
            proposer: ProcessId(0),
        }
    }

    const HELLO: Value = Value(0);
    const WORLD: Value = Value(1);

    #[test]
    fn the_first_prepare_is_promised_and_reports_no_vote() {
        let mut acceptor = Acceptor::default();
        let step = acceptor.on_prepare(n(1), Mutations::NONE);
        assert_eq!(
            step.message(),
            Some(Message::Promise {
                ballot: n(1),
                vote: None
            })
        );
        assert_eq!(acceptor.promised(), Some(n(1)));
        assert_eq!(acceptor.vote(), None, "a promise is not a vote");
    }

    #[test]
    fn higher_prepare_raises_the_promise_and_records_the_previous_one() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(1), Mutations::NONE);
        assert_eq!(
            acceptor.on_prepare(n(4), Mutations::NONE),
            AcceptorStep::Promised {
                ballot: n(4),
                before: Some(n(1)),
                report: Report::default()
            }
        );
    }

    #[test]
    fn a_promise_carries_the_vote() {
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(1), HELLO, Mutations::NONE);
        let vote = Some(Vote {
            ballot: n(1),
            value: HELLO,
        });
        assert_eq!(
            acceptor.on_prepare(n(2), Mutations::NONE).message(),
            Some(Message::Promise { ballot: n(2), vote })
        );
        assert_eq!(acceptor.vote(), vote, "a promise does not touch the vote");
    }

    #[test]
    fn a_lower_prepare_is_refused_with_the_promise_as_the_reason() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(5), Mutations::NONE);
        let before = acceptor;
        let step = acceptor.on_prepare(n(4), Mutations::NONE);
        assert_eq!(
            step.message(),
            Some(Message::Nack {
                ballot: n(4),
                promised: n(5)
            })
        );
        assert_eq!(acceptor, before);
    }

    #[test]
    fn the_same_prepare_twice_changes_nothing_and_is_not_answered() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(1), Mutations::NONE);
        let before = acceptor;
        let step = acceptor.on_prepare(n(1), Mutations::NONE);
        assert_eq!(step, AcceptorStep::AlreadyPromised { ballot: n(1) });
        assert_eq!(step.message(), None);
        assert_eq!(acceptor, before);
    }

    #[test]
    fn an_accept_of_the_promised_ballot_is_voted_for() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(1), Mutations::NONE);
        assert_eq!(
            acceptor.on_accept(n(1), HELLO, Mutations::NONE).message(),
            Some(Message::Accepted {
                ballot: n(1),
                value: HELLO
            })
        );
    }

    #[test]
    fn an_accept_without_a_promise_is_voted_for_and_raises_the_promise() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(1), Mutations::NONE);
        acceptor.on_accept(n(3), HELLO, Mutations::NONE);
        assert_eq!(acceptor.promised(), Some(n(3)));
        // The acceptor now rejects ballot 2 in both phases.
        assert_eq!(
            acceptor.on_prepare(n(2), Mutations::NONE),
            AcceptorStep::PrepareRefused {
                ballot: n(2),
                promised: n(3)
            }
        );
        assert_eq!(
            acceptor.on_accept(n(2), WORLD, Mutations::NONE),
            AcceptorStep::AcceptRefused {
                ballot: n(2),
                promised: n(3)
            }
        );
    }

    #[test]
    fn prepare_after_a_vote_in_the_same_ballot_is_ignored() {
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(3), HELLO, Mutations::NONE);
        assert_eq!(
            acceptor.on_prepare(n(3), Mutations::NONE),
            AcceptorStep::AlreadyPromised { ballot: n(3) }
        );
    }

    #[test]
    fn an_accept_below_the_promise_is_refused_and_changes_nothing() {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(2), Mutations::NONE);
        let before = acceptor;
        assert_eq!(
            acceptor.on_accept(n(1), HELLO, Mutations::NONE).message(),
            Some(Message::Nack {
                ballot: n(1),
                promised: n(2)
            })
        );
        assert_eq!(acceptor, before);
    }

    #[test]
    fn the_same_accept_twice_changes_nothing_and_is_answered_again() {
        let mut acceptor = Acceptor::default();
        let first = acceptor.on_accept(n(1), HELLO, Mutations::NONE);
        let before = acceptor;
        let second = acceptor.on_accept(n(1), HELLO, Mutations::NONE);
        assert!(matches!(second, AcceptorStep::VotedAgain { .. }));
        assert_eq!(second.message(), first.message());
        assert_eq!(acceptor, before);
    }

    #[test]
    fn an_acceptor_that_has_voted_still_raises_its_promise_when_it_answers() {
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(1), HELLO, Mutations::NONE);
        acceptor.on_prepare(n(3), Mutations::NONE);
        assert_eq!(acceptor.promised(), Some(n(3)));
        assert!(matches!(
            acceptor.on_accept(n(2), WORLD, Mutations::NONE),
            AcceptorStep::AcceptRefused { .. }
        ));
    }

    #[test]
    fn a_higher_vote_replaces_the_vote() {
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(1), HELLO, Mutations::NONE);
        acceptor.on_accept(n(2), WORLD, Mutations::NONE);
        assert_eq!(
            acceptor.vote(),
            Some(Vote {
                ballot: n(2),
                value: WORLD
            })
        );
    }

    #[test]
    fn ignoring_the_promise_votes_below_it_and_lowers_it() {
        let ignores = Mutations::of([Mutation::AcceptIgnoresPromise]);
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(5), ignores);
        let vote = Vote {
            ballot: n(1),
            value: HELLO,
        };
        let before = Some(n(5));
        assert_eq!(
            acceptor.on_accept(n(1), HELLO, ignores),
            AcceptorStep::Voted {
                vote,
                before,
                promised: Some(n(1)),
                kept: None
            }
        );
        assert_eq!(acceptor.promised(), Some(n(1)), "the promise was lowered");
        // Repeating the vote lowers the promise again.
        acceptor.on_prepare(n(6), ignores);
        acceptor.on_accept(n(1), HELLO, ignores);
        assert_eq!(acceptor.promised(), Some(n(1)));
        assert_eq!(
            acceptor.on_accept(n(1), HELLO, ignores),
            AcceptorStep::VotedAgain { vote }
        );
    }

    #[test]
    fn keeping_the_promise_lets_a_lower_vote_replace_a_higher_one() {
        let keeps = Mutations::of([Mutation::AcceptKeepsPromise]);
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(1), keeps);
        acceptor.on_accept(n(3), HELLO, keeps);
        assert_eq!(acceptor.promised(), Some(n(1)));
        acceptor.on_accept(n(2), WORLD, keeps);
        let vote = acceptor.vote().expect("it voted");
        assert_eq!((vote.ballot, vote.value), (n(2), WORLD));
        assert!(matches!(
            acceptor.on_accept(n(0), HELLO, keeps),
            AcceptorStep::AcceptRefused { .. }
        ));
    }

    #[test]
    fn hidden_vote_is_stored_but_not_reported() {
        let hides = Mutations::of([Mutation::PromiseHidesVote]);
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(1), HELLO, hides);
        let step = acceptor.on_prepare(n(2), hides);
        assert!(
            matches!(step, AcceptorStep::Promised { report, .. } if report.instead_of.is_some())
        );
        assert_eq!(
            step.message(),
            Some(Message::Promise {
                ballot: n(2),
                vote: None
            })
        );
        assert!(acceptor.vote().is_some());
    }

    /// Returns an acceptor that has promised ballot 2 and voted in it.
    fn voted_in_2(mutations: Mutations) -> Acceptor {
        let mut acceptor = Acceptor::default();
        acceptor.on_prepare(n(2), mutations);
        acceptor.on_accept(n(2), HELLO, mutations);
        acceptor
    }

    #[test]
    fn promise_as_vote_ballot_reports_the_previous_promise() {
        let both = Mutations::of([Mutation::PromiseAsVoteBallot]);
        let mut acceptor = voted_in_2(both);
        let mut reported = |round| acceptor.on_prepare(n(round), both).message();
        let promise = |round, of| {
            Some(Message::Promise {
                ballot: n(round),
                vote: Some(Vote {
                    ballot: n(of),
                    value: HELLO,
                }),
            })
        };
        assert_eq!(reported(4), promise(4, 2), "so far both are the same");
        assert_eq!(reported(5), promise(5, 4));
    }

    #[test]
    fn variants_answer_a_stale_prepare_without_lowering_the_promise() {
        let answers = [
            (Mutation::AnswersEqualPrepare, 2, 1),
            (Mutation::AnswersAnyPrepare, 1, 2),
        ];
        for (mutation, answered, not) in answers {
            let mutations = Mutations::of([mutation]);
            let mut acceptor = voted_in_2(mutations);
            let before = acceptor;
            let step = acceptor.on_prepare(n(answered), mutations);
            let promise = Some(Message::Promise {
                ballot: n(answered),
                vote: before.vote(),
            });
            assert_eq!(step.message(), promise, "{mutation:?}");
            let other = acceptor.on_prepare(n(not), mutations);
            assert!(!matches!(other, AcceptorStep::PromisedAgain { .. }));
            assert_eq!(acceptor, before, "{mutation:?}");
        }
    }

    #[test]
    fn mutations_that_forbid_a_vote_send_no_answer() {
        let silent = |mutation, ballot, value| {
            let mutations = Mutations::of([mutation]);
            let mut acceptor = voted_in_2(mutations);
            let before = acceptor;
            let step = acceptor.on_accept(n(ballot), value, mutations);
            let changed = acceptor != before;
            assert_eq!(changed, step.message().is_some(), "{step:?}");
            !changed
        };
        assert!(silent(Mutation::StrictAccept, 3, WORLD));
        assert!(!silent(Mutation::OneVotePerBallot, 3, WORLD));
        assert!(silent(Mutation::OneVotePerBallot, 2, WORLD));
        assert!(silent(Mutation::FirstVoteOnly, 2, WORLD));
        assert!(silent(Mutation::FirstVoteOnly, 3, HELLO));
    }

    #[test]
    fn keeps_highest_vote_does_not_store_a_lower_vote() {
        let keeps = Mutations::of([Mutation::KeepsHighestVote]);
        let mut acceptor = Acceptor::default();
        acceptor.on_accept(n(3), HELLO, keeps);
        let step = acceptor.on_accept(n(2), WORLD, keeps);
        assert!(matches!(step, AcceptorStep::Voted { vote, .. } if vote.ballot == n(2)));
        assert_eq!(acceptor.vote().map(|vote| vote.ballot), Some(n(3)));
        assert_eq!(acceptor.promised(), None);
    }

    #[test]
    fn amnesia_erases_its_parts_and_a_lost_promise_falls_back_to_the_vote() {
        let mut full = Acceptor::default();
        full.on_accept(n(1), HELLO, Mutations::NONE);
        full.on_prepare(n(4), Mutations::NONE);
        let after = |lost| {
            let mut acceptor = full;
            acceptor.forget(lost);
            (acceptor.promised(), acceptor.vote().map(|vote| vote.ballot))
        };
        assert_eq!(after(Amnesia::NONE), (Some(n(4)), Some(n(1))));
        assert_eq!(after(Amnesia::PROMISE), (Some(n(1)), Some(n(1))));
        assert_eq!(after(Amnesia::VOTE), (Some(n(4)), None));
        assert_eq!(after(Amnesia::ALL), (None, None));
    }
}
