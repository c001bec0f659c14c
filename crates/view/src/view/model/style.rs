//! The look of a protocol's messages, and the prominence of its steps in the event list.

use crate::base::ProcessId;
use crate::protocol::Kind;
use crate::simulation::Setup;

use crate::view::hues::Hues;

/// The outline of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outline {
    /// A pill.
    Round,
    /// A rectangle.
    Square,
    /// A hexagon, for a rejection.
    Pointed,
}

impl Outline {
    /// Returns the outline of a built-in kind: round for phase 1, heartbeats and grants, pointed for a `Nack`, and
    /// otherwise square.
    pub fn of(kind: Kind) -> Self {
        match kind {
            Kind::Prepare | Kind::Promise | Kind::Heartbeat | Kind::Grant => Outline::Round,
            Kind::Nack => Outline::Pointed,
            _ => Outline::Square,
        }
    }
}

/// The look of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Style {
    /// Its kind in lower case, which is also a CSS class.
    pub kind: &'static str,
    /// Its outline.
    pub outline: Outline,
    /// Its color, as an index below [`HUES`](crate::view::hues::HUES).
    pub hue: usize,
    /// Whether it is filled with that color.
    pub is_filled: bool,
    /// Whether it is a reply to another message. Replies with the same content to one process form a group, like the
    /// copies of a broadcast, so that one label can stand for all of them.
    pub is_answer: bool,
    /// Whether it reports an earlier vote, which the space-time diagram must never leave out of its label.
    pub reports_vote: bool,
    /// Whether it is drawn small and without a label.
    pub is_quiet: bool,
    /// Whether a command has delayed it. The layout sets this.
    pub is_delayed: bool,
    /// Whether the message waits in the background, as a faint marker near its sender.
    pub recedes: bool,
    /// Whether its label stands beside its link, and so has no arrowhead. The layout sets this.
    pub is_aside: bool,
    /// The slot of a replicated log that it concerns.
    pub slot: Option<u32>,
}

impl Style {
    /// Returns the look of a message in a protocol that the user wrote. The message has its sender's color, and is
    /// hollow if the sender is a proposer.
    pub fn of_sender(setup: &Setup, from: ProcessId) -> Self {
        let is_answer = !setup.spec(from).roles.proposer;
        Self {
            kind: "message",
            outline: Outline::Round,
            hue: Hues(setup).of(from),
            is_filled: is_answer,
            is_answer,
            reports_vote: false,
            is_quiet: false,
            is_delayed: false,
            recedes: false,
            is_aside: false,
            slot: None,
        }
    }
}

/// How prominent a process's step is in the event list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// It has no row.
    Hidden,
    /// It changed nothing, so its row is collapsed.
    Routine,
    /// It has a row of its own.
    Notable,
}
