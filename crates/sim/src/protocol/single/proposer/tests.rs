//! Tests the single-decree proposer, with correct rules and with each mutation that affects it.
//!
//! A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it with a safe variant.

use super::*;

const P: ProcessId = ProcessId(0);
const A: ProcessId = ProcessId(1);
const B: ProcessId = ProcessId(2);
const C: ProcessId = ProcessId(3);
const HELLO: Value = Value(0);
const WORLD: Value = Value(1);

/// Returns P's ballot of this round.
fn n(round: u32) -> Ballot {
    Ballot {
        round: Round(round),
        proposer: P,
    }
}

/// Returns another proposer's ballot, which has the same round as `n(round)` and is higher.
fn other(round: u32) -> Ballot {
    Ballot {
        round: Round(round),
        proposer: ProcessId(9),
    }
}

fn vote(ballot: Ballot, value: Value) -> Option<Vote> {
    Some(Vote { ballot, value })
}

fn three() -> Quorums {
    Quorums::majority([A, B, C].into_iter().collect())
}

fn preparing(own_value: Value) -> Proposer {
    let mut proposer = Proposer::new(P);
    proposer.propose(own_value).unwrap();
    proposer
}

/// Returns a proposer that is in phase 2 of its first ballot, with the value `HELLO`.
fn accepting() -> Proposer {
    let mut proposer = preparing(HELLO);
    for from in [A, B] {
        proposer.on_promise(from, n(1), None, &three(), Mutations::NONE);
    }
    proposer
}

#[test]
fn the_first_ballot_is_round_one_and_each_attempt_is_higher() {
    let mut proposer = Proposer::new(P);
    let first = proposer.propose(HELLO).unwrap();
    assert_eq!(first.message(), Some(Message::Prepare { ballot: n(1) }));
    assert_eq!(
        proposer.propose(WORLD).unwrap(),
        ProposerStep::Started {
            ballot: n(2),
            own_value: WORLD,
            abandoned: Some(n(1))
        }
    );
}

#[test]
fn without_reported_votes_it_proposes_its_own_value() {
    let mut proposer = preparing(HELLO);
    assert_eq!(
        proposer.on_promise(A, n(1), None, &three(), Mutations::NONE),
        ProposerStep::PromiseCounted {
            ballot: n(1),
            promise: Promised {
                from: A,
                ballot: n(1),
                vote: None
            },
            have: 1,
            need: 2
        }
    );
    let step = proposer.on_promise(C, n(1), None, &three(), Mutations::NONE);
    assert_eq!(
        step,
        ProposerStep::PromiseQuorum {
            ballot: n(1),
            promised_by: [A, C].into_iter().collect(),
            older: Vec::new(),
            value: HELLO,
            source: ValueSource::Own
        }
    );
    assert_eq!(
        step.message(),
        Some(Message::Accept {
            ballot: n(1),
            value: HELLO
        })
    );
}

#[test]
fn highest_reported_vote_is_adopted_in_any_order_of_promises() {
    let quorums = Quorums::sized([A, B, C].into_iter().collect(), 3, 3).unwrap();
    let mine = Value(7);
    for order in [[A, B, C], [C, B, A], [B, C, A]] {
        let mut proposer = preparing(mine);
        // This refusal moves the next ballot to round 6, above all the reported votes.
        proposer.on_nack(A, n(1), other(5), &quorums, quorums.acceptors());
        proposer.propose(mine).unwrap();
        let mut last = None;
        for from in order {
            // Two votes for WORLD in a low ballot, and one for HELLO in a higher one.
            let report = match from {
                A => vote(other(2), WORLD),
                B => vote(other(2), WORLD),
                _ => vote(n(3), HELLO),
            };
            last = Some(proposer.on_promise(from, n(6), report, &quorums, Mutations::NONE));
        }
        assert!(
            matches!(
                last,
                Some(ProposerStep::PromiseQuorum {
                    value: HELLO,
                    source: ValueSource::Adopted { instead_of, .. },
                    ..
                }) if instead_of == mine
            ),
            "{last:?}"
        );
    }
}

