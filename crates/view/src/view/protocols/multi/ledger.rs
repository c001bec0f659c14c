//! Tracks the clients' operations and the replicas' key-value stores in a Multi-Paxos run, event by event.

use std::ops::Range;

use crate::base::{ProcessId, Value};
use crate::clients::{Answer, History, Linearizability};
use crate::history::Run;
use crate::protocol::multi::{
    self, ClientStep, LeaderStep, LeaseStep, ReplicaStep, Request, Step, Store,
};
use crate::protocol::{AnyStep, Protocol};
use crate::simulation::{Cluster, Event, Fact, Millis};
use crate::view::event_reader::EventReader;

/// One command of a client, from its first request to its reply.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Operation {
    /// The client that sent it.
    pub client: ProcessId,
    /// The command.
    pub command: Value,
    /// The time at which the client first sent it.
    pub asked: Millis,
    /// The time at which the client last sent it. Every earlier attempt timed out.
    pub last_asked: Millis,
    /// The time at which the client received a reply or crashed, or `None` while it waits.
    pub ended: Option<Millis>,
    /// The reply. An operation that ended without one has failed, and may or may not take effect.
    pub answer: Option<Answer>,
}

impl Operation {
    /// Creates an operation that has just been sent.
    #[doc(hidden)]
    pub fn new(client: ProcessId, command: Value, asked: Millis) -> Self {
        Self {
            client,
            command,
            asked,
            last_asked: asked,
            ended: None,
            answer: None,
        }
    }
}

/// The operations of all clients and the state of all replicas, at the position of a run that the user sees.
#[derive(Clone, Debug)]
pub struct Ledger {
    reader: EventReader,
    stores: Vec<Store>,
    /// For each command, indexed by value: the time at which a server first handled it, and its index in `operations`.
    commands: Vec<(Option<Millis>, Option<usize>)>,
    /// The operations, in the order of their first requests. A command that was proposed directly to a server is added
    /// when it is answered, with that server as its client.
    pub operations: Vec<Operation>,
    /// The commands that had no effect because a sum was out of range.
    pub overflows: Vec<Value>,
    /// Whether the replies are linearizable.
    pub verdict: Linearizability,
    /// Whether any reply says only "done", which the verdict cannot check.
    pub has_bare_replies: bool,
    /// If the replies are not linearizable: the index in `operations` of the first reply that no order explains,
    /// followed by the indices of the operations that it conflicts with.
    pub conflict: Vec<usize>,
}

impl Default for Ledger {
    fn default() -> Self {
        Self {
            reader: EventReader::default(),
            stores: Vec::new(),
            commands: Vec::new(),
            operations: Vec::new(),
            overflows: Vec::new(),
            verdict: Linearizability::Unchecked,
            has_bare_replies: false,
            conflict: Vec::new(),
        }
    }
}

impl Ledger {
    /// Updates the ledger to the run's current position. If the run has only moved forward, this reads just the new
    /// events. Otherwise it starts over.
    pub fn update(&mut self, run: &Run) {
        let ((starts_over, events), cluster) = (self.reader.read(run), run.cluster());
        if starts_over {
            *self = Self {
                reader: self.reader.clone(),
                ..Self::default()
            };
        }
        self.stores
            .resize_with(run.scenario().setup.processes.len(), Store::default);
        self.commands.resize(cluster.values().len(), (None, None));
        let mut has_replies = false;
        for event in events.iter() {
            has_replies |= self.record(event, cluster);
        }
        // Only a reply can change the verdict.
        if has_replies {
            let (history, verdict) = History::checked(cluster);
            let all: Vec<_> = cluster.all_operations().collect();
            for (its, asked) in all.iter().zip(&history.commands) {
                if let Some(place) = self.commands[its.command.0 as usize].1 {
                    self.operations[place].answer = asked.answer;
                }
                self.has_bare_replies |= asked.answer == Some(Answer::Done);
            }
            self.verdict = verdict;
            let conflict = history
                .wrong
                .into_iter()
                .flat_map(|wrong| conflict(cluster, &all, wrong));
            self.conflict = conflict
                .filter_map(|index| self.commands[all[index].command.0 as usize].1)
                .collect();
        }
    }

    fn add(&mut self, client: ProcessId, command: Value, asked: Millis, ended: Option<Millis>) {
        self.commands[command.0 as usize].1 = Some(self.operations.len());
        self.operations.push(Operation {
            ended,
            ..Operation::new(client, command, asked)
        });
    }

    /// Records a server's answer. Returns whether it is the first answer to a command that was proposed directly to a
    /// server.
    fn record_answer(&mut self, command: Value, at: Millis, cluster: &Cluster) -> bool {
        let (asked, None) = self.commands[command.0 as usize] else {
            return false;
        };
        // `all_operations` lists the clients' operations first, and then the direct ones.
        let direct = cluster
            .all_operations()
            .skip(cluster.operations().len())
            .find(|its| its.command == command);
        direct
            .map(|its| self.add(its.client, command, asked.unwrap_or(at), Some(at)))
            .is_some()
    }

