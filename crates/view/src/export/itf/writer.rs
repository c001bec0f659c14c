//! Writes the parts that all traces in the Informal Trace Format (ITF) share: the header, and numbers, names, functions
//! and sets.

use std::borrow::Cow;
use std::fmt::Write as _;

use crate::base::{Ballot, ProcessId, Value};
use crate::record::Configuration;
use crate::scenario::Played;
use crate::scenario::json::{list, quote};
use crate::simulation::{Envelope, Event, Fact};

/// The string that stands for "no value".
pub const NO_VALUE: &str = "(none)";

/// The variables of a specification, which follow a run event by event.
pub trait Variables {
    /// Returns the names of the variables.
    fn names(&self) -> &'static [&'static str];

    /// Applies the first of these events, and may look ahead at the later ones. Returns whether a variable changed.
    fn apply(&mut self, events: &[Event]) -> bool;

    /// Writes each variable with its name.
    fn write(&self, text: &mut String);
}

/// Writes the ballots, values and processes of one run as ITF values.
pub struct Writer<'a> {
    pub played: &'a Played,
    /// All ballots of the run, in ascending order.
    pub ballots: Vec<Ballot>,
}

impl<'a> Writer<'a> {
    pub fn of(played: &'a Played) -> Self {
        // Every ballot begins with a message, so the sent messages name all ballots.
        let sent = played
            .events()
            .iter()
            .filter_map(|event| match &event.fact {
                Fact::Sent(Envelope { message, .. }) => message.ballot(),
                _ => None,
            });
        let mut ballots: Vec<_> = sent.collect();
        ballots.sort_unstable();
        ballots.dedup();
        Self { played, ballots }
    }

    /// Returns the text before the first state.
    pub fn head(&self, variables: &[&str]) -> String {
        let mut text = String::from("{\n  \"#meta\": {\n    \"format\": \"ITF\",\n");
        text.push_str(
            "    \"format-description\": \"https://apalache-mc.org/docs/adr/015adr-trace.html\",\n",
        );
        text.push_str("    \"source\": ");
        quote(&mut text, self.played.title());
        text.push_str(",\n    \"description\": \"A run in the variables of Paxos\",\n");
        if let Some(configuration) = Configuration::of(&self.played.scenario().setup) {
            let _ = writeln!(text, "    \"paxos\": {},", configuration.to_json());
        }
        if let Some(all) = self.played.cluster().membership() {
            text.push_str("    \"changes\": ");
            list(&mut text, &all.configurations()[1..], |text, its| {
                text.push_str(&Configuration::change_json(
                    &self.played.scenario().setup,
                    its.from,
                    its.quorums.acceptors(),
                ));
            });
            text.push_str(",\n");
        }
        text.push_str("    \"ballots\": ");
        let names = self.played.names();
        let ballots = self.ballots.iter().enumerate();
        let ballots =
            ballots.map(|(number, ballot)| format!("{number} is {}", names.ballot_text(*ballot)));
        quote(&mut text, &ballots.collect::<Vec<_>>().join(", "));
        text.push_str("\n  },\n  \"vars\": ");
        list(&mut text, variables, |text, name| quote(text, name));
        text.push_str(",\n  \"states\": [\n");
        text
    }

    /// Writes a separator and the name of a variable.
    pub fn variable(&self, text: &mut String, name: &str) {
        let _ = write!(text, ",\n     \"{name}\": ");
    }

    /// Returns the start of a message's JSON object: its type, its acceptor if it has one, and its ballot.
    pub fn message(&self, kind: &str, from: Option<ProcessId>, ballot: Ballot) -> String {
        let mut text = format!("{{\"type\": \"{kind}\"");
        if let Some(from) = from {
            text.push_str(", \"acc\": ");
            self.process(&mut text, from);
        }
        text.push_str(", \"bal\": ");
        self.ballot(&mut text, Some(ballot));
        text
    }

    /// Writes the variable `msgs`.
    pub fn messages<T>(
        &self,
        text: &mut String,
        messages: impl IntoIterator<Item = T>,
        mut message: impl FnMut(&mut String, T),
    ) {
        self.variable(text, "msgs");
        text.push_str("{\"#set\": [");
        for (index, one) in messages.into_iter().enumerate() {
            text.push_str(if index == 0 {
                "\n       "
            } else {
                ",\n       "
            });
            message(text, one);
        }
        text.push_str("]}");
    }

    /// Writes a ballot as its index in `ballots`.
    pub fn ballot(&self, text: &mut String, ballot: Option<Ballot>) {
        let place = ballot.and_then(|ballot| self.ballots.binary_search(&ballot).ok());
        // As in the specification, "no ballot" is -1, which is lower than every ballot.
        number(text, place.map_or(-1, |place| place as i64));
    }

    /// Writes a value, or `NO_VALUE` for `None`. A real value with that same text is wrapped in quotation marks until
    /// it is unique.
    pub fn value(&self, text: &mut String, value: Option<Value>) {
        let cluster = self.played.cluster();
        let mut name = Cow::from(value.map_or(NO_VALUE, |value| cluster.text(value)));
        if value.is_some() && name == NO_VALUE {
            // A user can propose the very text that stands for "no value".
            while cluster.values().iter().any(|known| **known == *name) {
                name = format!("“{name}”").into();
            }
        }
        quote(text, &name);
    }

    pub fn process(&self, text: &mut String, id: ProcessId) {
        quote(text, &self.played.scenario().setup.spec(id).name);
    }
}

/// Writes an integer. ITF wraps it in a string, because JSON readers may round large numbers.
pub fn number(text: &mut String, number: i64) {
    let _ = write!(text, "{{\"#bigint\": \"{number}\"}}");
}

/// Writes a TLA+ function as a list of pairs. `pair` writes one key, a comma and its value.
pub fn map<T>(text: &mut String, keys: impl IntoIterator<Item = T>, pair: impl Fn(&mut String, T)) {
    text.push_str("{\"#map\": ");
    list(text, keys, |text, key| {
        text.push('[');
        pair(text, key);
        text.push(']');
    });
    text.push('}');
}
