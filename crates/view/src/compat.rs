//! Deprecated public items that the web page no longer uses. `docs/upgrading.md` lists their replacements.
//!
//! The *stage* is the picture of a cluster, and a *card* is a box on it that lists a process's state.

use crate::base::{ProcessId, Quorums, hundredths};
use crate::export::lamport::State;
use crate::protocol::{Any, AnyMessage, Mutations};
use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::{Cluster, Envelope, Event, Names, Process, ProcessSpec};
use crate::view::area::Area;
use crate::view::cards::Cards;
use crate::view::description::{Described as _, Moment, Placement};
use crate::view::diagram::strip::{BUDGET, Labels, is_in, place_labels, segment};
use crate::view::diagram::{OrientedBox, Space, Stroke};
use crate::view::face::card::{card, diamond};
use crate::view::face::parts::Face;
use crate::view::face::round::server_or_client;
use crate::view::flights::layout::{Flight, lay_out};
use crate::view::frame::{Frame, LEAST_AREA, PLANE};
use crate::view::geometry::{Point, Shape, length};
use crate::view::protocols::{multi, single};
use crate::view::server::Status;
use crate::view::time_scale::TimeScale;

/// Lays out the card of a process. `planned` is the value that the scenario's script will tell it to propose.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn face(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    planned: Option<&str>,
) -> Face {
    card(
        cards,
        Default::default(),
        spec,
        &single::node(names, quorums, spec.roles, process, planned),
    )
}

/// Lays out the diamond of a learner and the caption below it, which may extend `reach` pixels to either side.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn below(
    cards: &Cards,
    names: &Names,
    quorums: &Quorums,
    spec: &ProcessSpec,
    process: &Process,
    reach: f64,
) -> Face {
    diamond(
        cards,
        spec,
        &single::node(names, quorums, spec.roles, process, None),
        reach,
    )
}

/// Lays out the first `most` messages in flight, avoiding the `written` areas, which have text. `figures` has each
/// process's center and outline, and `still` says whether playback is paused.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn flights(
    names: &Names,
    cluster: &Cluster,
    most: usize,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
    still: bool,
) -> Vec<Flight> {
    let moment = Moment {
        setup: names.setup(),
        cluster,
        names: *names,
        viewer: None,
        key_ballot: None,
        left_behind: Vec::new(),
        shows_only_cited: false,
        starts_at_sender: false,
        labeled: Vec::new(),
        extra_rows: Default::default(),
    };
    let placement = Placement {
        frame,
        figures,
        subject: &[],
    };
    let mut envelopes = cluster.by_number(most).into_iter();
    let all = lay_out(&moment, most, placement, written, &[], still).into_iter();
    all.filter_map(|flight| {
        Some(Flight {
            envelope: envelopes.find(|its| its.id == flight.envelope.id)?.clone(),
            way: flight.way,
            label: flight.label,
            labelled: flight.labelled,
            half: flight.half,
            pose: flight.pose,
        })
    })
    .collect()
}

/// Returns whether a message is drawn small, with a label only while the user points at it.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn is_quiet(envelope: &Envelope) -> bool {
    matches!(&envelope.message, AnyMessage::Multi(it) if multi::is_quiet(it, envelope.to))
}

/// A label along a message's line in the space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The middle of the label's baseline, in pixels.
    pub at: Point,
    /// The rotation, in degrees.
    pub turn: f64,
    /// The label's text.
    pub text: String,
    /// The message that it labels.
    pub stroke: Stroke,
}

/// Returns the brief label of a message.
#[deprecated(note = "`export::space_time_diagram` draws the whole diagram")]
pub fn brief(names: &Names, message: &AnyMessage) -> String {
    Any::label(names, message, true).to_string()
}

/// Places as many message labels as fit without covering each other or the `taken` points. Of several messages with the
/// same content from or to one process, only one gets a label.
#[deprecated(note = "`export::space_time_diagram` draws the whole diagram")]
pub fn lines<'a>(
    strokes: impl Iterator<Item = &'a Stroke>,
    scale: &TimeScale,
    words: impl Fn(&Stroke) -> String,
    taken: Vec<Point>,
) -> Vec<Line> {
    let strokes = Vec::from_iter(strokes.filter(|it| is_in(it, scale)));
    let lines = strokes.iter().map(|it| segment(it, scale)).collect();
    let mut space = Space::new(scale, f64::MAX, lines, Labels::All(1), BUDGET);
    for at in taken {
        space.take(OrientedBox::level(at, (6.5, 6.5)));
    }
    let texts = |stroke: &Stroke| Vec::from_iter(Some(words(stroke)).filter(|it| !it.is_empty()));
    // A label's baseline lies 4 pixels from the center of its box, across the message's line.
    let line = |(stroke, place, text): (&Stroke, OrientedBox, String)| Line {
        at: Point {
            x: place.center.x + 4.0 * place.across().x,
            y: place.center.y + 4.0 * place.across().y,
        },
        turn: place.along.y.atan2(place.along.x).to_degrees(),
        text,
        stroke: stroke.clone(),
    };
    let placed = place_labels(&strokes, scale, &texts, &|_| false, &mut space, false);
    placed.into_iter().map(line).collect()
}

impl Status {
    /// Lays out the name inside an outline of this shape, and as much of the status below it as fits.
    #[deprecated(note = "`export::Film` draws the whole stage")]
    pub fn face(&self, names: &Names, name: &str, shape: Shape) -> Face {
        server_or_client(&multi::of_status(names, self), name, shape)
    }
}

