//! Records the steps of a run as an animation: decides when each event is shown and how each message moves.
//!
//! Only the order of events matters, not their simulated times. A message that takes a minute moves as fast as one that
//! takes no time, idle periods are skipped, and a run with manual delivery looks like any other.
//!
//! All times in this file are milliseconds of the animation. A message's *resting position* is the point on its link
//! where its label can be read during a pause.

use crate::base::ProcessId;
use crate::history::{Caption, Run};
use crate::scenario::Beat;
use crate::simulation::{Cluster, Event, Fact, LossReason, MessageId, Setup};
use crate::view::area::Area;
use crate::view::description::Described;
use crate::view::flights::Flight;
use crate::view::geometry::{Point, Way};
use crate::view::scene::Layer;
use crate::view::style::Style;

use super::labels::{Candidate, Surroundings, labels};
use super::piece::{FADE, FOREVER, Piece, Timeline, Trip};
use super::stage::{Part, Size, Stage, message};

/// The shortest time that a message takes from its sender to its receiver.
pub const SHORTEST: u32 = 1_200;
/// The longest time that a message moves without stopping. One that takes longer waits at its resting position.
pub const LONGEST: u32 = 2_500;
/// The time between two steps. It is short, so that the replies to one request arrive close together.
const NEXT: u32 = 280;
/// The time between the departures of messages that are sent in the same step.
const SIBLING: u32 = 80;
/// The time that a message takes to its resting position, and again from there to its receiver.
const HALF: u32 = 700;
/// The time that a message takes between two resting positions, when it makes room for others.
const ASIDE: u32 = 300;
/// The shortest pause for a caption, however short its text is.
const HOLD: u32 = 900;
/// The time for which a cross marks a lost message.
const CROSS: u32 = 900;
/// The time for which the last frame is shown.
const REST: u32 = 3_500;
/// The time for which a remark stays before another can replace it.
const REMARK: u32 = 1_500;

/// A message whose delivery or loss has not been recorded yet.
struct Aloft {
    id: MessageId,
    marker: String,
    label: Option<Candidate>,
    way: Way,
    /// Its resting position.
    pose: Point,
    since: u32,
    /// The start, end and position of each of its pauses.
    stops: Vec<(u32, u32, Point)>,
}

impl Aloft {
    /// Returns the earliest time at which the message can arrive.
    fn arrives(&self) -> u32 {
        match self.stops.last() {
            Some((_, until, _)) => until + HALF,
            None => self.since + SHORTEST,
        }
    }

    /// Returns the whole trip of the message, which ends at this time and position.
    #[inline(never)]
    fn land(&mut self, at: u32, end: Point) -> Trip {
        if self.stops.is_empty() && at - self.since > LONGEST {
            self.stops.push((self.since + HALF, at - HALF, self.pose));
        }
        let mut way = self.way_so_far();
        if let Some((left, place)) = way.last_mut().filter(|_| !self.stops.is_empty()) {
            // The message waits at its resting position for as long as it can.
            let (place, until) = (*place, (*left).max(at - HALF));
            way.push((until, place));
        }
        way.push((at, end));
        way.dedup();
        Trip { way, end: at }
    }

    #[inline(never)]
    fn way_so_far(&self) -> Vec<(u32, Point)> {
        let mut way = vec![(self.since, self.way.start)];
        for &(from, until, place) in &self.stops {
            let &(left, before) = way.last().unwrap_or(&(self.since, self.way.start));
            if way.len() > 1 {
                // The message leaves its previous resting position only to make room for others.
                let leaves = from.saturating_sub(ASIDE).max(left);
                way.push((leaves, before));
                way.push((from, place));
            } else {
                way.push((from.min(self.since + SHORTEST), place));
            }
            way.push((until, place));
        }
        way
    }
}

/// The times at which the caption of a stop is shown.
pub struct Cue {
    /// The index of the caption.
    pub note: usize,
    /// The time at which it appears.
    pub from: u32,
    /// The time at which all messages have reached their resting positions.
    pub rest: u32,
    /// The time at which they move on.
    pub until: u32,
}

