//! Finds the message whose line in the space-time diagram is nearest to the pointer.

use crate::view::geometry::{Point, Way, length, within};
use crate::view::time_scale::TimeScale;

use super::Stroke;
use super::strip::{is_in, segment};

/// Returns the message whose line is nearest to this point, and no further away than `reach`, in pixels.
pub fn nearest<'a, M>(
    strokes: impl Iterator<Item = &'a Stroke<M>>,
    scale: &TimeScale,
    at: Point,
    reach: f64,
) -> Option<&'a Stroke<M>> {
    let distance = |stroke: &Stroke<M>| {
        let Way {
            start: from,
            end: to,
        } = segment(stroke, scale);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        // Avoid dividing by 0: a message from a process to itself has no length.
        let square = (dx * dx + dy * dy).max(1e-9);
        let share = within(
            ((at.x - from.x) * dx + (at.y - from.y) * dy) / square,
            0.0,
            1.0,
        );
        length(from.x + share * dx - at.x, from.y + share * dy - at.y)
    };
    let near = strokes
        .filter(|stroke| is_in(stroke, scale))
        .map(|stroke| (distance(stroke), stroke))
        .filter(|(distance, _)| *distance <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0))
        .map(|(_, stroke)| stroke)
}
