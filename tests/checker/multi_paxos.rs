//! Tests the model of Multi-Paxos: its state counts must equal those that TLC, the TLA+ model checker, finds for
//! `MultiPaxos.tla` and `MultiPaxosExec.tla`, and each broken rule (`Mutation`) must have a counterexample of the known
//! shortest length.
//!
//! A `Style` says how closely the model's leaders follow a real implementation. `Free` leaders treat slots
//! independently, `Log` leaders fill them in order, and `View` leaders also use one quorum of promises for all slots.

use paxos_playground::checker::{Limits, LogModel, Symmetry, Verdict, check, search_on};
use paxos_playground::protocol::multi::{Mutation, Mutations, Property, Style};

/// Asserts that the property holds, and returns the number of distinct states and the depth.
fn count_states(model: &LogModel) -> (u64, u32) {
    let outcome = check(model, Limits::default()).unwrap();
    assert_eq!(outcome.verdict, Verdict::Holds, "{model:?}");
    (outcome.progress.distinct, outcome.progress.depth)
}

/// Returns the length of the shortest counterexample, or `None` if the property holds.
fn steps(model: &LogModel) -> Option<usize> {
    match check(model, Limits::default()).unwrap().verdict {
        Verdict::Found { trace } => Some(trace.len()),
        Verdict::Holds => None,
        other => panic!("{other:?}"),
    }
}

/// Returns a model with three acceptors and two commands.
fn model_with(mutations: &[Mutation], property: Property, [slots, ballots]: [u32; 2]) -> LogModel {
    LogModel {
        mutations: Mutations::of(mutations.iter().copied()),
        property,
        ..LogModel::new(3, 2, slots, ballots)
    }
}

#[test]
fn multi_paxos_has_as_many_states_as_tlc_counts() {
    use Style::{Free, Log, View};
    // Acceptors, commands, slots and ballots; the style; distinct states and depth.
    let cases = [
        ([3, 2, 1, 2], Free, (3_921, 17)),
        ([3, 2, 2, 1], Free, (1_161, 13)),
        ([3, 2, 2, 1], Log, (585, 13)),
        ([3, 2, 2, 1], View, (873, 13)),
        ([2, 2, 2, 2], Free, (3_913, 19)),
        ([2, 2, 2, 2], Log, (1_401, 19)),
        ([2, 2, 2, 2], View, (1_401, 19)),
        ([3, 2, 2, 2], Free, (661_073, 25)),
        ([3, 2, 2, 2], Log, (227_345, 25)),
        ([3, 2, 2, 2], View, (447_633, 25)),
    ];
    for ([acceptors, commands, slots, ballots], style, expected) in cases {
        let model = LogModel {
            style,
            ..LogModel::new(acceptors, commands, slots, ballots)
        };
        assert_eq!(count_states(&model), expected, "{model:?}");
    }
}

#[test]
fn multi_paxos_with_execution_has_as_many_states_as_tlc_counts() {
    for (style, states) in [(Style::Log, 3_945), (Style::View, 5_913)] {
        for property in [
            Property::PrefixConsistency,
            Property::ExactlyOnce,
            Property::AckedIsChosen,
        ] {
            let model = LogModel {
                style,
                property,
                ..LogModel::new(3, 2, 2, 1)
            };
            assert_eq!(count_states(&model), (states, 19), "{model:?}");
        }
    }
}

