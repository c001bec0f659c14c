//! Finds a free position for a process that the user adds to the picture of the cluster (the *stage*), or drags onto
//! another process.

use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::Roles;

use crate::view::area::Area;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, length};

/// Returns a position for a new process with these roles: on the left for a proposer, in the middle for an acceptor, on
/// the right for a learner, and as clear of the `taken` positions as possible.
pub fn free_place(frame: Frame, roles: Roles, taken: &[Place]) -> Place {
    const AMPLE_DISTANCE: f64 = 150.0;
    // Processes whose centers are closer than this many pixels touch.
    let room = if frame.compact() { 104.0 } else { 110.0 };
    let wanted = PLANE_WIDTH
        * match roles {
            Roles::LEARNER => 0.91,
            _ if roles.acceptor => 0.5,
            _ => 0.09,
        };
    let grid = (0..=12).flat_map(|column| (0..=8).map(move |row| (column, row)));
    let places = grid.map(|(column, row)| Place {
        x: PLANE_WIDTH * (0.04 + 0.92 * f64::from(column) / 12.0),
        y: PLANE_HEIGHT * (0.02 + 0.96 * f64::from(row) / 8.0),
    });
    let score = |place: Place| {
        let here = frame.point(place);
        let distance = |&other: &Place| {
            let there = frame.point(other);
            // Cards, the boxes that list a process's state, are about twice as wide as they are high, so horizontal
            // distance counts half.
            let across = if frame.cards().is_some() { 0.5 } else { 1.0 };
            length((here.x - there.x) * across, here.y - there.y)
        };
        // With no other process, the distance is the maximum, so every position is far enough.
        let nearest = taken.iter().map(distance).fold(f64::MAX, f64::min);
        let home = frame.point(Place { x: wanted, ..place });
        let aside = length(here.x - home.x, here.y - home.y);
        // Touching another process is worse than leaving the role's column. Distance beyond `AMPLE_DISTANCE` pixels
        // earns nothing.
        nearest.min(AMPLE_DISTANCE) - 0.3 * aside - 4.0 * (room - nearest).max(0.0)
    };
    places
        .max_by(|&a, &b| score(a).total_cmp(&score(b)))
        .expect("the grid has places")
}

/// Returns the position of a process that is dropped at this point: the point itself, or a nearby free position if the
/// process would cover another.
pub fn landing(frame: Frame, (at, shape): (Point, Shape), others: &[(Point, Shape)]) -> Place {
    const STEP: f64 = 12.0;
    // In a crowd, a process that only overlaps another stays, instead of jumping far away.
    const MAX_STEPS_FOR_OVERLAP: u32 = 10;
    const DIRECTIONS: [(f64, f64); 8] = [
        (0.0, 1.0),
        (0.0, -1.0),
        (1.0, 0.0),
        (-1.0, 0.0),
        (1.0, 1.0),
        (-1.0, 1.0),
        (1.0, -1.0),
        (-1.0, -1.0),
    ];
    let is_clear = |area: Area| {
        others
            .iter()
            .all(|&other| area.covers(&Area::around(other)) == 0.0)
    };
    let is_center_clear = is_clear(Area { at, w: 0.5, h: 0.5 });
    let steps = if is_center_clear {
        MAX_STEPS_FOR_OVERLAP
    } else {
        40
    };
    if !is_clear(Area::around((frame.kept_inside(at, shape), shape))) {
        for step in 1..steps {
            let far = STEP * f64::from(step);
            for (dx, dy) in DIRECTIONS {
                let place = frame.place(Point {
                    x: at.x + dx * far,
                    y: at.y + dy * far,
                });
                let shown = frame.kept_inside(frame.point(place), shape);
                if is_clear(Area::around((shown, shape)).grown(4.0)) {
                    return place;
                }
            }
        }
    }
    frame.place(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FRAME: Frame = Frame::new(1068.0, 620.0);

    #[test]
    fn a_dropped_process_moves_only_if_it_would_cover_another() {
        let phone = Frame::new(390.0, 500.0);
        let shape = Shape::Box(60.0, 32.0);
        let other = (Point { x: 195.0, y: 90.0 }, shape);
        let beside = Point { x: 300.0, y: 95.0 };
        let landed = phone.point(landing(phone, (beside, shape), &[other]));
        let area = Area::around((phone.kept_inside(landed, shape), shape));
        assert_eq!(area.covers(&Area::around(other)), 0.0);
        let below = Point { x: 200.0, y: 160.0 };
        assert_eq!(landing(phone, (below, shape), &[other]), phone.place(below));
    }

    #[test]
    fn places_for_new_processes_do_not_cover_old_ones() {
        let phone = Frame::new(390.0, 430.0);
        let mut few: Vec<Place> = crate::scenario::built_in("hello").unwrap().places;
        for _ in 0..3 {
            let place = free_place(phone, Roles::ACCEPTOR, &few);
            let here = phone.point(place);
            for &other in &few {
                let there = phone.point(other);
                assert!(length(here.x - there.x, here.y - there.y) > 74.0);
            }
            few.push(place);
        }
        let mut taken = Vec::new();
        for number in 0..20 {
            let roles = [Roles::PROPOSER, Roles::ACCEPTOR, Roles::LEARNER][number % 3];
            let place = free_place(FRAME, roles, &taken);
            for other in &taken {
                let Place { x, y } = *other;
                assert!(
                    length(place.x - x, place.y - y) > 60.0,
                    "{taken:?} {place:?}"
                );
            }
            taken.push(place);
        }
    }
}
