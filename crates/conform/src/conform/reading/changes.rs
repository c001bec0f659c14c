//! Membership changes in a trace: lines that declare new acceptors from a slot on, such as
//! `{"paxos":1,"from":5,"acceptors":["B","C","D"]}`.

use std::sync::Arc;

use crate::base::{ProcessId, Quorums};
use crate::scenario::fields::Field;
use crate::scenario::json::Node;
use crate::simulation::PROCESS_LIMIT;

/// An example for error messages.
pub const CHANGE: &str = r#"{"paxos":1,"from":5,"acceptors":["B","C","D"]}"#;

/// The largest number of configurations (sets of acceptors) that one trace may declare.
const MAX_CONFIGURATIONS: usize = 1_000;

/// The declared changes in slot order: each has its first slot, its line and its acceptors.
#[derive(Debug, Default)]
pub struct Changes(Vec<(u64, u32, Vec<Arc<str>>)>);

impl Changes {
    /// Returns the line of the change with the lowest slot.
    pub fn first_line(&self) -> Option<u32> {
        self.0.first().map(|(_, line, _)| *line)
    }

    /// Adds a change. Repeating it is allowed, because every server may log the same change.
    pub fn add(&mut self, line: u32, from: &Node, acceptors: Vec<Arc<str>>) -> Result<(), String> {
        let slot = super::json_value::word(from).and_then(|slot| slot.parse().ok());
        let slot: u64 = slot.ok_or_else(|| {
            format!(
                "from is {}, but must be a slot number",
                Field::alone(from).shown()
            )
        })?;
        if acceptors.is_empty() {
            return Err("acceptors is empty, but a configuration needs at least one".into());
        }
        let place = self.0.partition_point(|(first, ..)| *first < slot);
        if self.0.get(place).is_none_or(|(first, ..)| *first != slot) {
            self.0.insert(place, (slot, line, acceptors.clone()));
        }
        let (.., known) = &self.0[place];
        if known.len() != acceptors.len() || !acceptors.iter().all(|name| known.contains(name)) {
            return Err(format!(
                "an earlier line declares other acceptors from slot {slot} on"
            ));
        }
        match self.0.len() > MAX_CONFIGURATIONS {
            true => Err(format!(
                "the trace has more than {MAX_CONFIGURATIONS} configurations"
            )),
            false => Ok(()),
        }
    }

    /// Returns each change's first slot with its majority quorums, and appends the new acceptors' names to `all`.
    pub fn quorums(&self, all: &mut Vec<Arc<str>>) -> Result<Vec<(u64, Quorums)>, String> {
        let mut ids: std::collections::HashMap<Arc<str>, ProcessId> =
            all.iter().cloned().zip((0..).map(ProcessId)).collect();
        let mut configurations = Vec::new();
        for (slot, _, names) in &self.0 {
            let id = |name: &Arc<str>| {
                *ids.entry(name.clone()).or_insert_with(|| {
                    all.push(name.clone());
                    ProcessId(all.len() as u16 - 1)
                })
            };
            configurations.push((*slot, Quorums::majority(names.iter().map(id).collect())));
            if all.len() > PROCESS_LIMIT {
                return Err(format!(
                    "the configurations have more than {PROCESS_LIMIT} acceptors together"
                ));
            }
        }
        Ok(configurations)
    }
}