#[test]
fn each_broken_rule_has_a_counterexample_of_the_known_length() {
    use Mutation::*;
    use Property::*;
    // The broken rules, the violated property, `[slots, ballots]`, and the counterexample's length.
    let cases: [(&[Mutation], Property, [u32; 2], usize); 12] = [
        (&[NoPhase1], Agreement, [2, 2], 10),
        (&[OwnValueAlways], Agreement, [2, 2], 12),
        (&[LeaderReadsOneSlot], Agreement, [2, 2], 14),
        (&[PromiseReportsLastSlot], Agreement, [2, 2], 14),
        (&[TakesOneWholeLog], Agreement, [2, 2], 14),
        (&[LeaderMixesViews], CommandsOnce, [2, 2], 16),
        (&[ExecutesOutOfOrder], PrefixConsistency, [2, 1], 11),
        (&[NoSessions], ExactlyOnce, [2, 1], 11),
        (&[AckAtFirstVote], AckedIsChosen, [2, 1], 6),
        (&[GapLeftOpen], Decides, [2, 2], 12),
        (&[AcceptIgnoresPromise], Agreement, [2, 2], 12),
        (&[PromiseForFirstSlotOnly], Agreement, [2, 2], 14),
    ];
    for (mutations, property, bounds, expected) in cases {
        let model = model_with(mutations, property, bounds);
        assert_eq!(steps(&model), Some(expected), "{mutations:?}");
    }
}

#[test]
fn some_broken_rules_need_three_ballots_to_violate_agreement() {
    use Mutation::*;
    let cases = [
        (LowestVote, 17),
        (AnyVote, 17),
        (PromiseAsVoteBallot, 18),
        (OneVoteBallotForAll, 19),
    ];
    for (mutation, expected) in cases {
        let symmetric = |ballots| LogModel {
            symmetry: Symmetry::named("both").unwrap(),
            ..model_with(&[mutation], Property::Agreement, [2, ballots])
        };
        assert_eq!(steps(&symmetric(2)), None, "{mutation:?}");
        let needs = format!("{} needs 3 ballots to cause a violation", mutation.name());
        assert_eq!(symmetric(2).vacuous(), Some(needs));
        assert_eq!(steps(&symmetric(3)), Some(expected), "{mutation:?}");
    }
}

/// A command can be chosen twice even though each leader proposes it only once per ballot. This is why client sessions
/// are needed.
#[test]
fn with_three_ballots_a_command_is_chosen_in_two_slots() {
    let twice = |ballots| LogModel {
        symmetry: Symmetry::named("both").unwrap(),
        ..model_with(&[], Property::CommandsOnce, [2, ballots])
    };
    assert_eq!(steps(&twice(2)), None);
    assert_eq!(steps(&twice(3)), Some(18));
}

#[test]
fn symmetry_reduces_the_state_count_and_preserves_counterexample_lengths() {
    let both = Symmetry::named("both").unwrap();
    for mutation in Mutation::ALL {
        let Some((property, ballots @ 1..=2, slots)) = mutation.breaks() else {
            continue;
        };
        let model = model_with(&[mutation], property, [slots, ballots]);
        let symmetric = LogModel {
            symmetry: both,
            ..model.clone()
        };
        assert_eq!(steps(&model), steps(&symmetric), "{mutation:?}");
    }
    let symmetric = LogModel {
        symmetry: both,
        ..LogModel::new(3, 2, 2, 2)
    };
    let (states, depth) = count_states(&symmetric);
    assert_eq!(depth, 25);
    // The model has 447,633 states without symmetry.
    assert!(states < 447_633 / 10, "{states}");
}

#[test]
fn three_threads_count_the_same_states() {
    let model = LogModel::new(3, 2, 2, 2);
    let mut search = search_on(3, &model, Limits::default()).unwrap();
    while search.advance(usize::MAX).is_none() {}
    assert_eq!(search.progress().distinct, 447_633);
}

/// Both rules are needed only with two ballots. With three, `AckWhenChosen` reorders commands on its own.
#[test]
fn with_two_ballots_it_takes_both_broken_rules_to_reorder_commands() {
    use Mutation::{AckWhenChosen, GapGetsCommand};
    // The third command comes from another client.
    let order = |mutations| {
        steps(&LogModel {
            commands: 3,
            symmetry: Symmetry::named("acceptors").unwrap(),
            ..model_with(mutations, Property::RealTimeOrder, [2, 2])
        })
    };
    assert_eq!(order(&[GapGetsCommand]), None);
    assert_eq!(order(&[AckWhenChosen]), None);
    assert_eq!(order(&[GapGetsCommand, AckWhenChosen]), Some(14));
}
