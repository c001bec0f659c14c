//! Runs the example `paxos_over_udp` and validates its trace, both as it is and with each of its planted bugs.

use std::sync::Mutex;

use paxos_playground::conform::{Answer, Verdict};

use super::answer;

#[path = "../../examples/paxos_over_udp.rs"]
#[allow(dead_code)]
mod paxos_over_udp;

use paxos_over_udp::{Bug, run};

/// Runs the example and validates its trace.
fn run_and_validate(bug: Option<Bug>) -> Answer {
    let log = Mutex::new(Vec::new());
    run(bug, &log).unwrap();
    let text = String::from_utf8(log.into_inner().unwrap()).unwrap();
    answer(&text.lines().collect::<Vec<_>>())
}

#[test]
fn the_udp_example_conforms() {
    let answer = run_and_validate(None);
    assert_eq!(answer.verdict, Verdict::Conforms, "{answer:?}");
    assert!(answer.steps > 100);
}

#[test]
fn each_planted_bug_is_found() {
    for (bug, mutation) in [
        (Bug::HidesVote, "promise-hides-vote"),
        (Bug::IgnoresPromise, "accept-ignores-promise"),
        (Bug::Insists, "own-value-always"),
    ] {
        let found = run_and_validate(Some(bug));
        assert_eq!(found.verdict, Verdict::Violated, "{bug:?}");
        assert!(found.mutations.contains(&mutation), "{found:?}");
    }
}
