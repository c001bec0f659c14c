//! Writes a counterexample as a scenario's script for manual delivery, in which each entry proposes a value, delivers,
//! duplicates or drops a message, fires a timer, or crashes or restarts a process.
//!
//! A script names a message by a *selector*: its name, sender, receiver and ordinal, or else the simulator's id for it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use hashbrown::HashMap;
use paxos_sim::base::ProcessId;
use serde_json::{Value, json};

use crate::program::Program;
use crate::protocol::name_message;

/// The sender, the receiver and the handler of a message.
pub type Route = (ProcessId, ProcessId, usize);

/// The action of a move. Messages are identified by the search's own ids.
#[derive(Clone)]
pub enum Act {
    Propose(ProcessId, Arc<str>),
    Deliver(u32),
    Timeout(ProcessId),
    /// A crash and the restart after it.
    Restart(ProcessId),
    /// A crash without a restart.
    Crash(ProcessId),
    /// Every message in flight is lost.
    DropAll,
}

/// An action, and the messages that it sends.
#[derive(Clone)]
pub struct Move {
    pub act: Act,
    pub sends: Vec<(u32, Route)>,
}

impl From<Act> for Move {
    fn from(act: Act) -> Self {
        Self {
            act,
            sends: Vec::new(),
        }
    }
}

/// Builds the script. It tracks the messages in flight as the simulator will, to know the selector of each.
#[derive(Default)]
struct Script {
    entries: Vec<Value>,
    /// For each message, the selectors of its copies that are in flight.
    in_flight: BTreeMap<u32, VecDeque<Value>>,
    /// The number of messages sent so far on each route.
    counts: HashMap<Route, u32>,
    /// The id that the simulator will give to the next message or duplicate.
    next_id: u64,
}

impl Script {
    fn add(&mut self, action: &str, mut entry: Value) {
        (entry["at"], entry["do"]) = (json!(self.entries.len() + 1), json!(action));
        self.entries.push(entry);
    }

    /// Delivers the oldest copy of a message. With `needs_copy`, a duplicate stays in flight.
    fn deliver(&mut self, message: u32, needs_copy: bool) {
        let copies = self.in_flight.entry(message).or_default();
        let selector = copies
            .pop_front()
            .expect("a trace delivers only what was sent");
        if needs_copy {
            // A duplicate has its original's name and ordinal, but an id of its own, so only a selector by id changes.
            copies.push_back(
                selector
                    .get("id")
                    .map_or(selector.clone(), |_| json!({"id": self.next_id})),
            );
            self.next_id += 1;
            self.add("duplicate", json!({"message": selector}));
        }
        self.add("deliver", json!({"message": selector}));
    }

    fn send(&mut self, program: &Program, message: u32, route: Route) {
        let nth = self.counts.entry(route).or_default();
        *nth += 1;
        let selector = name_message(program, route, *nth, self.next_id);
        self.in_flight
            .entry(message)
            .or_default()
            .push_back(selector);
        self.next_id += 1;
    }
}

/// Returns the indices of the deliveries that must duplicate their message first, because it is delivered again before
/// it is sent again.
fn duplicated(moves: &[Move]) -> Vec<usize> {
    // For each message, the number of copies in flight and the index of its latest delivery.
    let (mut copies, mut indices) = (HashMap::<u32, (u32, usize)>::new(), Vec::new());
    for (index, Move { act, sends }) in moves.iter().enumerate() {
        if let Act::Deliver(message) = act
            && let Some((count, latest)) = copies.get_mut(message)
        {
            // No copy is left, so the previous delivery must leave one behind.
            indices.extend((*count == 0).then_some(*latest));
            (*count, *latest) = (count.saturating_sub(1), index);
        }
        for (message, _) in sends {
            copies.entry(*message).or_default().0 += 1;
        }
    }
    indices
}

/// Returns the script's entries as JSON.
pub fn script(program: &Program, moves: &[Move]) -> Vec<Value> {
    let (mut script, duplicated) = (Script::default(), duplicated(moves));
    let on = |process: &ProcessId| json!({"process": program.name(*process)});
    for (index, Move { act, sends }) in moves.iter().enumerate() {
        match act {
            Act::Propose(process, value) => {
                script.add(
                    "propose",
                    json!({"process": program.name(*process), "value": &**value}),
                );
            }
            Act::Deliver(message) => script.deliver(*message, duplicated.contains(&index)),
            Act::Timeout(process) => script.add("timeout", on(process)),
            Act::Crash(process) => script.add("crash", on(process)),
            Act::Restart(process) => {
                script.add("crash", on(process));
                script.add("restart", on(process));
            }
            Act::DropAll => {
                for selector in std::mem::take(&mut script.in_flight)
                    .into_values()
                    .flatten()
                {
                    script.add("drop", json!({"message": selector}));
                }
            }
        }
        for &(message, route) in sends {
            script.send(program, message, route);
        }
    }
    script.entries
}
