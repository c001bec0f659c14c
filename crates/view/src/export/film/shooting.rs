//! Follows a run and notes what is seen when.
//!
//! The order of events decides, not their milliseconds: a message that takes a minute flies as long as one that takes
//! none, nobody waits where nothing happens, and a run whose every act is one tick is told like any other.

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

/// How long a message flies at least, in milliseconds of the film.
pub const SHORTEST: u32 = 1_200;
/// Who would fly for longer rests on the way.
pub const LONGEST: u32 = 2_500;
/// From one thing that happens to the next: the answers to one question arrive close together.
const NEXT: u32 = 280;
/// Messages that are sent at once leave one after the other.
const SIBLING: u32 = 80;
/// What a message takes to the place where it can be read, and from there on.
const HALF: u32 = 700;
/// From one such place to another, when others have come.
const ASIDE: u32 = 300;
/// However short a text is, the picture stands still for so long where something matters.
const HOLD: u32 = 900;
/// How long a cross stays where a message was lost.
const CROSS: u32 = 900;
/// How long the end can be looked at.
const REST: u32 = 3_500;
/// How long a remark stays before another one replaces it.
const REMARK: u32 = 1_500;

/// A message on its way.
struct Aloft {
    id: MessageId,
    marker: String,
    label: Option<Candidate>,
    way: Way,
    /// Where it can be read.
    pose: Point,
    since: u32,
    /// Where it stood while the picture stood still, from when to when.
    stops: Vec<(u32, u32, Point)>,
}

impl Aloft {
    /// When it can arrive.
    fn arrives(&self) -> u32 {
        match self.stops.last() {
            Some((_, until, _)) => until + HALF,
            None => self.since + SHORTEST,
        }
    }

    /// All of its way, now that it ends at this time and place.
    #[inline(never)]
    fn land(&mut self, at: u32, end: Point) -> Trip {
        if self.stops.is_empty() && at - self.since > LONGEST {
            self.stops.push((self.since + HALF, at - HALF, self.pose));
        }
        let mut way = self.way_so_far();
        if let Some((left, place)) = way.last_mut().filter(|_| !self.stops.is_empty()) {
            // It stays where it can be read until it is its turn.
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
                // From where it stood last it moves only to make room.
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

/// When a caption is read, in milliseconds.
pub struct Cue {
    /// Which caption.
    pub note: usize,
    /// When it appears.
    pub from: u32,
    /// When the picture has come to rest.
    pub rest: u32,
    /// When the picture moves on.
    pub until: u32,
}

/// What is seen, in the order in which it is painted.
#[derive(Default)]
pub struct Shot {
    /// All parts of the stage.
    pub pieces: Vec<Piece>,
    /// The captions.
    pub cues: Vec<Cue>,
    /// The captions before and between those, each with its start.
    pub remarks: Vec<(u32, Caption)>,
    /// The width and height of the picture.
    pub size: (f64, f64),
    /// How long it takes, in milliseconds.
    pub duration: u32,
}

/// A run while it is followed.
pub struct Shooting<'a, P: Described> {
    setup: &'a Setup,
    stage: Stage<'a, P>,
    /// How long the first picture stands still.
    lead: u32,
    /// When the next thing can happen.
    now: u32,
    parts: Timeline<Part>,
    /// From each of these times on, labels must not cover these areas.
    taken: Vec<(u32, Vec<Area>)>,
    shot: Shot,
    aloft: Vec<Aloft>,
    /// The markers, crosses and pointers that are complete, each with its start.
    landed: Vec<(u32, Piece)>,
    labels: Vec<(Candidate, Trip)>,
    /// The text of each group of labels, and the process that they all leave or reach.
    groups: Vec<(String, ProcessId)>,
}

impl<'a, P: Described> Shooting<'a, P> {
    /// Before a run whose cursor is at its end, on a stage of this size.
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

    /// Sees the run after a step that has brought these events, and stops for these beats. The first call has no
    /// events.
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

    /// Shows a caption that does not stop the run. It waits until the remark before it was read.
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

    /// Shows a caption at once, and delays the next event by at least this time, so that it is not displaced unread.
    pub fn announce(&mut self, caption: Caption, wait: u32) {
        let now = self.now;
        self.shot.remarks.retain(|(from, _)| *from < now);
        self.shot.remarks.push((now, caption));
        self.now += wait.max(HOLD);
    }

    /// The film, once all was seen.
    pub fn end(mut self) -> Shot {
        // What is still on its way is read at the end as well.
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

    /// Shows the stage from now on, and returns its messages if they are wanted.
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

    /// When a step happens: after the one before, and when the messages that it ends have flown long enough.
    fn time_of(&self, events: &[Event<P>]) -> u32 {
        let ends = events.iter().filter_map(|event| match &event.fact {
            Fact::Delivered(envelope) | Fact::Lost { envelope, .. } => Some(envelope.id),
            _ => None,
        });
        let flights = ends.filter_map(|id| self.aloft.iter().find(|aloft| aloft.id == id));
        let next = match events.first().map(|event| &event.fact) {
            None => self.now,
            // There are too many of these to give each its moment.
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
                        // Somebody took it from where it was.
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
                // Lost as soon as it was sent: nobody could have read it.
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

    /// Who flies over whom is decided by who left first, as on the page.
    #[inline(never)]
    fn land(&mut self, start: u32, piece: Piece) {
        let after = self.landed.partition_point(|(other, _)| *other <= start);
        self.landed.insert(after, (start, piece));
    }

    /// A cross where a message was lost.
    fn cross(&mut self, at: u32, place: Point) {
        self.land(
            at,
            Piece::still(self.stage.cross(place), at..at + CROSS + FADE),
        );
    }

    /// Lets those fly that were not seen before.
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
            // However many there are, the last is not left behind.
            since = (since + SIBLING).min(at + HALF / 2);
        }
    }

    /// A number that the copies of a broadcast share, as do equal replies to one process.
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

    /// The picture stands still, with all messages where they can be read, until a text is read. Returns from when.
    #[inline(never)]
    fn hold(&mut self, flights: &[Flight<Style>], reading: u32) -> u32 {
        // Whoever has just left needs more time to get there.
        let just_left = self.aloft.iter().filter(|aloft| aloft.stops.is_empty());
        let lead = just_left.map(|aloft| aloft.since + HALF).max();
        let from = lead.unwrap_or(0).max(self.now + ASIDE);
        // It is still read while the messages fly on, until the first one arrives.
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
                // It stays where it is.
                Some(last) if last.2 == place => last.1 = until,
                _ => aloft.stops.push((from, until, place)),
            }
        }
        self.now = until;
        from
    }
}
