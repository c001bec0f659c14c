//! Lays out described messages.

use std::rc::Rc;

use crate::base::{Phrase, ProcessId, phrase};
use crate::protocol::AnyMessage;
use crate::simulation::{Envelope, Millis, Names};

use crate::view::area::Area;
use crate::view::description::{Described, Moment, Placement};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, share_of, within};
use crate::view::letters::phrase_width;
use crate::view::pose::{Pose, Resting, SIGN, poses};
use crate::view::style::Style;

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
pub struct Flight<M = AnyMessage> {
    /// The message.
    pub envelope: Envelope<M>,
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

impl<M> Flight<M> {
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
        let trip = |it: &Envelope<M>| (it.from, it.to, it.since, it.arrives, it.held);
        trip(&self.envelope) == trip(&other.envelope)
    }

    /// Where it is at an instant while time passes, in virtual milliseconds: on its way, which leads
    /// through the place where it was seen at rest, if it was, and when.
    pub fn at(&self, instant: f64, from: Option<(f64, Point)>) -> Point {
        let Some((since, start)) = from else {
            return self.way.at(share_of(&self.envelope, instant));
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

/// Lays out the first `most` messages, clear of the `written` areas, while time stands still or passes.
pub(crate) fn lay_out<P: Described>(
    moment: &Moment<P>,
    most: usize,
    placement: Placement,
    written: &[Area],
    still: bool,
) -> Vec<Flight<Style>> {
    let (Moment { cluster, names, .. }, Placement { frame, figures, .. }) = (moment, placement);
    let figure = |id: ProcessId| figures[usize::from(id.0)];
    let mut envelopes = cluster.by_number(most);
    envelopes.retain(|its| placement.is_on_stage(its.from) && placement.is_on_stage(its.to));
    envelopes.retain(|its| P::is_drawn(cluster, its));
    let crowded = envelopes.len() > CROWD;
    // What is said, and by whom or to whom: a question goes to many, and answers come to one.
    let mut known: Vec<(ProcessId, &P::Message, Rc<Phrase>)> = Vec::new();
    let mut alike = Vec::with_capacity(envelopes.len());
    let mut flights = Vec::with_capacity(envelopes.len());
    for &envelope in &envelopes {
        let style = P::style_of(moment.setup, envelope);
        let one = match style.is_answer {
            true => envelope.to,
            false => envelope.from,
        };
        let says = |(other, message, _): &(ProcessId, &P::Message, _)| {
            *other == one && **message == envelope.message
        };
        let before = known.iter().position(says);
        let group = before.unwrap_or_else(|| {
            let label = Rc::new(fitting_label(names, &envelope.message, style, frame));
            known.push((one, &envelope.message, label));
            known.len() - 1
        });
        let label = known[group].2.clone();
        alike.push(group);
        // In a crowd one label speaks for all that say the same.
        let labelled = !(crowded && before.is_some() || style.is_quiet);
        let way = way(envelope, figure, frame);
        flights.push(Flight {
            envelope: envelope.carrying(style),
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

/// Finds the places where messages rest; while time passes only for those that are held.
fn rest(
    flights: &mut [Flight<Style>],
    alike: &[usize],
    now: Millis,
    still: bool,
    taken: &[Area],
    frame: Frame,
) {
    let rests = |flight: &Flight<Style>| still || flight.envelope.held;
    let all = flights
        .iter()
        .zip(alike)
        .filter(|(flight, _)| rests(flight));
    let resting = all.map(|(flight, &alike)| Resting {
        way: flight.way,
        half: if flight.envelope.message.is_quiet {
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
        flight.labelled = pose.below == 0 && !flight.envelope.message.is_quiet;
    }
}

/// The longest label that fits between the nodes.
fn fitting_label<P: Described>(
    names: &Names<P>,
    message: &P::Message,
    style: Style,
    frame: Frame,
) -> Phrase {
    let room = frame.width * if frame.upright() { WIDEST.1 } else { WIDEST.0 };
    let fits = |says: &Phrase| 2.0 * half(says, frame).0 <= room;
    let labels = [
        P::label(names, message, frame.compact()),
        P::label(names, message, true),
        P::label(&names.shortened(SHORT), message, true),
    ];
    let fitting = labels.into_iter().find(fits);
    let (first, rest) = style.kind.split_at(1);
    fitting.unwrap_or_else(|| {
        phrase![P::message_name(message).unwrap_or_else(|| first.to_ascii_uppercase() + rest)]
    })
}

/// Half of the width and of the height of a label.
pub(crate) fn half(label: &Phrase, frame: Frame) -> (f64, f64) {
    let wide = phrase_width(label, LETTERS) / 2.0 + 9.0;
    (wide * frame.letters(), HALF_HEIGHT * frame.letters())
}

fn way<M>(
    envelope: &Envelope<M>,
    figure: impl Fn(ProcessId) -> (Point, Shape),
    frame: Frame,
) -> Way {
    if envelope.is_own() {
        // It waits above its process until its turn comes, or beside one at the top of the stage.
        let (Point { x, y }, shape) = figure(envelope.from);
        let (above, aside) = (y - shape.half_height() - OWN, shape.half_width() + OWN);
        let at = match above >= SIGN {
            true => Point { x, y: above },
            false if x + aside + SIGN <= frame.width => Point { x: x + aside, y },
            false => Point { x: x - aside, y },
        };
        return Way { start: at, end: at };
    }
    Way::between(figure(envelope.from), figure(envelope.to), GAP)
}
