//! The tally of votes for one value in one ballot.

use crate::base::{Ballot, ProcessId, ProcessSet, Vote};

/// The known votes for one value in one ballot.
///
/// Under the deliberately broken rule [`Mutation::LearnerAddsBallots`](super::Mutation::LearnerAddsBallots), a tally
/// has the votes for one value in all ballots, and `vote` is the first of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The ballot and its value.
    pub vote: Vote,
    /// The acceptors that voted.
    pub voted_by: ProcessSet,
    /// The voters whose vote was in a different ballot, with that ballot. Empty except under
    /// [`Mutation::LearnerAddsBallots`](super::Mutation::LearnerAddsBallots).
    pub elsewhere: Vec<(ProcessId, Ballot)>,
}

impl Tally {
    /// Returns the ballot in which this voter's counted vote was cast.
    pub fn ballot_of(&self, voter: ProcessId) -> Ballot {
        ballot_of(voter, self.vote.ballot, &self.elsewhere)
    }

    /// Returns the voters whose vote is not in the `expected` ballot, with their ballots, lowest id first.
    pub(super) fn outside(&self, expected: Ballot) -> Vec<(ProcessId, Ballot)> {
        // Correct Paxos always takes this early return. The code below is for a learner that adds up votes from
        // different ballots.
        if self.elsewhere.is_empty() && self.vote.ballot == expected {
            return Vec::new();
        }
        let all = self.voted_by.iter().map(|id| (id, self.ballot_of(id)));
        all.filter(|(_, ballot)| *ballot != expected).collect()
    }
}

/// Returns the ballot in which `voter` voted: the one listed in `elsewhere`, or else `usual`.
pub fn ballot_of(voter: ProcessId, usual: Ballot, elsewhere: &[(ProcessId, Ballot)]) -> Ballot {
    let listed = elsewhere.iter().find(|(who, _)| *who == voter);
    listed.map_or(usual, |(_, ballot)| *ballot)
}
