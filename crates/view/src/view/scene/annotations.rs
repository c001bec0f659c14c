//! Draws the annotations in the picture of a cluster: quorum outlines, timers, and *threads*, which are the lines from
//! a vote to the proposer that adopts it.
//!
//! A [`Floor`] holds the outlines and their labels. The `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::element::{Element, ORIGIN};
use crate::view::floor::Floor;
use crate::view::geometry::{Point, px};
use crate::view::hues::{CLASSES, Hues};
use crate::view::node::Countdown;
use crate::view::outlines::OutlineKind;
use crate::view::thread::Thread;

use super::text::{line, spans};

/// A ring around or inside a process, which shrinks as a deadline approaches.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timer {
    /// The bounding box of the ring.
    pub area: Area,
    /// The deadline.
    pub countdown: Countdown,
}

impl Timer {
    /// Returns the ring's `stroke-dasharray` at an instant, rounded up to a multiple of `step` percent.
    pub fn dashes(&self, instant: f64, step: f64) -> String {
        let Countdown { due, full, .. } = self.countdown;
        let percent = (due - instant).max(0.0) * 100.0 / full;
        format!("{} 100", px((percent / step).ceil() * step))
    }

    /// Draws the full ring.
    pub fn draw(&self) -> Element {
        Element::circle(&[self.countdown.kind], ORIGIN, self.area.w)
            .set("pathLength", "100")
            .set(
                "transform",
                format!("translate({}) rotate(-90)", self.area.at),
            )
    }
}

/// Draws the quorum outlines. Each path consists of overlapping parts, so its fill is painted over its stroke, which
/// hides the inner lines.
#[inline(never)]
pub fn outlines(hues: Hues, floor: &Floor) -> Element {
    Element::default().with_all(floor.outlines.iter().map(|outline| {
        let kind = match outline.kind {
            OutlineKind::Forming => "forming",
            OutlineKind::Chosen => "chosen",
            OutlineKind::Rival => "rival",
        };
        let hue = hues.of_quorum(&floor.partial_quorums[outline.quorum]);
        Element::path(&[CLASSES[hue], kind], &outline.path)
    }))
}

/// Draws the labels of the outlines.
#[inline(never)]
pub fn tags(hues: Hues, floor: &Floor) -> Element {
    Element::default().with_all(floor.tags.iter().map(|tag| {
        let hue = CLASSES[hues.of_quorum(&floor.partial_quorums[tag.quorum])];
        let at = Point {
            y: tag.area.at.y + 4.0,
            ..tag.area.at
        };
        Element::new("g", &["tag", hue])
            .with(Element::rectangle(&["plate"], tag.area, 9.0))
            .with(line("", at, Element::text(&tag.text)))
    }))
}

/// Draws the lines of the threads.
#[inline(never)]
pub fn threads(threads: &[Thread]) -> Element {
    Element::default().with_all(threads.iter().flat_map(|thread| {
        [
            Element::path(&["glow"], &thread.path),
            Element::path(&["line"], &thread.path),
            Element::circle(&["end"], thread.start, 5.0),
        ]
    }))
}

/// Draws the labels of the threads.
pub fn thread_labels(hues: Hues, threads: &[Thread]) -> Element {
    Element::default().with_all(threads.iter().map(|thread| {
        // The label is magnified like those of messages. Its natural half height is 14 pixels.
        let scale = thread.area.h / 14.0;
        let plate = Area {
            at: ORIGIN,
            w: thread.area.w / scale,
            h: 14.0,
        };
        let words = Element::new("text", &[])
            .set("y", "4.5")
            .set("font-size", "13");
        Element::new("g", &["threads"])
            .placed(thread.area.at, scale)
            .with(Element::rectangle(&[], plate, 14.0))
            .with(words.with(spans(Some(hues), &thread.says)))
    }))
}
