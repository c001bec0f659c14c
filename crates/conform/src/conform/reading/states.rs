//! Reads traces from the model checkers TLC and Quint, for a specification like Lamport's `Paxos`. Such a trace is a
//! sequence of states, and the steps are the differences between them.
//!
//! The steps come from the new messages in each state or, if the specification has no messages, from changes to
//! `maxBal`, `maxVBal` and `maxVal`: each acceptor's promise, and the ballot and value of its last vote. Lamport calls
//! the messages 1a (`Prepare`), 1b (promise), 2a (`Accept`) and 2b (vote).

use std::sync::Arc;

use crate::base::{Ballot, Value, Vote};
use crate::scenario::fields::Field;
use crate::scenario::json::{Json, Node, list, quote};
use crate::simulation::PROCESS_LIMIT;

use super::builder::Builder;
use super::itf_value::{entries, plain, text, variant};
use super::json_value::{Object, canonical, field, is_nothing, word};
use super::noise::is_refusal;
use super::tables::Texts;
use super::trace::{Place, Step, Votes};

// The names that specifications commonly give to the variable with the messages, and to a message's fields.
const MESSAGES: [&str; 4] = ["msgs", "messages", "sent", "network"];
const BALLOT: [&str; 4] = ["bal", "ballot", "b", "round"];
const VALUE: [&str; 3] = ["val", "value", "v"];
const ACCEPTOR: [&str; 6] = ["acc", "acceptor", "from", "src", "sender", "a"];
const VOTE_BALLOT: [&str; 5] = ["mbal", "maxVBal", "vbal", "voteBal", "lastBal"];
const VOTE_VALUE: [&str; 5] = ["mval", "maxVal", "vval", "voteVal", "lastVal"];

/// Returns a variable's name without its modules: `msgs` for `main::paxos::msgs`.
fn local(name: &str) -> &str {
    name.rsplit("::").next().unwrap_or(name)
}

fn holds_messages(name: &str) -> bool {
    let name = local(name).to_ascii_lowercase();
    MESSAGES.contains(&&*name) || name.starts_with("msgs") && kind(&name).is_some()
}

/// Returns whether the steps are derived from this variable.
pub fn is_read(name: &str) -> bool {
    holds_messages(name) || ["maxBal", "maxVBal", "maxVal"].contains(&local(name))
}

/// Returns Lamport's name for a type of message.
fn kind(name: &str) -> Option<&'static str> {
    let name = name.to_ascii_lowercase();
    // The first match wins, so `prepared` must precede `prepare`, and `accepted` must precede `accept`.
    let names = [
        ("1a", "1a"),
        ("1b", "1b"),
        ("2a", "2a"),
        ("2b", "2b"),
        ("prepared", "1b"),
        ("prepare", "1a"),
        ("promise", "1b"),
        ("accepted", "2b"),
        ("accept", "2a"),
        ("propos", "2a"),
        ("vote", "2b"),
    ];
    names
        .into_iter()
        .find(|(part, _)| name.contains(part))
        .map(|(_, kind)| kind)
}

/// Returns the first field of a message that has one of these names.
fn find<'o, 'a>(fields: &'o Object<'a>, names: &[&str]) -> Option<&'o Node<'a>> {
    names.iter().find_map(|name| field(fields, name))
}

/// Returns a required field of a message. An error is a phrase such as "without bal", which the caller completes.
fn need<'o, 'a>(fields: &'o Object<'a>, names: &[&str]) -> Result<&'o Node<'a>, String> {
    find(fields, names).ok_or_else(|| format!("without {}", names[0]))
}

/// Reads a trace in the Informal Trace Format (ITF), which Quint writes. Its states are numbered from 0.
pub fn itf(builder: &mut Builder, root: &Object, states: &[Node]) -> Result<(), String> {
    if let Some(Json::Object(meta)) = field(root, "#meta").map(|meta| &meta.json)
        && let Some(Json::Object(header)) = field(meta, "paxos").map(|header| &header.json)
    {
        builder.declarations.add(0, header)?;
        if let Some(Json::List(changes)) = field(meta, "changes").map(|changes| &changes.json) {
            for change in changes {
                if let Json::Object(change) = &change.json {
                    builder.declarations.add_change(0, change)?;
                }
            }
        }
    }
    let mut reader = States::new(builder, 0);
    for (number, state) in (0..).zip(states) {
        let Json::Object(variables) = &state.json else {
            return Err(format!("state {number} is not an object"));
        };
        reader.state(number, variables)?;
    }
    reader.finish()
}

