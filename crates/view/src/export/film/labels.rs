//! Decides when each message shows its label, by the rule of the live stage.

use std::ops::Range;

use crate::view::area::Area;
use crate::view::traffic::{Label, choose};

use super::piece::{FOREVER, Piece, Trip};

/// How often the labels are chosen, in milliseconds.
const INTERVAL: usize = 40;
/// A label that would be shown for less time would only flicker.
const BRIEFEST: u32 = 280;

/// The label of a message.
pub struct Candidate {
    /// Its SVG, around its center.
    pub markup: String,
    /// Half of its width and height.
    pub half: (f64, f64),
    /// The same for all copies of a broadcast.
    pub group: usize,
    /// The starts of the pauses in which the layout has room for it.
    pub rests: Vec<u32>,
}

/// What labels depend on, over the whole film.
pub struct Surroundings {
    /// From each of these times on, labels must not cover these areas.
    pub taken: Vec<(u32, Vec<Area>)>,
    /// The pauses, in which all messages rest.
    pub pauses: Vec<Range<u32>>,
    /// The size of the stage.
    pub size: (f64, f64),
    /// The length of the film.
    pub duration: u32,
}

/// The labels that are ever shown, each moving with its message.
pub fn labels(messages: Vec<(Candidate, Trip)>, around: &Surroundings) -> Vec<Piece> {
    let mut times = Vec::from_iter((0..around.duration).step_by(INTERVAL));
    times.extend(around.taken.iter().map(|(at, _)| at));
    times.extend(around.pauses.iter().flat_map(|it| [it.start, it.end]));
    times.push(FOREVER);
    times.sort_unstable();
    times.dedup();
    let mut spans = vec![Vec::<Range<u32>>::new(); messages.len()];
    for interval in times.windows(2) {
        let (from, until) = (interval[0], interval[1]);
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
            let label = Label {
                area: first.with(&last),
                // At rest, the layout has already decided how many copies of a broadcast have room.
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
        spans.retain(|span| span.end - span.start >= BRIEFEST);
        (!spans.is_empty()).then(|| Piece {
            spans,
            ..Piece::moving(candidate.markup, trip)
        })
    };
    messages.into_iter().zip(spans).filter_map(piece).collect()
}
