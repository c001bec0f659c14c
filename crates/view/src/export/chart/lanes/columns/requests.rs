//! Gives each request its columns.

use crate::base::{Ballot, t};
use crate::export::chart::block::{Look, RED};
use crate::export::chart::source::has_cause;
use crate::export::delivery::is_fresh_start;
use crate::protocol::HasKind as _;
use crate::simulation::{Envelope, Event, Fact, LossReason};
use crate::view::description::Described;

use super::{Builder, Cell, Request};

fn request_in<P: Described>(envelope: &Envelope<P::Message>) -> Request {
    let (ballot, value) = P::subject(&envelope.message);
    (envelope.from, ballot.unwrap_or(Ballot::NONE), value)
}

impl<P: Described> Builder<'_, P> {
    /// Opens a column where a request is sent, if no acceptor gets it before its sender crashes or starts another
    /// ballot, or before the run ends. So does a Prepare that is still on its way at a note.
    pub(super) fn add_if_delayed(&mut self, index: usize, envelope: &Envelope<P::Message>) {
        let (source, request) = (self.source, request_in::<P>(envelope));
        let is_reply = P::style_of(source.setup, envelope).is_answer;
        if index < source.start || is_reply || self.requests.contains(&Some(request)) {
            return;
        }
        let is_its_end = |event: &Event<P>| match &event.fact {
            Fact::Delivered(other)
            | Fact::Lost {
                envelope: other, ..
            } => other.from == envelope.from && other.message == envelope.message,
            _ => false,
        };
        let later = source.events[index..].iter();
        let mut meanwhile =
            later.take_while(|event| !is_fresh_start(&source.names, event, envelope.from));
        let end = meanwhile.position(is_its_end).map(|later| index + later);
        let has_note = |end| {
            source
                .notes
                .iter()
                .any(|&(events, _)| index < events && events <= end)
        };
        if end.is_none_or(|end| envelope.message.kind().is_first_phase() && has_note(end)) {
            self.open_request(index + 1, request);
        }
    }

    /// Says in the heading of each request without a cell why its column is empty.
    pub(super) fn mark_unanswered(&mut self) {
        for (column, request) in self.lanes.columns.iter_mut().zip(&self.requests) {
            if let Some((heading, _)) = &mut column.heading
                && request.is_some()
                && column.cells.is_empty()
            {
                *heading = format!("{heading} ({})", t!("not yet arrived"));
            }
        }
    }

    /// Marks a request that never reaches its acceptor: after the crash or cut that loses it, or else in the column of
    /// its broadcast, unless a note stands between.
    pub(super) fn lose_request(
        &mut self,
        events: usize,
        envelope: &Envelope<P::Message>,
        why: LossReason,
    ) -> Option<()> {
        let request = request_in::<P>(envelope);
        let lane = self.lane(envelope.to).filter(|_| !envelope.copy)?;
        let column = self.requests.iter().rposition(|it| *it == Some(request));
        let column = column.filter(|&column| column >= self.noted && !has_cause(why));
        let column = column.unwrap_or_else(|| self.column_for(events, lane, request));
        let cell = Cell::new(lane, events, format!("× {}", t!("lost")), Look::Plate, RED);
        self.lanes.columns[column]
            .cell(lane)
            .is_none()
            .then(|| self.add_cell(column, cell))
    }

    /// Returns the column for a lane's answer to a request.
    pub(super) fn column_for(&mut self, events: usize, lane: usize, request: Request) -> usize {
        let mut free = self.closed.max(self.seen[lane])..self.requests.len();
        let column = free.find(|&column| self.requests[column] == Some(request));
        column.unwrap_or_else(|| self.open_request(events, request))
    }

    /// Returns whether a request that was first sent at a later time than this one already has a column.
    fn is_overtaken(&self, request: Request) -> bool {
        let first_sent = |request: Request| {
            let mut events = self.source.events.iter();
            let first = events.find(|event| matches!(&event.fact, Fact::Sent(envelope) if request_in::<P>(envelope) == request));
            first.map(|event| event.at)
        };
        let own = first_sent(request);
        own.is_some()
            && self
                .requests
                .iter()
                .flatten()
                .any(|&other| first_sent(other) > own)
    }

    fn open_request(&mut self, events: usize, request: Request) -> usize {
        let (source, (proposer, ballot, value)) = (self.source, request);
        let attempt = self.attempt(proposer, ballot);
        let opening = attempt.and_then(|it| self.attempts[it].opening.take());
        let is_continued =
            self.requests.contains(&Some(request)) || self.answered.contains(&request);
        let name = source.name(proposer);
        let heading = opening.unwrap_or_else(|| match (value, is_continued) {
            (Some(value), false) => t!(
                "{name} sends {value}",
                value = source.names.value_text(value)
            ),
            (Some(_), true) => t!("{name}’s Accept, later"),
            (None, _) => t!("{name}’s Prepare, later"),
        });
        let heading = if !is_continued && self.is_overtaken(request) {
            format!("{heading} ({})", t!("late"))
        } else {
            heading
        };
        let column = self.open(
            events,
            Some((heading, source.color(proposer))),
            Some(request),
        );
        if let Some(attempt) = attempt.filter(|_| value.is_some()) {
            self.add_adoption(attempt, column);
        }
        column
    }
}
