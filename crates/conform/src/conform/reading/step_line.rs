//! Converts one JSON or logfmt object of a trace, such as `{"node":"A","step":"promise",…}`, to a step of a process. A
//! *place* is the `key` and `slot` that a step or a vote belongs to.

use std::borrow::Cow;

use crate::base::{Vote, shorten};
use crate::scenario::fields::Field;
use crate::scenario::json::{Json, Node};

use super::builder::Builder;
use super::json_value::{Object, canonical, is_nothing, name, number, unquoted, word};
use super::noise::{self, Unknown};
use super::trace::{Place, Slot, Step, Votes};
use super::vocabulary::{Name, Vocabulary};

/// An object that has a `step` field, with the context needed to read it.
pub struct StepLine<'a, 'b> {
    pub builder: &'b mut Builder,
    pub vocabulary: &'a Vocabulary,
    pub object: &'a Object<'a>,
    /// The line's number.
    pub number: u32,
    /// Whether the format has no types, so that `5` and `"5"` are the same value.
    pub is_untyped: bool,
}

/// The votes that a promise reports, each with its place.
type Reports = Vec<(Place, Vote)>;

impl<'a> StepLine<'a, '_> {
    /// Adds the step to the trace, or counts it as skipped. The error names the field.
    pub fn read(&mut self, step: &Node) -> Result<(), String> {
        let called = word(step).unwrap_or("").trim();
        let step = match self.vocabulary.step(called) {
            Some("send" | "receive" | "skip") => return self.skip(called),
            Some(step) if noise::is_refused(self.vocabulary, self.object, step) => {
                return self.skip("refused");
            }
            Some(known) => known,
            None => return self.unknown(step, called),
        };
        let who = self.need(Name::Node)?;
        let who = name(&who).ok_or_else(|| self.wrong(Name::Node, &who, "a name"))?;
        for (name, _) in self
            .object
            .iter()
            .filter(|(name, _)| !self.vocabulary.reads(name))
        {
            self.builder.source.ignore(name);
        }
        let place = self.place(step);
        let step = match step {
            "prepare" => Step::Prepare {
                ballot: self.ballot()?,
            },
            "promise" => Step::Promise {
                ballot: self.ballot()?,
                votes: self.votes(place)?,
            },
            "propose" => Step::Propose { vote: self.vote()? },
            "accept" => Step::Accept { vote: self.vote()? },
            "learn" => Step::Learn {
                value: self.value()?,
            },
            "crash" => Step::Crash,
            _ => Step::Restart,
        };
        let time = self
            .get(Name::Time)
            .and_then(|node| time(&node, &mut self.builder.origin))
            .unwrap_or(f64::NAN);
        self.builder.push(self.number, time, who, place, step);
        Ok(())
    }

    fn skip(&mut self, called: &str) -> Result<(), String> {
        self.builder.source.skip(called);
        Ok(())
    }

    /// Handles a step with the unknown name `called`: skips it, records a membership change, or fails.
    fn unknown(&mut self, step: &Node, called: &str) -> Result<(), String> {
        match noise::unknown_step(self.vocabulary, self.object, called) {
            Unknown::Harmless => {}
            Unknown::Membership
                if self
                    .builder
                    .declarations
                    .add_change(self.number, self.object)? =>
            {
                return Ok(());
            }
            Unknown::Membership => _ = self.builder.source.membership.get_or_insert(self.number),
            Unknown::Suspect => {
                let (known, called) = (
                    self.vocabulary
                        .protocol_steps()
                        .collect::<Vec<_>>()
                        .join(", "),
                    shorten(called, 40),
                );
                let must_be = format!(
                    "one of {known}; map it, as in --map accept={called}, or skip it with --map skip={called}"
                );
                return Err(self.wrong(Name::Step, step, &must_be));
            }
        }
        self.skip(called)
    }

    /// Reads the line's `key` and `slot`. A promise may give the first slot that it covers as `from` instead.
    fn place(&mut self, step: &str) -> Place {
        let present = |name| self.get(name).filter(|node| node.json != Json::Null);
        let (key, slot) = (present(Name::Key), present(Name::Slot));
        let from = (slot.is_none() && step == "promise")
            .then(|| present(Name::From))
            .flatten();
        let mut place = Place::NOWHERE;
        if let Some(key) = key {
            place.key = self.builder.keys.abridged(&canonical(&key));
        }
        match (slot, from.and_then(|from| whole(&from))) {
            (Some(slot), _) => match whole(&slot) {
                Some(number) => place.in_slot(number),
                None => Place {
                    slot: Slot::Text,
                    number: self.builder.keys.abridged(&canonical(&slot)).into(),
                    ..place
                },
            },
            (None, Some(number)) => Place {
                slot: Slot::From,
                number,
                ..place
            },
            (None, None) => place,
        }
    }

    fn ballot(&mut self) -> Result<crate::base::Ballot, String> {
        let ballot = self.need(Name::Ballot)?;
        self.builder
            .ballot(self.vocabulary.theirs(Name::Ballot), &ballot)
    }

    fn value(&mut self) -> Result<crate::base::Value, String> {
        let value = self.need(Name::Value)?;
        Ok(self.value_of(&value))
    }

    fn value_of(&mut self, value: &Node) -> crate::base::Value {
        let is_scalar =
            |text: &&str| text.parse::<i128>().is_ok() || ["true", "false", "null"].contains(text);
        match word(value).filter(|_| self.is_untyped).filter(is_scalar) {
            Some(text) => self.builder.value(text),
            None => self.builder.value(&canonical(value)),
        }
    }

    fn vote(&mut self) -> Result<Vote, String> {
        Ok(Vote {
            ballot: self.ballot()?,
            value: self.value()?,
        })
    }

    /// Reads the votes that a promise reports: from the field `votes`, from `vote`, or from two top-level fields with
    /// the vote's ballot and value.
    fn votes(&mut self, place: Place) -> Result<Votes, String> {
        let mut reports = Reports::new();
        // The two top-level fields take precedence only if the user has named them with `--map`.
        let flat = self
            .vocabulary
            .is_mapped(Name::VoteBallot)
            .then(|| self.get(Name::VoteBallot))
            .flatten();
        if let Some(ballot) = flat {
            let value = self.get(Name::VoteValue);
            self.report(place, Some(&ballot), value.as_deref(), &mut reports)?;
        } else if let Some(votes) = self.get(Name::Votes) {
            let inner = unquoted(&votes);
            self.many(place, inner.as_ref().unwrap_or(&votes), &mut reports)?;
        } else if let Some(vote) = self.get(Name::Vote) {
            let inner = unquoted(&vote);
            self.one(place, inner.as_ref().unwrap_or(&vote), &mut reports)?;
        } else if let Some(ballot) = self.get(Name::VoteBallot) {
            let value = self.get(Name::VoteValue);
            self.report(place, Some(&ballot), value.as_deref(), &mut reports)?;
        } else {
            let typo = [Name::Vote, Name::Votes]
                .into_iter()
                .find_map(|name| noise::misspelled(self.vocabulary, self.object, name));
            return match typo {
                Some(typo) => Err(format!(
                    "vote is missing, but the line has {typo:?}; if that is the vote, pass --map vote={typo}"
                )),
                None => Ok(Votes::UNLOGGED),
            };
        }
        Ok(self.builder.report(reports))
    }

    /// Reads a list of votes, or an object from slots to votes.
    fn many(&mut self, place: Place, votes: &Node, reports: &mut Reports) -> Result<(), String> {
        const SHAPES: &str = "a list of votes, or an object from slot numbers to votes";
        match &votes.json {
            Json::List(items) => items
                .iter()
                .try_for_each(|vote| self.one(place, vote, reports)),
            Json::Object(slots) => slots.iter().try_for_each(|(slot, vote)| {
                let slot = slot
                    .parse()
                    .map_err(|_| self.wrong(Name::Votes, votes, SHAPES))?;
                self.builder.reports_slots = true;
                self.one(place.in_slot(slot), vote, reports)
            }),
            _ if is_nothing(votes) => Ok(()),
            _ => Err(self.wrong(Name::Votes, votes, SHAPES)),
        }
    }

    /// Reads one reported vote: a spelling of "no vote", a pair, or an object.
    fn one(&mut self, mut place: Place, vote: &Node, reports: &mut Reports) -> Result<(), String> {
        match &vote.json {
            _ if is_nothing(vote) || matches!(word(vote), Some("0" | "-1")) => Ok(()),
            Json::List(pair) if pair.len() == 2 => {
                self.report(place, Some(&pair[0]), Some(&pair[1]), reports)
            }
            Json::Object(fields) => {
                let get = |name| self.vocabulary.within(fields, name);
                if let Some(slot) = get(Name::Slot) {
                    let number = whole(&slot)
                        .ok_or_else(|| self.wrong(Name::Slot, &slot, "a whole number"))?;
                    // A single-decree vote may repeat the slot of its line, so only a different slot is a sign of
                    // Multi-Paxos.
                    self.builder.reports_slots |= place != place.in_slot(number);
                    place = place.in_slot(number);
                }
                let ballot = get(Name::VoteBallot).or_else(|| get(Name::Ballot));
                let value = get(Name::VoteValue).or_else(|| get(Name::Value));
                self.report(place, ballot.as_deref(), value.as_deref(), reports)
            }
            _ => Err(self.wrong(
                Name::Vote,
                vote,
                "null, an object with ballot and value, or a pair [ballot, value]",
            )),
        }
    }

    /// Adds a reported vote to `reports`, unless its ballot and value mean "no vote".
    fn report(
        &mut self,
        place: Place,
        ballot: Option<&Node>,
        value: Option<&Node>,
        reports: &mut Reports,
    ) -> Result<(), String> {
        let [ballot_name, value_name] =
            [Name::VoteBallot, Name::VoteValue].map(|name| self.vocabulary.theirs(name));
        let ballot = ballot.ok_or_else(|| format!("{ballot_name} is missing"))?;
        let is_empty =
            value.is_none_or(|value| is_nothing(value) || matches!(word(value), Some("0" | "-1")));
        let Some(label) = self.builder.label(ballot_name, ballot)? else {
            return match value.filter(|_| !is_empty) {
                Some(value) => {
                    Err(self.wrong(Name::VoteValue, value, "empty if the vote has no ballot"))
                }
                None => Ok(()),
            };
        };
        // Languages without null, such as Go, write a zero ballot and value for "no vote". If this could also be a real
        // vote, it is kept in `zero_votes` until the whole trace has been read.
        let may_be_none = label.is_zero() && is_empty;
        if may_be_none && (value.is_none() || !self.builder.fits(label)) {
            return Ok(());
        }
        let value = value.ok_or_else(|| format!("{value_name} is missing"))?;
        let vote = Vote {
            ballot: self.builder.number(ballot_name, label)?,
            value: self.value_of(value),
        };
        let zeros = &mut self.builder.zero_votes;
        if may_be_none && zeros.len() < MAX_ZERO_VOTES && !zeros.contains(&vote) {
            zeros.push(vote);
        }
        reports.push((place, vote));
        Ok(())
    }

    fn get(&self, name: Name) -> Option<Cow<'a, Node<'a>>> {
        self.vocabulary.get(self.object, name)
    }

    fn need(&self, name: Name) -> Result<Cow<'a, Node<'a>>, String> {
        self.get(name)
            .ok_or_else(|| match self.vocabulary.theirs(name) {
                theirs if self.vocabulary.is_mapped(name) => format!("{theirs} is missing"),
                ours => {
                    format!("{ours} is missing; if it has another name, pass --map {ours}=NAME")
                }
            })
    }

    fn wrong(&self, name: Name, node: &Node, must_be: &str) -> String {
        format!(
            "{} is {}, but must be {must_be}",
            self.vocabulary.theirs(name),
            Field::alone(node).shown()
        )
    }
}

