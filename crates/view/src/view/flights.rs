//! The messages on the stage: what is written on each, its way, and where it rests.

use std::rc::Rc;

use crate::base::{Phrase, ProcessId, Token, phrase};
use crate::protocol::{AnyMessage, multi, naive, single};
use crate::simulation::{Cluster, Envelope, Millis, Names};

use super::area::Area;
use super::frame::Frame;
use super::geometry::{Point, Shape, Way, share, within};
use super::letters::phrase_width;
pub use super::pose::SIGN;
use super::pose::{Pose, Resting, poses};

/// How far above its process a message to oneself is.
const OWN: f64 = 22.0;
/// Room between the outline of a process and a message that arrives.
const GAP: f64 = 12.0;
/// The size of the letters on a message.
const LETTERS: f64 = 13.0;
/// Half of the height of a label.
pub const HALF_HEIGHT: f64 = 13.0;
/// The share of the stage's width that a label may take: between columns of nodes, and between rows.
const WIDEST: (f64, f64) = (0.22, 0.6);
/// A label that is wider has its names and values cut to this many letters.
const SHORT: usize = 5;
/// Of more messages than this only one of those that say the same has a label.
pub const CROWD: usize = 60;

/// A message on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message.
    pub envelope: Envelope,
    /// Its way.
    pub way: Way,
    /// What is written on it.
    pub label: Rc<Phrase>,
    /// Whether it shows its label at rest, and may show it while it moves. Otherwise it is a marker.
    pub labelled: bool,
    /// Half of the width and of the height of its label.
    pub half: (f64, f64),
    /// Where it rests while time stands still.
    pub pose: Pose,
}

impl Flight {
    /// What its label, or its marker, covers if this is its centre.
    pub fn label_area(&self, at: Point) -> Area {
        let (w, h) = if self.labelled {
            self.half
        } else {
            (SIGN, SIGN)
        };
        Area { at, w, h }
    }

    /// Returns a number that the copies of a broadcast share, as do equal replies to one process.
    pub fn group(&self) -> usize {
        Rc::as_ptr(&self.label) as usize
    }

    /// Whether another message is in the same place all the way, as pipelined ones are on a link with a fixed delay.
    pub fn travels_with(&self, other: &Self) -> bool {
        let trip = |it: &Envelope| (it.from, it.to, it.since, it.arrives, it.held);
        trip(&self.envelope) == trip(&other.envelope)
    }

    /// Where it is at an instant while time passes, in virtual milliseconds: on its way, which leads
    /// through the place where it was seen at rest, if it was, and when.
    pub fn at(&self, instant: f64, from: Option<(f64, Point)>) -> Point {
        let Some((since, start)) = from else {
            return self.way.at(share(&self.envelope, instant));
        };
        let part = |begins: f64, ends: f64| {
            let whole = (ends - begins).max(1e-9);
            within((instant - begins) / whole, 0.0, 1.0)
        };
        // Time can also run back, to before the moment of rest: there it was on its way to that
        // place.
        let (before, after) = match instant < since {
            true => (self.way.start, start),
            false => (start, self.way.end),
        };
        let way = Way {
            start: before,
            end: after,
        };
        way.at(match instant < since {
            true => part(self.envelope.since.0 as f64, since),
            false => part(since, self.envelope.arrives.0 as f64),
        })
    }
}

