//! The Informal Trace Format (ADR 015 of Apalache): the run as the states of its specification's variables.
//!
//! A ballot is a number: its place among all ballots of the run, in their order. `-1` is none.
//! The trace's `#meta` lists them; that of a state says what happened.

use std::fmt::Write as _;

use crate::scenario::Played;
use crate::scenario::json::quote;

use super::format::{ExportError, LIMIT};

mod decree;
mod log;
mod writer;

use decree::Decree;
use log::Log;
pub use writer::NO_VALUE;
use writer::{Variables, Writer};

pub fn of_decree(played: &Played) -> Result<String, ExportError> {
    let writer = Writer::of(played);
    trace(&writer, &mut Decree::at_start(&writer))
}

pub fn of_log(played: &Played) -> Result<String, ExportError> {
    let writer = Writer::of(played);
    trace(&writer, &mut Log::at_start(&writer))
}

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
        // The specification does not know of most that happens in a network: time, loss, crashes with
        // sound storage.
        if !variables.apply(&played.events()[index..]) {
            continue;
        }
        text.push_str(",\n");
        let says = played.describe(&event.fact);
        state(&mut text, &played.moment(event.at.0), &says, variables);
        // Every state has all messages so far, so a trace grows with the square of the run.
        if text.len() > LIMIT {
            return Err(ExportError::TooLong {
                format: "itf",
                limit: LIMIT,
                unit: "bytes",
            });
        }
    }
    text.push_str("\n  ]\n}\n");
    Ok(text)
}
