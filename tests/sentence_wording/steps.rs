//! Pins the wording of the sentences that describe the steps of proposers, acceptors and learners. `n(2)` is P's ballot
//! in round 2, written 2.P.

use paxos_playground::base::ProcessSet;
use paxos_playground::protocol::single::{
    self, AcceptorStep, Ignored, LearnerStep, Promised, ProposerStep, Report, ValueSource,
};
use paxos_playground::protocol::{AnyStep, Mutation, Mutations};
use paxos_playground::simulation::Fact;

use super::{A, B, HELLO, L, P, WORLD, assert_sentences, assert_sentences_with, n, vote};

fn proposer(step: ProposerStep) -> Fact {
    Fact::Step {
        process: P,
        step: AnyStep::Single(single::Step::Proposer(step)),
    }
}

#[test]
fn proposer_phase_1_steps_have_the_expected_sentences() {
    let ballot = n(2);
    let counted = |vote| {
        proposer(ProposerStep::PromiseCounted {
            ballot,
            promise: Promised {
                from: A,
                ballot,
                vote,
            },
            have: 1,
            need: 2,
        })
    };
    let quorum = |source| {
        proposer(ProposerStep::PromiseQuorum {
            ballot,
            promised_by: [A, B].into_iter().collect(),
            older: Vec::new(),
            value: HELLO,
            source,
        })
    };
    let adopted = |instead_of| {
        quorum(ValueSource::Adopted {
            vote: vote(1, HELLO),
            instead_of,
        })
    };
    let started = |abandoned| {
        proposer(ProposerStep::Started {
            ballot,
            own_value: HELLO,
            abandoned,
        })
    };
    assert_sentences(vec![
        (
            started(None),
            "P starts ballot 2.P to propose “Hello”: it sends Prepare(2.P) to every acceptor",
        ),
        (
            started(Some(n(1))),
            "P starts ballot 2.P to propose “Hello”: it sends Prepare(2.P) to every acceptor, and \
             abandons 1.P",
        ),
        (
            counted(None),
            "A’s promise reaches P: 1 of 2 needed for 2.P",
        ),
        (
            counted(Some(vote(1, HELLO))),
            "A’s promise reaches P: 1 of 2 needed for 2.P. It reports a vote for “Hello” in ballot 1.P",
        ),
        (
            quorum(ValueSource::Own),
            "P has promises from A and B, a quorum for 2.P. No vote was reported, so it is free \
             to send Accept(2.P, Hello)",
        ),
        (
            adopted(WORLD),
            "P has promises from A and B, a quorum for 2.P. The highest vote reported is for \
             “Hello” in ballot 1.P, so it must send Accept(2.P, Hello) instead of “World”",
        ),
        (
            adopted(HELLO),
            "P has promises from A and B, a quorum for 2.P. The highest vote reported is for \
             “Hello” in ballot 1.P, so it must send Accept(2.P, Hello)",
        ),
    ]);
}

#[test]
fn proposer_phase_2_steps_have_the_expected_sentences() {
    let ballot = n(2);
    assert_sentences(vec![
        (
            proposer(ProposerStep::VoteCounted {
                ballot,
                from: A,
                have: 1,
                need: 2,
            }),
            "A’s vote reaches P: 1 of 2 needed for 2.P",
        ),
        (
            proposer(ProposerStep::VoteQuorum {
                ballot,
                value: HELLO,
                voted_by: [A, B].into_iter().collect(),
            }),
            "P knows that “Hello” is chosen: it has heard that A and B voted in 2.P",
        ),
    ]);
}

#[test]
fn a_nack_says_whether_a_quorum_is_still_possible() {
    let noted = |hopeless| {
        proposer(ProposerStep::NackNoted {
            ballot: n(2),
            from: A,
            promised: n(3),
            hopeless,
        })
    };
    assert_sentences(vec![
        (
            noted(false),
            "P hears that A refuses 2.P: it has promised 3.P. A quorum is still possible",
        ),
        (
            noted(true),
            "P hears that A refuses 2.P: it has promised 3.P. Too few acceptors remain for a \
             quorum, so a higher ballot is probably needed",
        ),
    ]);
}

