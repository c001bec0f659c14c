//! Turns a run's events into the columns of the lanes.

mod promises;
mod requests;
mod trimmed;

use crate::base::{Ballot, ProcessId, ProcessSet, Value, Vote, t};
use crate::simulation::{Envelope, Fact};
use crate::view::description::Described;
use crate::view::gist::{Adoption, Gist};
use crate::view::table::Tone;

use super::super::block::{Look, RED, SOFT, color_of};
use super::super::source::Source;
use super::{Cell, Column, Lanes, Thread};

/// The request that the cells of a column answer: its sender, its ballot, and its value in phase 2.
type Request = (ProcessId, Ballot, Option<Value>);

/// An acceptor's latest vote, and its promise since then with the proposer.
type Earlier = (Option<Vote>, Option<(Ballot, ProcessId)>);

/// A proposer's attempt in one ballot.
struct Attempt {
    proposer: ProcessId,
    ballot: Ballot,
    /// The heading of its first column, until that exists.
    opening: Option<String>,
    /// The votes that were reported to it, with their lanes.
    reports: Vec<(usize, Vote)>,
    /// The promises that the proposer has not counted.
    uncounted: Vec<Promise>,
    /// Whether the proposer has sent its proposal, so that it waits for no promise.
    has_proposed: bool,
    /// The vote that decides its proposal and the number of events up to that decision, until it has a column.
    adoption: Option<(Adoption, usize)>,
}

/// A promise that its proposer has not counted.
struct Promise {
    lane: usize,
    /// Its column, unless it is trimmed off.
    column: Option<usize>,
    has_vote: bool,
    fate: Fate,
}

#[derive(Clone, Copy)]
enum Fate {
    InFlight,
    Lost,
    /// It arrives after the quorum.
    Surplus,
    Ignored,
    /// A broken rule counts it for a later ballot.
    Stale,
}

struct Builder<'a, P: Described> {
    source: &'a Source<'a, P>,
    lanes: Lanes,
    acceptors: Vec<ProcessId>,
    /// The request of each column that has one.
    requests: Vec<Option<Request>>,
    /// The requests that were answered before the start of a trimmed run.
    answered: Vec<Request>,
    attempts: Vec<Attempt>,
    /// Each vote, with its lane and column.
    votes: Vec<(Vote, usize, usize)>,
    /// What each lane has stored at the start of a trimmed run.
    earlier: Vec<Earlier>,
    /// The headings and colors of the first choice and of lost votes, if those are trimmed off.
    trimmed: Vec<(String, &'static str)>,
    /// What the latest step says that has no cell, such as that a learner learns a value.
    said: Option<String>,
    /// For each lane, the number of columns up to its last cell.
    seen: Vec<usize>,
    /// The number of columns that take no more cells.
    closed: usize,
    /// The number of columns that a note has closed, which take no losses either.
    noted: usize,
    /// The message that was delivered last.
    delivered: Option<&'a Envelope<P::Message>>,
}

impl Lanes {
    pub fn of<P: Described>(source: &Source<P>) -> Self {
        let is_acceptor = |&id: &ProcessId| source.setup.spec(id).roles.acceptor;
        let acceptors = Vec::from_iter(source.setup.ids().filter(is_acceptor));
        let mut builder = Builder {
            source,
            lanes: Lanes {
                lanes: Vec::from_iter(
                    acceptors
                        .iter()
                        .map(|&id| (source.name(id), source.is_up(id, source.start))),
                ),
                ..Lanes::default()
            },
            seen: vec![0; acceptors.len()],
            earlier: vec![(None, None); acceptors.len()],
            trimmed: Vec::new(),
            said: None,
            acceptors,
            requests: Vec::new(),
            answered: Vec::new(),
            attempts: Vec::new(),
            votes: Vec::new(),
            closed: 0,
            noted: 0,
            delivered: None,
        };
        for index in 0..source.events.len() {
            if index == source.start {
                builder.add_earlier();
            }
            builder.add_notes(index);
            builder.record(index);
        }
        builder.add_notes(source.events.len());
        for attempt in 0..builder.attempts.len() {
            builder.add_remarks(attempt);
        }
        builder.mark_unanswered();
        builder.lanes
    }
}

impl<'a, P: Described> Builder<'a, P> {
    fn lane(&self, id: ProcessId) -> Option<usize> {
        self.acceptors.iter().position(|&it| it == id)
    }

