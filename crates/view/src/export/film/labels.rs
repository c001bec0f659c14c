//! Decides when each message of an animation shows its label, by the same rule as the web page (`view::traffic`).
//!
//! A [`Trip`] is a message's movement, and a [`Piece`] is a fragment of SVG with the times at which it is shown. The
//! `w` and `h` of an [`Area`] are half of its width and height.

use std::ops::Range;

use crate::view::area::Area;
use crate::view::geometry::Way;
use crate::view::pose::label_way;
use crate::view::traffic::{Label, choose, choose_all};

use super::piece::{FOREVER, Piece, Trip};

/// The interval at which labels are chosen, in milliseconds.
const INTERVAL: usize = 40;
/// The shortest time for which a label is shown, in milliseconds. Anything shorter would flicker.
const MIN_LABEL_TIME: u32 = 280;

/// In a run with more messages than this, one label stands for a moving broadcast, and shares its marker's keyframes.
/// That keeps the file small.
const LONG_RUN: usize = 85;

/// The label of a message, which is shown whenever it has room.
pub struct Candidate {
    /// The label's SVG, centered on the origin.
    pub markup: String,
    /// Half of its width and height.
    pub half: (f64, f64),
    /// The path of its message.
    pub way: Way,
    /// The index of the marker that it hides, if any.
    pub marker: Option<usize>,
    /// A number that all copies of a broadcast share. Each group gets one label before any gets a second.
    pub group: usize,
    /// The start times of the pauses in which this label has room to be shown.
    pub rests: Vec<u32>,
}

impl Candidate {
    /// Moves the ends of the message's trip to where the label covers neither process.
    fn keep_between_processes(&self, trip: &mut Trip) {
        let way = label_way(self.way, self.half);
        trip.waypoints[0].1 = way.start;
        if let Some((_, end)) = trip
            .waypoints
            .last_mut()
            .filter(|(_, end)| *end == self.way.end)
        {
            *end = way.end;
        }
    }
}

/// The obstacles and pauses of the whole animation, which decide when labels have room.
pub struct Surroundings {
    /// The areas that labels must not cover, as a series of lists, each with the time from which it applies.
    pub taken: Vec<(u32, Vec<Area>)>,
    /// The pauses, during which no message moves.
    pub pauses: Vec<Range<u32>>,
    /// The width and height of the picture of the cluster, in pixels.
    pub size: (f64, f64),
    /// The length of the animation, in milliseconds.
    pub duration: u32,
}

/// Returns a piece for each label that is ever shown. Each piece moves with its message. A label with a path of its
/// own hides its marker, which is among the `others`.
pub fn labels(
    mut messages: Vec<(Candidate, Trip)>,
    around: &Surroundings,
    others: &mut [Piece],
) -> Vec<Piece> {
    let is_long = messages.len() > LONG_RUN;
    let choose = if is_long { choose } else { choose_all };
    for (candidate, trip) in messages.iter_mut().filter(|_| !is_long) {
        candidate.marker = others
            .iter()
            .position(|piece| piece.trip.as_ref() == Some(trip));
        candidate.keep_between_processes(trip);
    }
    let mut times = Vec::from_iter((0..around.duration).step_by(INTERVAL));
    times.extend(around.taken.iter().map(|(at, _)| at));
    times.extend(around.pauses.iter().flat_map(|it| [it.start, it.end]));
    times.push(FOREVER);
    times.sort_unstable();
    times.dedup();
    let mut spans = vec![Vec::<Range<u32>>::new(); messages.len()];
    for &[from, until] in times.array_windows() {
        let pause = around.pauses.iter().find(|it| it.contains(&from));
        let label = |(index, (candidate, trip)): (usize, &(Candidate, Trip))| {
            let is_flying = trip.start() <= from && until <= trip.end;
            let has_room = pause.is_none_or(|it| candidate.rests.contains(&it.start));
            (is_flying && has_room).then_some(())?;
            let (w, h) = candidate.half;
            let [first, last] = [from, until].map(|at| Area {
                at: trip.place(at),
                w,
                h,
            });
            // The label needs room along its whole movement during this interval.
            let label = Label {
                area: first.with(&last),
                // During a pause, give each label a group of its own, because `rests` already says which copies of a
                // broadcast have room.
                group: pause.map_or(candidate.group, |_| index),
                shown: pause.is_some() || spans[index].last().is_some_and(|it| it.end == from),
            };
            Some((index, label))
        };
        let (indexes, mut labels): (Vec<_>, Vec<_>) =
            messages.iter().enumerate().filter_map(label).unzip();
        let taken = around.taken.iter().rfind(|(at, _)| *at <= from);
        choose(
            &mut labels,
            taken.map_or(&[], |(_, areas)| areas),
            around.size,
        );
        for (index, _) in indexes.into_iter().zip(labels).filter(|(_, it)| it.shown) {
            match spans[index].last_mut() {
                Some(last) if last.end == from => last.end = until,
                _ => spans[index].push(from..until),
            }
        }
    }
    let piece = |((candidate, trip), mut spans): ((Candidate, Trip), Vec<Range<u32>>)| {
        spans.retain(|span| span.end - span.start >= MIN_LABEL_TIME);
        if let Some(marker) = candidate.marker {
            let starts = [0].into_iter().chain(spans.iter().map(|span| span.end));
            let ends = spans.iter().map(|span| span.start).chain([FOREVER]);
            others[marker].spans = starts
                .zip(ends)
                .filter(|(start, end)| start < end)
                .map(|(start, end)| start..end)
                .collect();
        }
        (!spans.is_empty()).then(|| Piece {
            spans,
            ..Piece::moving(candidate.markup, trip)
        })
    };
    messages.into_iter().zip(spans).filter_map(piece).collect()
}
