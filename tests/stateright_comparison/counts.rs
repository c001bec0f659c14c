//! Checks that this project's checker and `stateright` count the same states, transitions and depth.
//!
//! Our checker has two encodings of a state: a compact one that suffices for agreement, and a full one for the other
//! invariants. The arguments of `Question::new` are the numbers of acceptors, values and ballots.

use paxos_playground::checker::Verdict;
use paxos_playground::protocol::single::Invariant;
use stateright::Checker;

use super::{Question, RULES};

/// Asserts that both checkers count the same states, transitions and depth. Returns the number of states.
fn assert_same_counts(question: &Question) -> u64 {
    // Validity holds with any broken rule, so this search covers all states. The search uses the full encoding.
    let ours = question.ours(Invariant::Validity);
    assert_eq!(ours.verdict, Verdict::Holds, "{question:?}");
    let ours = ours.progress;
    let theirs = question.theirs(false);
    let theirs = (
        theirs.unique_state_count() as u64,
        theirs.state_count() as u64,
        theirs.max_depth() as u32,
    );
    let counted = (ours.distinct, ours.generated, ours.depth);
    assert_eq!(counted, theirs, "{question:?}");
    // Checking agreement uses the compact encoding where possible, and covers all states only if agreement holds.
    let compact = question.ours(Invariant::Agreement);
    if compact.verdict == Verdict::Holds {
        let compact = compact.progress;
        let counted = (compact.distinct, compact.generated, compact.depth);
        assert_eq!(counted, theirs, "{question:?}");
    }
    ours.distinct
}

/// Like [`assert_same_counts`], but also asserts that agreement holds, so that the compact encoding is compared too.
fn assert_same_counts_in_both_encodings(question: &Question) {
    let compact = question.ours(Invariant::Agreement);
    assert_eq!(compact.verdict, Verdict::Holds, "{question:?}");
    assert_same_counts(question);
}

#[test]
fn counts_match_for_many_model_sizes() {
    for (acceptors, values, ballots) in [
        (1, 1, 2),
        (3, 2, 1),
        (3, 2, 2),
        (2, 2, 3),
        (4, 1, 2),
        (5, 1, 1),
        (1, 3, 3),
        (2, 3, 2),
        (2, 1, 4),
    ] {
        assert_same_counts_in_both_encodings(&Question::new(acceptors, values, ballots));
    }
}

#[test]
fn counts_match_for_flexible_and_non_intersecting_quorums() {
    for (phase1, phase2) in [(3, 2), (2, 3), (4, 1)] {
        assert_same_counts_in_both_encodings(&Question::new(4, 1, 2).quorums(phase1, phase2));
    }
    for (phase1, phase2) in [(3, 1), (1, 3)] {
        assert_same_counts_in_both_encodings(&Question::new(3, 2, 2).quorums(phase1, phase2));
    }
    for (phase1, phase2) in [(1, 2), (1, 1)] {
        assert_same_counts(&Question::new(3, 2, 2).quorums(phase1, phase2));
    }
    assert_same_counts_in_both_encodings(&Question::new(4, 2, 2).quorums(3, 2));
}

#[test]
#[ignore = "slow"]
fn counts_match_with_a_fixed_value_per_ballot() {
    assert_same_counts_in_both_encodings(&Question::new(3, 2, 2).own_values(&[0, 1]));
    assert_same_counts_in_both_encodings(&Question::new(3, 2, 2).own_values(&[1, 1]));
    assert_same_counts_in_both_encodings(&Question::new(2, 3, 3).own_values(&[2, 0, 1]));
    assert_same_counts_in_both_encodings(&Question::new(2, 2, 4).own_values(&[0, 1, 0, 1]));
    for mutation in RULES.into_iter().filter(|&mutation| mutation != "amnesia") {
        assert_same_counts(
            &Question::new(3, 2, 2)
                .own_values(&[0, 1])
                .breaking(&[mutation]),
        );
    }
}

/// With three ballots, a proposer can have two reported votes to choose from. This test requires the votes of all
/// acceptors, so that even a wrong choice does not violate agreement within these bounds, and both encodings can be
/// compared.
#[test]
#[ignore = "slow"]
fn counts_match_with_three_ballots() {
    let three = Question::new(3, 2, 3).own_values(&[0, 1, 0]).quorums(2, 3);
    assert_same_counts_in_both_encodings(&three);
    for mutation in ["lowest-vote", "any-vote"] {
        assert_same_counts_in_both_encodings(&three.clone().breaking(&[mutation]));
    }
}

#[test]
fn counts_match_for_each_broken_rule_in_small_models() {
    for mutation in RULES {
        for (acceptors, values, ballots) in [(1, 1, 2), (1, 2, 3), (2, 2, 2), (3, 2, 1), (5, 1, 1)]
        {
            assert_same_counts(&Question::new(acceptors, values, ballots).breaking(&[mutation]));
        }
    }
}

#[test]
#[ignore = "slow"]
fn counts_match_for_each_broken_message_rule() {
    let changed: Vec<u64> = RULES[..7]
        .iter()
        .map(|mutation| assert_same_counts(&Question::new(3, 2, 2).breaking(&[mutation])))
        .collect();
    // Check that the rules have an effect, or the comparison would prove nothing. `lowest-vote` and `any-vote` have
    // none, because with two ballots there is only one vote to choose from.
    let paxos = 3_921;
    let (lowest, any) = (changed[4], changed[5]);
    assert_eq!((lowest, any), (paxos, paxos));
    let others = [0, 1, 2, 3, 6].map(|mutation: usize| changed[mutation]);
    assert!(others.iter().all(|&count| count > paxos), "{changed:?}");
}

#[test]
fn counts_match_for_each_broken_storage_rule() {
    for mutation in ["amnesia-promise", "amnesia-vote"] {
        assert_same_counts(&Question::new(3, 1, 2).breaking(&[mutation]));
        assert_same_counts(&Question::new(2, 2, 2).quorums(1, 2).breaking(&[mutation]));
    }
    assert_same_counts(&Question::new(2, 1, 2).breaking(&["amnesia"]));
    assert_same_counts(&Question::new(2, 2, 2).quorums(2, 1).breaking(&["amnesia"]));
}

#[test]
#[ignore = "slow"]
fn counts_match_for_any_two_broken_rules() {
    for (index, one) in RULES.into_iter().enumerate() {
        for two in &RULES[index + 1..] {
            for (acceptors, values, ballots) in [(1, 2, 2), (2, 1, 2), (3, 1, 1)] {
                assert_same_counts(
                    &Question::new(acceptors, values, ballots).breaking(&[one, two]),
                );
            }
        }
    }
}
