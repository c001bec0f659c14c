//! Parses the target of a model checker's search: the `reach` option, and the fairness assumption, which lists the
//! processes that keep taking steps.
//!
//! A `reach` option is a name from [`EVENTS`], or a comma-separated list of terms:
//!
//! | term | meaning |
//! |---|---|
//! | `A=1:x` | acceptor A's latest vote is for value x in ballot 1 |
//! | `A=-` | A has not voted |
//! | `A^2` | A has promised ballot 2 |
//! | `chosen=x` | x is chosen |
//! | `chosen=-` | nothing is chosen |
//!
//! For Multi-Paxos, a term may name a slot, as in `A[2]=1:x`.
//!
//! The checker calls a target [`Wanted`]. [`Wanted::Rest`] is a terminal state in which nothing is chosen, and
//! [`Term::GaveWay`] means that a proposer has adopted a value other than its own.

use crate::checker::{BALLOT_LIMIT, Fair, LOG_LIMIT, Model, ModelError, ModelNames, Term, Wanted};
use crate::simulation::shorten_value;

/// The short names of the first three values.
const LETTERS: [&str; 3] = ["x", "y", "z"];

/// The named situations that a search can look for, each with its meaning.
pub const EVENTS: [(&str, &str); 4] = [
    ("chosen-twice", "a value is chosen in two ballots"),
    ("gives-way", "a proposer adopts a value other than its own"),
    ("split", "every acceptor has voted, and nothing is chosen"),
    ("stuck", "nothing is chosen, and no step is possible"),
];

/// Returns the search target for a name from [`EVENTS`].
fn event(name: &str, model: &Model) -> Option<Wanted> {
    Some(match name {
        "chosen-twice" => Wanted::State(vec![Term::ChosenTwice]),
        "gives-way" => Wanted::State(vec![Term::GaveWay]),
        "split" => {
            let voted = (0..model.acceptors).map(|acceptor| Term::HasVoted { acceptor });
            Wanted::State(voted.chain([Term::Chosen(None)]).collect())
        }
        "stuck" => Wanted::Rest(Fair::ALL),
        _ => return None,
    })
}

/// Returns the requested number of ballots, or else the number that the `reach` option needs if that is more than 2.
pub(super) fn ballots(asked: Option<u32>, reach: Option<&str>, limit: u32) -> Option<u32> {
    // Ignore a ballot above the limit here. It is reported when its term is parsed.
    asked.or_else(|| highest_ballot(reach?).filter(|named| (3..=limit).contains(named)))
}

/// Splits a term like `A[2]=1:x` into its slot and the rest, `A=1:x`.
fn without_slot(term: &str) -> Option<(u32, String)> {
    let end = term.find(['=', '^']).unwrap_or(term.len());
    let (name, slot) = term[..end].trim_end().strip_suffix(']')?.rsplit_once('[')?;
    Some((
        slot.trim().parse().ok()?,
        [name.trim(), &term[end..]].concat(),
    ))
}

/// Returns the highest slot that a term names.
pub(super) fn highest_slot(text: &str) -> Option<u32> {
    text.split(',')
        .filter_map(|term| Some(without_slot(term)?.0))
        .max()
}

/// Parses a `reach` option for Multi-Paxos into a target per slot, counted from 0. A term without a slot is about the
/// first.
///
/// # Errors
/// Fails like [`state`], or if a term names a slot out of range.
#[cold]
pub(super) fn state_of_log(
    text: &str,
    slots: u32,
    model: &Model,
    names: &ModelNames,
) -> Result<Vec<(u32, Wanted)>, ModelError> {
    let mut terms = vec![Vec::new(); slots as usize];
    for written in text.split(',').map(str::trim) {
        // An acceptor may itself have a name like `A[2]`, in which case the brackets are not a slot.
        let is_name = |name: &std::sync::Arc<str>| {
            written
                .strip_prefix(&**name)
                .is_some_and(|rest| rest.starts_with(['=', '^']))
        };
        let split = without_slot(written).filter(|_| !names.acceptors.iter().any(is_name));
        let (slot, term) = split.unwrap_or((1, written.into()));
        let Some(terms) = slot
            .checked_sub(1)
            .and_then(|place| terms.get_mut(place as usize))
        else {
            return Err(reach_error(format!(
                "{written:?} names slot {slot}, but this model has slots 1 to {slots}; the limit is {LOG_LIMIT}"
            )));
        };
        // Parse each term alone first, so that an error quotes the term as it was written.
        state(&term, model, names, true).map_err(|error| match error {
            ModelError::Reach { why } => {
                reach_error(why.replacen(&format!("{term:?}"), &format!("{written:?}"), 1))
            }
            other => other,
        })?;
        terms.push(term);
    }
    let mut wanted = Vec::new();
    for (slot, terms) in (0..).zip(terms).filter(|(_, terms)| !terms.is_empty()) {
        wanted.push((slot, state(&terms.join(", "), model, names, true)?));
    }
    let must_stand_alone = |(_, one): &(u32, Wanted)| {
        matches!(one, Wanted::Rest(_)) || *one == Wanted::State(vec![Term::GaveWay])
    };
    match wanted.len() > 1 && wanted.iter().any(must_stand_alone) {
        true => Err(reach_error(
            "stuck and gives-way cannot be combined with other terms".into(),
        )),
        false => Ok(wanted),
    }
}

