//! Votes that belong together: they are for one value in one ballot.

use crate::base::{Ballot, ProcessId, ProcessSet, Vote};

/// The votes known for one value in one ballot; in whatever ballot if
/// [`Mutation::LearnerAddsBallots`](super::Mutation::LearnerAddsBallots) is broken, and then it goes by the first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The ballot and its value.
    pub vote: Vote,
    /// Who voted.
    pub voted_by: ProcessSet,
    /// Those of them whose vote is of another ballot, with that ballot. Nobody, unless
    /// [`Mutation::LearnerAddsBallots`](super::Mutation::LearnerAddsBallots) is broken.
    pub elsewhere: Vec<(ProcessId, Ballot)>,
}

impl Tally {
    /// In which ballot this voter's counted vote was cast.
    pub fn ballot_of(&self, voter: ProcessId) -> Ballot {
        ballot_of(voter, self.vote.ballot, &self.elsewhere)
    }

    /// Whose vote is of another ballot than this, lowest id first.
    pub(super) fn outside(&self, of: Ballot) -> Vec<(ProcessId, Ballot)> {
        // Paxos always ends here. What follows is for a learner that adds up ballots.
        if self.elsewhere.is_empty() && self.vote.ballot == of {
            return Vec::new();
        }
        let all = self.voted_by.iter().map(|id| (id, self.ballot_of(id)));
        all.filter(|(_, ballot)| *ballot != of).collect()
    }
}

/// In which ballot a vote was cast: in this one, unless it is listed with another.
pub fn ballot_of(voter: ProcessId, usual: Ballot, elsewhere: &[(ProcessId, Ballot)]) -> Ballot {
    let listed = elsewhere.iter().find(|(who, _)| *who == voter);
    listed.map_or(usual, |(_, ballot)| *ballot)
}
