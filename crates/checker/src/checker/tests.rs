//! Whole state spaces, state by state: both packings are one model, and its steps are what the
//! machines of `protocol` do.

mod machines;
mod monitor;
mod packings;
mod plain;
mod symmetry;

use crate::protocol::{Mutation, Mutations};

use super::model::Model;

fn breaking(mutations: &[Mutation], acceptors: u32, values: u32, ballots: u32) -> Model {
    Model {
        mutations: Mutations::of(mutations.iter().copied()),
        ..Model::new(acceptors, values, ballots)
    }
}

/// No rule, each rule, and any two of them.
fn up_to_two(mutations: &[Mutation]) -> Vec<Vec<Mutation>> {
    let mut sets = vec![Vec::new()];
    for (index, &one) in mutations.iter().enumerate() {
        sets.push(vec![one]);
        sets.extend(mutations[index + 1..].iter().map(|&two| vec![one, two]));
    }
    sets
}

/// The rules that leave acceptors what they are, so that the small states serve them.
const SMALL: [Mutation; 7] = [
    Mutation::OwnValueAlways,
    Mutation::LowestVote,
    Mutation::AnyVote,
    Mutation::PromiseHidesVote,
    Mutation::LearnerAddsBallots,
    Mutation::CountsMessages,
    Mutation::OneVoteLearns,
];
