//! Marks quorums that have chosen different values. Each has its label in the open, and a line (*spoke*) from there to
//! each member. Rings would not do, because such quorums overlap.
//!
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Way, length, within};

use super::thread::nearest_free;

/// The gaps to try between a label and its members, widest first. Spokes need room to fan out.
const CLEARANCES: [f64; 4] = [96.0, 64.0, 40.0, 16.0];
/// The gap between a label and anything else.
const MARGIN: f64 = 6.0;
/// The distance between the ends of two spokes at one process.
const SPACING: f64 = 18.0;

/// Moves a label to a free position near the point halfway between its `members` and their `proposer`, as far from the
/// members as there is room for.
pub(super) fn place(
    label: Area,
    members: &[Area],
    proposer: Point,
    taken: &[Area],
    frame: Frame,
) -> Area {
    let quorum = bounds(members, label);
    let (start, end) = (quorum.at, proposer);
    let at = Way { start, end }.at(0.5);
    let home = Area { at, ..label };
    let mut taken = Vec::from_iter(taken.iter().map(|area| area.grown(MARGIN)));
    for gap in CLEARANCES {
        taken.push(quorum.grown(gap));
        let placed = nearest_free(home, &taken, frame);
        let is_near = length(placed.at.x - at.x, placed.at.y - at.y) <= gap + label.w;
        if is_near && taken.iter().all(|area| placed.covers(area) == 0.0) {
            return placed;
        }
        taken.pop();
    }
    // The members surround their proposer, as servers do, so the label stands among them.
    nearest_free(Area { at: start, ..label }, &taken, frame)
}

/// Returns the smallest area that contains these areas, or `empty` if there are none.
fn bounds(areas: &[Area], empty: Area) -> Area {
    let all = areas.iter().copied().reduce(|all, area| all.with(&area));
    all.unwrap_or(empty)
}

/// Returns the horizontal and the vertical gap between two areas. One is negative if they overlap on that axis.
fn gaps(one: Area, other: Area) -> (f64, f64) {
    (
        (one.at.x - other.at.x).abs() - one.w - other.w,
        (one.at.y - other.at.y).abs() - one.h - other.h,
    )
}

/// Returns the SVG path data of the spokes from a label. Spokes with another `offset` end beside these.
pub(super) fn spokes(label: Area, members: &[Area], offset: f64) -> String {
    let outer = gaps(label, bounds(members, label));
    let spoke = |&member: &Area| {
        // From outside the quorum, all spokes enter at the same side, so that each passes its member's neighbors.
        let (across, down) = if outer.0.max(outer.1) > 0.0 {
            outer
        } else {
            gaps(label, member)
        };
        spoke(label, member, down > across, offset)
    };
    members.iter().map(spoke).collect()
}

/// Returns a curve from a label to the facing side of a member, where it ends in a dot.
fn spoke(label: Area, member: Area, is_vertical: bool, offset: f64) -> String {
    let (across, down) = gaps(label, member);
    let (x, y, gap) = if is_vertical {
        (0.0, (member.at.y - label.at.y).signum(), down)
    } else {
        ((member.at.x - label.at.x).signum(), 0.0, across)
    };
    let room = member.w.min(member.h) / 3.0;
    let aside = within(offset * SPACING, -room, room);
    let from = |beyond: f64| Point {
        x: label.at.x + x * (label.w + beyond),
        y: label.at.y + y * (label.h + beyond),
    };
    let to = |before: f64| Point {
        x: member.at.x - x * (member.w + before) + y.abs() * aside,
        y: member.at.y - y * (member.h + before) + x.abs() * aside,
    };
    let (start, end, bend) = (from(0.0), to(4.0), gap * 0.5);
    let (first, second) = (from(bend), to(bend));
    format!("M{start}C{first} {second} {end}m0-2a2 2 0 1 0 .01 0")
}
