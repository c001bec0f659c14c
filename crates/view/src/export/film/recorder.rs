//! Records the steps of a run as an animation: decides when each event is shown and how each message moves.
//!
//! Only the order of events matters, not their simulated times. A message that takes a minute moves as fast as one that
//! takes no time, idle periods are skipped, and a run with manual delivery looks like any other.
//!
//! All times in this file are milliseconds of the animation. The *stage* is the picture of the cluster. A *stop* (a
//! [`Beat`] in the API) is a point where the animation pauses for a caption, while a *remark* is a caption that does
//! not pause it. A message's *resting position* is the point on its path where its label can be read during a pause.

use crate::base::ProcessId;
use crate::history::{Caption, Run};
use crate::scenario::Beat;
use crate::simulation::{Cluster, Event, Fact, LossReason, MessageId, Millis, Setup};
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
pub const MIN_FLIGHT: u32 = 1_200;
/// The longest time that a message moves without stopping. A message that takes longer waits at its resting position.
pub const MAX_FLIGHT: u32 = 2_500;
/// The time between two steps. It is short, so that the replies to one request arrive close together.
const STEP_INTERVAL: u32 = 280;
/// The time between the departures of messages that are sent in the same step.
const DEPARTURE_INTERVAL: u32 = 80;
/// The time that a message takes to its resting position, and again from there to its receiver.
const HALF_FLIGHT: u32 = 700;
/// The time that a message takes between two resting positions, when it makes room for other messages.
const REPOSITION_TIME: u32 = 300;
/// The shortest pause for a caption, however short its text is.
const MIN_PAUSE: u32 = 900;
/// The time for which a cross marks a lost message.
const CROSS_TIME: u32 = 900;
/// The time for which the last frame is shown.
const LAST_FRAME_TIME: u32 = 3_500;
/// The time for which a remark stays before another can replace it.
const REMARK_TIME: u32 = 1_500;

/// A message whose delivery or loss has not been recorded yet.
struct FlyingMessage {
    id: MessageId,
    marker: String,
    /// Whether it is drawn as waiting at its sender.
    waits: bool,
    label: Option<Candidate>,
    way: Way,
    /// Its resting position.
    pose: Point,
    /// The time at which it was sent.
    since: u32,
    /// The start, end and position of each of its pauses.
    pauses: Vec<(u32, u32, Point)>,
}

impl FlyingMessage {
    /// Returns the earliest time at which the message can arrive.
    fn arrives(&self) -> u32 {
        match self.pauses.last() {
            Some((_, until, _)) => until + HALF_FLIGHT,
            None => self.since + MIN_FLIGHT,
        }
    }

    /// Returns the whole trip of the message, which ends at this time and position.
    #[inline(never)]
    fn finish(&mut self, at: u32, end: Point) -> Trip {
        if self.pauses.is_empty() && at - self.since > MAX_FLIGHT {
            self.pauses
                .push((self.since + HALF_FLIGHT, at - HALF_FLIGHT, self.pose));
        }
        let mut waypoints = self.waypoints_so_far();
        if let Some((left, place)) = waypoints.last_mut().filter(|_| !self.pauses.is_empty()) {
            // The message waits at its resting position for as long as it can.
            let (place, until) = (*place, (*left).max(at - HALF_FLIGHT));
            waypoints.push((until, place));
        }
        waypoints.push((at, end));
        waypoints.dedup();
        Trip { waypoints, end: at }
    }

