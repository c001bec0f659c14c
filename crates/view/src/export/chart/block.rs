//! A text that is wrapped and measured, with the shape behind it. Every word in a diagram is part of a block, so a
//! layout that keeps blocks apart has no overlapping labels.

use crate::export::wrap::wrapped;
use crate::view::area::Area;
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::letters::{bold_width, width};
use crate::view::table::Tone;

/// The font size, in pixels.
const FONT_SIZE: f64 = 13.0;
/// The height of a line of text, in pixels.
pub const LINE: f64 = 16.0;

/// The class for the color of ordinary text.
pub const INK: &str = "ink";
/// The class for the color of secondary text.
pub const SOFT: &str = "soft";
/// The class for the color of a choice or an adoption.
pub const GOLD: &str = "gives-way";
/// The class for the color of a fault or a violation.
pub const RED: &str = "bad";

/// The shape behind a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// None.
    Bare,
    /// None, with bold text.
    Bold,
    /// The background's color, which hides the lines behind the text.
    Plate,
    /// The same with bold text.
    Heading,
    /// An outlined box with bold text.
    Name,
    /// An outlined pill.
    Hollow,
    /// A filled box.
    Solid,
    /// A box with a dashed outline.
    Dashed,
    /// A tinted box with bold text.
    Verdict,
}

/// The side to which the lines of a block are aligned. Most fonts are narrower than the estimate.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Align {
    Left,
    Center,
    Right,
}

/// A wrapped text. Its size includes the padding.
pub struct Block {
    lines: Vec<String>,
    look: Look,
    color: &'static str,
    pub width: f64,
    pub height: f64,
}

impl Look {
    fn is_bold(self) -> bool {
        matches!(
            self,
            Self::Bold | Self::Heading | Self::Name | Self::Verdict
        )
    }

    /// Returns the horizontal and vertical padding.
    fn padding(self) -> (f64, f64) {
        match self {
            Self::Bare | Self::Bold => (0.0, 0.0),
            Self::Plate | Self::Heading => (2.0, 0.0),
            _ => (6.0, 3.0),
        }
    }
}

impl Block {
    /// Wraps a text so that the block is at most `room` pixels wide.
    pub fn new(text: &str, look: Look, color: &'static str, room: f64) -> Self {
        let measure = |text: &str| match look.is_bold() {
            true => bold_width(text, FONT_SIZE),
            false => width(text, FONT_SIZE),
        };
        let (across, down) = look.padding();
        let lines = wrapped(text, room - 2.0 * across, &measure);
        let widest = lines.iter().map(|line| measure(line)).fold(0.0, f64::max);
        Self {
            width: (widest + 2.0 * across).ceil(),
            height: LINE * lines.len() as f64 + 2.0 * down,
            lines,
            look,
            color,
        }
    }

    /// Creates the block of a remark: a verdict if it has a tone, and otherwise plain text.
    pub fn toned(text: &str, tone: Tone, room: f64) -> Self {
        match tone {
            Tone::Plain => Self::new(text, Look::Plate, INK, room),
            Tone::Chosen => Self::new(text, Look::Verdict, GOLD, room),
            Tone::Violation => Self::new(text, Look::Verdict, RED, room),
        }
    }

    /// Returns the left edge that centers the block on `x`, as far as it stays within `bounds`.
    pub fn left_around(&self, x: f64, (left, right): (f64, f64)) -> f64 {
        (x - self.width / 2.0).min(right - self.width).max(left)
    }

    /// Draws the block with its top left corner at `(left, top)`. The text of a box is always centered.
    pub fn draw(&self, left: f64, top: f64, align: Align) -> Element {
        let (left, top) = (left.round(), top.round());
        let (across, down) = self.look.padding();
        let (shape, radius, text): (&[&str], _, _) = match self.look {
            Look::Bare => (&[], 0.0, "colored"),
            Look::Bold => (&[], 0.0, "colored who"),
            Look::Plate => (&["plate"], 0.0, "colored"),
            Look::Heading => (&["plate"], 0.0, "colored who"),
            Look::Name => (&["plate", "edged"], 6.0, "colored who"),
            Look::Hollow => (&["plate", "edged"], 11.0, "colored"),
            Look::Solid => (&["solid"], 4.0, "inverse"),
            Look::Dashed => (&["plate", "edged", "dashed"], 4.0, "colored"),
            Look::Verdict => (&["ground", "edged", self.color], 6.0, "colored who"),
        };
        let (x, anchor) = match align {
            Align::Left if down == 0.0 => (left + across, "prose"),
            Align::Right if down == 0.0 => (left + self.width - across, "flush"),
            _ => (left + self.width / 2.0, ""),
        };
        let line = |(row, line): (u32, &String)| {
            Element::new("text", &[text, anchor])
                .length("x", x)
                .length("y", top + down + LINE * f64::from(row) + 12.5)
                .with(Element::text(line))
        };
        let area = between(left, top, left + self.width, top + self.height);
        Element::new("g", &["label-block", self.color])
            .with_all((!shape.is_empty()).then(|| Element::rectangle(shape, area, radius)))
            .with_all((0..).zip(&self.lines).map(line))
    }
}

/// Returns the area between these edges.
pub fn between(left: f64, top: f64, right: f64, bottom: f64) -> Area {
    Area {
        at: Point {
            x: (left + right) / 2.0,
            y: (top + bottom) / 2.0,
        },
        w: (right - left) / 2.0,
        h: (bottom - top) / 2.0,
    }
}

/// Returns the color of a tone.
pub fn color_of(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => INK,
        Tone::Chosen => GOLD,
        Tone::Violation => RED,
    }
}
