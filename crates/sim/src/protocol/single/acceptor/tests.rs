//! Tests the single-decree acceptor, with correct rules and with each mutation that affects it.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.

use super::*;
use crate::base::{ProcessId, Round};

/// Returns a ballot of this round.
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
    assert!(matches!(step, AcceptorStep::Promised { report, .. } if report.instead_of.is_some()));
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

#[test]
fn a_late_prepare_lowers_the_promise_if_that_rule_is_broken() {
    let (mut acceptor, broken) = (
        Acceptor::default(),
        Mutations::of_rules([Rule::PrepareLowersPromise]),
    );
    acceptor.on_prepare(n(2), broken);
    acceptor.on_prepare(n(1), broken);
    assert_eq!(acceptor.promised(), Some(n(1)));
    assert!(matches!(
        acceptor.on_accept(n(1), HELLO, broken),
        AcceptorStep::Voted { .. }
    ));
}
