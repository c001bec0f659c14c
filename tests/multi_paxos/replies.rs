//! Tests how Multi-Paxos reports results: every answered command is in the clients' history, and the descriptions of
//! events and the table of the replicated log show the right results, quorums and conflicts.

use paxos_playground::base::ProcessId;
use paxos_playground::clients::{Answer, History, Linearizability};
use paxos_playground::history::Run;
use paxos_playground::protocol::{ExtensionRule, Invariant};
use paxos_playground::record::LogState;
use paxos_playground::scenario::{Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Names};
use paxos_playground::view::ledger::Ledger;
use paxos_playground::view::log_table::LogTable;

/// Runs a scenario and returns the sentence that describes each event.
pub(super) fn sentences(scenario: &Scenario) -> Vec<String> {
    let mut all = Vec::new();
    let played = scenario.play(|cluster, events| {
        let names = Names::new(&scenario.setup, cluster);
        all.extend(
            events
                .iter()
                .map(|event| names.fact(&event.fact).to_string()),
        );
    });
    played.unwrap();
    all
}

/// Returns the lease scenario, changed so that the deposed leader has a slow clock and the last read is proposed at
/// that server instead of at a client.
fn stale_read_at_a_server() -> Scenario {
    let mut scenario = built_in("log-lease").unwrap();
    scenario.script.pop();
    let (process, value) = (ProcessId(0), "get x".into());
    scenario
        .script
        .push((Millis(1_350), Command::Propose { process, value }));
    scenario.insert_entry(0, Millis(0), Command::Clock { process, speed: 25 });
    scenario
}

#[test]
fn a_stale_read_at_a_server_is_not_linearizable() {
    let scenario = stale_read_at_a_server();
    let cluster = scenario.play(|_, _| {}).unwrap();
    assert!(cluster.failure(Invariant::FreshReads).is_some());
    let (history, verdict) = History::checked(&cluster);
    let wrong = &history.commands[history.wrong.unwrap()];
    assert_eq!(
        (verdict, wrong.client, wrong.answer),
        (
            Linearizability::Violated,
            ProcessId(0),
            Some(Answer::Number(Some(1)))
        )
    );
    let log = LogState::of(&scenario.setup, &cluster).unwrap();
    // `direct` lists the commands that were proposed at a server instead of a client.
    assert_eq!(
        (log.clients.len(), log.direct.len()),
        (cluster.operations().len(), 1)
    );

    let mut run = Run::new(scenario.clone().into()).unwrap();
    run.run_until(scenario.until);
    let mut ledger = Ledger::default();
    ledger.update(&run);
    let shown = &ledger.operations[ledger.conflict[0]];
    assert_eq!((shown.client, shown.answer), (wrong.client, wrong.answer));
}

#[test]
fn replies_show_their_result() {
    let all = sentences(&stale_read_at_a_server());
    for (start, end) in [
        ("A answers “get x", "Result: 1"),
        ("A tells Ann that “set x 1”", "Result: 1"),
        ("A sends Reply(set x 1 → 1)", "to Ann"),
        ("Ann hears", "Result: 1"),
    ] {
        assert!(
            all.iter()
                .any(|its| its.starts_with(start) && its.ends_with(end)),
            "{start}: {all:#?}"
        );
    }
}

#[test]
fn votes_are_counted_against_the_configuration_that_was_used() {
    let mut scenario = Scenario::parse(
        r#"{"version": 1, "protocol": "multi-paxos", "window": 1, "until": 3000,
            "processes": [{"id": "A", "roles": ["proposer", "acceptor"]}, {"id": "B", "roles": ["proposer", "acceptor"]}],
            "script": [{"at": 0, "do": "reconfigure", "remove": ["B"]}, {"at": 900, "do": "propose", "process": "A", "value": "set x 2"}]}"#,
    )
    .unwrap();
    for (is_broken, count) in [(false, "A, 1 of 1"), (true, "A and B, 2 of 2")] {
        scenario
            .setup
            .set_rule(ExtensionRule::OldConfigForOneMoreSlot.into(), is_broken);
        let all = sentences(&scenario);
        let chosen = all
            .iter()
            .find(|its| its.contains("is chosen for slot 2"))
            .unwrap();
        assert!(chosen.contains(count), "{chosen}");
    }
}

#[test]
fn the_table_marks_both_commands_of_a_conflict_before_any_replica_learns_them() {
    let mut query = paxos_playground::question::Query::default();
    query.protocol = Some(paxos_playground::protocol::ProtocolName::MultiPaxos);
    (query.slots, query.broken) = (Some(1), vec!["own-value-always".into()]);
    let mut check = query.start(None, Default::default(), 1).unwrap();
    while !check.advance(100_000) {}
    let cluster = check
        .counterexample()
        .unwrap()
        .unwrap()
        .play(|_, _| {})
        .unwrap();
    let table = LogTable::newest(&cluster, 3).unwrap();
    let marked = table
        .rows
        .iter()
        .filter(|row| table.is_wrong(row, 0, &cluster));
    let commands: std::collections::BTreeSet<_> =
        marked.map(|row| row.cells[0].vote.unwrap().value).collect();
    assert_eq!(commands.len(), 2);
}

#[test]
fn a_repeated_command_says_that_its_result_is_from_the_earlier_execution() {
    let mut scenario = built_in("log-one-leader").unwrap();
    let propose = |(at, value): (u64, &str)| {
        (
            Millis(at),
            Command::Propose {
                process: ProcessId(0),
                value: value.into(),
            },
        )
    };
    scenario.script = [(0, "get x"), (500, "set x 9"), (900, "get x")]
        .map(propose)
        .into();
    scenario.until = Millis(1_000);
    let all = sentences(&scenario);
    let results: Vec<_> = all
        .iter()
        .filter_map(|its| its.split(". Result: ").nth(1))
        .collect();
    assert_eq!(
        results,
        ["nothing", "9", "nothing, from its earlier execution"]
    );
}

#[test]
fn a_conflict_names_a_command_that_no_log_holds_any_more() {
    let conflict_sentence = |id: &str| {
        let scenario = built_in(id).unwrap();
        let cluster = scenario.play(|_, _| {}).unwrap();
        let names = Names::new(&scenario.setup, &cluster);
        paxos_playground::view::log_status::conflicting_commands(&cluster, &names)
    };
    let conflict = conflict_sentence("log-whole-log").unwrap();
    let commands: Vec<_> = conflict.split(['“', '”']).skip(1).step_by(2).collect();
    assert!(
        commands.len() == 2 && commands[0] != commands[1],
        "{conflict}"
    );
    assert_eq!(conflict_sentence("log-gap"), None);
}
