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
            meaning: "A leader puts its own commands where votes were reported to it.",
            breaks: Some((Agreement, 2, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks: in every slot.
        LeaderReadsOneSlot = Row {
            name: "leader-reads-one-slot",
            meaning: "A leader obeys the reported votes of the first slot only.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: a promise reports every slot.
        PromiseReportsLastSlot = Row {
            name: "promise-reports-last-slot",
            meaning: "A promise reports only the vote of the highest slot.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: the highest vote is taken for each slot by itself. Right in Raft, whose logs have no gaps.
        TakesOneWholeLog = Row {
            name: "takes-one-whole-log",
            meaning: "A leader takes over the whole log of the promise that reports the highest vote, gaps and \
                      all, as a leader of Raft may.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3, against Raft §5.4.1",
        },
        /// Breaks: one quorum of promises speaks for all slots.
        LeaderMixesViews = Row {
            name: "leader-mixes-views",
            meaning: "A leader reads each slot from the promises of another quorum.",
            breaks: Some((CommandsOnce, 2, 2)),
            source: "PMS §3: one phase 1 for all instances",
        },
        /// Breaks: the highest vote binds.
        LowestVote = Row {
            name: "lowest-vote",
            meaning: "A leader takes the reported vote of the lowest ballot in a slot.",
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks the same.
        AnyVote = Row {
            name: "any-vote",
            meaning: "A leader takes any of the votes that are reported in a slot.",
            breaks: Some((Agreement, 3, 1)),
            source: "PMS §2.2, P2c",
        },
        /// Breaks: a vote keeps the ballot in which it was cast.
        PromiseAsVoteBallot = Row {
            name: "promise-as-vote-ballot",
            meaning: "An acceptor keeps one ballot for its promise and its votes, and reports a vote with it.",
            breaks: Some((Agreement, 3, 1)),
            source: "Sutra, On the correctness of Egalitarian Paxos, 2020",
        },
        /// Breaks the same: here it is one for the votes of all slots.
        OneVoteBallotForAll = Row {
            name: "one-vote-ballot-for-all",
            meaning: "An acceptor keeps one ballot for its votes in all slots: that of the last one.",
            breaks: Some((Agreement, 3, 2)),
            source: "PMS §3: each instance has a vote of its own",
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
            meaning: "An acceptor keeps its promise in the first slot only.",
            breaks: Some((Agreement, 2, 2)),
            source: "PMS §3: phase 1 is for all instances at once",
        },
        /// Breaks: a slot is executed after the one below it.
        ExecutesOutOfOrder = Row {
            name: "executes-out-of-order",
            meaning: "A replica executes a command as soon as it is chosen, whatever is missing below it.",
            breaks: Some((PrefixConsistency, 1, 2)),
            source: "PMS §3: a server executes command i when it has executed all below",
        },
        /// Breaks: a command that was executed before is skipped.
        NoSessions = Row {
            name: "no-sessions",
            meaning: "Nobody remembers which commands of a client were executed, so one that it repeats is put \
                      into the log and executed again.",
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
            meaning: "A new leader leaves slots open of which nobody has said anything, below others that were \
                      voted for.",
            breaks: Some((Decides, 2, 2)),
            source: "PMS §3: no-ops fill the gap",
        },
        /// Breaks: it closes them with no-ops.
        GapGetsCommand = Row {
            name: "gap-gets-command",
            meaning: "A new leader closes a gap with the next command instead of a no-op. Alone that does no harm.",
            breaks: None,
            source: "PMS §3: it could, but no-ops let commands keep their order",
        },
        /// Breaks: an answer comes after the command was executed.
        AckWhenChosen = Row {
            name: "ack-when-chosen",
            meaning: "A leader answers the client when the command is chosen, though slots below it may be open. \
                      That can reorder commands.",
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