/// An acceptor's promise and vote in one state.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Stored {
    promised: Option<Ballot>,
    vote: Option<Vote>,
}

/// Turns states into steps.
pub struct States<'b> {
    builder: &'b mut Builder,
    /// The key of a list's first item: 1 in TLA+, and 0 in Quint.
    first: usize,
    acceptors: Texts,
    /// Each acceptor's variables in the previous state, for a specification without messages.
    stored: Vec<Option<Stored>>,
    /// The number of acceptors, if `maxBal` is a list rather than a function with named keys.
    listed: usize,
    /// The messages seen so far.
    messages: Texts,
    /// Whether any state has had a variable from which steps are derived.
    has_variables: bool,
    has_slots: bool,
    /// The number of the current state.
    number: u32,
}

impl<'b> States<'b> {
    pub fn new(builder: &'b mut Builder, first: usize) -> Self {
        let (acceptors, messages) = Default::default();
        Self {
            builder,
            first,
            acceptors,
            stored: Vec::new(),
            listed: 0,
            messages,
            has_variables: false,
            has_slots: false,
            number: 0,
        }
    }

    pub fn state(&mut self, number: u32, variables: &Object) -> Result<(), String> {
        self.number = number;
        let read = variables.iter().filter(|(name, _)| is_read(name));
        let variables: Vec<(&str, Node)> = read
            .map(|(name, value)| (local(name), plain(value)))
            .collect();
        self.has_variables |= !variables.is_empty();
        let has_messages = variables.iter().any(|(name, _)| holds_messages(name));
        let read = match has_messages {
            true => self.messages(&variables),
            false => self.changes(&variables),
        };
        read.map_err(|why| format!("state {number}: {why}"))
    }

    pub fn finish(mut self) -> Result<(), String> {
        if !self.has_variables {
            return Err(
                "no state has maxBal, maxVBal, maxVal or msgs, the variables of Lamport's Paxos"
                    .into(),
            );
        }
        // If `maxBal` is a list, add an acceptor for each of its items. The list does not say whether its keys begin at
        // 0 or 1, so assume 0 only if a message came from acceptor 0.
        let first = usize::from(self.acceptors.find("0").is_none());
        (first..first + self.listed).for_each(|key| _ = self.acceptors.whole(&key.to_string()));
        let names = self.acceptors.into_list();
        let names: Vec<Arc<str>> = (0..names.len())
            .map(|number| names.get(number).into())
            .collect();
        let declarations = &mut self.builder.declarations;
        if !names.is_empty() {
            let mut json = String::new();
            list(&mut json, &names, |json, name| quote(json, name));
            declarations.default_to("acceptors", json);
        }
        declarations.default_to("complete", "true".into());
        declarations.default_to(
            "protocol",
            if self.has_slots {
                "\"multi-paxos\""
            } else {
                "\"paxos\""
            }
            .into(),
        );
        self.builder.source.set_unit("state");
        Ok(())
    }

    fn push(&mut self, who: Option<&str>, place: Place, step: Step) {
        self.builder.push(
            self.number,
            f64::NAN,
            who.unwrap_or("the proposer"),
            place,
            step,
        );
    }

    /// Derives steps from the messages that are new in a state. The other variables only name the acceptors.
    fn messages(&mut self, variables: &[(&str, Node)]) -> Result<(), String> {
        for (name, value) in variables {
            match &value.json {
                Json::List(messages) if holds_messages(name) => {
                    for message in messages {
                        // Interning gives an unseen message the next unused number, which is how new messages are
                        // recognized.
                        let known = self.messages.list().len();
                        if self.messages.abridged(&(canonical(message) + name)) == known {
                            self.message(name, message)
                                .map_err(|why| format!("{name} has a message {why}"))?;
                        }
                    }
                }
                _ if holds_messages(name) => {
                    return Err(format!("{name} must be a set or a sequence of messages"));
                }
                Json::List(acceptors) => self.listed = acceptors.len(),
                Json::Object(acceptors) => acceptors
                    .iter()
                    .for_each(|(name, _)| _ = self.acceptors.whole(name)),
                _ => {}
            }
        }
        Ok(())
    }

