//! The safe variants of Paxos that a trace can show: departures from Lamport's exact rules that are not violations.

/// A safe variant. If the simulator also has it, the name is the same there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    AnswersEqualPrepare,
    AnswersAnyPrepare,
    KeepsHighestVote,
    PromiseFromSlot,
    ReportsLearned,
    FirstBallotSkipsPhase1,
}

impl Variant {
    pub const ALL: [Self; 6] = [
        Self::AnswersEqualPrepare,
        Self::AnswersAnyPrepare,
        Self::KeepsHighestVote,
        Self::PromiseFromSlot,
        Self::ReportsLearned,
        Self::FirstBallotSkipsPhase1,
    ];

    pub fn name(self) -> &'static str {
        self.row().0
    }

    /// Returns what a process does under this variant, as a phrase that follows the process's name.
    pub fn meaning(self) -> &'static str {
        self.row().1
    }

    /// Returns the label, such as `A2`, of the line that this variant departs from in the playground's pseudocode of
    /// Paxos.
    pub fn rule(self) -> &'static str {
        self.row().2
    }

    /// Returns the variant's name, meaning and line of the pseudocode.
    fn row(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::AnswersEqualPrepare => (
                "answers-equal-prepare",
                "answers a Prepare for a ballot it is already in",
                "A2",
            ),
            Self::AnswersAnyPrepare => (
                "answers-any-prepare",
                "answers a Prepare below its highest ballot",
                "A2",
            ),
            Self::KeepsHighestVote => (
                "keeps-highest-vote",
                "votes in a ballot below an earlier vote, which is safe only if it keeps the higher vote",
                "A6",
            ),
            Self::PromiseFromSlot => (
                "promise-from-slot",
                "votes in a lower ballot in a slot that its promise does not cover",
                "A5",
            ),
            Self::ReportsLearned => (
                "reports-learned",
                "reports a value that it learned as its vote",
                "A3",
            ),
            Self::FirstBallotSkipsPhase1 => (
                "first-ballot-skips-phase-1",
                "takes part in the lowest ballot without phase 1",
                "P4",
            ),
        }
    }
}
