//! What a server knows by heartbeats.

use crate::base::Ballot;

/// What a server knows by heartbeats. It has no clock, and so counts them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heartbeats {
    /// For how many of them it waits before it does something about it.
    pub patience: u32,
    /// The ballot of the leader that it follows.
    pub follows: Option<Ballot>,
    /// How many there were in vain: of its own since its log grew, or of its leader since that heard of its commands.
    pub in_vain: u32,
    /// How far the log was chosen with the last one of its own.
    pub chosen: u32,
    /// Whether it passes its commands on to who leads with the last one that it got.
    pub passes_on: bool,
}

impl Heartbeats {
    /// One that has heard and sent none yet.
    pub fn new(patience: u32) -> Self {
        Self {
            patience,
            follows: None,
            in_vain: 0,
            chosen: 0,
            passes_on: false,
        }
    }

    /// Whether too many were in vain.
    pub fn is_impatient(&self) -> bool {
        self.in_vain >= self.patience
    }

    /// Follows nobody any more, and counts anew.
    pub fn forget(&mut self) {
        *self = Self::new(self.patience);
    }
}
