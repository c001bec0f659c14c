//! Places the labels of the space-time diagram: each beside its own message's line, over no other label or *mark* (the
//! symbol for an event such as a crash), and over few other lines. Lengths are pixels.
//!
//! A *strip* is a part of the diagram with a linear time scale, and has one horizontal *lane* per process.

use crate::view::geometry::{Point, Way, length};
use crate::view::time_scale::TimeScale;

use super::boxes::{OrientedBox, difference};

/// The distance from a line to the center of its label.
const LINE_OFFSET: f64 = 8.5;
/// Half the height of a label.
pub const HALF_HEIGHT: f64 = 6.5;
/// The width of a column of the spatial index.
const COLUMN_WIDTH: f64 = 64.0;
/// The most other lines that may pass behind a label, if every message gets one.
const MAX_LINES_BEHIND: usize = 2;
/// The candidate positions along a line, as fractions of its length, best first.
const POSITIONS_ALONG_LINE: [f64; 9] = [0.5, 0.58, 0.42, 0.66, 0.34, 0.74, 0.26, 0.82, 0.18];
/// The candidate positions of a horizontal label, best first: the fraction of the line, the side (1 is right), the
/// vertical offset (-1 is toward the sender), and whether only a steep line may use it.
const HORIZONTAL_POSITIONS: [(f64, f64, f64, bool); 11] = [
    (0.5, 1.0, 0.0, true),
    (0.5, -1.0, 0.0, true),
    (0.65, 1.0, 0.0, true),
    (0.65, -1.0, 0.0, true),
    (0.35, 1.0, 0.0, true),
    (0.35, -1.0, 0.0, true),
    (0.5, 1.0, -1.0, false),
    (0.5, -1.0, 1.0, false),
    (1.0, -1.0, -1.0, false),
    (1.0, 1.0, -1.0, false),
    (1.0, 1.0, 1.0, false),
];

/// The messages that get a label.
#[derive(Clone, Copy, PartialEq)]
pub enum Labels {
    /// One copy of each broadcast, and one of any replies to a process that have the same label, where no other line
    /// is in the way.
    Distinct,
    /// Every message that has room. The field is the number of strips, which share a budget of tests.
    All(usize),
}

#[derive(Clone, Default)]
struct Column {
    /// The indices of the lines that pass through this column.
    lines: Vec<usize>,
    taken: Vec<OrientedBox>,
}

/// The lines and occupied boxes of a strip, indexed by column.
pub struct Space {
    /// The top left and bottom right corners.
    corners: [Point; 2],
    lines: Vec<Way>,
    columns: Vec<Column>,
    /// The number of intersection tests that may still be made. Once it is 0, no more labels are placed.
    budget: usize,
    /// Which messages get a label. The fewer they are, the fewer lines may pass behind one.
    labels: Labels,
}

impl Space {
    /// Creates the space of a strip with this many lanes and these lines.
    pub fn new(
        scale: &TimeScale,
        lanes: f64,
        lines: Vec<Way>,
        labels: Labels,
        budget: usize,
    ) -> Self {
        let corner = |x, y| Point { x, y };
        let mut space = Self {
            corners: [
                corner(scale.left, scale.top - 2.0),
                corner(scale.right + 8.0, scale.y(lanes) + 2.0),
            ],
            lines: Vec::new(),
            columns: vec![Column::default(); (scale.right / COLUMN_WIDTH) as usize + 2],
            budget,
            labels,
        };
        for (index, Way { start, end }) in lines.iter().enumerate() {
            for column in space.columns(start.x.min(end.x), start.x.max(end.x)) {
                space.columns[column].lines.push(index);
            }
        }
        Self { lines, ..space }
    }

    fn columns(&self, left: f64, right: f64) -> std::ops::Range<usize> {
        let column = |x: f64| ((x / COLUMN_WIDTH) as usize).min(self.columns.len() - 1);
        column(left)..column(right) + 1
    }

    /// Marks a box as occupied.
    pub fn take(&mut self, taken: OrientedBox) {
        let (x, [wide, _]) = (taken.center.x, taken.extent());
        for column in self.columns(x - wide, x + wide) {
            self.columns[column].taken.push(taken);
        }
    }

    /// Reserves the best position for a label of this width: along a line, or horizontally beside it if `is_level` is
    /// set.
    pub fn beside_line(&mut self, line: usize, width: f64, is_level: bool) -> Option<OrientedBox> {
        let places = places(self.lines.get(line)?, width / 2.0, is_level);
        self.best(&places, Some(line))
    }

    /// Reserves a position for a label of this width beside a line, however many lines pass behind it.
    pub fn over_lines(&mut self, line: usize, width: f64) -> Option<OrientedBox> {
        let line = *self.lines.get(line)?;
        self.best(&places(&line, width / 2.0, false), None)
            .or_else(|| self.best(&places(&line, width / 2.0, true), None))
    }

