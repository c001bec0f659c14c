//! A *thread*: the labeled line from an acceptor to a proposer that adopts its vote. It shows why the proposer must
//! propose a value other than its own: an acceptor that promised the proposer's ballot had already voted.
//!
//! The `w` and `h` of an [`Area`] are half sizes.

use crate::base::{Phrase, ProcessId, Token, tp};
use crate::simulation::{Cluster, Names};

use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way};
use crate::view::letters::phrase_width;

pub use crate::view::protocols::single::quorums::{GivesWay, gives_way};

/// The font size of the label, in pixels.
const FONT_SIZE: f64 = 13.0;
/// Half the height of the label, in pixels.
const HALF_HEIGHT: f64 = 14.0;
/// The padding at each end of the label, in pixels.
const PADDING: f64 = 12.0;

/// A labeled line from an acceptor's vote to the proposer that adopts it.
#[derive(Clone, Debug, PartialEq)]
pub struct Thread {
    /// Its SVG path data.
    pub path: String,
    /// Its start, at the acceptor.
    pub start: Point,
    /// The area of its label.
    pub area: Area,
    /// The text of its label, such as "A voted Hello in 1.P".
    pub says: Phrase,
}

/// Moves an area to the nearest position where it is inside the picture and covers nothing. Returns it unchanged if
/// there is none.
pub(crate) fn nearest_free(home: Area, taken: &[Area], frame: Frame) -> Area {
    const STEP: f64 = 8.0;
    let is_free = |area: &Area| {
        area.is_inside((frame.width, frame.height))
            && taken
                .iter()
                .all(|other| area.grown(2.0).covers(other) == 0.0)
    };
    // Search in rings of growing Manhattan distance.
    let ring =
        |far: i32| (-far..=far).flat_map(move |dx| [(dx, far - dx.abs()), (dx, dx.abs() - far)]);
    let moved = |(dx, dy): (i32, i32)| Area {
        at: Point {
            x: home.at.x + STEP * f64::from(dx),
            y: home.at.y + STEP * f64::from(dy),
        },
        ..home
    };
    (0..50)
        .flat_map(ring)
        .map(moved)
        .find(is_free)
        .unwrap_or(home)
}

/// Returns a line for each proposer that adopts a vote. Returns none unless processes are drawn as *cards*, boxes that
/// are large enough to show the vote. The labels avoid the `taken` areas, and are placed before messages are.
pub fn threads(
    names: &Names,
    cluster: &Cluster,
    frame: Frame,
    figures: &[(Point, Shape)],
    taken: &[Area],
) -> Vec<Thread> {
    let Some(cards) = frame.cards() else {
        return Vec::new();
    };
    let thread = |found: GivesWay| {
        let figure = |id: ProcessId| figures[usize::from(id.0)];
        let (from, to) = (figure(found.acceptor), figure(found.proposer));
        let label = |names: &Names| {
            let value = Token::Value(names.value_text(found.vote.value));
            tp!(
                "{acceptor} voted {value} in {ballot}",
                acceptor = names.process(found.acceptor),
                ballot = names.ballot(found.vote.ballot)
            )
        };
        let says = match label(names) {
            says if phrase_width(&says, FONT_SIZE) < 0.75 * frame.width => says,
            _ => label(&names.shortened(9)),
        };
        let scale = cards.scale;
        let wide = phrase_width(&says, FONT_SIZE) / 2.0 + PADDING;
        let home = Way::between(from, to, 0.0).at(0.5);
        let area = nearest_free(
            Area {
                at: home,
                w: wide * scale,
                h: HALF_HEIGHT * scale,
            },
            taken,
            frame,
        );
        // The line runs from the acceptor's side that faces the proposer, through the label, to the proposer's value.
        let side = |(at, shape): (Point, Shape), towards: Point| {
            let (w, h) = (shape.half_width(), shape.half_height());
            match frame.upright() {
                true => Point {
                    x: at.x,
                    y: at.y + h * (towards.y - at.y).signum(),
                },
                false => Point {
                    x: at.x + w * (towards.x - at.x).signum(),
                    y: at.y + h * 0.4,
                },
            }
        };
        let (start, end) = (side(from, to.0), side(to, from.0));
        Thread {
            path: format!("M{start}L{}L{end}", area.at),
            start,
            area,
            says,
        }
    };
    gives_way(cluster).into_iter().map(thread).collect()
}
