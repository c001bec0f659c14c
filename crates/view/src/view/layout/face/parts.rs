//! The parts of a laid-out card, the box that shows a process's state: texts, slots (the boxes behind its fields), a
//! bar for the progress toward a quorum, and the circle around an acceptor's name.

use crate::base::{Ballot, Phrase, Vote};
use crate::view::area::Area;
use crate::view::geometry::Point;
use crate::view::letters::phrase_width;

/// The source of a part's color.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    /// A neutral color, for an empty field.
    Nobody,
    /// The color of this ballot's proposer.
    Ballot(Ballot),
    /// The color of this vote's ballot, or of its value if there are no ballots.
    Vote(Vote),
    /// The color of the process itself.
    Own,
    /// The color of a learned value.
    Learned,
    /// The color of a value that a proposer has adopted instead of its own.
    GivesWay,
}

/// The horizontal alignment of a text, like SVG's `text-anchor`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// The text starts at its position.
    Start,
    /// The text is centered on its position.
    Middle,
    /// The text ends at its position.
    End,
}

/// A text on the card.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// Its position, on the baseline.
    pub at: Point,
    /// Its alignment at that position.
    pub anchor: Anchor,
    /// Its font size, in pixels.
    pub size: f64,
    /// Its CSS class: `who` for the process's name, `doing` for what the process is doing, `label` for a field's name,
    /// `says` for a field's value, `old` for a replaced value, or `caption` for text below the process.
    pub kind: &'static str,
    /// Its content.
    pub says: Phrase,
}

impl Text {
    /// Estimates its bounding box, erring on the large side.
    pub fn area(&self) -> Area {
        let w = phrase_width(&self.says, self.size) / 2.0;
        let x = match self.anchor {
            Anchor::Start => self.at.x + w,
            Anchor::Middle => self.at.x,
            Anchor::End => self.at.x - w,
        };
        let y = self.at.y - self.size * 0.36;
        Area {
            at: Point { x, y },
            w,
            h: self.size * 0.5,
        }
    }
}

/// The colored box behind one field of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Slot {
    /// Its rectangle.
    pub area: Area,
    /// Its color.
    pub tint: Tint,
}

/// A bar that shows a proposer's progress toward a quorum.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Meter {
    /// Its rectangle.
    pub area: Area,
    /// The number of promises or votes received.
    pub have: u16,
    /// The number that a quorum needs.
    pub need: u16,
}

/// The circle around an acceptor's name. Its ring has the color of the acceptor's promise, and the disc inside has the
/// color of its vote.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Badge {
    /// Its center.
    pub at: Point,
    /// Its radius.
    pub radius: f64,
    /// The color of the ring.
    pub promise: Tint,
    /// The color of the disc.
    pub vote: Tint,
}

/// The laid-out content of a card.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Face {
    /// The circle around the name, for an acceptor.
    pub badge: Option<Badge>,
    /// The boxes behind the fields.
    pub slots: Vec<Slot>,
    /// The progress toward a quorum, for a proposer.
    pub meter: Option<Meter>,
    /// The texts, in reading order.
    pub texts: Vec<Text>,
}
