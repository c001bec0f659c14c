//! Checks that a search on several threads gives the same verdict, counts and counterexample length as one on a single
//! thread, and that it respects the same limits.

use paxos_playground::checker::{
    Limits, Model, Progress, Property, Stop, Verdict, check, search_on,
};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};

fn search_with_threads(threads: usize, model: &Model, limits: Limits) -> (Verdict, Progress) {
    let mut search = search_on(threads, model, limits).unwrap();
    loop {
        if let Some(verdict) = search.advance(50_000) {
            return (verdict, search.progress());
        }
    }
}

#[test]
fn counts_and_depth_do_not_depend_on_the_number_of_threads() {
    let mut full = Model::new(3, 2, 2);
    full.property = Property::All;
    let mut symmetric = Model::new(3, 2, 3);
    symmetric.symmetry.acceptors = true;
    let models = [Model::new(1, 1, 2), Model::new(3, 2, 3), full, symmetric];
    for model in models {
        let alone = check(&model, Limits::default()).unwrap().progress;
        // Each state needs a key of at least eight bytes and a four-byte index of its parent.
        let least = 12 * alone.distinct;
        assert!(alone.bytes > least, "{alone:?} {model:?}");
        for threads in [2, 3, 8] {
            let (verdict, progress) = search_with_threads(threads, &model, Limits::default());
            assert_eq!(verdict, Verdict::Holds);
            let bytes = progress.bytes;
            assert_eq!(progress, Progress { bytes, ..alone }, "{threads} {model:?}");
            assert!(bytes > least, "{threads} {bytes} {model:?}");
        }
    }
}

#[test]
fn counterexample_length_does_not_depend_on_the_number_of_threads() {
    for (mutation, ballots) in [
        (Mutation::SharedBallots, 1),
        (Mutation::AcceptIgnoresPromise, 2),
        (Mutation::OwnValueAlways, 2),
        (Mutation::Amnesia, 2),
        (Mutation::LowestVote, 3),
    ] {
        let mut model = Model::new(3, 2, ballots);
        model.mutations = Mutations::of([mutation]);
        let alone = check(&model, Limits::default()).unwrap();
        let Verdict::Violated {
            trace: shortest, ..
        } = alone.verdict
        else {
            panic!("{mutation:?} {alone:?}")
        };
        for threads in [2, 3] {
            let (verdict, progress) = search_with_threads(threads, &model, Limits::default());
            let Verdict::Violated { trace, .. } = verdict else {
                panic!("{mutation:?} {verdict:?}")
            };
            assert_eq!(trace.len(), shortest.len(), "{mutation:?}");
            assert_eq!(progress.depth as usize, trace.len() + 1);
            // The counts do not depend on which thread finds the violation first.
            let bytes = progress.bytes;
            let numbers = Progress {
                bytes,
                ..alone.progress
            };
            assert_eq!(progress, numbers, "{mutation:?} on {threads}");
        }
    }
}

#[test]
fn the_memory_limit_applies_to_all_threads_together() {
    for property in [Property::One(Invariant::Agreement), Property::All] {
        let mut model = Model::new(3, 2, 4);
        model.property = property;
        for (threads, mebibytes) in [(2, 1), (2, 4), (2, 8), (3, 16), (4, 1), (4, 8), (64, 2)] {
            let bytes = mebibytes << 20;
            let limits = Limits {
                bytes,
                ..Limits::default()
            };
            let (verdict, progress) = search_with_threads(threads, &model, limits);
            assert_eq!(verdict, Verdict::Incomplete(Stop::Memory));
            let case = format!("{threads} threads, {bytes}: {progress:?}");
            assert!(progress.bytes <= bytes, "{case}");
            // The search must not stop much too early: at a generous 80 bytes each, the states that it found must fill
            // more than half of the memory limit.
            assert!(progress.distinct * 80 > bytes / 2, "{case}");
        }
    }
}

#[test]
fn a_threaded_search_stops_at_its_limits() {
    let model = Model::new(3, 2, 4);
    let few = Limits {
        states: 50_000,
        ..Limits::default()
    };
    let alone = search_with_threads(1, &model, few).1;
    assert_eq!(alone.distinct, 50_000);
    assert!((1..50_000).contains(&alone.frontier), "{alone:?}");
    for threads in [2, 3] {
        let (verdict, progress) = search_with_threads(threads, &model, few);
        assert_eq!(verdict, Verdict::Incomplete(Stop::States));
        let bytes = progress.bytes;
        assert_eq!(progress, Progress { bytes, ..alone }, "{threads}");
    }
    // This model has exactly 3,921 states, so a limit of 3,921 must not stop the search.
    let enough = Limits {
        states: 3_921,
        ..Limits::default()
    };
    for threads in [1, 2] {
        let (verdict, _) = search_with_threads(threads, &Model::new(3, 2, 2), enough);
        assert_eq!(verdict, Verdict::Holds, "{threads}");
    }
    let little = Limits {
        bytes: 10_000_000,
        ..Limits::default()
    };
    let (verdict, progress) = search_with_threads(2, &model, little);
    assert_eq!(verdict, Verdict::Incomplete(Stop::Memory));
    assert!(progress.bytes < 20_000_000, "{progress:?}");
}

#[test]
fn advance_expands_exactly_the_requested_number_of_states() {
    let model = Model::new(3, 2, 2);
    for threads in [1, 2, 3] {
        let mut search = search_on(threads, &model, Limits::default()).unwrap();
        // The model has exactly 3,921 states.
        assert_eq!(
            search.advance(3_921),
            None,
            "the verdict comes with the next call"
        );
        assert_eq!(search.progress().frontier, 0);
        assert_eq!(search.advance(1), Some(Verdict::Holds), "{threads}");
    }
}
