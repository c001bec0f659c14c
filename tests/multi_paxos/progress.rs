//! Checks that a cluster whose membership changes makes progress once faults stop, with and without heartbeats.

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::clients::{History, Linearizability, unanswered};
use paxos_playground::protocol::Change;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Cluster, Command, Event, Millis, Names};
use paxos_playground::view::log_status::upcoming_change;
use paxos_playground::view::server::{Role, Status};
use serde_json::{Value, json};

use super::violated_invariants;
use crate::support::nemesis::Nemesis;
use crate::support::seeds::{seeds, tries_all};

const CLIENT: ProcessId = ProcessId(0);

/// Returns a scenario with the client Ann (id 0), the servers A, B and C (ids 1 to 3), the spare servers D to I (ids 4
/// to 9), and the extra `fields`. A membership change takes effect `window` slots after the slot in which it is chosen.
fn scenario(fields: Value) -> Scenario {
    let server = |name: char| json!({"id": name, "roles": ["proposer", "acceptor", "learner"], "late": name > 'C'});
    let client = json!({"id": "Ann", "roles": ["client"]});
    let processes: Vec<_> = [client]
        .into_iter()
        .chain(('A'..='I').map(server))
        .collect();
    let mut file =
        json!({"version": 1, "protocol": "multi-paxos", "processes": processes, "window": 2});
    file.as_object_mut()
        .unwrap()
        .extend(fields.as_object().unwrap().clone());
    Scenario::parse(&file.to_string()).unwrap()
}

/// Returns a scenario that replaces all three servers at once, and then proposes a read at `reader`.
fn replacing_all(reader: &str, backoff: &str) -> Scenario {
    scenario(
        json!({"retry": {"backoff": backoff}, "until": 5000, "script": [
            {"at": 0, "do": "propose", "process": "Ann", "value": "set x 1"},
            {"at": 600, "do": "reconfigure", "add": ["D", "E", "F"], "remove": ["A", "B", "C"]},
            {"at": 1500, "do": "propose", "process": reader, "value": "get x"},
        ]}),
    )
}

#[test]
fn new_servers_catch_up_after_all_old_ones_are_replaced_at_once() {
    for reader in ["Ann", "D", "F"] {
        for backoff in ["none", "fixed", "random"] {
            let cluster = replacing_all(reader, backoff).play(|_, _| {}).unwrap();
            let (history, verdict) = History::checked(&cluster);
            let answered = history.commands.iter().filter(|its| its.answer.is_some());
            assert_eq!(
                (answered.count(), verdict),
                (2, Linearizability::Holds),
                "{reader} {backoff}"
            );
            assert_eq!(cluster.next_due(), None, "{reader} {backoff}");
        }
    }
}

#[test]
fn sentences_name_every_server_of_a_change() {
    let all = super::replies::sentences(&replacing_all("Ann", "none"));
    let changes: Vec<_> = all.iter().filter(|its| its.contains("replace A")).collect();
    assert!(changes.len() > 10);
    for sentence in changes {
        assert!(sentence.contains("A, B, C with D, E, F"), "{sentence}");
    }
}

#[test]
fn a_server_is_shown_as_removed_only_once_its_successors_have_its_log() {
    let scenario = replacing_all("Ann", "random");
    let mut cluster = scenario.cluster().unwrap();
    let shown = |cluster: &Cluster| {
        let status = Status::of(cluster, ProcessId(1), None).unwrap();
        (
            status.role,
            upcoming_change(cluster, &Names::new(&scenario.setup, cluster)),
        )
    };
    cluster.run_until(Millis(1_400), &mut Vec::new());
    assert_eq!(
        shown(&cluster),
        (
            Role::Leaving,
            "The new members still need the log of A, B and C. ".into()
        )
    );
    cluster.run_until(Millis(5_000), &mut Vec::new());
    assert_eq!(shown(&cluster), (Role::Removed, String::new()));
}

/// Crashes every server that is shown as removed, and returns their number.
fn switch_off_removed(cluster: &mut Cluster, events: &mut Vec<Event>) -> usize {
    let is_removed = |id: &ProcessId| {
        Status::of(cluster, *id, None).is_some_and(|its| its.role == Role::Removed)
    };
    let removed: Vec<_> = cluster
        .processes()
        .map(|(id, _)| id)
        .filter(is_removed)
        .collect();
    for &process in &removed {
        cluster.apply(
            Command::Crash {
                process,
                amnesia: Amnesia::NONE,
            },
            events,
        );
    }
    removed.len()
}

/// Returns a change that adds up to three spare servers and removes up to three members.
fn random_change(nemesis: &mut Nemesis, cluster: &Cluster) -> Command {
    let spare = (4..10)
        .map(ProcessId)
        .filter(|id| cluster.process(*id).is_none());
    let change = Change {
        add: spare.take(nemesis.between(0, 3) as usize).collect(),
        remove: cluster
            .quorums()
            .acceptors()
            .iter()
            .take(nemesis.between(0, 3) as usize)
            .collect(),
    };
    Command::Reconfigure {
        process: None,
        change,
    }
}

#[test]
fn commands_are_answered_once_faults_stop_although_removed_servers_are_switched_off() {
    let mut switched_off = 0;
    for seed in seeds(1_000) {
        let mut fields = json!({"seed": seed, "window": 1 + seed / 2 % 4, "retry": {"timeout": 300, "backoff": "random"}});
        if seed % 2 == 0 {
            fields["heartbeat"] = 100.into();
        }
        let (mut cluster, mut events) = (scenario(fields).cluster().unwrap(), Vec::new());
        let mut nemesis = Nemesis::new(seed).proposing(["add x 1", "get x", "set x 5", "add y 1"]);
        for _ in 0..nemesis.between(10, 80) {
            nemesis.inject(150, &mut cluster, &mut events);
            if nemesis.between(0, 5) == 0 {
                cluster.apply(random_change(&mut nemesis, &cluster), &mut events);
            }
        }
        Nemesis::heal(&mut cluster, &mut events);
        let value = "add z 1".into();
        cluster.apply(
            Command::Propose {
                process: CLIENT,
                value,
            },
            &mut events,
        );
        let deadline = cluster.now().after(Millis(600_000));
        while unanswered_since_restart(&cluster) {
            switched_off += switch_off_removed(&mut cluster, &mut events);
            cluster.run_until(cluster.now().after(Millis(100)), &mut events);
            events.clear();
            assert!(
                cluster.now() < deadline,
                "PAXOS_SEED={seed}: {} commands have no reply",
                unanswered(&cluster)
            );
        }
        assert_eq!(
            violated_invariants(&cluster),
            Default::default(),
            "PAXOS_SEED={seed}"
        );
        assert_eq!(
            History::checked(&cluster).1,
            Linearizability::Holds,
            "PAXOS_SEED={seed}"
        );
    }
    assert!(!tries_all(1_000) || switched_off > 500, "{switched_off}");
}

/// Returns whether the client is waiting for a reply. Commands from before its last crash do not count, because the
/// client has forgotten them.
fn unanswered_since_restart(cluster: &Cluster) -> bool {
    let node = cluster.process(CLIENT).unwrap().node.multi().unwrap();
    node.client.as_ref().unwrap().wanted().next().is_some()
}
