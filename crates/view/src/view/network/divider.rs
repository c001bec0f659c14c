//! Finds a *divider* between the two sides of a partition that no straight line separates. The processes stand in rows
//! or columns (*bands*). The divider runs straight through each band, and bends between them.
//!
//! Lengths are pixels. The x axis runs along a band, so the axes are swapped for columns.

use crate::view::area::Area;
use crate::view::geometry::Point;
use crate::view::wall::Wall;

/// The least distance between two bands, which a bend needs.
const MIN_BEND: f64 = 6.0;
/// The most that a bend moves sideways for each pixel that it advances.
const MAX_SLOPE: f64 = 10.0;
/// The least gap between the sides within a band.
const MIN_GAP: f64 = 3.0;
/// The distance that the divider keeps from a process or the stage's edge, where it has the choice.
const MARGIN: f64 = 14.0;

/// A row of processes.
struct Band {
    top: f64,
    bottom: f64,
    /// The right edge of the left side, if that has a process in this band.
    left: Option<f64>,
    /// The left edge of the right side, likewise.
    right: Option<f64>,
}

/// A line across the stage.
pub(crate) struct Divider {
    /// The start and end of each straight part.
    parts: Vec<[Point; 2]>,
    is_swapped: bool,
}

impl Divider {
    /// Returns the divider that bends least, if there is one. The areas are those of each side's processes.
    pub(crate) fn between(one: &[Area], other: &[Area], size: Point) -> Option<Self> {
        let orders = [[one, other], [other, one]].into_iter();
        let choices = orders.flat_map(|sides| [false, true].map(|swaps| (sides, swaps)));
        let found = choices.filter_map(|(sides, is_swapped)| {
            let parts = straight_parts(&bands(sides, is_swapped), swapped(size, is_swapped))?;
            let divider = Self { parts, is_swapped };
            let is_gentle =
                |(from, to): (Point, Point)| (to.x - from.x).abs() <= MAX_SLOPE * (to.y - from.y);
            let is_gentle = divider.bends().all(is_gentle);
            is_gentle.then_some(divider)
        });
        found.min_by(|one, other| one.detour().total_cmp(&other.detour()))
    }

    fn bends(&self) -> impl Iterator<Item = (Point, Point)> {
        self.parts.windows(2).map(|pair| (pair[0][1], pair[1][0]))
    }

    fn detour(&self) -> f64 {
        self.bends().map(|(from, to)| (to.x - from.x).abs()).sum()
    }

    /// Returns the SVG path data.
    pub(crate) fn path(&self) -> String {
        let at = |x, y| swapped(Point { x, y }, self.is_swapped);
        let ([start, _], [_, end]) = (self.parts[0], self.parts[self.parts.len() - 1]);
        let mut path = format!("M{}", at(start.x, start.y));
        for (from, to) in self.bends() {
            let middle = (from.y + to.y) / 2.0;
            path += &format!("L{}C{}", at(from.x, from.y), at(from.x, middle));
            path += &format!(" {} {}", at(to.x, middle), at(to.x, to.y));
        }
        path + &format!("L{}", at(end.x, end.y))
    }

    /// Returns the straight pieces of the line. A bend counts as one.
    pub(crate) fn walls(&self) -> Vec<Wall> {
        let corners = self.parts.as_flattened().array_windows();
        let wall = |&[start, end]: &[Point; 2]| Wall {
            start: swapped(start, self.is_swapped),
            end: swapped(end, self.is_swapped),
            thick: MIN_GAP,
        };
        corners.map(wall).collect()
    }

    /// Returns points on the line at which a sign may stand: near each end, and in the middle of each bend.
    pub(crate) fn sign_places(&self) -> Vec<Point> {
        let ([start, _], [_, end]) = (self.parts[0], self.parts[self.parts.len() - 1]);
        let ends = [(end.x, end.y - MARGIN), (start.x, MARGIN)];
        let middles = self
            .bends()
            .map(|(from, to)| ((from.x + to.x) / 2.0, (from.y + to.y) / 2.0));
        let all = ends.into_iter().chain(middles);
        all.map(|(x, y)| swapped(Point { x, y }, self.is_swapped))
            .collect()
    }
}

fn swapped(point: Point, is_swapped: bool) -> Point {
    let Point { x, y } = point;
    if is_swapped {
        Point { x: y, y: x }
    } else {
        point
    }
}