    fn message(&mut self, variable: &str, message: &Node) -> Result<(), String> {
        let (tag, content) =
            variant(message).map_or((None, message), |(tag, content)| (Some(tag), content));
        let fields: &Object = if let Json::Object(fields) = &content.json {
            fields
        } else {
            &[]
        };
        let called = tag
            .or_else(|| find(fields, &["type", "kind", "tag"]).and_then(word))
            .unwrap_or(variable);
        if is_refusal(called) {
            self.builder.source.skip(called);
            return Ok(());
        }
        let kind = kind(called).ok_or_else(|| {
            format!(
                "of type {:?}, which is not 1a, 1b, 2a or 2b",
                crate::base::shorten(called, 40)
            )
        })?;
        // A `Prepare` may be a tagged value that holds nothing but its ballot.
        let ballot = need(fields, &BALLOT).or_else(|why| {
            if tag.is_some() && kind == "1a" {
                Ok(content)
            } else {
                Err(why)
            }
        })?;
        let ballot = self
            .ballot("bal", ballot)
            .map_err(|why| format!("whose {why}"))?
            .ok_or("without a ballot")?;
        let place =
            find(fields, &["slot"]).map_or(Ok(Place::NOWHERE), |slot| self.slot(&text(slot)))?;
        let step = match kind {
            "1a" => Step::Prepare { ballot },
            "1b" => Step::Promise {
                ballot,
                votes: self.promise_reports(fields, place)?,
            },
            _ => {
                let vote = Vote {
                    ballot,
                    value: self.builder.value(&canonical(need(fields, &VALUE)?)),
                };
                if kind == "2a" {
                    Step::Propose { vote }
                } else {
                    Step::Accept { vote }
                }
            }
        };
        let by = step
            .needs_acceptor()
            .then(|| need(fields, &ACCEPTOR).map(text))
            .transpose()?;
        by.iter().for_each(|name| _ = self.acceptors.whole(name));
        self.push(by.as_deref(), place, step);
        Ok(())
    }

    /// Reads and stores the votes that a `1b` message reports.
    fn promise_reports(&mut self, fields: &Object, place: Place) -> Result<Votes, String> {
        let reports = match (find(fields, &["votes", "voted"]), find(fields, &["vote"])) {
            (Some(votes), _) => self.reports(votes)?,
            (None, Some(vote)) => Vec::from_iter(self.record(vote)?.map(|vote| (place, vote))),
            (None, None) => Vec::from_iter(
                self.vote(need(fields, &VOTE_BALLOT)?, need(fields, &VOTE_VALUE)?)?
                    .map(|vote| (place, vote)),
            ),
        };
        Ok(self.builder.report(reports))
    }

    fn slot(&mut self, slot: &str) -> Result<Place, String> {
        self.has_slots = true;
        Ok(Place::NOWHERE.in_slot(
            slot.parse()
                .map_err(|_| "whose slot is not a whole number")?,
        ))
    }

    /// Reads a function from slots to votes, or a set of votes that name their slots.
    fn reports(&mut self, votes: &Node) -> Result<Vec<(Place, Vote)>, String> {
        let mut reports = Vec::new();
        for (key, vote) in
            entries(votes, self.first).ok_or("whose votes are not a function or a set")?
        {
            let own = if let Json::Object(fields) = &vote.json {
                field(fields, "slot").map(text)
            } else {
                None
            };
            let place = self.slot(&own.unwrap_or(key))?;
            reports.extend(self.record(vote)?.map(|vote| (place, vote)));
        }
        Ok(reports)
    }

    /// Reads a vote that is a record or a pair.
    fn record(&mut self, vote: &Node) -> Result<Option<Vote>, String> {
        let vote = variant(vote).map_or(vote, |(_, content)| content);
        let parts = match &vote.json {
            _ if is_nothing(vote) => return Ok(None),
            Json::List(pair) if pair.len() == 2 => Some((&pair[0], &pair[1])),
            Json::Object(fields) => BALLOT
                .iter()
                .find_map(|name| field(fields, name))
                .zip(VALUE.iter().find_map(|name| field(fields, name))),
            _ => None,
        };
        let (ballot, value) = parts
            .ok_or_else(|| format!("whose vote {} lacks bal or val", Field::alone(vote).shown()))?;
        self.vote(ballot, value)
    }

    fn vote(&mut self, ballot: &Node, value: &Node) -> Result<Option<Vote>, String> {
        // A specification whose ballots begin at 1 uses 0 for "no ballot". Assume that meaning if the value has never
        // been proposed. For a specification without messages, `change` takes the spelling of "no vote" from the
        // initial state instead.
        let is_zero = word(ballot) == Some("0")
            && self.builder.values.find(&canonical(value)).is_none()
            && !self.stores_votes();
        let ballot = if is_zero {
            None
        } else {
            self.ballot("the ballot of a vote", ballot)?
        };
        Ok(ballot.map(|ballot| Vote {
            ballot,
            value: self.value(value),
        }))
    }

