//! Checks that each built-in scenario shows what it is meant to show: its transcript (one sentence per event) must
//! contain a few key sentences in order. Unlike the golden transcripts in `tests/library`, these lists are never
//! regenerated.

mod multi_paxos;
mod single_decree;

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::scenario::{BUILT_IN, COURSE, built_in};
use paxos_playground::simulation::Command;

use crate::support::library::run_scenario;

#[test]
fn every_transcript_has_its_key_sentences_in_order() {
    let all = [single_decree::KEY_SENTENCES, multi_paxos::KEY_SENTENCES].concat();
    // A new lesson needs no entry, because its own file says what its run and its exercise must show.
    for (id, _) in &BUILT_IN[COURSE.len()..] {
        assert!(
            all.iter().any(|it| it.0 == *id),
            "{id} has no key sentences"
        );
    }
    for (id, sentences) in all {
        let (transcript, _) = run_scenario(&built_in(id).unwrap());
        let mut rest = transcript.as_str();
        for sentence in sentences {
            let Some(at) = rest.find(sentence) else {
                panic!("{id}: “{sentence}” is missing or out of order");
            };
            rest = &rest[at..];
        }
    }
    let (duel, _) = run_scenario(&built_in("duel").unwrap());
    assert!(!duel.contains("votes for"), "no acceptor ever votes");
    let (stuck, cluster) = run_scenario(&built_in("first-vote-wins").unwrap());
    assert!(!stuck.contains("is chosen"), "no value ever has two votes");
    let why = cluster.obstacle().unwrap().to_string();
    assert_eq!(
        why,
        "the vote is split: no value can get more than 1 of the 2 votes needed"
    );
    let (_, mut decided) = run_scenario(&built_in("one-boss").unwrap());
    for process in [ProcessId(0), ProcessId(1)] {
        let amnesia = Amnesia::NONE;
        decided.apply(Command::Crash { process, amnesia }, &mut Vec::new());
    }
    assert_eq!(decided.obstacle(), None, "there is nothing more to choose");
    let (one_way, _) = run_scenario(&built_in("one-way-link").unwrap());
    assert!(
        !one_way.contains("P knows that"),
        "P never hears that its value is chosen"
    );
}
