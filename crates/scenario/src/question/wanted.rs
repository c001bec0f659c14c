//! What is looked for, as somebody writes it: `A=1:x, B=2:y, C=-`.

use crate::checker::{BALLOT_LIMIT, Fair, LOG_LIMIT, Model, ModelError, ModelNames, Term, Wanted};
use crate::simulation::shorten_value;

/// Values without their names, in their order.
const LETTERS: [&str; 3] = ["x", "y", "z"];

/// What happens in some run, by name, and what it is.
pub const EVENTS: [(&str, &str); 4] = [
    ("chosen-twice", "a value is chosen in two ballots"),
    ("gives-way", "a proposer adopts a value other than its own"),
    ("split", "every acceptor has voted, and nothing is chosen"),
    ("stuck", "nothing is chosen, and no step is possible"),
];

/// The one of [`EVENTS`] with this name, as what is looked for.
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

/// The number of ballots that was asked for, or else as many as a state's terms need.
pub(super) fn ballots(asked: Option<u32>, reach: Option<&str>, most: u32) -> Option<u32> {
    // A ballot out of range is reported when its term is read.
    asked.or_else(|| highest_ballot(reach?).filter(|named| (3..=most).contains(named)))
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

/// The highest slot that a term names.
pub(super) fn highest_slot(text: &str) -> Option<u32> {
    text.split(',')
        .filter_map(|term| Some(without_slot(term)?.0))
        .max()
}

/// A state of a log, slot by slot. A term without a slot is about slot 1.
///
/// # Errors
/// If a term names a slot out of range, or as [`state`].
#[cold]
pub(super) fn state_of_log(
    text: &str,
    slots: u32,
    model: &Model,
    names: &ModelNames,
) -> Result<Vec<(u32, Wanted)>, ModelError> {
    let mut terms = vec![Vec::new(); slots as usize];
    for written in text.split(',').map(str::trim) {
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
            return Err(wrong(format!(
                "{written:?} names slot {slot}, but this model has slots 1 to {slots}; the limit is {LOG_LIMIT}"
            )));
        };
        // Read alone first, so that an error quotes the term as it was written.
        state(&term, model, names, true).map_err(|error| match error {
            ModelError::Reach { why } => {
                wrong(why.replacen(&format!("{term:?}"), &format!("{written:?}"), 1))
            }
            other => other,
        })?;
        terms.push(term);
    }
    let mut wanted = Vec::new();
    for (slot, terms) in (0..).zip(terms).filter(|(_, terms)| !terms.is_empty()) {
        wanted.push((slot, state(&terms.join(", "), model, names, true)?));
    }
    let is_alone = |(_, one): &(u32, Wanted)| {
        matches!(one, Wanted::Rest(_)) || *one == Wanted::State(vec![Term::GaveWay])
    };
    match wanted.len() > 1 && wanted.iter().any(is_alone) {
        true => Err(wrong(
            "stuck and gives-way cannot be combined with other terms".into(),
        )),
        false => Ok(wanted),
    }
}

/// Says in words what a search for this state or event looks for.
pub(super) fn describe(text: &str) -> String {
    let (slot, name) =
        without_slot(text).map_or((None, text.into()), |(slot, name)| (Some(slot), name));
    match (EVENTS.iter().find(|(known, _)| *known == name.trim()), slot) {
        (Some((_, what)), Some(slot)) => format!("in slot {slot}, {what}"),
        (Some((_, what)), None) => (*what).into(),
        (None, _) => format!("the state is “{text}”"),
    }
}

/// The highest ballot that is named by its number, so that there are as many.
fn highest_ballot(text: &str) -> Option<u32> {
    if text.split('[').next()?.trim() == "split" {
        // Of three acceptors with two ballots, two have the same vote.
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

/// A state, term by term.
///
/// # Errors
/// If a term names nothing that there is, or two of them cannot both be so.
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
        return Err(wrong(String::from(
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
            return Err(wrong(format!("{written:?} contradicts {other:?}")));
        }
        terms.push((term, written));
    }
    Ok(Wanted::State(
        terms.into_iter().map(|(term, _)| term).collect(),
    ))
}

/// Who goes on: acceptors by their names, and ballots, whose proposers do.
///
/// # Errors
/// If one of them is neither.
#[cold]
pub(super) fn fair(all: &[String], model: &Model, names: &ModelNames) -> Result<Fair, ModelError> {
    if all.is_empty() {
        return Ok(usual(model));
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
        // Who starts a ballot need not go on with it.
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
        fair.starts |= 1 << ballot;
        fair.proposes |= u32::from(!only_starts) << ballot;
    }
    Ok(fair)
}

/// The fewest that are enough: the proposer of the highest ballot, which nobody can outbid, and as many
/// acceptors as each phase needs.
fn usual(model: &Model) -> Fair {
    if !model.protocol.has_ballots() {
        return Fair::ALL;
    }
    let last = 1 << (model.ballots - 1);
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
        // Two values may be, where a rule is broken.
        (Chosen(one), Chosen(other)) => one.is_none() != other.is_none(),
        _ => false,
    }
}

fn wrong(why: String) -> ModelError {
    ModelError::Reach { why }
}

struct Reader<'a> {
    model: &'a Model,
    names: &'a ModelNames,
    /// Whether `no-op` names the value after the last one.
    has_noop: bool,
}

impl Reader<'_> {
    /// What one term says.
    fn term(&self, written: &str) -> Result<Term, ModelError> {
        if let Some(value) = written.strip_prefix("chosen=") {
            let value = match value.trim() {
                "-" => None,
                value => Some(self.value(written, value)?),
            };
            return Ok(Term::Chosen(value));
        }
        // A name may have such a sign itself, so that the longest one that fits is meant.
        let acceptors = (0..).zip(&self.names.acceptors);
        let rest = acceptors.filter_map(|(acceptor, name)| {
            let rest = written.strip_prefix(&**name)?.trim_start();
            rest.starts_with(['=', '^'])
                .then_some((name.len(), acceptor, rest))
        });
        let Some((_, acceptor, rest)) = rest.max() else {
            let known = self.names.acceptors.join(", ");
            return Err(wrong(format!(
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
                    return Err(wrong(format!(
                        "{written:?} must name a ballot and a value, as in A=1:x, or no vote: A=-"
                    )));
                };
                let ballot = self.known_ballot(written, ballot.trim())?;
                Some((ballot, self.value(written, value.trim())?))
            }
        };
        Ok(Term::Vote { acceptor, vote })
    }

    /// A ballot by its number from 1, or by its name.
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
            wrong(format!(
                "{written:?} names ballot {text:?}, but the ballots are {known}; the limit is {limit}"
            ))
        })
    }

    /// A value by its name, or by its letter.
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
            wrong(format!(
                "{written:?} names value {text:?}, but the values are {known}; x, y and z mean the first three"
            ))
        })
    }
}