#[doc(hidden)]
impl State {
    #[deprecated(note = "use `apply`")]
    pub fn follow(&mut self, events: &[Event], rules: Mutations) -> bool {
        self.apply(events, rules)
    }
}

#[doc(hidden)]
impl Frame {
    #[deprecated(note = "use `of`")]
    pub fn fitted(mut self, places: &[Place]) -> Self {
        let span = |of: fn(&Place) -> f64, whole: f64| {
            let low = places.iter().map(of).fold(whole, f64::min);
            let high = places.iter().map(of).fold(0.0, f64::max);
            let padding = (whole * LEAST_AREA - (high - low)).max(0.0) / 2.0;
            (low - padding, high + padding)
        };
        let (left, right) = span(|place| place.x, PLANE_WIDTH);
        let (top, bottom) = span(|place| place.y, PLANE_HEIGHT);
        self.area = (
            Place { x: left, y: top },
            Place {
                x: right,
                y: bottom,
            },
        );
        self
    }

    #[deprecated(note = "use `area`")]
    pub fn is_fitted(&self) -> bool {
        self.area != PLANE
    }
}

/// Splits a quorum into groups that can each be outlined without enclosing another process: one for each member.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn islands(members: &[ProcessId], figures: &[(Point, Shape)]) -> Vec<Vec<(Point, Shape)>> {
    let alone = |id: &ProcessId| vec![figures[usize::from(id.0)]];
    members.iter().map(alone).collect()
}

/// Returns the SVG path data of the points' convex hull, expanded by `room` pixels and with round corners.
#[deprecated(note = "`export::Film` draws the whole stage")]
pub fn hull_path(points: &[Point], room: f64) -> String {
    let hull = convex_hull(points);
    let (Some(&first), true) = (hull.first(), room > 0.0) else {
        return String::new();
    };
    let radius = hundredths(room);
    // A single point becomes a circle. That takes two arcs, because SVG does not draw an arc that ends where it begins.
    if hull.len() == 1 {
        let (x, y) = (first.x, first.y);
        return format!(
            "M{} {}a{radius} {radius} 0 1 1 {} 0a{radius} {radius} 0 1 1 {} 0Z",
            hundredths(x - room),
            hundredths(y),
            hundredths(2.0 * room),
            hundredths(-2.0 * room)
        );
    }
    let mut path = String::new();
    for (index, &from) in hull.iter().enumerate() {
        let to = hull[(index + 1) % hull.len()];
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let long = length(dx, dy).max(1e-9);
        // The hull runs clockwise on the screen, so this normal points outward.
        let (nx, ny) = (dy / long * room, -dx / long * room);
        let command = if index == 0 {
            "M".to_string()
        } else {
            format!("A{radius} {radius} 0 0 1 ")
        };
        path += &format!(
            "{command}{} {}L{} {}",
            hundredths(from.x + nx),
            hundredths(from.y + ny),
            hundredths(to.x + nx),
            hundredths(to.y + ny)
        );
        // The path began just after the first corner, so the arc around that corner closes it.
        if index + 1 == hull.len() {
            let next = hull[1 % hull.len()];
            let (dx, dy) = (next.x - first.x, next.y - first.y);
            let long = length(dx, dy).max(1e-9);
            path += &format!(
                "A{radius} {radius} 0 0 1 {} {}Z",
                hundredths(first.x + dy / long * room),
                hundredths(first.y - dx / long * room)
            );
        }
    }
    path
}

/// Returns the convex hull, clockwise on a screen whose y grows downward (Andrew's monotone chain).
fn convex_hull(points: &[Point]) -> Vec<Point> {
    let mut sorted = points.to_vec();
    // Adding 0 turns -0 into 0, which `total_cmp` would tell apart.
    sorted.sort_unstable_by(|a, b| {
        (a.x + 0.0)
            .total_cmp(&(b.x + 0.0))
            .then(a.y.total_cmp(&b.y))
    });
    sorted.dedup();
    if sorted.len() < 3 {
        return sorted;
    }
    let cross =
        |o: Point, a: Point, b: Point| (a.x - o.x) * (b.y - o.y) - (a.y - o.y) * (b.x - o.x);
    let mut hull: Vec<Point> = Vec::new();
    let mut chain = |points: &mut dyn Iterator<Item = Point>| {
        let base = hull.len();
        for point in points {
            // Collinear points are removed too.
            while hull.len() >= base + 2
                && cross(hull[hull.len() - 2], hull[hull.len() - 1], point) <= 0.0
            {
                hull.pop();
            }
            hull.push(point);
        }
        // The last point of each chain is the first point of the other.
        hull.pop();
    };
    chain(&mut sorted.iter().copied());
    chain(&mut sorted.iter().rev().copied());
    hull
}

#[cfg(test)]
#[allow(deprecated)]
mod tests {
    use super::*;

    #[test]
    fn hull_excludes_interior_points() {
        let at = |x, y| Point { x, y };
        let hull = convex_hull(&[
            at(0.0, 0.0),
            at(10.0, 0.0),
            at(10.0, 10.0),
            at(0.0, 10.0),
            at(5.0, 5.0),
        ]);
        assert_eq!(hull.len(), 4);
        assert!(!hull.contains(&at(5.0, 5.0)));
        for count in 0..4 {
            let points: Vec<Point> = (0..count).map(|n| at(f64::from(n) * 9.0, 0.0)).collect();
            let path = hull_path(&points, 8.0);
            assert_eq!(path.is_empty(), count == 0);
            assert!(!path.contains("NaN"), "{path}");
        }
    }
}
