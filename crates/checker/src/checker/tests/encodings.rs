//! Tests that the message encoding and the full encoding describe the same state graph.
//!
//! Both are traversed together from the initial state. They must have the same steps, their successors must correspond
//! one to one, and corresponding states must be equal when unpacked.
//!
//! The *message encoding* of a state stores only which messages were sent, and the *full encoding* also stores each
//! acceptor's variables. A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it
//! with a safe variant.

use std::collections::hash_map::{Entry, HashMap};

use super::unpacked::Unpack;
use super::{MESSAGE_ENCODING_MUTATIONS, breaking, up_to_two};
use crate::checker::action::Action;
use crate::checker::full::Full;
use crate::checker::messages::Messages;
use crate::checker::model::Model;
use crate::checker::space::Space;
use crate::protocol::InvariantSet;
use crate::protocol::rule::Rule;

fn steps<S: Space<Action = Action>>(space: &S, state: S::Key) -> HashMap<Action, S::Key> {
    let mut steps = HashMap::new();
    space.steps(state, |action, next, broken| {
        // Only agreement is checked, which is an invariant of states and not of steps.
        assert_eq!(broken, InvariantSet::EMPTY);
        assert!(steps.insert(action, next).is_none(), "{action:?} twice");
    });
    steps
}

/// Traverses both encodings together, asserts that they match, and returns the number of states.
fn compare_encodings(model: &Model) -> usize {
    let small = Messages::<u128>::new(model).unwrap();
    let full = Full::<u128>::new(model).unwrap();
    // Maps each state of the message encoding to its full state and its number of messages.
    let mut known = HashMap::from([(0, (0, 0))]);
    let mut by_full = HashMap::from([(0, 0)]);
    let mut left = vec![0];
    while let Some(state) = left.pop() {
        let (other, sent) = known[&state];
        let unpacked = small.unpack(state, model);
        assert_eq!(unpacked, full.unpack(other, model), "{model:?}");
        assert_eq!(small.broken(state), full.broken(other), "{unpacked:?}");
        let mut others = steps(&full, other);
        for (action, next) in steps(&small, state) {
            let Some(next_other) = others.remove(&action) else {
                panic!("{action:?} is only in the message encoding, in {unpacked:?} of {model:?}");
            };
            // Assert that all paths to a state are equally long, which the search relies on to forget the states at
            // lower depths.
            let pair = (next_other, sent + 1);
            match known.entry(next) {
                Entry::Occupied(before) => assert_eq!(*before.get(), pair, "{action:?}"),
                Entry::Vacant(new) => {
                    new.insert(pair);
                    left.push(next);
                }
            }
            let owner = *by_full.entry(next_other).or_insert(next);
            assert_eq!(owner, next, "{action:?} in {unpacked:?} of {model:?}");
        }
        assert!(
            others.is_empty(),
            "{others:?} is only in the full encoding, in {unpacked:?} of {model:?}"
        );
    }
    known.len()
}

#[test]
fn encodings_match_for_correct_paxos() {
    assert_eq!(compare_encodings(&Model::new(3, 2, 1)), 73);
    assert_eq!(compare_encodings(&Model::new(3, 2, 2)), 3_921);
    for (acceptors, values, ballots) in [(1, 3, 4), (2, 2, 3), (2, 3, 3), (4, 2, 2), (5, 1, 2)] {
        compare_encodings(&Model::new(acceptors, values, ballots));
    }
}

#[test]
fn encodings_match_under_any_two_supported_mutations() {
    for mutations in up_to_two(&MESSAGE_ENCODING_MUTATIONS) {
        for (acceptors, values, ballots) in [(3, 2, 2), (2, 2, 3), (1, 2, 4)] {
            compare_encodings(&breaking(&mutations, acceptors, values, ballots));
        }
    }
}

#[test]
fn encodings_match_when_several_votes_are_reported() {
    let mut models =
        [Rule::LowestVote, Rule::AnyVote].map(|mutation| breaking(&[mutation], 3, 2, 3));
    for model in &mut models {
        model.own_values = Some(vec![0, 1, 0]);
    }
    // The state counts differ, which shows that these are really different models.
    let mut paxos = Model::new(3, 2, 3);
    paxos.own_values = Some(vec![0, 1, 0]);
    let [lowest, any] = models.each_ref().map(compare_encodings);
    let correct = compare_encodings(&paxos);
    assert!(
        correct != lowest && lowest != any,
        "{correct} {lowest} {any}"
    );
}

#[test]
fn encodings_match_with_other_quorums_and_own_values() {
    for (phase1, phase2) in [(1, 1), (1, 3), (3, 1), (2, 1)] {
        for mutations in up_to_two(&MESSAGE_ENCODING_MUTATIONS[..3]) {
            let mut model = breaking(&mutations, 3, 2, 2);
            (model.phase1, model.phase2) = (phase1, phase2);
            compare_encodings(&model);
            model.own_values = Some(vec![1, 0]);
            compare_encodings(&model);
        }
    }
}

#[test]
fn lowest_vote_is_adopted_when_its_acceptor_voted_in_several_ballots() {
    let space = Messages::<u128>::new(&breaking(&[Rule::LowestVote], 3, 2, 4)).unwrap();
    // Acceptor 0 votes for value 0 in ballots 0 and 1, and acceptor 1 for value 1 in ballot 2. Both then promise ballot
    // 3.
    let promise = |acceptor, ballot| Action::Phase1b { acceptor, ballot };
    let prepare = |ballot| Action::Phase1a { ballot };
    let voted = |acceptor, ballot, value| {
        let send = Action::Phase2a { ballot, value };
        let vote = Action::Phase2b {
            acceptor,
            ballot,
            value,
        };
        let promises = [acceptor, 2].map(|acceptor| promise(acceptor, ballot));
        [prepare(ballot), promises[0], promises[1], send, vote]
    };
    let path = [voted(0, 0, 0), voted(0, 1, 0), voted(1, 2, 1)];
    let last = [prepare(3), promise(0, 3), promise(1, 3)];
    let path = path.iter().flatten().chain(&last);
    let state = path.fold(0, |state, action| steps(&space, state)[action]);
    let sent = steps(&space, state).into_keys();
    let sent: Vec<Action> = sent
        .filter(|action| matches!(action, Action::Phase2a { ballot: 3, .. }))
        .collect();
    let only = Action::Phase2a {
        ballot: 3,
        value: 0,
    };
    assert_eq!(sent, [only]);
}
