//! Tests the model of the naive protocol, in which each acceptor votes for the first value that it receives. State
//! counts and stuck states (terminal states with nothing chosen) are compared with an independent brute-force search.

use std::collections::BTreeSet;

use paxos_playground::checker::{
    Action, Limits, Model, ModelNames, Outcome, Property, Verdict, check, search_on,
};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::protocol::rule::Rule;
use paxos_playground::protocol::single::{Invariant, Mutation, Mutations};
use paxos_playground::question::{Question, counterexample};
use paxos_playground::scenario::built_in;

/// Returns a model with one proposal for each value.
fn model(acceptors: u32, values: u32) -> Model {
    Model {
        protocol: ProtocolName::FirstVote,
        own_values: Some((0..values).collect()),
        ..Model::new(acceptors, values, values)
    }
}

fn run_check(model: &Model) -> Outcome {
    check(model, Limits::default()).unwrap()
}

/// A state of the brute-force search: the proposed values and each acceptor's vote.
type State = (BTreeSet<u32>, Vec<Option<u32>>);

/// Searches breadth first, without the checker. Returns the number of states, and the fewest steps to a terminal state
/// in which no value has a majority.
fn brute_force(acceptors: usize, values: u32) -> (usize, Option<usize>) {
    let first: State = (BTreeSet::new(), vec![None; acceptors]);
    let mut known = BTreeSet::from([first.clone()]);
    let (mut level, mut steps, mut stuck) = (vec![first], 0, None);
    while !level.is_empty() {
        let mut next = BTreeSet::new();
        for (proposed, votes) in &level {
            let unproposed = (0..values).filter(|value| !proposed.contains(value));
            let mut after: Vec<State> = unproposed
                .map(|value| (proposed | &BTreeSet::from([value]), votes.clone()))
                .collect();
            for (who, _) in votes.iter().enumerate().filter(|(_, vote)| vote.is_none()) {
                after.extend(proposed.iter().map(|value| {
                    let mut votes = votes.clone();
                    votes[who] = Some(*value);
                    (proposed.clone(), votes)
                }));
            }
            let count = |value| votes.iter().filter(|vote| **vote == Some(value)).count();
            let most = (0..values).map(count).max().unwrap_or(0);
            if after.is_empty() && most <= acceptors / 2 && stuck.is_none() {
                stuck = Some(steps);
            }
            next.extend(after);
        }
        level = next.difference(&known).cloned().collect();
        known.extend(next);
        steps += 1;
    }
    (known.len(), stuck)
}

#[test]
fn state_counts_and_stuck_traces_match_a_brute_force_search() {
    for (acceptors, values) in [(1, 2), (2, 2), (3, 1), (3, 2), (3, 3), (4, 2), (5, 3)] {
        let outcome = run_check(&model(acceptors, values));
        assert_eq!(outcome.verdict, Verdict::Holds);
        let stuck = outcome.stuck.as_ref().map(Vec::len);
        let ours = (outcome.progress.distinct as usize, stuck);
        assert_eq!(
            ours,
            brute_force(acceptors as usize, values),
            "{acceptors} {values}"
        );
    }
    // With k of the three values proposed, each acceptor has voted for one of them or for none. The number of states is
    // therefore the sum of C(3, k) · (k + 1)³.
    let outcome = run_check(&model(3, 3));
    assert_eq!(outcome.progress.distinct, 1 + 3 * 8 + 3 * 27 + 64);
    // The shortest trace to a stuck state has three proposals and three votes.
    assert_eq!(outcome.stuck.map(|stuck_trace| stuck_trace.len()), Some(6));
    assert_eq!(
        run_check(&model(3, 2)).stuck,
        None,
        "one of two values has a majority"
    );
}

#[test]
fn paxos_does_not_get_stuck_with_the_same_three_values() {
    for ballots in 1..=3 {
        let outcome = run_check(&Model::new(3, 3, ballots));
        assert_eq!((outcome.verdict, outcome.stuck), (Verdict::Holds, None));
    }
}