    fn attempt(&self, proposer: ProcessId, ballot: Ballot) -> Option<usize> {
        let is_it = |it: &Attempt| (it.proposer, it.ballot) == (proposer, ballot);
        self.attempts.iter().rposition(is_it)
    }

    /// Adds a column, and returns its index.
    fn open(
        &mut self,
        events: usize,
        heading: Option<(String, &'static str)>,
        request: Option<Request>,
    ) -> usize {
        let index = self.requests.len();
        // The order in which an author or a reader delivers messages is the story, so nothing moves before this column.
        if !self.source.cluster.is_timed() || request.is_none() {
            self.closed = index;
        }
        self.requests.push(request);
        self.lanes.columns.push(Column {
            events,
            heading,
            ..Column::default()
        });
        index
    }

    fn add_notes(&mut self, events: usize) {
        let notes = self.source.notes.iter().enumerate();
        for (index, _) in notes.filter(|(_, note)| note.0 == events) {
            let last = self.lanes.columns.last_mut();
            // The rest of a broadcast may still join the copies that were lost first.
            let is_all_lost = last
                .as_ref()
                .is_some_and(|it| it.cells.iter().all(|cell| cell.look == Look::Plate));
            self.closed = self.requests.len() - usize::from(is_all_lost);
            self.noted = self.closed;
            last.map_or(&mut self.lanes.opening, |column| &mut column.notes)
                .push((index, events));
        }
    }

    fn record(&mut self, index: usize) {
        let (source, events) = (self.source, index + 1);
        match &source.events[index].fact {
            Fact::Sent(envelope) => {
                self.send(envelope);
                self.add_if_delayed(index, envelope);
            }
            Fact::Delivered(envelope) => _ = self.deliver(index, envelope),
            Fact::Lost { envelope, .. } if P::style_of(source.setup, envelope).is_answer => {
                self.set_fate(envelope, Fate::Lost);
            }
            Fact::Step { process, step } => {
                if let Some(gist) = P::gist(&source.names, *process, step) {
                    self.step(index, *process, gist);
                }
            }
            Fact::Crashed {
                process, stored, ..
            } if index < source.start => self.crash_earlier(*process, stored),
            Fact::Chosen {
                vote,
                voted_by,
                before: None,
                ..
            } if index < source.start => {
                self.trimmed.push((
                    source.earlier_choice(*vote, voted_by),
                    color_of(Tone::Chosen),
                ));
            }
            _ if index < source.start => {}
            Fact::Lost { envelope, why } => _ = self.lose_request(events, envelope, *why),
            // Only acceptors have lanes, so a learner's mistake needs a column of its own.
            Fact::Violated { .. } => {
                if let Some(text) = self.said.take() {
                    self.open(events, Some((format!("✗ {text}"), RED)), None);
                }
            }
            Fact::Chosen {
                vote,
                voted_by,
                before,
                ..
            } => self.choose(events, *vote, voted_by, source.choice(None, *vote, *before)),
            Fact::Crashed {
                process, stored, ..
            } => self.power(events, *process, false, source.crash(*process, stored)),
            Fact::Restarted { process, .. } => {
                let text = t!("{name} restarts", name = source.name(*process));
                self.power(events, *process, true, text);
            }
            fact => {
                if let Some(text) = source.change(fact) {
                    let column = self.open(events, Some((text, SOFT)), None);
                    self.lanes.columns[column].is_change = true;
                }
            }
        }
    }

    fn step(&mut self, index: usize, id: ProcessId, gist: Gist) -> Option<()> {
        let source = self.source;
        let (ballot, text, look) = match gist {
            Gist::Starts(ballot, value) => {
                let value = value.map(|value| source.names.value_text(value));
                self.attempts.push(Attempt {
                    proposer: id,
                    ballot,
                    opening: Some(source.start_of(index, id, value.as_deref())),
                    reports: Vec::new(),
                    uncounted: Vec::new(),
                    has_proposed: false,
                    adoption: None,
                });
                return None;
            }
            Gist::Adopts(adoption) => {
                let attempt = self.attempt(id, adoption.ballot)?;
                self.attempts[attempt].adoption = Some((adoption, index + 1));
                return None;
            }
            Gist::Promises(ballot) => (ballot, source.promise(ballot), Look::Hollow),
            Gist::Votes(vote) => (vote.ballot, source.vote(vote), Look::Solid),
            Gist::Rejects(ballot, promised) => {
                (ballot, source.rejection(ballot, promised), Look::Dashed)
            }
            Gist::Says(text, _) => return self.said.replace(text).map(drop),
            Gist::IgnoresReply => return None,
        };
        let (lane, envelope) = (self.lane(id)?, self.delivered?);
        let request = (envelope.from, ballot, P::subject(&envelope.message).1);
        if index < source.start {
            match gist {
                Gist::Votes(vote) => self.earlier[lane] = (Some(vote), None),
                Gist::Promises(_) => {
                    self.earlier[lane].1 = Some((ballot, envelope.from));
                    self.promise(request, lane, None, self.earlier[lane].0.is_some());
                }
                _ => {}
            }
            return self.skip(request);
        }
        let column = self.column_for(index + 1, lane, request);
        let color = match gist {
            Gist::Votes(vote) => {
                self.votes.push((vote, lane, column));
                source.color_of_vote(vote)
            }
            Gist::Promises(_) => {
                let has_vote = self.votes.iter().any(|vote| vote.1 == lane);
                self.promise(request, lane, Some(column), has_vote);
                source.color(envelope.from)
            }
            _ => SOFT,
        };
        self.add_cell(column, Cell::new(lane, index + 1, text, look, color));
        Some(())
    }

    /// Heads a column with an attempt's adoption, if it has one, and leads the thread there.
    fn add_adoption(&mut self, attempt: usize, to: usize) -> Option<()> {
        let attempt = &mut self.attempts[attempt];
        let (adoption, events) = attempt.adoption.take()?;
        let (text, tone) = self.source.adoption(attempt.proposer, &adoption, false);
        let column = &mut self.lanes.columns[to];
        (column.heading, column.events) = (Some((text, color_of(tone))), events);
        // Among equal votes, take the first acceptor's, as the stage and the ballot table do.
        let equal = attempt
            .reports
            .iter()
            .filter(|(_, vote)| *vote == adoption.vote);
        let lane = equal.map(|&(lane, _)| lane).min()?;
        // Under a broken rule, an acceptor can report a higher ballot than it voted in.
        let was_cast = |&&(vote, at, _): &&(Vote, usize, usize)| {
            at == lane && vote.value == adoption.vote.value && vote.ballot <= adoption.vote.ballot
        };
        let &(.., from) = self.votes.iter().rfind(was_cast)?;
        let request = Some((attempt.proposer, attempt.ballot, None));
        let has_promise = |&column: &usize| {
            let cell = self.lanes.columns[column].cell(lane);
            self.requests[column] == request && cell.is_some_and(|it| it.look == Look::Hollow)
        };
        let report = (from..to).find(has_promise);
        self.lanes.threads.push(Thread {
            lane,
            from,
            to,
            report,
            tone,
        });
        Some(())
    }

    fn add_cell(&mut self, column: usize, cell: Cell) {
        self.seen[cell.lane] = self.seen[cell.lane].max(column + 1);
        self.lanes.columns[column].cells.push(cell);
    }

    /// Marks the votes of a quorum, and puts the verdict below the last of them.
    fn choose(
        &mut self,
        events: usize,
        vote: Vote,
        voters: &ProcessSet,
        (text, tone): (String, Tone),
    ) {
        let mut last = None;
        for &(cast, lane, column) in &self.votes {
            let cells = &mut self.lanes.columns[column].cells;
            let cell = cells.iter_mut().find(|cell| cell.lane == lane);
            if let Some(cell) =
                cell.filter(|_| cast == vote && voters.contains(self.acceptors[lane]))
            {
                cell.quorum = Some((tone, events));
                last = last.max(Some(column));
            }
        }
        if let Some(column) = last {
            self.lanes.columns[column].choice = Some((text, tone, events));
        }
    }

    /// Adds a crash or a restart.
    fn power(&mut self, events: usize, id: ProcessId, is_up: bool, heading: String) {
        let color = if is_up { SOFT } else { RED };
        let column = self.open(events, Some((heading, color)), None);
        if let Some(lane) = self.lane(id) {
            let text = if is_up {
                t!("a process" @ "up")
            } else {
                t!("down")
            };
            let cell = Cell::new(lane, events, text.into(), Look::Plate, color);
            self.add_cell(
                column,
                Cell {
                    is_up: Some(is_up),
                    ..cell
                },
            );
        }
    }
}
