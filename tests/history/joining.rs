//! Tests adding a process to a run in progress, which must not change the run's past, and the cancellation of scripted
//! commands. A process that joins after the start is called "late". The oracle replays a run's commands from the start,
//! without using `Run`.

use std::sync::Arc;

use paxos_playground::base::{Ballot, ProcessId};
use paxos_playground::history::{JoinError, Run, Session};
use paxos_playground::protocol::single::Message;
use paxos_playground::scenario::{Place, Scenario, built_in};
use paxos_playground::simulation::{
    Command, Fact, Link, Millis, Names, Refusal, Roles, Setup, SetupError,
};

use super::oracle::{Dice, commands, oracle, random_command, scenario, snapshot};

/// The position at which a joining process is drawn.
const SPOT: Place = Place { x: 500.0, y: 300.0 };

fn hello() -> Run {
    Run::new(Arc::new(built_in("hello").unwrap())).unwrap()
}

fn propose(run: &mut Run, process: ProcessId, value: &str) {
    let value = value.into();
    run.apply(Command::Propose { process, value });
}

fn learned(run: &Run, id: ProcessId) -> Option<String> {
    let vote = run.cluster().process(id)?.node.learner()?.learned()?;
    Some(run.cluster().text(vote.value).to_string())
}

#[test]
fn joining_preserves_the_past_and_can_be_undone_and_saved() {
    for seed in 0..300 {
        let dice = &mut Dice(seed);
        let mut run = Run::new(scenario(seed)).unwrap();
        for _ in 0..dice.below(12) {
            let time = Millis(run.cursor().time.0 + dice.below(120));
            run.run_until(time);
            match dice.below(8) {
                0 => run.seek(Millis(dice.below(300))),
                1 => drop(run.undo()),
                2 => run.apply(Command::Partition {
                    groups: vec![vec![ProcessId(0), ProcessId(1), ProcessId(2)]],
                }),
                _ => run.apply(random_command(dice)),
            }
        }
        let before = snapshot(&run);
        let branch_events = |run: &Run| -> Vec<_> {
            let all = run.branches().iter().map(|branch| {
                let mut copy = run.clone();
                copy.switch(branch.id()).unwrap();
                (branch.id(), branch.end(), copy.recorded().to_vec())
            });
            all.collect()
        };
        let known = branch_events(&run);
        let id = run.id();
        let roles = [
            Roles::PROPOSER,
            Roles::LEARNER,
            Roles::PROPOSER.and(Roles::LEARNER),
        ];
        let new = run.join(roles[dice.below(3) as usize], SPOT).unwrap();
        assert_eq!(run.id(), id, "joining must not start a new run");
        let events = run.events();
        assert_eq!(events.len(), before.events.len() + 1);
        assert_eq!(events.range(0..before.events.len()).to_vec(), before.events);
        assert_eq!(
            run.cursor().time,
            before.cursor.time,
            "joining must not move the cursor"
        );
        assert!(run.cluster().process(new).is_some());
        let now = branch_events(&run);
        for known in &known {
            // The join may have extended a branch, so compare only the prefix.
            let same = now.iter().find(|(id, ..)| *id == known.0).unwrap();
            assert_eq!(same.2[..known.2.len()], known.2[..], "seed {seed}");
        }
        // The oracle reaches the same state.
        let (cluster, events) = oracle(run.scenario(), &commands(&run), run.cursor());
        assert_eq!((run.cluster(), run.events().to_vec()), (&cluster, events));

        run.undo();
        let undone = snapshot(&run);
        assert!(
            run.cluster().process(new).is_none(),
            "undo removes the process"
        );
        assert_eq!(
            (undone.cursor, undone.events),
            (before.cursor, before.events)
        );
        run.redo();
        if run.scenario().setup.spec(new).roles.proposer {
            propose(&mut run, new, "late");
        }
        run.run_until(Millis(run.cursor().time.0 + 500));
        let text = Session::from_run(run.clone()).save();
        let restored = Session::restore(&text).unwrap();
        assert_eq!(snapshot(restored.run()), snapshot(&run));
        let linked = Run::from_link(&run.to_link()).unwrap();
        assert_eq!(snapshot(&linked), snapshot(&run));
    }
}

