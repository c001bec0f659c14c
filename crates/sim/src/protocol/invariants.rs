//! The safety invariants of all protocols, with their names, explanations and sources.
//!
//! Each protocol's observer, which sees the steps of all processes, checks them after every step. For single-decree
//! Paxos, [`Monitor`](super::single::Monitor) does the checking.
//!
//! A *ballot* is a proposal number, and a *vote* is a proposal that an acceptor has accepted. A *mutation* is a switch
//! that deliberately breaks one rule of the protocol, or replaces it with a safe variant.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

use crate::base::i18n::translate;
use crate::base::{mark, named_enum};

/// The texts that describe an invariant.
struct Row {
    name: &'static str,
    meaning: &'static str,
    violation: &'static str,
    source: &'static str,
}

named_enum! {
    /// A statement that must hold at every moment of every run. Correct Paxos never violates one.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Invariant: Row {
        /// At most one value is chosen. This is the main guarantee of Paxos.
        Agreement = Row {
            name: mark!("agreement"),
            meaning: mark!("At most one value is ever chosen."),
            violation: mark!("Two different values are chosen."),
            source: "PMS §2.1; Consensus, Inv: Cardinality(chosen) ≤ 1",
        },
        /// Only a proposed value is sent, chosen or learned.
        Validity = Row {
            name: mark!("validity"),
            meaning: mark!("Only a proposed value is sent, chosen or learned."),
            violation: mark!("A value appears that no process proposed."),
            source: "PMS §2.1",
        },
        /// All votes in a ballot are for the same value.
        /// [`Mutation::SharedBallots`](super::single::Mutation::SharedBallots) violates this first.
        OneValuePerBallot = Row {
            name: mark!("one-value-per-ballot"),
            meaning: mark!("All votes in a ballot are for the same value."),
            violation: mark!("One ballot has votes for two different values."),
            source: "Voting, OneValuePerBallot",
        },
        /// An acceptor's promise never decreases, even across a crash and restart.
        PromiseNeverFalls = Row {
            name: mark!("promise-never-falls"),
            meaning: mark!("An acceptor's promise never decreases, even in a crash."),
            violation: mark!("An acceptor's promise has decreased."),
            source: "PMS §2.2 and §2.5; Voting, maxBal only increases",
        },
        /// An acceptor's promise is at least the ballot of its vote.
        /// [`Mutation::AcceptKeepsPromise`](super::single::Mutation::AcceptKeepsPromise) violates this first.
        PromiseAtLeastVote = Row {
            name: mark!("promise-at-least-vote"),
            meaning: mark!("No acceptor's vote is in a ballot above its promise."),
            violation: mark!("An acceptor has voted in a ballot above its promise."),
            source: "Paxos, Inv: maxBal[a] ≥ maxVBal[a]",
        },
        /// A promise reports the acceptor's latest vote below the promised ballot, and that vote was really cast.
        ReportedVotesWereCast = Row {
            name: mark!("reported-votes-were-cast"),
            meaning: mark!("A promise reports a real vote, and omits no later vote below the promised ballot."),
            violation: mark!("A promise misreports its acceptor's last vote."),
            source: "PMS §2.2, phase 1(b); Paxos, Inv of 1b messages",
        },
        /// No `Accept` contradicts a value that a lower ballot has chosen or can still choose.
        ///
        /// This is the core of the proof. It adapts Lamport's `SafeAt`, which assumes that every lower ballot may still
        /// propose any value. The monitor, the model checker and the TLA+ export all use the following definition.
        ///
        /// A ballot is *undecided* if an `Accept` may still be sent in it. In a run, that is the case while its
        /// proposer is in its phase 1 or has not reached it yet; an abandoned or skipped ballot is not undecided. In
        /// the model checker, every ballot without an `Accept` is undecided, and with
        /// [`Mutation::SharedBallots`](super::single::Mutation::SharedBallots) every ballot is.
        ///
        /// A ballot *can still choose* a value if both of these hold:
        ///
        /// 1. An `Accept` for the value was sent in the ballot, or the ballot is undecided and the value was proposed.
        /// 2. A phase-2 quorum of acceptors have each voted for the value in the ballot, or promised no higher ballot.
        ///
        /// `Accept(b, v)` is *safe* if both of these hold:
        ///
        /// 1. No ballot below `b` has chosen or can still choose a value other than `v`.
        /// 2. If an `Accept` for another value was already sent in a higher ballot, `b` can no longer choose `v`.
        ///
        /// The second condition follows from the first as long as acceptors keep their promises and all values are
        /// known from the start. An `Accept` is checked once, when it is sent.
        AcceptIsSafe = Row {
            name: mark!("accept-is-safe"),
            meaning: mark!("When an Accept is sent, no lower ballot has chosen or can still choose a different value."),
            violation: mark!("An Accept was sent although a lower ballot has chosen or can still choose a different value."),
            source: "PMS §2.2, P2c; Voting, SafeAt; Paxos, Inv of 2a messages",
        },
        /// A process learns only a value that is chosen.
        LearnedImpliesChosen = Row {
            name: mark!("learned-implies-chosen"),
            meaning: mark!("Only a chosen value is learned."),
            violation: mark!("A process has learned a value that is not chosen."),
            source: "PMS §2.1",
        },
        /// Multi-Paxos: a replica may lag behind the others, but never executes a different sequence.
        PrefixConsistency = Row {
            name: mark!("prefix-consistency"),
            meaning: mark!("Of any two replicas, one's executed commands are a prefix of the other's."),
            violation: mark!("Two replicas have executed different sequences of commands."),
            source: "PMS §3",
        },
        /// Multi-Paxos: a replica executes each command at most once, however often a client retries it.
        ExactlyOnce = Row {
            name: mark!("exactly-once"),
            meaning: mark!("No replica executes a command twice."),
            violation: mark!("A replica has executed a command twice."),
            source: "PMS §3",
        },
        /// Multi-Paxos: a client gets a reply only for a command that is chosen.
        AckedIsChosen = Row {
            name: mark!("acked-is-chosen"),
            meaning: mark!("A client gets a reply only for a chosen command."),
            violation: mark!("A client got a reply for a command that is not chosen."),
            source: "PMS §3",
        },
        /// Multi-Paxos: the log respects real-time order. Together with exactly-once execution and prefix consistency,
        /// this makes the log's commands linearizable.
        RealTimeOrder = Row {
            name: mark!("real-time-order"),
            meaning: mark!("A command issued after the reply to another comes later in the log."),
            violation: mark!("A command stands in the log before one that was answered before it was issued."),
            source: "PMS §3: no-ops let commands keep their order",
        },
        /// Multi-Paxos with leases: a read that the leader answers from its own state is never stale. A read that goes
        /// through the replicated log is covered by [`Invariant::RealTimeOrder`].
        FreshReads = Row {
            name: mark!("fresh-reads"),
            meaning: mark!("A read sees every write that was acknowledged before it."),
            violation: mark!("A read missed a write that was already acknowledged."),
            source: "Paxos Made Live, §5.2",
        },
    }
}