    /// Returns the keys and values of a replica's store.
    pub fn numbers(&self, id: ProcessId) -> impl Iterator<Item = (&str, i64)> {
        self.stores
            .get(usize::from(id.0))
            .into_iter()
            .flat_map(Store::all)
    }

    /// Records an event, and returns whether it completes an operation with a reply.
    fn record(&mut self, Event { at, fact }: &Event, cluster: &Cluster) -> bool {
        let (process, step) = match fact {
            Fact::Step {
                process,
                step: AnyStep::Multi(step),
            } => (*process, Some(step)),
            Fact::Crashed { process, .. } if cluster.roles(*process).client => (*process, None),
            _ => return false,
        };
        match step {
            Some(&Step::Replica(ReplicaStep::Executed { command, .. })) => {
                if let Ok(request) = Request::parse(cluster.text(command)) {
                    let store = &mut self.stores[usize::from(process.0)];
                    if store.overflows(&request) && !self.overflows.contains(&command) {
                        self.overflows.push(command);
                    }
                    store.apply(&request);
                }
            }
            Some(&Step::Client(ClientStep::Asked {
                command,
                again: false,
                ..
            })) => self.add(process, command, *at, None),
            Some(
                &(Step::Leader(LeaderStep::Answered { command, .. })
                | Step::Lease(LeaseStep::Read { command, .. })),
            ) => {
                return self.record_answer(command, *at, cluster);
            }
            Some(&Step::Leader(
                LeaderStep::Began {
                    command: Some(command),
                    ..
                }
                | LeaderStep::Queued { command, .. }
                | LeaderStep::Asked { value: command, .. }
                | LeaderStep::PassedOn { command, .. },
            )) => {
                self.commands[command.0 as usize].0.get_or_insert(*at);
            }
            Some(Step::Client(ClientStep::Asked { .. })) => {
                self.pending(process)
                    .into_iter()
                    .for_each(|its| its.last_asked = *at);
            }
            // The client has received a reply, or it has crashed (`None`).
            Some(Step::Client(ClientStep::Told { .. })) | None => {
                self.pending(process)
                    .into_iter()
                    .for_each(|its| its.ended = Some(*at));
                return step.is_some();
            }
            Some(_) => {}
        }
        false
    }

    fn pending(&mut self, client: ProcessId) -> Option<&mut Operation> {
        let latest = self.operations.iter_mut().rfind(|its| its.client == client);
        latest.filter(|its| its.ended.is_none())
    }
}

/// Like [`conflicting`], for the operations of built-in Multi-Paxos.
fn conflict(cluster: &Cluster, all: &[&multi::Operation], wrong: usize) -> Vec<usize> {
    let span = |it: &&multi::Operation| {
        let end = it.told.map_or(u32::MAX, |told| told.at);
        (Request::parse(cluster.text(it.command)).ok(), it.asked..end)
    };
    conflicting(&Vec::from_iter(all.iter().map(span)), wrong)
}

/// Returns the index of a wrong reply, followed by the indices of the operations that constrain its result: the last
/// operation on its key that ended before it began, and the writes to that key that overlap it. Each entry of `all` is
/// a request with the logical times of its start and its reply.
#[doc(hidden)]
pub fn conflicting(all: &[(Option<Request>, Range<u32>)], wrong: usize) -> Vec<usize> {
    let key = |index: usize| all[index].0.as_ref().map(Request::key);
    let end = |index: usize| all[index].1.end;
    let others = (0..all.len()).filter(|&index| {
        index != wrong && all[index].1.start < end(wrong) && key(index) == key(wrong)
    });
    let (before, mut overlapping): (Vec<_>, Vec<_>) =
        others.partition(|&index| end(index) < all[wrong].1.start);
    overlapping.retain(|&index| !matches!(all[index].0, Some(Request::Get(_))));
    let last = before.into_iter().max_by_key(|&index| end(index));
    [wrong].into_iter().chain(last).chain(overlapping).collect()
}

/// Returns the range of milliseconds that the timeline of the clients' operations shows. The range advances in jumps,
/// so that the timeline does not scroll continuously.
pub fn window(run: &Run) -> Range<u64> {
    window_of(run)
}

/// Like [`window`], for any protocol.
#[doc(hidden)]
pub fn window_of<P: Protocol + 'static>(run: &Run<P>) -> Range<u64> {
    let (timeout, until) = (run.scenario().setup.retry.timeout, run.scenario().until);
    // `step` is the size of a jump, and the window is four of them wide. In manual delivery (`is_in_hand`), time counts
    // the user's actions.
    let step = match run.cluster().is_in_hand() {
        true => 20,
        // A counterexample about leases has a timeout that is longer than the whole run, so scale by the run's length
        // instead.
        false if timeout > until && run.scenario().setup.extensions.lease.is_some() => {
            until.0 / 4 + 1
        }
        false => 2 * timeout.0.max(50),
    };
    let end = (run.cluster().now().0 / step + 1).max(4) * step;
    end - 4 * step..end
}
