//! Turns a counterexample into a scenario with manual delivery.

use std::collections::{BTreeMap, VecDeque};

use paxos_sim::base::ProcessId;
use serde_json::{Value, json};

use super::machine::{CRASH, Halt, Machine, PROPOSE};
use super::task::Counterexample;
use crate::file::{ProgramFile, VALUES, write};
use crate::protocol::name_message;

/// Follows a trace as the simulator will, to know what it calls each message.
struct Script<'a> {
    machine: &'a mut Machine,
    entries: Vec<Value>,
    states: Vec<u32>,
    /// For each message, the selectors of its copies that are in flight.
    in_flight: BTreeMap<u32, VecDeque<Value>>,
    counts: BTreeMap<(ProcessId, ProcessId, usize), u32>,
    next_id: u64,
}

impl Script<'_> {
    fn add(&mut self, action: &str, mut entry: Value) {
        (entry["at"], entry["do"]) = (json!(self.entries.len() + 1), json!(action));
        self.entries.push(entry);
    }

    fn add_for(&mut self, action: &str, process: ProcessId) {
        self.add(
            action,
            json!({"process": self.machine.program.name(process)}),
        );
    }

    fn follow(
        &mut self,
        trace: &[(ProcessId, u32)],
        duplicated: &[usize],
        is_up: &dyn Fn(ProcessId) -> bool,
    ) -> Result<(), Halt> {
        for (index, &(process, input)) in trace.iter().enumerate() {
            match input {
                PROPOSE => {
                    let (name, value) = (
                        self.machine.program.name(process),
                        VALUES[self.machine.rank(process)],
                    );
                    self.add("propose", json!({"process": name, "value": value}));
                }
                CRASH => ["crash", "restart"]
                    .into_iter()
                    .for_each(|action| self.add_for(action, process)),
                _ => self.deliver(input, duplicated.contains(&index)),
            }
            if is_up(process) {
                let effect = self
                    .machine
                    .step(self.states[usize::from(process.0)], input)?;
                self.states[usize::from(process.0)] = effect.state;
                effect.sends.iter().for_each(|&message| self.send(message));
            }
        }
        Ok(())
    }

    fn deliver(&mut self, message: u32, needs_copy: bool) {
        let copies = self.in_flight.entry(message).or_default();
        let selector = copies
            .pop_front()
            .expect("a trace delivers only what was sent");
        if needs_copy {
            // A duplicate has its original's name, but an id of its own.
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

    fn send(&mut self, id: u32) {
        let (program, message) = (&self.machine.program, &self.machine.messages[id as usize]);
        let route = (message.from, message.to, message.payload.handler);
        let nth = self.counts.entry(route).or_default();
        *nth += 1;
        let selector = name_message(program, route, *nth, self.next_id);
        self.in_flight.entry(id).or_default().push_back(selector);
        self.next_id += 1;
    }
}

/// The deliveries of a trace before which the message must be duplicated, because the trace delivers it again before it
/// is sent again.
fn duplicated(machine: &mut Machine, trace: &[(ProcessId, u32)]) -> Result<Vec<usize>, Halt> {
    let mut states = Vec::from_iter(0..machine.program.processes.len() as u32);
    // For each message, its copies in flight and its latest delivery.
    let (mut copies, mut indices) = (BTreeMap::<u32, (u32, usize)>::new(), Vec::new());
    for (index, &(process, input)) in trace.iter().enumerate() {
        if let Some((count, latest)) = copies.get_mut(&input) {
            indices.extend((*count == 0).then_some(*latest));
            (*count, *latest) = (count.saturating_sub(1), index);
        }
        let effect = machine.step(states[usize::from(process.0)], input)?;
        states[usize::from(process.0)] = effect.state;
        effect
            .sends
            .iter()
            .for_each(|id| copies.entry(*id).or_default().0 += 1);
    }
    Ok(indices)
}

/// The scenario as JSON.
pub fn scenario(
    file: &ProgramFile,
    machine: &mut Machine,
    found: &Counterexample,
) -> Result<String, Halt> {
    machine.fuel = usize::MAX;
    let (program, duplicated) = (machine.program.clone(), duplicated(machine, &found.trace)?);
    let mut script = Script {
        states: (0..program.processes.len() as u32).collect(),
        machine,
        entries: Vec::new(),
        in_flight: BTreeMap::new(),
        counts: BTreeMap::new(),
        next_id: 0,
    };
    script.follow(&found.trace, &duplicated, &|_| true)?;
    if let Some(stall) = &found.stall {
        for selector in std::mem::take(&mut script.in_flight)
            .into_values()
            .flatten()
        {
            script.add("drop", json!({"message": selector}));
        }
        for process in program.ids().filter(|id| !stall.is_active(*id)) {
            script.add_for("crash", process);
        }
        let (retries, _) = stall.attempt(script.machine, &script.states)?;
        script.follow(&retries, &[], &|id| stall.is_active(id))?;
    }
    let property = found.property.name();
    let fields = [
        ("id", json!(format!("violates-{property}"))),
        ("title", json!(format!("A run that violates {property}"))),
        ("network", json!({"hand": true})),
        ("expect", json!({"violation": property})),
        ("script", Value::Array(script.entries)),
    ];
    Ok(write(&program.processes, &file.source, &fields))
}