    #[inline(never)]
    fn waypoints_so_far(&self) -> Vec<(u32, Point)> {
        let mut waypoints = vec![(self.since, self.way.start)];
        for &(from, until, place) in &self.pauses {
            let &(left, before) = waypoints.last().unwrap_or(&(self.since, self.way.start));
            if waypoints.len() > 1 {
                // A message moves from its previous resting position to this one only to make room for other messages.
                let leaves = from.saturating_sub(REPOSITION_TIME).max(left);
                waypoints.push((leaves, before));
                waypoints.push((from, place));
            } else {
                waypoints.push((from.min(self.since + MIN_FLIGHT), place));
            }
            waypoints.push((until, place));
        }
        waypoints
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
    /// The time at which the messages move on.
    pub until: u32,
}

/// A recorded animation.
#[derive(Default)]
pub struct Recording {
    /// The pieces of the picture, in painting order.
    pub pieces: Vec<Piece>,
    /// The pieces of a table that takes turns with the stage, and the height that it covers.
    pub table: Option<(Vec<Piece>, f64)>,
    /// The captions for which the animation pauses.
    pub cues: Vec<Cue>,
    /// The captions that are shown before and between the cues while messages move, each with its start time.
    pub remarks: Vec<(u32, Caption)>,
    /// The times of the animation at which the run's own time changes, each with that time.
    pub clock: Vec<(u32, Millis)>,
    /// The width and height of the picture, in pixels.
    pub size: (f64, f64),
    /// The length of the animation.
    pub duration: u32,
}

/// Builds a `Recording` from the steps of a run.
pub struct Recorder<'a, P: Described> {
    setup: &'a Setup,
    stage: Stage<'a, P>,
    /// The length of the pause on the first frame.
    lead: u32,
    /// The current time of the animation.
    now: u32,
    parts: Timeline<Part>,
    /// The areas that labels must not cover, as a series of lists, each with the time from which it applies.
    taken: Vec<(u32, Vec<Area>)>,
    recording: Recording,
    flying: Vec<FlyingMessage>,
    /// The finished pieces, with their start times: the markers of messages, the crosses of lost ones, and the
    /// outlines around what a caption is about.
    finished: Vec<(u32, Piece)>,
    labels: Vec<(Candidate, Trip)>,
    /// For each group of labels, its text and the process that all its messages leave or reach.
    groups: Vec<(String, ProcessId)>,
}

impl<'a, P: Described> Recorder<'a, P> {
    /// Starts a recording on a stage of this size. The run must be positioned at its end, because the layout depends on
    /// the final state.
    pub fn new(run: &'a Run<P>, size: Size, lead: u32) -> Self {
        Self {
            setup: &run.scenario().setup,
            stage: Stage::new(run, size),
            lead,
            now: 0,
            parts: Timeline::new(),
            taken: Vec::new(),
            recording: Recording::default(),
            flying: Vec::new(),
            finished: Vec::new(),
            labels: Vec::new(),
            groups: Vec::new(),
        }
    }

    /// Records a step that produced these events, and then pauses at each of the stops. The first call has no events.
    #[inline(never)]
    pub fn record_step(&mut self, run: &Run<P>, events: &[Event<P>], stops: &[Beat]) {
        self.now = self.time_of(events);
        let (clock, time) = (&mut self.recording.clock, run.cursor().time);
        if clock.last().is_none_or(|(_, known)| *known != time) {
            clock.push((self.now, time));
        }
        self.end_flights(run.cluster(), events, self.now);
        let mut is_new = false;
        for event in events {
            is_new |= match &event.fact {
                Fact::Sent(_) | Fact::Duplicated { .. } => true,
                Fact::Released { envelope } => self.stop_waiting(envelope.id),
                _ => false,
            };
        }
        let flights = self.show(run, None, is_new || events.is_empty());
        self.begin_flights(&flights, self.now);
        self.now += std::mem::take(&mut self.lead);
        for stop in stops {
            let (from, flights) = (self.now, self.show(run, Some(stop), true));
            let rest = self.pause(&flights, stop.reading.as_millis() as u32);
            let (note, until) = (stop.note, self.now);
            self.recording.remarks.retain(|(start, _)| *start < from);
            self.recording.cues.push(Cue {
                note,
                from,
                rest,
                until,
            });
            let markup = self.stage.pointers(&stop.about, &flights);
            if !markup.is_empty() {
                self.add_piece(rest, Piece::still(markup, rest..until));
            }
        }
    }

    /// Shows a caption without pausing the run. It appears once the previous remark has had time to be read.
    pub fn remark(&mut self, caption: Caption) {
        let Recording { cues, remarks, .. } = &mut self.recording;
        // The last remark matters only if no stop has replaced it since. If it is still waiting for its turn, the new
        // caption takes its place.
        let is_shown =
            |(from, _): &&mut (u32, Caption)| cues.last().is_none_or(|cue| cue.from < *from);
        let from = match remarks.last_mut().filter(is_shown) {
            Some((_, shown)) if *shown == caption => return,
            Some((from, waiting)) if *from > self.now => return *waiting = caption,
            Some((from, _)) => self.now.max(*from + REMARK_TIME),
            None => self.now,
        };
        remarks.push((from, caption));
    }

