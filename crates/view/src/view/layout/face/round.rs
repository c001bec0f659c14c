//! Lays out a Multi-Paxos client, or a server that has no room for a card: its name inside a small outline, and its status below.
//!
//! A server is a circle, hence the module's name, and a client is a box. Lengths are pixels, and `w` and `h` are half
//! sizes.

use crate::base::{Phrase, phrase, shorten_name};
use crate::view::area::Area;
use crate::view::geometry::{Point, Shape};
use crate::view::letters::{bold_width, phrase_width};
use crate::view::node::{self, Node};

use super::parts::{Anchor, Badge, Face, Text};

/// The leader's crown, as a path whose base is centered on the origin.
pub const CROWN: &str = "M-10 0l-2-12l7 5l5-8l5 8l7-5l-2 12z";
/// The distance in pixels from a server's outline to the far side of its election timer.
pub const TIMER_GAP: f64 = 6.0;
/// The font size of a caption, in pixels.
const FONT_SIZE: f64 = 12.5;
/// The height of a caption line, in pixels.
const LINE: f64 = 15.0;

/// Lays out the name inside an outline of this shape. Below it go what the process is doing (its *activity*) and its
/// first field, as far as they fit.
pub fn server_or_client(node: &Node, name: &str, shape: Shape) -> Face {
    let (w, h) = (shape.half_width(), shape.half_height());
    let origin = Point { x: 0.0, y: 0.0 };
    let mut face = Face::default();
    if let (Shape::Circle(radius), Some((promise, vote))) = (shape, node.emblem) {
        face.badge = Some(Badge {
            at: origin,
            radius,
            promise,
            vote,
        });
    }
    let mut write = |y: f64, size: f64, kind, says: Phrase| {
        face.texts.push(Text {
            at: Point { x: 0.0, y },
            anchor: Anchor::Middle,
            size,
            kind,
            says,
        });
    };
    let size = if bold_width(name, 16.0) <= 1.2 * w {
        16.0
    } else {
        12.0
    };
    let mut short = (1..=12).rev().map(|length| shorten_name(name, length));
    let short = short.find(|name| bold_width(name, size) <= 2.0 * w);
    if let Some(name) = short.filter(|_| h >= 9.0) {
        // The baseline is 0.36 of the font size below the middle of the text.
        write(size * 0.36, size, "who", phrase![name]);
    }
    let area = caption_area(&(origin, shape));
    let fitting = |texts: &[Phrase]| {
        let fits = |says: &&Phrase| phrase_width(says, FONT_SIZE) <= 2.0 * area.w + 14.0;
        texts.iter().find(fits).cloned()
    };
    let field = node.fields.first();
    let detail = field.and_then(|field| fitting(&field.texts));
    let max_lines = (2.0 * area.h / LINE) as usize;
    // Sometimes the activity is omitted in favor of the first field: for a client (a box) whenever it has a field,
    // which is its command, and for a process with a fault if only one line fits.
    let omits_activity = matches!(shape, Shape::Box(..)) && field.is_some()
        || node.has(node::Badge::Fault) && max_lines < 2 && detail.is_some();
    let lines = fitting(&node.activity)
        .filter(|_| !omits_activity)
        .into_iter()
        .chain(detail);
    for (line, says) in (1..).zip(lines.take(max_lines)) {
        let y = area.at.y - area.h + LINE * f64::from(line) - 3.0;
        write(y, FONT_SIZE, "caption", says);
    }
    face
}

/// Returns the area of a leader's crown.
pub fn crown_area(&(at, shape): &(Point, Shape)) -> Area {
    let y = at.y - shape.half_height() - TIMER_GAP - 8.0;
    Area {
        at: Point { y, ..at },
        w: 12.0,
        h: 8.0,
    }
}

/// Returns the area for the captions below a process. It shrinks with the process, down to zero height.
pub fn caption_area(&(at, shape): &(Point, Shape)) -> Area {
    // These are the half width, the number of lines, and the distance from the outline. A circle has room for one line
    // from a radius of 13 and for two from 19, below the bar of its timer. A box gets one line per 26 pixels of half
    // width.
    let (w, lines, gap) = match shape {
        Shape::Circle(radius) => (
            (2.0 * radius).min(54.0),
            (radius - 7.0) / 6.0,
            TIMER_GAP + 2.0,
        ),
        _ => (1.4 * shape.half_width(), shape.half_width() / 26.0, 2.0),
    };
    let h = f64::from((lines as u8).min(2)) * LINE / 2.0;
    let y = at.y + shape.half_height() + gap + h;
    Area {
        at: Point { y, ..at },
        w,
        h,
    }
}
