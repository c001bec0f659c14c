//! A diagram as it is drawn from top to bottom, and what all views put below it: the outcome, the key and the notes.

use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::table::Tone;

use super::block::{Align, Block, INK, LINE, Look, RED, SOFT};

/// The margin around a diagram, in pixels.
pub const MARGIN: f64 = 10.0;
/// The diameter of a note's number, in pixels.
pub const MARK: f64 = 20.0;

/// A piece of a diagram, which belongs to a range of the run.
pub struct Part {
    /// The number of events that must have happened for it to be true.
    pub from: usize,
    /// The number of events from which it is outdated, or `None` if it is in the complete diagram.
    pub until: Option<usize>,
    /// The drawing.
    pub element: Element,
}

/// What a view says below its picture.
#[derive(Clone, Default)]
pub struct Footer {
    /// The outcome, if the picture does not show it.
    pub outcome: Option<(String, Tone)>,
    /// The rules that are broken.
    pub warning: Option<String>,
    /// The quorums, unless they are majorities.
    pub quorums: Option<String>,
    /// The notes, each with the number of events before it.
    pub notes: Vec<(usize, String)>,
    /// The number of events after which the outcome holds.
    pub events: usize,
}

/// A symbol that is centered on the origin and 20 pixels wide, if there is one, and its meaning.
pub type KeyEntry = (Option<Element>, String);

/// The parts of a diagram, in painting order.
pub struct Sheet {
    pub parts: Vec<Part>,
    pub width: f64,
    /// The lowest edge so far.
    pub y: f64,
    /// The lower edge of the names above a sequence diagram, or 0.
    pub head: f64,
}

impl Sheet {
    pub fn new(width: f64) -> Self {
        Self {
            parts: Vec::new(),
            width,
            y: MARGIN,
            head: 0.0,
        }
    }

    /// Returns the width between the margins.
    pub fn room(&self) -> f64 {
        self.width - 2.0 * MARGIN
    }

    /// Adds a part that is true once `from` events have happened.
    pub fn add(&mut self, from: usize, element: Element) {
        self.parts.push(Part {
            from,
            until: None,
            element,
        });
    }

    /// Adds a title, unless it is blank.
    pub fn add_title(&mut self, title: &str) {
        let block = Block::new(title, Look::Bold, INK, self.room());
        if block.width > 0.0 {
            self.add(0, block.draw(MARGIN, self.y, Align::Left));
            self.y += block.height + 8.0;
        }
    }

    /// Adds the outcome, the warning and the key.
    pub fn add_key(&mut self, footer: &Footer, key: Vec<KeyEntry>) {
        const SYMBOL: f64 = 26.0;
        let room = self.room();
        if let Some((text, tone)) = &footer.outcome {
            let block = match tone {
                Tone::Plain => Block::new(text, Look::Bold, SOFT, room),
                _ => Block::toned(text, *tone, room),
            };
            let left = (self.width - block.width) / 2.0;
            self.add(footer.events, block.draw(left, self.y + 6.0, Align::Center));
            self.y += block.height + 6.0;
        }
        let warning = footer.warning.iter().map(|text| (None, text.clone(), RED));
        let quorums = footer.quorums.iter().map(|text| (None, text.clone()));
        let entries = quorums
            .chain(key)
            .map(|(symbol, text)| (symbol, text, SOFT));
        let (mut x, mut top) = (f64::INFINITY, 0.0);
        for (symbol, text, color) in warning.chain(entries) {
            let indent = if symbol.is_some() { SYMBOL } else { 0.0 };
            let block = Block::new(&text, Look::Bare, color, room - indent);
            if x + indent + block.width > MARGIN + room {
                (x, top) = (MARGIN, self.y + 6.0);
            }
            let at = Point {
                x: x + 10.0,
                y: top + LINE / 2.0,
            };
            let symbol = Element::new("g", &[SOFT]).placed(at, 1.0).with_all(symbol);
            self.add(0, symbol);
            self.add(0, block.draw(x + indent, top, Align::Left));
            x += indent + block.width + 12.0;
            self.y = self.y.max(top + block.height);
        }
    }

    /// Adds the numbers of notes below `top`, in rows that are centered on `x` and at most `width` wide. Each note is
    /// its index and the number of events before it.
    pub fn add_marks(&mut self, notes: &[(usize, usize)], x: f64, mut top: f64, width: f64) {
        const STEP: f64 = MARK + 2.0;
        for row in notes.chunks(((width / STEP) as usize).max(1)) {
            for (place, &(note, events)) in (0..).zip(row) {
                let x = x + STEP * (f64::from(place) - (row.len() - 1) as f64 / 2.0);
                self.add(events, mark(note, x, top + STEP - MARK / 2.0));
            }
            top += STEP;
            self.y = self.y.max(top);
        }
    }

    /// Adds the text of notes, each with its index.
    pub fn add_notes<'a>(&mut self, notes: impl Iterator<Item = (usize, &'a (usize, String))>) {
        for (place, (index, (events, text))) in notes.enumerate() {
            let block = Block::new(text, Look::Bare, INK, self.room() - MARK - 8.0);
            let top = self.y + if place == 0 { 12.0 } else { 8.0 };
            let note = Element::new("g", &["footnote"])
                .with(mark(index, MARGIN + MARK / 2.0, top + LINE / 2.0))
                .with(block.draw(MARGIN + MARK + 8.0, top, Align::Left));
            self.add(*events, note);
            self.y = top + block.height;
        }
    }
}

/// Draws the number of the note with this index, centered on `(x, y)`.
pub fn mark(index: usize, x: f64, y: f64) -> Element {
    let number = Element::new("text", &["inverse", "who"])
        .length("x", x)
        .length("y", y + 4.3)
        .set("font-size", "12")
        .with(Element::text((index + 1).to_string()));
    Element::new("g", &[INK])
        .with(Element::circle(&["tip"], Point { x, y }, MARK / 2.0 - 0.5))
        .with(number)
}

/// Draws a horizontal arrowhead with its tip at `at`. `heading` is 1 for right and -1 for left.
pub fn arrowhead(class: &str, at: Point, heading: f64) -> Element {
    let back = if heading > 0.0 { "-10" } else { "10" };
    Element::path(&[class], &format!("M{at}l{back} -4.5v9z"))
}

/// Draws a cross.
pub fn cross(at: Point) -> Element {
    Element::path(&["wire", RED], &format!("M{at}m-4 -4l8 8m0 -8l-8 8"))
}

/// Draws a straight line.
pub fn stroke(classes: &[&str], (x, y): (f64, f64), to: (f64, f64)) -> Element {
    let (from, to) = (Point { x, y }, Point { x: to.0, y: to.1 });
    Element::path(classes, &format!("M{from}L{to}"))
}
