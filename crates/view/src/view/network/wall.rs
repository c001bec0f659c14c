//! Finds the sides of a network partition, and the *wall* between them: a straight strip that is free of processes.
//!
//! The *stage* is the picture of the cluster, and a process's *figure* is its center and outline.
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half sizes.

use crate::base::ProcessId;
use crate::protocol::Protocol;
use crate::scenario::sine;
use crate::simulation::Cluster;

use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way};
use crate::view::outlines::ring;

/// The minimum thickness of a straight wall.
const MIN_THICKNESS: f64 = 4.0;
/// The maximum thickness of a straight wall.
const MAX_THICKNESS: f64 = 20.0;
/// The gap between a straight wall and the processes.
const GAP: f64 = 1.5;
/// The number of directions that are tried for a straight wall, including horizontal and vertical.
const DIRECTIONS: u32 = 12;
/// The factor by which the room for a slanted wall is multiplied when walls are compared, so that horizontal and
/// vertical walls are preferred.
const SLANT_DISCOUNT: f64 = 0.7;

/// The number of rectangles that approximate a wall's area.
const PIECES: u32 = 12;

/// The sides of a network partition, and the wall between them.
#[derive(Clone, Debug, PartialEq)]
pub struct Split {
    /// The groups of processes between which no message can pass. A network without a partition has a single group.
    pub sides: Vec<Vec<ProcessId>>,
    /// The straight wall, if there are two sides and there is room for it.
    pub wall: Option<Wall>,
}

impl Split {
    /// Finds the sides and the wall. `figure` returns the center and outline of each process.
    pub fn of<P: Protocol>(
        cluster: &Cluster<P>,
        figure: impl Fn(ProcessId) -> (Point, Shape),
        frame: Frame,
    ) -> Self {
        let ids: Vec<_> = cluster.processes().map(|(id, _)| id).collect();
        Self::among(cluster, &ids, figure, frame)
    }

    /// Like [`Split::of`], but only for these processes.
    pub(crate) fn among<P: Protocol>(
        cluster: &Cluster<P>,
        ids: &[ProcessId],
        figure: impl Fn(ProcessId) -> (Point, Shape),
        frame: Frame,
    ) -> Self {
        let sides = sides(cluster, ids);
        let figures = |side: &Vec<ProcessId>| side.iter().map(|&id| figure(id)).collect::<Vec<_>>();
        let wall = match &sides[..] {
            // One straight wall cannot separate three or more sides.
            [one, other] => straight_wall(&figures(one), &figures(other), frame),
            _ => None,
        };
        Self { sides, wall }
    }

    /// Returns whether two processes are on different sides.
    pub fn parts(&self, one: ProcessId, other: ProcessId) -> bool {
        let side = self.sides.iter().find(|side| side.contains(&one));
        side.is_some_and(|side| !side.contains(&other))
    }

    /// Returns the SVG path and thickness of a boundary between the sides, if the network is split: the straight wall,
    /// or else a line around each process that is not on the first side.
    pub fn path(
        &self,
        figure: &dyn Fn(ProcessId) -> (Point, Shape),
        _frame: Frame,
    ) -> Option<(String, f64)> {
        if let Some(Wall { start, end, thick }) = self.wall {
            return Some((format!("M{start}L{end}"), thick));
        }
        let others = self.sides.iter().skip(1).flatten();
        let path = others.map(|&id| ring(figure(id), MIN_THICKNESS)).collect();
        (self.sides.len() > 1).then_some((path, MIN_THICKNESS))
    }

    /// Returns the fraction of a segment at which it crosses the straight wall, if it does.
    pub fn crosses(&self, way: &Way) -> Option<f64> {
        self.wall?.crosses(way)
    }
}

/// A straight wall across the stage, or a piece of a bent one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wall {
    /// Its start.
    pub start: Point,
    /// Its end.
    pub end: Point,
    /// Its thickness, in pixels.
    pub thick: f64,
}

impl Wall {
    /// Returns the fraction of a segment at which it crosses the wall, if it does.
    pub fn crosses(&self, way: &Way) -> Option<f64> {
        // The cross product is proportional to a point's signed distance from a line.
        let sides = |Way { start, end }: Way, other: Way| {
            let (dx, dy) = (end.x - start.x, end.y - start.y);
            [other.start, other.end].map(|at| (at.x - start.x) * dy - (at.y - start.y) * dx)
        };
        let (start, end) = (self.start, self.end);
        let [from, to] = sides(Way { start, end }, *way);
        let [first, last] = sides(*way, Way { start, end });
        (from * to < 0.0 && first * last <= 0.0).then(|| from / (from - to))
    }

