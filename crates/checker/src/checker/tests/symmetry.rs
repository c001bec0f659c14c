//! Tests symmetry reduction: all states that differ only in the names of acceptors and values have the same canonical
//! state, which is one of them.
//!
//! The *message encoding* of a state stores only which messages were sent, and the *full encoding* also stores each
//! acceptor's variables. In the full encoding, each acceptor has one *block* of bits.

use rand_core::Rng as _;
use rand_pcg::Pcg32;

use super::breaking;
use crate::checker::action::Action;
use crate::checker::full::{Full, permutations};
use crate::checker::key::Wide;
use crate::checker::messages::Messages;
use crate::checker::model::{Model, Symmetry};
use crate::checker::space::Space;
use crate::protocol::rule::Rule;

/// Returns an action with its acceptor and value renamed. `Suggest` and `Vote` belong to the protocol without ballots,
/// which no test here uses, and keep their values.
fn renamed(action: Action, acceptors: &[u32], values: &[u32]) -> Action {
    let who = |acceptor: u32| acceptors[acceptor as usize];
    let what = |value: u32| values[value as usize];
    match action {
        Action::Phase1a { .. } | Action::Suggest { .. } => action,
        Action::Phase1b { acceptor, ballot } => Action::Phase1b {
            acceptor: who(acceptor),
            ballot,
        },
        Action::Phase2a { ballot, value } => Action::Phase2a {
            ballot,
            value: what(value),
        },
        Action::Phase2b {
            acceptor,
            ballot,
            value,
        } => Action::Phase2b {
            acceptor: who(acceptor),
            ballot,
            value: what(value),
        },
        Action::Vote {
            acceptor,
            proposal,
            value,
        } => Action::Vote {
            acceptor: who(acceptor),
            proposal,
            value,
        },
        Action::Forget { acceptor, lost } => Action::Forget {
            acceptor: who(acceptor),
            lost,
        },
    }
}

/// Takes `walks` random walks. Replays each in lockstep under every renaming, and asserts that the renamed states have
/// the same canonical state.
fn assert_one_canonical_state<S: Space<Key: std::fmt::Debug, Action = Action>>(
    space: &S,
    model: &Model,
    walks: u64,
) {
    assert!(space.is_symmetric());
    let names = |symmetric: bool, count: u32| match symmetric {
        true => permutations(count),
        false => vec![(0..count).collect()],
    };
    let acceptors = names(model.symmetry.acceptors, model.acceptors);
    let values = &names(model.symmetry.values, model.values);
    let pairs = |who| values.iter().map(move |what| (who, what));
    let named: Vec<_> = acceptors.iter().flat_map(pairs).collect();
    let is_identity = |names: &[u32]| names.is_sorted();
    let identity = named
        .iter()
        .position(|(who, what)| is_identity(who) && is_identity(what))
        .expect("one of the orders changes nothing");
    for walk in 0..walks {
        let mut dice = Pcg32::new(walk, 1);
        let mut states = vec![S::Key::default(); named.len()];
        for _ in 0..60 {
            let mut actions = vec![];
            space.steps(states[identity], |action, _, _| actions.push(action));
            if actions.is_empty() {
                break;
            }
            let action = actions[dice.next_u32() as usize % actions.len()];
            for (state, (who, what)) in states.iter_mut().zip(&named) {
                let action = renamed(action, who, what);
                *state = after(space, *state, action);
            }
            let form = space.canonical(states[identity]);
            assert!(states.contains(&form), "{form:?} after {action:?}");
            for &state in &states {
                assert_eq!(space.canonical(state), form, "{state:?} after {action:?}");
            }
        }
    }
}

fn after<S: Space<Key: std::fmt::Debug, Action = Action>>(
    space: &S,
    state: S::Key,
    wanted: Action,
) -> S::Key {
    let mut found = None;
    space.steps(state, |action, next, _| {
        if action == wanted {
            found = Some(next);
        }
    });
    found.unwrap_or_else(|| panic!("{wanted:?} cannot be done in {state:?}"))
}

fn symmetric(name: &str, model: Model) -> Model {
    Model {
        symmetry: Symmetry::named(name).expect("a symmetry"),
        ..model
    }
}

#[test]
fn renamed_full_states_have_one_canonical_state() {
    for name in ["acceptors", "values", "both"] {
        for mutations in [&[][..], &[Rule::AcceptKeepsPromise, Rule::Amnesia]] {
            let model = symmetric(name, breaking(mutations, 3, 3, 3));
            assert_one_canonical_state(&Full::<Wide>::new(&model).unwrap(), &model, 5);
        }
    }
}

#[test]
fn blocks_of_more_than_a_word_are_sorted_as_a_whole() {
    let model = symmetric("both", Model::new(3, 3, 6));
    assert_one_canonical_state(&Full::<Wide>::new(&model).unwrap(), &model, 5);
}

#[test]
fn renamed_message_states_have_one_canonical_state() {
    for name in ["acceptors", "values", "both"] {
        let model = symmetric(name, Model::new(3, 3, 3));
        assert_one_canonical_state(&Messages::<u128>::new(&model).unwrap(), &model, 5);
        let model = symmetric(name, breaking(&[Rule::AnyVote], 4, 2, 3));
        assert_one_canonical_state(&Messages::<u128>::new(&model).unwrap(), &model, 5);
    }
}
