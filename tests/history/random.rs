//! Applies random user actions to a run, and after each action compares the run with the oracle, which replays the
//! run's commands from the start. Also checks that saved sessions and share links restore such runs, and that a
//! corrupted session is either refused or restored as a consistent run.

use std::collections::BTreeMap;
use std::sync::Arc;

use paxos_playground::history::{BranchId, KeyframePolicy, Position, Run, Session};
use paxos_playground::scenario::{Asked, built_in};
use paxos_playground::simulation::{Command, Millis};

use super::oracle::{Commands, Dice, commands, oracle, random_command, scenario, snapshot};
use crate::support::seeds::{scaled, seeds};

fn assert_matches_oracle(run: &Run) {
    let commands = commands(run);
    let (cluster, events) = oracle(run.scenario(), &commands, run.cursor());
    assert_eq!(run.cluster(), &cluster);
    assert_eq!(run.events(), events);
    assert_eq!(cluster.now(), run.cursor().time);
    let (_, recorded) = oracle(run.scenario(), &commands, run.end());
    assert_eq!(run.recorded(), recorded);
    assert!(run.cursor() <= run.end());
}

/// Checks every branch against the oracle, and returns each branch's commands and length in steps.
fn check_branches(run: &Run) -> BTreeMap<BranchId, (Commands, u64)> {
    let summaries = run.branches().iter().map(|branch| {
        let mut copy = run.clone();
        copy.switch(branch.id()).unwrap();
        assert_eq!(copy.end(), branch.end());
        assert_matches_oracle(&copy);
        (branch.id(), (commands(&copy), copy.end().steps))
    });
    summaries.collect()
}

/// Performs a random user action. Returns the branch that the action deleted, if any.
fn random_action(run: &mut Run, dice: &mut Dice) -> Option<BranchId> {
    let any = run.branches()[dice.below(run.branches().len() as u64) as usize].id();
    match dice.below(20) {
        0..4 => run.apply(random_command(dice)),
        4..7 => {
            let before = run.cursor();
            let due = run.next_due();
            assert_eq!(run.step(), due.is_some());
            assert_eq!(run.cursor().steps, before.steps + u64::from(due.is_some()));
            assert_eq!(run.cursor().time, due.unwrap_or(before.time));
        }
        7..10 => {
            let time = Millis(run.cursor().time.0 + dice.below(150));
            run.run_until(time);
            assert_eq!(run.cursor().time, time);
            assert!(run.next_due().is_none_or(|due| due > time));
        }
        10..12 => {
            let time = Millis(dice.below(run.end().time.0 + 20));
            run.seek(time);
            assert_eq!(run.cursor().time, time.min(run.end().time));
            let next = run.recorded().get(run.events().len());
            assert!(next.is_none_or(|event| event.at > time));
        }
        12 => {
            let index = dice.below(run.recorded().len() as u64 + 1) as usize;
            let event = run.recorded().get(index).cloned();
            run.seek_event(index);
            assert!(run.events().len() > index || event.is_none());
            assert!(event.is_none_or(|event| event.at == run.cursor().time));
        }
        13..15 => {
            let before = run.cursor();
            assert_eq!(run.step_back(), before > Position::default());
            assert!(run.cursor() < before || before == Position::default());
        }
        15..17 => {
            let (before, command) = (snapshot(run), run.undoable().cloned());
            let left = run.branch().id();
            assert_eq!(run.undo(), command.is_some());
            if command.is_some() {
                assert_eq!(run.redoable(), command.as_ref());
                assert!(run.cursor().steps < before.cursor.steps);
                // Seeking keeps redo available, and redo restores the exact state. Running forward is not tried here,
                // because it may open a branch or extend the original one.
                let mut again = run.clone();
                again.seek(Millis(dice.below(500)));
                again.step_back();
                assert!(again.redo());
                assert_eq!(snapshot(&again), before);
                assert_eq!(again.branch().id(), left);
            }
        }
        17 => assert_eq!(run.redoable().is_some(), run.redo()),
        18 => run.switch(any).unwrap(),
        _ if dice.below(3) > 0 => {
            let position = Position {
                steps: dice.below(run.end().steps + 3),
                time: Millis(dice.below(run.end().time.0 + 20)),
            };
            run.seek_to(position);
        }
        _ if run.branches().len() > 3 => {
            run.delete(any).unwrap();
            return Some(any);
        }
        _ => run.rename_branch(any, "a name").unwrap(),
    }
    None
}

