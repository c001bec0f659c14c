//! The space-time diagram as data: a horizontal *lane* for each process, a [`Stroke`] for each message, and a [`Mark`]
//! for other important events. A [`Diagram`] is updated incrementally, one event at a time.
//!
//! Coordinates are milliseconds and lanes, which a [`TimeScale`](crate::view::time_scale::TimeScale) converts to
//! pixels.
//!
//! | file | purpose |
//! |---|---|
//! | `strip` | draws the diagram as SVG elements |
//! | `lanes` | orders the lanes by role |
//! | `bands` | finds the time span of each ballot's phase 1 and phase 2, which are shaded |
//! | `signs` | explains the marks in a legend |
//! | `storyline` | draws only a run's turning points, on one lane |
//! | `space` | places labels so that they do not overlap |
//! | `boxes` | tests whether the rotated rectangles around labels intersect |
//! | `lines` | finds the message whose line is nearest to the mouse pointer |
//! | `past` | finds the messages that can have influenced an event |

mod bands;
mod boxes;
#[doc(hidden)]
pub mod lanes;
mod lines;
mod past;
mod signs;
mod space;
mod storyline;
#[doc(hidden)]
pub mod strip;

use std::fmt::Write;

use litemap::LiteMap;

use crate::base::ProcessId;
use crate::base::hundredths;
use crate::protocol::{Any, AnyMessage, HasKind as _, Kind, Milestone, Protocol};
use crate::simulation::{Envelope, Event, Fact, LossReason, MessageId};
use crate::view::description::Described;

#[allow(deprecated)]
pub use crate::compat::{Line, brief, lines};
pub(crate) use bands::phases;
pub use bands::{Band, bands};
pub use lines::nearest;
pub use past::past;
pub(crate) use {boxes::OrientedBox, space::Space};

/// The number of messages in a chunk. The web page draws each chunk separately, so a new message redraws only the last
/// chunk.
const CHUNK_LEN: usize = 400;

/// The state of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It is in flight.
    Open,
    /// It is held in the network.
    Held,
    /// It arrived.
    Arrived,
    /// It was lost.
    Lost,
}

/// A message, drawn as a line from its sender's lane to its receiver's.
#[derive(Clone, Debug, PartialEq)]
pub struct Stroke<M = AnyMessage> {
    /// The message's id.
    pub id: MessageId,
    /// The message's content.
    pub message: M,
    /// The time at which it was sent, in milliseconds.
    pub start: u64,
    /// The time at which it arrived, was lost or held, or is due to arrive, in milliseconds.
    pub end: u64,
    /// Its sender.
    pub from: ProcessId,
    /// Its receiver.
    pub to: ProcessId,
    /// The process whose color the line has: the proposer of the message's ballot. Without a ballot, it is the first
    /// process that sent the message's value, or else the message's sender.
    pub proposer: ProcessId,
    /// Its kind.
    pub kind: Kind,
    /// Whether it is in flight, held, delivered or lost.
    pub fate: Fate,
    /// The index of the event that sent it.
    pub sent: usize,
    /// The index of the event that delivered or lost it, or else of the event that sent it.
    pub event: usize,
}

/// The kind of a mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A process crashed.
    Crash,
    /// A process restarted.
    Restart,
    /// A value was chosen.
    Chosen,
    /// A learner learned a value.
    Learned,
    /// An invariant was violated.
    Violated,
}

impl Sign {
    /// Returns how far the middle of the symbol is below its origin, in pixels.
    fn depth(self) -> f64 {
        if self == Sign::Violated { 8.0 } else { 0.0 }
    }

    /// Returns the mark's CSS class, and its SVG path data around the origin.
    pub fn drawn(self) -> (&'static str, &'static str) {
        match self {
            Sign::Crash => ("crash", "M-5-5L5 5M5-5L-5 5"),
            Sign::Restart => ("restart", "M0 5V-5M-4-1L0-5L4-1"),
            Sign::Chosen => ("chosen", "M0-8L8 0L0 8L-8 0Z"),
            Sign::Learned => ("learned", "M-5 0L-1 4L6-5"),
            Sign::Violated => ("violated", "M0 2V10M0 13V14"),
        }
    }
}

