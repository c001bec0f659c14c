//! What a card consists of.

use crate::base::{Ballot, Phrase, Vote};
use crate::view::area::Area;
use crate::view::geometry::Point;
use crate::view::letters::phrase_width;

/// Whose colour something has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tint {
    /// Nobody's: there is nothing yet.
    Nobody,
    /// That of a ballot.
    Ballot(Ballot),
    /// That of a vote.
    Vote(Vote),
    /// That of the process itself.
    Own,
    /// That of what is learned.
    Learned,
    /// That of what somebody must do although it wants something else.
    GivesWay,
}

/// Where a text begins, ends, or has its middle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    /// It begins there.
    Start,
    /// It has its middle there.
    Middle,
    /// It ends there.
    End,
}

/// A text on the card.
#[derive(Clone, Debug, PartialEq)]
pub struct Text {
    /// Where it is, on its line.
    pub at: Point,
    /// What of it is there.
    pub anchor: Anchor,
    /// The size of its letters.
    pub size: f64,
    /// What it is: `who`, `doing`, `label`, `says`, or `old` for what is no longer wanted.
    pub kind: &'static str,
    /// What it says.
    pub says: Phrase,
}

impl Text {
    /// Its rectangle, rather too large than too small.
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

/// A slot of a card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Slot {
    /// Its rectangle.
    pub area: Area,
    /// Whose colour it has.
    pub tint: Tint,
}

/// How full a quorum is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Meter {
    /// Its rectangle.
    pub area: Area,
    /// How many have answered.
    pub have: u16,
    /// How many it takes.
    pub need: u16,
}

/// The sign of an acceptor: the ring is its promise, the disc inside it its vote.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Badge {
    /// Its centre.
    pub at: Point,
    /// Its radius.
    pub radius: f64,
    /// Whose colour the ring has.
    pub promise: Tint,
    /// Whose colour the disc has.
    pub vote: Tint,
}

/// All that is on a card.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Face {
    /// The sign, if it is an acceptor.
    pub badge: Option<Badge>,
    /// The slots.
    pub slots: Vec<Slot>,
    /// The quorum that its proposer waits for.
    pub meter: Option<Meter>,
    /// The texts, in the order in which they are read.
    pub texts: Vec<Text>,
}
