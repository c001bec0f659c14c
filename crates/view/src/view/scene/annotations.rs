//! Draws the annotations in the picture of a cluster: quorum outlines, timers, and *threads*, which are the lines from
//! a vote to the proposer that adopts it.
//!
//! A [`Floor`] holds the outlines and their labels. The `w` and `h` of an [`Area`] are half sizes.

use crate::view::area::Area;
use crate::view::element::{Element, ORIGIN};
use crate::view::floor::{Floor, Marking};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, px};
use crate::view::hues::{CLASSES, Hues};
use crate::view::node::Countdown;
use crate::view::outlines::{Outline, OutlineKind, SIGN_RADIUS, SIGN_WIDTH};
use crate::view::thread::Thread;

use super::text::{line, spans};

/// A bar on a process, which shrinks as a deadline approaches.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Timer {
    /// The full bar.
    pub area: Area,
    /// The deadline.
    pub countdown: Countdown,
}

impl Timer {
    /// Returns the bar's `stroke-dasharray` at an instant, rounded up to a multiple of `step` percent.
    pub fn dashes(&self, instant: f64, step: f64) -> String {
        let Countdown { due, full, .. } = self.countdown;
        let percent = (due - instant).max(0.0) * 100.0 / full;
        format!("{} 100", px((percent / step).ceil() * step))
    }

    /// Draws the full bar on its track. The bar inherits the group's `stroke-dasharray`.
    pub fn draw(&self) -> Element {
        let Area { at, w, h } = self.area;
        let start = Point {
            x: at.x - w + h,
            ..at
        };
        let bar = Element::path(&[], &format!("M{start}h{}", px(2.0 * (w - h))))
            .set("pathLength", "100")
            .length("stroke-width", 2.0 * h);
        Element::new("g", &["countdown", self.countdown.kind])
            .with(Element::rectangle(&["track"], self.area, h))
            .with(bar)
    }
}

/// Returns the CSS class that colors a quorum.
fn color(hues: Hues, floor: &Floor, outline: &Outline) -> &'static str {
    match outline.kind {
        OutlineKind::Forming => CLASSES[hues.of_quorum(&floor.partial_quorums[outline.quorum])],
        OutlineKind::Chosen => "chosen",
        OutlineKind::Rival => "rival",
    }
}

/// Draws the spokes of the quorums, or their rings on a soft glow.
#[inline(never)]
pub(super) fn outlines(hues: Hues, floor: &Floor, marking: Marking) -> Element {
    let all = |class| {
        let path = move |outline: &Outline| {
            Element::path(&[class, color(hues, floor, outline)], &outline.path)
        };
        floor.outlines.iter().map(path)
    };
    let layers: &[_] = match marking {
        Marking::Rings => &["glow", "members"],
        Marking::Spokes => &["members"],
    };
    Element::default().with_all(layers.iter().copied().flat_map(all))
}

/// Draws a diamond for the quorum that chose the first value, and an exclamation mark for its rival.
fn sign(kind: OutlineKind, at: Point) -> Option<Element> {
    let data = match kind {
        OutlineKind::Forming => return None,
        OutlineKind::Chosen => "M0-3.5L3.5 0 0 3.5-3.5 0Z",
        OutlineKind::Rival => "M-.2-3.6h.4L0 .6zM-.1 3.6h.2v.1z",
    };
    Some(Element::path(&[], data).placed(at, 1.0))
}

/// Draws the label of each quorum, and its sign on each of its rings.
#[inline(never)]
pub(super) fn tags(hues: Hues, floor: &Floor, frame: Frame, marking: Marking) -> Element {
    let mut drawn = Element::default();
    for outline in &floor.outlines {
        let color = color(hues, floor, outline);
        if marking == Marking::Rings {
            for Area { at, .. } in floor.signs(frame, outline.quorum) {
                let disc = Element::circle(&[], at, SIGN_RADIUS);
                let seal = Element::new("g", &["seal", color]).with(disc);
                drawn = drawn.with(seal.with_all(sign(outline.kind, at)));
            }
        }
        for tag in floor.tags.iter().filter(|tag| tag.quorum == outline.quorum) {
            let Area { at, w, h } = tag.area;
            let x = at.x - w + h + 2.0;
            let sign = sign(outline.kind, Point { x, ..at });
            let baseline = Point {
                x: at.x + sign.as_ref().map_or(0.0, |_| SIGN_WIDTH / 2.0),
                y: at.y + 4.0,
            };
            let label = Element::new("g", &["tag", color])
                .with(Element::rectangle(&["plate"], tag.area, h))
                .with_all(sign)
                .with(line("", baseline, Element::text(&tag.text)));
            drawn = drawn.with(label);
        }
    }
    drawn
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
