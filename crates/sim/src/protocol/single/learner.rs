//! The single-decree learner, which counts votes and learns the value once a quorum has voted in one ballot.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted. A *tally* is the set of
//! voters for one value in one ballot. A *mutation* is a switch that deliberately breaks one rule of the protocol, or
//! replaces it with a safe variant.

use super::{Mutation, Mutations, Tally};
use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Value, Vote};

/// The state of a learner. It counts each ballot separately, because a value is chosen only by votes in a single ballot
/// (*Paxos Made Simple*, §2.2, §2.3).
///
/// All of it is volatile: after a crash, a learner can learn the value again from any later ballot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Learner {
    tallies: Vec<Tally>,
    learned: Option<Vote>,
}

/// What a learner did with a vote, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LearnerStep {
    /// The learner counted a vote, but does not have a quorum yet.
    Counted {
        /// The ballot and its value.
        vote: Vote,
        /// The acceptor that voted.
        from: ProcessId,
        /// The number of votes so far in this ballot, or in all ballots under [`Mutation::LearnerAddsBallots`].
        have: u16,
        /// The number of votes needed.
        need: u16,
    },
    /// The learner counted the vote that completes a quorum, and learned the value.
    Learned {
        /// The ballot and value of the vote that completed the quorum.
        vote: Vote,
        /// The acceptors that voted.
        voted_by: ProcessSet,
        /// The voters whose vote was in a different ballot, with that ballot. Empty except under
        /// [`Mutation::LearnerAddsBallots`].
        elsewhere: Vec<(ProcessId, Ballot)>,
    },
    /// Another ballot reached a quorum for the value that the learner has already learned.
    Confirmed {
        /// The ballot and its value.
        vote: Vote,
    },
    /// The votes reached a quorum for a *different* value than the learner has learned. Correct Paxos never allows
    /// this.
    Contradicted {
        /// The ballot and value of the vote that completed the quorum.
        vote: Vote,
        /// The acceptors that voted.
        voted_by: ProcessSet,
        /// The voters whose vote was in a different ballot, as in [`LearnerStep::Learned`].
        elsewhere: Vec<(ProcessId, Ballot)>,
        /// The vote that the learner learned first.
        learned: Vote,
    },
    /// The learner ignored a vote that it has already counted or no longer needs.
    Unneeded {
        /// The ballot and its value.
        vote: Vote,
        /// Whether this acceptor was already counted.
        repeated: bool,
        /// The ballot of the vote that was already counted, if it differs from this one.
        counted_in: Option<Ballot>,
    },
    /// The learner ignored a vote, because its sender is not an acceptor.
    NotAnAcceptor {
        /// The ballot and its value.
        vote: Vote,
    },
}

impl Learner {
    /// Returns the first value that the learner learned, with the ballot that chose it.
    pub fn learned(&self) -> Option<Vote> {
        self.learned
    }

    /// Returns the counted votes, sorted by ballot and then by value. Under [`Mutation::LearnerAddsBallots`], they are
    /// in order of arrival.
    pub fn tallies(&self) -> &[Tally] {
        &self.tallies
    }

    /// Returns the counted votes for one value in one ballot. This relies on sorted tallies, so it may miss them under
    /// `Mutation::LearnerAddsBallots`.
    pub fn tally(&self, vote: Vote) -> Option<&Tally> {
        let index = self.find(vote).ok()?;
        Some(&self.tallies[index])
    }

    /// Returns whether the learner has counted a vote for a different value in the same ballot. This relies on sorted
    /// tallies, so it is unreliable under `Mutation::LearnerAddsBallots`.
    pub fn has_rival(&self, vote: Vote) -> bool {
        let (Ok(index) | Err(index)) = self.find(vote);
        // In sorted tallies, another value of this ballot would be adjacent.
        let near = [index.checked_sub(1), Some(index), index.checked_add(1)];
        let near = near.into_iter().flatten();
        near.filter_map(|index| self.tallies.get(index))
            .any(|tally| tally.vote.ballot == vote.ballot && tally.vote.value != vote.value)
    }

