//! Compares the checker's state counts with published ones and with those of TLC, the TLA+ model checker. Also checks
//! how state encodings, symmetry and limits affect the counts.
//!
//! The checker has two encodings of a state: a compact one that suffices for checking agreement, and a full one for the
//! other properties. The arguments of `Model::new` are the numbers of acceptors, values and ballots.

use paxos_playground::checker::{
    Limits, Model, Outcome, Progress, Property, Stop, Symmetry, Verdict, check, search,
};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};

/// Searches the whole state space and asserts that the property holds.
fn explore(model: &Model) -> Progress {
    let outcome = check(model, Limits::default()).unwrap();
    assert_eq!(outcome.verdict, Verdict::Holds, "{model:?}");
    assert_eq!(outcome.progress.frontier, 0);
    outcome.progress
}

/// Returns the number of distinct states and the depth of the state space.
fn count(model: &Model) -> (u64, u32) {
    let progress = explore(model);
    (progress.distinct, progress.depth)
}

/// Each row has the numbers of acceptors, values, ballots and distinct states, and the depth. The first and third rows
/// are from the manifest of the tlaplus/Examples repository; TLC counted the other rows.
const KNOWN: [(u32, u32, u32, u64, u32); 5] = [
    (1, 1, 2, 25, 9),
    (3, 2, 1, 73, 9),
    (3, 2, 2, 3_921, 17),
    (3, 2, 3, 185_369, 25),
    (3, 2, 4, 8_220_065, 33),
];

#[test]
fn distinct_states_and_depth_are_those_that_tlc_counts() {
    for (acceptors, values, ballots, distinct, depth) in KNOWN {
        let model = Model::new(acceptors, values, ballots);
        let progress = explore(&model);
        assert_eq!(
            (progress.distinct, progress.depth),
            (distinct, depth),
            "{model:?}"
        );
        // A state takes at most 32 bytes. Small state spaces are exempt, because the initial allocation dominates
        // there.
        if distinct > 100_000 {
            assert!(progress.bytes <= 32 * distinct, "{model:?}: {progress:?}");
        }
    }
}

#[test]
fn the_full_and_compact_encodings_have_the_same_counts() {
    let sizes = [
        (1, 1, 2),
        (3, 2, 2),
        (2, 3, 2),
        (4, 1, 2),
        (2, 2, 3),
        (3, 2, 3),
    ];
    for (acceptors, values, ballots) in sizes {
        for mutation in [None, Some(Mutation::LowestVote), Some(Mutation::AnyVote)] {
            if mutation.is_some() && ballots == 3 {
                continue;
            }
            let mut model = Model::new(acceptors, values, ballots);
            model.mutations = Mutations::of(mutation);
            let small = explore(&model);
            // Any property other than agreement selects the full state encoding.
            model.property = Property::One(Invariant::LearnedImpliesChosen);
            let full = explore(&model);
            assert_eq!(
                (small.distinct, small.generated, small.depth),
                (full.distinct, full.generated, full.depth),
                "{model:?}"
            );
        }
    }
}

#[test]
fn every_invariant_holds_in_every_state_of_paxos() {
    for (acceptors, values, ballots) in [(3, 2, 2), (4, 2, 2), (2, 2, 3), (3, 3, 2)] {
        let mut model = Model::new(acceptors, values, ballots);
        model.property = Property::All;
        explore(&model);
    }
    let mut flexible = Model::new(4, 2, 2);
    (flexible.phase1, flexible.phase2) = (3, 2);
    flexible.property = Property::All;
    explore(&flexible);
}

#[test]
fn symmetry_counts_fewer_states_and_reaches_the_same_verdict() {
    for property in [Property::One(Invariant::Agreement), Property::All] {
        let mut model = Model::new(3, 2, 2);
        model.property = property;
        let mut counts = Vec::new();
        for name in ["none", "acceptors", "values", "both"] {
            model.symmetry = Symmetry::named(name).unwrap();
            counts.push(count(&model));
        }
        let depth = counts[0].1;
        assert!(counts.iter().all(|count| count.1 == depth), "{counts:?}");
        let [none, acceptors, values, both] = [0, 1, 2, 3].map(|index: usize| counts[index].0);
        assert!(both < acceptors && acceptors < none, "{counts:?}");
        assert!(both < values && values < none, "{counts:?}");
        // Symmetry merges at most as many states as there are permutations: 3! = 6 of the acceptors, 2! = 2 of the
        // values, and 12 of both.
        assert!(none <= 6 * acceptors && none <= 2 * values && none <= 12 * both);
    }
}

#[test]
fn both_encodings_have_the_same_counts_under_symmetry() {
    for name in ["acceptors", "values", "both"] {
        let mut model = Model::new(3, 2, 2);
        model.symmetry = Symmetry::named(name).unwrap();
        let small = count(&model);
        model.property = Property::One(Invariant::LearnedImpliesChosen);
        assert_eq!(count(&model), small, "{name}");
    }
}

#[test]
fn fixing_the_value_of_each_ballot_reduces_the_state_count() {
    let any = Model::new(3, 2, 2);
    let mut owned = any.clone();
    owned.own_values = Some(vec![0, 1]);
    assert!(count(&owned).0 < count(&any).0);
    // If both ballots propose the same value, the model is equivalent to one with a single value.
    let mut alike = any;
    alike.own_values = Some(vec![1, 1]);
    assert_eq!(count(&alike), count(&Model::new(3, 1, 2)));
}

#[test]
fn a_search_of_states_wider_than_128_bits_stops_at_the_state_limit() {
    // A state has 1 + 2 + 2 * 9 bits for each of 8 ballots, which is more than 128.
    let model = Model::new(9, 2, 8);
    let limits = Limits {
        states: 30_000,
        ..Limits::default()
    };
    let Outcome {
        verdict, progress, ..
    } = check(&model, limits).unwrap();
    assert_eq!(verdict, Verdict::Incomplete(Stop::States));
    assert_eq!(Stop::States.name(), "max-states");
    assert_eq!(Stop::Memory.name(), "max-memory");
    assert_eq!(progress.distinct, 30_000);
    assert!(progress.frontier > 0 && progress.depth > 3);
}

#[test]
fn a_search_stops_at_its_memory_limit() {
    for bytes in [0, 10_000, 1_000_000, 20_000_000] {
        for property in [Property::One(Invariant::Agreement), Property::All] {
            let mut model = Model::new(3, 2, 4);
            model.property = property;
            let limits = Limits {
                bytes,
                ..Limits::default()
            };
            let Outcome {
                verdict, progress, ..
            } = check(&model, limits).unwrap();
            assert_eq!(verdict, Verdict::Incomplete(Stop::Memory));
            // The initial allocation is made regardless of the limit, so always allow 100,000 bytes.
            assert!(progress.bytes <= bytes.max(100_000), "{bytes} {progress:?}");
        }
    }
}

#[test]
fn an_incremental_search_gives_the_same_result() {
    let model = Model::new(3, 2, 2);
    let mut search = search(&model, Limits::default()).unwrap();
    let mut calls = 0;
    let verdict = loop {
        calls += 1;
        let before = search.progress();
        if let Some(verdict) = search.advance(7) {
            break verdict;
        }
        assert!(search.progress().distinct >= before.distinct);
    };
    assert_eq!(verdict, Verdict::Holds);
    assert_eq!(search.progress(), {
        let whole = check(&model, Limits::default()).unwrap().progress;
        Progress {
            bytes: search.progress().bytes,
            ..whole
        }
    });
    assert!(calls > 500);
}
