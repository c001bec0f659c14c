//! Where times and lanes of the space-time diagram are on the screen.

/// From times and lanes to pixels, and back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimeScale {
    /// The left edge of time, in pixels.
    pub left: f64,
    /// Its right edge, in pixels.
    pub right: f64,
    /// The first millisecond that is seen.
    pub start: f64,
    /// Pixels for a millisecond.
    pub across: f64,
    /// Where the lanes begin, in pixels.
    pub top: f64,
    /// Pixels for a lane.
    pub down: f64,
}

impl TimeScale {
    /// Returns where a time is.
    pub fn x(&self, time: f64) -> f64 {
        self.left + (time - self.start) * self.across
    }

    /// Returns where a place between lanes is.
    pub fn y(&self, lane: f64) -> f64 {
        self.top + lane * self.down
    }

    /// Returns all that the lanes depend on.
    pub fn lanes(&self) -> [f64; 4] {
        [self.left, self.right, self.top, self.down]
    }

    /// Returns which time is there. None is before the beginning.
    pub fn time(&self, x: f64) -> f64 {
        ((x - self.left) / self.across + self.start).max(0.0)
    }

    /// Whether a time is seen.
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
    fn a_time_is_found_again_where_it_is() {
        assert_eq!(SCALE.x(100.0), 80.0);
        assert_eq!(SCALE.x(150.0), 180.0);
        assert_eq!(SCALE.time(SCALE.x(150.0)), 150.0);
        // Left of the lanes, before anything could happen.
        assert_eq!(SCALE.time(-1_000.0), 0.0);
    }

    #[test]
    fn what_is_seen_is_between_the_edges() {
        let seen = [99.0, 100.0, 300.0, 301.0].map(|time| SCALE.shows(time));
        assert_eq!(seen, [false, true, true, false]);
    }
}
