//! Lays out the content (the *face*) of a process's card, the box that shows it in the picture of the cluster: its
//! name, its fields and its progress toward a quorum. Text that does not fit is shortened.
//!
//! Lengths are pixels from the card's center, before the card is magnified as a whole.
//!
//! | file | purpose |
//! |---|---|
//! | `parts` | the result of the layout: a [`Face`] and its parts |
//! | `card` | the cards of acceptors and proposers, and the diamonds of learners |
//! | `round` | Multi-Paxos servers, which are round, and their clients |

pub(crate) mod card;
pub(crate) mod parts;
pub(crate) mod round;

#[doc(hidden)]
pub use self::card::card;
#[allow(deprecated)]
pub use crate::compat::{below, face};
pub use parts::{Anchor, Badge, Face, Meter, Slot, Text, Tint};