#[test]
fn a_late_learner_receives_only_votes_cast_after_it_joins() {
    let mut run = hello();
    run.run_until(Millis(1_000));
    let late = run.join(Roles::LEARNER, SPOT).unwrap();
    run.run_until(Millis(2_000));
    assert_eq!(
        learned(&run, late),
        None,
        "the votes were cast before the learner joined"
    );
    propose(&mut run, ProcessId(0), "World");
    run.run_until(Millis(3_000));
    assert_eq!(learned(&run, late).as_deref(), Some("Hello"));
}

#[test]
fn a_late_proposer_adopts_the_chosen_value() {
    let mut run = hello();
    run.run_until(Millis(1_000));
    let late = run.join(Roles::PROPOSER, SPOT).unwrap();
    assert_eq!(&*run.scenario().setup.spec(late).name, "Q");
    propose(&mut run, late, "World");
    propose(&mut run, late, "World");
    run.run_until(Millis(3_000));
    let (cluster, names) = (
        run.cluster(),
        Names::new(&run.scenario().setup, run.cluster()),
    );
    assert_eq!(names.value_text(cluster.chosen().unwrap().value), "Hello");
    let Ballot { proposer, .. } = cluster.votes_cast().last().unwrap().vote.ballot;
    assert_eq!(proposer, late);
    let joined = run.events().iter().find_map(|event| {
        let joins = matches!(event.fact, Fact::Joined { .. });
        joins.then(|| names.fact(&event.fact).to_string())
    });
    assert_eq!(joined.as_deref(), Some("Q joins as proposer"));
}

#[test]
fn a_process_takes_no_commands_or_messages_before_it_joins() {
    let mut run = hello();
    run.run_until(Millis(60));
    let late = run.join(Roles::LEARNER, SPOT).unwrap();
    let already_joined = Refusal::AlreadyThere;
    assert_eq!(
        run.cluster().check(&Command::Join { process: late }),
        Err(already_joined)
    );
    run.undo();
    let a = ProcessId(1);
    let cut = Command::Cut {
        link: Link::both_ways(a, late),
    };
    let crash = super::oracle::crash(late.0);
    for command in [cut, crash] {
        assert_eq!(run.cluster().check(&command), Err(Refusal::NotJoined));
    }
    // No message is sent to a process that has not joined.
    run.run_until(Millis(1_000));
    let mut events = run.recorded();
    let is_to = |fact: &Fact| matches!(fact, Fact::Sent(envelope) if envelope.to == late);
    assert!(!events.iter().any(|event| is_to(&event.fact)));
    // Joining again reuses the same process.
    assert_eq!(run.join(Roles::LEARNER, SPOT), Ok(late));
    // The five processes of `hello`, and one late learner.
    assert_eq!(run.scenario().setup.processes.len(), 6);
    propose(&mut run, ProcessId(0), "World");
    run.run_until(Millis(2_000));
    events = run.recorded();
    let accepted = |fact: &Fact| {
        matches!(fact, Fact::Sent(envelope)
        if envelope.to == late && matches!(envelope.message.single(), Some(Message::Accepted { .. })))
    };
    assert!(events.iter().any(|event| accepted(&event.fact)));
}

#[test]
fn a_process_that_joins_during_a_partition_reaches_both_sides() {
    let mut run = hello();
    run.run_until(Millis(10));
    let ids = |list: &[u16]| list.iter().copied().map(ProcessId).collect::<Vec<_>>();
    run.apply(Command::Partition {
        groups: vec![ids(&[0, 1]), ids(&[2, 3, 4])],
    });
    let late = run.join(Roles::PROPOSER, SPOT).unwrap();
    let cluster = run.cluster();
    assert!(
        ids(&[0, 1, 2, 3, 4])
            .iter()
            .all(|&id| !cluster.is_cut(late, id))
    );
    assert!(cluster.is_cut(ProcessId(1), ProcessId(2)));
}