/// What is written on a message: what the log says, with less around it, and where there is little room
/// without the ballot of a vote that is reported.
fn label(names: &Names, message: &AnyMessage, brief: bool) -> Phrase {
    let value = |value| Token::Words(names.value_text(value).into());
    match message {
        AnyMessage::Single(message) => {
            let ballot = names.ballot(message.ballot());
            match *message {
                single::Message::Prepare { .. } => phrase!["Prepare ", ballot],
                single::Message::Promise { vote: None, .. } => phrase!["Promise ", ballot],
                single::Message::Promise {
                    vote: Some(vote), ..
                } if brief => phrase!["Promise ", ballot, ", ", value(vote.value)],
                single::Message::Promise {
                    vote: Some(vote), ..
                } => phrase![
                    "Promise ",
                    ballot,
                    ", ",
                    value(vote.value),
                    " ",
                    names.ballot(vote.ballot)
                ],
                single::Message::Accept { value: of, .. } => {
                    phrase!["Accept ", ballot, " ", value(of)]
                }
                single::Message::Accepted { value: of, .. } => {
                    phrase!["Accepted ", ballot, " ", value(of)]
                }
                single::Message::Nack { promised, .. } => {
                    phrase!["Nack ", ballot, ", ", names.ballot(promised)]
                }
            }
        }
        AnyMessage::Naive(naive::Message::Suggest { value: of }) => phrase!["Suggest ", value(*of)],
        AnyMessage::Naive(naive::Message::Voted { value: of }) => phrase!["Voted ", value(*of)],
        AnyMessage::Multi(of_log) => match of_log.slot().filter(|_| brief) {
            Some(slot) => phrase![format!("{} {slot}", message.kind().title())],
            None => of_a_log(names, of_log),
        },
    }
}

/// The same of a log: what is about a slot says which.
fn of_a_log(names: &Names, message: &multi::Message) -> Phrase {
    use multi::Message as M;
    let ballot = |ballot| names.ballot(ballot);
    let value = |value| Token::Words(names.value_text(value).into());
    match *message {
        M::Prepare { ballot: of, .. } => phrase!["Prepare ", ballot(of)],
        M::Promise {
            ballot: of,
            ref votes,
        } => match votes.len() {
            0 => phrase!["Promise ", ballot(of)],
            1 => phrase!["Promise ", ballot(of), format!(", slot {}", votes[0].slot)],
            more => phrase!["Promise ", ballot(of), format!(", {more} slots")],
        },
        M::Accept {
            slot, value: what, ..
        } => phrase![format!("Accept slot {slot}, "), value(what)],
        M::Accepted {
            slot, value: what, ..
        } => phrase![format!("Accepted slot {slot}, "), value(what)],
        M::Nack {
            ballot: of,
            promised,
        } => phrase!["Nack ", ballot(of), ", ", ballot(promised)],
        M::Ask { from, .. } => phrase![format!("Ask from slot {from}")],
        M::Tell { slot, vote, .. } => phrase![format!("Tell slot {slot}, "), value(vote.value)],
        M::Request { command, .. } => phrase!["Request ", value(command)],
        M::Reply { command, after, .. } => {
            match crate::base::Vocabulary::result_text(names, None, command, after) {
                Some(result) => phrase!["Reply ", value(command), format!(" → {result}")],
                None => phrase!["Reply ", value(command)],
            }
        }
        M::Heartbeat { ballot: of, .. } | M::Renewal { ballot: of, .. } => {
            phrase!["Heartbeat ", ballot(of)]
        }
        M::Grant { ballot: of, .. } => phrase!["Grant ", ballot(of)],
    }
}

/// These messages, where processes stand like this and these areas are taken by what is written, while
/// time stands still or passes.
pub fn flights(
    names: &Names,
    cluster: &Cluster,
    most: usize,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
    still: bool,
) -> Vec<Flight> {
    let figure = |id: ProcessId| figures[usize::from(id.0)];
    let envelopes = cluster.by_number(most);
    let crowded = envelopes.len() > CROWD;
    // What is said, and by whom or to whom: a question goes to many, and answers come to one.
    let mut known: Vec<(ProcessId, AnyMessage, Rc<Phrase>)> = Vec::new();
    let mut alike = Vec::with_capacity(envelopes.len());
    let mut flights = Vec::with_capacity(envelopes.len());
    for &envelope in &envelopes {
        let one = match envelope.message.kind().is_answer() {
            true => envelope.to,
            false => envelope.from,
        };
        let says = |(other, message, _): &(ProcessId, AnyMessage, _)| {
            *other == one && *message == envelope.message
        };
        let before = known.iter().position(says);
        let group = before.unwrap_or_else(|| {
            let label = Rc::new(fitting_label(names, &envelope.message, frame));
            known.push((one, envelope.message.clone(), label));
            known.len() - 1
        });
        let label = known[group].2.clone();
        alike.push(group);
        // In a crowd one label speaks for all that say the same.
        let labelled = !(crowded && before.is_some() || is_quiet(envelope));
        let way = way(envelope, figure);
        flights.push(Flight {
            envelope: envelope.clone(),
            way,
            half: half(&label, frame),
            label,
            labelled,
            pose: Pose {
                at: way.at(f64::from(envelope.progress(cluster.now())) / 1e6),
                below: 0,
            },
        });
    }
    if !crowded {
        // At rest messages keep off the processes and off all that is written already.
        let nodes = figures.iter().map(|&figure| Area::around(figure));
        let taken: Vec<Area> = nodes.chain(written.iter().copied()).collect();
        rest(&mut flights, &alike, cluster.now(), still, &taken, frame);
    }
    flights
}

