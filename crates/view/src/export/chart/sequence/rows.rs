//! Turns a run's events into the rows of a sequence diagram.
//!
//! A message is drawn where it arrives or is lost. It moves up into the row of an equal message only if that is below
//! its sending, and its receiver has received nothing else since. The receiver may have acted on the earlier ones, as a
//! proposer does on a quorum; it would have done the same on all of them. In a run with a violation, acting too early
//! can be the cause, so there a message never moves above anything that its receiver has done.
//!
//! A message that never arrives is drawn where it is sent.

mod waiting;

use crate::base::{ProcessId, ProcessSet, t};
use crate::export::delivery::{Disregard, Repetition};
use crate::protocol::{HasKind as _, Unfinished};
use crate::simulation::{Envelope, Fact, MessageId};
use crate::view::description::Described;
use crate::view::gist::Gist;
use crate::view::hues::CLASSES;
use crate::view::style::Outline;
use crate::view::table::Tone;

use super::super::source::{Source, has_cause};
use super::{Body, Fate, Leg, Lifeline, Message, Omission, Own, Remark, Row, Sequence};

/// When a message was sent.
#[derive(Clone, Copy, Default)]
struct Departure {
    event: usize,
    /// The number of rows up to the sender's last one.
    rows: usize,
}

/// How far a process has come in the diagram.
#[derive(Clone)]
struct Progress<'a, M> {
    /// The number of rows up to its last one.
    rows: usize,
    /// The first row in which it can still receive a message.
    open: usize,
    /// The most recently sent request and reply that it has received, each with the event of its sending.
    newest: [Option<(usize, &'a M)>; 2],
}

struct Builder<'a, P: Described> {
    source: &'a Source<'a, P>,
    sequence: Sequence,
    /// The content of each row that has a message.
    contents: Vec<Option<&'a Envelope<P::Message>>>,
    /// By process id.
    processes: Vec<Progress<'a, P::Message>>,
    has_violation: bool,
    /// The departure of each message, by its id.
    departures: Vec<Departure>,
    /// The number of rows that take no more messages.
    closed: usize,
}

impl Sequence {
    pub fn of<P: Described>(source: &Source<P>) -> Self {
        let start = Progress {
            rows: 0,
            open: 0,
            newest: [None; 2],
        };
        let mut builder = Builder {
            source,
            sequence: Sequence::between(source),
            contents: Vec::new(),
            processes: vec![start; source.setup.processes.len()],
            has_violation: source
                .status()
                .is_some_and(|(_, tone)| tone == Tone::Violation),

            departures: Vec::new(),
            closed: 0,
        };
        for index in 0..source.events.len() {
            builder.end_part(index);
            builder.record(index);
        }
        builder.end_part(source.events.len());
        builder.add_waiting();
        builder.sequence.trace_delays(source);
        let mut sequence = builder.sequence;
        sequence.start = source.start;
        let is_acceptor = |it: &Lifeline| source.setup.spec(it.id).roles.acceptor;
        let lifelines = || sequence.lifelines.iter();
        if let Some((first, last)) = lifelines()
            .position(is_acceptor)
            .zip(lifelines().rposition(is_acceptor))
        {
            sequence.merge_twins(first..last + 1);
        }
        sequence
    }
}

impl<'a, P: Described> Builder<'a, P> {
    /// Places the notes that follow this many events.
    fn end_part(&mut self, events: usize) {
        let rows = self.sequence.rows.len();
        // The rest of a broadcast may still join the copies that were lost first.
        let legs = self.sequence.rows.last().map_or(&[][..], Row::legs);
        let is_all_lost = !legs.is_empty() && legs.iter().all(|leg| leg.fate == Fate::Lost);
        if self.source.breaks.contains(&events) {
            self.closed = self.closed.max(rows - usize::from(is_all_lost));
        }
        let notes = self.source.notes.iter().filter(|note| note.0 == events);
        self.sequence.marks.extend(notes.map(|_| (rows, events)));
    }

