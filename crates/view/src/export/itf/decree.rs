//! Writes a run of single-decree Paxos as states in the Informal Trace Format (ITF), with the variables of Lamport's
//! TLA+ specification.

use crate::export::lamport::{Acceptor, Message, State, Vote};
use crate::simulation::Event;

use super::writer::{Variables, Writer, map};

pub struct Decree<'a> {
    writer: &'a Writer<'a>,
    state: State,
}

impl<'a> Decree<'a> {
    pub fn at_start(writer: &'a Writer<'a>) -> Self {
        let state = State::at_start(writer.played.cluster());
        Self { writer, state }
    }

    /// Writes the variable `name` as a function from each acceptor to what `value` writes for it.
    fn map(&self, text: &mut String, name: &str, value: impl Fn(&mut String, &Acceptor)) {
        self.writer.variable(text, name);
        map(text, &self.state.acceptors, |text, (id, acceptor)| {
            self.writer.process(text, *id);
            text.push_str(", ");
            value(text, acceptor);
        });
    }

    /// Writes a message as a record with the fields of the specification.
    fn message(&self, text: &mut String, message: &Message) {
        let (kind, from, ballot) = match *message {
            Message::P1a(ballot) => ("1a", None, ballot),
            Message::P1b(from, ballot, _) => ("1b", Some(from), ballot),
            Message::P2a(ballot, _) => ("2a", None, ballot),
            Message::P2b(from, ballot, _) => ("2b", Some(from), ballot),
        };
        text.push_str(&self.writer.message(kind, from, ballot));
        match *message {
            Message::P1a(_) => {}
            Message::P1b(_, _, vote) => self.reported(text, vote),
            Message::P2a(_, value) | Message::P2b(_, _, value) => {
                text.push_str(", \"val\": ");
                self.writer.value(text, Some(value));
            }
        }
        text.push('}');
    }

    fn reported(&self, text: &mut String, vote: Option<Vote>) {
        text.push_str(", \"mbal\": ");
        self.writer.ballot(text, vote.map(|(ballot, _)| ballot));
        text.push_str(", \"mval\": ");
        self.writer.value(text, vote.map(|(_, value)| value));
    }
}

impl Variables for Decree<'_> {
    fn names(&self) -> &'static [&'static str] {
        &["maxBal", "maxVBal", "maxVal", "msgs"]
    }

    fn apply(&mut self, events: &[Event]) -> bool {
        let mutations = self.writer.played.cluster().mutations();
        self.state.apply(events, mutations)
    }

    fn write(&self, text: &mut String) {
        let writer = self.writer;
        self.map(text, "maxBal", |text, its| writer.ballot(text, its.max_bal));
        self.map(text, "maxVBal", |text, its| {
            writer.ballot(text, its.vote.map(|(ballot, _)| ballot));
        });
        self.map(text, "maxVal", |text, its| {
            writer.value(text, its.vote.map(|(_, value)| value));
        });
        writer.messages(text, &self.state.msgs, |text, one| self.message(text, one));
    }
}