/// Describes the target of a `reach` option in words.
pub(super) fn describe(text: &str) -> String {
    let (slot, name) =
        without_slot(text).map_or((None, text.into()), |(slot, name)| (Some(slot), name));
    match (EVENTS.iter().find(|(known, _)| *known == name.trim()), slot) {
        (Some((_, what)), Some(slot)) => format!("in slot {slot}, {what}"),
        (Some((_, what)), None) => (*what).into(),
        (None, _) => format!("the state is “{text}”"),
    }
}

/// Returns the highest ballot number in a `reach` option.
fn highest_ballot(text: &str) -> Option<u32> {
    if text.split('[').next()?.trim() == "split" {
        // A split among three acceptors takes three ballots. With only two ballots, two acceptors would vote in the
        // same one, and its value would be chosen.
        return Some(3);
    }
    let numbers = text.split(',').filter_map(|term| {
        let ballot = match term.rsplit_once('^') {
            Some((_, ballot)) => ballot,
            None => term.rsplit_once('=')?.1.split_once(':')?.0,
        };
        ballot.trim().parse().ok()
    });
    numbers.max()
}

/// Parses a `reach` option for a single slot.
///
/// # Errors
/// Fails if a term names an unknown acceptor, ballot or value, or if two terms contradict each other.
#[cold]
pub(super) fn state(
    text: &str,
    model: &Model,
    names: &ModelNames,
    has_noop: bool,
) -> Result<Wanted, ModelError> {
    let event = event(text.trim(), model);
    if !model.protocol.has_ballots() && !matches!(event, Some(Wanted::Rest(_))) {
        let (field, protocol) = ("reach", model.protocol);
        return Err(ModelError::NoBallots { field, protocol });
    }
    if event == Some(Wanted::State(vec![Term::GaveWay])) && model.mutations.reuses_ballots() {
        return Err(reach_error(String::from(
            "gives-way is undefined when a ballot is reused: it may have several values",
        )));
    }
    if let Some(event) = event {
        return Ok(event);
    }
    let reader = Reader {
        model,
        names,
        has_noop,
    };
    let mut terms: Vec<(Term, &str)> = Vec::new();
    for written in text.split(',').map(str::trim) {
        let term = reader.term(written)?;
        let other = terms.iter().find(|(other, _)| contradict(*other, term));
        if let Some((_, other)) = other {
            return Err(reach_error(format!("{written:?} contradicts {other:?}")));
        }
        terms.push((term, written));
    }
    Ok(Wanted::State(
        terms.into_iter().map(|(term, _)| term).collect(),
    ))
}

/// Parses a fairness assumption: the acceptors, proposers and ballots that keep taking steps.
///
/// # Errors
/// Fails if a name is none of those.
#[cold]
pub(super) fn fair(all: &[String], model: &Model, names: &ModelNames) -> Result<Fair, ModelError> {
    if all.is_empty() {
        return Ok(default_fairness(model));
    }
    let reader = Reader {
        model,
        names,
        has_noop: false,
    };
    let mut fair = Fair {
        acceptors: 0,
        starts: 0,
        proposes: 0,
    };
    for name in all {
        if let Some(place) = names.acceptors.iter().position(|its| **its == **name) {
            fair.acceptors |= 1 << place;
            continue;
        }
        // The suffix `:starts` assumes that the proposer starts its ballot, but not that it continues.
        let (ballot, only_starts) = match name.strip_suffix(":starts") {
            Some(ballot) => (ballot, true),
            None => (name.as_str(), false),
        };
        let mut proposers = names.proposers.iter().take(model.ballots as usize);
        let last_of = || {
            proposers
                .rposition(|its| **its == *ballot)
                .map(|place| place as u32)
        };
        let Some(ballot) = reader.ballot(ballot).or_else(last_of) else {
            return Err(ModelError::Fair { name: name.clone() });
        };
        // Both fields are bit sets of ballots: those that must send `Prepare`, and those that must also send `Accept`.
        fair.starts |= 1 << ballot;
        fair.proposes |= u32::from(!only_starts) << ballot;
    }
    Ok(fair)
}