/// The largest number of distinct zero ballots and values that can stand for "no vote". This allows one for each
/// acceptor of a large cluster.
const MAX_ZERO_VOTES: usize = 64;

fn whole(node: &Node) -> Option<u64> {
    match &node.json {
        Json::Number(digits) => number(digits)?.parse().ok(),
        _ => word(node)?.parse().ok(),
    }
}

/// Reads a timestamp: either a number in any unit, or an RFC 3339 date, which is converted to microseconds. The result
/// counts from `origin`, the whole part of the trace's first timestamp, because an `f64` is too imprecise for
/// nanoseconds since 1970.
fn time(node: &Node, origin: &mut Option<i64>) -> Option<f64> {
    let text = word(node)?;
    let exact = || {
        let (whole, fraction) = text.split_at(text.find('.').unwrap_or(text.len()));
        let is_plain = !text.contains(['-', 'e', 'E']);
        let fraction = if fraction.is_empty() {
            0.0
        } else {
            fraction.parse().ok()?
        };
        Some((whole.parse().ok().filter(|_| is_plain)?, fraction))
    };
    let stamp = || {
        let stamp = chrono::DateTime::parse_from_rfc3339(text).ok()?;
        Some((
            stamp.timestamp_micros(),
            f64::from(stamp.timestamp_subsec_nanos() % 1_000) / 1e3,
        ))
    };
    let (whole, rest): (i64, f64) = exact()
        .or_else(|| Some((0, text.parse().ok()?)))
        .or_else(stamp)?;
    Some(whole.saturating_sub(*origin.get_or_insert(whole)) as f64 + rest)
}
