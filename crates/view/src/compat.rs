//! Deprecated names of methods from release `1fe3534`. `docs/upgrading.md` lists their replacements.

use crate::export::lamport::State;
use crate::protocol::Mutations;
use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::Event;
use crate::view::frame::{Frame, LEAST_AREA, PLANE};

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