/// Returns the default fairness assumption: the proposer of the highest ballot, which cannot be preempted, and just
/// enough acceptors for both phases.
fn default_fairness(model: &Model) -> Fair {
    if !model.protocol.has_ballots() {
        return Fair::ALL;
    }
    let last = 1 << (model.ballots - 1);
    // `(1 << count) - 1` is the bit set of the first `count` acceptors.
    let is_enough = |count: &u32| model.has_quorums((1 << count) - 1);
    let acceptors = (1..model.acceptors)
        .find(is_enough)
        .unwrap_or(model.acceptors);
    Fair {
        acceptors: (1_u64 << acceptors).wrapping_sub(1) as u32,
        starts: last,
        proposes: last,
    }
}

fn contradict(one: Term, other: Term) -> bool {
    use Term::{Chosen, Promise, Vote};
    match (one, other) {
        (
            Vote { acceptor, vote },
            Vote {
                acceptor: who,
                vote: its,
            },
        ) => acceptor == who && vote != its,
        (
            Promise { acceptor, ballot },
            Promise {
                acceptor: who,
                ballot: its,
            },
        ) => acceptor == who && ballot != its,
        // "Nothing is chosen" contradicts a chosen value. Two different values do not contradict each other, because
        // both can be chosen if a rule is broken.
        (Chosen(one), Chosen(other)) => one.is_none() != other.is_none(),
        _ => false,
    }
}

fn reach_error(why: String) -> ModelError {
    ModelError::Reach { why }
}

/// Parses terms, ballots and values against the names and bounds of a model.
struct Reader<'a> {
    model: &'a Model,
    names: &'a ModelNames,
    /// Whether the model is of Multi-Paxos. `no-op` is then a valid value, whose number follows those of the commands.
    has_noop: bool,
}

impl Reader<'_> {
    /// Parses one term.
    fn term(&self, written: &str) -> Result<Term, ModelError> {
        if let Some(value) = written.strip_prefix("chosen=") {
            let value = match value.trim() {
                "-" => None,
                value => Some(self.value(written, value)?),
            };
            return Ok(Term::Chosen(value));
        }
        // An acceptor's name may itself contain `=` or `^`, so take the longest name that matches.
        let acceptors = (0..).zip(&self.names.acceptors);
        let rest = acceptors.filter_map(|(acceptor, name)| {
            let rest = written.strip_prefix(&**name)?.trim_start();
            rest.starts_with(['=', '^'])
                .then_some((name.len(), acceptor, rest))
        });
        let Some((_, acceptor, rest)) = rest.max() else {
            let known = self.names.acceptors.join(", ");
            return Err(reach_error(format!(
                "{written:?} names none of the acceptors {known}; use terms like A=1:x, A=-, A^2, chosen=x or chosen=-"
            )));
        };
        let what = rest[1..].trim();
        if rest.starts_with('^') {
            let ballot = self.known_ballot(written, what)?;
            return Ok(Term::Promise { acceptor, ballot });
        }
        let vote = match what {
            "-" => None,
            vote => {
                let Some((ballot, value)) = vote.split_once(':') else {
                    return Err(reach_error(format!(
                        "{written:?} must name a ballot and a value, as in A=1:x, or no vote: A=-"
                    )));
                };
                let ballot = self.known_ballot(written, ballot.trim())?;
                Some((ballot, self.value(written, value.trim())?))
            }
        };
        Ok(Term::Vote { acceptor, vote })
    }

    /// Parses a ballot, given by its number from 1 or by its name.
    fn ballot(&self, text: &str) -> Option<u32> {
        let number = text.parse::<u32>().ok().and_then(|it| it.checked_sub(1));
        let mut ballots = 0..self.model.ballots;
        ballots.find(|&it| Some(it) == number || self.names.ballot(it) == text)
    }

    fn known_ballot(&self, written: &str, text: &str) -> Result<u32, ModelError> {
        self.ballot(text).ok_or_else(|| {
            let ballots = 1..=self.model.ballots;
            let known =
                ballots.map(|number| format!("{number} ({})", self.names.ballot(number - 1)));
            let known = known.collect::<Vec<_>>().join(", ");
            let limit = if self.has_noop { LOG_LIMIT } else { BALLOT_LIMIT };
            reach_error(format!(
                "{written:?} names ballot {text:?}, but the ballots are {known}; the limit is {limit}"
            ))
        })
    }

    /// Parses a value, given by its text or by its letter.
    fn value(&self, written: &str, text: &str) -> Result<u32, ModelError> {
        if self.has_noop && text == "no-op" {
            return Ok(self.model.values);
        }
        let values = &self.names.values[..self.model.values as usize];
        let named = values.iter().position(|value| **value == *text);
        let lettered = || LETTERS.iter().position(|letter| *letter == text);
        let place = named
            .or_else(lettered)
            .filter(|place| *place < values.len());
        place.map(|place| place as u32).ok_or_else(|| {
            let known = values.iter().map(|value| shorten_value(value));
            let known = known.collect::<Vec<_>>().join(", ");
            reach_error(format!(
                "{written:?} names value {text:?}, but the values are {known}; x, y and z mean the first three"
            ))
        })
    }
}
