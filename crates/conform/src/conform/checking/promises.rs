//! The proposer's rule for picking a value, Lamport's `Phase2a`: a set of promises allows a value if some quorum among
//! them reports no vote, or reports its highest vote for that value.

use crate::base::{Ballot, ProcessId, ProcessSet, Quorum, Value, Vote};

/// A promise, as far as it concerns one slot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Promise {
    pub by: ProcessId,
    /// The index of the promise's step in the trace.
    pub entry: u32,
    /// The vote that the promise reports.
    pub vote: Option<Vote>,
}

/// The reason why a set of promises does not allow a value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Obstacle {
    /// The promises are not a quorum.
    TooFew { have: u16, need: u16 },
    /// Every quorum among the promises requires another value. This promise reports the highest vote.
    Bound(Promise, Vote),
}

/// Returns the ballot of the highest reported vote for this value.
fn ceiling(promises: &[Promise], value: Value) -> Option<Ballot> {
    let votes = promises.iter().filter_map(|promise| promise.vote);
    votes
        .filter(|vote| vote.value == value)
        .map(|vote| vote.ballot)
        .max()
}

/// Returns the promises that report no vote, or a vote in this ballot or a lower one.
fn up_to(promises: &[Promise], ballot: Option<Ballot>) -> impl Iterator<Item = &Promise> {
    promises
        .iter()
        .filter(move |promise| promise.vote.map(|vote| vote.ballot) <= ballot)
}

/// Checks that some quorum of these promises reports no vote, or that its highest reported vote is for this value.
pub fn allows(promises: &[Promise], value: Value, quorum: &Quorum) -> Result<(), Obstacle> {
    // Leave out the promises that report a higher vote than any for this value. The rest must still be a quorum.
    if quorum.is_filled_by(
        &up_to(promises, ceiling(promises, value))
            .map(|promise| promise.by)
            .collect(),
    ) {
        return Ok(());
    }
    let (have, need) = quorum.count(&promises.iter().map(|promise| promise.by).collect());
    let votes = promises
        .iter()
        .filter_map(|promise| Some((*promise, promise.vote?)));
    match votes.max_by_key(|(_, vote)| vote.ballot) {
        Some((promise, vote)) if have >= need => Err(Obstacle::Bound(promise, vote)),
        _ => Err(Obstacle::TooFew { have, need }),
    }
}

/// Returns the acceptors that a proposer must hear from, in order, to send this value. The list is empty if there are
/// too few promises.
pub fn leading_to(promises: &[Promise], value: Value, quorum: &Quorum) -> Vec<ProcessId> {
    let is_binding = |promise: &&Promise| promise.vote.is_some_and(|vote| vote.value == value);
    let ceiling = ceiling(promises, value);
    let binding = promises
        .iter()
        .filter(is_binding)
        .find(|promise| promise.vote.map(|vote| vote.ballot) == ceiling);
    // Prefer a quorum that reports no vote, and then one whose highest vote is for the value.
    let free = until_filled(&mut up_to(promises, None), quorum);
    let bound = || {
        until_filled(
            &mut binding.into_iter().chain(up_to(promises, ceiling)),
            quorum,
        )
    };
    // If no quorum allows the value, the proposer has broken the rule. List every acceptor that has promised in that
    // case.
    let broken = || {
        until_filled(&mut promises.iter(), quorum)
            .map(|_| promises.iter().map(|promise| promise.by).collect())
    };
    free.or_else(bound).or_else(broken).unwrap_or_default()
}

/// Returns the acceptors of the first promises that form a quorum, or `None` if there are too few.
fn until_filled(
    promises: &mut dyn Iterator<Item = &Promise>,
    quorum: &Quorum,
) -> Option<Vec<ProcessId>> {
    let (mut some, mut order) = (ProcessSet::new(), Vec::new());
    while !quorum.is_filled_by(&some) {
        let by = promises.next()?.by;
        order.extend(some.insert(by).then_some(by));
    }
    Some(order)
}