#[test]
fn the_same_promise_twice_is_counted_once() {
    let mut proposer = preparing(HELLO);
    proposer.on_promise(A, n(1), None, &three(), Mutations::NONE);
    assert_eq!(
        proposer.on_promise(A, n(1), None, &three(), Mutations::NONE),
        ProposerStep::PromiseIgnored {
            ballot: n(1),
            why: Ignored::Repeated
        }
    );
    assert!(matches!(proposer.phase(), Phase::Preparing { .. }));
}

#[test]
fn a_promise_for_an_old_ballot_is_not_counted() {
    let mut proposer = preparing(HELLO);
    proposer.propose(HELLO).unwrap();
    let before = proposer.clone();
    assert_eq!(
        proposer.on_promise(A, n(1), None, &three(), Mutations::NONE),
        ProposerStep::PromiseIgnored {
            ballot: n(1),
            why: Ignored::OtherBallot {
                current: Some(n(2))
            }
        }
    );
    assert_eq!(proposer, before);
}

#[test]
fn a_late_promise_cannot_change_the_value_of_the_ballot() {
    let mut proposer = accepting();
    let step = proposer.on_promise(C, n(1), vote(other(0), WORLD), &three(), Mutations::NONE);
    assert_eq!(
        step,
        ProposerStep::PromiseIgnored {
            ballot: n(1),
            why: Ignored::PhaseOver
        }
    );
    assert!(matches!(
        proposer.phase(),
        Phase::Accepting { value: HELLO, .. }
    ));
}

#[test]
fn non_acceptor_does_not_count_toward_a_quorum() {
    let mut proposer = preparing(HELLO);
    let why = Ignored::NotAnAcceptor;
    let ballot = n(1);
    assert_eq!(
        proposer.on_promise(ProcessId(8), ballot, None, &three(), Mutations::NONE),
        ProposerStep::PromiseIgnored { ballot, why }
    );
    let mut proposer = accepting();
    assert_eq!(
        proposer.on_accepted(ProcessId(8), ballot, HELLO, &three()),
        ProposerStep::VoteIgnored { ballot, why }
    );
}

#[test]
fn it_knows_that_its_value_is_chosen_after_a_quorum_of_different_voters() {
    let mut proposer = accepting();
    assert!(matches!(
        proposer.on_accepted(A, n(1), HELLO, &three()),
        ProposerStep::VoteCounted {
            have: 1,
            need: 2,
            ..
        }
    ));
    assert!(matches!(
        proposer.on_accepted(A, n(1), HELLO, &three()),
        ProposerStep::VoteIgnored {
            why: Ignored::Repeated,
            ..
        }
    ));
    assert!(matches!(
        proposer.on_accepted(B, n(1), HELLO, &three()),
        ProposerStep::VoteQuorum { value: HELLO, .. }
    ));
    assert!(matches!(
        proposer.on_accepted(C, n(1), HELLO, &three()),
        ProposerStep::VoteIgnored {
            why: Ignored::PhaseOver,
            ..
        }
    ));
}

#[test]
fn the_two_phases_have_their_own_quorums() {
    let quorums = Quorums::sized([A, B, C].into_iter().collect(), 3, 1).unwrap();
    let mut proposer = preparing(HELLO);
    proposer.on_promise(A, n(1), None, &quorums, Mutations::NONE);
    proposer.on_promise(B, n(1), None, &quorums, Mutations::NONE);
    assert!(matches!(proposer.phase(), Phase::Preparing { .. }));
    proposer.on_promise(C, n(1), None, &quorums, Mutations::NONE);
    assert!(matches!(
        proposer.on_accepted(A, n(1), HELLO, &quorums),
        ProposerStep::VoteQuorum { .. }
    ));
}

#[test]
fn a_nack_makes_the_next_ballot_higher_than_the_promise() {
    let mut proposer = preparing(HELLO);
    assert_eq!(
        proposer.on_nack(A, n(1), other(7), &three(), three().acceptors()),
        ProposerStep::NackNoted {
            ballot: n(1),
            from: A,
            promised: other(7),
            hopeless: false
        }
    );
    proposer.propose(HELLO).unwrap();
    assert_eq!(proposer.ballot(), Some(n(8)));
    assert!(n(8) > other(7));
}