    /// Returns rectangles that together cover the wall.
    pub fn areas(&self) -> impl Iterator<Item = Area> {
        let Self { start, end, thick } = *self;
        let step = |from: f64, to: f64| (to - from) / f64::from(PIECES);
        let (dx, dy) = (step(start.x, end.x), step(start.y, end.y));
        (0..PIECES).map(move |index| {
            let share = f64::from(index) + 0.5;
            let at = Point {
                x: start.x + dx * share,
                y: start.y + dy * share,
            };
            Area {
                at,
                w: (dx.abs() + thick) / 2.0,
                h: (dy.abs() + thick) / 2.0,
            }
        })
    }
}

/// Returns a straight wall that avoids all processes and their captions, if there is one.
fn straight_wall(one: &[(Point, Shape)], other: &[(Point, Shape)], frame: Frame) -> Option<Wall> {
    let with_captions = |side: &[(Point, Shape)]| {
        let captions = side.iter().filter_map(|&figure| frame.text_below(figure));
        let captions = captions.map(|area| (area.at, Shape::Box(area.w, area.h)));
        Vec::from_iter(side.iter().copied().chain(captions))
    };
    let size = (frame.width, frame.height);
    wall(&with_captions(one), &with_captions(other), size)
}

/// Groups these processes into the connected components of the network.
fn sides<P: Protocol>(cluster: &Cluster<P>, ids: &[ProcessId]) -> Vec<Vec<ProcessId>> {
    // A network link that still works in one direction keeps its ends on the same side.
    let is_open = |a, b| !(cluster.is_cut(a, b) && cluster.is_cut(b, a));
    // A client forwards nothing, so it does not connect two sides. A client that still reaches every server belongs to
    // no side.
    let is_client = |id| cluster.roles(id).client;
    let joined = |a, b| is_open(a, b) && (!is_client(a) || is_client(b));
    let (clients, mut left): (Vec<ProcessId>, Vec<ProcessId>) =
        ids.iter().partition(|&&id| is_client(id));
    let is_split =
        !clients.is_empty() && left.iter().any(|&a| left.iter().any(|&b| !is_open(a, b)));
    let has_side =
        |client: &ProcessId| !is_split || left.iter().any(|&server| !is_open(*client, server));
    let clients: Vec<ProcessId> = clients.into_iter().filter(has_side).collect();
    left.extend(clients);
    let mut sides = Vec::new();
    while let Some(first) = left.first().copied() {
        let mut side = vec![first];
        left.remove(0);
        // Collect all processes that are reachable from the first, by breadth-first search.
        let mut done = 0;
        while let Some(&next) = side.get(done) {
            let (more, rest) = left.iter().partition(|&&other| joined(next, other));
            side.extend::<Vec<ProcessId>>(more);
            left = rest;
            done += 1;
        }
        sides.push(side);
    }
    sides
}

/// Returns the straight wall in the widest gap between two sides, if there is room for one.
fn wall(
    one: &[(Point, Shape)],
    other: &[(Point, Shape)],
    (width, height): (f64, f64),
) -> Option<Wall> {
    let walls = (0..DIRECTIONS).filter_map(|index| {
        // Half a turn covers all directions, since the other half gives the same lines.
        let turn = f64::from(index) / 2.0 / f64::from(DIRECTIONS);
        let (cos, sin) = (sine(turn + 0.25), sine(turn));
        let (across, along) = ((cos, sin), (-sin, cos));
        // Returns the interval that a side covers on the axis perpendicular to the wall.
        let span = |side: &[(Point, Shape)]| {
            let parts = side.iter().map(|(at, shape)| {
                let middle = at.x * across.0 + at.y * across.1;
                let half =
                    shape.half_width() * across.0.abs() + shape.half_height() * across.1.abs();
                (middle - half, middle + half)
            });
            parts.fold((f64::MAX, f64::MIN), |(low, high), (from, to)| {
                (low.min(from), high.max(to))
            })
        };
        let (one, other) = (span(one), span(other));
        // If the intervals overlap, `room` is negative, and there is no wall in this direction.
        let (from, to) = match one.1 <= other.0 {
            true => (one.1, other.0),
            false => (other.1, one.0),
        };
        let room = to - from;
        // This is true for the vertical and the horizontal wall.
        let straight = index * 2 % DIRECTIONS == 0;
        let middle = (from + to) / 2.0;
        let foot = Point {
            x: across.0 * middle,
            y: across.1 * middle,
        };
        let (start, end) = through(foot, along, (width, height))?;
        let thick = (room - 2.0 * GAP).min(MAX_THICKNESS);
        let worth = if straight {
            room
        } else {
            room * SLANT_DISCOUNT
        };
        (thick >= MIN_THICKNESS).then_some((worth, Wall { start, end, thick }))
    });
    let best = walls.max_by(|one, other| one.0.total_cmp(&other.0));
    best.map(|(_, wall)| wall)
}

