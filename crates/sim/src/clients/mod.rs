//! Checks whether the replies that the clients of a replicated log received are linearizable.
//!
//! # The problem
//!
//! Clients send `get`, `set`, `add` and `cas` commands to a replicated key-value [`Store`]. Each command is in progress
//! from its request until its reply, and the commands of different clients overlap. Such a history is *linearizable* if
//! all commands can be put in one order such that:
//!
//! 1. a command that got its reply before another was requested comes first, and
//! 2. executing the commands in that order on a single store gives the results that the clients received.
//!
//! A command without a reply may take effect at any time after its request, or never.
//!
//! For example, if `set x 1` has its reply, and a `get x` that starts afterward returns nothing, the history is not
//! linearizable. If the two commands overlap, the `get` may return either 1 or nothing.
//!
//! The verdict depends only on requests and replies, so it covers the whole system from outside. A stale read, a lost
//! update and a command that is executed twice all violate linearizability, but only if some client's reply reveals
//! them.
//!
//! # The search
//!
//! 1. Each command touches one key, so each key is checked separately.
//! 2. The order in which the replicas executed the commands is tried first. In a correct run it satisfies both
//!    conditions, which one pass verifies.
//! 3. Otherwise a depth-first search builds an order, one command at a time. A command may come next if no remaining
//!    command got its reply before this one was requested, and if its result matches its reply. The search remembers
//!    the states that it has visited.
//! 4. If no order exists, bisection finds the earliest reply that makes the history impossible: [`History::wrong`].
//!
//! # Limits
//!
//! In the worst case, the search is exponential in the number of concurrent commands, so it has a fixed budget. If that
//! runs out, the verdict is [`Linearizability::Unknown`]. A reply without a result ([`Answer::Done`]) constrains only
//! the order. A proposed text that is not a store command is ignored.
//!
//! # Sources
//!
//! Herlihy and Wing (1990) define linearizability. The search is that of Wing and Gong (1993), with the cache of
//! visited states from Lowe, *Testing for linearizability* (2017).

mod answer;
mod search;
mod verdict;

use std::sync::Arc;

use crate::base::{ProcessId, Value};
use crate::protocol::multi::{Request, Store};
use crate::simulation::Cluster;

pub use answer::Answer;
#[doc(hidden)]
pub use search::{Operation, check as check_operations};
pub use verdict::Linearizability;

/// The commands that clients sent and the replies that they received, in the order of their first requests.
///
/// Answered commands that were proposed directly to a server come last, with that server as their client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// Each command with its reply.
    pub commands: Vec<Asked>,
    /// The index in `commands` of the first reply that no order of the commands explains. If the search runs out of
    /// budget while narrowing that down, it may be a later reply. `None` means that no violation was found, which does
    /// not imply that there is none: [`History::checked`] gives the verdict.
    pub wrong: Option<usize>,
}

/// One command of a client, with its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    /// The client that sent the command.
    pub client: ProcessId,
    /// The text of the command.
    pub command: Arc<str>,
    /// The reply, if one has arrived.
    pub answer: Option<Answer>,
}

impl History {
    /// Returns the history of a cluster so far. It is empty if no command was sent or answered.
    pub fn of(cluster: &Cluster) -> Self {
        Self::checked(cluster).0
    }

