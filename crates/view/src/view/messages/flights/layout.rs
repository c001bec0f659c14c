//! Lays out the messages in flight for any protocol: their paths, labels and resting positions.
//!
//! A message shows either its *label* or only a small *marker*, whose half size is [`SIGN`]. Its *resting position* (a
//! [`Pose`]) is where it is shown while playback is paused. The *stage* is the picture of the cluster. Lengths are
//! pixels, and the `w` and `h` of an [`Area`] are half sizes.

use std::rc::Rc;

use crate::base::{Phrase, ProcessId, Token, phrase};
use crate::protocol::AnyMessage;
use crate::scenario::About;
use crate::simulation::{Envelope, Names};
use crate::view::area::Area;
use crate::view::description::{Described, Moment, Placement};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, share_of, within};
use crate::view::letters::phrase_width;
use crate::view::pose::{Pose, Resting, SIGN, label_way, nearest_free, poses};
use crate::view::style::Style;
use crate::view::wall::Wall;

/// The distance between a process and a message that it sends to itself.
const SELF_MESSAGE_OFFSET: f64 = 22.0;
/// The gap between the outline of a process and the end of a message's path.
const GAP: f64 = 15.0;
/// The font size of a label.
const FONT_SIZE: f64 = 13.0;
/// Half the height of a label, in pixels.
pub const HALF_HEIGHT: f64 = 13.0;
/// The largest fraction of the stage's width that a label may take: normally, and on an upright (portrait) stage, as on
/// a phone.
const MAX_WIDTH_SHARE: (f64, f64) = (0.24, 0.6);
/// The width in pixels that a label may take on any stage without cards, which is enough for "Accept slot 12".
const LEAST_ROOM: f64 = 116.0;
/// Like `MAX_WIDTH_SHARE`, for a message that the caption cites.
const CITED_WIDTH_SHARE: f64 = 0.8;
/// The most characters of a value in such a message.
const CITED_LENGTH: usize = 20;
/// The number of characters to which names and values are shortened if a label is too wide.
const SHORT_LENGTH: usize = 5;
/// The least fraction of its link that a moving message has traveled.
const JUST_MOVING: f64 = 1e-6;
/// If more messages than this are in flight, only one message of each group has a label. A *group* is the copies of a
/// broadcast, or identical replies to one process.
pub const CROWD: usize = 60;

/// A message in flight, as drawn on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight<M = AnyMessage> {
    /// The message.
    pub envelope: Envelope<M>,
    /// Its path from the sender to the receiver.
    pub way: Way,
    /// The text of its label.
    pub label: Rc<Phrase>,
    /// Whether it shows its label during a pause, and may show it while it moves. Otherwise it is a marker.
    pub labelled: bool,
    /// Half the width and half the height of its label, in pixels.
    pub half: (f64, f64),
    /// Its position while playback is paused.
    pub pose: Pose,
}

impl<M> Flight<M> {
    /// Returns the area of its label or marker when centered on `at`.
    pub fn label_area(&self, at: Point) -> Area {
        let (w, h) = if self.labelled {
            self.half
        } else {
            (SIGN, SIGN)
        };
        Area { at, w, h }
    }

    /// Returns a number that identifies the message's group.
    pub fn group(&self) -> usize {
        Rc::as_ptr(&self.label) as usize
    }

    /// Returns whether this message and `other` are always at the same position. That happens to messages that are sent
    /// together on a network link with a fixed delay.
    pub fn travels_with(&self, other: &Self) -> bool {
        let trip = |it: &Envelope<M>| (it.from, it.to, it.since, it.arrives, it.held);
        trip(&self.envelope) == trip(&other.envelope)
    }

    /// Returns the message's position during playback, at a time in virtual milliseconds. If it was shown at a resting
    /// position during a pause, `from` has that time and position, and its path leads through that position.
    pub fn at(&self, instant: f64, from: Option<(f64, Point)>) -> Point {
        self.along(self.way, instant, from)
    }

    /// Like [`Flight::at`], but for the center of the label.
    #[doc(hidden)]
    pub fn label_at(&self, instant: f64, from: Option<(f64, Point)>) -> Point {
        self.along(label_way(self.way, self.half), instant, from)
    }

