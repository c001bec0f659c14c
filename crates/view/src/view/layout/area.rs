//! Rectangles on the stage that something needs for itself: a label, a node, a caption.

use crate::view::geometry::{Point, Shape};

/// A rectangle, by its centre.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    /// The centre.
    pub at: Point,
    /// Half of the width.
    pub w: f64,
    /// Half of the height.
    pub h: f64,
}

impl Area {
    /// The rectangle around a node.
    pub fn around((at, shape): (Point, Shape)) -> Self {
        Self {
            at,
            w: shape.half_width(),
            h: shape.half_height(),
        }
    }

    /// The same with so much more room on every side.
    pub fn grown(self, by: f64) -> Self {
        Self {
            w: self.w + by,
            h: self.h + by,
            ..self
        }
    }

    /// Whether all of it is on a stage of this size.
    pub fn is_inside(&self, (width, height): (f64, f64)) -> bool {
        let Self { at, w, h } = *self;
        at.x >= w && at.y >= h && at.x + w <= width && at.y + h <= height
    }

    /// The rectangle around both.
    pub fn with(&self, other: &Area) -> Self {
        // From the lower of both beginnings to the higher of both ends, on either axis.
        let span = |one: f64, half: f64, other: f64, its: f64| {
            let (low, high) = ((one - half).min(other - its), (one + half).max(other + its));
            ((low + high) / 2.0, (high - low) / 2.0)
        };
        let (x, w) = span(self.at.x, self.w, other.at.x, other.w);
        let (y, h) = span(self.at.y, self.h, other.at.y, other.h);
        Self {
            at: Point { x, y },
            w,
            h,
        }
    }

    /// How much of the other one this covers, in square pixels.
    pub fn covers(&self, other: &Area) -> f64 {
        let across = self.w + other.w - (self.at.x - other.at.x).abs();
        let down = self.h + other.h - (self.at.y - other.at.y).abs();
        // One that lies inside the other covers no more than its own length.
        let common = |length: f64, one: f64, two: f64| length.min(2.0 * one).min(2.0 * two);
        match across > 0.0 && down > 0.0 {
            true => common(across, self.w, other.w) * common(down, self.h, other.h),
            false => 0.0,
        }
    }
}
