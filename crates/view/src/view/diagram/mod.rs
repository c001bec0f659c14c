//! The space-time diagram as data: a lane for each process, a stroke for each message, marks for
//! what else happened. It grows with the events and is never made anew for one more of them.

mod bands;
mod boxes;
mod lines;
mod past;
mod space;
#[doc(hidden)]
pub mod strip;

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::base::ProcessId;
use crate::base::hundredths;
use crate::protocol::{Any, AnyMessage, HasKind as _, Kind, Milestone, Protocol};
use crate::simulation::{Event, Fact, LossReason, MessageId};
use crate::view::description::Described;

#[allow(deprecated)]
pub use crate::compat::{Line, brief, lines};
pub(crate) use bands::phases;
pub use bands::{Band, bands};
pub use lines::nearest;
pub use past::past;
pub(crate) use {boxes::OrientedBox, space::Space};

/// So many messages share their paths: a new one changes only the last.
const CHUNK: usize = 400;

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// It is on its way.
    Open,
    /// It is held on its way.
    Held,
    /// It arrived.
    Arrived,
    /// It is gone.
    Lost,
}

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct Stroke<M = AnyMessage> {
    /// Its number.
    pub id: MessageId,
    /// What it says.
    pub message: M,
    /// When it left, in milliseconds.
    pub start: u64,
    /// When it arrived or was lost, or when it should arrive.
    pub end: u64,
    /// Its sender.
    pub from: ProcessId,
    /// Its receiver.
    pub to: ProcessId,
    /// Whose ballot it is about, or who was the first to ask for its value if there are no ballots.
    pub proposer: ProcessId,
    /// Its kind.
    pub kind: Kind,
    /// What became of it.
    pub fate: Fate,
    /// The number of the event that sent it.
    pub sent: usize,
    /// The number of the event that ended it, or else of the one that began it.
    pub event: usize,
}

/// What a mark stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A process stopped.
    Crash,
    /// A process came back.
    Restart,
    /// A value is chosen.
    Chosen,
    /// A learner knows.
    Learned,
    /// An invariant fails.
    Violated,
}

impl Sign {
    /// Its class, and its outline around its place, wherever it is drawn.
    pub fn drawn(self) -> (&'static str, &'static str) {
        match self {
            Sign::Crash => ("crash", "M-5-5L5 5M5-5L-5 5"),
            Sign::Restart => ("restart", "M0 5V-5M-4-1L0-5L4-1"),
            Sign::Chosen => ("chosen", "M0-8L8 0L0 8L-8 0Z"),
            Sign::Learned => ("learned", "M-5 0L-1 4L6-5"),
            Sign::Violated => ("violated", "M0-6V2M0 5V6"),
        }
    }
}

/// The class of a message of this kind, wherever it is drawn: its phase, or that it refuses.
pub fn class(kind: Kind) -> &'static str {
    match kind {
        Kind::Prepare | Kind::Promise => "one",
        Kind::Accept | Kind::Accepted | Kind::Suggest | Kind::Voted => "two",
        // What only brings a replica up to date is of no phase, nor is what clients say and hear, or that somebody leads.
        Kind::Ask | Kind::Tell | Kind::Request | Kind::Reply | Kind::Heartbeat | Kind::Grant => {
            "beside"
        }
        Kind::Nack => "nack",
    }
}

/// Something that happened at one instant.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    /// When.
    pub at: u64,
    /// To whom; nobody in particular for what is a fact about all.
    pub process: Option<ProcessId>,
    /// What.
    pub sign: Sign,
    /// The number of its event.
    pub event: usize,
}

impl Mark {
    fn is_of_network(&self) -> bool {
        self.process.is_none() && matches!(self.sign, Sign::Crash | Sign::Restart)
    }
}

/// Which messages are shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Filter {
    /// All.
    #[default]
    All,
    /// Those about the ballots of this proposer.
    Ballots(ProcessId),
    /// Those that this process sends or gets.
    Process(ProcessId),
    /// Those about this slot of a log.
    Slot(u32),
}

impl Filter {
    /// Whether a message is shown.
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

/// The diagram of one line of a run.
pub struct Diagram<P: Protocol = Any> {
    strokes: Vec<Stroke<P::Message>>,
    marks: Vec<Mark>,
    /// The marks, and among them those of the network.
    all_marks: Vec<Mark>,
    /// Where the strokes of messages that have not ended are.
    open: BTreeMap<MessageId, usize>,
    /// Whose vote was the last.
    voter: Option<ProcessId>,
    /// Who was the first to ask for each value, in a protocol without ballots.
    askers: Vec<Option<ProcessId>>,
    events: usize,
}

impl<P: Described> Default for Diagram<P> {
    fn default() -> Self {
        Self::of_events([])
    }
}

impl<P: Described> Diagram<P> {
    /// The diagram of these events.
    #[doc(hidden)]
    pub fn of_events<'a>(events: impl IntoIterator<Item = &'a Event<P>>) -> Self
    where
        P: 'a,
    {
        let mut diagram = Self {
            strokes: Vec::new(),
            marks: Vec::new(),
            all_marks: Vec::new(),
            open: BTreeMap::new(),
            voter: None,
            askers: Vec::new(),
            events: 0,
        };
        events.into_iter().for_each(|event| diagram.push(event));
        diagram
    }

    /// How many events are in it.
    pub fn events(&self) -> usize {
        self.events
    }

    /// All messages, in the order in which they were sent.
    pub fn strokes(&self) -> &[Stroke<P::Message>] {
        &self.strokes
    }

    /// All marks, oldest first.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// The same with the changes of the network: a cut or a partition is a crash of no process, and a heal is a restart.
    #[doc(hidden)]
    pub fn all_marks(&self) -> &[Mark] {
        &self.all_marks
    }

