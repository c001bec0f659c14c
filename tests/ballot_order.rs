//! Checks that ballots are ordered by round and then by the proposer's position in the process list, and that the help,
//! the article and the type declarations say so.

use std::fs;
use std::path::Path;

use paxos_playground::base::{Ballot, ProcessId, Round};
use paxos_playground::protocol::single::AcceptorStep;
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Command, Fact, Millis, Names};

/// A ballot is written round.proposer. Z is listed before A, so 1.Z is lower than 1.A despite alphabetical order.
#[test]
fn ballots_are_ordered_by_round_and_then_by_position_in_the_process_list() {
    let scenario = r#"{"version": 1, "network": {"delay": [10, 10]}, "processes": [
        {"id": "Z", "roles": ["proposer"]}, {"id": "A", "roles": ["proposer"]},
        {"id": "V", "roles": ["acceptor"]}],
        "script": [{"at": 0, "do": "propose", "process": "A", "value": "x"},
                   {"at": 5, "do": "propose", "process": "Z", "value": "y"}]}"#;
    let scenario = Scenario::parse(scenario).unwrap();
    let mut refused = Vec::new();
    let cluster = scenario.play(|cluster: &Cluster, events| {
        for event in events {
            if let Fact::Step {
                step: AnyStep::Single(single::Step::Acceptor(step)),
                ..
            } = &event.fact
                && let AcceptorStep::PrepareRefused { ballot, promised } = *step
            {
                let names = Names::new(&scenario.setup, cluster);
                assert!(ballot < promised);
                refused.push([ballot, promised].map(|ballot| names.ballot_text(ballot)));
            }
        }
    });
    assert_eq!(refused, [["1.Z", "1.A"]]);
    let mut cluster = cluster.unwrap();
    // A higher round wins regardless of the proposer.
    let process = ProcessId(0);
    let mut events = Vec::new();
    cluster.apply(Command::Timeout { process }, &mut events);
    cluster.run_until(Millis(1_000), &mut events);
    let ballot = |round, proposer| Ballot {
        round: Round(round),
        proposer: ProcessId(proposer),
    };
    assert_eq!(
        cluster
            .process(ProcessId(2))
            .unwrap()
            .node
            .acceptor()
            .unwrap()
            .promised(),
        Some(ballot(2, 0))
    );
    assert!(ballot(1, 0) < ballot(1, 1) && ballot(1, 1) < ballot(2, 0));
}

#[test]
fn the_documentation_describes_the_same_ballot_order() {
    for file in [
        "crates/ui/src/app/shell/protocol_help.rs",
        "www/paxos-explained.html",
        "www/paxos_playground.d.ts",
        "crates/sim/src/base/ballot.rs",
    ] {
        let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(file)).unwrap();
        // Join the lines of doc comments, so that a phrase is found even if it is wrapped.
        let text = text
            .replace("\n///", "")
            .replace("\n   *", "")
            .replace('’', "'");
        let phrases = ["place in the list of processes", "place in this list"];
        assert!(phrases.iter().any(|phrase| text.contains(phrase)), "{file}");
        for wrong in ["joined later", "then the name", "compared by name"] {
            assert!(!text.contains(wrong), "{file}: {wrong}");
        }
    }
}
