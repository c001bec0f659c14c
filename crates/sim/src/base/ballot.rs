//! The basic types of Paxos: process ids, rounds, ballots, values and votes.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted.

/// A process's index in the cluster's list of processes, from 0. The cluster's setup maps ids to names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProcessId(pub u16);

/// The first part of a ballot, counted from 1. A proposer picks a round above every round that it has used or seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Round(pub u32);

impl Round {
    /// Returns the next round, or `None` if this is `u32::MAX`.
    pub fn next(self) -> Option<Round> {
        // Wrapping around would reuse a ballot, possibly with a different value.
        self.0.checked_add(1).map(Round)
    }
}

/// A proposal number.
///
/// Ballots are ordered by round, then by the proposer's place in the list of processes. All ballots are therefore
/// totally ordered, and no two proposers share one (*Paxos Made Simple*, §2.5, disjoint sets of numbers).
///
/// ```
/// # use paxos_sim::base::*;
/// let ballot = |round, proposer| Ballot { round: Round(round), proposer: ProcessId(proposer) };
/// assert!(ballot(1, 0) < ballot(1, 4));
/// assert!(ballot(1, 4) < ballot(2, 0));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round, which is compared first.
    pub round: Round,
    /// The proposer that owns this ballot. It breaks ties between equal rounds.
    pub proposer: ProcessId,
}

impl Ballot {
    /// The placeholder ballot of a protocol without ballots. It has round 0, which no proposer uses.
    pub const NONE: Ballot = Ballot {
        round: Round(0),
        proposer: ProcessId(0),
    };

    /// Returns whether this is [`Ballot::NONE`].
    pub fn is_none(self) -> bool {
        self == Ballot::NONE
    }

    /// Returns the highest ballot of `proposer` that is lower than this ballot, if there is one.
    ///
    /// ```
    /// # use paxos_sim::base::*;
    /// let ballot = |round, proposer| Ballot { round: Round(round), proposer: ProcessId(proposer) };
    /// assert_eq!(ballot(2, 1).below_of(ProcessId(0)), Some(ballot(2, 0)));
    /// assert_eq!(ballot(2, 1).below_of(ProcessId(1)), Some(ballot(1, 1)));
    /// assert_eq!(ballot(1, 1).below_of(ProcessId(4)), None);
    /// ```
    pub fn below_of(self, proposer: ProcessId) -> Option<Ballot> {
        // A proposer with a lower id has a lower ballot in the same round. For any other proposer, go back one round.
        let same = proposer < self.proposer;
        let round = Round(self.round.0.checked_sub(u32::from(!same))?);
        (round.0 > 0).then_some(Ballot { round, proposer })
    }
}

/// A proposed value, as an index into the cluster's table of texts. Protocols compare values but never read their text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub u32);

/// A proposal that an acceptor has accepted: `maxVBal` and `maxVal` in Lamport's specification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The ballot in which the vote was cast.
    pub ballot: Ballot,
    /// The value that the acceptor voted for.
    pub value: Value,
}