impl Invariant {
    /// Returns the invariant as one sentence.
    pub fn meaning(self) -> &'static str {
        translate(self.row().meaning)
    }

    /// Returns a sentence that describes a violation.
    pub fn violation(self) -> &'static str {
        translate(self.row().violation)
    }

    /// Returns where the literature states the invariant: a section of a paper, or one of Lamport's TLA+ modules.
    pub fn source(self) -> &'static str {
        self.row().source
    }
}

/// A set of invariants, such as those that one step violated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InvariantSet(u32);

impl InvariantSet {
    /// The empty set.
    pub const EMPTY: InvariantSet = InvariantSet(0);

    /// The set of all invariants.
    pub const ALL: InvariantSet = InvariantSet((1 << Invariant::ALL.len()) - 1);

    /// Creates a set of the given invariants.
    pub fn of(invariants: impl IntoIterator<Item = Invariant>) -> Self {
        let all = invariants.into_iter();
        Self(all.fold(0, |all, one| all | 1 << one as u32))
    }

    /// Returns the empty set if `holds` is true, and otherwise the set that contains only `invariant`.
    pub fn unless(holds: bool, invariant: Invariant) -> Self {
        if holds {
            Self::EMPTY
        } else {
            Self(1 << invariant as u32)
        }
    }

    /// Returns the invariants that are in either set.
    pub fn union(self, other: InvariantSet) -> Self {
        Self(self.0 | other.0)
    }

    /// Returns the invariants that are in this set but not in `other`.
    pub fn without(self, other: InvariantSet) -> Self {
        Self(self.0 & !other.0)
    }

    /// Returns whether the set is empty.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns whether the set contains `invariant`.
    pub fn contains(self, invariant: Invariant) -> bool {
        self.0 & (1 << invariant as u32) != 0
    }

    /// Iterates over the invariants, in the order of [`Invariant::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Invariant> {
        let all = Invariant::ALL.into_iter();
        all.filter(move |&invariant| self.contains(invariant))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_invariant_has_a_unique_name_a_meaning_and_a_source() {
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
    fn invariant_sets_support_union_and_difference() {
        let one = InvariantSet::unless(false, Invariant::Agreement);
        let both = one.union(InvariantSet::unless(false, Invariant::AcceptIsSafe));
        assert_eq!(
            InvariantSet::unless(true, Invariant::Validity),
            InvariantSet::EMPTY
        );
        assert_eq!(both.iter().count(), 2);
        assert_eq!(both.union(one), both, "union is idempotent");
        assert!(!both.is_empty() && InvariantSet::EMPTY.is_empty());
        assert_eq!(
            both.without(one).iter().collect::<Vec<_>>(),
            [Invariant::AcceptIsSafe]
        );
        assert_eq!(InvariantSet::of(Invariant::ALL), InvariantSet::ALL);
        assert_eq!(InvariantSet::of(both.iter()), both);
    }
}