    /// One more event.
    pub fn push(&mut self, event: &Event<P>) {
        let index = self.events;
        self.events += 1;
        let at = event.at.0;
        // That a value is chosen is an event of no process: its mark goes to the lane of the last
        // voter.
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
                self.open.insert(envelope.id, self.strokes.len());
                // A filter shows all that belongs to one proposer, also the answers that others
                // send.
                let proposer = match P::subject(&envelope.message) {
                    (Some(ballot), _) => ballot.proposer,
                    (None, Some(value)) => {
                        let place = value.0 as usize;
                        self.askers.resize(self.askers.len().max(place + 1), None);
                        *self.askers[place].get_or_insert(envelope.from)
                    }
                    (None, None) => envelope.from,
                };
                // In somebody's hand it may arrive with the next act, and reaches out for that.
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
            Fact::Delivered(envelope) => self.end(envelope.id, at, Fate::Arrived, index),
            Fact::Lost { envelope, why } => {
                // What never left ends near its sender.
                let end = match why {
                    LossReason::CutWhenSent | LossReason::Chance => {
                        at + envelope.arrives.since(envelope.sent).0 / 3
                    }
                    _ => at,
                };
                self.end(envelope.id, end, Fate::Lost, index);
            }
            Fact::Held { envelope } => self.goes_on(envelope.id, at, Fate::Held),
            // What is held has no time of arrival yet, so its line stays as long as it is.
            Fact::Delayed { envelope, .. } if envelope.held => {}
            Fact::Delayed { envelope, .. } | Fact::Released { envelope } => {
                self.goes_on(envelope.id, envelope.arrives.0, Fate::Open);
            }
            Fact::Crashed { process, .. } => mark(Some(*process), Sign::Crash),
            Fact::Restarted { process, .. } => mark(Some(*process), Sign::Restart),
            // The vote that made the quorum is the last one so far.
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

    /// A message that has not ended gets another end.
    fn goes_on(&mut self, id: MessageId, end: u64, fate: Fate) {
        if let Some(index) = self.open.get(&id) {
            let stroke = &mut self.strokes[*index];
            // Never back to before it was sent: time runs from left to right.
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
    /// How many chunks of paths there are.
    pub fn chunks(&self) -> usize {
        self.strokes.len().div_ceil(CHUNK)
    }

    /// The messages of one chunk that are shown.
    pub fn chunk(&self, index: usize, filter: Filter) -> impl Iterator<Item = &Stroke<P::Message>> {
        let chunk = self.strokes.chunks(CHUNK).nth(index);
        let strokes = chunk.unwrap_or_default().iter();
        strokes.filter(move |stroke| filter.shows(stroke))
    }

    /// Whether a chunk stays as it is: it is full, and all its messages have ended.
    pub fn is_settled(&self, index: usize) -> bool {
        let chunk = self.strokes.chunks(CHUNK).nth(index).unwrap_or_default();
        let ended = |stroke: &Stroke<_>| matches!(stroke.fate, Fate::Arrived | Fate::Lost);
        // The page keeps the path of such a chunk and never asks for it again.
        chunk.len() == CHUNK && chunk.iter().all(ended)
    }

    /// The moment at or nearest to a point: of a mark or the end of a message in this lane that is
    /// no further away than `reach` milliseconds.
    pub fn near(&self, at: f64, lane: usize, reach: f64, filter: Filter) -> Option<usize> {
        let away = |time: u64| (time as f64 - at).abs();
        let here = |id: ProcessId| usize::from(id.0) == lane;
        let marks = self.marks.iter();
        let marks = marks
            .filter(|mark| mark.process.is_none_or(here))
            .map(|mark| (away(mark.at), mark.event));
        let ends = self.strokes.iter();
        let ends = ends
            .filter(|stroke| {
                // What has not ended has no moment yet to which one could go.
                !matches!(stroke.fate, Fate::Open | Fate::Held)
                    && here(stroke.to)
                    && filter.shows(stroke)
            })
            .map(|stroke| (away(stroke.end), stroke.event));
        let all = marks.chain(ends).filter(|&(away, _)| away <= reach);
        all.min_by(|a, b| a.0.total_cmp(&b.0))
            .map(|(_, event)| event)
    }
}

/// The middle of a lane, in lanes.
pub fn lane(id: ProcessId) -> f64 {
    f64::from(id.0) + 0.5
}

/// The path of some messages, in milliseconds and lanes; each ends at [`end_of`].
pub fn path<'a, M: 'a>(strokes: impl Iterator<Item = &'a Stroke<M>>) -> String {
    let mut d = String::new();
    for stroke in strokes {
        // A message to oneself takes no time: it has no length.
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

/// Where a message ends, in milliseconds and lanes: what is lost or held does not reach its lane.
pub fn end_of<M>(stroke: &Stroke<M>) -> (f64, f64) {
    let (from, to) = (lane(stroke.from), lane(stroke.to));
    let share = match stroke.fate {
        // On the lane of a third process, it would seem to be that one's message.
        Fate::Lost | Fate::Held if from != to && (to - from) % 5.0 == 0.0 => {
            0.6 - 0.35 / (to - from).abs()
        }
        Fate::Lost | Fate::Held => 0.6,
        Fate::Open | Fate::Arrived => 1.0,
    };
    (stroke.end as f64, from + (to - from) * share)
}

/// The step between two ticks of the time axis that leaves this much room, in milliseconds.
pub fn tick(least: f64) -> u64 {
    let mut step = 1_u64;
    loop {
        // Steps that people count in: 1, 2, 5, 10, 20, 50 and so on.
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