#[test]
fn a_message_that_a_proposer_ignores_says_why() {
    let ballot = n(1);
    let promise = |why| proposer(ProposerStep::PromiseIgnored { ballot, why });
    let vote_ignored = |why| proposer(ProposerStep::VoteIgnored { ballot, why });
    let nack = |why| proposer(ProposerStep::NackIgnored { ballot, why });
    let current = Some(n(2));
    assert_sentences(vec![
        (
            promise(Ignored::OtherBallot { current }),
            "P ignores a promise for 1.P: it has moved on to 2.P",
        ),
        (
            promise(Ignored::OtherBallot { current: None }),
            "P ignores a promise for 1.P: it has no active ballot",
        ),
        (
            promise(Ignored::Repeated),
            "P ignores a promise for 1.P: it has already counted that acceptor",
        ),
        (
            promise(Ignored::PhaseOver),
            "P ignores a promise for 1.P: it already had a quorum",
        ),
        (
            promise(Ignored::NotAnAcceptor),
            "P ignores a promise for 1.P: the sender is not an acceptor",
        ),
        (
            vote_ignored(Ignored::PhaseOver),
            "P ignores a vote in 1.P: it already knows which value is chosen",
        ),
        (
            vote_ignored(Ignored::PhaseToCome),
            "P ignores a vote in 1.P: another proposer sent that Accept",
        ),
        (
            vote_ignored(Ignored::OtherBallot { current }),
            "P ignores a vote in 1.P: it has moved on to 2.P",
        ),
        (
            vote_ignored(Ignored::OtherValue),
            "P ignores a vote in 1.P: it is for another proposer’s value in the same ballot",
        ),
        (
            nack(Ignored::PhaseOver),
            "P ignores a Nack for 1.P: it knows that ballot’s value is chosen",
        ),
        (
            nack(Ignored::OtherBallot { current }),
            "P ignores a Nack for 1.P: it has moved on to 2.P",
        ),
    ]);
}

#[test]
#[expect(clippy::too_many_lines, reason = "one row per sentence")]
fn acceptor_steps_have_the_expected_sentences() {
    let did = |step| Fact::Step {
        process: A,
        step: AnyStep::Single(single::Step::Acceptor(step)),
    };
    let promised = |before, vote| {
        did(AcceptorStep::Promised {
            ballot: n(2),
            before,
            report: Report {
                vote,
                instead_of: None,
            },
        })
    };
    let voted = |before| {
        did(AcceptorStep::Voted {
            vote: vote(2, HELLO),
            before,
            promised: Some(n(2)),
            kept: None,
        })
    };
    assert_sentences(vec![
        (
            promised(None, None),
            "A promises 2.P: it has no earlier promise",
        ),
        (
            promised(Some(n(1)), None),
            "A promises 2.P: higher than 1.P",
        ),
        (
            promised(Some(n(1)), Some(vote(1, HELLO))),
            "A promises 2.P: higher than 1.P. It reports its vote for “Hello” in ballot 1.P",
        ),
        (
            did(AcceptorStep::AlreadyPromised { ballot: n(2) }),
            "A does nothing: it has already promised 2.P",
        ),
        (
            did(AcceptorStep::PrepareRefused {
                ballot: n(1),
                promised: n(2),
            }),
            "A refuses Prepare(1.P): it has promised 2.P",
        ),
        (
            voted(None),
            "A votes for “Hello” in ballot 2.P: it has no promise",
        ),
        (
            voted(Some(n(2))),
            "A votes for “Hello” in ballot 2.P: it has no higher promise",
        ),
        (
            voted(Some(n(1))),
            "A votes for “Hello” in ballot 2.P: higher than 1.P, its last promise",
        ),
        (
            did(AcceptorStep::VotedAgain {
                vote: vote(2, HELLO),
            }),
            "A repeats its vote for “Hello” in ballot 2.P",
        ),
        (
            did(AcceptorStep::AcceptRefused {
                ballot: n(1),
                promised: n(2),
            }),
            "A refuses to vote in ballot 1.P: it has promised 2.P",
        ),
        (
            did(AcceptorStep::NotPromised {
                ballot: n(2),
                promised: Some(n(1)),
            }),
            "A does not vote in ballot 2.P, which it has not promised",
        ),
        (
            did(AcceptorStep::HasVoted {
                ballot: n(2),
                vote: vote(1, HELLO),
            }),
            "A does not vote in ballot 2.P: it has voted for “Hello” in ballot 1.P",
        ),
    ]);
}

