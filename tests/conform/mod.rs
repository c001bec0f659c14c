//! Tests trace validation (`paxos_playground::conform`), which checks a recorded trace of a Paxos implementation
//! against the protocol. How the lines of different processes are interleaved must not affect the verdict, and a
//! violation must be explained.

mod disturbed;
mod example;
mod formats;
mod implementation;
use crate::refinement::mapping;
mod random;
mod samples;
mod verdicts;
use crate::support;

use paxos_playground::conform::{Answer, Judging, ReadError, Reader};

/// Parses `lines` as a trace and validates it.
fn validate(lines: &[impl AsRef<str>], options: Judging) -> Result<Answer, ReadError> {
    let mut reader = Reader::default();
    for line in lines {
        reader.line(line.as_ref().as_bytes())?;
    }
    Ok(Answer::of(&reader.finish()?, options))
}

/// Validates `lines` with the default options. Panics if they cannot be parsed.
fn answer(lines: &[impl AsRef<str>]) -> Answer {
    validate(lines, Judging::default()).unwrap_or_else(|why| panic!("{why}"))
}
