//! The notation of lectures, with one line per acceptor: `A: p1 a1x p2 a2y`.

use crate::base::Vote;
use crate::scenario::json::{list, quote};

use super::ballots::Label;
use super::builder::{Builder, Wrong};
use super::log::{Place, Step, Votes};
use super::value::quoted;

/// Whether a line is in this notation.
pub fn is_lecture(line: &str) -> bool {
    let Some((name, steps)) = line.split_once(':') else {
        return false;
    };
    let mut steps = steps.split_whitespace().peekable();
    !name.trim().is_empty() && steps.peek().is_some() && steps.all(|step| token(step).is_some())
}

/// Returns a step's ballot, and its value if it is a vote.
fn token(step: &str) -> Option<(u64, &str)> {
    let rest = step.strip_prefix(['p', 'a'])?;
    let (ballot, value) = rest.split_at(
        rest.find(|c: char| !c.is_ascii_digit())
            .unwrap_or(rest.len()),
    );
    (step.starts_with('a') != value.is_empty()).then_some((ballot.parse().ok()?, value))
}

/// Reads the lines. `first` is the line at which the text begins.
pub fn read(builder: &mut Builder, first: u32, text: &str) -> Result<(), Wrong> {
    let mut acceptors: Vec<&str> = Vec::new();
    for (line, text) in (first..)
        .zip(text.lines())
        .filter(|(_, text)| !text.is_empty())
    {
        let (name, steps) = text.split_once(':').unwrap_or_default();
        if name.is_empty() || !steps.is_empty() && !is_lecture(text) {
            return Err((
                line,
                "expected an acceptor's promises and votes, as in A: p1 a1x".into(),
            ));
        }
        let name = name.trim();
        if acceptors.contains(&name) || acceptors.len() > crate::simulation::PROCESS_LIMIT {
            return Err((
                line,
                format!("{name} already has a line, or there are too many acceptors"),
            ));
        }
        acceptors.push(name);
        for (ballot, value) in steps.split_whitespace().filter_map(token) {
            let ballot = builder
                .number("the ballot", Label::number(ballot.into()))
                .map_err(|why| (line, why))?;
            let step = match value {
                "" => Step::Promise {
                    ballot,
                    votes: Votes::UNLOGGED,
                },
                _ => Step::Accept {
                    vote: Vote {
                        ballot,
                        value: builder.value(&quoted(value)),
                    },
                },
            };
            builder.push(line, f64::NAN, name, Place::NOWHERE, step);
        }
    }
    let mut json = String::new();
    list(&mut json, acceptors, quote);
    builder.declarations.default_to("acceptors", json);
    builder.declarations.default_to("complete", "true".into());
    builder
        .declarations
        .default_to("protocol", "\"paxos\"".into());
    Ok(())
}
