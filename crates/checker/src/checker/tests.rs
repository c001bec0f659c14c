//! Tests over whole state spaces: the two encodings of single-decree Paxos are the same model, and its steps are those
//! of the simulator's handlers.
//!
//! The *message encoding* of a state stores only which messages were sent, and the *full encoding* also stores each
//! acceptor's variables. A *mutation* is a switch that deliberately breaks one rule of the protocol, or replaces it
//! with a safe variant.

mod encodings;
mod handlers;
mod monitor;
mod symmetry;
mod unpacked;

use crate::protocol::Mutations;
use crate::protocol::rule::Rule;

use super::model::Model;

fn breaking(mutations: &[Rule], acceptors: u32, values: u32, ballots: u32) -> Model {
    Model {
        mutations: Mutations::of_rules(mutations.iter().copied()),
        ..Model::new(acceptors, values, ballots)
    }
}

/// Returns every subset of `mutations` with at most two members.
fn up_to_two(mutations: &[Rule]) -> Vec<Vec<Rule>> {
    let mut sets = vec![Vec::new()];
    for (index, &one) in mutations.iter().enumerate() {
        sets.push(vec![one]);
        sets.extend(mutations[index + 1..].iter().map(|&two| vec![one, two]));
    }
    sets
}

/// The mutations that the message encoding supports.
const MESSAGE_ENCODING_MUTATIONS: [Rule; 7] = [
    Rule::OwnValueAlways,
    Rule::LowestVote,
    Rule::AnyVote,
    Rule::PromiseHidesVote,
    Rule::LearnerAddsBallots,
    Rule::CountsMessages,
    Rule::OneVoteLearns,
];
