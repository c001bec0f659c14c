//! Tests of mapping a scenario's positions (the *plane*) to the picture of the cluster (the *stage*), of zooming, and
//! of the size of processes. A *card* is a box that lists a process's state, and a *crowd* is a cluster too large
//! for cards.

use super::*;
use crate::scenario::tidy;

const FRAME: Frame = Frame::new(1068.0, 620.0);

/// Returns the default positions of this many acceptors.
fn crowd(count: usize) -> Vec<Place> {
    tidy(&acceptors(count))
}

fn close(one: Point, other: Point) -> bool {
    (one.x - other.x).abs() < 1e-6 && (one.y - other.y).abs() < 1e-6
}

#[test]
fn place_is_the_inverse_of_point_in_every_view() {
    let view = View::default().zoomed(2.5, Point { x: 0.2, y: 0.9 });
    for frame in [
        FRAME,
        Frame::new(390.0, 420.0),
        FRAME.showing(view, &crowd(101)),
        FRAME.of(&acceptors(5), &crowd(5)),
    ] {
        let place = Place { x: 420.0, y: 90.0 };
        let back = frame.place(frame.point(place));
        assert!((back.x - place.x).abs() < 1e-6 && (back.y - place.y).abs() < 1e-6);
    }
    let outside = FRAME.place(Point {
        x: -50.0,
        y: 9_999.0,
    });
    let corner = Place {
        x: 0.0,
        y: PLANE_HEIGHT,
    };
    assert_eq!(outside, corner);
}

#[test]
fn zooming_keeps_what_is_under_the_pointer() {
    let pointer = Point { x: 300.0, y: 200.0 };
    let place = FRAME.place(pointer);
    let view = View::default().zoomed(3.0, FRAME.parts(pointer));
    let closer = FRAME.showing(view, &crowd(5));
    assert!(close(closer.point(place), pointer));
    let further = FRAME.showing(view.zoomed(0.5, FRAME.parts(pointer)), &crowd(5));
    assert!(close(further.point(place), pointer));
    assert_eq!(view.zoomed(0.001, FRAME.parts(pointer)), View::default());
}

fn acceptors(count: usize) -> Vec<ProcessSpec> {
    let acceptor = ProcessSpec {
        name: "".into(),
        roles: Roles::ACCEPTOR,
    };
    vec![acceptor; count]
}

#[test]
fn stage_with_cards_spans_only_the_occupied_area() {
    let processes = acceptors(5);
    let frame = FRAME.of(&processes, &in_bow(&processes));
    let shape = frame.shape(Roles::ACCEPTOR);
    let places = in_bow(&processes).into_iter();
    let points: Vec<Point> = places.map(|place| frame.point(place)).collect();
    let least = |of: fn(&Point) -> f64| points.iter().map(of).fold(f64::MAX, f64::min);
    // The remaining margin is for the outline of a quorum.
    assert!(least(|at| at.x) - shape.half_width() < 20.0);
    assert!(least(|at| at.y) - shape.half_height() < 40.0);
    assert!(FRAME.of(&[], &[]).point(PLANE.1).x.is_finite());
}

#[test]
fn card_does_not_shrink_when_another_is_close() {
    let processes = acceptors(3);
    let mut places = tidy(&processes);
    let before = FRAME.of(&processes, &places).shape(Roles::ACCEPTOR);
    places[1] = places[0];
    let after = FRAME.of(&processes, &places).shape(Roles::ACCEPTOR);
    assert_eq!(before, after);
}

#[test]
fn a_view_never_leaves_the_plane() {
    let far = Point { x: 9.0, y: -9.0 };
    assert_eq!(View::default().panned(far), View::default());
    let corner = View::default()
        .zoomed(2.0, Point { x: 0.5, y: 0.5 })
        .panned(far);
    assert_eq!(corner.centre, Point { x: 0.25, y: 0.75 });
    assert_eq!(View::default().zoomed(1e9, far).scale, CLOSEST);
}

#[test]
fn shapes_shrink_in_a_crowd_and_grow_when_zoomed_in() {
    let many = FRAME.showing(View::default(), &crowd(103));
    assert_eq!(FRAME.showing(View::default(), &crowd(5)).size(), 1.0);
    assert!(many.size() < 0.5 && !many.has_captions());
    let closer = View::default().zoomed(3.0, Point { x: 0.5, y: 0.5 });
    assert!(FRAME.showing(closer, &crowd(103)).has_captions());
}

#[test]
fn processes_that_stand_close_are_smaller_but_not_tiny() {
    let at = |x, y| Place { x, y };
    let beside = FRAME.showing(View::default(), &[at(500.0, 300.0), at(560.0, 300.0)]);
    assert!(
        beside.size() < 0.8 && beside.size() > 0.5,
        "{}",
        beside.size()
    );
    let same = FRAME.showing(View::default(), &[at(500.0, 300.0), at(500.0, 300.0)]);
    assert_eq!(same.size(), MIN_SIZE);
    let apart = FRAME.showing(View::default(), &[at(100.0, 300.0), at(900.0, 300.0)]);
    assert_eq!(apart.size(), 1.0);
}