#[test]
fn threads_and_symmetry_preserve_the_shortest_stuck_trace() {
    for acceptors_are_alike in [false, true] {
        let mut model = model(4, 3);
        model.symmetry.acceptors = acceptors_are_alike;
        let alone = run_check(&model);
        let stuck_trace = alone.stuck.unwrap();
        assert_eq!(
            stuck_trace.len(),
            7,
            "three proposals and four votes: {stuck_trace:?}"
        );
        for threads in [2, 3] {
            let mut search = search_on(threads, &model, Limits::default()).unwrap();
            assert_eq!(search.advance(usize::MAX), Some(Verdict::Holds));
            assert_eq!(search.progress().distinct, alone.progress.distinct);
            assert_eq!(search.stuck().map(|stuck_trace| stuck_trace.len()), Some(7));
        }
    }
}

#[test]
fn amnesia_or_non_intersecting_quorums_choose_two_values() {
    let broken = |change: fn(&mut Model)| {
        let mut model = model(3, 2);
        change(&mut model);
        let Verdict::Violated { invariant, trace } = run_check(&model).verdict else {
            return None;
        };
        assert_eq!(invariant, Invariant::Agreement);
        let names = ModelNames::usual(&model);
        let scenario = counterexample(&model, &trace, invariant, &names).unwrap();
        let cluster = scenario.play(|_, _| ()).unwrap();
        assert!(
            cluster.failure(invariant).is_some(),
            "the counterexample must replay: {trace:?}"
        );
        Some(trace.len())
    };
    assert_eq!(broken(|_| ()), None);
    // The counterexample has two proposals, two votes, a crash that forgets one of the votes, and two more votes.
    let forgetful = |model: &mut Model| model.mutations = Mutations::of([Mutation::AmnesiaVote]);
    assert_eq!(broken(forgetful), Some(7));
    // If one vote chooses a value, two proposals and two votes suffice.
    assert_eq!(broken(|model| model.phase2 = 1), Some(4));
    // `forgets` limits how often each acceptor may forget: here only the third, and only once.
    let once = |model: &mut Model| {
        model.mutations = Mutations::of([Mutation::Amnesia]);
        model.forgets = Some(vec![0, 0, 1]);
    };
    assert_eq!(broken(once), Some(7));
}

#[test]
fn a_property_about_ballots_is_vacuous_without_ballots() {
    let vacuous_reason = |property| {
        let mut model = model(3, 2);
        model.property = property;
        model.vacuous().map(|why| why.to_string())
    };
    assert_eq!(vacuous_reason(Property::All), None);
    let about_ballots = "promise-never-falls is about ballots, and this protocol has none";
    let property = Property::One(Invariant::PromiseNeverFalls);
    assert_eq!(vacuous_reason(property).as_deref(), Some(about_ballots));
    let one_value = model(3, 1).vacuous().map(|why| why.to_string());
    assert!(one_value.unwrap().starts_with("only one value is proposed"));
}

#[test]
fn a_single_acceptor_never_gets_stuck_but_votes_twice_with_amnesia() {
    let stuck_trace = run_check(&model(1, 2)).stuck;
    assert_eq!(stuck_trace, None, "one acceptor always decides");
    let mut forgetful = model(1, 2);
    forgetful.mutations = Mutations::of([Mutation::Amnesia]);
    let Verdict::Violated { trace, .. } = run_check(&forgetful).verdict else {
        panic!("one acceptor that forgets decides twice");
    };
    let votes = trace
        .iter()
        .filter(|step| matches!(step, Action::Vote { .. }));
    assert_eq!((trace.len(), votes.count()), (5, 2));
}

#[test]
fn a_question_about_first_vote_refuses_every_rule_that_it_lacks() {
    let scenario = built_in("first-vote-wins");
    for rule in Rule::ALL {
        let error = Question::default()
            .model_with(Mutations::of_rules([rule]), scenario.as_ref())
            .err();
        let is_refused = error.is_some_and(|why| why.to_string().contains(rule.name()));
        assert_eq!(
            is_refused,
            !ProtocolName::FirstVote.has(rule.into()),
            "{rule:?}"
        );
    }
}
