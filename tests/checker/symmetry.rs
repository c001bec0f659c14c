//! Checks that the default symmetry reduction, which merges states that differ only in the names of acceptors or
//! values, is sound: a search with it reaches the same verdict, with a counterexample of the same length, as a search
//! without it.

use paxos_playground::checker::{Limits, Model, Property, Symmetry, Verdict, check};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};

/// Returns the length of the shortest counterexample, `Some(None)` if the property holds, or `None` if the search
/// reached its state limit.
fn counterexample_length(model: &Model) -> Option<Option<usize>> {
    let limits = Limits {
        states: 30_000,
        ..Limits::default()
    };
    match check(model, limits).unwrap().verdict {
        Verdict::Holds => Some(None),
        Verdict::Violated { trace, .. } | Verdict::Found { trace } => Some(Some(trace.len())),
        Verdict::Incomplete(_) => None,
    }
}

/// Asserts that the searches with and without symmetry agree. Returns whether both finished.
fn compare_searches(model: &Model) -> bool {
    let none = Model {
        symmetry: Symmetry::NONE,
        ..model.clone()
    };
    let usual = Model {
        symmetry: Symmetry::usual(model),
        ..model.clone()
    };
    assert_ne!(usual.symmetry, Symmetry::NONE);
    match (counterexample_length(&none), counterexample_length(&usual)) {
        (Some(without), Some(with)) => {
            assert_eq!(with, without, "{usual:?}");
            true
        }
        // Symmetry never adds states, so if just one of the two searches reaches the limit, it must be the one without
        // symmetry.
        (None, _) => false,
        (Some(_), None) => panic!("more states with symmetry: {usual:?}"),
    }
}

/// Returns the empty set of mutations, followed by each single mutation (a broken rule or a safe variant of one).
fn mutations() -> impl Iterator<Item = Mutations> {
    let one = Mutation::ALL
        .into_iter()
        .map(|mutation| Mutations::of([mutation]));
    std::iter::once(Mutations::NONE).chain(one)
}

#[test]
fn symmetry_preserves_the_verdict_for_every_rule_and_invariant() {
    let mut compared = 0;
    for mutations in mutations() {
        for invariant in Invariant::ALL {
            for own_values in [None, Some(vec![0, 1]), Some(vec![0, 2])] {
                let model = Model {
                    mutations,
                    own_values,
                    property: Property::One(invariant),
                    ..Model::new(2, 3, 2)
                };
                compared += u32::from(compare_searches(&model));
            }
        }
        for (acceptors, phase1, phase2) in [(3, 2, 2), (3, 3, 1), (4, 2, 2)] {
            let model = Model {
                mutations,
                phase1,
                phase2,
                own_values: Some(vec![0, 1]),
                ..Model::new(acceptors, 2, 2)
            };
            compared += u32::from(compare_searches(&model));
        }
    }
    assert!(compared > 250, "{compared}");
}

#[test]
fn symmetry_preserves_the_verdict_with_unequal_amnesia_budgets() {
    for mutation in [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
    ] {
        // How often each of the two acceptors may forget.
        for budgets in [[1, 0], [0, 1], [2, 1], [1, 1]] {
            for (phase1, phase2) in [(2, 2), (1, 2), (2, 1)] {
                let model = Model {
                    mutations: Mutations::of([mutation]),
                    forgets: Some(budgets.to_vec()),
                    phase1,
                    phase2,
                    ..Model::new(2, 2, 2)
                };
                assert!(compare_searches(&model), "did not finish: {model:?}");
            }
        }
    }
}

#[test]
fn a_large_amnesia_budget_gives_the_same_counterexample_length_as_no_budget() {
    for mutation in [
        Mutation::Amnesia,
        Mutation::AmnesiaPromise,
        Mutation::AmnesiaVote,
    ] {
        let mut model = Model {
            mutations: Mutations::of([mutation]),
            ..Model::new(3, 2, 2)
        };
        let any = check(&model, Limits::default()).unwrap().verdict;
        model.forgets = Some(vec![15; 3]);
        let counted = check(&model, Limits::default()).unwrap().verdict;
        let steps = |verdict: Verdict| match verdict {
            Verdict::Violated { trace, .. } => Some(trace.len()),
            _ => None,
        };
        assert_eq!(steps(any), steps(counted), "{mutation:?}");
    }
}