/// Returns the points where a line through `foot` enters and leaves the stage.
fn through(
    foot: Point,
    (dx, dy): (f64, f64),
    (width, height): (f64, f64),
) -> Option<(Point, Point)> {
    let (mut from, mut to) = (f64::MIN, f64::MAX);
    for (at, by, size) in [(foot.x, dx, width), (foot.y, dy, height)] {
        // The line is parallel to this pair of edges.
        if by.abs() < 1e-9 {
            if !(0.0..=size).contains(&at) {
                return None;
            }
            continue;
        }
        let (one, other) = (-at / by, (size - at) / by);
        from = from.max(one.min(other));
        to = to.min(one.max(other));
    }
    let at = |distance: f64| Point {
        x: foot.x + dx * distance,
        y: foot.y + dy * distance,
    };
    (from < to).then(|| (at(from), at(to)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Millis;
    use crate::view::arrange::arranged;
    use crate::view::frame::Frame;

    /// The size of the stage in windows of 1280 by 800, 1440 by 900, 1920 by 1080 and 390 by 844.
    const STAGES: [(f64, f64); 4] = [
        (1280.0, 420.0),
        (1440.0, 500.0),
        (1920.0, 680.0),
        (390.0, 430.0),
    ];

    #[test]
    fn wall_separates_built_in_partitions_and_touches_no_process() {
        for id in ["minority-partition", "quorums-that-do-not-meet"] {
            let scenario = built_in(id).unwrap();
            let mut cluster = scenario.cluster().unwrap();
            cluster.run_until(Millis(1), &mut Vec::new());
            let sides = sides(&cluster, &Vec::from_iter(scenario.setup.ids()));
            assert_eq!(sides.len(), 2, "{id}");
            for size in STAGES {
                let (processes, places) = (&scenario.setup.processes, &arranged(&scenario));
                let frame = Frame::new(size.0, size.1).of(processes, places);
                let figure = |id: &ProcessId| {
                    let index = usize::from(id.0);
                    (
                        frame.point(places[index]),
                        frame.shape(processes[index].roles),
                    )
                };
                let sides: Vec<Vec<_>> = sides
                    .iter()
                    .map(|side| side.iter().map(figure).collect())
                    .collect();
                let wall = wall(&sides[0], &sides[1], size);
                let wall = wall.unwrap_or_else(|| panic!("{id} has no wall on {size:?}"));
                let (dx, dy) = (wall.end.x - wall.start.x, wall.end.y - wall.start.y);
                let long = dx.hypot(dy);
                let away = |(at, shape): &(Point, Shape)| {
                    let middle = (dy * (at.x - wall.start.x) - dx * (at.y - wall.start.y)) / long;
                    let half =
                        (dy.abs() * shape.half_width() + dx.abs() * shape.half_height()) / long;
                    (middle, middle.abs() - half - wall.thick / 2.0)
                };
                assert!(
                    sides.iter().flatten().all(|figure| away(figure).1 > 0.0),
                    "{id}: {wall:?}"
                );
                let beyond =
                    |side: &Vec<(Point, Shape)>| side.iter().all(|figure| away(figure).0 > 0.0);
                assert_ne!(beyond(&sides[0]), beyond(&sides[1]), "{id}: {wall:?}");
            }
        }
    }

    #[test]
    fn where_the_sides_are_mixed_there_is_no_wall() {
        let at = |x, y| (Point { x, y }, Shape::Circle(20.0));
        let one = [at(100.0, 100.0), at(300.0, 300.0)];
        let other = [at(300.0, 100.0), at(100.0, 300.0)];
        assert_eq!(wall(&one, &other, (400.0, 400.0)), None);
    }

    #[test]
    fn crosses_returns_the_fraction_at_the_wall() {
        let at = |x, y| Point { x, y };
        let wall = Wall {
            start: at(0.0, 100.0),
            end: at(400.0, 100.0),
            thick: 10.0,
        };
        let way = |start, end| wall.crosses(&Way { start, end });
        assert_eq!(way(at(50.0, 0.0), at(90.0, 400.0)), Some(0.25));
        assert_eq!(way(at(90.0, 400.0), at(50.0, 0.0)), Some(0.75));
        assert_eq!(way(at(50.0, 0.0), at(90.0, 80.0)), None);
    }
}
