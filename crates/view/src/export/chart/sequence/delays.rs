//! Finds the messages whose rows would misplace their sending, so that a tail can lead back to it.

use crate::simulation::Fact;
use crate::view::description::Described;

use super::super::source::Source;
use super::{Body, Fate, Leg, Message, Own, Remark, Row, Sequence};

impl Sequence {
    /// Returns the number of rows that appear before the event with this index.
    pub(super) fn rows_before(&self, event: usize) -> usize {
        self.rows.partition_point(|row| row.events <= event)
    }

    /// Marks a leg as late if it is overtaken, or if a row above it shows that its sender has moved on.
    pub(super) fn trace_delays<P: Described>(&mut self, source: &Source<P>) {
        for index in 0..self.rows.len() {
            let Body::Message(message) = &self.rows[index].body else {
                continue;
            };
            let traced = message.legs.iter().map(|leg| {
                let above = &self.rows[..index];
                let since = self.rows_before(leg.sent).min(index);
                let sender = self.lifelines[leg.from].id;
                let mut trimmed = source.events.get(leg.sent..source.start).into_iter().flatten();
                let is_orphan = above[since..].iter().any(|row| row.is_own(leg.from, Own::Crash))
                    || trimmed.any(|event| matches!(event.fact, Fact::Crashed { process, .. } if process == sender));
                let is_late = is_orphan
                    || leg.is_overtaken
                    || is_out_of_turn(above, message, leg)
                    || above.iter().any(|row| row.outdates(message, leg));
                Leg {
                    late_since: is_late.then_some(since),
                    is_orphan,
                    ..*leg
                }
            });
            let traced = Vec::from_iter(traced);
            if let Body::Message(message) = &mut self.rows[index].body {
                message.legs = traced;
            }
        }
    }
}

impl Row {
    fn is_own(&self, lifeline: usize, kind: Own) -> bool {
        matches!(self.body, Body::Remark(.., Remark::Own(at, own)) if (at, own) == (lifeline, kind))
    }

    /// Returns whether it shows that, after sending a leg, its sender starts a ballot or receives a message of a later
    /// ballot or phase.
    fn outdates(&self, message: &Message, leg: &Leg) -> bool {
        let Body::Message(shown) = &self.body else {
            return self.is_own(leg.from, Own::Start) && self.events > leg.sent;
        };
        let is_later_arrival = |other: &Leg| {
            other.to == leg.from && other.fate == Fate::Arrived && other.events > leg.sent
        };
        message.stage.is_some()
            && shown.stage > message.stage
            && shown.legs.iter().any(is_later_arrival)
    }
}

/// Returns whether the rows `above` a leg show a later message of its sender before any part of its own broadcast.
fn is_out_of_turn(above: &[Row], message: &Message, leg: &Leg) -> bool {
    for row in above {
        let Body::Message(shown) = &row.body else {
            continue;
        };
        let mut own = shown.legs.iter().filter(|other| other.from == leg.from);
        if shown.label != message.label {
            if own.any(|other| other.sent > leg.sent) {
                return true;
            }
        } else if message.repetition.is_none() && own.any(|other| other.to != leg.to) {
            return false;
        }
    }
    false
}
