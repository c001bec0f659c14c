//! Pins the length of the shortest counterexample for broken rules (`Mutation`) and non-intersecting quorums in
//! single-decree Paxos.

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

/// Returns a model with three acceptors and two values.
fn with_broken_rule(mutation: Mutation, ballots: u32) -> Model {
    Model {
        mutations: Mutations::of([mutation]),
        ..Model::new(3, 2, ballots)
    }
}

/// Returns the length of the shortest counterexample, or `None` if the property holds. Asserts that the violated
/// invariant is agreement.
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
            steps(&with_broken_rule(mutation, ballots)),
            Some(fewest),
            "{mutation:?}"
        );
    }
}

#[test]
fn non_intersecting_quorums_are_caught_in_eight_steps() {
    let mut model = Model::new(3, 2, 2);
    (model.phase1, model.phase2) = (1, 1);
    assert_eq!(steps(&model), Some(8));
}

#[test]
fn some_broken_rules_need_three_ballots_to_violate_agreement() {
    for mutation in [
        Mutation::LowestVote,
        Mutation::AnyVote,
        Mutation::AcceptKeepsPromise,
    ] {
        assert_eq!(steps(&with_broken_rule(mutation, 2)), None, "{mutation:?}");
        assert_eq!(
            steps(&with_broken_rule(mutation, 3)),
            Some(17),
            "{mutation:?}"
        );
    }
}

#[test]
fn forgetting_either_the_promise_or_the_vote_violates_agreement() {
    for mutation in [Mutation::AmnesiaPromise, Mutation::AmnesiaVote] {
        assert_eq!(steps(&with_broken_rule(mutation, 1)), None, "{mutation:?}");
        assert_eq!(
            steps(&with_broken_rule(mutation, 2)),
            Some(13),
            "{mutation:?}"
        );
    }
}

#[test]
fn a_second_ballot_does_not_change_the_shared_ballot_counterexample_length() {
    assert_eq!(
        steps(&with_broken_rule(Mutation::SharedBallots, 2)),
        Some(9)
    );
}

#[test]
fn symmetry_preserves_the_counterexample_length() {
    for mutation in [
        Mutation::SharedBallots,
        Mutation::Amnesia,
        Mutation::PromiseHidesVote,
    ] {
        let mut model = with_broken_rule(mutation, 2);
        let fewest = steps(&model);
        model.symmetry.acceptors = true;
        model.symmetry.values = true;
        assert_eq!(steps(&model), fewest, "{mutation:?}");
    }
}

#[test]
fn each_invariant_is_violated_when_its_rule_is_broken() {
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
        let mut model = with_broken_rule(mutation, 2);
        model.property = Property::One(invariant);
        assert_eq!(shortest(&model), Some((invariant, steps)), "{mutation:?}");
    }
}

#[test]
fn property_all_reports_the_invariant_with_the_shortest_counterexample() {
    let mut model = with_broken_rule(Mutation::PromiseHidesVote, 2);
    model.property = Property::All;
    let found = shortest(&model);
    assert_eq!(found, Some((Invariant::ReportedVotesWereCast, 7)));
}

#[test]
fn a_violation_is_reported_even_if_the_limit_is_reached_in_the_same_level() {
    let model = with_broken_rule(Mutation::SharedBallots, 1);
    let all = check(&model, Limits::default()).unwrap();
    let with = |states| {
        let limits = Limits {
            states,
            ..Limits::default()
        };
        check(&model, limits).unwrap().verdict
    };
    // The reported count covers only complete levels of the breadth-first search. Finding the violation also takes some
    // states of the next level.
    let mut states = all.progress.distinct;
    while with(states) == Verdict::Incomplete(Stop::States) {
        states += 1;
    }
    let needed = states - all.progress.distinct;
    assert!((1..200).contains(&needed), "{needed}");
    assert!((0..50).all(|more| with(states + more) == all.verdict));
}