/// Returns the CSS class of a message's line: `one` or `two` for its phase, `nack`, or `beside` for all other kinds.
pub fn class(kind: Kind) -> &'static str {
    match kind {
        Kind::Prepare | Kind::Promise => "one",
        Kind::Accept | Kind::Accepted | Kind::Suggest | Kind::Voted => "two",
        // Catch-up messages, client traffic, heartbeats and grants belong to neither phase.
        Kind::Ask | Kind::Tell | Kind::Request | Kind::Reply | Kind::Heartbeat | Kind::Grant => {
            "beside"
        }
        Kind::Nack => "nack",
    }
}

/// An event that is drawn as a symbol, such as a crash or a chosen value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    /// The time, in milliseconds.
    pub at: u64,
    /// The process on whose lane it is drawn, or `None` if it concerns the whole cluster.
    pub process: Option<ProcessId>,
    /// The kind of event.
    pub sign: Sign,
    /// The index of the event.
    pub event: usize,
}

impl Mark {
    /// Returns whether this marks a cut link, a partition or their healing. These reuse the signs of a crash and a
    /// restart.
    fn is_of_network(&self) -> bool {
        self.process.is_none() && matches!(self.sign, Sign::Crash | Sign::Restart)
    }
}

/// A filter for the messages that the diagram shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Filter {
    /// All messages.
    #[default]
    All,
    /// The messages about the ballots of this proposer.
    Ballots(ProcessId),
    /// The messages that this process sends or receives.
    Process(ProcessId),
    /// The messages about this slot of the replicated log.
    Slot(u32),
}

impl Filter {
    /// Returns whether a message passes the filter.
    pub fn shows<M: 'static>(self, stroke: &Stroke<M>) -> bool {
        match self {
            Filter::All => true,
            Filter::Ballots(proposer) => stroke.proposer == proposer,
            Filter::Process(id) => stroke.from == id || stroke.to == id,
            Filter::Slot(slot) => {
                let message: &dyn std::any::Any = &stroke.message;
                message.downcast_ref().and_then(AnyMessage::slot) == Some(slot)
            }
        }
    }
}

/// The diagram of one branch of a run.
pub struct Diagram<P: Protocol = Any> {
    strokes: Vec<Stroke<P::Message>>,
    marks: Vec<Mark>,
    /// The `marks`, plus those for changes of the network.
    all_marks: Vec<Mark>,
    /// The index in `strokes` of each message that is in flight or held.
    open: LiteMap<MessageId, usize>,
    /// The acceptor that voted most recently.
    voter: Option<ProcessId>,
    /// The first process that sent each value, indexed by value. It is used for messages without a ballot.
    first_senders: Vec<Option<ProcessId>>,
    events: usize,
}

impl<P: Described> Default for Diagram<P> {
    fn default() -> Self {
        Self::of_events([])
    }
}

