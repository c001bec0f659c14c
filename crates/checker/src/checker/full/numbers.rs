//! Converts ballots and votes to and from their numbers in the full state encoding, and lists the groups of acceptors
//! and permutations of values that symmetry reduction uses.
//!
//! The *full encoding* packs every variable of single-decree Paxos into one integer, with one *block* of bits per
//! acceptor. *Symmetry reduction* treats states that differ only in the names of acceptors or values as one *canonical*
//! state.

use crate::base::{Ballot, ProcessId, Round, Value, Vote};
use crate::checker::model::Model;

/// Encodes the vote that a promise reports as a number: 0 for no vote, and from 1 on the votes in order of ballot and
/// then value.
pub(super) fn report(vote: Option<Vote>, values: u32) -> u32 {
    vote.map_or(0, |vote| 1 + index(vote.ballot) * values + vote.value.0)
}

/// Decodes the result of [`report`].
pub(super) fn vote(report: u32, values: u32) -> Option<Vote> {
    let number = report.checked_sub(1)?;
    Some(Vote {
        ballot: ballot(number / values),
        value: Value(number % values),
    })
}

/// Returns the simulator's ballot for a ballot of the model, which is numbered from 0.
pub(super) fn ballot(index: u32) -> Ballot {
    Ballot {
        // The model only compares ballots. Giving them all the same proposer orders them by round.
        round: Round(index + 1),
        proposer: ProcessId(0),
    }
}

/// Returns the model's number for a result of [`ballot`].
pub(super) fn index(ballot: Ballot) -> u32 {
    ballot.round.0 - 1
}

/// Groups the acceptors by how often each may lose its stored state (`Model::forgets`). Those in one group are
/// interchangeable.
#[cold]
pub(in crate::checker) fn acceptor_groups(model: &Model) -> Vec<Vec<u32>> {
    let budget = |acceptor: u32| {
        let budgets = model.forgets.as_ref();
        budgets.map(|budgets| budgets[acceptor as usize])
    };
    let mut groups: Vec<Vec<u32>> = Vec::new();
    for acceptor in 0..model.acceptors {
        // An acceptor with a higher limit can take steps that another cannot, so the two are not symmetric.
        let same = |group: &&mut Vec<u32>| budget(group[0]) == budget(acceptor);
        match groups.iter_mut().find(same) {
            Some(group) => group.push(acceptor),
            None => groups.push(vec![acceptor]),
        }
    }
    groups
}

/// Returns all permutations of `0..values`.
pub(in crate::checker) fn permutations(values: u32) -> Vec<Vec<u32>> {
    let mut permutations = vec![Vec::new()];
    for value in 0..values {
        let longer = permutations.iter().flat_map(|order: &Vec<u32>| {
            // Insert the next value at every position of every permutation of the previous values.
            (0..=order.len()).map(move |place| {
                let mut order = order.clone();
                order.insert(place, value);
                order
            })
        });
        permutations = longer.collect();
    }
    permutations
}
