//! How many bytes a history takes: an estimate from what it holds, on the high side, for nothing
//! can ask the allocator in a browser.

use crate::base::{Ballot, ProcessId, Roles};
use crate::protocol::{Kind, Protocol, Tally};
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Process};

/// What an allocator takes for itself, and loses by rounding up.
const ALLOCATION: usize = 24;

/// What is counted for each pair of processes that talk: how many messages of each kind.
const PAIR: usize = size_of::<u32>() * Kind::ALL.len();
/// What the monitor and the links remember of each process.
const WATCHED: usize = 64;

/// What the monitor remembers of an `Accept` that may yet be voted for, in its set and its list; of a slot it is as
/// much, for its votes, and again once it is executed.
const REMEMBERED: usize = 96;

/// The heap part of a set of processes.
fn set(processes: usize) -> usize {
    processes.div_ceil(64) * 8 + ALLOCATION
}

/// A command of a script, which all states of a run share.
pub(super) const SCHEDULED: usize = size_of::<Command>() + 16;

/// A cluster, without its script.
pub(super) fn of_cluster<P: Protocol>(cluster: &Cluster<P>) -> usize {
    let count = cluster.processes().count();
    let tally = size_of::<Tally>() + set(count);
    let tallies: usize = cluster
        .processes()
        .filter_map(|(_, process)| P::learner(&process.node))
        .map(|learner| {
            let outside = learner.tallies().iter();
            let outside: usize = outside.map(|tally| tally.elsewhere.len()).sum();
            // An entry takes less than a tally does.
            learner.tallies().len() + outside
        })
        .sum();
    // The observer counts votes as a learner does.
    let tallies = tallies + cluster.votes_cast().len();
    let messages = cluster.count_under_way();
    // A place in the queue of what is to come: key and content, in tree nodes that are two thirds full or better.
    let queued = (size_of::<Envelope<P::Message>>() + 32) * 3 / 2;
    let has = |wanted: fn(Roles) -> bool| {
        let all = cluster.processes();
        all.filter(|(id, _)| wanted(cluster.roles(*id))).count()
    };
    // Acceptors talk to the others, who talk to acceptors: of each pair each counts what it has sent.
    let pairs = 2 * has(|its| its.acceptor) * has(|its| its.proposer || its.learner);
    let nodes = cluster.processes().map(|(_, process)| &process.node);
    let logs: usize = nodes.map(P::heap_bytes).sum();
    // Each proposer has two sets, and a link another; a list can have grown to twice of what it needs.
    size_of::<Cluster<P>>()
        + count * (size_of::<Process<P>>() + ALLOCATION + 3 * set(count) + WATCHED)
        + tallies * tally
        + logs
        + cluster.watched() * REMEMBERED
        + (messages * if cluster.names_messages() { 3 } else { 1 } + cluster.waiting().len())
            * queued
        + pairs * PAIR
}

/// What an event points to, beside its own bytes.
pub(super) fn beside_event<P: Protocol>(event: &Event<P>, processes: usize) -> usize {
    match &event.fact {
        Fact::Step { step, .. } => {
            let summary = P::summary(step);
            summary.quorum.map_or(0, |_| set(processes)) + of_list(summary.elsewhere)
        }
        Fact::Chosen { .. } => set(processes),
        Fact::Refused { command, .. }
        | Fact::Waits { command }
        | Fact::Cancelled { command, .. } => of_command(command),
        Fact::Partitioned { groups } => of_groups(groups),
        _ => 0,
    }
}

/// What a command points to.
pub(super) fn of_command(command: &Command) -> usize {
    match command {
        Command::Propose { value, .. } => value.len() + ALLOCATION,
        Command::Partition { groups } => of_groups(groups),
        _ => 0,
    }
}

fn of_list(list: &[(ProcessId, Ballot)]) -> usize {
    match list {
        // An empty one is not allocated.
        [] => 0,
        _ => size_of_val(list) + ALLOCATION,
    }
}

fn of_groups(groups: &[Vec<ProcessId>]) -> usize {
    let each = size_of::<Vec<ProcessId>>() + ALLOCATION;
    let groups = groups.iter().map(|group| size_of_val(&group[..]) + each);
    groups.sum::<usize>() + ALLOCATION
}
