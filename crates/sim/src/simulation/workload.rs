//! Clients that keep sending commands: see [`Setup::workload`](super::Setup::workload).

use crate::base::ProcessId;
use crate::protocol::{Protocol, TimerName};

use super::{Cluster, Command, Event};

/// The timer for the pause between the reply to a client's command and its next command.
pub(super) const PAUSE: TimerName = TimerName("workload");

/// The commands that clients send. Every reply reports the value of `x`, so a lost or repeated `add` shows up as a
/// linearizability violation.
const COMMANDS: [&str; 4] = ["get x", "add x 1", "add x 1", "add x 1"];

impl<P: Protocol> Cluster<P> {
    /// Returns whether clients keep sending commands.
    #[doc(hidden)]
    pub fn has_workload(&self) -> bool {
        self.setup.workload.is_some()
    }

    /// Returns whether a text, without its number, is one that those clients send.
    #[doc(hidden)]
    pub fn is_workload_command(&self, text: &str) -> bool {
        self.has_workload() && COMMANDS.contains(&text)
    }

    /// Schedules the next command of a client that has just started or received a reply.
    pub(super) fn pause_client(&mut self, process: ProcessId) {
        if let Some(pause) = self.setup.workload
            && self.roles(process).client
        {
            self.set_timer(process, PAUSE, pause);
        }
    }

    /// Makes a client send the workload's next command.
    pub(super) fn send_workload(&mut self, process: ProcessId, events: &mut Vec<Event<P>>) {
        // Each command adds a value to the run, so indexing by the number of values cycles through the list without a
        // random draw.
        let value = COMMANDS[self.values().len() % COMMANDS.len()].into();
        let command = Command::Propose { process, value };
        if let Err(why) = self.execute(&command, events) {
            self.record(events, super::Fact::Refused { command, why });
        }
    }
}