/// A recorded animation.
#[derive(Default)]
pub struct Shot {
    /// The pieces of the picture, in painting order.
    pub pieces: Vec<Piece>,
    /// The captions for which the animation pauses.
    pub cues: Vec<Cue>,
    /// The captions that are shown before and between the cues while messages move, each with its start time.
    pub remarks: Vec<(u32, Caption)>,
    /// The width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// The length of the animation.
    pub duration: u32,
}

/// Builds a `Shot` from the steps of a run.
pub struct Shooting<'a, P: Described> {
    setup: &'a Setup,
    stage: Stage<'a, P>,
    /// The length of the pause on the first frame.
    lead: u32,
    /// The current time of the animation.
    now: u32,
    parts: Timeline<Part>,
    /// The areas that labels must not cover, each list with the time from which it applies.
    taken: Vec<(u32, Vec<Area>)>,
    shot: Shot,
    aloft: Vec<Aloft>,
    /// The finished pieces for markers, crosses and pointers, sorted by their start times.
    landed: Vec<(u32, Piece)>,
    labels: Vec<(Candidate, Trip)>,
    /// For each group of labels, its text and the process that all its messages leave or reach.
    groups: Vec<(String, ProcessId)>,
}

impl<'a, P: Described> Shooting<'a, P> {
    /// Starts a recording on a stage of this size. The run's cursor must be at its end, which decides the layout.
    pub fn new(run: &'a Run<P>, size: Size, lead: u32) -> Self {
        Self {
            setup: &run.scenario().setup,
            stage: Stage::new(run, size),
            lead,
            now: 0,
            parts: Timeline::new(),
            taken: Vec::new(),
            shot: Shot::default(),
            aloft: Vec::new(),
            landed: Vec::new(),
            labels: Vec::new(),
            groups: Vec::new(),
        }
    }

    /// Records a step that produced these events, and then pauses at each of the stops. The first call has no events.
    #[inline(never)]
    pub fn see(&mut self, run: &Run<P>, events: &[Event<P>], beats: &[Beat]) {
        self.now = self.time_of(events);
        self.end_flights(run.cluster(), events, self.now);
        let is_new = events
            .iter()
            .any(|event| matches!(event.fact, Fact::Sent(_) | Fact::Duplicated { .. }));
        let flights = self.show(run, None, is_new || events.is_empty());
        self.begin_flights(&flights, self.now);
        self.now += std::mem::take(&mut self.lead);
        for beat in beats {
            let (from, flights) = (self.now, self.show(run, Some(beat), true));
            let rest = self.hold(&flights, beat.reading.as_millis() as u32);
            let (note, until) = (beat.note, self.now);
            self.shot.remarks.retain(|(start, _)| *start < from);
            self.shot.cues.push(Cue {
                note,
                from,
                rest,
                until,
            });
            let markup = self.stage.pointers(&beat.about, &flights);
            if !markup.is_empty() {
                self.land(rest, Piece::still(markup, rest..until));
            }
        }
    }

    /// Shows a caption without pausing the run. It appears once the previous remark has had time to be read.
    pub fn remark(&mut self, caption: Caption) {
        let Shot { cues, remarks, .. } = &mut self.shot;
        let is_shown =
            |(from, _): &&mut (u32, Caption)| cues.last().is_none_or(|cue| cue.from < *from);
        let from = match remarks.last_mut().filter(is_shown) {
            Some((_, shown)) if *shown == caption => return,
            Some((from, waiting)) if *from > self.now => return *waiting = caption,
            Some((from, _)) => self.now.max(*from + REMARK),
            None => self.now,
        };
        remarks.push((from, caption));
    }

    /// Shows a caption at once, and delays the next step by at least `wait`, so that there is time to read it.
    pub fn announce(&mut self, caption: Caption, wait: u32) {
        let now = self.now;
        self.shot.remarks.retain(|(from, _)| *from < now);
        self.shot.remarks.push((now, caption));
        self.now += wait.max(HOLD);
    }

