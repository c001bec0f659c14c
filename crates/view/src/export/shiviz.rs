//! Exports a run as a log with vector clocks, from which the visualizer ShiViz draws the happened-before relation.
//!
//! The first line is the regular expression with which ShiViz parses the rest. The second line is for a pattern that
//! separates several runs, and is left empty. Each event has two lines: the host (its process) with its clock, and a
//! description.

use std::collections::VecDeque;
use std::fmt::Write as _;

use crate::base::ProcessId;
use crate::record::{CONFIGURATION_MARK, Configuration};
use crate::scenario::json::quote;
use crate::simulation::{Envelope, Fact, MessageId};

use super::format::{ExportError, MAX_BYTES};
use super::names::{one_line, put, unique};
use super::transcript::Transcript;
use crate::view::description::Described;

/// The regular expression for an event: ShiViz's usual one, with its two lines swapped.
const PARSER: &str = r"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)";

/// A vector clock: the number of known events of each process, sorted by process and without zeros.
type Clock = Vec<(ProcessId, u64)>;

impl<P: Described> Transcript<'_, P> {
    /// Returns a log for ShiViz. If a configuration is given, it is included so that `paxos conform` can validate the
    /// log.
    ///
    /// # Errors
    /// Fails if the log would be too long.
    pub fn shiviz(&self, configuration: Option<Configuration>) -> Result<String, ExportError> {
        write(self, configuration)
    }
}

#[inline(never)]
fn write<P: Described>(
    played: &Transcript<P>,
    configuration: Option<Configuration>,
) -> Result<String, ExportError> {
    let setup = played.setup();
    let hosts = unique(setup.processes.iter().map(|spec| host(&spec.name)));
    let mut clocks: Vec<Clock> = vec![Clock::new(); hosts.len()];
    // The sender's clock for each message in flight, indexed by message id.
    let mut sent: Vec<Clock> = Vec::new();
    let mut log = format!("{PARSER}\n\n");
    // The total size of the clocks in `sent`, in bytes.
    let mut clock_bytes = 0;
    // The format has no header, so the configuration that `paxos conform` needs is appended to the description of the
    // first event. Each membership change is likewise appended to the next event.
    let mut headers: VecDeque<String> = configuration.iter().map(Configuration::to_json).collect();
    for event in played.events {
        match &event.fact {
            Fact::Duplicated { envelope, of, .. } => {
                // A duplicate carries the original's clock, not the sender's current one.
                let clock = clock_of(&mut sent, *of).clone();
                clock_bytes += size(&clock);
                *clock_of(&mut sent, envelope.id) = clock;
            }
            Fact::Lost { envelope, .. } => {
                // A lost message is never delivered, so free its clock.
                clock_bytes -= size(&std::mem::take(clock_of(&mut sent, envelope.id)));
            }
            Fact::Reconfigured { from, members } => {
                headers.push_back(Configuration::change_json(setup, *from, members));
            }
            _ => {}
        }
        // Skip events that belong to no process, because they have no clock.
        let Some(who) = event.fact.actor() else {
            continue;
        };
        let Some(clock) = clocks.get_mut(usize::from(who.0)) else {
            continue;
        };
        // Each event increments its process's own entry, and a delivery merges the message's clock.
        update_entry(clock, who, |count| count + 1);
        match &event.fact {
            Fact::Sent(Envelope { id, .. }) => {
                clock_bytes += size(clock);
                clock_of(&mut sent, *id).clone_from(clock);
            }
            Fact::Delivered(Envelope { id, .. }) => {
                let carried = std::mem::take(clock_of(&mut sent, *id));
                clock_bytes -= size(&carried);
                for (process, count) in carried {
                    update_entry(clock, process, |own| own.max(count));
                }
            }
            _ => {}
        }
        put(&mut log, &[&hosts[usize::from(who.0)], " "]);
        write_clock(&mut log, clock, &hosts);
        let text = one_line(&played.describe(&event.fact));
        let header = headers
            .pop_front()
            .map(|json| format!("{CONFIGURATION_MARK}{json}"));
        let _ = writeln!(
            log,
            "\n{}: {text}{}",
            played.moment(event.at.0),
            header.unwrap_or_default()
        );
        // Limit the size: each event has a clock with up to one entry per process, so the log grows with events times
        // processes.
        if log.len() + clock_bytes > MAX_BYTES {
            return Err(ExportError::TooLong {
                format: "shiviz",
                limit: MAX_BYTES,
                unit: "bytes",
            });
        }
    }
    Ok(log)
}

fn size(clock: &Clock) -> usize {
    std::mem::size_of_val(clock.as_slice())
}

/// Returns the clock that a message carries. Message ids are consecutive from 0.
fn clock_of(sent: &mut Vec<Clock>, id: MessageId) -> &mut Clock {
    let place = id.0 as usize;
    if sent.len() <= place {
        sent.resize(place + 1, Clock::new());
    }
    &mut sent[place]
}

/// Changes one entry of a vector clock. A missing entry counts as 0.
fn update_entry(clock: &mut Clock, process: ProcessId, change: impl Fn(u64) -> u64) {
    let place = clock.partition_point(|&(known, _)| known < process);
    if clock.get(place).is_none_or(|&(known, _)| known != process) {
        clock.insert(place, (process, 0));
    }
    clock[place].1 = change(clock[place].1);
}

/// The keys that every JavaScript object inherits.
const INHERITED: [&str; 12] = [
    "__proto__",
    "__defineGetter__",
    "__defineSetter__",
    "__lookupGetter__",
    "__lookupSetter__",
    "constructor",
    "hasOwnProperty",
    "isPrototypeOf",
    "propertyIsEnumerable",
    "toLocaleString",
    "toString",
    "valueOf",
];

/// Returns the host name of a process. It has no whitespace (which in JavaScript includes U+FEFF), nothing that JSON
/// would escape, and is not one of the `INHERITED` keys.
fn host(name: &str) -> String {
    let bad = |c: char| match c {
        '"' | '\\' | '{' | '}' | '<' | '\u{feff}' => true,
        _ => c.is_whitespace() || c.is_control(),
    };
    match INHERITED.contains(&name) {
        // ShiViz uses host names as the keys of a JavaScript object, so avoid a name that every object already has.
        true => format!("{name}_"),
        false => name.replace(bad, "_"),
    }
}

fn write_clock(log: &mut String, clock: &Clock, hosts: &[String]) {
    log.push('{');
    for (index, (process, count)) in clock.iter().enumerate() {
        put(log, &[if index == 0 { "" } else { ", " }]);
        quote(log, &hosts[usize::from(process.0)]);
        let _ = write!(log, ":{count}");
    }
    log.push('}');
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn host_name_has_no_whitespace_and_is_not_an_inherited_key() {
        assert_eq!(host("a\u{feff}b c\u{a0}d{<}"), "a_b_c_d___");
        assert_eq!(
            ["__proto__", "toString"].map(host),
            ["__proto___", "toString_"]
        );
        assert_eq!(host("żółw"), "żółw");
    }
}
