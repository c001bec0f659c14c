//! Pins the answers to typical model checker queries. The expected numbers come from TLC, the TLA+ model checker, and
//! from searches independent of this project.
//!
//! The default model has 3 acceptors, 2 values and 2 ballots, and correct Paxos has 3,921 states in it. A mutation
//! breaks a rule of Paxos or replaces it with a safe variant.

use paxos_playground::checker::{Limits, Property, Verdict, check};
use paxos_playground::protocol::{Invariant, Mutation};
use paxos_playground::question::Question;

/// The result of a search: the number of distinct states if it found no trace, or else the length of the trace.
#[derive(Debug, PartialEq, Eq)]
enum Answer {
    States(u64),
    Steps(usize),
}
use Answer::{States, Steps};

fn answer(question: &Question) -> Answer {
    let posed = question.pose(None).unwrap();
    let outcome = check(&posed.model, Limits::default()).unwrap();
    match outcome.verdict {
        Verdict::Holds => States(outcome.progress.distinct),
        Verdict::Violated { trace, .. } | Verdict::Found { trace } => Steps(trace.len()),
        Verdict::Incomplete(why) => panic!("{why:?}"),
    }
}

fn with_mutations(mutations: &[Mutation], ballots: u32) -> Question {
    Question {
        ballots: Some(ballots),
        mutations: mutations.to_vec(),
        ..Question::default()
    }
}

#[test]
fn broken_rules_give_the_known_counts_and_counterexample_lengths() {
    for (mutation, ballots, expected) in [
        (Mutation::StalePromise, 2, Steps(10)),
        (Mutation::ForgetfulProposer, 1, Steps(9)),
        (Mutation::CountsMessages, 2, Steps(10)),
        (Mutation::PromiseAsVoteBallot, 2, States(3_921)),
        (Mutation::PromiseAsVoteBallot, 3, Steps(18)),
        (Mutation::MostVotes, 2, States(3_921)),
        (Mutation::MostVotes, 3, Steps(17)),
        (Mutation::OneVoteLearns, 2, States(3_921)),
        (Mutation::FirstVoteOnly, 3, States(70_009)),
    ] {
        let found = answer(&with_mutations(&[mutation], ballots));
        assert_eq!(found, expected, "{} {ballots}", mutation.name());
    }
    let learns = Question {
        property: Some(Property::One(Invariant::LearnedImpliesChosen)),
        ..with_mutations(&[Mutation::OneVoteLearns], 2)
    };
    assert_eq!(answer(&learns), Steps(5));
    let decides = Question {
        property: Some(Property::Decides),
        ..with_mutations(&[Mutation::FirstVoteOnly], 2)
    };
    assert_eq!(answer(&decides), Steps(10));
}

#[test]
fn variants_give_the_known_counts_and_counterexample_lengths() {
    for (mutations, ballots, expected) in [
        (&[Mutation::StrictAccept][..], 3, States(71_465)),
        (&[Mutation::KeepsHighestVote], 3, States(511_865)),
        (&[Mutation::AnswersEqualPrepare], 2, States(30_753)),
        (&[Mutation::AnswersAnyPrepare], 2, States(24_305)),
        (
            &[Mutation::OneVotePerBallot, Mutation::SharedBallots],
            1,
            States(181),
        ),
        (
            &[Mutation::OneVotePerBallot, Mutation::SharedBallots],
            2,
            Steps(14),
        ),
    ] {
        let found = answer(&with_mutations(mutations, ballots));
        assert_eq!(found, expected, "{mutations:?} {ballots}");
    }
}

#[test]
fn reachability_queries_find_the_shortest_trace_or_none() {
    let reach = |state: &str, values| {
        answer(&Question {
            reach: Some(state.into()),
            values,
            ..Question::default()
        })
    };
    // "A=1:x" means that A's latest vote is for x in ballot 1, and "C=-" that C has not voted.
    assert_eq!(reach("A=1:x, B=2:y, C=-", None), Steps(10));
    assert_eq!(reach("A=2:x, B=2:y", None), States(3_921));
    assert_eq!(reach("A=1:x, B=2:x, C=3:x", None), Steps(15));
    assert!(matches!(reach("A=1:x, B=2:y, C=3:z", Some(3)), States(_)));
    assert_eq!(reach("A=-, chosen=-", None), Steps(0));
    assert_eq!(reach("chosen-twice", None), Steps(12));
    assert_eq!(reach("gives-way", None), Steps(9));
    assert_eq!(reach("stuck", None), States(3_921));
}

#[test]
fn liveness_depends_on_which_processes_are_fair() {
    // A fair process keeps taking steps, while other processes may stop. A letter names an acceptor, and a ballot names
    // its proposer. An empty list means the default: the highest ballot's proposer and a quorum of acceptors.
    for (fair, expected) in [
        (&[][..], States(3_921)),
        (&["A", "B"], Steps(0)),
        (&["2", "A"], Steps(2)),
        (&["2:starts", "A", "B"], Steps(3)),
        (&["1.P", "A", "B"], Steps(4)),
    ] {
        let question = Question {
            property: Some(Property::Decides),
            fair: fair.iter().map(|name| (*name).to_owned()).collect(),
            ..Question::default()
        };
        assert_eq!(answer(&question), expected, "{fair:?}");
    }
}

#[test]
fn quorums_given_as_sets_are_safe_only_if_they_intersect() {
    let with_quorums = |phase1: &str, phase2: &str| {
        let mut question = Question {
            acceptors: Some(4),
            ..Question::default()
        };
        question.quorums.phase1 = Some(phase1.into());
        question.quorums.phase2 = Some(phase2.into());
        answer(&question)
    };
    assert_eq!(with_quorums("A,B|C,D", "A,B|C,D"), Steps(12));
    assert_eq!(
        with_quorums("A,B|C,D", "1 of A,B + 1 of C,D"),
        States(39_937)
    );
    // "Any two of three" written as sets is the same as the default majority quorum.
    let mut three = Question::default();
    three.quorums.phase1 = Some("2 of A,B,C".into());
    assert_eq!(answer(&three), States(3_921));
}
