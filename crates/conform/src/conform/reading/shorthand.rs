//! Reads traces in the shorthand used to teach Paxos, which the docs call lecture notation.
//!
//! Each acceptor has one line. `A: p1 a1x p2 a2y` says that A promises ballot 1, votes for `x` in ballot 1, promises
//! ballot 2, and votes for `y` in ballot 2.

use crate::base::Vote;
use crate::scenario::json::{Json, list, quote};

use super::builder::{Builder, LineError};
use super::json_value::{node, quoted};
use super::trace::{Place, Step, Votes};

/// Returns whether a line is in the shorthand.
pub fn is_shorthand(line: &str) -> bool {
    let Some((name, steps)) = line.split_once(':') else {
        return false;
    };
    let mut steps = tokens(steps).peekable();
    !name.trim().is_empty() && steps.peek().is_some() && steps.all(|step| step.is_some())
}

fn tokens(steps: &str) -> impl Iterator<Item = Option<(&str, &str)>> {
    steps.split_whitespace().map(token)
}

/// Splits a step into its ballot and its value, which is empty for a promise. Returns `None` if it is malformed.
///
/// A ballot is a round with an optional proposer: `2`, `2.1`, `2.P` or `2.S1`. In a vote, any other proposer name, and
/// a value that begins with a digit, need a separator: `a2.alice=5`.
fn token(step: &str) -> Option<(&str, &str)> {
    let rest = step.strip_prefix(['p', 'a', 'P', 'A'])?;
    let rest = rest.strip_suffix([',', ';']).unwrap_or(rest);
    let bytes = rest.as_bytes();
    // Returns the end of the digits that begin at `from`.
    let digits = |from: usize| {
        from + bytes[from..]
            .iter()
            .take_while(|byte| byte.is_ascii_digit())
            .count()
    };
    let (round, is_vote) = (digits(0), step.starts_with(['a', 'A']));
    // The end of the ballot. Without a separator, a vote's proposer is one character and any digits after it.
    let end = match bytes[round..] {
        [b'.', first, ..] if first.is_ascii_alphanumeric() => {
            let separator = bytes.iter().position(|byte| *byte == b'=');
            separator.unwrap_or(if is_vote {
                digits(round + 2)
            } else {
                bytes.len()
            })
        }
        _ => round,
    };
    let (ballot, value) = rest.split_at_checked(end)?;
    let value = value.strip_prefix('=').unwrap_or(value);
    let is_plain = !ballot.contains([',', ';']);
    (round > 0 && is_plain && is_vote != value.is_empty()).then_some((ballot, value))
}

/// How many promises with a named proposer, such as `p1.alice`, are compared with each vote to detect an ambiguous one.
const MAX_NAMED: usize = 100;

/// Returns whether a vote's ballot was split too early, so that its value begins with the rest of a promised ballot.
/// For example, `a1.alicex` splits into `1.a` and `licex`, although `1.alice` was promised.
fn is_cut_short(ballot: &str, value: &str, promised: &str) -> bool {
    let rest = promised
        .strip_prefix(ballot)
        .filter(|rest| !rest.is_empty());
    ballot.contains('.') && rest.is_some_and(|rest| value.starts_with(rest))
}

/// Reads the lines. `first` is the line at which the text begins.
pub fn read(builder: &mut Builder, first: u32, text: &str) -> Result<(), LineError> {
    let mut acceptors: Vec<&str> = Vec::new();
    let steps = tokens(text)
        .flatten()
        .filter(|(ballot, value)| value.is_empty() && ballot.ends_with(char::is_alphabetic));
    let promised: Vec<&str> = steps.map(|(ballot, _)| ballot).take(MAX_NAMED).collect();
    for (line, text) in (first..)
        .zip(text.lines())
        .filter(|(_, text)| !text.is_empty())
    {
        let (name, steps) = text.split_once(':').unwrap_or_default();
        if name.is_empty() || !steps.is_empty() && !is_shorthand(text) {
            return Err((
                line,
                "expected an acceptor's promises and votes, as in A: p1 a1x or A: p2.1 a2.1x"
                    .into(),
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
        for (ballot, value) in tokens(steps).flatten() {
            if let Some(longer) = promised.iter().find(|its| is_cut_short(ballot, value, its)) {
                return Err((
                    line,
                    format!(
                        "a{ballot}{value} is ambiguous: write = before the value, as in a{longer}=x"
                    ),
                ));
            }
            let ballot = builder
                .ballot("the ballot", &node(Json::Text(ballot.into())))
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
