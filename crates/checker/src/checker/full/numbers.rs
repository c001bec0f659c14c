//! Votes and ballots as the numbers that a packed state has for them, and what may stand for what.

use crate::base::{Ballot, ProcessId, Round, Value, Vote};
use crate::checker::model::Model;

/// What a promise reports, by number: no vote, or one.
pub(super) fn report(vote: Option<Vote>, values: u32) -> u32 {
    vote.map_or(0, |vote| 1 + index(vote.ballot) * values + vote.value.0)
}

pub(super) fn vote(report: u32, values: u32) -> Option<Vote> {
    let number = report.checked_sub(1)?;
    Some(Vote {
        ballot: ballot(number / values),
        value: Value(number % values),
    })
}

pub(super) fn ballot(index: u32) -> Ballot {
    Ballot {
        // The model only compares ballots. One proposer for all of them keeps their order that of
        // the rounds.
        round: Round(index + 1),
        proposer: ProcessId(0),
    }
}

pub(super) fn index(ballot: Ballot) -> u32 {
    ballot.round.0 - 1
}

/// The acceptors in groups of those that may forget as often.
#[cold]
pub(in crate::checker) fn alike(model: &Model) -> Vec<Vec<u32>> {
    let budget = |acceptor: u32| {
        let budgets = model.forgets.as_ref();
        budgets.map(|budgets| budgets[acceptor as usize])
    };
    let mut groups: Vec<Vec<u32>> = Vec::new();
    for acceptor in 0..model.acceptors {
        // Whoever may forget more often than another could do what that one cannot, so they are not
        // alike.
        let same = |group: &&mut Vec<u32>| budget(group[0]) == budget(acceptor);
        match groups.iter_mut().find(same) {
            Some(group) => group.push(acceptor),
            None => groups.push(vec![acceptor]),
        }
    }
    groups
}

/// All orders of so many values.
pub(in crate::checker) fn orders(values: u32) -> Vec<Vec<u32>> {
    let mut orders = vec![Vec::new()];
    for value in 0..values {
        let longer = orders.iter().flat_map(|order: &Vec<u32>| {
            // The next value at every place of every order of those before it.
            (0..=order.len()).map(move |place| {
                let mut order = order.clone();
                order.insert(place, value);
                order
            })
        });
        orders = longer.collect();
    }
    orders
}
