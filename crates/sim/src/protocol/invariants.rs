//! What is always true of a protocol that lets processes agree, by name.
//!
//! The invariants of all protocols are named here once; for Paxos, [`Monitor`](super::single::Monitor) watches them in a run, one
//! step at a time.

use crate::base::named_enum;

/// What there is to say about an invariant.
struct Row {
    name: &'static str,
    meaning: &'static str,
    violation: &'static str,
    source: &'static str,
}

named_enum! {
    /// A statement about every moment of every run. Paxos with all its rules never breaks one.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Invariant: Row {
        /// What Paxos is for.
        Agreement = Row {
            name: "agreement",
            meaning: "At most one value is ever chosen.",
            violation: "Two different values are chosen.",
            source: "PMS §2.1; Consensus, Inv: Cardinality(chosen) ≤ 1",
        },
        /// Nothing comes from nowhere.
        Validity = Row {
            name: "validity",
            meaning: "Only a proposed value is sent, chosen or learned.",
            violation: "A value appears that no process proposed.",
            source: "PMS §2.1",
        },
        /// What [`Mutation::SharedBallots`](super::single::Mutation::SharedBallots) breaks first.
        OneValuePerBallot = Row {
            name: "one-value-per-ballot",
            meaning: "All votes in a ballot are for the same value.",
            violation: "One ballot has votes for two different values.",
            source: "Voting, OneValuePerBallot",
        },
        /// Across crashes and restarts too.
        PromiseNeverFalls = Row {
            name: "promise-never-falls",
            meaning: "An acceptor's promise never decreases, even in a crash.",
            violation: "An acceptor's promise has decreased.",
            source: "PMS §2.2 and §2.5; Voting, maxBal only increases",
        },
        /// What [`Mutation::AcceptKeepsPromise`](super::single::Mutation::AcceptKeepsPromise) breaks first.
        PromiseAtLeastVote = Row {
            name: "promise-at-least-vote",
            meaning: "No acceptor's vote is in a ballot above its promise.",
            violation: "An acceptor has voted in a ballot above its promise.",
            source: "Paxos, Inv: maxBal[a] ≥ maxVBal[a]",
        },
        /// A promise tells the truth, and all of it.
        ReportedVotesWereCast = Row {
            name: "reported-votes-were-cast",
            meaning: "A promise reports a real vote, and omits no later vote below the promised ballot.",
            violation: "A promise misreports its acceptor's last vote.",
            source: "PMS §2.2, phase 1(b); Paxos, Inv of 1b messages",
        },
        /// The heart of the proof: whatever is proposed cannot contradict what is chosen below it,
        /// now or later. This is Lamport's `SafeAt`, for runs and for models alike, and the monitor,
        /// the checker and the TLA+ export all mean this:
        ///
        /// A ballot *still can choose* a value if both hold:
        /// 1. An `Accept` for this value was sent in it; or it is undecided, which is to say that an
        ///    `Accept` may still be sent in it, and somebody was asked to propose the value. In a run,
        ///    a ballot is undecided while its proposer is in its phase 1 or has not come to it: what
        ///    a proposer has left behind or skipped is over. In a model every ballot without an
        ///    `Accept` is; with [`Mutation::SharedBallots`](super::single::Mutation::SharedBallots), every ballot.
        /// 2. As many acceptors as phase 2 needs have voted for it there, or have not promised more
        ///    than this ballot.
        ///
        /// `Accept(b, v)` is safe if no ballot below `b` has chosen another value than `v` or still
        /// can; and if, should a higher `Accept` for another value have been sent before, `b` cannot
        /// choose `v` any more. The second follows from the first while promises hold and all values
        /// are known from the start. It is judged when the `Accept` is sent, and not again.
        AcceptIsSafe = Row {
            name: "accept-is-safe",
            meaning: "When an Accept is sent, no lower ballot has chosen or can still choose a different value.",
            violation: "An Accept was sent although a lower ballot has chosen or can still choose a different value.",
            source: "PMS §2.2, P2c; Voting, SafeAt; Paxos, Inv of 2a messages",
        },
        /// Knowledge follows fact.
        LearnedImpliesChosen = Row {
            name: "learned-implies-chosen",
            meaning: "Only a chosen value is learned.",
            violation: "A process has learned a value that is not chosen.",
            source: "PMS §2.1",
        },
        /// Of a log: replicas may lag, but never differ.
        PrefixConsistency = Row {
            name: "prefix-consistency",
            meaning: "Of any two replicas, one's executed commands are a prefix of the other's.",
            violation: "Two replicas have executed different sequences of commands.",
            source: "PMS §3",
        },
        /// Of a log, however often a client asks.
        ExactlyOnce = Row {
            name: "exactly-once",
            meaning: "No replica executes a command twice.",
            violation: "A replica has executed a command twice.",
            source: "PMS §3",
        },
        /// Of a log: nobody is told what may still change.
        AckedIsChosen = Row {
            name: "acked-is-chosen",
            meaning: "A client gets a reply only for a chosen command.",
            violation: "A client got a reply for a command that is not chosen.",
            source: "PMS §3",
        },
        /// Of a log: with exactly once and prefix consistency it makes the log's commands linearizable.
        RealTimeOrder = Row {
            name: "real-time-order",
            meaning: "A command issued after the reply to another comes later in the log.",
            violation: "A command stands in the log before one that was answered before it was issued.",
            source: "PMS §3: no-ops let commands keep their order",
        },
        /// Of a log with leases. A read that goes through the log is covered by [`Invariant::RealTimeOrder`].
        FreshReads = Row {
            name: "fresh-reads",
            meaning: "A read sees every write that was acknowledged before it.",
            violation: "A read missed a write that was already acknowledged.",
            source: "Paxos Made Live, §5.2",
        },
    }
}

