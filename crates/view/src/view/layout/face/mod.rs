//! What is on the card of a process: its name, its fields and how full its quorum is. All of it fits: a text that would
//! not is shortened.
//!
//! Lengths are in the card's own pixels, from its centre: it is magnified as a whole.

pub(crate) mod card;
pub(crate) mod parts;
pub(crate) mod round;

#[doc(hidden)]
pub use self::card::card;
#[allow(deprecated)]
pub use crate::compat::{below, face};
pub use parts::{Anchor, Badge, Face, Meter, Slot, Text, Tint};
