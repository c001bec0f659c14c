//! The mutations of Multi-Paxos: switches that each break one rule, or replace it with a safe variant.
//!
//! Every broken rule but one violates a property on its own. [`Mutation::GapGetsCommand`] is harmless alone, but does
//! not count as a safe variant, because it makes another broken rule fail sooner.
//!
//! "PMS" is Leslie Lamport's paper *Paxos Made Simple* (2001).

use crate::base::i18n::translate;
use crate::base::{Amnesia, mark, named_enum};
use crate::protocol::Mutation as Single;

use super::Property;

/// The texts that describe a mutation, and what it violates.
struct Row {
    name: &'static str,
    label: &'static str,
    line: &'static str,
    meaning: &'static str,
    /// The property that this mutation violates on its own, and the numbers of ballots and slots that a counterexample
    /// needs. It is `None` for a safe variant, and for `GapGetsCommand` and `AckWhenChosen`, whose effects depend on
    /// each other.
    breaks: Option<(Property, u32, u32)>,
    source: &'static str,
}

use Property::{AckedIsChosen, Agreement, CommandsOnce, Decides, ExactlyOnce, PrefixConsistency};

named_enum! {
    /// A broken rule or safe variant of Multi-Paxos. A rule that single-decree Paxos shares has the same name there.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Mutation: Row {
        /// Breaks the rule that a new leader first asks for earlier votes.
        NoPhase1 = Row {
            name: "no-phase-1",
            label: mark!("Leaders skip phase 1"),
            line: "P3",
            meaning: mark!("A new leader sends commands without asking for promises first."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §3: a new leader executes phase 1 for all instances",
        },
        /// Breaks the rule that a leader adopts reported votes.
        OwnValueAlways = Row {
            name: "own-value-always",
            label: mark!("Leaders ignore reported votes"),
            line: "P5",
            meaning: mark!("A leader proposes its own commands in slots with reported votes."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks the rule that a leader adopts reported votes in every slot.
        LeaderReadsOneSlot = Row {
            name: "leader-reads-one-slot",
            label: mark!("Leaders adopt votes only in the first slot"),
            line: "P5",
            meaning: mark!("A leader adopts reported votes only in the first slot."),
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks the rule that a promise reports the votes of all slots.
        PromiseReportsLastSlot = Row {
            name: "promise-reports-last-slot",
            label: mark!("Acceptors report only their last slot"),
            line: "A3",
            meaning: mark!("A promise reports only the vote in the highest slot."),
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks the rule that the highest vote is picked separately for each slot. Taking one whole log is correct in
        /// Raft, whose logs have no gaps.
        TakesOneWholeLog = Row {
            name: "takes-one-whole-log",
            label: mark!("Leaders copy one acceptor’s whole log"),
            line: "P5",
            meaning: mark!("A leader copies the whole log, gaps included, from the promise with the highest vote, much as Raft relies on one log."),
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3; compare Raft §5.4.1",
        },
        /// Breaks the rule that one quorum of promises, called the leader's *view*, decides all slots.
        LeaderMixesViews = Row {
            name: "leader-mixes-views",
            label: mark!("Leaders mix promises from several quorums"),
            line: "P4",
            meaning: mark!("A leader uses a different quorum of promises for each slot."),
            breaks: Some((CommandsOnce, 2, 2)),
            source: "PMS §3: one phase 1 for all instances",
        },
        /// Breaks the rule that a leader adopts the highest reported vote, by adopting the lowest.
        LowestVote = Row {
            name: "lowest-vote",
            label: mark!("Leaders adopt the lowest reported vote"),
            line: "P5",
            meaning: mark!("A leader adopts the lowest reported vote in each slot."),
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks the rule that a leader adopts the highest reported vote, by adopting an arbitrary one.
        AnyVote = Row {
            name: "any-vote",
            label: mark!("Leaders adopt any reported vote"),
            line: "P5",
            meaning: mark!("A leader adopts an arbitrary reported vote in each slot."),
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks the rule that a vote is reported with the ballot in which it was cast.
        PromiseAsVoteBallot = Row {
            name: "promise-as-vote-ballot",
            label: mark!("Acceptors report votes with the promised ballot"),
            line: "A3",
            meaning: mark!("An acceptor stores one ballot for both its promise and its votes, and reports votes with it."),
            breaks: Some((Agreement, 3, 1)),
            source: "Sutra, On the correctness of Egalitarian Paxos, 2020",
        },
        /// Breaks the rule that each slot's vote has its own ballot.
        OneVoteBallotForAll = Row {
            name: "one-vote-ballot-for-all",
            label: mark!("Acceptors store one ballot for all votes"),
            line: "A3",
            meaning: mark!("An acceptor stores only its latest vote's ballot and uses it for all slots."),
            breaks: Some((Agreement, 3, 2)),
            source: "PMS §3: each instance has its own vote",
        },
        /// Breaks the rule that an acceptor does not vote below its promise.
        AcceptIgnoresPromise = Row {
            name: "accept-ignores-promise",
            label: mark!("Acceptors vote below their promise"),
            line: "A5",
            meaning: mark!("An acceptor votes in any ballot, even one below its promise."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.2, P1a",
        },
        /// Breaks the rule that a promise covers every slot.
        PromiseForFirstSlotOnly = Row {
            name: "promise-for-first-slot-only",
            label: mark!("Acceptors honor their promise only in slot 1"),
            line: "A5",
            meaning: mark!("An acceptor honors its promise only in the first slot."),
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks the rule that slots are executed in order.
        ExecutesOutOfOrder = Row {
            name: "executes-out-of-order",
            label: mark!("Replicas execute slots out of order"),
            line: "L3",
            meaning: mark!("A replica executes a command as soon as it is chosen, even if earlier slots are missing."),
            breaks: Some((PrefixConsistency, 1, 2)),
            source: "PMS §3: a server executes command i after all earlier ones",
        },
        /// Breaks the rule that a command that was already executed is skipped. Real systems track such commands in
        /// client *sessions*.
        NoSessions = Row {
            name: "no-sessions",
            label: mark!("Servers do not detect retried commands"),
            line: "L3",
            meaning: mark!("Servers do not track executed commands, so a retried command is logged and executed again."),
            breaks: Some((ExactlyOnce, 1, 2)),
            source: "Paxos Made Moderately Complex, perform",
        },
        /// Breaks the rule that a client gets a reply only for a chosen command.
        AckAtFirstVote = Row {
            name: "ack-at-first-vote",
            label: mark!("Leaders reply after one vote"),
            line: "P8",
            meaning: mark!("A leader answers the client as soon as one acceptor has voted."),
            breaks: Some((AckedIsChosen, 1, 1)),
            source: "PMS §2.3",
        },
        /// Breaks the rule that a new leader fills gaps.
        GapLeftOpen = Row {
            name: "gap-left-open",
            label: mark!("Leaders leave gaps open"),
            line: "P6",
            meaning: mark!("A new leader does not fill empty slots below slots with reported votes."),
            breaks: Some((Decides, 2, 2)),
            source: "PMS §3: no-ops fill the gap",
        },
        /// Breaks the rule that gaps are filled with no-ops. This is harmless alone, but lets
        /// [`Mutation::AckWhenChosen`] violate real-time order with only two ballots.
        GapGetsCommand = Row {
            name: "gap-gets-command",
            label: mark!("Leaders fill gaps with commands"),
            line: "P6",
            meaning: mark!("A new leader fills a gap with the next command instead of a no-op. On its own, this is safe."),
            breaks: None,
            source: "PMS §3: it could, but no-ops let commands keep their order",
        },
        /// Breaks the rule that a client gets a reply only after its command is executed. This violates real-time order
        /// with three ballots, or with two under [`Mutation::GapGetsCommand`]. The number of ballots thus depends on
        /// another rule, so the model checker computes it, and [`Mutation::breaks`] returns `None`.
        AckWhenChosen = Row {
            name: "ack-when-chosen",
            label: mark!("Leaders reply before executing"),
            line: "P8",
            meaning: mark!("A leader replies once a command is chosen, even if earlier slots are open. This can reorder commands."),
            breaks: None,
            source: "Paxos Made Moderately Complex, perform",
        },
        /// Breaks the rule that the promise and the votes survive a crash.
        Amnesia = Row {
            name: "amnesia",
            label: mark!("Acceptors forget everything in a crash"),
            line: "A1",
            meaning: mark!("A crash erases an acceptor's promise and all its votes."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.5, stable storage",
        },
        /// Breaks the rule that the promise survives a crash.
        AmnesiaPromise = Row {
            name: "amnesia-promise",
            label: mark!("Acceptors forget their promise in a crash"),
            line: "A1",
            meaning: mark!("A crash erases an acceptor's promise, so it may vote in a ballot it promised to reject."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.5, stable storage",
        },
        /// Breaks the rule that the votes survive a crash.
        AmnesiaVote = Row {
            name: "amnesia-vote",
            label: mark!("Acceptors forget their votes in a crash"),
            line: "A1",
            meaning: mark!("A crash erases an acceptor's votes, so its next promise omits commands that may be chosen."),
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.5, stable storage",
        },
        /// Safe variant: an acceptor votes only in the ballot that it has promised.
        StrictAccept = Row {
            name: "strict-accept",
            label: mark!("Acceptors vote only in the promised ballot"),
            line: "A5",
            meaning: mark!("An acceptor votes only in the ballot it last promised."),
            breaks: None,
            source: "Lamport, The Part-Time Parliament (1998)",
        },
        /// Safe variant: a vote does not raise the promise, but never replaces a higher vote.
        KeepsHighestVote = Row {
            name: "keeps-highest-vote",
            label: mark!("Acceptors keep their highest vote instead of raising the promise"),
            line: "A6",
            meaning: mark!("A vote does not raise the promise, but a lower vote never overwrites a higher one in the same slot."),
            breaks: None,
            source: "CASSANDRA-17162",
        },
        /// Safe variant: a lost promise can be requested again.
        AnswersEqualPrepare = Row {
            name: "answers-equal-prepare",
            label: mark!("Acceptors answer the same Prepare again"),
            line: "A2",
            meaning: mark!("An acceptor answers a repeated Prepare with its promise and its current votes."),
            breaks: None,
            source: "phxpaxos (issue 34)",
        },
        /// Safe variant: an acceptor also reports its votes to a lower ballot.
        AnswersAnyPrepare = Row {
            name: "answers-any-prepare",
            label: mark!("Acceptors answer lower Prepares too"),
            line: "A2",
            meaning: mark!("An acceptor answers a Prepare below its promise by reporting its votes, and keeps the higher promise."),
            breaks: None,
            source: "Paxos, Phase1b(a) with m.bal ≠ maxBal[a], and maxBal never lowered",
        },
        /// Safe variant: an acceptor does not rely on ballots being unique.
        OneVotePerBallot = Row {
            name: "one-vote-per-ballot",
            label: mark!("Acceptors vote for one command per ballot and slot"),
            line: "A6",
            meaning: mark!("An acceptor never votes for two commands in one ballot and slot. With unique ballots this changes nothing."),
            breaks: None,
            source: "Voting, VoteFor(a, b, v): a has not voted in ballot b",
        },
    }
}

impl Mutation {
    /// Returns a description in a few words.
    pub fn label(self) -> &'static str {
        translate(self.row().label)
    }

    /// Returns the label, such as `A5`, of the line that this mutation changes in the playground's pseudocode.
    pub fn line(self) -> &'static str {
        self.row().line
    }

    /// Returns whether it is a safe variant rather than a broken rule.
    pub fn is_variant(self) -> bool {
        self.in_one_slot().is_some_and(Single::is_variant)
    }

    /// Returns the single-decree mutation that an acceptor applies to each slot in place of this one. Only the three
    /// amnesia mutations and the safe variants have one.
    fn in_one_slot(self) -> Option<Single> {
        Some(match self {
            Mutation::Amnesia => Single::Amnesia,
            Mutation::AmnesiaPromise => Single::AmnesiaPromise,
            Mutation::AmnesiaVote => Single::AmnesiaVote,
            Mutation::StrictAccept => Single::StrictAccept,
            Mutation::KeepsHighestVote => Single::KeepsHighestVote,
            Mutation::AnswersEqualPrepare => Single::AnswersEqualPrepare,
            Mutation::AnswersAnyPrepare => Single::AnswersAnyPrepare,
            Mutation::OneVotePerBallot => Single::OneVotePerBallot,
            _ => return None,
        })
    }

    /// Returns an explanation in a sentence or two.
    pub fn meaning(self) -> &'static str {
        translate(self.row().meaning)
    }

    /// Returns where the literature states the rule.
    pub fn source(self) -> &'static str {
        self.row().source
    }

    /// Returns the property that this mutation violates on its own, as `(property, ballots, slots)` with the size of
    /// the smallest model that shows it. Returns `None` for a safe variant, for [`Mutation::GapGetsCommand`] and for
    /// [`Mutation::AckWhenChosen`].
    pub fn breaks(self) -> Option<(Property, u32, u32)> {
        self.row().breaks
    }
}

/// A set of mutations, empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mutations(u32);

impl Mutations {
    /// Creates a set of the given mutations.
    pub fn of(mutations: impl IntoIterator<Item = Mutation>) -> Self {
        let all = mutations.into_iter();
        Self(all.fold(0, |all, one| all | 1 << one as u32))
    }

    /// Returns whether the set contains `mutation`.
    pub fn has(self, mutation: Mutation) -> bool {
        self.0 >> mutation as u32 & 1 == 1
    }

    /// Iterates over the mutations, in the order of [`Mutation::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Mutation> {
        Mutation::ALL.into_iter().filter(move |one| self.has(*one))
    }

    /// Returns the set with `mutation` added.
    pub fn with(self, mutation: Mutation) -> Self {
        Self(self.0 | 1 << mutation as u32)
    }

    /// Returns the set's amnesia mutations and safe variants as single-decree mutations, which an acceptor applies to
    /// each slot.
    pub fn in_one_slot(self) -> crate::protocol::Mutations {
        // A fast path: this runs for every message, and most runs have no mutation.
        if self.0 == 0 {
            return crate::protocol::Mutations::NONE;
        }
        crate::protocol::Mutations::of(self.iter().filter_map(Mutation::in_one_slot))
    }

    /// Returns the durable state that every crash loses under these mutations.
    pub fn amnesia(self) -> Amnesia {
        self.in_one_slot().amnesia()
    }
}