    /// Shows a caption at once, and delays the next step by at least `wait`, so that there is time to read it.
    pub fn announce(&mut self, caption: Caption, wait: u32) {
        let now = self.now;
        self.recording.remarks.retain(|(from, _)| *from < now);
        self.recording.remarks.push((now, caption));
        self.now += wait.max(MIN_PAUSE);
    }

    /// Finishes the recording.
    pub fn finish(mut self) -> Recording {
        // Messages that are still in flight stay at their resting positions until the end.
        for flying in std::mem::take(&mut self.flying) {
            let mut waypoints = flying.waypoints_so_far();
            if flying.pauses.is_empty() {
                waypoints.push((flying.since + HALF_FLIGHT, flying.pose));
            }
            self.complete(
                flying,
                Trip {
                    waypoints,
                    end: FOREVER,
                },
            );
        }
        let around = Surroundings {
            taken: self.taken,
            pauses: Vec::from_iter(self.recording.cues.iter().map(|cue| cue.rest..cue.until)),
            size: (self.stage.size.width, self.stage.size.height),
            duration: self.now + LAST_FRAME_TIME,
        };
        // Paint the stage's text (the layers `Tags` and `Words`) above the messages, and everything else below them.
        let (mut above, mut pieces, mut table) = (Vec::new(), Vec::new(), Vec::new());
        for (part, piece) in self.parts.pieces() {
            match part {
                Part::Item(Layer::Tags | Layer::Words, _) => above.push(piece),
                Part::Background | Part::Table if self.stage.takes_turns => table.push(piece),
                _ => pieces.push(piece),
            }
        }
        // As on the web page, a message that left later is painted over one that left earlier.
        self.finished.sort_by_key(|&(start, _)| start);
        pieces.extend(self.finished.into_iter().map(|(_, piece)| piece));
        let labels = labels(self.labels, &around, &mut pieces);
        pieces.extend(labels);
        pieces.extend(above);
        Recording {
            pieces,
            table: self
                .stage
                .takes_turns
                .then_some((table, self.stage.size.height)),
            size: self.stage.whole,
            duration: around.duration,
            ..self.recording
        }
    }

    /// Shows the stage at the run's current position from now on. Returns the messages in flight if `wants_flights` is
    /// set.
    fn show(
        &mut self,
        run: &Run<P>,
        stop: Option<&Beat>,
        wants_flights: bool,
    ) -> Vec<Flight<Style>> {
        let (parts, flights) =
            self.stage
                .draw(run, stop.map_or(&[], |it| &it.about), wants_flights);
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
        let flights = ends.filter_map(|id| self.flying.iter().find(|flying| flying.id == id));
        let next = match events.first().map(|event| &event.fact) {
            None => self.now,
            // Use a shorter interval for quiet messages, such as heartbeats, because there are so many of them.
            Some(Fact::Delivered(envelope)) if P::style_of(self.setup, envelope).is_quiet => {
                self.now + DEPARTURE_INTERVAL
            }
            Some(_) => self.now + STEP_INTERVAL,
        };
        flights.map(FlyingMessage::arrives).fold(next, u32::max)
    }

    /// Ends the trips of the messages that these events deliver or lose, and marks each loss with a cross.
    #[inline(never)]
    fn end_flights(&mut self, cluster: &Cluster<P>, events: &[Event<P>], at: u32) {
        for event in events {
            let (envelope, lost) = match &event.fact {
                Fact::Delivered(envelope) => (envelope, None),
                Fact::Lost { envelope, why } => (envelope, Some(*why)),
                _ => continue,
            };
            let index = self
                .flying
                .iter()
                .position(|flying| flying.id == envelope.id);
            let cross = match (index, lost) {
                (Some(index), _) => {
                    let mut flying = self.flying.remove(index);
                    let end = match lost {
                        // A message that the user dropped disappears at its resting position.
                        Some(LossReason::ByHand) => {
                            Some(flying.pauses.last().map_or(flying.pose, |pause| pause.2))
                        }
                        Some(_) => self.stage.clear_end(flying.way),
                        None => None,
                    };
                    let place = end.unwrap_or(flying.way.end);
                    let trip = flying.finish(at, place);
                    self.complete(flying, trip);
                    end
                }
                // The message was lost in the step that sent it, so it moves without a label.
                (None, Some(why)) => {
                    let Some((markup, way)) = self.stage.lost(cluster, envelope, why) else {
                        continue;
                    };
                    let trip = Trip {
                        waypoints: vec![(at, way.start), (at + HALF_FLIGHT, way.end)],
                        end: at + HALF_FLIGHT,
                    };
                    self.add_piece(at, Piece::moving(markup, trip));
                    self.cross(at + HALF_FLIGHT, way.end);
                    continue;
                }
                _ => continue,
            };
            if let Some(end) = cross {
                self.cross(at, end);
            }
        }
    }

