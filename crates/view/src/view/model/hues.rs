//! Assigns a color to each proposer, which its ballots, votes and messages share.

use crate::base::{Ballot, ProcessId, Vote};
use crate::protocol::AnyMessage;
use crate::simulation::Setup;

use crate::view::partial_quorums::PartialQuorum;

/// The number of colors. In the space-time diagram, each also has its own dash pattern.
pub const HUES: usize = 6;

/// The CSS class of each color.
#[doc(hidden)]
pub const CLASSES: [&str; HUES] = ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"];

/// The colors of one run, as indices below [`HUES`].
#[derive(Clone, Copy)]
pub struct Hues<'a>(pub &'a Setup);

impl Hues<'_> {
    /// Returns the color of a proposer and its ballots.
    pub fn of(self, proposer: ProcessId) -> usize {
        let earlier = self.0.processes.iter().take(usize::from(proposer.0));
        // Count only proposers, so that the first six have distinct colors.
        let rank = earlier.filter(|spec| spec.roles.proposer).count();
        rank % HUES
    }

    /// Returns the color of a vote: that of its ballot, or of its value if the protocol has no ballots.
    pub fn of_vote(self, vote: Vote) -> usize {
        match vote.ballot.is_none() {
            true => vote.value.0 as usize % HUES,
            false => self.of(vote.ballot.proposer),
        }
    }

    /// Returns the color of a message: that of its ballot, or of its value if the protocol has no ballots.
    pub fn of_message(self, message: &AnyMessage) -> usize {
        let ballot = message.ballot().unwrap_or(Ballot::NONE);
        match message.value() {
            Some(value) if ballot.is_none() => self.of_vote(Vote { ballot, value }),
            _ => self.of(ballot.proposer),
        }
    }

    /// Returns the color of a quorum: that of its ballot, or of its value if the protocol has no ballots.
    pub fn of_quorum(self, quorum: &PartialQuorum) -> usize {
        let ballot = quorum.ballot;
        match quorum.value.filter(|_| ballot.is_none()) {
            Some(value) => self.of_vote(Vote { ballot, value }),
            None => self.of(ballot.proposer),
        }
    }
}
