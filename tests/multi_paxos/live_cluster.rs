//! Tests the built-in live cluster: five Multi-Paxos servers and the client Ann, who sends commands continuously (a
//! workload). Also tests the `Ledger`, which lists the clients' operations and checks that they are linearizable.

use paxos_playground::base::{Amnesia, ProcessId};
use paxos_playground::clients::{Answer, Linearizability};
use paxos_playground::history::Run;
use paxos_playground::protocol::multi::Mutation;
use paxos_playground::scenario::{LIVE, Scenario, built_in};
use paxos_playground::simulation::{Command, Millis, Roles};
use paxos_playground::view::ledger::Ledger;
use paxos_playground::view::log_table::LogTable;

/// The server that is the first leader.
pub const A: ProcessId = ProcessId(0);
pub const ANN: ProcessId = ProcessId(5);

pub fn live() -> Scenario {
    built_in(LIVE).unwrap()
}

/// Runs a scenario until `time`, in milliseconds.
pub fn until(scenario: Scenario, time: u64) -> Run {
    let mut run = Run::new(scenario.into()).unwrap();
    run.run_until(Millis(time));
    run
}

pub fn crash(process: ProcessId) -> Command {
    Command::Crash {
        process,
        amnesia: Amnesia::NONE,
    }
}

fn ledger(run: &Run) -> Ledger {
    let mut ledger = Ledger::default();
    ledger.update(run);
    ledger
}

#[test]
fn a_client_sends_its_next_command_one_pause_after_each_reply() {
    let ledger = ledger(&until(live(), 5_000));
    assert!(ledger.operations.len() > 20);
    // The scenario's pause is 40 ms.
    for pair in ledger.operations.windows(2) {
        assert_eq!(pair[0].ended.unwrap().0 + 40, pair[1].asked.0);
    }
    assert_eq!(ledger.verdict, Linearizability::Holds);
}

#[test]
fn a_leader_crash_causes_a_retry_and_a_client_crash_a_failed_operation() {
    let mut run = until(live(), 700);
    run.apply(crash(A));
    run.run_until(Millis(3_000));
    let operations = ledger(&run).operations;
    assert!(
        operations
            .iter()
            .any(|its| its.last_asked > its.asked && its.answer.is_some())
    );
    while ledger(&run).operations.last().unwrap().ended.is_some() {
        run.step();
    }
    run.apply(crash(ANN));
    let failed = ledger(&run).operations.pop().unwrap();
    assert_eq!(
        (failed.ended, failed.answer),
        (Some(run.cluster().now()), None)
    );
    run.apply(Command::Restart { process: ANN });
    run.run_until(Millis(4_000));
    let after = ledger(&run);
    assert!(
        after
            .operations
            .iter()
            .any(|its| its.asked > failed.asked && matches!(its.answer, Some(Answer::Number(_))))
    );
    assert_eq!(after.verdict, Linearizability::Holds);
}

#[test]
fn a_client_that_joins_takes_up_the_workload() {
    let mut run = until(live(), 500);
    let ben = run.join(Roles::CLIENT, live().places[5]).unwrap();
    run.run_until(Millis(1_500));
    assert!(
        ledger(&run)
            .operations
            .iter()
            .filter(|its| its.client == ben)
            .count()
            > 2
    );
}

#[test]
fn an_incrementally_updated_ledger_equals_a_fresh_one() {
    let mut run = until(live(), 0);
    let mut followed = Ledger::default();
    for (time, command) in [
        (900, None),
        (400, Some(crash(A))),
        (2_000, None),
        (100, None),
        (1_300, Some(crash(ANN))),
    ] {
        run.seek(Millis(time));
        followed.update(&run);
        run.run_until(Millis(time));
        command.into_iter().for_each(|command| run.apply(command));
        followed.update(&run);
        assert_eq!(followed.operations, ledger(&run).operations);
        for row in LogTable::of(run.cluster(), 4).unwrap().rows {
            let numbers: Vec<_> = followed
                .numbers(row.id)
                .map(|(key, it)| (key.to_owned(), it))
                .collect();
            assert_eq!(numbers, row.numbers);
        }
    }
}

#[test]
fn a_violation_names_the_operations_that_conflict() {
    let mut scenario = live();
    scenario.setup.set_rule(Mutation::NoSessions.into(), true);
    let mut run = until(scenario, 300);
    let reply_in_flight = |run: &Run| {
        run.cluster()
            .in_flight()
            .find(|its| its.to == ANN)
            .map(|its| its.id)
    };
    while reply_in_flight(&run).is_none() {
        run.step();
    }
    let message = paxos_playground::simulation::Selector::Id(reply_in_flight(&run).unwrap());
    run.apply(Command::Drop { message });
    run.run_until(Millis(2_000));
    let ledger = ledger(&run);
    assert_eq!(ledger.verdict, Linearizability::Violated);
    let answers: Vec<_> = ledger
        .conflict
        .iter()
        .map(|index| ledger.operations[*index].answer)
        .collect();
    assert_eq!(
        answers,
        [3, 1].map(|number| Some(Answer::Number(Some(number))))
    );
}

#[test]
fn a_workload_survives_a_file_a_link_and_manual_delivery() {
    assert_eq!(Scenario::parse(&live().to_json()), Ok(live()));
    let run = until(live(), 1_200);
    assert_eq!(
        Run::from_link(&run.to_link()).unwrap().cluster(),
        run.cluster()
    );
    // `in_hand` returns the run switched to manual delivery.
    assert_eq!(
        run.in_hand().unwrap().cluster().operations(),
        run.cluster().operations()
    );
}

#[test]
fn a_workload_needs_multi_paxos_and_a_nonzero_pause() {
    let error = |json: String| Scenario::parse(&json).unwrap_err().0;
    let hello = built_in("hello").unwrap().to_json();
    assert!(
        error(hello.replacen('{', r#"{"workload": 5,"#, 1))
            .starts_with("workload requires multi-paxos")
    );
    assert!(
        error(
            live()
                .to_json()
                .replace(r#""workload": 40"#, r#""workload": 0"#)
        )
        .starts_with("workload is 0")
    );
}