#[test]
fn ballot_is_hopeless_once_refusals_leave_no_quorum() {
    let mut proposer = preparing(HELLO);
    let refuse = |proposer: &mut Proposer, from| match proposer.on_nack(
        from,
        n(1),
        other(2),
        &three(),
        three().acceptors(),
    ) {
        ProposerStep::NackNoted { hopeless, .. } => hopeless,
        step => panic!("{step:?}"),
    };
    assert!(!refuse(&mut proposer, A));
    assert!(refuse(&mut proposer, B));
    assert_eq!(proposer.refused_by(), &[A, B].into_iter().collect());
    // A counted vote still counts after its acceptor has promised a higher ballot.
    let mut proposer = accepting();
    proposer.on_accepted(A, n(1), HELLO, &three());
    assert!(!refuse(&mut proposer, A));
    assert!(!refuse(&mut proposer, B));
    assert!(refuse(&mut proposer, C));
}

#[test]
fn a_crash_loses_the_ballot_and_never_the_round() {
    let mut proposer = accepting();
    proposer.forget(Mutations::NONE);
    assert_eq!(proposer.phase(), &Phase::Idle);
    assert_eq!(proposer.own_value(), None);
    assert!(matches!(
        proposer.on_accepted(A, n(1), HELLO, &three()),
        ProposerStep::VoteIgnored {
            why: Ignored::OtherBallot { current: None },
            ..
        }
    ));
    proposer.propose(WORLD).unwrap();
    assert_eq!(proposer.last_round(), Some(Round(2)));
    assert_eq!(proposer.ballot(), Some(n(2)), "1.P is used up for ever");
}

#[test]
fn running_out_of_rounds_returns_none() {
    let mut proposer = preparing(HELLO);
    proposer.on_nack(A, n(1), other(u32::MAX), &three(), three().acceptors());
    assert_eq!(proposer.propose(HELLO), None);
}

/// Returns the value that a proposer picks under a mutation. Its own value is `Value(7)`, and it receives votes from
/// rounds 3, 1 and 2 in that order, each for the value with the round's number.
fn value_with(broken: Mutation) -> (Value, ValueSource) {
    let quorums = Quorums::sized([A, B, C].into_iter().collect(), 3, 3).unwrap();
    let mutations = Mutations::of([broken]);
    let mut proposer = Proposer::new(P);
    proposer.on_nack(A, n(1), other(5), &quorums, quorums.acceptors());
    proposer.propose(Value(7)).unwrap();
    for (from, round) in [(A, 3), (B, 1)] {
        proposer.on_promise(
            from,
            n(6),
            vote(n(round), Value(round)),
            &quorums,
            mutations,
        );
    }
    match proposer.on_promise(C, n(6), vote(n(2), Value(2)), &quorums, mutations) {
        ProposerStep::PromiseQuorum { value, source, .. } => (value, source),
        step => panic!("{step:?}"),
    }
}

#[test]
fn broken_rule_picks_the_wrong_value_and_records_the_highest_vote() {
    let votes = |round| vote(n(round), Value(round)).unwrap();
    let highest = votes(3);
    let misled = |vote| ValueSource::Misled { vote, highest };
    assert_eq!(
        value_with(Mutation::LowestVote),
        (Value(1), misled(votes(1))),
        "the lowest"
    );
    assert_eq!(
        value_with(Mutation::AnyVote),
        (Value(2), misled(votes(2))),
        "the last one heard"
    );
    assert_eq!(
        value_with(Mutation::OwnValueAlways),
        (Value(7), ValueSource::Insisted { highest })
    );
    assert!(matches!(
        value_with(Mutation::Amnesia),
        (Value(3), ValueSource::Adopted { .. })
    ));
}

