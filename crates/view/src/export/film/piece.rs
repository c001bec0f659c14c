//! The unit of an animation: a fragment of SVG, the times at which it is shown, and its movement.
//!
//! Text appears and disappears without fading, because a frame of a cross-fade could show one text over another.

use std::collections::BTreeMap;
use std::ops::Range;

use crate::view::geometry::{Point, Way};

/// The time that a message takes to fade in or out, in milliseconds.
pub const FADE: u32 = 200;
/// The end of a span that lasts beyond the end of the animation.
pub const FOREVER: u32 = u32::MAX;

/// The movement of a message. Times are in milliseconds of the animation.
#[derive(Clone, Debug, PartialEq)]
pub struct Trip {
    /// The times and positions between which the message moves linearly, in order. The message fades in at the first of
    /// them.
    pub waypoints: Vec<(u32, Point)>,
    /// The time at which it starts to fade out.
    pub end: u32,
}

impl Trip {
    /// Returns the time at which the message appears.
    pub fn start(&self) -> u32 {
        self.waypoints.first().map_or(0, |(time, _)| *time)
    }

    /// Returns the opacity at this time, from 0 to 1. A message that exists from the start does not fade in.
    pub fn opacity(&self, at: u32) -> f64 {
        let share = |since: u32| f64::from(at.saturating_sub(since).min(FADE)) / f64::from(FADE);
        match self.start() {
            0 => 1.0 - share(self.end),
            start => (share(start) - share(self.end)).max(0.0),
        }
    }

    /// Returns the position at this time.
    pub fn place(&self, at: u32) -> Point {
        let next = self.waypoints.partition_point(|(time, _)| *time <= at);
        let [(from, start), (until, end)] =
            [next.saturating_sub(1), next.min(self.waypoints.len() - 1)]
                .map(|index| self.waypoints[index]);
        let share = f64::from(at.saturating_sub(from)) / f64::from((until - from).max(1));
        Way { start, end }.at(share.min(1.0))
    }
}

/// A fragment of the picture, with the times at which it is shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// Its SVG.
    pub markup: String,
    /// The time spans in which it is shown, in order.
    pub spans: Vec<Range<u32>>,
    /// Its movement, if it moves.
    pub trip: Option<Trip>,
}

impl Piece {
    /// Creates a piece that does not move, and is shown for one span.
    pub fn still(markup: String, span: Range<u32>) -> Self {
        Self {
            markup,
            spans: vec![span],
            trip: None,
        }
    }

    /// Creates a piece that is shown for its whole trip.
    pub fn moving(markup: String, trip: Trip) -> Self {
        Self {
            trip: Some(trip),
            ..Self::still(markup, 0..FOREVER)
        }
    }

    /// Returns the opacity at this time, from 0 to 1.
    pub fn opacity(&self, at: u32) -> f64 {
        match self.spans.iter().any(|span| span.contains(&at)) {
            true => self.trip.as_ref().map_or(1.0, |trip| trip.opacity(at)),
            false => 0.0,
        }
    }
}

/// The stationary parts of a picture, each with the spans in which it is shown. Markup that reappears is stored once.
/// Parts are painted in the order of their keys, `K`.
pub struct Timeline<K>(BTreeMap<(K, String), Vec<Range<u32>>>);

impl<K: Ord> Timeline<K> {
    pub fn new() -> Self {
        Self(BTreeMap::new())
    }

    /// Shows exactly these parts from the time `at` on.
    pub fn show(&mut self, at: u32, parts: Vec<(K, String)>) {
        // End every open span at `at`, and drop those that would be empty. The loop below reopens the parts that stay.
        for spans in self.0.values_mut() {
            match spans.last_mut() {
                Some(last) if last.start >= at => drop(spans.pop()),
                Some(last) => last.end = last.end.min(at),
                None => {}
            }
        }
        for part in parts.into_iter().filter(|(_, markup)| !markup.is_empty()) {
            let spans = self.0.entry(part).or_default();
            match spans.last_mut() {
                Some(last) if last.end >= at => last.end = FOREVER,
                _ => spans.push(at..FOREVER),
            }
        }
    }

    /// Returns the parts that were ever shown, in painting order.
    pub fn pieces(self) -> impl Iterator<Item = (K, Piece)> {
        let shown = self.0.into_iter().filter(|(_, spans)| !spans.is_empty());
        shown.map(|((key, markup), spans)| {
            (
                key,
                Piece {
                    markup,
                    spans,
                    trip: None,
                },
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_fades_in_moves_and_fades_out() {
        let point = |x| Point { x, y: 0.0 };
        let waypoints = vec![
            (1_000, point(0.0)),
            (2_000, point(10.0)),
            (3_000, point(10.0)),
        ];
        let trip = Trip {
            waypoints,
            end: 3_000,
        };
        let opacities = [0, 1_000, 1_100, 1_200, 3_000, 3_200].map(|at| trip.opacity(at));
        assert_eq!(opacities, [0.0, 0.0, 0.5, 1.0, 1.0, 0.0]);
        let places = [0, 1_000, 1_500, 2_000, 2_500, 9_000].map(|at| trip.place(at).x);
        assert_eq!(places, [0.0, 0.0, 5.0, 10.0, 10.0, 10.0]);
    }

    #[test]
    fn a_timeline_stores_each_markup_once() {
        let mut timeline = Timeline::new();
        for (at, markup) in [(0, "a"), (5, "a"), (7, "b"), (7, "c"), (9, "a")] {
            timeline.show(at, vec![((), markup.to_owned())]);
        }
        let spans = timeline
            .pieces()
            .map(|((), it)| format!("{} {:?}", it.markup, it.spans));
        let expected = [format!("a [0..7, 9..{FOREVER}]"), "c [7..9]".into()];
        assert_eq!(Vec::from_iter(spans), expected);
    }
}
