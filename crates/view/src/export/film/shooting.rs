//! Follows a run and notes what is seen when.
//!
//! The order of events decides, not their milliseconds: a message that takes a minute flies as long as one that takes
//! none, nobody waits where nothing happens, and a run whose every act is one tick is told like any other.

use std::collections::BTreeMap;

use crate::scenario::{Beat, Scenario};
use crate::simulation::{Cluster, Event, Fact, LossReason, MessageId};
use crate::view::area::Area;
use crate::view::description::Described;
use crate::view::flights::Flight;
use crate::view::geometry::{Point, Way};
use crate::view::pose::SIGN;
use crate::view::scene::Layer;
use crate::view::style::Style;

use super::piece::{FADE, Piece, Track};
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

/// A message on its way.
struct Aloft {
    id: MessageId,
    markup: String,
    /// Half of its width and height.
    half: (f64, f64),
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
    fn land(mut self, at: u32, end: Point) -> Piece {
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
        Piece {
            markup: self.markup,
            from: self.since,
            to: at,
            way,
        }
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
    /// Each change of what holds for the whole cluster: when, what, and whether it is a violation.
    pub outcomes: Vec<(u32, Option<(String, bool)>)>,
    /// The width and height of the stage with its panel.
    pub size: (f64, f64),
    /// How long it takes, in milliseconds.
    pub duration: u32,
}

/// A run while it is followed.
pub struct Shooting<'a, P: Described> {
    scenario: &'a Scenario,
    stage: Stage<'a, P>,
    /// How long the first picture stands still.
    lead: u32,
    /// When the next thing can happen.
    now: u32,
    parts: BTreeMap<Part, Track>,
    shot: Shot,
    aloft: Vec<Aloft>,
    landed: Vec<Piece>,
}

impl<'a, P: Described> Shooting<'a, P> {
    /// Before the run, on a stage of this size.
    pub fn new(scenario: &'a Scenario, size: Size, lead: u32) -> Self {
        Self {
            scenario,
            stage: Stage::new(scenario, size),
            lead,
            now: 0,
            parts: BTreeMap::new(),
            shot: Shot::default(),
            aloft: Vec::new(),
            landed: Vec::new(),
        }
    }

    /// Sees the cluster after a step that has brought these events, and stops for these beats. The first call has no
    /// events.
    #[inline(never)]
    pub fn see(&mut self, cluster: &Cluster<P>, events: &[Event<P>], beats: &[Beat]) {
        let at = self.time_of(events);
        self.now = at;
        self.end_flights(cluster, events, at);
        let is_new = events
            .iter()
            .any(|event| matches!(event.fact, Fact::Sent(_) | Fact::Duplicated { .. }));
        let wants_flights = is_new || events.is_empty() || !beats.is_empty();
        let (parts, flights) = self.stage.see(cluster, wants_flights);
        self.begin_flights(&flights, at);
        self.now += std::mem::take(&mut self.lead);
        for beat in beats {
            let from = self.now;
            let rest = self.hold(&flights, beat.reading.as_millis() as u32);
            let (note, until) = (beat.note, self.now);
            self.shot.cues.push(Cue {
                note,
                from,
                rest,
                until,
            });
            let markup = self.stage.pointers(&beat.about, &|id| {
                let aloft = self.aloft.iter().find(|aloft| aloft.id == id)?;
                let ((w, h), at) = (aloft.half, aloft.stops.last()?.2);
                Some(Area { at, w, h })
            });
            if !markup.is_empty() {
                self.land(Piece {
                    to: until,
                    ..Piece::still(markup, rest - FADE)
                });
            }
        }
        let outcome = P::outcome(cluster);
        if self
            .shot
            .outcomes
            .last()
            .is_none_or(|last| last.1 != outcome)
        {
            self.shot.outcomes.push((at, outcome));
        }
        self.show(at, parts);
    }

