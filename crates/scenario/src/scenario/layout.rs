//! The automatic layout of processes in the drawing, for scenarios that give no coordinates.
//!
//! Proposers go on the left and learners on the right. Up to 25 acceptors go between them on an arc, so that they form
//! a convex polygon. The outline that is drawn around a quorum then encloses no other acceptor.

use std::f64::consts::TAU;

use crate::simulation::ProcessSpec;

/// The width of the plane on which processes are placed. The page scales the plane to fit.
pub const PLANE_WIDTH: f64 = 1_000.0;
/// The height of the plane.
pub const PLANE_HEIGHT: f64 = 600.0;

/// A point on the plane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The horizontal position, from 0 (left) to [`PLANE_WIDTH`].
    pub x: f64,
    /// The vertical position, from 0 (top) to [`PLANE_HEIGHT`].
    pub y: f64,
}

/// The most acceptors on an open arc. More go on a full ellipse.
const MAX_ON_ARC: usize = 5;
/// The most acceptors on an ellipse. More would touch, so they go in rows.
const MAX_ON_ELLIPSE: usize = 25;
/// The most proposers or learners in one column.
const MAX_IN_COLUMN: usize = 10;

/// Returns the automatic layout: a position for each process.
pub fn tidy(processes: &[ProcessSpec]) -> Vec<Place> {
    let count = |wanted: fn(&ProcessSpec) -> bool| processes.iter().filter(|p| wanted(p)).count();
    let acceptors = count(|spec| spec.roles.acceptor);
    let proposers = count(is_left);
    let learners = processes.len() - acceptors - proposers;
    // If there are only servers and clients, the servers form a ring, because most messages travel between them.
    let is_ring = processes
        .iter()
        .all(|spec| spec.roles.acceptor || spec.roles.client);
    let (mut left, mut middle, mut right) = (0, 0, 0);
    let next = |number: &mut usize| {
        *number += 1;
        *number - 1
    };
    processes
        .iter()
        .map(|spec| {
            if spec.roles.acceptor && acceptors > MAX_ON_ELLIPSE {
                in_rows(next(&mut middle), acceptors)
            } else if spec.roles.acceptor {
                on_arc(next(&mut middle), acceptors, is_ring)
            } else if is_left(spec) {
                in_column(next(&mut left), proposers, 90.0, 55.0)
            } else {
                in_column(next(&mut right), learners, PLANE_WIDTH - 90.0, -55.0)
            }
        })
        .collect()
}

/// Returns whether a process goes on the left: a proposer or client that is not also an acceptor.
fn is_left(spec: &ProcessSpec) -> bool {
    spec.roles.can_be_asked() && !spec.roles.acceptor
}

/// Places an acceptor on an arc that bulges to the right, or on a full ellipse if there are many or `is_ring` is set.
fn on_arc(index: usize, count: usize, is_ring: bool) -> Place {
    // These are the center as a fraction of the plane's width, the angle in full turns, and the horizontal radius.
    let (x, turn, radius) = if count > MAX_ON_ARC || is_ring {
        // Start a quarter turn back, so that the first acceptor is at the top.
        let turn = index as f64 / count as f64 - 0.25;
        (0.5, turn, 240.0)
    } else {
        // Use at most half a turn, so that the arc stays open toward the proposers.
        let share = (index as f64 + 0.5) / count as f64 - 0.5;
        (0.42, share / 2.0, 190.0)
    };
    // The sine a quarter turn ahead is the cosine.
    place(
        PLANE_WIDTH * x + radius * sine(turn + 0.25),
        PLANE_HEIGHT / 2.0 + 230.0 * sine(turn),
    )
}

/// Places an acceptor in a grid. Every second row is shifted, so that network links overlap less.
fn in_rows(index: usize, count: usize) -> Place {
    // Make the grid as close to a square as possible.
    let columns = (1..count).find(|columns| columns * columns >= count);
    let columns = columns.unwrap_or(1);
    let rows = count.div_ceil(columns);
    let (row, column) = (index / columns, index % columns);
    let shift = if row % 2 == 0 { 0.25 } else { 0.75 };
    let across = (column as f64 + shift) / columns as f64;
    let down = (row as f64 + 0.5) / rows as f64;
    // Leave 19% of the width on each side for the proposers and learners.
    place(PLANE_WIDTH * (0.19 + 0.62 * across), PLANE_HEIGHT * down)
}

/// Returns the sine of an angle given in full turns. It uses a Taylor series, which compiles to much less code than
/// `f64::sin` and whose error is far below a pixel.
pub fn sine(turn: f64) -> f64 {
    // Drop the whole turns, which leaves an angle from -0.5 to 0.5.
    let part = turn - (turn + 0.5).floor();
    // Reflect the angle to within a quarter turn of 0, where the series is accurate.
    let part = part.min(0.5 - part).max(-0.5 - part);
    let angle = TAU * part;
    let square = angle * angle;
    // Horner's method. Each term is the previous one times the squared angle, divided by -2 · 3, -4 · 5 and so on.
    let series = [-110.0, -72.0, -42.0, -20.0, -6.0];
    angle
        * series
            .iter()
            .fold(1.0, |sum, step| 1.0 + sum * square / step)
}

/// Places a proposer or learner in evenly filled columns. The first column is at `x`, and each further one is offset by
/// up to `aside`.
fn in_column(index: usize, count: usize, x: f64, aside: f64) -> Place {
    let columns = count.div_ceil(MAX_IN_COLUMN);
    let rows = count.div_ceil(columns);
    let (column, row) = (index / rows, index % rows);
    // The last column may have fewer processes, but is also spread over the whole height.
    let here = rows.min(count - column * rows);
    let y = PLANE_HEIGHT * (row as f64 + 0.5) / here as f64;
    // Squeeze many columns together, so that they never reach the acceptors.
    let aside = aside * column as f64 * (3.0 / columns as f64).min(1.0);
    place(x + aside, y)
}

