//! Marks a quorum with its label in the open, and a line (*spoke*) from there to each member. Unlike rings, spokes stay
//! clear when quorums overlap, as those that chose different values do.
//!
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Way, within};

use super::thread::nearest_free;

/// The gaps to try between a label and its members, widest first. Spokes need room to fan out.
const CLEARANCES: [f64; 4] = [96.0, 64.0, 44.0, 28.0];
/// The gap between a label and anything else.
const MARGIN: f64 = 4.0;
/// The distance between the ends of two spokes at one process.
const SPACING: f64 = 18.0;

/// A quorum's label with its spokes.
pub(super) struct Fan {
    pub(super) label: Area,
    members: Vec<Area>,
    /// The unit vector along one axis from the label to the members. All spokes enter at the same side, so that each
    /// passes its member's neighbors.
    toward: Point,
}

impl Fan {
    /// Places a label between its `members` and their `proposer`, as far from the members as there is room for. There
    /// is none on a small stage, or if the members surround the proposer, as servers do.
    pub(super) fn new(
        label: Area,
        members: Vec<Area>,
        proposer: Point,
        taken: &[Area],
        frame: Frame,
    ) -> Option<Self> {
        let quorum = members.iter().copied().reduce(|all, it| all.with(&it))?;
        let (dx, dy) = (quorum.at.x - proposer.x, quorum.at.y - proposer.y);
        let (across, down) = (dx.abs() - quorum.w, dy.abs() - quorum.h);
        let (x, y) = if down > across {
            (0.0, dy.signum())
        } else {
            (dx.signum(), 0.0)
        };
        let (start, end) = (quorum.at, proposer);
        let at = Way { start, end }.at(0.45);
        let toward = Point { x, y };
        let mut taken = Vec::from_iter(taken.iter().map(|area| area.grown(MARGIN)));
        let room = across.max(down);
        for clearance in CLEARANCES.into_iter().filter(|&it| it < room) {
            taken.push(quorum.grown(clearance));
            let label = nearest_free(Area { at, ..label }, &taken, frame);
            let is_between = (clearance..room).contains(&gap(label, quorum, toward));
            if is_between && taken.iter().all(|area| label.covers(area) == 0.0) {
                return Some(Self {
                    label,
                    members,
                    toward,
                });
            }
            taken.pop();
        }
        None
    }

    /// Returns the strip through the label, along the spokes. Another label there would seem to own them.
    pub(super) fn strip(&self, frame: Frame) -> Area {
        Area {
            w: self.label.w + self.toward.x.abs() * frame.width,
            h: self.label.h + self.toward.y.abs() * frame.height,
            ..self.label
        }
    }

    /// Returns the SVG path data of the spokes, each a curve that ends in a dot. At a member, those of `all` fans end
    /// side by side, in the order of their labels.
    pub(super) fn path(&self, all: &[Self]) -> String {
        let (label, Point { x, y }) = (self.label, self.toward);
        let sideways = |fan: &Self| fan.label.at.x * y.abs() + fan.label.at.y * x.abs();
        let before = all.iter().filter(|fan| sideways(fan) < sideways(self));
        let offset = before.count() as f64 - (all.len() - 1) as f64 / 2.0;
        let spoke = |&member: &Area| {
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
            let bend = gap(label, member, self.toward) / 2.0;
            let (start, first, second, end) = (from(0.0), from(bend), to(bend), to(4.0));
            format!("M{start}C{first} {second} {end}m0-2a2 2 0 1 0 .01 0")
        };
        self.members.iter().map(spoke).collect()
    }
}

/// Returns the gap from one area to another along an axis. It is negative unless the other lies ahead.
fn gap(one: Area, other: Area, toward: Point) -> f64 {
    let along = |side: f64, apart: f64, halves: f64| side * apart - side.abs() * halves;
    along(toward.x, other.at.x - one.at.x, one.w + other.w)
        + along(toward.y, other.at.y - one.at.y, one.h + other.h)
}