    /// Returns the index of a vote's tally, or the index at which to insert it, like a binary search.
    fn find(&self, vote: Vote) -> Result<usize, usize> {
        let key = |vote: Vote| (vote.ballot, vote.value);
        // Try the last tally before searching, because most votes are for the newest ballot.
        match self.tallies.last() {
            Some(last) if key(last.vote) == key(vote) => Ok(self.tallies.len() - 1),
            Some(last) if key(last.vote) < key(vote) => Err(self.tallies.len()),
            _ => self
                .tallies
                .binary_search_by_key(&key(vote), |tally| key(tally.vote)),
        }
    }

    /// Returns the tally that a vote is counted in, and creates it if necessary.
    fn tally_for(&mut self, vote: Vote, mutations: Mutations) -> &mut Tally {
        let mut place = self.find(vote);
        if mutations.has(Mutation::LearnerAddsBallots) {
            // This mutation keeps one tally per value, in order of arrival.
            let same = |tally: &Tally| tally.vote.value == vote.value;
            place = self.tallies.iter().position(same).ok_or(self.tallies.len());
        }
        let index = place.unwrap_or_else(|index| {
            let tally = Tally {
                vote,
                voted_by: ProcessSet::new(),
                elsewhere: Vec::new(),
            };
            self.tallies.insert(index, tally);
            index
        });
        &mut self.tallies[index]
    }

    /// Counts a vote, and learns the value once a phase-2 quorum has voted for it in this ballot.
    pub fn on_accepted(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        value: Value,
        quorums: &Quorums,
        mutations: Mutations,
    ) -> LearnerStep {
        let vote = Vote { ballot, value };
        if !quorums.is_acceptor(from) {
            return LearnerStep::NotAnAcceptor { vote };
        }
        let learned = self.learned;
        let tally = self.tally_for(vote, mutations);
        let one_is_enough = mutations.has(Mutation::OneVoteLearns);
        let count = |voted_by: &ProcessSet| match one_is_enough {
            true => (voted_by.len(), 1),
            false => quorums.votes().count(voted_by),
        };
        let is_complete = |(have, need): (u16, u16)| have >= need;
        let had_quorum = is_complete(count(&tally.voted_by));
        // A duplicated or repeated `Accepted` is still only one vote.
        if !tally.voted_by.insert(from) {
            let counted = tally.ballot_of(from);
            return LearnerStep::Unneeded {
                vote,
                repeated: true,
                counted_in: Some(counted).filter(|&counted| counted != ballot),
            };
        }
        // Under `LearnerAddsBallots`, the tally may be that of another ballot. Record the vote's real ballot, so that
        // the step can cite it.
        if tally.vote.ballot != ballot {
            tally.elsewhere.push((from, ballot));
        }
        let (have, need) = count(&tally.voted_by);
        if have < need {
            return LearnerStep::Counted {
                vote,
                from,
                have,
                need,
            };
        }
        // If the quorum was already complete, this vote adds nothing.
        if had_quorum {
            return LearnerStep::Unneeded {
                vote,
                repeated: false,
                counted_in: None,
            };
        }
        // A phase-2 quorum has voted for this value in one ballot, which is the definition of chosen (*Paxos Made
        // Simple*, §2.2). Only a broken rule gets here with votes from several ballots.
        let (voted_by, elsewhere) = (tally.voted_by.clone(), tally.outside(ballot));
        match learned {
            None => {
                self.learned = Some(vote);
                LearnerStep::Learned {
                    vote,
                    voted_by,
                    elsewhere,
                }
            }
            // Another ballot may choose again, but must choose the same value. If it does not, agreement is violated,
            // and the learner keeps its first value.
            Some(learned) if learned.value == value => LearnerStep::Confirmed { vote },
            Some(learned) => LearnerStep::Contradicted {
                vote,
                voted_by,
                elsewhere,
                learned,
            },
        }
    }