impl Invariant {
    /// What it says, in one sentence.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// What has happened when it is violated, in one sentence.
    pub fn violation(self) -> &'static str {
        self.row().violation
    }

    /// Where it stands: *Paxos Made Simple* with its section, or Lamport's TLA+ modules.
    pub fn source(self) -> &'static str {
        self.row().source
    }
}

/// A set of invariants: those that one step broke.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InvariantSet(u32);

impl InvariantSet {
    /// The set of no invariant.
    pub const EMPTY: InvariantSet = InvariantSet(0);

    /// Every one.
    pub const ALL: InvariantSet = InvariantSet((1 << Invariant::ALL.len()) - 1);

    /// These.
    pub fn of(invariants: impl IntoIterator<Item = Invariant>) -> Self {
        let all = invariants.into_iter();
        Self(all.fold(0, |all, one| all | 1 << one as u32))
    }

    /// This one, unless it holds.
    pub fn unless(holds: bool, invariant: Invariant) -> Self {
        if holds {
            Self::EMPTY
        } else {
            Self(1 << invariant as u32)
        }
    }

    /// Those of both.
    pub fn union(self, other: InvariantSet) -> Self {
        Self(self.0 | other.0)
    }

    /// Those that are not in the other.
    pub fn without(self, other: InvariantSet) -> Self {
        Self(self.0 & !other.0)
    }

    /// Whether there are none.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Whether this one is among them.
    pub fn contains(self, invariant: Invariant) -> bool {
        self.0 & (1 << invariant as u32) != 0
    }

    /// All of them, in the order of [`Invariant::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Invariant> {
        let all = Invariant::ALL.into_iter();
        all.filter(move |&invariant| self.contains(invariant))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_invariant_has_a_name_of_its_own_and_is_found_by_it() {
        for invariant in Invariant::ALL {
            assert_eq!(Invariant::named(invariant.name()), Some(invariant));
            assert!(invariant.meaning().ends_with('.'), "{}", invariant.name());
            let source = invariant.source();
            let known = ["PMS §", "Voting", "Inv", "Paxos Made Live"];
            assert!(known.iter().any(|known| source.contains(known)), "{source}");
        }
        assert_eq!(Invariant::named("liveness"), None);
    }

    #[test]
    fn broken_invariants_add_up() {
        let one = InvariantSet::unless(false, Invariant::Agreement);
        let both = one.union(InvariantSet::unless(false, Invariant::AcceptIsSafe));
        assert_eq!(
            InvariantSet::unless(true, Invariant::Validity),
            InvariantSet::EMPTY
        );
        assert_eq!(both.iter().count(), 2);
        assert_eq!(both.union(one), both, "what is broken twice is broken");
        assert!(!both.is_empty() && InvariantSet::EMPTY.is_empty());
        assert_eq!(
            both.without(one).iter().collect::<Vec<_>>(),
            [Invariant::AcceptIsSafe]
        );
        assert_eq!(InvariantSet::of(Invariant::ALL), InvariantSet::ALL);
        assert_eq!(InvariantSet::of(both.iter()), both);
    }
}