/// Performs `actions` random actions and checks the run after each.
fn check_random_session(seed: u64, actions: u64) {
    println!("seed {seed}");
    let dice = &mut Dice(seed);
    // Vary how often the run stores a copy of its cluster to seek from, and how much memory those copies may take.
    let policy = KeyframePolicy {
        every: 1 + dice.below(40) as u32,
        bytes: 1 << (10 + dice.below(8)),
    };
    let mut run = Run::with_keyframes(scenario(seed), policy).unwrap();
    let mut known = check_branches(&run);
    for action in 0..actions {
        let deleted = random_action(&mut run, dice);
        assert_matches_oracle(&run);
        // Check all branches only after every eighth action and after a deletion.
        if action % 8 != 7 && deleted.is_none() {
            continue;
        }
        // No history is lost: each branch still starts with the commands that it had at the last check, and is no
        // shorter.
        let mut now = check_branches(&run);
        for (id, (commands, end)) in known {
            if Some(id) == deleted {
                continue;
            }
            let (commands_now, end_now) = &now[&id];
            assert!(commands_now.starts_with(&commands), "a command is lost");
            assert!(*end_now >= end, "a branch got shorter");
        }
        if let Some(id) = deleted {
            assert!(now.remove(&id).is_none());
        }
        known = now;
    }
}

#[test]
fn seeking_matches_the_oracle_in_many_short_random_sessions() {
    for seed in seeds(2_000) {
        check_random_session(seed, 25);
    }
}

#[test]
fn seeking_matches_the_oracle_in_long_random_sessions() {
    for seed in 1_000_000..1_000_008 {
        check_random_session(seed, 200);
    }
}

/// Returns a session that contains only this run.
fn session_of(run: &Run) -> Session {
    let mut session = Session::new(run.scenario().clone()).unwrap();
    *session.run_mut() = run.clone();
    session
}

fn saved(run: &Run) -> String {
    session_of(run).save()
}

/// Returns a run after `actions` random actions.
fn random_run(seed: u64, actions: u64) -> Run {
    let dice = &mut Dice(seed);
    let mut run = Run::new(scenario(seed)).unwrap();
    for _ in 0..actions {
        random_action(&mut run, dice);
    }
    run
}