    /// Reserves the best position for a label of this width beside a mark. It follows the mark if it can, because
    /// before it, it would tell of an event that has not happened yet. With `only_after`, it has to.
    pub fn beside_mark(&mut self, at: Point, width: f64, only_after: bool) -> Option<OrientedBox> {
        let place = |right: f64, y| {
            let x = at.x + right * (width / 2.0 + 11.0);
            OrientedBox::level(Point { x, y }, (width / 2.0, HALF_HEIGHT))
        };
        let mut heights = Vec::from([-1.0, 1.0, 0.0].map(|down| at.y + down * LINE_OFFSET));
        // No message passes outside the outermost lanes, and the mark's own line leads there. A mark above the lanes
        // keeps its label there, because at the bottom it would seem to be about another mark.
        let [top, bottom] = [self.corners[0].y + 10.0, self.corners[1].y - 10.0];
        if self.labels == Labels::Distinct && at.y > top {
            heights.extend([top, bottom]);
        }
        let places =
            |right, heights: &[f64]| Vec::from_iter(heights.iter().map(|&y| place(right, y)));
        let after = self.best(&places(1.0, &heights), None);
        if after.is_some() || only_after {
            return after;
        }
        // Before the mark are the messages that led to it. The label may move down a little to avoid them.
        heights.extend([2.0, 4.0, 6.0].map(|down| at.y + down * LINE_OFFSET));
        self.best(&places(-1.0, &heights), None)
    }

    /// Reserves the first of these positions with the fewest lines behind it. `own` is the index of the label's own
    /// line, if it labels one.
    #[inline(never)]
    fn best(&mut self, places: &[OrientedBox], own: Option<usize>) -> Option<OrientedBox> {
        let mut best: Option<(usize, OrientedBox)> = None;
        for place in places {
            let behind = self.behind(place, own);
            if let Some(behind) = behind.filter(|&it| best.is_none_or(|(least, _)| it < least)) {
                best = Some((behind, *place));
            }
            if behind == Some(0) {
                break;
            }
        }
        let (_, place) = best?;
        self.take(place);
        Some(place)
    }

    /// Counts the other lines that would pass behind a label. Returns `None` if the position is not available.
    fn behind(&mut self, place: &OrientedBox, own: Option<usize>) -> Option<usize> {
        let (Point { x, y }, [wide, high], [low, far]) =
            (place.center, place.extent(), self.corners);
        let is_inside =
            x - wide >= low.x && x + wide <= far.x && y - high >= low.y && y + high <= far.y;
        is_inside.then_some(())?;
        let most = match (self.labels, own) {
            (Labels::Distinct, Some(_)) => 0,
            (Labels::All(_), Some(_)) => MAX_LINES_BEHIND,
            (_, None) => usize::MAX,
        };
        // Collect the lines instead of counting them, because one line may appear in several columns.
        let mut behind = Vec::new();
        for column in self.columns(x - wide, x + wide) {
            let near = &self.columns[column];
            self.budget = self
                .budget
                .saturating_sub(near.taken.len() + near.lines.len());
            if self.budget == 0 || near.taken.iter().any(|taken| taken.overlaps(place)) {
                return None;
            }
            for &line in &near.lines {
                if place.is_crossed(&self.lines[line]) && !behind.contains(&line) {
                    behind.push(line);
                    if own == Some(line) || behind.len() > most {
                        return None;
                    }
                }
            }
        }
        Some(behind.len())
    }
}

/// Returns the candidate boxes for a label of this half width beside a line, best first. They are horizontal if
/// `is_level` is set. Otherwise they run along the line, and a steep or short line has none.
fn places(line: &Way, half: f64, is_level: bool) -> Vec<OrientedBox> {
    let run = difference(line.end, line.start);
    let long = length(run.x, run.y).max(1e-9);
    let along = Point {
        x: run.x / long,
        y: run.y / long,
    };
    let is_steep = along.y.abs() > 0.95;
    let mut places = Vec::new();
    let fits = |share: &f64| !is_level && !is_steep && long * share.min(1.0 - share) >= half;
    for Point { x, y } in POSITIONS_ALONG_LINE
        .into_iter()
        .filter(fits)
        .map(|share| line.at(share))
    {
        places.extend([-LINE_OFFSET, LINE_OFFSET].map(|side| OrientedBox {
            center: Point {
                x: x - side * along.y,
                y: y + side * along.x,
            },
            along,
            half: (half, HALF_HEIGHT),
        }));
    }
    for (share, right, below, only_steep) in HORIZONTAL_POSITIONS {
        if is_level && (is_steep || !only_steep) {
            let Point { x, y } = line.at(share);
            let center = Point {
                x: x + right * (half + 6.0),
                y: y + along.y.signum() * below * (HALF_HEIGHT + 3.0),
            };
            places.push(OrientedBox::level(center, (half, HALF_HEIGHT)));
        }
    }
    places
}
