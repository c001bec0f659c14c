//! Follows each promise until its proposer counts it, so that a cell can say why it was not counted.

use crate::base::{Ballot, ProcessId, t};
use crate::export::delivery::Disregard;
use crate::protocol::{HasKind as _, Kind};
use crate::simulation::Envelope;
use crate::view::description::Described;

use super::{Builder, Fate, Promise, Request};

impl Promise {
    /// Adds a remark to the text of its cell. Without that, the proposer would seem to ignore a vote, or to wait or
    /// retry for no reason.
    fn remark(&self, promise: &str, has_proposed: bool) -> String {
        match self.fate {
            Fate::Lost => t!("{promise}, lost"),
            Fate::Ignored => t!("{promise}, ignored"),
            Fate::Stale => t!("{promise}, counted for a later ballot"),
            Fate::InFlight if !has_proposed => t!("{promise}, not received"),
            _ if self.has_vote => t!("{promise}, not counted"),
            _ => promise.into(),
        }
    }
}

impl<'a, P: Described> Builder<'a, P> {
    /// Takes note of the end of a proposer's phase 1.
    pub(super) fn send(&mut self, envelope: &Envelope<P::Message>) -> Option<()> {
        let (ballot, value) = P::subject(&envelope.message);
        let attempt = self.attempt(envelope.from, ballot?)?;
        value.map(|_| self.attempts[attempt].has_proposed = true)
    }

    /// Takes note of the promises that a proposer counts.
    pub(super) fn deliver(
        &mut self,
        index: usize,
        envelope: &'a Envelope<P::Message>,
    ) -> Option<()> {
        let source = self.source;
        self.delivered = Some(envelope);
        self.said = None;
        match source.disregard(index) {
            Some(Disregard::Surplus) => return self.set_fate(envelope, Fate::Surplus),
            Some(Disregard::Ignored) => return self.set_fate(envelope, Fate::Ignored),
            None => {}
        }
        let lane = self.lane(envelope.from)?;
        let arrow = P::arrow(&source.names, source.cluster, envelope)?;
        // Under a broken rule, a proposer also counts the promises for its older ballots.
        let attempt = self
            .attempts
            .iter_mut()
            .rfind(|it| it.proposer == envelope.to)?;
        attempt
            .reports
            .extend(arrow.reports.iter().map(|&(_, vote)| (lane, vote)));
        let message = &envelope.message;
        if message.kind().is_first_phase() && P::subject(message).0 == Some(attempt.ballot) {
            attempt.uncounted.retain(|it| it.lane != lane);
            return None;
        }
        let is_promise = message.kind() == Kind::Promise;
        is_promise.then(|| self.set_fate(envelope, Fate::Stale))?
    }

    /// Takes note of a promise, until its proposer counts it.
    pub(super) fn promise(
        &mut self,
        request: Request,
        lane: usize,
        column: Option<usize>,
        has_vote: bool,
    ) {
        if let Some(attempt) = self.attempt(request.0, request.1) {
            self.attempts[attempt].uncounted.push(Promise {
                lane,
                column,
                has_vote,
                fate: Fate::InFlight,
            });
        }
    }

    pub(super) fn uncounted(
        &mut self,
        proposer: ProcessId,
        ballot: Ballot,
        lane: usize,
    ) -> Option<&mut Promise> {
        let attempt = self.attempt(proposer, ballot)?;
        let mut promises = self.attempts[attempt].uncounted.iter_mut();
        promises.rfind(|it| it.lane == lane)
    }

    /// Takes note of why a promise is not counted. A vote counts whether or not anyone hears of it.
    pub(super) fn set_fate(&mut self, envelope: &Envelope<P::Message>, fate: Fate) -> Option<()> {
        let message = &envelope.message;
        let lane = self
            .lane(envelope.from)
            .filter(|_| message.kind().is_first_phase() && !envelope.copy)?;
        let promise = self.uncounted(envelope.to, P::subject(message).0?, lane);
        promise.map(|it| it.fate = fate)
    }

    /// Adds a remark to the cell of each promise that an attempt has not counted.
    pub(super) fn add_remarks(&mut self, attempt: usize) {
        let attempt = &self.attempts[attempt];
        for promise in &attempt.uncounted {
            let cells = promise.column.map(|it| &mut self.lanes.columns[it].cells);
            let cells = cells.into_iter().flatten();
            cells
                .filter(|cell| cell.lane == promise.lane)
                .for_each(|cell| cell.text = promise.remark(&cell.text, attempt.has_proposed));
        }
    }
}