    /// Removes the marker of a message that has waited at its sender, so that the message can leave with its usual look
    /// and its label. Returns whether it was waiting.
    fn stop_waiting(&mut self, id: MessageId) -> bool {
        let Some(index) = self.flying.iter().position(|it| it.id == id && it.waits) else {
            return false;
        };
        let flying = self.flying.remove(index);
        if flying.since < self.now {
            let (at, marker) = (flying.pose, flying.marker);
            let markup = format!("<g transform=\"translate({at})\">{marker}</g>");
            self.add_piece(flying.since, Piece::still(markup, flying.since..self.now));
        }
        true
    }

    fn complete(&mut self, flying: FlyingMessage, trip: Trip) {
        self.labels
            .extend(flying.label.map(|label| (label, trip.clone())));
        self.add_piece(flying.since, Piece::moving(flying.marker, trip));
    }

    /// Adds a finished piece.
    fn add_piece(&mut self, start: u32, piece: Piece) {
        self.finished.push((start, piece));
    }

    /// Adds the cross that marks a lost message.
    fn cross(&mut self, at: u32, place: Point) {
        self.add_piece(
            at,
            Piece::still(self.stage.cross(place), at..at + CROSS_TIME + FADE),
        );
    }

    /// Starts the movement of each message that is not moving yet.
    #[inline(never)]
    fn begin_flights(&mut self, flights: &[Flight<Style>], at: u32) {
        let mut since = at;
        for flight in flights {
            let (id, style) = (flight.envelope.id, flight.envelope.message);
            if self.flying.iter().any(|flying| flying.id == id) {
                continue;
            }
            let label = (!style.is_quiet).then(|| Candidate {
                markup: message(flight, true),
                half: flight.half,
                marker: None,
                way: flight.way,
                group: self.group_of(flight),
                rests: Vec::new(),
            });
            self.flying.push(FlyingMessage {
                id,
                marker: message(flight, false),
                waits: style.recedes,
                label,
                way: flight.way,
                pose: flight.pose.at,
                since,
                pauses: Vec::new(),
            });
            // Limit the total delay, so that the last of many messages does not lag behind.
            since = (since + DEPARTURE_INTERVAL).min(at + HALF_FLIGHT / 2);
        }
    }

    /// Returns the number of a message's label group. The copies of a broadcast form one group, as do replies with the
    /// same label to one process.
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
    fn pause(&mut self, flights: &[Flight<Style>], reading: u32) -> u32 {
        // A message that has just left needs more time to reach its resting position.
        let just_left = self.flying.iter().filter(|flying| flying.pauses.is_empty());
        let lead = just_left.map(|flying| flying.since + HALF_FLIGHT).max();
        let from = lead.unwrap_or(0).max(self.now + REPOSITION_TIME);
        // The pause ends early, because the caption can still be read while the messages move on.
        let until = (self.now + reading)
            .saturating_sub(HALF_FLIGHT)
            .max(from + MIN_PAUSE);
        for flying in &mut self.flying {
            let flight = flights
                .iter()
                .find(|flight| flight.envelope.id == flying.id);
            let place = flight.map_or(flying.pose, |flight| flight.pose.at);
            if let Some(label) = flying
                .label
                .as_mut()
                .filter(|_| flight.is_some_and(|it| it.labelled))
            {
                label.rests.push(from);
            }
            match flying.pauses.last_mut() {
                // The position is unchanged, so extend the previous pause.
                Some(last) if last.2 == place => last.1 = until,
                _ => flying.pauses.push((from, until, place)),
            }
        }
        self.now = until;
        from
    }
}