    fn process(&mut self, id: ProcessId) -> &mut Progress<'a, P::Message> {
        &mut self.processes[usize::from(id.0)]
    }

    fn depart(&mut self, MessageId(id): MessageId, departure: Departure) {
        let count = self.departures.len().max(id as usize + 1);
        self.departures.resize(count, departure);
        self.departures[id as usize] = departure;
    }

    fn departure(&self, MessageId(id): MessageId) -> Departure {
        self.departures
            .get(id as usize)
            .copied()
            .unwrap_or_default()
    }

    fn record(&mut self, index: usize) {
        let source = self.source;
        let fact = &source.events[index].fact;
        match fact {
            Fact::Sent(envelope) => {
                let has_violation = self.has_violation;
                let sender = self.process(envelope.from);
                let rows = sender.rows;
                if has_violation {
                    sender.open = rows;
                }
                let departure = Departure { event: index, rows };
                self.depart(envelope.id, departure);
            }
            Fact::Duplicated { envelope, of, .. } => self.depart(envelope.id, self.departure(*of)),
            Fact::Released { envelope }
                if envelope.copy
                    && source.repetition(index, envelope) == Some(Repetition::Resent) =>
            {
                let departure = Departure {
                    event: index,
                    rows: self.sequence.rows.len(),
                };
                self.depart(envelope.id, departure);
            }
            Fact::Delivered(envelope)
                if index < source.start && P::is_drawn(source.cluster, envelope) =>
            {
                // It is trimmed off, but can make a later message late.
                self.is_overtaken(envelope);
            }
            _ if index < source.start => {}
            Fact::Delivered(envelope) => self.message(index, envelope, Fate::Arrived, true),
            Fact::Lost { envelope, why } => {
                self.message(index, envelope, Fate::Lost, has_cause(*why))
            }
            Fact::Step { process, step } => self.step(index, *process, step),
            Fact::Chosen {
                slot,
                vote,
                voted_by,
                before,
            } => self.choice(index, *slot, voted_by, source.choice(*slot, *vote, *before)),
            Fact::Crashed {
                process, stored, ..
            } => {
                let text = source.crash(*process, stored);
                self.remark(index, *process, text, Tone::Plain, Own::Crash);
            }
            Fact::Restarted { process, .. } => {
                let text = t!("{name} restarts", name = source.name(*process));
                self.remark(index, *process, text, Tone::Plain, Own::Restart);
            }
            Fact::TimedOut {
                process,
                left: Unfinished::Command(_),
                ..
            } => {
                let text = t!("{name} times out", name = source.name(*process));
                self.remark(index, *process, text, Tone::Plain, Own::Step);
            }
            _ => {
                if let Some(text) = source.change(fact) {
                    self.push(index, text, Tone::Plain, Remark::Change);
                    self.closed = self.sequence.rows.len();
                }
            }
        }
    }

    fn choice(
        &mut self,
        index: usize,
        slot: Option<u32>,
        voted_by: &ProcessSet,
        (text, tone): (String, Tone),
    ) {
        // The quorum has diamonds, so another in the label would look like a voter.
        let choice = text.trim_start_matches("◆ ");
        let text = match voted_by.len() {
            _ if slot.is_some() => choice.into(),
            count @ ..=3 => {
                let voters = self.source.names.list(voted_by);
                t!("{choice}: {voters} voted" | "{choice}: {voters} voted")
            }
            count => t!("{choice}: a quorum of {count} voted"),
        };
        let voters = Vec::from_iter(voted_by.iter().map(|id| self.sequence.place(id)));
        let is_routine = slot.is_some() && tone == Tone::Chosen;
        self.push(index, text, tone, Remark::Choice(voters, is_routine));
    }

    fn step(&mut self, index: usize, id: ProcessId, step: &P::Step) {
        let source = self.source;
        match P::gist(&source.names, id, step) {
            Some(Gist::Starts(_, value)) => {
                let value = value.map(|value| source.names.value_text(value));
                let text = source.start_of(index, id, value.as_deref());
                self.remark(index, id, text, Tone::Plain, Own::Start);
            }
            Some(Gist::Adopts(adoption)) => {
                let (text, tone) = source.adoption(id, &adoption, true);
                self.remark(index, id, text, tone, Own::Adoption);
            }
            Some(Gist::Says(text, tone)) => {
                let open = self.process(id).open;
                self.remark(index, id, text, tone, Own::Step);
                match self.has_violation {
                    true => self.closed = self.sequence.rows.len(),
                    false => self.process(id).open = open,
                }
            }
            _ => {}
        }
    }

    fn remark(&mut self, index: usize, id: ProcessId, text: String, tone: Tone, kind: Own) {
        self.push(
            index,
            text,
            tone,
            Remark::Own(self.sequence.place(id), kind),
        );
        let (rows, process) = (self.sequence.rows.len(), self.process(id));
        (process.rows, process.open) = (rows, rows);
    }

    fn push(&mut self, index: usize, text: String, tone: Tone, kind: Remark) {
        self.contents.push(None);
        self.sequence.rows.push(Row {
            events: index + 1,
            body: Body::Remark(text, tone, kind),
        });
    }

    /// Describes the message of the event with this index, or counts it if it is background traffic.
    fn describe(&mut self, index: usize, envelope: &Envelope<P::Message>) -> Option<Message> {
        let source = self.source;
        let Some(arrow) = P::arrow(&source.names, source.cluster, envelope) else {
            self.sequence
                .omit(Omission::Background(P::background(&envelope.message)));
            return None;
        };
        let report =
            |&(slot, vote): &(_, _)| (source.report(slot, vote), source.color_of_vote(vote));
        let style = P::style_of(source.setup, envelope);
        let (ballot, _) = P::subject(&envelope.message);
        Some(Message {
            label: arrow.label,
            color: CLASSES[style.hue],
            is_reply: style.is_answer,
            is_rejection: style.outline == Outline::Pointed,
            stage: ballot.map(|ballot| (ballot, !envelope.message.kind().is_first_phase())),
            repetition: source.repetition(index, envelope),
            // A surplus reply needs a remark only if its report would seem to contradict the proposal.
            disregard: source
                .disregard(index)
                .filter(|&why| why == Disregard::Ignored || !arrow.reports.is_empty()),
            reports: arrow.reports.iter().map(report).collect(),
            legs: Vec::new(),
        })
    }

    fn leg(&self, envelope: &Envelope<P::Message>, fate: Fate, events: usize) -> Leg {
        Leg {
            from: self.sequence.place(envelope.from),
            to: self.sequence.place(envelope.to),
            fate,
            events,
            sent: self.departure(envelope.id).event,
            is_overtaken: false,
            late_since: None,
            is_orphan: false,
        }
    }

    /// Adds a message to a row. `is_ordered` says that it must stay below its receiver's rows and the closed ones.
    /// It always stays below the notes.
    fn message(
        &mut self,
        index: usize,
        envelope: &'a Envelope<P::Message>,
        fate: Fate,
        is_ordered: bool,
    ) {
        let Some(message) = self.describe(index, envelope) else {
            return;
        };
        let to = envelope.to;
        let sent = self.departure(envelope.id);
        let mut leg = self.leg(envelope, fate, index + 1);
        leg.is_overtaken = fate == Fate::Arrived && self.is_overtaken(envelope);
        let first = sent.rows.max(if is_ordered {
            self.process(to).open.max(self.closed)
        } else {
            self.sequence.marks.last().map_or(0, |&(rows, _)| rows)
        });
        let row = self.add(
            self.row_for(first, envelope, &message, &leg),
            envelope,
            message,
            leg,
        );
        if fate == Fate::Arrived {
            let receiver = self.process(to);
            (receiver.rows, receiver.open) = (receiver.rows.max(row + 1), row);
        }
    }

    /// Takes note of an arrival, and returns whether a later message has overtaken it.
    fn is_overtaken(&mut self, envelope: &'a Envelope<P::Message>) -> bool {
        let (content, sent) = (&envelope.message, self.departure(envelope.id).event);
        let is_reply = P::style_of(self.source.setup, envelope).is_answer;
        // Replies to one request race each other all the time, and none of them is late.
        let topic = |it: &P::Message| (it.kind(), P::subject(it).0);
        let differs = |other| other != content && (!is_reply || topic(other) != topic(content));
        let newest = &mut self.process(envelope.to).newest[usize::from(is_reply)];
        let later = newest.filter(|(event, _)| *event > sent);
        *newest = later.or(Some((sent, content)));
        later.is_some_and(|(_, other)| differs(other))
    }

    /// Returns the first row from `first` on that has an equal message, and can take this leg.
    fn row_for(
        &self,
        first: usize,
        envelope: &Envelope<P::Message>,
        message: &Message,
        leg: &Leg,
    ) -> Option<usize> {
        let rows = &self.sequence.rows;
        (first..rows.len()).find(|&row| match (&rows[row].body, self.contents[row]) {
            (Body::Message(other), Some(its)) => {
                its.message == envelope.message
                    && (other.repetition, other.disregard)
                        == (message.repetition, message.disregard)
                    && other
                        .legs
                        .iter()
                        .all(|it| (it.from, it.to) != (leg.from, leg.to))
            }
            _ => false,
        })
    }

    /// Adds a leg to a row, or else to a new one. Returns that row.
    fn add(
        &mut self,
        row: Option<usize>,
        envelope: &'a Envelope<P::Message>,
        message: Message,
        leg: Leg,
    ) -> usize {
        let rows = &mut self.sequence.rows;
        let row = row.unwrap_or_else(|| {
            self.contents.push(Some(envelope));
            rows.push(Row {
                events: leg.events,
                body: Body::Message(message),
            });
            rows.len() - 1
        });
        if let Body::Message(message) = &mut rows[row].body {
            message.legs.push(leg);
        }
        row
    }
}
