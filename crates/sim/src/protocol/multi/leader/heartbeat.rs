//! The election state of one server: which leader it follows, and how many heartbeats have passed without progress.

use crate::base::Ballot;

/// The election state of one server. A handler has no clock, so it measures time by counting heartbeats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Heartbeats {
    /// The number of heartbeats without progress after which a leader starts a new ballot, or a follower forwards its
    /// commands again.
    pub patience: u32,
    /// The ballot of the leader that the server follows.
    pub follows: Option<Ballot>,
    /// The number of heartbeats without progress. A leader counts the heartbeats that it has sent while a proposed slot
    /// stayed unchosen and the chosen prefix did not grow. A follower counts the heartbeats that it has received since
    /// it last forwarded its commands.
    pub without_progress: u32,
    /// The last slot up to which the replicated log was known to be chosen when this server last sent a heartbeat.
    pub chosen: u32,
    /// Whether this server forwards its waiting commands in response to the latest heartbeat.
    pub must_forward: bool,
}

impl Heartbeats {
    /// Creates the state of a server that has neither sent nor received a heartbeat.
    pub fn new(patience: u32) -> Self {
        Self {
            patience,
            follows: None,
            without_progress: 0,
            chosen: 0,
            must_forward: false,
        }
    }

    /// Returns whether too many heartbeats have passed without progress.
    pub fn has_stalled(&self) -> bool {
        self.without_progress >= self.patience
    }

    /// Stops following any leader, and resets the counters.
    pub fn forget(&mut self) {
        *self = Self::new(self.patience);
    }
}