fn place(x: f64, y: f64) -> Place {
    Place {
        x: x.round().clamp(0.0, PLANE_WIDTH),
        y: y.round().clamp(0.0, PLANE_HEIGHT),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::simulation::Roles;

    fn specs(proposers: usize, acceptors: usize, learners: usize) -> Vec<ProcessSpec> {
        let roles = [
            (proposers, Roles::PROPOSER),
            (acceptors, Roles::ACCEPTOR),
            (learners, Roles::LEARNER),
        ];
        let all = roles.iter().flat_map(|&(count, roles)| vec![roles; count]);
        all.map(|roles| ProcessSpec {
            name: "".into(),
            roles,
        })
        .collect()
    }

    /// Returns whether the polygon through the points turns the same way at every corner.
    fn is_convex(points: &[Place]) -> bool {
        let count = points.len();
        (0..count).all(|at| {
            let [a, b, c] = [0, 1, 2].map(|ahead| points[(at + ahead) % count]);
            (b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x) > 0.0
        })
    }

    #[test]
    fn acceptors_are_the_corners_of_a_convex_figure_between_the_others() {
        for acceptors in 3..=25 {
            let places = tidy(&specs(2, acceptors, 2));
            let (left, rest) = places.split_at(2);
            let (middle, right) = rest.split_at(acceptors);
            assert!(is_convex(middle), "{middle:?}");
            let most = |x: &[Place]| x.iter().map(|place| place.x).fold(0.0, f64::max);
            let least = |x: &[Place]| x.iter().map(|place| place.x).fold(1e9, f64::min);
            assert!(most(left) + 90.0 < least(middle) && most(middle) + 90.0 < least(right));
        }
    }

    #[test]
    fn a_hundred_acceptors_do_not_overlap() {
        let places = tidy(&specs(1, 101, 1));
        for (index, one) in places.iter().enumerate() {
            for other in &places[..index] {
                let apart = (one.x - other.x).hypot(one.y - other.y);
                assert!(apart > 45.0, "{one:?} {other:?}");
            }
        }
    }

    #[test]
    fn every_second_row_is_shifted_to_the_right() {
        let places = [0, 10, 20].map(|first| in_rows(first, 100).x);
        assert_eq!(places, [206.0, 237.0, 206.0]);
    }

    #[test]
    fn up_to_25_processes_keep_their_distance() {
        for (p, a, l) in [
            (1, 3, 1),
            (2, 5, 2),
            (0, 7, 0),
            (5, 15, 5),
            (1, 1, 1),
            (3, 0, 0),
            (9, 7, 9),
        ] {
            let places = tidy(&specs(p, a, l));
            for (index, one) in places.iter().enumerate() {
                for other in &places[..index] {
                    let apart = (one.x - other.x).hypot(one.y - other.y);
                    assert!(apart > 55.0, "{p} {a} {l}: {one:?} {other:?}");
                }
            }
        }
    }

    #[test]
    fn any_number_of_processes_has_places_on_the_plane() {
        for places in [
            tidy(&specs(1_000, 0, 0)),
            tidy(&specs(300, 400, 300)),
            tidy(&[]),
        ] {
            let inside = |place: &Place| {
                (0.0..=PLANE_WIDTH).contains(&place.x) && (0.0..=PLANE_HEIGHT).contains(&place.y)
            };
            assert!(places.iter().all(inside));
        }
    }

    #[test]
    fn the_series_is_the_sine() {
        for part in -200..=200 {
            let turn = f64::from(part) / 64.0;
            let exact = (turn * TAU).sin();
            assert!((sine(turn) - exact).abs() < 1e-6, "{turn}: {}", sine(turn));
        }
    }

    fn points(processes: &[ProcessSpec]) -> Vec<(f64, f64)> {
        let places = tidy(processes).into_iter();
        places.map(|place| (place.x, place.y)).collect()
    }

    #[test]
    fn up_to_five_acceptors_form_an_arc_and_more_a_ring() {
        assert_eq!(
            points(&specs(1, 3, 1)),
            [
                (90.0, 300.0),
                (515.0, 101.0),
                (610.0, 300.0),
                (515.0, 499.0),
                (910.0, 300.0)
            ]
        );
        let bow = points(&specs(1, 5, 0));
        assert!(bow[1..].iter().all(|(x, _)| *x > 450.0), "{bow:?}");
        assert_eq!((bow[3], bow[1].0), ((610.0, 300.0), bow[5].0));
        for alone_or_many in [specs(0, 4, 0), specs(1, 8, 0)] {
            let ring = points(&alone_or_many);
            let ring = &ring[ring.len() / 5..];
            let [top, bottom] = [0, ring.len() / 2].map(|at| ring[at]);
            assert_eq!([top, bottom], [(500.0, 70.0), (500.0, 530.0)]);
        }
    }

    #[test]
    fn a_column_has_ten_at_most_and_the_next_is_closer_to_the_middle() {
        let few = points(&specs(3, 1, 0));
        assert_eq!(few[..3], [(90.0, 100.0), (90.0, 300.0), (90.0, 500.0)]);
        let two = points(&specs(0, 1, 15));
        assert_eq!(two[1], (910.0, 38.0));
        assert_eq!(two[8], (910.0, 563.0));
        assert_eq!(two[9], (855.0, 43.0), "seven in the second");
        assert_eq!(two[15], (855.0, 557.0));
        let five = points(&specs(50, 1, 0));
        let columns = [0, 10, 20, 30, 40].map(|at| five[at].0);
        assert_eq!(columns, [90.0, 123.0, 156.0, 189.0, 222.0]);
    }
}
