//! Exports a run in the Informal Trace Format (ITF), which the TLA+ tool Apalache defines in its ADR 015: a JSON list
//! of the states that the run takes in the protocol's TLA+ specification.
//!
//! A ballot is written as its index among all ballots of the run in ascending order, and "no ballot" as `-1`. The
//! trace's `#meta` lists the ballots, and each state's `#meta` describes the event that led to it.

use std::fmt::Write as _;

use crate::scenario::Played;
use crate::scenario::json::quote;

use super::format::{ExportError, MAX_BYTES};

mod decree;
mod log;
mod writer;

use decree::Decree;
use log::Log;
pub use writer::NO_VALUE;
use writer::{Variables, Writer};

/// Returns the ITF trace of a single-decree run.
pub fn of_decree(played: &Played) -> Result<String, ExportError> {
    let writer = Writer::of(played);
    trace(&writer, &mut Decree::at_start(&writer))
}

/// Returns the ITF trace of a Multi-Paxos run, which has a replicated log.
pub fn of_log(played: &Played) -> Result<String, ExportError> {
    let writer = Writer::of(played);
    trace(&writer, &mut Log::at_start(&writer))
}

/// Writes the initial state, and a state for each event that changes one of the `variables`.
fn trace(writer: &Writer, variables: &mut dyn Variables) -> Result<String, ExportError> {
    let played = writer.played;
    let mut text = writer.head(variables.names());
    let mut count = 0;
    let mut state = |text: &mut String, at: &str, says: &str, variables: &dyn Variables| {
        let _ = write!(
            text,
            "    {{\"#meta\": {{\"index\": {count}, \"at\": \"{at}\", \"event\": "
        );
        quote(text, says);
        text.push('}');
        variables.write(text);
        text.push('}');
        count += 1;
    };
    state(&mut text, &played.moment(0), "the start", variables);
    for (index, event) in played.events().iter().enumerate() {
        // Skip events that change no variable of the specification, such as timers, lost messages, and crashes that
        // lose no state.
        if !variables.apply(&played.events()[index..]) {
            continue;
        }
        text.push_str(",\n");
        let says = played.describe(&event.fact);
        state(&mut text, &played.moment(event.at.0), &says, variables);
        // Limit the size: every state lists all messages so far, so a trace grows quadratically with the run.
        if text.len() > MAX_BYTES {
            return Err(ExportError::TooLong {
                format: "itf",
                limit: MAX_BYTES,
                unit: "bytes",
            });
        }
    }
    text.push_str("\n  ]\n}\n");
    Ok(text)
}