    /// Finishes the recording.
    pub fn end(mut self) -> Shot {
        // Messages that are still in flight stay at their resting positions until the end.
        for aloft in std::mem::take(&mut self.aloft) {
            let mut way = aloft.way_so_far();
            if aloft.stops.is_empty() {
                way.push((aloft.since + HALF, aloft.pose));
            }
            self.complete(aloft, Trip { way, end: FOREVER });
        }
        let around = Surroundings {
            taken: self.taken,
            pauses: Vec::from_iter(self.shot.cues.iter().map(|cue| cue.rest..cue.until)),
            size: (self.stage.size.width, self.stage.size.height),
            duration: self.now + REST,
        };
        let is_above =
            |(part, _): &(Part, Piece)| matches!(part, Part::Item(Layer::Tags | Layer::Words, _));
        let (above, below): (Vec<_>, Vec<_>) = self.parts.pieces().partition(is_above);
        let mut pieces = Vec::from_iter(below.into_iter().map(|(_, piece)| piece));
        pieces.extend(self.landed.into_iter().map(|(_, piece)| piece));
        pieces.extend(labels(self.labels, &around));
        pieces.extend(above.into_iter().map(|(_, piece)| piece));
        Shot {
            pieces,
            size: self.stage.whole,
            duration: around.duration,
            ..self.shot
        }
    }

    /// Shows the stage at the run's cursor from now on. Returns its messages if `wants_flights` is set.
    fn show(
        &mut self,
        run: &Run<P>,
        beat: Option<&Beat>,
        wants_flights: bool,
    ) -> Vec<Flight<Style>> {
        let (parts, flights) = self
            .stage
            .see(run, beat.map_or(&[], |it| &it.about), wants_flights);
        self.parts.show(self.now, parts);
        let taken = self.stage.taken();
        if self.taken.last().is_none_or(|(_, known)| *known != taken) {
            self.taken.push((self.now, taken));
        }
        flights
    }

    /// Returns the time of a step: after the previous one, and once the messages that it delivers or loses have had
    /// time to arrive.
    fn time_of(&self, events: &[Event<P>]) -> u32 {
        let ends = events.iter().filter_map(|event| match &event.fact {
            Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => Some(envelope.id),
            _ => None,
        });
        let flights = ends.filter_map(|id| self.aloft.iter().find(|aloft| aloft.id == id));
        let next = match events.first().map(|event| &event.fact) {
            None => self.now,
            // Quiet messages, such as heartbeats, are too numerous to get the usual interval.
            Some(Fact::Delivered(envelope)) if P::style_of(self.setup, envelope).is_quiet => {
                self.now + SIBLING
            }
            Some(_) => self.now + NEXT,
        };
        flights.map(Aloft::arrives).fold(next, u32::max)
    }

    #[inline(never)]
    fn end_flights(&mut self, cluster: &Cluster<P>, events: &[Event<P>], at: u32) {
        for event in events {
            let (envelope, lost) = match &event.fact {
                Fact::Delivered(envelope) => (envelope, None),
                Fact::Lost { envelope, why } => (envelope, Some(*why)),
                _ => continue,
            };
            let index = self.aloft.iter().position(|aloft| aloft.id == envelope.id);
            let cross = match (index, lost) {
                (Some(index), _) => {
                    let mut aloft = self.aloft.remove(index);
                    let end = match lost {
                        // A dropped message disappears at its resting position.
                        Some(LossReason::ByHand) => {
                            Some(aloft.stops.last().map_or(aloft.pose, |stop| stop.2))
                        }
                        Some(_) => self.stage.clear_end(aloft.way),
                        None => None,
                    };
                    let place = end.unwrap_or(aloft.way.end);
                    let trip = aloft.land(at, place);
                    self.complete(aloft, trip);
                    end
                }
                // The message was lost in the step that sent it, so it moves without a label.
                (None, Some(why)) => {
                    let Some((markup, way)) = self.stage.lost(cluster, envelope, why) else {
                        continue;
                    };
                    let trip = Trip {
                        way: vec![(at, way.start), (at + HALF, way.end)],
                        end: at + HALF,
                    };
                    self.land(at, Piece::moving(markup, trip));
                    self.cross(at + HALF, way.end);
                    continue;
                }
                _ => continue,
            };
            if let Some(end) = cross {
                self.cross(at, end);
            }
        }
    }

