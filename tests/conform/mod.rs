//! Logs are judged by the order of each process's own lines, and what is wrong with them is explained.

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

/// What is said about a log of these lines.
fn judged(lines: &[impl AsRef<str>], judging: Judging) -> Result<Answer, ReadError> {
    let mut reader = Reader::default();
    for line in lines {
        reader.line(line.as_ref().as_bytes())?;
    }
    Ok(Answer::of(&reader.finish()?, judging))
}

fn answer(lines: &[impl AsRef<str>]) -> Answer {
    judged(lines, Judging::default()).unwrap_or_else(|why| panic!("{why}"))
}