    /// Returns how many tallies had to be shifted or scanned to count the latest vote. The simulator adds this to its
    /// estimate of how long a run takes to replay. `before` is the number of tallies before that vote.
    pub fn moved(&self, before: usize, vote: Vote, mutations: Mutations) -> usize {
        match self.find(vote) {
            _ if mutations.has(Mutation::LearnerAddsBallots) => before,
            // A new tally for an old ballot is inserted in the middle, which shifts all later ones.
            Ok(place) if self.tallies.len() > before => before - place,
            _ => 0,
        }
    }

    /// Erases all state, as a crash does.
    pub fn forget(&mut self) {
        *self = Self::default();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Round;

    const A: ProcessId = ProcessId(1);
    const B: ProcessId = ProcessId(2);
    const C: ProcessId = ProcessId(3);
    const HELLO: Value = Value(0);
    const WORLD: Value = Value(1);

    /// Returns a ballot of this round.
    fn n(round: u32) -> Ballot {
        Ballot {
            round: Round(round),
            proposer: ProcessId(0),
        }
    }

    fn hello(round: u32) -> Vote {
        Vote {
            ballot: n(round),
            value: HELLO,
        }
    }

    fn three() -> Quorums {
        Quorums::majority([A, B, C].into_iter().collect())
    }

    #[test]
    fn a_quorum_of_different_voters_in_one_ballot_is_learned() {
        let mut learner = Learner::default();
        assert!(matches!(
            learner.on_accepted(A, n(1), HELLO, &three(), Mutations::NONE),
            LearnerStep::Counted {
                have: 1,
                need: 2,
                ..
            }
        ));
        assert!(matches!(
            learner.on_accepted(A, n(1), HELLO, &three(), Mutations::NONE),
            LearnerStep::Unneeded { repeated: true, .. }
        ));
        assert_eq!(learner.learned(), None, "a repeated vote counts once");
        assert!(matches!(
            learner.on_accepted(B, n(1), HELLO, &three(), Mutations::NONE),
            LearnerStep::Learned { .. }
        ));
        assert!(matches!(
            learner.on_accepted(C, n(1), HELLO, &three(), Mutations::NONE),
            LearnerStep::Unneeded {
                repeated: false,
                ..
            }
        ));
    }

    #[test]
    fn votes_of_different_ballots_are_never_added_up() {
        let mut learner = Learner::default();
        learner.on_accepted(A, n(1), HELLO, &three(), Mutations::NONE);
        learner.on_accepted(B, n(2), HELLO, &three(), Mutations::NONE);
        assert_eq!(learner.learned(), None, "not even for the same value");
        // The first vote still counts in ballot 1, however late the second one arrives.
        learner.on_accepted(C, n(1), HELLO, &three(), Mutations::NONE);
        assert_eq!(learner.learned().map(|vote| vote.ballot), Some(n(1)));
    }

    #[test]
    fn a_second_ballot_confirms_the_value() {
        let mut learner = Learner::default();
        learner.on_accepted(A, n(1), HELLO, &three(), Mutations::NONE);
        learner.on_accepted(B, n(1), HELLO, &three(), Mutations::NONE);
        learner.on_accepted(A, n(2), HELLO, &three(), Mutations::NONE);
        assert!(matches!(
            learner.on_accepted(C, n(2), HELLO, &three(), Mutations::NONE),
            LearnerStep::Confirmed { .. }
        ));
        assert_eq!(learner.learned().map(|vote| vote.ballot), Some(n(1)));
    }

    #[test]
    fn another_value_is_a_contradiction_and_the_first_one_stays() {
        let mut learner = Learner::default();
        for from in [A, B] {
            learner.on_accepted(from, n(1), HELLO, &three(), Mutations::NONE);
        }
        learner.on_accepted(B, n(2), WORLD, &three(), Mutations::NONE);
        assert!(matches!(
            learner.on_accepted(C, n(2), WORLD, &three(), Mutations::NONE),
            LearnerStep::Contradicted { .. }
        ));
        assert_eq!(learner.learned().map(|vote| vote.value), Some(HELLO));
    }

    #[test]
    fn only_acceptors_count() {
        let mut learner = Learner::default();
        for from in [ProcessId(7), ProcessId(8)] {
            assert!(matches!(
                learner.on_accepted(from, n(1), HELLO, &three(), Mutations::NONE),
                LearnerStep::NotAnAcceptor { .. }
            ));
        }
        assert!(learner.tallies().is_empty());
    }

    #[test]
    fn crashed_learner_learns_again_from_a_later_ballot() {
        let mut learner = Learner::default();
        for from in [A, B] {
            learner.on_accepted(from, n(1), HELLO, &three(), Mutations::NONE);
        }
        learner.forget();
        assert_eq!(learner.learned(), None);
        for from in [B, C] {
            learner.on_accepted(from, n(2), HELLO, &three(), Mutations::NONE);
        }
        assert_eq!(learner.learned().map(|vote| vote.value), Some(HELLO));
    }

    #[test]
    fn moved_counts_the_tallies_shifted_by_an_old_vote() {
        let mut learner = Learner::default();
        let mut moved = |round, mutations| {
            let before = learner.tallies().len();
            learner.on_accepted(A, n(round), HELLO, &three(), mutations);
            let (ballot, value) = (n(round), HELLO);
            learner.moved(before, Vote { ballot, value }, mutations)
        };
        assert_eq!([1, 5, 7].map(|round| moved(round, Mutations::NONE)), [0; 3]);
        assert_eq!(moved(3, Mutations::NONE), 2);
        assert_eq!(moved(3, Mutations::NONE), 0, "the tally already exists");
        let adds = Mutations::of([Mutation::LearnerAddsBallots]);
        assert_eq!(moved(9, adds), 4);
    }

    #[test]
    fn adding_up_ballots_learns_what_no_ballot_chose() {
        let adds = Mutations::of([Mutation::LearnerAddsBallots]);
        let mut learner = Learner::default();
        learner.on_accepted(A, n(1), HELLO, &three(), adds);
        learner.on_accepted(B, n(2), WORLD, &three(), adds);
        assert_eq!(learner.learned(), None, "different values stay apart");
        let again = LearnerStep::Unneeded {
            vote: hello(2),
            repeated: true,
            counted_in: Some(n(1)),
        };
        let step = learner.on_accepted(A, n(2), HELLO, &three(), adds);
        assert_eq!(step, again, "A's first vote is the one that counts");
        let learned = LearnerStep::Learned {
            vote: hello(3),
            voted_by: [A, C].into_iter().collect(),
            elsewhere: vec![(A, n(1))],
        };
        let step = learner.on_accepted(C, n(3), HELLO, &three(), adds);
        assert_eq!(step, learned, "with each vote's own ballot");
        let tally = &learner.tallies()[0];
        assert_eq!([A, C].map(|id| tally.ballot_of(id)), [n(1), n(3)]);
    }

    #[test]
    fn one_vote_learns_needs_no_quorum() {
        let one = Mutations::of([Mutation::OneVoteLearns]);
        let mut learner = Learner::default();
        let step = learner.on_accepted(A, n(1), HELLO, &three(), one);
        assert!(matches!(step, LearnerStep::Learned { .. }), "{step:?}");
        let step = learner.on_accepted(B, n(2), WORLD, &three(), one);
        assert!(matches!(step, LearnerStep::Contradicted { .. }), "{step:?}");
    }

    #[test]
    fn tallies_are_sorted_by_ballot_regardless_of_arrival() {
        let mut learner = Learner::default();
        for round in [3, 1, 2, 3, 1] {
            learner.on_accepted(A, n(round), HELLO, &three(), Mutations::NONE);
        }
        let rounds = learner.tallies().iter().map(|t| t.vote.ballot.round.0);
        assert_eq!(rounds.collect::<Vec<_>>(), [1, 2, 3]);
        let vote = learner.tallies()[1].vote;
        assert_eq!(learner.tally(vote).map(|tally| tally.vote), Some(vote));
    }
}
