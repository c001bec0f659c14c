//! The golden transcripts (one line of text per event) of the built-in scenarios, compiled in so that browser tests can
//! use them too.

use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::Cluster;

use super::play::transcript;

macro_rules! transcripts {
    ($($id:literal),* $(,)?) => {
        &[$(($id, include_str!(concat!("../library/", $id, ".txt")))),*]
    };
}

/// The id and golden transcript of each built-in scenario.
pub const TRANSCRIPTS: &[(&str, &str)] = transcripts![
    "hello",
    "chosen-is-not-learned",
    "late-proposer",
    "highest-ballot-wins",
    "flexible-quorums",
    "duel",
    "duel-ends",
    "delayed-accept",
    "late-and-double-promise",
    "proposer-dies",
    "minority-down",
    "majority-down",
    "crash-with-storage",
    "rough-network",
    "minority-partition",
    "one-way-link",
    "quorum-loss",
    "chained",
    "accept-ignores-promise",
    "why-promise",
    "own-value-always",
    "shared-ballots",
    "accept-keeps-promise",
    "amnesia",
    "quorums-that-do-not-meet",
    "learner-adds-ballots",
    "stale-promise",
    "forgetful-proposer",
    "counts-messages",
    "promise-as-vote-ballot",
    "most-votes",
    "one-vote-learns",
    "first-vote-only",
    "strict-accept",
    "keeps-highest-vote",
    "answers-equal-prepare",
    "answers-any-prepare",
    "one-vote-per-ballot",
    "so-29880949",
    "so-29880949-broken",
    "ps-five-acceptors",
    "mypaxos-18",
    "cs-104890",
    "cs-104890-adding",
    "ongaro-chosen",
    "ongaro-seen",
    "ongaro-unseen",
    "mit-homework",
    "mit-same-value",
    "scylla-6299-ab",
    "scylla-6299-bc",
    "four-2-3",
    "four-2-2",
    "four-3-2",
    "live-cluster",
    "log-one-leader",
    "log-pipelining",
    "log-gap",
    "log-two-leaders",
    "log-catch-up",
    "log-asked-twice",
    "log-in-two-slots",
    "log-duel",
    "log-minority",
    "log-election",
    "log-clients",
    "log-no-sessions",
    "log-whole-log",
    "log-early-answer",
    "log-replace",
    "log-window",
    "log-old-promises",
    "log-lease",
    "log-slow-clock",
    "log-forgotten-grant",
    "log-early-read",
    "one-boss",
    "first-vote-wins",
];

/// Runs a scenario to its end. Returns the transcript of its events and the final cluster.
pub fn run_scenario(scenario: &Scenario) -> (String, Cluster) {
    let mut text = format!("# {}\n", scenario.title);
    let cluster = scenario.play(|cluster, events| {
        text += &transcript(&scenario.setup, cluster, events);
    });
    (text, cluster.expect("a parsed scenario is valid"))
}
