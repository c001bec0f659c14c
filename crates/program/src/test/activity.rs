//! Counts what a test's runs have done.

use serde::Serialize;

use crate::reply::Traits;
use crate::words::{count, list};

/// What the runs of a test have done, in all.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Activity {
    /// The runs.
    pub runs: u64,
    /// Their proposals, commands, deliveries, timers and crashes.
    pub steps: u64,
    /// The runs in which a value was learned.
    pub learned: u64,
    /// The keys that were committed.
    pub commits: u64,
    /// The commands that were answered.
    pub replies: u64,
    /// How often another server than before was the first to commit a key or to answer a command.
    pub leader_changes: u64,
    /// The crashes, each with its restart.
    pub crashes: u64,
    /// The steps that reached an `assert`.
    pub assertions: u64,
    /// The runs that tested termination, and terminated.
    pub terminations: u64,
    /// The runs that tested progress after their faults, and made it.
    pub recoveries: u64,
}

impl Activity {
    pub(super) fn add(&mut self, other: Self) {
        self.runs += other.runs;
        self.steps += other.steps;
        self.learned += other.learned;
        self.commits += other.commits;
        self.replies += other.replies;
        self.leader_changes += other.leader_changes;
        self.crashes += other.crashes;
        self.assertions += other.assertions;
        self.terminations += other.terminations;
        self.recoveries += other.recoveries;
    }

    pub(super) fn decisions(&self) -> u64 {
        self.learned + self.commits + self.replies
    }

    /// Such as "3 commits, 1 leader change and 0 crashes".
    pub(super) fn words(&self, traits: Traits) -> String {
        let counts = [
            (
                traits.uses_learn,
                self.learned,
                "value learned",
                "values learned",
            ),
            (traits.uses_commit, self.commits, "commit", "commits"),
            (traits.uses_reply, self.replies, "reply", "replies"),
            (
                traits.uses_commit || traits.uses_reply,
                self.leader_changes,
                "leader change",
                "leader changes",
            ),
            (
                self.assertions > 0 || !traits.decides(),
                self.assertions,
                "assertion reached",
                "assertions reached",
            ),
            (
                self.recoveries > 0,
                self.recoveries,
                "recovery from faults",
                "recoveries from faults",
            ),
            (true, self.crashes, "crash", "crashes"),
        ];
        let shown = counts.iter().filter(|it| it.0);
        list(&Vec::from_iter(shown.map(|(_, number, one, several)| {
            count(*number, one, several)
        })))
    }
}
