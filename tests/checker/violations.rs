//! Pins the length of the shortest counterexample for broken rules and non-intersecting quorums in single-decree Paxos.

use paxos_playground::checker::{Limits, Model, Property, Stop, Verdict, check};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};

/// Returns the violated invariant and the length of its shortest counterexample, or `None` if the property holds.
fn shortest(model: &Model) -> Option<(Invariant, usize)> {
    let outcome = check(model, Limits::default()).unwrap();
    match outcome.verdict {
        Verdict::Holds => None,
        Verdict::Violated { invariant, trace } => {
            // The depth counts states, including the initial one.
            assert_eq!(
                outcome.progress.depth as usize,
                trace.len() + 1,
                "{model:?}"
            );
            Some((invariant, trace.len()))
        }
        other => panic!("{other:?} {model:?}"),
    }
}

fn breaking(mutation: Mutation, ballots: u32) -> Model {
    Model {
        mutations: Mutations::of([mutation]),
        ..Model::new(3, 2, ballots)
    }
}

/// Returns the length of the shortest counterexample, which must violate agreement.
fn steps(model: &Model) -> Option<usize> {
    shortest(model).map(|(invariant, steps)| {
        assert_eq!(invariant, Invariant::Agreement);
        steps
    })
}

#[test]
fn a_broken_rule_is_caught_in_the_fewest_steps() {
    let known = [
        (Mutation::SharedBallots, 1, 9),
        (Mutation::AcceptIgnoresPromise, 2, 12),
        (Mutation::OwnValueAlways, 2, 12),
        (Mutation::PromiseHidesVote, 2, 12),
        (Mutation::Amnesia, 2, 13),
    ];
    for (mutation, ballots, fewest) in known {
        assert_eq!(
            steps(&breaking(mutation, ballots)),
            Some(fewest),
            "{mutation:?}"
        );
    }
}

#[test]
fn quorums_that_need_not_meet_are_caught_in_eight_steps() {
    let mut model = Model::new(3, 2, 2);
    (model.phase1, model.phase2) = (1, 1);
    assert_eq!(steps(&model), Some(8));
}

#[test]
fn some_mistakes_take_three_ballots_to_show() {
    for mutation in [
        Mutation::LowestVote,
        Mutation::AnyVote,
        Mutation::AcceptKeepsPromise,
    ] {
        assert_eq!(steps(&breaking(mutation, 2)), None, "{mutation:?}");
        assert_eq!(steps(&breaking(mutation, 3)), Some(17), "{mutation:?}");
    }
}

#[test]
fn forgetting_half_is_enough() {
    for mutation in [Mutation::AmnesiaPromise, Mutation::AmnesiaVote] {
        assert_eq!(steps(&breaking(mutation, 1)), None, "{mutation:?}");
        assert_eq!(steps(&breaking(mutation, 2)), Some(13), "{mutation:?}");
    }
}

#[test]
fn a_shared_ballot_needs_no_second_one() {
    assert_eq!(steps(&breaking(Mutation::SharedBallots, 2)), Some(9));
}

#[test]
fn symmetry_finds_ways_as_short() {
    for mutation in [
        Mutation::SharedBallots,
        Mutation::Amnesia,
        Mutation::PromiseHidesVote,
    ] {
        let mut model = breaking(mutation, 2);
        let fewest = steps(&model);
        model.symmetry.acceptors = true;
        model.symmetry.values = true;
        assert_eq!(steps(&model), fewest, "{mutation:?}");
    }
}

#[test]
fn each_invariant_falls_with_the_rule_that_it_rests_on() {
    let known = [
        (Mutation::SharedBallots, Invariant::OneValuePerBallot, 7),
        (
            Mutation::AcceptIgnoresPromise,
            Invariant::PromiseNeverFalls,
            7,
        ),
        (
            Mutation::AcceptKeepsPromise,
            Invariant::PromiseAtLeastVote,
            5,
        ),
        (
            Mutation::PromiseHidesVote,
            Invariant::ReportedVotesWereCast,
            7,
        ),
        (Mutation::PromiseHidesVote, Invariant::AcceptIsSafe, 9),
        (
            Mutation::LearnerAddsBallots,
            Invariant::LearnedImpliesChosen,
            10,
        ),
        (Mutation::Amnesia, Invariant::PromiseNeverFalls, 3),
    ];
    for (mutation, invariant, steps) in known {
        let mut model = breaking(mutation, 2);
        model.property = Property::One(invariant);
        assert_eq!(shortest(&model), Some((invariant, steps)), "{mutation:?}");
    }
}

#[test]
fn all_properties_together_find_whatever_falls_first() {
    let mut model = breaking(Mutation::PromiseHidesVote, 2);
    model.property = Property::All;
    let found = shortest(&model);
    assert_eq!(found, Some((Invariant::ReportedVotesWereCast, 7)));
}

#[test]
fn a_violation_is_told_though_a_limit_is_reached_at_the_same_time() {
    let model = breaking(Mutation::SharedBallots, 1);
    let all = check(&model, Limits::default()).unwrap();
    let with = |states| {
        let limits = Limits {
            states,
            ..Limits::default()
        };
        check(&model, limits).unwrap().verdict
    };
    // The reported count covers only complete levels. Finding the violation also takes some states of the next level.
    let mut states = all.progress.distinct;
    while with(states) == Verdict::Incomplete(Stop::States) {
        states += 1;
    }
    let needed = states - all.progress.distinct;
    assert!((1..200).contains(&needed), "{needed}");
    assert!((0..50).all(|more| with(states + more) == all.verdict));
}
