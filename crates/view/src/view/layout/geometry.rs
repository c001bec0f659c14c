//! Basic geometry of the *stage*, the picture of a cluster, in CSS pixels: points, the outlines of processes and the
//! paths of messages.

use std::fmt;

use crate::base::hundredths;
use crate::simulation::Envelope;

#[allow(deprecated)]
pub use crate::compat::hull_path;

/// A point on the stage.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Point {
    /// The distance from the left edge, in pixels.
    pub x: f64,
    /// The distance from the top edge, in pixels.
    pub y: f64,
}

/// Formats the point as in SVG path data: `12.5 40`.
impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", hundredths(self.x), hundredths(self.y))
    }
}

/// Clamps a number to the range from `low` to `high`. Unlike `f64::clamp`, it does not panic if `low > high`. The code
/// that formats that panic's message would add 20 KB to the web page.
pub fn within(number: f64, low: f64, high: f64) -> f64 {
    number.min(high).max(low)
}

/// Formats a length for an SVG attribute, rounded to hundredths.
pub fn px(length: f64) -> String {
    hundredths(length).to_string()
}

/// The outline of a process.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shape {
    /// An acceptor: a circle of this radius.
    Circle(f64),
    /// A proposer, or a process with several roles: a box of this half width and half height.
    Box(f64, f64),
    /// A learner: a square rotated by 45°, with this half diagonal.
    Diamond(f64),
}

impl Shape {
    /// Returns half of the height.
    pub fn half_height(&self) -> f64 {
        match *self {
            Shape::Circle(r) | Shape::Diamond(r) => r,
            Shape::Box(_, half) => half,
        }
    }

    /// Returns half of the width.
    pub fn half_width(&self) -> f64 {
        match *self {
            Shape::Circle(half) | Shape::Diamond(half) | Shape::Box(half, _) => half,
        }
    }

    /// Returns the distance from the center to the outline along the unit vector `(dx, dy)`.
    pub(crate) fn reach(&self, dx: f64, dy: f64) -> f64 {
        match *self {
            Shape::Circle(radius) => radius,
            Shape::Box(w, h) => (w / dx.abs().max(1e-9)).min(h / dy.abs().max(1e-9)),
            Shape::Diamond(half) => half / (dx.abs() + dy.abs()).max(1e-9),
        }
    }
}

/// Returns the square part of a box that is nearest to a point. A link that aims there passes the neighbors of a wide
/// card, where one that aims at its center would cross them.
fn facing_end((at, shape): (Point, Shape), toward: Point) -> (Point, Shape) {
    let Shape::Box(w, h) = shape else {
        return (at, shape);
    };
    let half = w.min(h);
    let nearest =
        |own: f64, other: f64, slack: f64| own + within((other - own) / 2.0, -slack, slack);
    (
        Point {
            x: nearest(at.x, toward.x, w - half),
            y: nearest(at.y, toward.y, h - half),
        },
        Shape::Box(half, half),
    )
}

/// A line segment, such as the path of a message between the outlines of two processes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    /// The start point.
    pub start: Point,
    /// The end point.
    pub end: Point,
}

impl Way {
    /// Returns the segment between two processes, which stops `gap` pixels short of each outline.
    pub fn between(from: (Point, Shape), to: (Point, Shape), gap: f64) -> Way {
        let (from, to) = (facing_end(from, to.0), facing_end(to, from.0));
        let (dx, dy) = (to.0.x - from.0.x, to.0.y - from.0.y);
        let length = length(dx, dy).max(1e-9);
        let (ux, uy) = (dx / length, dy / length);
        let first = from.1.reach(ux, uy) + gap;
        let last = length - to.1.reach(ux, uy) - gap;
        // If the shapes touch, the segment collapses to the point between them.
        let (first, last) = if first > last {
            (length / 2.0, length / 2.0)
        } else {
            (first, last)
        };
        let at = |distance: f64| Point {
            x: from.0.x + ux * distance,
            y: from.0.y + uy * distance,
        };
        Way {
            start: at(first),
            end: at(last),
        }
    }

    /// Returns the point of the segment that is nearest to another point.
    #[doc(hidden)]
    pub fn nearest_to(&self, point: Point) -> Point {
        self.at(self.share_nearest(point))
    }

    /// Returns the fraction of the segment at which it is nearest to a point.
    pub(crate) fn share_nearest(&self, point: Point) -> f64 {
        let (dx, dy) = (self.end.x - self.start.x, self.end.y - self.start.y);
        let along = (point.x - self.start.x) * dx + (point.y - self.start.y) * dy;
        within(along / (dx * dx + dy * dy).max(1e-9), 0.0, 1.0)
    }

    /// Returns the point at this fraction of the segment.
    pub fn at(&self, share: f64) -> Point {
        Point {
            x: self.start.x + (self.end.x - self.start.x) * share,
            y: self.start.y + (self.end.y - self.start.y) * share,
        }
    }
}

/// Returns the fraction of its path that a message has traveled at a time, from 0 to 1.
pub fn share(envelope: &Envelope, time: f64) -> f64 {
    share_of(envelope, time)
}

/// Like [`share`], for any protocol's message.
pub(crate) fn share_of<M>(envelope: &Envelope<M>, time: f64) -> f64 {
    // `moved` is the progress up to the time `since`, in parts per million.
    let moved = f64::from(envelope.moved) / 1e6;
    // A held message does not move.
    if envelope.held {
        return moved;
    }
    let (since, arrives) = (envelope.since.0 as f64, envelope.arrives.0 as f64);
    if arrives <= since {
        return 1.0;
    }
    // A message that was held or delayed continues from where it was.
    let passed = within((time - since) / (arrives - since), 0.0, 1.0);
    moved + (1.0 - moved) * passed
}

/// Returns the length of a vector. The plain formula is accurate enough for pixels.
pub fn length(dx: f64, dy: f64) -> f64 {
    (dx * dx + dy * dy).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Ballot, ProcessId, Round};
    use crate::protocol::single::Message;
    use crate::simulation::{MessageId, Millis};

    #[test]
    fn a_message_travels_from_outline_to_outline() {
        let at = |x, y| Point { x, y };
        let way = Way::between(
            (at(0.0, 0.0), Shape::Circle(30.0)),
            (at(100.0, 0.0), Shape::Box(20.0, 10.0)),
            0.0,
        );
        assert_eq!((way.start, way.end), (at(30.0, 0.0), at(80.0, 0.0)));
        assert_eq!(way.at(0.5), at(55.0, 0.0));
        let touching = Way::between(
            (at(0.0, 0.0), Shape::Circle(30.0)),
            (at(10.0, 0.0), Shape::Diamond(30.0)),
            0.0,
        );
        assert_eq!(touching.start, touching.end);
        assert!(touching.start.x.is_finite());
    }

    #[test]
    fn the_position_is_a_function_of_time() {
        let envelope = |sent, arrives| Envelope {
            id: MessageId(0),
            from: ProcessId(0),
            to: ProcessId(1),
            nth: 1,
            message: Message::Prepare {
                ballot: Ballot {
                    round: Round(1),
                    proposer: ProcessId(0),
                },
            }
            .into(),
            sent: Millis(sent),
            arrives: Millis(arrives),
            since: Millis(sent),
            moved: 0,
            held: false,
            copy: false,
        };
        assert_eq!(share(&envelope(10, 60), 0.0), 0.0);
        assert_eq!(share(&envelope(10, 60), 35.0), 0.5);
        assert_eq!(share(&envelope(10, 60), 99.0), 1.0);
        assert_eq!(share(&envelope(10, 10), 10.0), 1.0, "no division by zero");
    }
}
