//! Checks that ballots are ordered by round and then by the proposer's position in the process list.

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
