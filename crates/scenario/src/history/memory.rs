//! Estimates the memory that clusters, events and commands use, because a browser offers no way to ask the allocator.
//! All sizes are in bytes, and are meant to err on the high side.

use crate::base::{Ballot, ProcessId, Roles};
use crate::protocol::{Kind, Protocol, Tally};
use crate::simulation::{Cluster, Command, Envelope, Event, Fact, Process};

/// The allocator's overhead per allocation, including rounding.
const ALLOCATION: usize = 24;

/// The size of the message counters of one sender and receiver: one counter for each message kind.
const PAIR: usize = size_of::<u32>() * Kind::ALL.len();
/// The size of the state that the invariant monitor and the network links store per process.
const MONITOR_PER_PROCESS: usize = 64;

/// The size of one entry of the invariant monitor. The monitor stores an entry per `Accept` that may still get votes,
/// per slot that has votes, and per executed slot.
const MONITOR_ENTRY: usize = 96;

/// Returns the heap size of a set of processes, which has one bit per process in 64-bit words.
fn set(processes: usize) -> usize {
    processes.div_ceil(64) * 8 + ALLOCATION
}

/// The size of one command of the script, which all states of a run share.
pub(super) const SCRIPT_ENTRY: usize = size_of::<Command>() + 16;

/// Returns the size of a cluster, without its script.
pub(super) fn of_cluster<P: Protocol>(cluster: &Cluster<P>) -> usize {
    let count = cluster.processes().count();
    let tally = size_of::<Tally>() + set(count);
    let tallies: usize = cluster
        .processes()
        .filter_map(|(_, process)| P::learner(&process.node))
        .map(|learner| {
            let other_ballots = learner.tallies().iter();
            let other_ballots: usize = other_ballots.map(|tally| tally.elsewhere.len()).sum();
            // `elsewhere` lists the voters whose vote was in another ballot. Such an entry is smaller than a tally, so
            // counting it as a tally errs on the high side.
            learner.tallies().len() + other_ballots
        })
        .sum();
    // The observer that decides what is chosen stores tallies too.
    let tallies = tallies + cluster.votes_cast().len();
    let messages = cluster.count_under_way();
    // One entry of the simulator's queue: a key and a message, in tree nodes that are at least two thirds full.
    let queued = (size_of::<Envelope<P::Message>>() + 32) * 3 / 2;
    let count_with = |wanted: fn(Roles) -> bool| {
        let all = cluster.processes();
        all.filter(|(id, _)| wanted(cluster.roles(*id))).count()
    };
    // Acceptors exchange messages with proposers and learners, and each direction has its own counters.
    let pairs = 2 * count_with(|its| its.acceptor) * count_with(|its| its.proposer || its.learner);
    let nodes = cluster.processes().map(|(_, process)| &process.node);
    let logs: usize = nodes.map(P::heap_bytes).sum();
    // The three sets per process are two for a proposer and one for its network links. If the cluster has a lookup
    // index of its messages, each message counts three times.
    size_of::<Cluster<P>>()
        + count * (size_of::<Process<P>>() + ALLOCATION + 3 * set(count) + MONITOR_PER_PROCESS)
        + tallies * tally
        + logs
        + cluster.watched() * MONITOR_ENTRY
        + (messages * if cluster.has_message_index() { 3 } else { 1 } + cluster.waiting().len())
            * queued
        + pairs * PAIR
}

/// Returns the heap size of an event.
pub(super) fn of_event<P: Protocol>(event: &Event<P>, processes: usize) -> usize {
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

/// Returns the heap size of a command.
pub(super) fn of_command(command: &Command) -> usize {
    match command {
        Command::Propose { value, .. } => value.len() + ALLOCATION,
        Command::Partition { groups } => of_groups(groups),
        _ => 0,
    }
}

fn of_list(list: &[(ProcessId, Ballot)]) -> usize {
    match list {
        // An empty list does not allocate.
        [] => 0,
        _ => size_of_val(list) + ALLOCATION,
    }
}

fn of_groups(groups: &[Vec<ProcessId>]) -> usize {
    let each = size_of::<Vec<ProcessId>>() + ALLOCATION;
    let groups = groups.iter().map(|group| size_of_val(&group[..]) + each);
    groups.sum::<usize>() + ALLOCATION
}
