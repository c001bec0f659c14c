//! The rules of Multi-Paxos, each by what is done without it.

use crate::base::named_enum;

use super::Property;

struct Row {
    name: &'static str,
    meaning: &'static str,
    /// What breaks, how many ballots it takes, and how many slots.
    breaks: Option<(Property, u32, u32)>,
    source: &'static str,
}

use Property::{AckedIsChosen, Agreement, CommandsOnce, Decides, ExactlyOnce, PrefixConsistency};

named_enum! {
    /// One way to break a rule of Multi-Paxos. What single-decree Paxos has too has the same name there.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Mutation: Row {
        /// Breaks: a new leader first asks what was voted for.
        NoPhase1 = Row {
            name: "no-phase-1",
            meaning: "A new leader sends commands without asking for promises first.",
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §3: a new leader executes phase 1 for all instances",
        },
        /// Breaks: reported votes bind a leader.
        OwnValueAlways = Row {
            name: "own-value-always",
            meaning: "A leader proposes its own commands in slots with reported votes.",
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks: in every slot.
        LeaderReadsOneSlot = Row {
            name: "leader-reads-one-slot",
            meaning: "A leader adopts reported votes only in the first slot.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: a promise reports every slot.
        PromiseReportsLastSlot = Row {
            name: "promise-reports-last-slot",
            meaning: "A promise reports only the vote in the highest slot.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: the highest vote is taken for each slot by itself. Right in Raft, whose logs have no gaps.
        TakesOneWholeLog = Row {
            name: "takes-one-whole-log",
            meaning: "A leader copies the whole log, gaps included, from the promise with the highest vote, much as Raft relies on one log.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3; compare Raft §5.4.1",
        },
        /// Breaks: one quorum of promises speaks for all slots.
        LeaderMixesViews = Row {
            name: "leader-mixes-views",
            meaning: "A leader uses a different quorum of promises for each slot.",
            breaks: Some((CommandsOnce, 2, 2)),
            source: "PMS §3: one phase 1 for all instances",
        },
        /// Breaks: the highest vote binds.
        LowestVote = Row {
            name: "lowest-vote",
            meaning: "A leader adopts the lowest reported vote in each slot.",
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks the same.
        AnyVote = Row {
            name: "any-vote",
            meaning: "A leader adopts an arbitrary reported vote in each slot.",
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks: a vote keeps the ballot in which it was cast.
        PromiseAsVoteBallot = Row {
            name: "promise-as-vote-ballot",
            meaning: "An acceptor stores one ballot for both its promise and its votes, and reports votes with it.",
            breaks: Some((Agreement, 3, 1)),
            source: "Sutra, On the correctness of Egalitarian Paxos, 2020",
        },
        /// Breaks the same: here it is one for the votes of all slots.
        OneVoteBallotForAll = Row {
            name: "one-vote-ballot-for-all",
            meaning: "An acceptor stores only its latest vote's ballot and uses it for all slots.",
            breaks: Some((Agreement, 3, 2)),
            source: "PMS §3: each instance has its own vote",
        },
        /// Breaks: an acceptor votes in no ballot below its promise.
        AcceptIgnoresPromise = Row {
            name: "accept-ignores-promise",
            meaning: "An acceptor votes in any ballot, even one below its promise.",
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.2, P1a",
        },
        /// Breaks: a promise holds for every slot.
        PromiseForFirstSlotOnly = Row {
            name: "promise-for-first-slot-only",
            meaning: "An acceptor honors its promise only in the first slot.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: a slot is executed after the one below it.
        ExecutesOutOfOrder = Row {
            name: "executes-out-of-order",
            meaning: "A replica executes a command as soon as it is chosen, even if earlier slots are missing.",
            breaks: Some((PrefixConsistency, 1, 2)),
            source: "PMS §3: a server executes command i after all earlier ones",
        },
        /// Breaks: a command that was executed before is skipped.
        NoSessions = Row {
            name: "no-sessions",
            meaning: "Servers do not track executed commands, so a retried command is logged and executed again.",
            breaks: Some((ExactlyOnce, 1, 2)),
            source: "Paxos Made Moderately Complex, perform",
        },
        /// Breaks: an answer says that a command is chosen.
        AckAtFirstVote = Row {
            name: "ack-at-first-vote",
            meaning: "A leader answers the client as soon as one acceptor has voted.",
            breaks: Some((AckedIsChosen, 1, 1)),
            source: "PMS §2.3",
        },
        /// Breaks: a new leader closes gaps.
        GapLeftOpen = Row {
            name: "gap-left-open",
            meaning: "A new leader does not fill empty slots below slots with reported votes.",
            breaks: Some((Decides, 2, 2)),
            source: "PMS §3: no-ops fill the gap",
        },
        /// Breaks: it closes them with no-ops.
        GapGetsCommand = Row {
            name: "gap-gets-command",
            meaning: "A new leader fills a gap with the next command instead of a no-op. On its own, this is safe.",
            breaks: None,
            source: "PMS §3: it could, but no-ops let commands keep their order",
        },
        /// Breaks: an answer comes after the command was executed.
        AckWhenChosen = Row {
            name: "ack-when-chosen",
            meaning: "A leader replies once a command is chosen, even if earlier slots are open. This can reorder commands.",
            breaks: None,
            source: "Paxos Made Moderately Complex, perform",
        },
    }
}

impl Mutation {
    /// What is done without the rule, in one sentence.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// Where the rule stands.
    pub fn source(self) -> &'static str {
        self.row().source
    }

    /// The property that it breaks by itself, with how many ballots and slots it takes.
    pub fn breaks(self) -> Option<(Property, u32, u32)> {
        self.row().breaks
    }
}

/// A set of mutations, empty by default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mutations(u32);

impl Mutations {
    /// These.
    pub fn of(mutations: impl IntoIterator<Item = Mutation>) -> Self {
        let all = mutations.into_iter();
        Self(all.fold(0, |all, one| all | 1 << one as u32))
    }

    /// Whether this one is among them.
    pub fn has(self, mutation: Mutation) -> bool {
        self.0 >> mutation as u32 & 1 == 1
    }

    /// All of them, in the order of [`Mutation::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Mutation> {
        Mutation::ALL.into_iter().filter(move |one| self.has(*one))
    }

    /// The same with this one too.
    pub fn with(self, mutation: Mutation) -> Self {
        Self(self.0 | 1 << mutation as u32)
    }
}
