//! Finds the message whose line in the space-time diagram is nearest to the pointer.

use crate::view::geometry::{Point, length};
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
        let on_line = segment(stroke, scale).nearest_to(at);
        length(on_line.x - at.x, on_line.y - at.y)
    };
    let near = strokes
        .filter(|stroke| is_in(stroke, scale))
        .map(|stroke| (distance(stroke), stroke))
        .filter(|(distance, _)| *distance <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0))
        .map(|(_, stroke)| stroke)
}