impl<P: Described> Diagram<P> {
    /// Builds the diagram of these events.
    #[doc(hidden)]
    pub fn of_events<'a>(events: impl IntoIterator<Item = &'a Event<P>>) -> Self
    where
        P: 'a,
    {
        let mut diagram = Self {
            strokes: Vec::new(),
            marks: Vec::new(),
            all_marks: Vec::new(),
            open: LiteMap::new(),
            voter: None,
            first_senders: Vec::new(),
            events: 0,
        };
        events.into_iter().for_each(|event| diagram.push(event));
        diagram
    }

    /// Returns the number of events that were added.
    pub fn events(&self) -> usize {
        self.events
    }

    /// Returns all messages, in the order in which they were sent.
    pub fn strokes(&self) -> &[Stroke<P::Message>] {
        &self.strokes
    }

    /// Returns the marks, oldest first.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Returns the marks, including those for changes of the network. A cut link or a partition is a `Crash` without a
    /// process, and healing is a `Restart` without a process.
    #[doc(hidden)]
    pub fn all_marks(&self) -> &[Mark] {
        &self.all_marks
    }

    /// Adds the next event.
    pub fn push(&mut self, event: &Event<P>) {
        let index = self.events;
        self.events += 1;
        let at = event.at.0;
        // Remember the last voter: a `Chosen` event has no process, so its mark goes on that voter's lane.
        if let Fact::Step { process, step } = &event.fact
            && P::summary(step).milestone == Some(Milestone::Voted)
        {
            self.voter = Some(*process);
        }
        let voter = self.voter;
        let mut mark = |process, sign| {
            let mark = Mark {
                at,
                process,
                sign,
                event: index,
            };
            self.marks
                .extend(Some(mark).filter(|it| !it.is_of_network()));
            self.all_marks.push(mark);
        };
        match &event.fact {
            Fact::Sent(envelope) | Fact::Duplicated { envelope, .. } => {
                self.begin(envelope, at, index);
            }
            Fact::Delivered(envelope) => self.end(envelope.id, at, Fate::Arrived, index),
            Fact::Lost { envelope, why } => {
                // A message that is lost as it is sent would have no visible line, so draw a third of its delay.
                let end = match why {
                    LossReason::CutWhenSent | LossReason::Chance => {
                        at + envelope.arrives.since(envelope.sent).0 / 3
                    }
                    _ => at,
                };
                self.end(envelope.id, end, Fate::Lost, index);
            }
            Fact::Held { envelope } => self.reschedule(envelope.id, at, Fate::Held),
            // A held message has no arrival time yet, so its line keeps its length.
            Fact::Delayed { envelope, .. } if envelope.held => {}
            Fact::Delayed { envelope, .. } | Fact::Released { envelope } => {
                self.reschedule(envelope.id, envelope.arrives.0, Fate::Open);
            }
            Fact::Crashed { process, .. } => mark(Some(*process), Sign::Crash),
            Fact::Restarted { process, .. } => mark(Some(*process), Sign::Restart),
            // The most recent vote is the one that completed the quorum.
            Fact::Chosen { .. } => mark(voter, Sign::Chosen),
            Fact::Step { process, step }
                if P::summary(step).milestone == Some(Milestone::Learned) =>
            {
                mark(Some(*process), Sign::Learned);
            }
            Fact::Partitioned { .. } | Fact::Cut { .. } => mark(None, Sign::Crash),
            Fact::Healed { .. } => mark(None, Sign::Restart),
            Fact::Violated { .. } => mark(None, Sign::Violated),
            _ => {}
        }
    }

    /// Adds the stroke of a message that is sent at the time `at`, in the event `index`.
    fn begin(&mut self, envelope: &Envelope<P::Message>, at: u64, index: usize) {
        self.open.insert(envelope.id, self.strokes.len());
        // Attribute a reply to the proposer too, so that a filter shows both directions.
        let proposer = match P::subject(&envelope.message) {
            (Some(ballot), _) => ballot.proposer,
            (None, Some(value)) => {
                let place = value.0 as usize;
                self.first_senders
                    .resize(self.first_senders.len().max(place + 1), None);
                *self.first_senders[place].get_or_insert(envelope.from)
            }
            (None, None) => envelope.from,
        };
        // A message that is held from the start, as in manual delivery, can arrive with the next action, so its line
        // extends by one unit of time.
        let (end, fate) = match envelope.held {
            true => (at + 1, Fate::Held),
            false => (envelope.arrives.0, Fate::Open),
        };
        self.strokes.push(Stroke {
            id: envelope.id,
            message: envelope.message.clone(),
            start: at,
            end,
            from: envelope.from,
            to: envelope.to,
            proposer,
            kind: envelope.message.kind(),
            fate,
            sent: index,
            event: index,
        });
    }

    /// Changes the end time and state of a message that is in flight or held.
    fn reschedule(&mut self, id: MessageId, end: u64, fate: Fate) {
        if let Some(index) = self.open.get(&id) {
            let stroke = &mut self.strokes[*index];
            // A line never ends before it starts.
            stroke.end = end.max(stroke.start);
            stroke.fate = fate;
        }
    }

    fn end(&mut self, id: MessageId, at: u64, fate: Fate, event: usize) {
        if let Some(index) = self.open.remove(&id) {
            let stroke = &mut self.strokes[index];
            stroke.end = at;
            stroke.fate = fate;
            stroke.event = event;
        }
    }
}