#[test]
fn first_of_two_votes_in_the_same_ballot_is_adopted() {
    // Two such votes exist only if proposers share ballots. Either vote would do, but the choice must be deterministic.
    for broken in [Mutation::SharedBallots, Mutation::LowestVote] {
        let mutations = Mutations::of([broken]);
        let mut proposer = preparing(Value(7));
        proposer.on_promise(A, n(1), vote(other(0), HELLO), &three(), mutations);
        proposer.on_promise(B, n(1), vote(other(0), WORLD), &three(), mutations);
        assert!(
            matches!(proposer.phase(), Phase::Accepting { value: HELLO, .. }),
            "{broken:?}: {proposer:?}"
        );
    }
}

#[test]
fn a_forgetful_proposer_uses_a_ballot_again() {
    let mut proposer = accepting();
    proposer.forget(Mutations::of([Mutation::ForgetfulProposer]));
    proposer.propose(WORLD).unwrap();
    assert_eq!(proposer.ballot(), Some(n(1)));
}

#[test]
fn a_promise_of_an_older_ballot_counts_only_if_that_rule_is_broken() {
    for (mutations, counts) in [
        (Mutations::NONE, false),
        (Mutations::of([Mutation::StalePromise]), true),
    ] {
        let mut proposer = preparing(HELLO);
        proposer.propose(HELLO).unwrap();
        proposer.on_promise(A, n(1), None, &three(), mutations);
        let step = proposer.on_promise(B, n(2), None, &three(), mutations);
        let older = match &step {
            ProposerStep::PromiseQuorum { older, .. } => Some(older.clone()),
            _ => None,
        };
        assert_eq!(older, counts.then(|| vec![(A, n(1))]), "{step:?}");
        // A promise for another proposer's ballot never counts.
        let mut proposer = preparing(HELLO);
        let step = proposer.on_promise(A, other(0), None, &three(), mutations);
        assert!(matches!(step, ProposerStep::PromiseIgnored { .. }));
    }
}

#[test]
fn duplicate_promise_is_a_quorum_only_if_messages_are_counted() {
    for (mutations, counts) in [
        (Mutations::NONE, false),
        (Mutations::of([Mutation::CountsMessages]), true),
    ] {
        let mut proposer = preparing(HELLO);
        proposer.on_promise(A, n(1), None, &three(), mutations);
        let step = proposer.on_promise(A, n(1), None, &three(), mutations);
        assert_eq!(step.message().is_some(), counts, "{step:?}");
    }
}

#[test]
fn most_reported_value_wins_only_under_most_votes() {
    let five = Quorums::majority((1..=5).map(ProcessId).collect());
    for (mutations, value) in [
        (Mutations::NONE, WORLD),
        (Mutations::of([Mutation::MostVotes]), HELLO),
    ] {
        let mut proposer = preparing(Value(7));
        proposer.propose(Value(7)).unwrap();
        proposer.propose(Value(7)).unwrap();
        for (from, reported) in [
            (A, vote(n(2), WORLD)),
            (B, vote(n(1), HELLO)),
            (C, vote(n(1), HELLO)),
        ] {
            proposer.on_promise(from, n(3), reported, &five, mutations);
        }
        let sends = matches!(proposer.phase(), Phase::Accepting { value: of, .. } if *of == value);
        assert!(sends, "{proposer:?}");
    }
}

#[test]
fn vote_for_another_value_is_not_counted() {
    let mut proposer = accepting();
    assert_eq!(
        proposer.on_accepted(A, n(1), WORLD, &three()),
        ProposerStep::VoteIgnored {
            ballot: n(1),
            why: Ignored::OtherValue
        }
    );
}

#[test]
fn reported_votes_do_not_skip_phase_2() {
    let mut proposer = preparing(HELLO);
    proposer.on_promise(A, n(1), vote(other(0), WORLD), &three(), Mutations::NONE);
    proposer.on_promise(B, n(1), vote(other(0), WORLD), &three(), Mutations::NONE);
    // The proposer runs phase 2 even if a whole quorum reports the vote.
    assert!(matches!(
        proposer.phase(),
        Phase::Accepting { value: WORLD, .. }
    ));
    assert_eq!(proposer.unfinished(), Some(n(1)));
}