    fn along(&self, way: Way, instant: f64, from: Option<(f64, Point)>) -> Point {
        let Some((since, start)) = from else {
            return way.at(share_of(&self.envelope, instant));
        };
        let part = |begins: f64, ends: f64| {
            let whole = (ends - begins).max(1e-9);
            within((instant - begins) / whole, 0.0, 1.0)
        };
        // After seeking back to before the pause, the message is still approaching its resting position.
        let (before, after) = match instant < since {
            true => (way.start, start),
            false => (start, way.end),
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

/// Lays out the first `most` messages, avoiding the `written` areas, which have text. A message on a cut link flies only
/// up to the `walls`. `still` says whether playback is paused.
pub(crate) fn lay_out<P: Described>(
    moment: &Moment<P>,
    most: usize,
    placement: Placement,
    written: &[Area],
    walls: &[Wall],
    still: bool,
) -> Vec<Flight<Style>> {
    let (Moment { cluster, names, .. }, Placement { frame, figures, .. }) = (moment, placement);
    let figure = |id: ProcessId| figures[usize::from(id.0)];
    let mut envelopes = cluster.by_number(most);
    envelopes.retain(|its| placement.is_on_stage(its.from) && placement.is_on_stage(its.to));
    envelopes.retain(|its| P::is_drawn(cluster, its));
    let is_focused = still && moment.shows_only_cited;
    envelopes.retain(|its| !is_focused || placement.subject.contains(&About::Message(its.id)));
    let crowded = envelopes.len() > CROWD;
    // Each group found so far: its process, its message, its label and that label's half size. Requests are grouped by
    // sender, and replies by receiver.
    let mut known: Vec<(ProcessId, &P::Message, Rc<Phrase>, _)> = Vec::new();
    let mut alike = Vec::with_capacity(envelopes.len());
    let mut flights = Vec::with_capacity(envelopes.len());
    for &envelope in &envelopes {
        let mut style = P::style_of(moment.setup, envelope);
        style.is_delayed = cluster.is_delayed(envelope.id);
        style.recedes =
            envelope.held && cluster.is_scripted() || moment.left_behind.contains(&envelope.id);
        // A message on a cut link will be lost, unless the link heals before it arrives.
        let is_cut_off = !envelope.held && cluster.is_cut(envelope.from, envelope.to);
        style.is_quiet = (style.is_quiet || is_cut_off) && !is_focused || style.recedes;
        let owner = match style.is_answer {
            true => envelope.to,
            false => envelope.from,
        };
        let is_same = |(other, message, ..): &(ProcessId, &P::Message, _, _)| {
            *other == owner && **message == envelope.message
        };
        let before = known.iter().position(is_same);
        let group = before.unwrap_or_else(|| {
            let whole = is_focused
                .then(|| P::label(&names.shortened(CITED_LENGTH), &envelope.message, false));
            let whole =
                whole.filter(|it| 2.0 * half(it, frame).0 < CITED_WIDTH_SHARE * frame.width);
            let label =
                whole.unwrap_or_else(|| fitting_label(names, &envelope.message, style, frame));
            let half = half(&label, frame);
            known.push((owner, &envelope.message, Rc::new(label), half));
            known.len() - 1
        });
        let (.., label, half) = known[group].clone();
        alike.push(group);
        // With many messages, one label stands for its whole group. Quiet messages, such as heartbeats, never have a
        // label.
        let labelled = !(crowded && before.is_some() || style.is_quiet);
        let shown = if labelled { half } else { (SIGN, SIGN) };
        let mut way = way(envelope, figure, frame, shown);
        if is_cut_off {
            way = until_wall(way, walls);
        }
        flights.push(Flight {
            envelope: envelope.with_message(style),
            way,
            half,
            label,
            labelled,
            pose: Pose {
                at: way.at(f64::from(envelope.progress(cluster.now())) / 1e6),
                below: 0,
            },
        });
    }
    if !crowded {
        // Resting messages avoid the processes and all existing text.
        let nodes = figures.iter().map(|&figure| Area::around(figure));
        let taken: Vec<Area> = nodes.chain(written.iter().copied()).collect();
        rest(&mut flights, &alike, moment, still, &taken, frame);
        if is_focused {
            label_beside_links(&mut flights, names, &taken, frame);
        }
    }
    flights
}

/// Finds the resting positions of all messages, or during playback only of the held ones. `alike` has the group of each
/// message.
fn rest<P: Described>(
    flights: &mut [Flight<Style>],
    alike: &[usize],
    moment: &Moment<P>,
    still: bool,
    taken: &[Area],
    frame: Frame,
) {
    let rests = |flight: &Flight<Style>| {
        (still || flight.envelope.held) && !flight.envelope.message.recedes
    };
    let mut resting = Vec::new();
    for (index, &alike) in alike.iter().enumerate() {
        let flight = &flights[index];
        if !rests(flight) {
            continue;
        }
        let is_marker = flight.envelope.message.is_quiet
            || !moment.labeled.is_empty() && !moment.labeled.contains(&flight.envelope.id);
        let mut share = f64::from(flight.envelope.progress(moment.cluster.now())) / 1e6;
        if moment.starts_at_sender && !flight.envelope.held {
            share = share.max(JUST_MOVING);
        }
        resting.push(Resting {
            way: flight.way,
            half: if is_marker { (SIGN, SIGN) } else { flight.half },
            // A marker has a group of its own, so that it does not count as its group's label.
            alike: if is_marker { usize::MAX } else { alike },
            held: flight.envelope.held,
            share,
        });
        flights[index].labelled = !is_marker;
    }
    let poses = poses(&resting, taken, (frame.width, frame.height));
    let flights = flights.iter_mut().filter(|flight| rests(flight));
    for (flight, pose) in flights.zip(poses) {
        flight.pose = pose;
        flight.labelled &= pose.below == 0;
    }
}

/// Labels one message of each group that has no room for a label on its link. The label stands nearby, and names the
/// sender and the receiver.
fn label_beside_links<P: Described>(
    flights: &mut [Flight<Style>],
    names: &Names<P>,
    taken: &[Area],
    frame: Frame,
) {
    let groups = Vec::from_iter(flights.iter().map(Flight::group));
    for index in 0..flights.len() {
        if flights
            .iter()
            .zip(&groups)
            .any(|(it, &group)| it.labelled && group == groups[index])
        {
            continue;
        }
        let others = flights
            .iter()
            .filter(|it| it.envelope.id != flights[index].envelope.id);
        let taken = Vec::from_iter(
            others
                .map(|it| it.label_area(it.pose.at))
                .chain(taken.iter().copied()),
        );
        let flight = &mut flights[index];
        let [from, to] = [flight.envelope.from, flight.envelope.to].map(|id| names.process(id));
        let label = phrase![from, " → ", to, ": "].and(Phrase::clone(&flight.label));
        let ((w, h), at) = (half(&label, frame), flight.way.at(0.5));
        if let Some(Area { at, .. }) =
            nearest_free(Area { at, w, h }, &taken, (frame.width, frame.height))
        {
            (flight.label, flight.half, flight.labelled) = (label.into(), (w, h), true);
            flight.pose = Pose { at, below: 0 };
            flight.envelope.message.is_aside = true;
        }
    }
}

/// Returns the longest label that fits between the processes, or else just the message's name. The `true` arguments ask
/// for the brief form.
fn fitting_label<P: Described>(
    names: &Names<P>,
    message: &P::Message,
    style: Style,
    frame: Frame,
) -> Phrase {
    let room = frame.width
        * if frame.upright() {
            MAX_WIDTH_SHARE.1
        } else {
            MAX_WIDTH_SHARE.0
        };
    let room = frame.cards().map_or(room.max(LEAST_ROOM), |_| room);
    let fits = |says: &Phrase| 2.0 * half(says, frame).0 <= room;
    let usual = P::label(names, message, frame.compact());
    if fits(&usual) {
        return usual;
    }
    let (brief, mut short) = (
        P::label(names, message, true),
        P::label(&names.shortened(SHORT_LENGTH), message, true),
    );
    // A shortened ballot would be unrecognizable, so keep it whole, and drop what follows it instead.
    let head = brief
        .0
        .iter()
        .position(|token| matches!(token, Token::Ballot(..)))
        .map(|ballot| Phrase(brief.0[..=ballot].into()));
    for (token, whole) in short.0.iter_mut().zip(head.iter().flat_map(|head| &head.0)) {
        token.clone_from(whole);
    }
    let fitting = [brief, short].into_iter().chain(head).find(fits);
    let (first, rest) = style.kind.split_at(1);
    fitting.unwrap_or_else(|| {
        phrase![P::message_name(message).unwrap_or_else(|| first.to_ascii_uppercase() + rest)]
    })
}

/// Returns half the width and half the height of a label.
pub(crate) fn half(label: &Phrase, frame: Frame) -> (f64, f64) {
    let wide = phrase_width(label, FONT_SIZE) / 2.0 + 6.0;
    (wide * frame.letters(), HALF_HEIGHT * frame.letters())
}

fn until_wall(mut way: Way, walls: &[Wall]) -> Way {
    for wall in walls {
        if let Some(share) = wall.crosses(&way) {
            way.end = way.at(share);
        }
    }
    way
}

/// Returns the path of a message whose label or marker has this half size.
fn way<M>(
    envelope: &Envelope<M>,
    figure: impl Fn(ProcessId) -> (Point, Shape),
    frame: Frame,
    (w, h): (f64, f64),
) -> Way {
    if !envelope.is_own() {
        return Way::between(figure(envelope.from), figure(envelope.to), GAP);
    }
    // A message from a process to itself is shown above that process, or beside it if the process is at the top of the
    // stage.
    let (Point { x, y }, shape) = figure(envelope.from);
    let above = y - shape.half_height() - SELF_MESSAGE_OFFSET;
    let aside = shape.half_width() + SELF_MESSAGE_OFFSET + w - SIGN;
    let at = if above >= h + GAP {
        Point { x, y: above }
    } else if x + aside + w <= frame.width {
        Point { x: x + aside, y }
    } else {
        Point { x: x - aside, y }
    };
    Way { start: at, end: at }
}
