//! Draws one closed boundary around a side of a network partition, whose members may be far apart in the ring of
//! Multi-Paxos servers.
//!
//! The *stage* is the picture of the cluster. Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::face::round::{TIMER_GAP, caption_area};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, length, within};

/// The distance from the boundary to what it encloses, and to the processes outside it.
const MARGIN: f64 = 7.0;
/// The minimum distance from the boundary to the edge of the stage.
const EDGE: f64 = 4.0;
/// The side of a grid cell on which the boundary is traced.
const CELL: f64 = 6.0;
/// Half the width of the corridor that joins members.
const CORRIDOR: f64 = 11.0;

/// Returns the bounding box of a process with its timer and its captions.
pub(crate) fn extent(figure: &(Point, Shape)) -> Area {
    let area = Area::around(*figure).grown(TIMER_GAP);
    area.with(&caption_area(figure))
}

/// Returns the distance from a point to a rectangle with round corners. It is negative inside.
fn distance_to(area: &Area, at: Point) -> f64 {
    let radius = area.w.min(area.h).min(14.0);
    let dx = (at.x - area.at.x).abs() - area.w + radius;
    let dy = (at.y - area.at.y).abs() - area.h + radius;
    length(dx.max(0.0), dy.max(0.0)) + dx.max(dy).min(0.0) - radius
}

/// Returns the distance from a point to a line segment.
fn distance_along(Way { start, end }: Way, at: Point) -> f64 {
    let (dx, dy) = (end.x - start.x, end.y - start.y);
    let share = ((at.x - start.x) * dx + (at.y - start.y) * dy) / (dx * dx + dy * dy).max(1e-9);
    let nearest = Way { start, end }.at(within(share, 0.0, 1.0));
    length(at.x - nearest.x, at.y - nearest.y)
}

/// Returns the path around the smaller side, if it has room.
pub(crate) fn enclosure(
    one: &[(Point, Shape)],
    other: &[(Point, Shape)],
    frame: Frame,
) -> Option<String> {
    around(one, other, frame).or_else(|| around(other, one, frame))
}

/// Returns the path around `inside`: each member gets a rounded box, and corridors join those boxes through the middle
/// of the ring. Returns `None` if `inside` has more servers than `outside`, or if the path would touch a process of the
/// other side.
fn around(inside: &[(Point, Shape)], outside: &[(Point, Shape)], frame: Frame) -> Option<String> {
    let is_server = |(_, shape): &&(Point, Shape)| matches!(shape, Shape::Circle(_));
    let servers = |side: &[(Point, Shape)]| side.iter().filter(is_server).count();
    (servers(inside) <= servers(outside)).then_some(())?;
    let count = (servers(inside) + servers(outside)).max(1) as f64;
    let ring = || {
        inside
            .iter()
            .chain(outside)
            .filter(is_server)
            .map(|(at, _)| at)
    };
    let hub = Point {
        x: ring().map(|at| at.x).sum::<f64>() / count,
        y: ring().map(|at| at.y).sum::<f64>() / count,
    };
    let pockets: Vec<Area> = inside.iter().map(extent).collect();
    let joined = inside.iter().filter(|_| inside.len() > 1);
    let corridors = joined.map(|&(start, _)| Way { start, end: hub });
    // Returns the signed distance to the boundary, which is negative inside.
    let depth = |at: Point| {
        let pockets = pockets.iter().map(|area| distance_to(area, at) - MARGIN);
        let corridors = corridors
            .clone()
            .map(|way| distance_along(way, at) - CORRIDOR);
        let depth = pockets.chain(corridors).fold(f64::MAX, f64::min);
        // The boundary closes along the edge of the stage, instead of running off it.
        let room = [at.x, at.y, frame.width - at.x, frame.height - at.y];
        room.into_iter().fold(depth, |all, it| all.max(EDGE - it))
    };
    let is_clear = |&(at, shape): &(Point, Shape)| depth(at) > shape.half_width() + MARGIN;
    outside.iter().all(is_clear).then_some(())?;
    let around_hub = Area {
        at: hub,
        w: CORRIDOR,
        h: CORRIDOR,
    };
    let bounds = pockets.iter().fold(around_hub, |all, area| all.with(area));
    Some(contour(bounds.grown(MARGIN + 2.0 * CELL), &depth))
}

/// Traces the line on which `depth` is zero, by marching squares, starting from the first cell that it crosses.
fn contour(bounds: Area, depth: &dyn Fn(Point) -> f64) -> String {
    const CORNERS: [(i32, i32); 4] = [(0, 0), (1, 0), (1, 1), (0, 1)];
    const NEIGHBORS: [(i32, i32); 4] = [(0, -1), (1, 0), (0, 1), (-1, 0)];
    // Returns the point where the line leaves a cell, and the cell that it enters.
    let exit = |(column, row): (i32, i32)| {
        let corners = CORNERS.map(|(dx, dy)| {
            let at = Point {
                x: bounds.at.x - bounds.w + CELL * f64::from(column + dx),
                y: bounds.at.y - bounds.h + CELL * f64::from(row + dy),
            };
            (at, depth(at))
        });
        (0..4).find_map(|side| {
            let ((start, from), (end, to)) = (corners[side], corners[(side + 1) % 4]);
            let (dx, dy) = NEIGHBORS[side];
            let next = (column + dx, row + dy);
            (from < 0.0 && to >= 0.0).then(|| (Way { start, end }.at(from / (from - to)), next))
        })
    };
    let [columns, rows] = [bounds.w, bounds.h].map(|half| (2.0 * half / CELL) as i32);
    let mut cells = (0..rows).flat_map(|row| (0..columns).map(move |column| (column, row)));
    let mut seen = Vec::from_iter(cells.find(|cell| exit(*cell).is_some()));
    let mut path = String::new();
    while let Some((at, next)) = seen.last().and_then(|cell| exit(*cell)) {
        path += &format!("{}{at}", if path.is_empty() { "M" } else { "L" });
        if seen.contains(&next) {
            break;
        }
        seen.push(next);
    }
    path + "Z"
}
