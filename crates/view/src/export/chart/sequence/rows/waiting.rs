//! Adds the messages that have not arrived by the end of the run.

use crate::export::chart::MAX_ROWS;
use crate::simulation::Envelope;
use crate::view::description::Described;

use super::{Body, Builder, Fate, Message, Omission, Remark, Row};

/// The most rows for such messages, unless an author has written each delivery. The key counts any more.
const MAX_WAITING_ROWS: usize = 3;

impl<'a, P: Described> Builder<'a, P> {
    /// Adds each such message to the row of an equal one, or else to a new row where it is sent, or else counts it.
    pub(super) fn add_waiting(&mut self) {
        let (source, cluster) = (self.source, self.source.cluster);
        let mut waiting = Vec::from_iter(cluster.under_way());
        waiting.sort_by_key(|envelope| self.departure(envelope.id).event);
        let rows = self.sequence.rows.len();
        for envelope in waiting {
            if self.departure(envelope.id).event < source.start {
                continue;
            }
            let Some(message) = self.describe(source.events.len(), envelope) else {
                continue;
            };
            let sent = self.departure(envelope.id).event;
            let is_down = |events| !source.is_up(envelope.to, events);
            if is_down(sent) && is_down(source.events.len()) {
                self.sequence.omit(Omission::ToCrashed);
            } else if P::is_drawn(cluster, envelope) {
                self.add_where_sent(envelope, message);
            } else {
                self.sequence.omit(Omission::Waiting);
            }
        }
        let most = if cluster.is_scripted() {
            MAX_ROWS
        } else {
            MAX_ROWS.min(rows + MAX_WAITING_ROWS)
        };
        if self.sequence.rows.len() > most {
            self.count_waiting_rows();
        }
    }

    fn add_where_sent(&mut self, envelope: &'a Envelope<P::Message>, message: Message) {
        let sent = self.departure(envelope.id).event;
        let mut leg = self.leg(envelope, Fate::Waiting, sent + 1);
        let rows = &self.sequence.rows;
        // Its row must be below all that its sender did before. Only its own broadcast may draw it below what follows.
        let precedes = |row: &Row| {
            row.first_event_of(leg.from)
                .is_some_and(|events| events <= sent)
        };
        let first = rows.iter().rposition(precedes).map_or(0, |row| row + 1);
        let next = (first..rows.len()).find(|&row| rows[row].first_event_of(leg.from).is_some());
        let is_broadcast = |row: usize| rows[row].legs().iter().any(|other| other.from == leg.from);
        let equal = self.row_for(first, envelope, &message, &leg);
        let row =
            match equal.filter(|&row| next.is_none_or(|next| row <= next) || is_broadcast(row)) {
                Some(row) => row,
                None => {
                    let at = self.sequence.rows_before(sent).max(first);
                    self.insert(at, envelope, message, sent)
                }
            };
        let row = &mut self.sequence.rows[row];
        leg.events = leg.events.max(row.events);
        if let Body::Message(message) = &mut row.body {
            message.legs.push(leg);
        }
    }

    /// Inserts a row without legs for the message of the event `sent`, and returns its index.
    fn insert(
        &mut self,
        mut at: usize,
        envelope: &'a Envelope<P::Message>,
        message: Message,
        sent: usize,
    ) -> usize {
        let sequence = &mut self.sequence;
        // Keep a choice next to the votes that cause it.
        let is_choice = |row: &Row| matches!(row.body, Body::Remark(.., Remark::Choice(..)));
        let has_note = |rows| {
            sequence
                .marks
                .iter()
                .any(|&(above, events)| above == rows && events > sent)
        };
        while sequence.rows.get(at).is_some_and(is_choice) && !has_note(at) {
            at += 1;
        }
        for (rows, events) in &mut sequence.marks {
            *rows += usize::from(*rows > at || *rows == at && *events > sent);
        }
        let above = sequence.rows[..at].last().map_or(0, |row| row.events);
        let row = Row {
            events: above.max(sent + 1),
            body: Body::Message(message),
        };
        sequence.rows.insert(at, row);
        self.contents.insert(at, Some(envelope));
        at
    }

    /// Replaces the rows in which nothing arrives or is lost with a count.
    fn count_waiting_rows(&mut self) {
        let sequence = &mut self.sequence;
        for index in (0..sequence.rows.len()).rev() {
            let legs = sequence.rows[index].legs();
            if legs.is_empty() || legs.iter().any(|leg| leg.fate != Fate::Waiting) {
                continue;
            }
            *sequence.omitted.entry(Omission::Waiting).or_default() += legs.len();
            sequence.rows.remove(index);
            self.contents.remove(index);
            for (rows, _) in &mut sequence.marks {
                *rows -= usize::from(*rows > index);
            }
        }
    }
}

impl Row {
    /// Returns the number of events up to its remark on a process, or up to its first arrival at that process.
    fn first_event_of(&self, lifeline: usize) -> Option<usize> {
        if let Body::Remark(.., Remark::Own(at, _)) = self.body {
            return (at == lifeline).then_some(self.events);
        }
        let arrivals = self
            .legs()
            .iter()
            .filter(|leg| leg.to == lifeline && leg.fate == Fate::Arrived);
        arrivals.map(|leg| leg.events).min()
    }
}
