//! Checks that a search split among several workers gives the same results as a single search. The API calls a worker a
//! `part` and their coordinator the `lead`. The workers share no memory and exchange only bytes, like the page's web
//! workers.

use paxos_playground::checker::{
    Limits, Model, Outcome, Progress, Property, Stop, Term, Verdict, Wanted, check, lead, part,
};
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};

/// Runs the search on `parts` workers, passing messages between them as the page does with its web workers.
fn search_in_parts(parts: usize, model: &Model, limits: Limits) -> Outcome {
    let mut lead = lead(model, limits, parts).unwrap();
    let mut searchers: Vec<_> = (0..parts)
        .map(|me| part(model, limits, me, parts).unwrap())
        .collect();
    let mut received = vec![Vec::new(); parts];
    let mut reports = Vec::new();
    while let Some(order) = lead.next(&reports, 500) {
        let answers: Vec<Vec<Vec<u8>>> = searchers
            .iter_mut()
            .zip(&received)
            .map(|(searcher, received)| searcher.round(&order, received))
            .collect();
        // Each worker's answer is its report to the coordinator, followed by its new states for each worker.
        received = (1..=parts)
            .map(|to| answers.iter().map(|answer| answer[to].clone()).collect())
            .collect();
        reports = answers.iter().map(|answer| answer[0].clone()).collect();
    }
    lead.outcome().unwrap()
}

fn length(verdict: &Verdict) -> Option<usize> {
    match verdict {
        Verdict::Violated { trace, .. } | Verdict::Found { trace } => Some(trace.len()),
        Verdict::Holds | Verdict::Incomplete(_) => None,
    }
}

#[test]
fn counts_and_trace_lengths_match_a_single_search() {
    let mut models = vec![Model::new(1, 1, 2), Model::new(3, 2, 3)];
    let model_with = |change: &dyn Fn(&mut Model)| {
        let mut model = Model::new(3, 2, 2);
        change(&mut model);
        model
    };
    models.push(model_with(&|model| model.property = Property::All));
    models.push(model_with(&|model| model.symmetry.acceptors = true));
    for mutation in [
        Mutation::SharedBallots,
        Mutation::OwnValueAlways,
        Mutation::Amnesia,
        Mutation::FirstVoteOnly,
    ] {
        models.push(model_with(&|model| {
            model.mutations = Mutations::of([mutation])
        }));
    }
    let reaching = |wanted: Vec<Term>| {
        model_with(&|model| {
            model.property = Property::Reach;
            model.wanted = Some(Wanted::State(wanted.clone()));
        })
    };
    models.push(reaching(vec![Term::ChosenTwice]));
    // The initial state already satisfies this term.
    models.push(reaching(vec![Term::Chosen(None)]));
    for model in models {
        let alone = check(&model, Limits::default()).unwrap();
        for parts in [1, 2, 3] {
            let found = search_in_parts(parts, &model, Limits::default());
            assert_eq!(
                length(&found.verdict),
                length(&alone.verdict),
                "{parts} {model:?}"
            );
            let bytes = found.progress.bytes;
            let wanted = Progress {
                bytes,
                ..alone.progress
            };
            if model.wanted.is_none() {
                assert_eq!(found.progress, wanted, "{parts} {model:?}");
            }
            let lengths = [&found, &alone].map(|its| its.stuck.as_ref().map(Vec::len));
            assert_eq!(lengths[0], lengths[1], "{parts} {model:?}");
        }
    }
}

#[test]
fn a_liveness_violation_is_found() {
    // The two acceptors vote only once each, and may vote for different values.
    let mut model = Model::new(2, 2, 2);
    model.mutations = Mutations::of([Mutation::FirstVoteOnly]);
    model.property = Property::Decides;
    // Search for a terminal state: nothing is chosen, and no process can take a step.
    model.wanted = Some(Wanted::Rest(paxos_playground::checker::Fair::ALL));
    let alone = check(&model, Limits::default()).unwrap();
    let found = search_in_parts(2, &model, Limits::default());
    assert!(length(&alone.verdict).is_some());
    assert_eq!(length(&found.verdict), length(&alone.verdict));
}

#[test]
fn state_and_memory_limits_apply_to_all_parts_together() {
    let model = Model::new(3, 2, 3);
    let states = Limits {
        states: 10_000,
        ..Limits::default()
    };
    let found = search_in_parts(2, &model, states);
    assert_eq!(found.verdict, Verdict::Incomplete(Stop::States));
    assert_eq!(found.progress.distinct, 10_000);
    let bytes = Limits {
        bytes: 1 << 20,
        ..Limits::default()
    };
    let found = search_in_parts(2, &model, bytes);
    assert_eq!(found.verdict, Verdict::Incomplete(Stop::Memory));
    assert!(found.progress.bytes <= 1 << 20, "{:?}", found.progress);
}

#[test]
fn the_violated_invariant_is_reported() {
    let mut model = Model::new(3, 2, 2);
    model.mutations = Mutations::of([Mutation::Amnesia]);
    model.property = Property::One(Invariant::PromiseNeverFalls);
    let found = search_in_parts(3, &model, Limits::default()).verdict;
    let invariant = Invariant::PromiseNeverFalls;
    assert!(matches!(found, Verdict::Violated { invariant: broken, .. } if broken == invariant));
}
