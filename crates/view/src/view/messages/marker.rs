//! The outline of a message's *marker*: the small symbol that stands for a message whose label is not shown. The
//! outline is SVG path data, so that many markers can be drawn as one path.

use crate::protocol::Kind;
use crate::view::geometry::{Way, length};
use crate::view::pose::SIGN;
use crate::view::style::Outline;

/// The tip of a marker's arrowhead, in whole pixels from its center.
pub type Heading = (i32, i32);

/// Returns relative path data for a marker and its arrowhead, starting at the marker's center. Every contour runs
/// clockwise, so overlapping markers in one path do not cancel each other's fill.
pub fn outline(kind: Kind, heading: Heading) -> String {
    marker(Outline::of(kind), heading)
}

/// Like [`outline`], for a message of any protocol.
#[doc(hidden)]
pub fn marker(outline: Outline, heading: Heading) -> String {
    let (x, y) = heading;
    // The arrowhead is a triangle. Its base is at two thirds of the way to the tip, and extends by this offset to
    // either side.
    let (across, down) = (-y / 3, x / 3);
    let (base_x, base_y) = (x * 2 / 3 + across, y * 2 / 3 + down);
    let body = match outline {
        Outline::Round => "m-8 0a8 8 0 1 1 0 .1z",
        Outline::Pointed => "m-8 0l4-8h8l4 8-4 8h-8zm5-3l6 6m0-6l-6 6",
        Outline::Square => "m-8-8h16v16h-16z",
    };
    let (side_x, side_y) = (base_x - x, base_y - y);
    let (back_x, back_y, home_x, home_y) = (-2 * across, -2 * down, -x, -y);
    format!("m{x} {y}l{side_x} {side_y} {back_x} {back_y}zm{home_x} {home_y}{body}")
}

/// Returns the heading of a message on this path.
pub fn heading(Way { start, end }: Way) -> Heading {
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    // The tip lies 6 pixels outside the marker, whose half size is `SIGN`.
    let scale = (SIGN + 6.0) / length(dx, dy).max(1e-9);
    ((dx * scale) as i32, (dy * scale) as i32)
}