#[test]
fn random_runs_round_trip_through_sessions_and_links() {
    for seed in 0..600 {
        println!("seed {seed}");
        let run = random_run(seed, 60);
        let text = saved(&run);
        let session = Session::restore(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        let back = session.run();
        assert_matches_oracle(back);
        assert_eq!(back.cursor(), run.cursor());
        assert_eq!(back.end(), run.end());
        assert_eq!(back.branch().id(), run.branch().id());
        assert_eq!(back.events(), run.events());
        assert_eq!(check_branches(back), check_branches(&run));
        let names = |run: &Run| -> Vec<_> {
            let branches = run.branches().iter();
            branches
                .map(|branch| {
                    (
                        branch.name().map(String::from),
                        branch.parent(),
                        branch.fork(),
                    )
                })
                .collect()
        };
        assert_eq!(names(back), names(&run));
        assert_eq!(back.undoable(), run.undoable());
        assert_eq!(saved(back), text, "saving again gives the same text");
        // A link restores the same run too.
        let link = run.to_link();
        let linked = Run::from_link(&link).unwrap_or_else(|error| panic!("{error}\n{link}"));
        assert!(saved(&linked) == text, "seed {seed}");
        // `is_same_choice` compares what the user chose: the setup, script, narration and commands.
        assert!(linked.is_same_choice(&run));
        assert_eq!(linked.to_link(), link);
    }
}

/// A "choice" here is the user's input to a run, as compared by `Run::is_same_choice`, and not a value that Paxos
/// chose.
#[test]
fn runs_whose_scenarios_have_different_user_commands_are_not_the_same_choice() {
    let mut scenario = built_in("hello").unwrap();
    let plain = Run::new(scenario.clone().into()).unwrap();
    assert!(plain.is_same_choice(&plain.clone()));
    // `asked` holds the commands that a user gave during a recorded run.
    scenario.asked.push(Asked {
        at: Millis(1),
        after: 1,
        command: Command::Heal { link: None },
    });
    let asked = Run::new(scenario.into()).unwrap();
    assert!(!plain.is_same_choice(&asked));
}

#[test]
fn a_corrupted_session_never_panics() {
    let dice = &mut Dice(11);
    let mut texts: Vec<String> = (0..8).map(|seed| saved(&random_run(seed, 40))).collect();
    // A session in the current format is a list of share links, so corrupting it mostly just fails a link's checksum.
    // Add version 1 sessions too: they are plain JSON, which exposes each field to corruption.
    let old = include_str!("../links/session-of-version-1.json");
    texts.extend(std::iter::repeat_n(old.to_owned(), 8));
    let mut errors = 0;
    for round in 0..scaled(40_000) as usize {
        let mut bytes = texts[round % texts.len()].clone().into_bytes();
        for _ in 0..1 + dice.below(4) {
            let at = dice.below(bytes.len() as u64) as usize;
            match dice.below(4) {
                0 => bytes[at] = b'0' + dice.below(10) as u8,
                1 => bytes[at] = dice.below(128) as u8,
                2 if bytes.len() > 9 => drop(bytes.remove(at)),
                _ => bytes.truncate(at.max(9)),
            }
        }
        if let Ok(text) = String::from_utf8(bytes) {
            match Session::restore(&text) {
                Ok(session) => assert_matches_oracle(session.run()),
                Err(error) => {
                    errors += 1;
                    assert!(!error.to_string().is_empty());
                }
            }
        }
    }
    assert!(errors > scaled(20_000), "{errors}");
}

#[test]
fn a_session_with_many_runs_branches_and_long_values_is_restored() {
    let mut session = Session::from_run(Run::new(scenario(1)).unwrap());
    let proposer = session.run().scenario().setup.ids().next().unwrap();
    let run = session.run_mut();
    for number in 10..22 {
        let value = number.to_string().repeat(50_000).into();
        run.apply(Command::Propose {
            process: proposer,
            value,
        });
        run.run_until(Millis(run.cursor().time.0 + 500));
    }
    // With `true`, the new run is added beside the current one instead of replacing it.
    session.begin(scenario(2), true).unwrap();
    let run = session.run_mut();
    for _ in 0..201 {
        run.seek(Millis(20));
        run.apply(Command::Restart { process: proposer });
        run.run_until(Millis(40));
    }
    assert!(run.branches().len() > 200);
    for seed in 0..99 {
        session.begin(scenario(seed), true).unwrap();
    }
    let text = session.save();
    let back = Session::restore(&text).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(back.runs().len(), 101);
    assert_eq!(back.save(), text);
}

#[test]
fn a_repeatedly_proposed_value_is_saved_once() {
    let mut run = Run::new(scenario(1)).unwrap();
    let process = run.scenario().setup.ids().next().unwrap();
    let value: Arc<str> = "long".repeat(25_000).into();
    // Written out 60 times, the value would exceed the size limit of a session.
    for _ in 0..60 {
        let value = value.clone();
        run.apply(Command::Propose { process, value });
        run.run_until(Millis(run.cursor().time.0 + 500));
    }
    let text = saved(&run);
    assert!(text.len() < 200_000, "{}", text.len());
    let back = Session::restore(&text).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(back.run().events(), run.events());
}

#[test]
fn a_command_at_a_time_beyond_32_bits_is_restored() {
    let late = Millis(5_000_000_000);
    let mut run = Run::new(scenario(1)).unwrap();
    run.apply(Command::Hold { message: None });
    run.run_until(late);
    let acceptor = run.scenario().setup.ids().nth(2).unwrap();
    run.apply(Command::Restart { process: acceptor });
    let text = saved(&run);
    let back = Session::restore(&text).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(back.run().events(), run.events());
    assert_eq!(back.run().end().time, late);
    assert_eq!(saved(back.run()), text);
}

#[test]
fn all_runs_of_a_session_share_one_replay_budget() {
    let mut scenario = built_in("duel").unwrap();
    scenario.until = Millis(1_000_000_000);
    let mut run = Run::new(scenario.into()).unwrap();
    while run.events().len() < 100_000 {
        run.step();
    }
    let one = saved(&run);
    let (head, rest) = one.split_once("\"runs\":[").unwrap();
    let item = rest.strip_suffix("]}").unwrap();
    let session_with_copies =
        |count: usize| format!("{head}\"runs\":[{}]}}", vec![item; count].join(","));
    assert_eq!(
        Session::restore(&session_with_copies(2))
            .unwrap()
            .runs()
            .len(),
        2
    );
    let error = Session::restore(&session_with_copies(120))
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("exceeds the replay limit of 2000000 events"),
        "{error}"
    );
}

#[test]
fn an_unknown_session_version_is_reported() {
    let text = saved(&random_run(3, 10)).replacen("\"version\":2", "\"version\":3", 1);
    let error = Session::restore(&text).unwrap_err().to_string();
    assert!(error.contains("version"), "{error}");
}