impl<P: Protocol + 'static> Diagram<P> {
    /// Returns the number of chunks. A chunk is a group of consecutive messages that the page draws together.
    pub fn chunks(&self) -> usize {
        self.strokes.len().div_ceil(CHUNK_LEN)
    }

    /// Returns the messages of one chunk that pass the filter.
    pub fn chunk(&self, index: usize, filter: Filter) -> impl Iterator<Item = &Stroke<P::Message>> {
        let chunk = self.strokes.chunks(CHUNK_LEN).nth(index);
        let strokes = chunk.unwrap_or_default().iter();
        strokes.filter(move |stroke| filter.shows(stroke))
    }

    /// Returns whether a chunk can no longer change: it is full, and all its messages were delivered or lost.
    pub fn is_settled(&self, index: usize) -> bool {
        let chunk = self
            .strokes
            .chunks(CHUNK_LEN)
            .nth(index)
            .unwrap_or_default();
        let ended = |stroke: &Stroke<_>| matches!(stroke.fate, Fate::Arrived | Fate::Lost);
        // The web page caches the SVG path of a settled chunk.
        chunk.len() == CHUNK_LEN && chunk.iter().all(ended)
    }

    /// Returns the index of the event nearest to the time `at` in a lane: a mark or the end of a message, at most
    /// `reach` milliseconds away.
    pub fn near(&self, at: f64, lane: usize, reach: f64, filter: Filter) -> Option<usize> {
        let distance = |time: u64| (time as f64 - at).abs();
        let here = |id: ProcessId| usize::from(id.0) == lane;
        let marks = self.marks.iter();
        let marks = marks
            .filter(|mark| mark.process.is_none_or(here))
            .map(|mark| (distance(mark.at), mark.event));
        let ends = self.strokes.iter();
        // Skip messages that have not ended, because they have no final event to return.
        let ends = ends
            .filter(|stroke| {
                !matches!(stroke.fate, Fate::Open | Fate::Held)
                    && here(stroke.to)
                    && filter.shows(stroke)
            })
            .map(|stroke| (distance(stroke.end), stroke.event));
        let all = marks.chain(ends).filter(|&(distance, _)| distance <= reach);
        all.min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, event)| event)
    }
}

/// Returns the y coordinate of a process's lane, in units of lanes.
pub fn lane(id: ProcessId) -> f64 {
    f64::from(id.0) + 0.5
}

/// Returns SVG path data for these messages, in milliseconds and lanes. Each line ends at [`end_of`].
pub fn path<'a, M: 'a>(strokes: impl Iterator<Item = &'a Stroke<M>>) -> String {
    let mut d = String::new();
    for stroke in strokes {
        // A message from a process to itself takes no time, so its line has no length.
        let (_, down) = end_of(stroke);
        let _ = write!(
            d,
            "M{} {}L{} {}",
            stroke.start,
            hundredths(lane(stroke.from)),
            stroke.end,
            hundredths(down)
        );
    }
    d
}

/// Returns the end of a message's line, in milliseconds and lanes. A lost or held message stops short of its receiver's
/// lane.
pub fn end_of<M>(stroke: &Stroke<M>) -> (f64, f64) {
    let (from, to) = (lane(stroke.from), lane(stroke.to));
    let short = match stroke.fate {
        // The nearest lane must be the receiver's, however many lanes the line crosses.
        Fate::Lost | Fate::Held if from != to => 0.4 * (to - from).signum(),
        _ => 0.0,
    };
    (stroke.end as f64, to - short)
}

/// Returns the smallest round interval between ticks that is at least `least` milliseconds.
pub fn tick(least: f64) -> u64 {
    let mut step = 1_u64;
    loop {
        // The round intervals are 1, 2, 5, 10, 20, 50 and so on.
        for times in [1, 2, 5] {
            if (step * times) as f64 >= least {
                return step * times;
            }
        }
        step = match step.checked_mul(10) {
            Some(step) => step,
            None => return step,
        };
    }
}

#[cfg(test)]
mod tests;
