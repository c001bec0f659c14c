//! Summarizes the part of a run that is trimmed off.

use crate::base::{ProcessId, t};
use crate::export::chart::block::{Look, RED, SOFT};
use crate::simulation::Stored;
use crate::view::description::Described;

use super::{Builder, Cell, Request};

impl<P: Described> Builder<'_, P> {
    /// Erases what a crash that is trimmed off has erased.
    pub(super) fn crash_earlier(&mut self, id: ProcessId, stored: &Stored) {
        let Some((vote, promise)) = self.lane(id).map(|lane| &mut self.earlier[lane]) else {
            return;
        };
        promise.take_if(|_| stored.lost_promise().is_some());
        if vote.take_if(|_| stored.lost_vote().is_some()).is_some() {
            self.trimmed.push((
                t!("{name} has lost its vote", name = self.source.name(id)),
                RED,
            ));
        }
    }

    /// Opens a trimmed run with what each acceptor has stored.
    pub(super) fn add_earlier(&mut self) {
        let (source, earlier) = (self.source, std::mem::take(&mut self.earlier));
        let heading = |text: &str| Some((text.to_owned(), SOFT));
        let [mut votes, mut promises] = [None; 2];
        for heading in std::mem::take(&mut self.trimmed) {
            self.open(0, Some(heading), None);
        }
        for (lane, vote) in earlier
            .iter()
            .enumerate()
            .filter_map(|(lane, it)| Some((lane, it.0?)))
        {
            let column =
                *votes.get_or_insert_with(|| self.open(0, heading(t!("Earlier votes")), None));
            let color = source.color_of_vote(vote);
            self.votes.push((vote, lane, column));
            self.add_cell(
                column,
                Cell::new(lane, 0, source.vote(vote), Look::Solid, color),
            );
        }
        for (lane, (ballot, proposer)) in earlier
            .iter()
            .enumerate()
            .filter_map(|(lane, it)| Some((lane, it.1?)))
        {
            let column = *promises
                .get_or_insert_with(|| self.open(0, heading(t!("Earlier promises")), None));
            if let Some(promise) = self.uncounted(proposer, ballot, lane) {
                promise.column = Some(column);
            }
            let text = source.promise(ballot);
            self.add_cell(
                column,
                Cell::new(lane, 0, text, Look::Hollow, source.color(proposer)),
            );
        }
    }

    /// Drops the heading of a request whose first answer is trimmed off, so that a later answer does not get it.
    pub(super) fn skip(&mut self, request: Request) -> Option<()> {
        let (proposer, ballot, value) = request;
        self.answered.push(request);
        let attempt = self.attempt(proposer, ballot)?;
        let attempt = &mut self.attempts[attempt];
        attempt.opening = None;
        attempt.adoption.take_if(|_| value.is_some()).map(drop)
    }
}
