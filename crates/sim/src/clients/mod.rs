//! What the clients of a log were told, and whether it is linearizable: as if their commands had been carried out one
//! after the other, each between its question and its answer.
//!
//! It goes by what clients see, and so judges the whole of a log from outside: whatever breaks in it, clients notice
//! this or nothing.

mod answer;
mod order;
mod verdict;

use std::sync::Arc;

use crate::base::{ProcessId, Value};
use crate::protocol::multi::{Request, Store};
use crate::simulation::Cluster;

pub use answer::Answer;
#[doc(hidden)]
pub use order::{Operation, check as check_operations};
pub use verdict::Linearizability;

/// What clients asked for and were told, in the order in which they began to ask. The answered commands that were
/// proposed directly to a server follow, with that server as their client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// Each command with its answer.
    pub commands: Vec<Asked>,
    /// The first answer that no order of the commands explains, by its place. If the search runs out of budget while
    /// narrowing it down, this is a later answer. `None` means that no violation was found: [`History::checked`] says
    /// whether the history is linearizable.
    pub wrong: Option<usize>,
}

/// A command of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// Who.
    pub client: ProcessId,
    /// The command.
    pub command: Arc<str>,
    /// The answer, if it has one.
    pub answer: Option<Answer>,
}

impl History {
    /// That of a cluster up to now; empty if no command was sent or answered.
    pub fn of(cluster: &Cluster) -> Self {
        Self::checked(cluster).0
    }

    /// The history and its verdict. Time and memory are bounded, however many commands overlap.
    pub fn checked(cluster: &Cluster) -> (Self, Linearizability) {
        if cluster.all_operations().next().is_none() {
            return (Self::default(), Linearizability::Unchecked);
        }
        let (mut ranks, has_leases) = (ranks(cluster), cluster.extensions().lease.is_some());
        let processes = cluster
            .processes()
            .last()
            .map_or(0, |(id, _)| usize::from(id.0) + 1);
        let mut sessions = Sessions {
            open: vec![None; processes],
            count: 0,
        };
        let (mut commands, mut operations) = (Vec::new(), Vec::new());
        for its in cluster.all_operations() {
            let command = cluster.text(its.command).clone();
            let request = Request::parse(&command);
            let answer = its.told.map(|told| {
                let result = cluster.result(told.by, its.command, told.after);
                result.map_or(Answer::Done, Answer::Number)
            });
            // A leaseholder's read has no slot. It sees the state of its server at the time of the reply.
            let is_read = has_leases && matches!(request, Ok(Request::Get(_)));
            let read_at = its.told.filter(|_| is_read).map(|told| 2 * told.after);
            let rank = ranks[its.command.0 as usize].take();
            // What is no command does nothing, and is told nothing.
            if let Ok(request) = request {
                // A server takes many commands at once, so each of those is a session of its own. That includes a
                // command that was still queued at its client.
                let direct =
                    Some(cluster.issued_at(its.command)).filter(|at| (1..=its.asked).contains(at));
                let own_session = u32::MAX as usize - commands.len();
                operations.push(Operation {
                    session: direct.map_or_else(
                        || sessions.of(its.client, its.told.is_some()),
                        |_| own_session,
                    ),
                    request,
                    asked: direct.unwrap_or(its.asked),
                    answered: its.told.zip(answer).map(|(told, answer)| (told.at, answer)),
                    place: commands.len(),
                    rank: read_at.or(rank),
                });
            }
            commands.push(Asked {
                client: its.client,
                command,
                answer,
            });
        }
        // The remaining commands were proposed directly to a server and have no answer. Clients see their effects.
        for (command, rank) in (0..).map(Value).zip(ranks) {
            if rank.is_some()
                && let Ok(request) = Request::parse(cluster.text(command))
            {
                operations.push(Operation {
                    session: sessions.count + command.0 as usize,
                    request,
                    asked: cluster.issued_at(command),
                    answered: None,
                    place: commands.len(),
                    rank,
                });
            }
        }
        let (verdict, wrong) = order::check(&operations);
        (Self { commands, wrong }, verdict)
    }
}

/// Returns how many of the clients' commands have no reply, including those that are still queued.
pub fn unanswered(cluster: &Cluster) -> usize {
    let clients = cluster
        .processes()
        .filter_map(|(_, process)| process.node.multi()?.client.as_ref());
    let queued: usize = clients.map(|client| client.wanted().skip(1).count()).sum();
    queued
        + cluster
            .operations()
            .iter()
            .filter(|its| its.told.is_none())
            .count()
}

/// Returns the command that is chosen in each slot, up to the last chosen one; `None` in a gap.
pub fn chosen_log(cluster: &Cluster) -> Vec<Option<Arc<str>>> {
    let chosen = |slot| Some(cluster.text(cluster.chosen_in(slot)?.value).clone());
    let last = (1..=cluster.voted_slots()).rfind(|slot| cluster.chosen_in(*slot).is_some());
    (1..=last.unwrap_or(0)).map(chosen).collect()
}

/// The commands that each replica has executed, in order.
fn logs(cluster: &Cluster) -> impl Iterator<Item = &[Value]> {
    cluster
        .processes()
        .filter_map(|(_, process)| Some(process.node.multi()?.replica.as_ref()?.done()))
}

/// The commands that the most advanced replica has executed, in order.
#[doc(hidden)]
pub fn longest_log(cluster: &Cluster) -> &[Value] {
    logs(cluster)
        .max_by_key(|log| log.len())
        .unwrap_or_default()
}

/// For each value, the position at which a replica executed it. Replicas agree on this unless a rule is broken.
/// Positions are odd, which leaves the even ones for reads between two commands.
fn ranks(cluster: &Cluster) -> Vec<Option<u32>> {
    let mut ranks = vec![None; cluster.values().len()];
    for log in logs(cluster) {
        for (rank, command) in (0..).zip(log) {
            ranks[command.0 as usize].get_or_insert(2 * rank + 1);
        }
    }
    ranks
}

/// The `add` commands that had no effect on the most advanced replica because the sum was out of range.
pub fn overflows(cluster: &Cluster) -> Vec<Arc<str>> {
    let (mut store, mut overflows) = (Store::default(), Vec::new());
    for command in longest_log(cluster) {
        let text = cluster.text(*command);
        if let Ok(request) = Request::parse(text) {
            if store.overflows(&request) {
                overflows.push(text.clone());
            }
            store.apply(&request);
        }
    }
    overflows
}

/// Of each client the session that it is in: one that has crashed begins another, for its last command may still be
/// carried out.
struct Sessions {
    /// By process: the session in which its latest command was answered.
    open: Vec<Option<usize>>,
    count: usize,
}

impl Sessions {
    fn of(&mut self, client: ProcessId, is_answered: bool) -> usize {
        let open = &mut self.open[usize::from(client.0)];
        let session = open.unwrap_or(self.count);
        self.count += usize::from(open.is_none());
        *open = is_answered.then_some(session);
        session
    }
}