    /// The film, once all was seen.
    pub fn end(mut self) -> Shot {
        // What is still on its way is read at the end as well.
        for aloft in std::mem::take(&mut self.aloft) {
            let mut way = aloft.way_so_far();
            if aloft.stops.is_empty() {
                way.push((aloft.since + HALF, aloft.pose));
            }
            let piece = Piece {
                markup: aloft.markup,
                from: aloft.since,
                to: u32::MAX,
                way,
            };
            self.land(piece);
        }
        let is_above = |(part, _): &(Part, Track)| matches!(part, Part::Item(Layer::Words, _));
        let (above, below): (Vec<_>, Vec<_>) = self.parts.into_iter().partition(is_above);
        let mut pieces: Vec<Piece> = below.into_iter().flat_map(|(_, it)| it.pieces).collect();
        pieces.append(&mut self.landed);
        pieces.extend(above.into_iter().flat_map(|(_, it)| it.pieces));
        Shot {
            pieces,
            size: self.stage.whole,
            duration: self.now + REST,
            ..self.shot
        }
    }

    fn show(&mut self, at: u32, parts: Vec<(Part, String)>) {
        for (part, track) in &mut self.parts {
            if parts.iter().all(|(shown, _)| shown != part) {
                track.show(at, String::new());
            }
        }
        for (part, markup) in parts {
            // A card covers its predecessor, which can stay while it appears.
            let covers = matches!(part, Part::Item(Layer::Processes, _) | Part::Panel(_));
            let new = || Track {
                lasts: if covers { FADE } else { 0 },
                ..Track::default()
            };
            self.parts.entry(part).or_insert_with(new).show(at, markup);
        }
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
            Some(Fact::Delivered(envelope))
                if P::style_of(&self.scenario.setup, envelope).is_quiet =>
            {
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
                    let aloft = self.aloft.remove(index);
                    let end = match lost {
                        // Somebody took it from where it was.
                        Some(LossReason::ByHand) => {
                            Some(aloft.stops.last().map_or(aloft.pose, |stop| stop.2))
                        }
                        Some(_) => self.stage.clear_end(aloft.way),
                        None => None,
                    };
                    let place = end.unwrap_or(aloft.way.end);
                    self.land(aloft.land(at, place));
                    end
                }
                // Lost as soon as it was sent: nobody could have read it.
                (None, Some(why)) => {
                    let Some((markup, way)) = self.stage.lost(cluster, envelope, why) else {
                        continue;
                    };
                    self.land(Piece {
                        markup,
                        from: at,
                        to: at + HALF,
                        way: vec![(at, way.start), (at + HALF, way.end)],
                    });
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

    /// Who flies over whom is decided by who left first, as on the page.
    #[inline(never)]
    fn land(&mut self, piece: Piece) {
        let after = self
            .landed
            .partition_point(|other| other.from <= piece.from);
        self.landed.insert(after, piece);
    }

    /// A cross where a message was lost.
    fn cross(&mut self, at: u32, place: Point) {
        self.land(Piece {
            markup: self.stage.cross(place),
            from: at,
            to: at + CROSS,
            way: Vec::new(),
        });
    }

    /// Lets those fly that were not seen before.
    #[inline(never)]
    fn begin_flights(&mut self, flights: &[Flight<Style>], at: u32) {
        let is_new = |flight: &&Flight<Style>| {
            let id = flight.envelope.id;
            !self.aloft.iter().any(|aloft| aloft.id == id)
        };
        let new = flights
            .iter()
            .filter(is_new)
            .zip(0..)
            .map(|(flight, index)| Aloft {
                id: flight.envelope.id,
                markup: message(flight),
                half: match flight.labelled && !flight.envelope.message.is_quiet {
                    true => flight.half,
                    false => (SIGN, SIGN),
                },
                way: flight.way,
                pose: flight.pose.at,
                // However many there are, the last is not left behind.
                since: at + (SIBLING * index).min(HALF / 2),
                stops: Vec::new(),
            });
        let new: Vec<Aloft> = new.collect();
        self.aloft.extend(new);
    }

    /// The picture stands still, with all messages where they can be read, until a text is read. Returns from when.
    #[inline(never)]
    fn hold(&mut self, flights: &[Flight<Style>], reading: u32) -> u32 {
        // Whoever has just left needs more time to get there.
        let just_left = self.aloft.iter().filter(|aloft| aloft.stops.is_empty());
        let lead = just_left.map(|aloft| aloft.since + HALF).max();
        let from = lead.unwrap_or(0).max(self.now + ASIDE);
        // It is still read while the messages fly on.
        let until = (self.now + reading)
            .saturating_sub(SHORTEST)
            .max(from + HOLD);
        for aloft in &mut self.aloft {
            let flight = flights.iter().find(|flight| flight.envelope.id == aloft.id);
            let place = flight.map_or(aloft.pose, |flight| flight.pose.at);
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
