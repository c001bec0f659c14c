//! Old names of methods and associated constants.

use crate::checker::{Action, ModelNames};
use crate::export::lamport::State;
use crate::history::Session;
use crate::protocol::{InvariantSet, Mutation, Mutations};
use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place};
use crate::simulation::{Cluster, Event};
use crate::view::frame::{Frame, LEAST_AREA, PLANE};

#[doc(hidden)]
impl Mutations {
    #[deprecated(note = "use `NONE`")]
    pub const KEPT: Self = Self::NONE;

    #[deprecated(note = "use `of`")]
    pub fn breaking(rules: impl IntoIterator<Item = Mutation>) -> Self {
        Self::of(rules)
    }

    #[deprecated(note = "use `has`")]
    pub fn breaks(self, rule: Mutation) -> bool {
        self.has(rule)
    }

    #[deprecated(note = "use `iter`")]
    pub fn broken(self) -> impl Iterator<Item = Mutation> {
        self.iter()
    }
}

#[doc(hidden)]
impl InvariantSet {
    #[deprecated(note = "use `EMPTY`")]
    pub const NOTHING: Self = Self::EMPTY;

    #[deprecated(note = "use `union`")]
    pub fn and(self, other: Self) -> Self {
        self.union(other)
    }

    #[deprecated(note = "use `is_empty`")]
    pub fn is_nothing(self) -> bool {
        self.is_empty()
    }
}

#[doc(hidden)]
impl Cluster {
    #[deprecated(note = "use `mutations`")]
    pub fn rules(&self) -> Mutations {
        self.mutations()
    }
}

#[doc(hidden)]
impl ModelNames {
    #[deprecated(note = "use `describe`")]
    pub fn says(&self, action: &Action) -> String {
        self.describe(action)
    }
}

#[doc(hidden)]
impl Session {
    #[deprecated(note = "use `number() - 1`")]
    pub fn current(&self) -> usize {
        self.number() - 1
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
