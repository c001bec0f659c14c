//! [`Anchor`]: identifies an event by its content, so that it can be found again when its time changes.

use std::sync::Arc;

use crate::base::ProcessId;
use crate::protocol::{HasKind as _, Milestone, Protocol};
use crate::record::event_name;
use crate::simulation::{Fact, Names};

/// Only this many characters of a value are compared, to keep share links short.
const MAX_VALUE_LENGTH: usize = 40;

/// A reference to an event: the nth one with a given kind, processes, ballot and value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Anchor {
    /// The event's properties, in the order of [`Anchor::FIELDS`]. An empty field does not apply to the event.
    pub(crate) fields: [String; 7],
    /// The event's ordinal among those with the same fields, from 1.
    pub(crate) nth: u32,
}

impl Anchor {
    /// The names of the fields in a scenario file. Share links rely on their order.
    pub(crate) const FIELDS: [&str; 7] =
        ["event", "process", "kind", "from", "to", "ballot", "value"];

    /// Creates an anchor with the fields of the event `fact` and an `nth` of 1, which identifies the first such event.
    /// `values` has the text of each value.
    pub(crate) fn for_event<P: Protocol>(
        fact: &Fact<P>,
        names: &Names<P>,
        values: &[Arc<str>],
    ) -> Self {
        let (envelope, ballot, value) = match fact {
            Fact::Sent(envelope)
            | Fact::Delivered(envelope)
            | Fact::Lost { envelope, .. }
            | Fact::Duplicated { envelope, .. }
            | Fact::Held { envelope }
            | Fact::Released { envelope }
            | Fact::Delayed { envelope, .. } => (Some(envelope), None, None),
            // Leave out the ballot, so that choosing or learning a value counts as the same event in any ballot.
            Fact::Chosen { vote, .. } => (None, None, Some(vote.value)),
            Fact::Step { step, .. } => {
                let step = P::summary(step);
                let is_learned = step.milestone == Some(Milestone::Learned);
                let ballot = step.ballot.filter(|it| !is_learned && !it.is_none());
                (None, ballot, step.value)
            }
            _ => (None, None, None),
        };
        let name = |id: ProcessId| names.name(id).to_string();
        let value = value.and_then(|value| values.get(value.0 as usize));
        let mut fields = [
            Some(event_name(fact).to_owned()),
            fact.actor().filter(|_| envelope.is_none()).map(name),
            envelope.map(|it| names.kind(it.message.kind()).to_owned()),
            envelope.map(|it| name(it.from)),
            envelope.map(|it| name(it.to)),
            ballot.map(|ballot| names.whole_ballot(ballot)),
            value.map(|text| text.chars().take(MAX_VALUE_LENGTH).collect()),
        ];
        // `step_key` is `Some` only for a step of a user's JavaScript program. Such a step is identified by its
        // handler, the sender of its message and its effects, which take the place of `kind`, `from` and `value`.
        if let Fact::Step { step, .. } = fact
            && let Some((handler, sender, effects)) = P::step_key(step)
        {
            let [_, _, kind, from, .., value] = &mut fields;
            let [handler, effects] =
                [handler, effects].map(|text| Some(text.chars().take(MAX_VALUE_LENGTH).collect()));
            (*kind, *from, *value) = (handler, sender.map(name), effects);
        }
        Self {
            fields: fields.map(Option::unwrap_or_default),
            nth: 1,
        }
    }

    /// Returns whether an event has this anchor's fields, and so counts toward `nth`.
    pub(crate) fn is_like<P: Protocol>(
        &self,
        fact: &Fact<P>,
        names: &Names<P>,
        values: &[Arc<str>],
    ) -> bool {
        self.fields[0] == event_name(fact)
            && self.fields == Self::for_event(fact, names, values).fields
    }

    /// Updates the fields that name a process, including a ballot such as `1.P`.
    pub(super) fn rename(&mut self, old: &str, new: &str) {
        let [_, process, _, from, to, ballot, _] = &mut self.fields;
        for name in [process, from, to].into_iter().filter(|name| *name == old) {
            new.clone_into(name);
        }
        if let Some((round, _)) = ballot.split_once('.').filter(|(_, owner)| *owner == old) {
            *ballot = format!("{round}.{new}");
        }
    }
}
