//! Axis-aligned rectangles on the stage (the picture of a cluster), used to keep labels, processes and captions from
//! overlapping.

use crate::view::geometry::{Point, Shape};

/// A rectangle, given by its center and half sizes in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    /// The center.
    pub at: Point,
    /// Half of the width.
    pub w: f64,
    /// Half of the height.
    pub h: f64,
}

impl Area {
    /// Returns the bounding box of a process.
    pub fn around((at, shape): (Point, Shape)) -> Self {
        Self {
            at,
            w: shape.half_width(),
            h: shape.half_height(),
        }
    }

    /// Returns this rectangle with a margin of `by` on every side.
    pub fn grown(self, by: f64) -> Self {
        Self {
            w: self.w + by,
            h: self.h + by,
            ..self
        }
    }

    /// Returns whether the rectangle lies entirely on a stage of this size.
    pub fn is_inside(&self, (width, height): (f64, f64)) -> bool {
        let Self { at, w, h } = *self;
        at.x >= w && at.y >= h && at.x + w <= width && at.y + h <= height
    }

    /// Returns the bounding box of both rectangles.
    pub fn with(&self, other: &Area) -> Self {
        // Returns the center and half length of the interval that spans both, on one axis.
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

    /// Returns the area of the intersection, in square pixels.
    pub fn covers(&self, other: &Area) -> f64 {
        let across = self.w + other.w - (self.at.x - other.at.x).abs();
        let down = self.h + other.h - (self.at.y - other.at.y).abs();
        // If one interval contains the other, the overlap is the shorter one's length.
        let common = |length: f64, one: f64, two: f64| length.min(2.0 * one).min(2.0 * two);
        match across > 0.0 && down > 0.0 {
            true => common(across, self.w, other.w) * common(down, self.h, other.h),
            false => 0.0,
        }
    }
}