/// Groups the processes of the left and the right side into bands, from the top.
fn bands([left, right]: [&[Area]; 2], is_swapped: bool) -> Vec<Band> {
    let alone = |area: &Area, is_left: bool| {
        let (at, half) = (
            area.at,
            Point {
                x: area.w,
                y: area.h,
            },
        );
        let (at, half) = (swapped(at, is_swapped), swapped(half, is_swapped));
        Band {
            top: at.y - half.y,
            bottom: at.y + half.y,
            left: is_left.then_some(at.x + half.x),
            right: (!is_left).then_some(at.x - half.x),
        }
    };
    let mut bands = Vec::from_iter(left.iter().map(|area| alone(area, true)));
    bands.extend(right.iter().map(|area| alone(area, false)));
    // Positive numbers sort as their bits do. A `u64` key shares its sorting code with the rest of the download.
    let highest = bands.iter().map(|band| band.top).fold(0.0, f64::min);
    bands.sort_by_cached_key(|band| (band.top - highest).abs().to_bits());
    bands.dedup_by(|next, band| {
        let is_joined = next.top < band.bottom + MIN_BEND;
        if is_joined {
            band.bottom = band.bottom.max(next.bottom);
            band.left = band.left.into_iter().chain(next.left).reduce(f64::max);
            band.right = band.right.into_iter().chain(next.right).reduce(f64::min);
        }
        is_joined
    });
    bands
}

/// Returns the divider's part in each band. The first and the last reach the stage's edge.
fn straight_parts(bands: &[Band], size: Point) -> Option<Vec<[Point; 2]>> {
    let middle = |band: &Band| Some((band.left? + band.right?) / 2.0);
    // A divider that only winds around whole bands would not read as one line.
    let mut x = bands.iter().find_map(middle)?;
    let mut parts = Vec::new();
    for band in bands {
        let (low, high) = (band.left.unwrap_or(0.0), band.right.unwrap_or(size.x));
        x = match middle(band) {
            // Bend no further than needed, or the line would cross links within a side.
            _ if high - low >= 2.0 * MARGIN => x.clamp(low + MARGIN, high - MARGIN),
            Some(middle) if high - low >= MIN_GAP => middle,
            _ => return None,
        };
        parts.push([band.top, band.bottom].map(|y| Point { x, y }));
    }
    parts.first_mut()?[0].y = 0.0;
    parts.last_mut()?[1].y = size.y;
    Some(parts)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Point = Point { x: 400.0, y: 400.0 };

    fn card(x: f64, y: f64) -> Area {
        let at = Point { x, y };
        Area {
            at,
            w: 40.0,
            h: 30.0,
        }
    }

    #[test]
    fn the_divider_passes_through_the_gap_of_each_row_or_column() {
        let one = [(200.0, 50.0), (50.0, 250.0)];
        let other = [(300.0, 50.0), (150.0, 250.0), (250.0, 250.0)];
        let path = |card: fn(f64, f64) -> Area| {
            let cards = |side: &[(f64, f64)]| Vec::from_iter(side.iter().map(|&(x, y)| card(x, y)));
            Divider::between(&cards(&other), &cards(&one), SIZE).map(|divider| divider.path())
        };
        let (rows, columns) = (path(card), path(|x, y| card(y, x)));
        assert_eq!(
            rows.unwrap(),
            "M250 0L250 80C250 150 100 150 100 220L100 400"
        );
        assert_eq!(
            columns.unwrap(),
            "M0 250L90 250C150 250 150 106 210 106L400 106"
        );
    }

    #[test]
    fn the_divider_bends_no_further_than_needed() {
        let others = [card(260.0, 50.0), card(50.0, 200.0), card(260.0, 350.0)];
        let path = Divider::between(&others, &[card(330.0, 200.0)], SIZE)
            .unwrap()
            .path();
        assert!(
            path.starts_with("M314 0L314 80C314 125 276 125 276 170"),
            "{path}"
        );
    }

    #[test]
    fn a_message_meets_the_divider_on_one_of_its_pieces() {
        let one = [card(200.0, 50.0), card(50.0, 250.0)];
        let other = [card(300.0, 50.0), card(150.0, 250.0)];
        let walls = Divider::between(&one, &other, SIZE).unwrap().walls();
        let crossings = |from: Area, to: Area| {
            let (start, end) = (from.at, to.at);
            let way = crate::view::geometry::Way { start, end };
            Vec::from_iter(walls.iter().filter_map(|wall| wall.crosses(&way)))
        };
        assert_eq!(crossings(one[0], other[1]), [0.5]);
        assert!(crossings(one[0], one[1]).is_empty());
    }

    #[test]
    fn a_process_between_two_of_the_other_side_has_no_divider() {
        let around = [card(50.0, 200.0), card(350.0, 200.0)];
        assert!(Divider::between(&[card(200.0, 200.0)], &around, SIZE).is_none());
    }
}
