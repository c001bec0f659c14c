//! Answers the question "Which values can still be chosen?" for a moment of single-decree Paxos.
//!
//! The future may deliver or lose any message in flight, restart any process, heal any partition, and start new ballots,
//! also for a new value. A lost message stays lost. `plans` finds the answer without a search, and `future` plays it.

mod bands;
mod cannot_tell;
mod future;
mod plans;
mod wording;

use crate::base::{ProcessSet, Value, Vote};
use crate::protocol::AnyConfig;
use crate::simulation::Cluster;

pub use bands::{Band, bands};
pub use cannot_tell::{CannotTell, MAX_MESSAGES, MAX_PROCESSES};
pub use future::future;

use plans::Plans;

/// The values that can still be chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Possible {
    /// Any value, because these acceptors have not voted, and include a quorum.
    Any(ProcessSet),
    /// Only these values, sorted by their text. None is chosen yet.
    Only(Vec<Value>),
    /// Only the value of this vote, which is chosen.
    Chosen(Vote),
}

impl Possible {
    /// Returns the answer for a cluster as it is now.
    ///
    /// # Errors
    /// Says why the cluster has no answer.
    pub fn of(cluster: &Cluster) -> Result<Self, CannotTell> {
        check_scope(cluster)?;
        if let Some(vote) = cluster.chosen() {
            return Ok(Self::Chosen(vote));
        }
        let plans = Plans::of(cluster)?;
        if plans.free.is_some() {
            let acceptors = plans::acceptors(cluster);
            let fresh = acceptors.filter(|(_, stored)| stored.vote().is_none());
            return Ok(Self::Any(fresh.map(|(id, _)| id).collect()));
        }
        let values = plans.bound.into_iter().map(|(value, _)| value);
        Ok(Self::Only(by_text(cluster, values)))
    }

    /// Returns the values that have been proposed and can be chosen, sorted by their text.
    pub fn values(&self, cluster: &Cluster) -> Vec<Value> {
        match self {
            Self::Any(_) => {
                let proposed = (0..).map(Value).take(cluster.values().len());
                by_text(cluster, proposed)
            }
            Self::Only(values) => values.clone(),
            Self::Chosen(vote) => vec![vote.value],
        }
    }

    /// Returns whether a value that nobody has proposed yet can be chosen.
    pub fn is_any(&self) -> bool {
        matches!(self, Self::Any(_))
    }
}

fn by_text(cluster: &Cluster, values: impl Iterator<Item = Value>) -> Vec<Value> {
    let mut sorted = Vec::new();
    for value in values {
        let index = sorted.partition_point(|&other| cluster.text(other) <= cluster.text(value));
        sorted.insert(index, value);
    }
    sorted
}

/// Checks the assumptions of Paxos's safety proof, on which the answer rests.
fn check_scope(cluster: &Cluster) -> Result<(), CannotTell> {
    if !matches!(cluster.config(), AnyConfig::Single(_)) {
        return Err(CannotTell::OtherProtocol);
    }
    if cluster.mutations().rules().next().is_some() {
        return Err(CannotTell::ChangedRules);
    }
    if cluster.processes().count() > MAX_PROCESSES || cluster.count_under_way() > MAX_MESSAGES {
        return Err(CannotTell::TooMany);
    }
    if plans::proposers(cluster).next().is_none() || cluster.quorums().acceptors().is_empty() {
        return Err(CannotTell::Incomplete);
    }
    if !cluster.quorums().intersect() {
        return Err(CannotTell::DisjointQuorums);
    }
    // A lost vote violates no invariant until a promise fails to report it.
    let has_lost_vote = plans::acceptors(cluster).any(|(id, stored)| {
        let latest = stored.vote().map(|vote| vote.ballot);
        let mut tallies = cluster.votes_cast().iter();
        tallies.any(|tally| Some(tally.vote.ballot) > latest && tally.voted_by.contains(id))
    });
    if has_lost_vote || cluster.invariants().any(|(_, failure)| failure.is_some()) {
        return Err(CannotTell::LostState);
    }
    Ok(())
}