/// Whether a message is drawn small, with a label only when it is pointed at. Heartbeats never stop, and most votes in
/// a replicated log go from one follower to another.
pub fn is_quiet(envelope: &Envelope) -> bool {
    match envelope.message {
        AnyMessage::Multi(
            multi::Message::Heartbeat { .. }
            | multi::Message::Renewal { .. }
            | multi::Message::Grant { .. },
        ) => true,
        AnyMessage::Multi(multi::Message::Accepted { ballot, .. }) => {
            envelope.to != ballot.proposer
        }
        _ => false,
    }
}

/// Finds the places where messages rest; while time passes only for those that are held.
fn rest(
    flights: &mut [Flight],
    alike: &[usize],
    now: Millis,
    still: bool,
    taken: &[Area],
    frame: Frame,
) {
    let rests = |flight: &Flight| still || flight.envelope.held;
    let all = flights
        .iter()
        .zip(alike)
        .filter(|(flight, _)| rests(flight));
    let resting = all.map(|(flight, &alike)| Resting {
        way: flight.way,
        half: if is_quiet(&flight.envelope) {
            (SIGN, SIGN)
        } else {
            flight.half
        },
        alike,
        held: flight.envelope.held,
        share: f64::from(flight.envelope.progress(now)) / 1e6,
    });
    let resting: Vec<Resting> = resting.collect();
    let poses = poses(&resting, taken, (frame.width, frame.height));
    let flights = flights.iter_mut().filter(|flight| rests(flight));
    for (flight, pose) in flights.zip(poses) {
        flight.pose = pose;
        flight.labelled = pose.below == 0 && !is_quiet(&flight.envelope);
    }
}

/// The longest label that fits between the nodes.
fn fitting_label(names: &Names, message: &AnyMessage, frame: Frame) -> Phrase {
    let room = frame.width * if frame.upright() { WIDEST.1 } else { WIDEST.0 };
    let fits = |says: &Phrase| 2.0 * half(says, frame).0 <= room;
    let labels = [
        label(names, message, frame.compact()),
        label(names, message, true),
        label(&names.shortened(SHORT), message, true),
    ];
    let fitting = labels.into_iter().find(fits);
    fitting.unwrap_or_else(|| phrase![message.kind().title()])
}

/// Half of the width and of the height of a label.
fn half(label: &Phrase, frame: Frame) -> (f64, f64) {
    let wide = phrase_width(label, LETTERS) / 2.0 + 9.0;
    (wide * frame.letters(), HALF_HEIGHT * frame.letters())
}

fn way(envelope: &Envelope, figure: impl Fn(ProcessId) -> (Point, Shape)) -> Way {
    if envelope.is_own() {
        // It takes no time: it waits above its process until its turn comes.
        let (Point { x, y }, shape) = figure(envelope.from);
        let above = Point {
            x,
            y: y - shape.half_height() - OWN,
        };
        return Way {
            start: above,
            end: above,
        };
    }
    Way::between(figure(envelope.from), figure(envelope.to), GAP)
}
