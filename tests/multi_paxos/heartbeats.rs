//! Tests Multi-Paxos with heartbeats and leader election: it stays safe under random faults, and after healing a single
//! stable leader gets all commands executed.

use paxos_playground::base::ProcessId;
use paxos_playground::clients::History;
use paxos_playground::protocol::multi::Leader;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Event, Fact, Millis, Names, Setup};

use super::record::Record;
use super::support::nemesis::Nemesis;
use super::support::seeds::{seeds, tries_all};
use super::{clients, replicas, run_with_faults, violated_invariants};

/// Turns heartbeats on. For every fifth seed, the interval is shorter than the message delay.
fn with_heartbeats(setup: Setup, seed: u64) -> Setup {
    let every = if seed.is_multiple_of(5) { 30 } else { 100 };
    Setup {
        heartbeat: Some(Millis(every)),
        ..setup
    }
}

fn setup(seed: u64) -> Setup {
    let servers = 3 + (seed / 2 % 3) as u16;
    with_heartbeats(super::setup(seed, servers), seed)
}

/// Returns the leader state of each process that can lead.
fn leaders(cluster: &Cluster) -> Vec<(ProcessId, &Leader)> {
    let ids = cluster.processes().map(|(id, _)| id);
    let leader = |id| Some((id, cluster.process(id)?.node.multi()?.leader.as_ref()?));
    ids.filter_map(leader).collect()
}

/// Returns the number of ballots started in `events`.
fn ballots(events: &[Event]) -> usize {
    let begins = |event: &&Event| match &event.fact {
        Fact::Step { step, .. } => step.summary().name == "ballot-started",
        _ => false,
    };
    events.iter().filter(begins).count()
}

#[test]
fn no_schedule_violates_an_invariant_with_heartbeats() {
    let (mut chosen, mut heard) = (0, 0);
    for seed in seeds(2_000) {
        let setup = setup(seed);
        let (cluster, events) = run_with_faults(&setup, seed, 60);
        assert!(violated_invariants(&cluster).is_empty(), "seed {seed}");
        let record = Record::of(&setup, &events);
        assert_eq!(record.problems, Vec::<String>::new(), "seed {seed}");
        chosen += record.chosen();
        heard += events
            .iter()
            .filter(|event| match &event.fact {
                Fact::Step { step, .. } => step.summary().name == "leader-heard",
                _ => false,
            })
            .count();
    }
    if tries_all(2_000) {
        assert!(chosen > 3_000, "only {chosen} slots were ever chosen");
        assert!(heard > 10_000, "only {heard} heartbeats were received");
    }
}

#[test]
fn after_healing_one_stable_leader_finishes_all_commands() {
    for seed in seeds(600) {
        let setup = setup(seed);
        let (mut cluster, mut events) = run_with_faults(&setup, seed, 60);
        Nemesis::heal(&mut cluster, &mut events);
        cluster.run_until(cluster.now().after(Millis(10_000)), &mut events);
        let leading = leaders(&cluster).into_iter().filter(|(_, its)| its.leads());
        let leading: Vec<ProcessId> = leading.map(|(id, _)| id).collect();
        assert_eq!(leading.len(), 1, "seed {seed}: {leading:?}");
        for (id, leader) in leaders(&cluster) {
            assert!(leader.waiting().is_empty(), "seed {seed}: {id:?}");
            let follows = leader.other_leader().unwrap_or(id);
            assert_eq!(follows, leading[0], "seed {seed}: {id:?}");
        }
        let logs = replicas(&cluster);
        // Beyond the last chosen slot there may be votes without a quorum, which no replica needs to know.
        let chosen = (1..).take_while(|slot| cluster.chosen_in(*slot).is_some());
        let chosen = chosen.count() as u32;
        assert_eq!(cluster.chosen_in(chosen + 2), None, "seed {seed}: a gap");
        for (id, replica) in &logs {
            assert_eq!(replica.executed(), chosen, "seed {seed}: {id:?}");
            assert_eq!(replica.done(), logs[0].1.done(), "seed {seed}: {id:?}");
        }
        // The leader stays in place.
        let before = events.len();
        cluster.run_until(cluster.now().after(Millis(10_000)), &mut events);
        assert_eq!(ballots(&events[before..]), 0, "seed {seed}");
    }
}

#[test]
fn client_replies_are_linearizable_and_all_arrive_after_healing() {
    for seed in seeds(600) {
        let setup = with_heartbeats(clients::with_clients(seed), seed);
        let (mut cluster, mut events) = clients::run_with_faults(&setup, seed);
        assert!(violated_invariants(&cluster).is_empty(), "seed {seed}");
        assert_eq!(History::of(&cluster).wrong, None, "seed {seed}");
        Nemesis::heal(&mut cluster, &mut events);
        cluster.run_until(cluster.now().after(Millis(120_000)), &mut events);
        for (id, process) in cluster.processes() {
            let client = process.node.multi().and_then(|node| node.client.as_ref());
            let waits = client.map_or(0, |client| client.wanted().count());
            assert_eq!(waits, 0, "seed {seed}: {id:?}");
        }
        assert_eq!(History::of(&cluster).wrong, None, "seed {seed}");
    }
}

/// Runs three servers for three seconds, with A as the first leader and the extra entries in `script`. Returns a line
/// of text for each event.
fn transcript_of(script: &str) -> String {
    let server = |id| format!(r#"{{"id":"{id}","roles":["proposer","acceptor","learner"]}}"#);
    let servers = ["A", "B", "C"].map(server).join(",");
    let scenario = Scenario::parse(&format!(
        r#"{{"version":1,"protocol":"multi-paxos","heartbeat":100,"until":3000,"processes":[{servers}],
            "script":[{{"at":0,"do":"propose","process":"A","value":"set x 1"}},{script}]}}"#
    ));
    let scenario = scenario.unwrap();
    let mut transcript = String::new();
    let watch = |cluster: &Cluster, events: &[Event]| {
        let names = Names::new(&scenario.setup, cluster);
        for event in events {
            transcript += &format!("{}\n", names.fact(&event.fact));
        }
    };
    scenario.play(watch).unwrap();
    transcript
}

#[test]
fn a_command_lost_on_its_way_to_the_leader_is_forwarded_again() {
    let transcript = transcript_of(
        r#"{"at":1000,"do":"propose","process":"B","value":"add x 1"},
           {"at":1000,"do":"drop","message":{"kind":"request","from":"B","to":"A"}}"#,
    );
    let forwarded = transcript.matches("B forwards “add x 1” to A").count();
    assert!(forwarded > 1, "{transcript}");
    assert!(transcript.contains("B tells the client that “add x 1” is done"));
    // A ballot is written as round.proposer, so "2.A" or ".B" would mean that a new ballot has started.
    assert!(
        !transcript.contains("2.A") && !transcript.contains(".B"),
        "A stays the leader"
    );
}

#[test]
fn a_leader_that_gets_no_votes_retries_in_a_higher_ballot() {
    let transcript = transcript_of(
        r#"{"at":1000,"do":"propose","process":"A","value":"add x 1"},
           {"at":0,"do":"drop","message":{"kind":"accept","from":"A","to":"B","nth":2}},
           {"at":0,"do":"drop","message":{"kind":"accept","from":"A","to":"C","nth":2}}"#,
    );
    assert!(transcript.contains("Ballot 1.A times out"), "{transcript}");
    assert!(transcript.contains("“add x 1” is chosen for slot 2: A and "));
    assert!(
        !transcript.contains(".B") && !transcript.contains(".C"),
        "A stays the leader"
    );
}