    /// Returns the history and its verdict. Time and memory are bounded, however many commands overlap.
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
        for op in cluster.all_operations() {
            let command = cluster.text(op.command).clone();
            let request = Request::parse(&command);
            let answer = op.told.map(|told| {
                let result = cluster.result(told.by, op.command, told.after);
                result.map_or(Answer::Done, Answer::Number)
            });
            // With leases, the leader answers a read from its own state, so the read has no position in the log.
            // Executed commands have odd positions (see `ranks`), so give the read the even one after the last command
            // that its server had executed.
            let is_read = has_leases && matches!(request, Ok(Request::Get(_)));
            let read_at = op.told.filter(|_| is_read).map(|told| 2 * told.after);
            let rank = ranks[op.command.0 as usize].take();
            // A text that is not a store command has no effect and no result, so the check skips it.
            if let Ok(request) = request {
                // The search groups commands into *sessions*, whose commands never overlap. A server handles many
                // commands at once, so a command that was proposed directly to a server gets a session of its own.
                // `direct` is the logical time of such a proposal. It also counts if a client had the command queued
                // but had not yet sent it.
                let direct =
                    Some(cluster.issued_at(op.command)).filter(|at| (1..=op.asked).contains(at));
                // Count these sessions down from the top, to stay clear of the clients' session numbers.
                let direct_session = u32::MAX as usize - commands.len();
                operations.push(Operation {
                    session: direct.map_or_else(
                        || sessions.assign(op.client, op.told.is_some()),
                        |_| direct_session,
                    ),
                    request,
                    asked: direct.unwrap_or(op.asked),
                    answered: op.told.zip(answer).map(|(told, answer)| (told.at, answer)),
                    place: commands.len(),
                    rank: read_at.or(rank),
                });
            }
            commands.push(Asked {
                client: op.client,
                command,
                answer,
            });
        }
        // The remaining executed commands were proposed directly to a server and have no reply. Include them, because
        // clients see their effects.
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
        let (verdict, wrong) = search::check(&operations);
        (Self { commands, wrong }, verdict)
    }
}

/// Returns how many of the clients' commands have no reply, including those that are still queued.
pub fn unanswered(cluster: &Cluster) -> usize {
    let clients = cluster
        .processes()
        .filter_map(|(_, process)| process.node.multi()?.client.as_ref());
    // Skip each client's current command, which was already sent and is counted in `operations` below.
    let queued: usize = clients.map(|client| client.wanted().skip(1).count()).sum();
    queued
        + cluster
            .operations()
            .iter()
            .filter(|op| op.told.is_none())
            .count()
}

/// Returns the command that is chosen in each slot of the replicated log, up to the last chosen one; `None` in a gap.
pub fn chosen_log(cluster: &Cluster) -> Vec<Option<Arc<str>>> {
    let chosen = |slot| Some(cluster.text(cluster.chosen_in(slot)?.value).clone());
    let last = (1..=cluster.voted_slots()).rfind(|slot| cluster.chosen_in(*slot).is_some());
    (1..=last.unwrap_or(0)).map(chosen).collect()
}

/// Returns, for each replica, the commands that it has executed, in order.
fn logs(cluster: &Cluster) -> impl Iterator<Item = &[Value]> {
    cluster
        .processes()
        .filter_map(|(_, process)| Some(process.node.multi()?.replica.as_ref()?.done()))
}

/// Returns the commands that the most advanced replica has executed, in order.
#[doc(hidden)]
pub fn longest_log(cluster: &Cluster) -> &[Value] {
    logs(cluster)
        .max_by_key(|log| log.len())
        .unwrap_or_default()
}

/// Returns, for each value, the position at which a replica executed it. Replicas agree on this unless a rule of the
/// protocol is deliberately broken. Positions are odd, which leaves the even ones for reads between two commands.
fn ranks(cluster: &Cluster) -> Vec<Option<u32>> {
    let mut ranks = vec![None; cluster.values().len()];
    for log in logs(cluster) {
        for (rank, command) in (0..).zip(log) {
            ranks[command.0 as usize].get_or_insert(2 * rank + 1);
        }
    }
    ranks
}

/// Returns the `add` commands that had no effect on the most advanced replica because the sum was out of range.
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

/// Assigns clients' commands to sessions. After a command that got no reply, such as when its client crashed, the
/// client starts a new session. That command may still be executed, so it overlaps the later ones.
struct Sessions {
    /// For each process, the session of its latest command, if that command was answered.
    open: Vec<Option<usize>>,
    /// The number of sessions so far.
    count: usize,
}

impl Sessions {
    /// Returns the session of a client's next command.
    fn assign(&mut self, client: ProcessId, is_answered: bool) -> usize {
        let open = &mut self.open[usize::from(client.0)];
        let session = open.unwrap_or(self.count);
        self.count += usize::from(open.is_none());
        *open = is_answered.then_some(session);
        session
    }
}