#[test]
fn an_acceptor_cannot_join_late() {
    let mut run = hello();
    run.run_until(Millis(50));
    let before = snapshot(&run);
    for roles in [Roles::ACCEPTOR, Roles::ACCEPTOR.and(Roles::LEARNER)] {
        assert_eq!(run.join(roles, SPOT), Err(JoinError::Acceptor));
    }
    assert_eq!(snapshot(&run), before);
    let mut setup = Setup::clone(&run.scenario().setup);
    setup.late.insert(ProcessId(2));
    assert_eq!(setup.validate(), Err(SetupError::LateAcceptor { index: 2 }));
    let file = run.scenario().to_json();
    let file = file.replace(r#""id": "A", "#, r#""id": "A", "late": true, "#);
    assert_eq!(
        Scenario::parse(&file)
            .unwrap_err()
            .to_string()
            .split(" (")
            .next(),
        Some("processes[1].late must be false: an acceptor cannot join late without a window")
    );
}

#[test]
fn joining_an_overlong_run_fails_and_changes_nothing() {
    let mut scenario = built_in("duel").unwrap();
    scenario.until = Millis(u64::MAX / 2);
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    while run.recorded().len() < 2_000_000 {
        assert!(run.step(), "a duel never ends");
    }
    let before = (run.cursor(), run.scenario().clone());
    let why = run.join(Roles::LEARNER, SPOT).unwrap_err();
    assert_eq!(why, JoinError::TooLong);
    assert_eq!((run.cursor(), run.scenario().clone()), before);
}

#[test]
fn a_scenario_file_can_script_joins_and_cancellations() {
    let text = r#"{"version": 1, "processes": [
        {"id": "P", "roles": ["proposer"]}, {"id": "A", "roles": ["acceptor"]},
        {"id": "L", "roles": ["learner"], "late": true}],
        "script": [{"at": 0, "do": "propose", "process": "P", "value": "x"},
            {"at": 70, "do": "join", "process": "L"},
            {"at": 80, "do": "propose", "process": "P", "value": "y"},
            {"at": 500, "do": "crash", "process": "P"},
            {"at": 90, "do": "cancel", "entry": 3}]}"#;
    let scenario = Scenario::parse(text).unwrap();
    assert_eq!(Scenario::parse(&scenario.to_json()).as_ref(), Ok(&scenario));
    let mut joined = None;
    let end = scenario
        .play(|cluster, events| {
            for event in events {
                let sentence = Names::new(&scenario.setup, cluster)
                    .fact(&event.fact)
                    .to_string();
                if sentence == "L joins as learner" {
                    joined = Some(event.at);
                }
                assert!(
                    !sentence.contains("crashes"),
                    "the crash was canceled: {sentence}"
                );
            }
        })
        .unwrap();
    assert_eq!(joined, Some(Millis(70)));
    assert!(end.process(ProcessId(2)).is_some());
    assert!(!end.votes_cast().is_empty());
    let late = |field: &str| {
        let bad = text.replace(r#""late": true"#, field);
        Scenario::parse(&bad).unwrap_err().to_string()
    };
    assert!(
        late(r#""late": 1"#).starts_with("processes[2].late"),
        "{}",
        late(r#""late": 1"#)
    );
}

#[test]
fn script_entries_can_be_canceled_one_by_one_or_all_at_once() {
    let mut scenario = built_in("duel").unwrap();
    scenario.script.truncate(2);
    let count = scenario.script.len();
    let mut run = Run::new(Arc::new(scenario)).unwrap();
    // Returns the indices of the script entries that are still to come.
    let planned = |run: &Run| -> Vec<u32> {
        let all = run.cluster().planned();
        all.filter_map(|(_, entry, _)| entry).collect()
    };
    assert_eq!(planned(&run), (0..count as u32).collect::<Vec<_>>());
    run.apply(Command::Cancel { entry: Some(1) });
    assert_eq!(planned(&run), [0]);
    let none = Err(Refusal::NotPlanned);
    assert_eq!(
        run.cluster().check(&Command::Cancel { entry: Some(1) }),
        none
    );
    assert_eq!(
        run.cluster().check(&Command::Cancel { entry: Some(77) }),
        none
    );
    run.apply(Command::Cancel { entry: None });
    assert_eq!(planned(&run), [0; 0]);
    assert_eq!(run.cluster().check(&Command::Cancel { entry: None }), none);
    run.run_until(Millis(1_000));
    assert!(
        !run.events()
            .iter()
            .any(|event| matches!(event.fact, Fact::Sent(_))),
        "no proposal remains"
    );
    run.undo();
    run.undo();
    assert_eq!(planned(&run), [0, 1], "undo restores the script");
}
