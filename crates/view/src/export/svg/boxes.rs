//! Where there is room: turned boxes of text, lines, and whether they meet.

/// A point, or a way from one to another, in pixels.
pub type Point = (f64, f64);

/// A box around a text that may be turned.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Turned {
    pub middle: Point,
    /// The way in which its text runs, one pixel long.
    pub along: Point,
    /// Half its width and half its height.
    pub half: Point,
}

/// A line from a point to another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub from: Point,
    pub to: Point,
}

fn dot(a: Point, b: Point) -> f64 {
    a.0 * b.0 + a.1 * b.1
}

fn less(a: Point, b: Point) -> Point {
    (a.0 - b.0, a.1 - b.1)
}

impl Turned {
    /// An upright one.
    pub fn level(middle: Point, half: Point) -> Self {
        Self {
            middle,
            along: (1.0, 0.0),
            half,
        }
    }

    fn across(&self) -> Point {
        (-self.along.1, self.along.0)
    }

    /// How far it reaches from its middle in this direction, which is one pixel long.
    fn reach(&self, direction: Point) -> f64 {
        dot(self.along, direction).abs() * self.half.0
            + dot(self.across(), direction).abs() * self.half.1
    }

    /// How far it reaches to the right and left, and up and down.
    pub fn extent(&self) -> Point {
        (self.reach((1.0, 0.0)), self.reach((0.0, 1.0)))
    }

    /// Whether two of them share a place: they do not if a line passes between them, and then one
    /// along a side does.
    pub fn meets(&self, other: &Turned) -> bool {
        let way = less(other.middle, self.middle);
        // Two boxes are apart if a line fits between them, and such a line is along a side of one of
        // them.
        let sides = [self.along, self.across(), other.along, other.across()];
        sides
            .into_iter()
            .all(|side| dot(way, side).abs() < self.reach(side) + other.reach(side))
    }

    /// Whether a line goes through it.
    pub fn is_crossed(&self, line: &Line) -> bool {
        let seen = |point| {
            let way = less(point, self.middle);
            (dot(way, self.along), dot(way, self.across()))
        };
        let (from, to) = (seen(line.from), seen(line.to));
        let way = less(to, from);
        // The part of the line that is between both pairs of sides; the line crosses the box if
        // anything is left.
        let (mut first, mut last) = (0.0_f64, 1.0_f64);
        for (start, way, half) in [(from.0, way.0, self.half.0), (from.1, way.1, self.half.1)] {
            // It runs along these two sides: between them all the way, or never.
            if way.abs() < 1e-9 {
                if start.abs() >= half {
                    return false;
                }
                continue;
            }
            let (one, other) = ((-half - start) / way, (half - start) / way);
            first = first.max(one.min(other));
            last = last.min(one.max(other));
        }
        first < last
    }
}

impl Line {
    pub fn length(&self) -> f64 {
        let (x, y) = less(self.to, self.from);
        (x * x + y * y).sqrt()
    }

    /// Its direction, one pixel long; of a point to the right.
    pub fn direction(&self) -> Point {
        let (x, y) = less(self.to, self.from);
        let length = self.length();
        match length > 0.0 {
            true => (x / length, y / length),
            false => (1.0, 0.0),
        }
    }

    /// The point after this share of it.
    pub fn at(&self, share: f64) -> Point {
        let way = less(self.to, self.from);
        (self.from.0 + share * way.0, self.from.1 + share * way.1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn boxes_meet_where_they_share_a_place() {
        let one = Turned::level((0.0, 0.0), (10.0, 5.0));
        let at = |x, y| Turned::level((x, y), (10.0, 5.0));
        assert!(one.meets(&at(19.0, 9.0)));
        assert!(!one.meets(&at(21.0, 0.0)) && !one.meets(&at(0.0, 11.0)));
        // Their extents overlap, they do not.
        let along = (0.6, 0.8);
        let turned = |x, y| Turned {
            middle: (x, y),
            along,
            half: (20.0, 3.0),
        };
        assert!(turned(0.0, 0.0).meets(&turned(6.0, 8.0)));
        assert!(!turned(0.0, 0.0).meets(&turned(8.0, -6.0)));
        let (wide, high) = turned(0.0, 0.0).extent();
        assert!((wide - 14.4).abs() < 1e-9 && (high - 17.8).abs() < 1e-9);
    }

    #[test]
    fn a_line_crosses_a_box_that_it_goes_through() {
        let level = Turned::level((0.0, 0.0), (10.0, 5.0));
        let line = |from, to| Line { from, to };
        assert!(level.is_crossed(&line((-20.0, 0.0), (20.0, 0.0))));
        assert!(level.is_crossed(&line((0.0, -9.0), (0.0, 9.0))));
        assert!(!level.is_crossed(&line((-20.0, 6.0), (20.0, 6.0))));
        assert!(
            !level.is_crossed(&line((-20.0, 0.0), (-11.0, 0.0))),
            "it ends before"
        );
        let turned = Turned {
            along: (0.6, 0.8),
            ..level
        };
        assert!(turned.is_crossed(&line((6.0, -9.0), (6.0, 9.0))));
        assert!(!turned.is_crossed(&line((9.0, -9.0), (9.0, 0.0))));
    }

    #[test]
    fn a_line_has_a_length_a_direction_and_points() {
        let line = Line {
            from: (1.0, 1.0),
            to: (4.0, 5.0),
        };
        assert_eq!(
            (line.length(), line.direction(), line.at(0.5)),
            (5.0, (0.6, 0.8), (2.5, 3.0))
        );
        let point = Line {
            from: (1.0, 1.0),
            to: (1.0, 1.0),
        };
        assert_eq!(point.direction(), (1.0, 0.0));
    }
}
