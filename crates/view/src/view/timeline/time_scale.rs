//! Converts the times and lanes of the space-time diagram to pixels. A *lane* is the horizontal row of one process.

/// A linear mapping from times and lanes to pixels, and back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeScale {
    /// The x coordinate of the left edge, in pixels.
    pub left: f64,
    /// The x coordinate of the right edge, in pixels.
    pub right: f64,
    /// The time at the left edge, in milliseconds.
    pub start: f64,
    /// Pixels per millisecond.
    pub across: f64,
    /// The y coordinate of the top of the first lane, in pixels.
    pub top: f64,
    /// Pixels per lane.
    pub down: f64,
}

impl TimeScale {
    /// Returns the x coordinate of a time.
    pub fn x(&self, time: f64) -> f64 {
        self.left + (time - self.start) * self.across
    }

    /// Returns the y coordinate of a position that is given in lanes.
    pub fn y(&self, lane: f64) -> f64 {
        self.top + lane * self.down
    }

    /// Returns the fields that the drawing of the lanes depends on, as a cache key.
    pub fn lanes(&self) -> [f64; 4] {
        [self.left, self.right, self.top, self.down]
    }

    /// Returns the time at an x coordinate. The result is never negative.
    pub fn time(&self, x: f64) -> f64 {
        ((x - self.left) / self.across + self.start).max(0.0)
    }

    /// Returns whether a time is between the edges.
    pub fn shows(&self, time: f64) -> bool {
        (self.left..=self.right).contains(&self.x(time))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCALE: TimeScale = TimeScale {
        left: 80.0,
        right: 480.0,
        start: 100.0,
        across: 2.0,
        top: 4.0,
        down: 20.0,
    };

    #[test]
    fn time_is_the_inverse_of_x() {
        assert_eq!(SCALE.x(100.0), 80.0);
        assert_eq!(SCALE.x(150.0), 180.0);
        assert_eq!(SCALE.time(SCALE.x(150.0)), 150.0);
        // A point far to the left is clamped to time 0.
        assert_eq!(SCALE.time(-1_000.0), 0.0);
    }

    #[test]
    fn only_times_between_the_edges_are_shown() {
        let seen = [99.0, 100.0, 300.0, 301.0].map(|time| SCALE.shows(time));
        assert_eq!(seen, [false, true, true, false]);
    }
}