#[test]
fn repeated_promises_have_the_expected_sentences() {
    let answers = |ballot, promised| Fact::Step {
        process: A,
        step: AnyStep::Single(single::Step::Acceptor(AcceptorStep::PromisedAgain {
            ballot,
            promised,
            report: Report::default(),
        })),
    };
    assert_sentences(vec![
        (
            answers(n(2), n(2)),
            "A answers the Prepare for 2.P, which it has already promised",
        ),
        (
            answers(n(1), n(2)),
            "A answers the Prepare for 1.P, and keeps its promise for 2.P",
        ),
    ]);
}

#[test]
fn learner_steps_have_the_expected_sentences() {
    let did = |step| Fact::Step {
        process: L,
        step: AnyStep::Single(single::Step::Learner(step)),
    };
    let (vote, learned) = (vote(2, HELLO), vote(1, WORLD));
    let voted_by: ProcessSet = [A, B].into_iter().collect();
    let unneeded = |repeated| {
        did(LearnerStep::Unneeded {
            vote,
            repeated,
            counted_in: None,
        })
    };
    assert_sentences(vec![
        (
            did(LearnerStep::Counted {
                vote,
                from: A,
                have: 1,
                need: 2,
            }),
            "A’s vote for “Hello” in ballot 2.P reaches L: 1 of 2 needed",
        ),
        (
            did(LearnerStep::Learned {
                vote,
                voted_by: voted_by.clone(),
                elsewhere: Vec::new(),
            }),
            "L learns “Hello”: A and B voted in ballot 2.P",
        ),
        (
            did(LearnerStep::Confirmed { vote }),
            "L hears that ballot 2.P also chose “Hello”, which it has already learned",
        ),
        (
            did(LearnerStep::Contradicted {
                vote,
                voted_by,
                elsewhere: Vec::new(),
                learned,
            }),
            "L has a quorum of votes for “Hello”: A and B voted in ballot 2.P. But it had \
             already learned “World”",
        ),
        (
            unneeded(true),
            "L ignores a vote in 2.P: it has already counted that acceptor",
        ),
        (
            unneeded(false),
            "L ignores a vote in 2.P: it already had a quorum",
        ),
        (
            did(LearnerStep::NotAnAcceptor { vote }),
            "L ignores a vote in 2.P: the sender is not an acceptor",
        ),
    ]);
}

/// With the broken rule `LearnerAddsBallots`, a learner counts votes from different ballots together.
#[test]
fn a_learner_that_adds_up_ballots_names_the_ballot_of_each_vote() {
    let did = |step| Fact::Step {
        process: L,
        step: AnyStep::Single(single::Step::Learner(step)),
    };
    let (vote, learned) = (vote(2, HELLO), vote(1, WORLD));
    let all: ProcessSet = [P, A, B].into_iter().collect();
    let mutations = Mutations::of([Mutation::LearnerAddsBallots]);
    let unneeded = |repeated, counted_in| {
        did(LearnerStep::Unneeded {
            vote,
            repeated,
            counted_in,
        })
    };
    let table = vec![
        (
            did(LearnerStep::Counted {
                vote,
                from: B,
                have: 2,
                need: 3,
            }),
            "B’s vote for “Hello” in ballot 2.P reaches L: 2 of 3 needed across all ballots",
        ),
        (
            did(LearnerStep::Learned {
                vote,
                voted_by: all.clone(),
                elsewhere: vec![(A, n(1))],
            }),
            "L learns “Hello”: A voted in 1.P, P and B in 2.P, which are different ballots \
             (broken rule)",
        ),
        (
            did(LearnerStep::Contradicted {
                vote,
                voted_by: [A, B].into_iter().collect(),
                elsewhere: vec![(A, n(3))],
                learned,
            }),
            "L has a quorum of votes for “Hello”: B voted in 2.P, A in 3.P, which are \
             different ballots (broken rule). But it had already learned “World”",
        ),
        (
            unneeded(true, Some(n(1))),
            "L ignores a vote in 2.P: it has already counted that acceptor, in 1.P",
        ),
        (
            unneeded(true, None),
            "L ignores a vote in 2.P: it has already counted that acceptor",
        ),
        (
            unneeded(false, None),
            "L ignores a vote in 2.P: it already had a quorum for that value",
        ),
    ];
    assert_sentences_with(mutations, table);
}
