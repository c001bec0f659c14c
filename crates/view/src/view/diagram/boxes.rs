//! Rotated rectangles around the labels of the space-time diagram, and tests for their intersection.

use crate::view::geometry::{Point, Way};

/// A rotated rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct OrientedBox {
    pub center: Point,
    /// The direction of its text, as a unit vector.
    pub along: Point,
    /// Half its width and half its height.
    pub half: (f64, f64),
}

fn dot(a: Point, b: Point) -> f64 {
    a.x * b.x + a.y * b.y
}

pub fn difference(a: Point, b: Point) -> Point {
    Point {
        x: a.x - b.x,
        y: a.y - b.y,
    }
}

impl OrientedBox {
    /// Returns a box that is not rotated.
    pub fn level(center: Point, half: (f64, f64)) -> Self {
        let along = Point { x: 1.0, y: 0.0 };
        Self {
            center,
            along,
            half,
        }
    }

    /// Returns the unit vector at a right angle to the text.
    pub fn across(&self) -> Point {
        Point {
            x: -self.along.y,
            y: self.along.x,
        }
    }

    /// Returns how far the box extends from its center along a unit vector.
    fn reach(&self, direction: Point) -> f64 {
        dot(self.along, direction).abs() * self.half.0
            + dot(self.across(), direction).abs() * self.half.1
    }

    /// Returns half the width and half the height of its bounding box.
    pub fn extent(&self) -> [f64; 2] {
        [(1.0, 0.0), (0.0, 1.0)].map(|(x, y)| self.reach(Point { x, y }))
    }

    /// Returns whether two boxes overlap, by the separating axis theorem.
    pub fn overlaps(&self, other: &Self) -> bool {
        let offset = difference(other.center, self.center);
        let axes = [self.along, self.across(), other.along, other.across()];
        axes.into_iter()
            .all(|axis| dot(offset, axis).abs() < self.reach(axis) + other.reach(axis))
    }

    /// Returns whether a line segment passes through the box, by clipping the segment to both pairs of sides.
    pub fn is_crossed(&self, line: &Way) -> bool {
        let (start, run) = (
            difference(line.start, self.center),
            difference(line.end, line.start),
        );
        // These are the fractions of the segment between which it is inside the box.
        let (mut first, mut last) = (0.0_f64, 1.0_f64);
        for (axis, half) in [(self.along, self.half.0), (self.across(), self.half.1)] {
            let (start, run) = (dot(start, axis), dot(run, axis));
            if run.abs() >= 1e-9 {
                let (one, other) = ((-half - start) / run, (half - start) / run);
                first = first.max(one.min(other));
                last = last.min(one.max(other));
            } else if start.abs() >= half {
                return false;
            }
        }
        first < last
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn level(x: f64, y: f64) -> OrientedBox {
        OrientedBox::level(Point { x, y }, (10.0, 5.0))
    }

    fn rotated(x: f64, y: f64) -> OrientedBox {
        OrientedBox {
            center: Point { x, y },
            along: Point { x: 0.6, y: 0.8 },
            half: (20.0, 3.0),
        }
    }

    #[test]
    fn boxes_overlap_only_if_they_share_a_point() {
        let others = [level(19.0, 9.0), level(21.0, 0.0), level(0.0, 11.0)];
        assert_eq!(
            others.map(|it| it.overlaps(&level(0.0, 0.0))),
            [true, false, false]
        );
        let others = [rotated(6.0, 8.0), rotated(8.0, -6.0)];
        assert_eq!(
            others.map(|it| it.overlaps(&rotated(0.0, 0.0))),
            [true, false]
        );
        let [wide, high] = rotated(0.0, 0.0).extent();
        assert!((wide - 14.4).abs() < 1e-9 && (high - 17.8).abs() < 1e-9);
    }

    #[test]
    fn a_segment_crosses_a_box_only_if_it_passes_through() {
        let crosses = |it: OrientedBox, ends: [(f64, f64); 2]| {
            let [start, end] = ends.map(|(x, y)| Point { x, y });
            it.is_crossed(&Way { start, end })
        };
        assert!(crosses(level(0.0, 0.0), [(-20.0, 0.0), (20.0, 0.0)]));
        assert!(!crosses(level(0.0, 0.0), [(-20.0, 6.0), (20.0, 6.0)]));
        assert!(!crosses(level(0.0, 0.0), [(-20.0, 0.0), (-11.0, 0.0)]));
        assert!(crosses(rotated(0.0, 0.0), [(6.0, -9.0), (6.0, 9.0)]));
        assert!(!crosses(rotated(0.0, 0.0), [(9.0, -9.0), (9.0, 0.0)]));
    }
}