    fn complete(&mut self, aloft: Aloft, trip: Trip) {
        self.labels
            .extend(aloft.label.map(|label| (label, trip.clone())));
        self.land(aloft.since, Piece::moving(aloft.marker, trip));
    }

    /// Adds a finished piece. As on the page, a message that left later is painted over one that left earlier.
    #[inline(never)]
    fn land(&mut self, start: u32, piece: Piece) {
        let after = self.landed.partition_point(|(other, _)| *other <= start);
        self.landed.insert(after, (start, piece));
    }

    /// Adds the cross that marks a lost message.
    fn cross(&mut self, at: u32, place: Point) {
        self.land(
            at,
            Piece::still(self.stage.cross(place), at..at + CROSS + FADE),
        );
    }

    /// Starts the movement of each message that is not moving yet.
    #[inline(never)]
    fn begin_flights(&mut self, flights: &[Flight<Style>], at: u32) {
        let mut since = at;
        for flight in flights {
            let (id, style) = (flight.envelope.id, flight.envelope.message);
            if self.aloft.iter().any(|aloft| aloft.id == id) {
                continue;
            }
            let label = (!style.is_quiet).then(|| Candidate {
                markup: message(flight, true),
                half: flight.half,
                group: self.group_of(flight),
                rests: Vec::new(),
            });
            self.aloft.push(Aloft {
                id,
                marker: message(flight, false),
                label,
                way: flight.way,
                pose: flight.pose.at,
                since,
                stops: Vec::new(),
            });
            // Limit the total delay, so that the last of many messages does not lag behind.
            since = (since + SIBLING).min(at + HALF / 2);
        }
    }

    /// Returns a number that the copies of a broadcast share, as do equal replies to one process.
    fn group_of(
        &mut self,
        Flight {
            envelope, label, ..
        }: &Flight<Style>,
    ) -> usize {
        let end = if envelope.message.is_answer {
            envelope.to
        } else {
            envelope.from
        };
        let group = (label.to_string(), end);
        self.groups
            .iter()
            .rposition(|known| *known == group)
            .unwrap_or_else(|| {
                self.groups.push(group);
                self.groups.len() - 1
            })
    }

    /// Moves all messages to their resting positions, and pauses for a text that takes `reading` to read. Returns the
    /// time at which they are at rest.
    #[inline(never)]
    fn hold(&mut self, flights: &[Flight<Style>], reading: u32) -> u32 {
        // A message that has just left needs more time to reach its resting position.
        let just_left = self.aloft.iter().filter(|aloft| aloft.stops.is_empty());
        let lead = just_left.map(|aloft| aloft.since + HALF).max();
        let from = lead.unwrap_or(0).max(self.now + ASIDE);
        // The pause ends early, because the caption can still be read while the messages move on.
        let until = (self.now + reading).saturating_sub(HALF).max(from + HOLD);
        for aloft in &mut self.aloft {
            let flight = flights.iter().find(|flight| flight.envelope.id == aloft.id);
            let place = flight.map_or(aloft.pose, |flight| flight.pose.at);
            if let Some(label) = aloft
                .label
                .as_mut()
                .filter(|_| flight.is_some_and(|it| it.labelled))
            {
                label.rests.push(from);
            }
            match aloft.stops.last_mut() {
                // The position is unchanged, so extend the previous pause.
                Some(last) if last.2 == place => last.1 = until,
                _ => aloft.stops.push((from, until, place)),
            }
        }
        self.now = until;
        from
    }
}