    fn stores_votes(&self) -> bool {
        !self.stored.is_empty()
    }

    /// Reads a vote's value. If the specification wraps it in an option type of its own, and only the content is a
    /// known value, this uses the content.
    fn value(&mut self, value: &Node) -> Value {
        let own = canonical(value);
        let inner = variant(value).map(|(_, content)| canonical(content));
        let is_known = |json: &String| self.builder.values.find(json).is_some();
        let json = inner
            .filter(|inner| !is_known(&own) && is_known(inner))
            .unwrap_or(own);
        self.builder.value(&json)
    }

    fn ballot(&mut self, name: &str, ballot: &Node) -> Result<Option<Ballot>, String> {
        let label = self
            .builder
            .label(name, variant(ballot).map_or(ballot, |(_, content)| content))?;
        label
            .map(|label| self.builder.number(name, label))
            .transpose()
    }

    /// Derives steps from changes to the acceptors' variables, for a specification without messages.
    fn changes(&mut self, variables: &[(&str, Node)]) -> Result<(), String> {
        let function = |name: &str| {
            let value = variables
                .iter()
                .find(|(its, _)| *its == name)
                .map(|(_, value)| entries(value, self.first));
            value
                .map(|entries| entries.ok_or(format!("{name} must be a function of the acceptors")))
                .transpose()
        };
        let (promises, ballots, values) = (
            function("maxBal")?,
            function("maxVBal")?,
            function("maxVal")?,
        );
        if [&promises, &ballots, &values]
            .into_iter()
            .flatten()
            .any(|function| function.len() > PROCESS_LIMIT)
        {
            return Err(format!(
                "there are more than {PROCESS_LIMIT} acceptors, which is the limit"
            ));
        }
        let position_in = |function: &Option<Vec<(String, &'_ Node<'_>)>>, who: &str| {
            function.iter().flatten().position(|(name, _)| name == who)
        };
        for (who, _) in promises.as_ref().or(ballots.as_ref()).into_iter().flatten() {
            let at = self.acceptors.whole(who) as usize;
            self.stored.resize(self.stored.len().max(at + 1), None);
            let mut now = Stored::default();
            if let Some((promises, at)) = promises.as_ref().zip(position_in(&promises, who)) {
                now.promised = self.ballot("maxBal", promises[at].1)?;
            }
            if let Some((ballots, at)) = ballots.as_ref().zip(position_in(&ballots, who)) {
                let value = values
                    .as_ref()
                    .zip(position_in(&values, who))
                    .ok_or("maxVal is missing, but maxVBal is there")?;
                now.vote = self.vote(ballots[at].1, value.0[value.1].1)?;
            }
            self.change(who, at, now, ballots.is_some());
        }
        Ok(())
    }

    /// Derives an acceptor's steps from its variables `now` and in the previous state. `has_votes` says whether the
    /// specification has `maxVBal`.
    fn change(&mut self, who: &str, at: usize, now: Stored, has_votes: bool) {
        // An acceptor's first state is not a step. Its vote shows how the specification writes "no vote", so remember
        // that.
        let Some(before) = self.stored[at].replace(now) else {
            self.builder.zero_votes.extend(
                now.vote
                    .filter(|vote| !self.builder.zero_votes.contains(vote)),
            );
            return;
        };
        let is_vote = |vote: &Vote| !self.builder.zero_votes.contains(vote);
        let (voted, vote) = (before.vote.filter(is_vote), now.vote.filter(is_vote));
        // A vote also raises the promise to the vote's ballot. Do not count that as a separate promise.
        let is_new_promise = now.promised != before.promised
            && now.promised != vote.filter(|_| vote != voted).map(|vote| vote.ballot);
        // An acceptor that loses its vote or its promise has crashed.
        if vote.is_none() && voted.is_some() || now.promised.is_none() && before.promised.is_some()
        {
            return self.push(Some(who), Place::NOWHERE, Step::Crash);
        }
        if let Some(vote) = vote.filter(|_| vote != voted) {
            self.push(Some(who), Place::NOWHERE, Step::Accept { vote });
        }
        if let Some(ballot) = now.promised.filter(|_| is_new_promise) {
            let votes = if has_votes {
                self.builder.report(vote.map(|vote| (Place::NOWHERE, vote)))
            } else {
                Votes::UNLOGGED
            };
            self.push(Some(who), Place::NOWHERE, Step::Promise { ballot, votes });
        }
    }
}
