//! Sample runs that exercise the features of the share link format, and assertions that compare two runs. The link
//! fuzzer uses them too.

use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::history::{BranchId, Run};
use paxos_playground::protocol::single::{Amnesia, Kind, Mutation, Mutations};
use paxos_playground::scenario::{Note, Place, Scenario, Subject, When, built_in};
use paxos_playground::simulation::Roles;
use paxos_playground::simulation::{
    Backoff, Chance, Command, DelayRange, Link, Millis, NetworkChange, Nth, Selector,
};

use super::support::nemesis::Nemesis;

fn open(scenario: Scenario) -> Run {
    Run::new(Arc::new(scenario)).unwrap()
}

/// Asserts that two runs are the same on every branch.
pub fn assert_same_run(one: &Run, other: &Run) {
    assert_eq!(one.scenario().notes, other.scenario().notes);
    assert_eq!(one.scenario().title, other.scenario().title);
    assert_eq!(one.scenario().summary, other.scenario().summary);
    assert_same_run_ignoring_prose(one, other);
}

/// Asserts that two runs are the same, apart from their titles, summaries and notes (captions).
pub fn assert_same_run_ignoring_prose(one: &Run, other: &Run) {
    let without_prose = |run: &Run| Scenario {
        title: Default::default(),
        summary: Default::default(),
        notes: Vec::new(),
        ..Scenario::clone(run.scenario())
    };
    assert_eq!(without_prose(one), without_prose(other));
    assert_eq!(one.cursor(), other.cursor());
    assert_eq!(one.branch().id(), other.branch().id());
    assert_eq!(one.branches().len(), other.branches().len());
    for (a, b) in one.branches().iter().zip(other.branches()) {
        let all = |branch: &paxos_playground::history::Branch| {
            let name = branch.name().map(String::from);
            (
                branch.id(),
                name,
                branch.parent(),
                branch.fork(),
                branch.end(),
            )
        };
        assert_eq!(all(a), all(b));
        let [mut one, mut other] = [one.clone(), other.clone()];
        one.switch(a.id()).unwrap();
        other.switch(a.id()).unwrap();
        assert!(one.commands().eq(other.commands()));
        assert_eq!(one.recorded(), other.recorded());
        assert_eq!(one.cursor(), other.cursor(), "each branch keeps its cursor");
    }
    assert_eq!(one.cluster(), other.cluster());
    assert_eq!(one.events(), other.events());
}

/// Returns the `hello` scenario, paused halfway.
pub fn hello() -> Run {
    let mut run = open(built_in("hello").unwrap());
    run.run_until(Millis(100));
    run
}

/// Returns a run of the first-vote protocol, with a branch on which a dropped message gives one value a majority.
pub fn first_vote() -> Run {
    let mut run = open(built_in("first-vote-wins").unwrap());
    run.run_until(Millis(170));
    run.seek(Millis(20));
    let (from, to) = (ProcessId(2), ProcessId(5));
    let (kind, nth) = (Kind::Suggest, 1);
    let message = Selector::Nth(Nth {
        kind,
        from,
        to,
        nth,
    });
    run.apply(Command::Drop { message });
    run.run_until(Millis(170));
    run
}

/// Returns a run of a custom cluster, with non-default settings and moved processes.
pub fn custom_cluster() -> Run {
    let mut scenario = built_in("hello").unwrap();
    scenario.add(Roles::ACCEPTOR, Place { x: 120.5, y: 40.0 });
    let both = Roles::PROPOSER.and(Roles::LEARNER);
    scenario.add(both, Place { x: 700.0, y: 599.9 });
    scenario.setup.processes[1].name = "Żółw 🐢".into();
    scenario.summary = "Your own cluster.".into();
    scenario.setup.seed = 12_345_678_901;
    scenario.setup.phase1 = Some(3);
    scenario.setup.phase2 = Some(2);
    scenario.setup.nack = false;
    scenario.setup.network.delay = DelayRange::new(5, 500).unwrap();
    scenario.setup.network.loss = Chance::per_million_of(15_000).unwrap();
    scenario.setup.network.duplicate = Chance::per_million_of(500_000).unwrap();
    scenario.setup.retry.timeout = Millis(300);
    scenario.setup.retry.backoff = Backoff::Random;
    scenario.notes = vec![Note {
        when: When::At(Millis(10)),
        title: "Mine".into(),
        text: "A note of <b>one's own</b>.".into(),
        about: Vec::new(),
    }];
    scenario.until = Millis(9_000);
    let mut run = open(scenario);
    run.run_until(Millis(700));
    run.seek(Millis(350));
    run.move_process(ProcessId(0), Place { x: 12.3, y: 345.6 });
    run
}

/// Returns a run with broken rules and a crash with amnesia.
pub fn broken_rules() -> Run {
    let mut scenario = built_in("amnesia").unwrap();
    let mutations = [
        Mutation::OwnValueAlways,
        Mutation::AmnesiaVote,
        Mutation::LearnerAddsBallots,
    ];
    scenario.setup.mutations = Mutations::of(mutations);
    scenario.summary = "Your own cluster.".into();
    let mut run = open(scenario);
    run.run_until(Millis(150));
    run.apply(Command::Crash {
        process: ProcessId(3),
        amnesia: Amnesia::PROMISE,
    });
    run.run_until(Millis(600));
    run
}

/// Returns a run whose quorums are given by weights and by sets of names.
pub fn uneven_quorums() -> Run {
    let mut scenario = built_in("hello").unwrap();
    let id = |name| scenario.setup.id_of(name).unwrap();
    let [a, b, c] = ["A", "B", "C"].map(id);
    scenario.setup.uneven.weights = vec![(a, 2)];
    scenario.setup.uneven.votes = vec![[a, b].into_iter().collect(), [b, c].into_iter().collect()];
    scenario.summary = "Quorums of its own.".into();
    let mut run = open(scenario);
    run.run_until(Millis(300));
    run
}

/// Returns a run with named and nested branches, undone commands and a deleted branch.
pub fn branches() -> Run {
    let mut run = open(built_in("hello").unwrap());
    let crash = |id| Command::Crash {
        process: ProcessId(id),
        amnesia: Amnesia::NONE,
    };
    let propose = |value: &str| Command::Propose {
        process: ProcessId(0),
        value: value.into(),
    };
    run.run_until(Millis(500));
    run.seek(Millis(60));
    run.apply(crash(1));
    run.run_until(Millis(400));
    run.apply(propose("World"));
    run.run_until(Millis(700));
    run.seek(Millis(420));
    run.apply(crash(2));
    run.run_until(Millis(800));
    run.undo();
    run.apply(crash(3));
    run.run_until(Millis(900));
    run.rename_branch(BranchId(1), "Without A").unwrap();
    run.rename_branch(BranchId(3), "<i>Without C</i>").unwrap();
    run.delete(BranchId(2)).unwrap();
    run.switch(BranchId(1)).unwrap();
    run.seek(Millis(500));
    run.undo();
    run.run_until(Millis(430));
    run
}

/// Returns a run that uses every command on messages and network links.
#[expect(clippy::too_many_lines, reason = "one row per kind of command")]
pub fn messages() -> Run {
    let mut scenario = built_in("hello").unwrap();
    scenario.setup.network.hold = true;
    let mut run = open(scenario);
    run.run_until(Millis(30));
    let to = |kind, from, to| {
        Selector::Nth(Nth {
            kind,
            from: ProcessId(from),
            to: ProcessId(to),
            nth: 1,
        })
    };
    let held: Vec<_> = run.cluster().held().map(|envelope| envelope.id).collect();
    let [first, second, third] = held[..] else {
        panic!("{held:?}")
    };
    let link = Link::one_way(ProcessId(0), ProcessId(2));
    let commands = [
        Command::Deliver {
            message: Selector::Id(first),
        },
        Command::Duplicate {
            message: Selector::Id(second),
        },
        Command::Drop {
            message: Selector::Id(second),
        },
        Command::Release {
            message: Some(Selector::Id(third)),
        },
        Command::Delay {
            message: Selector::Id(third),
            by: 25,
        },
        Command::Hold {
            message: Some(Selector::Id(third)),
        },
        Command::Hold {
            message: Some(to(Kind::Accept, 0, 3)),
        },
        Command::Drop {
            message: to(Kind::Accepted, 1, 4),
        },
        Command::Release { message: None },
        Command::Link {
            link,
            delay: DelayRange::new(200, 300).ok(),
        },
        Command::Link {
            link: Link::both_ways(ProcessId(0), ProcessId(3)),
            delay: None,
        },
        Command::Cut { link },
        Command::Heal { link: Some(link) },
        Command::Partition {
            groups: vec![
                vec![ProcessId(0), ProcessId(1)],
                vec![ProcessId(2), ProcessId(3), ProcessId(4)],
            ],
        },
        Command::Heal { link: None },
        Command::Network {
            change: NetworkChange {
                delay: DelayRange::new(10, 20).ok(),
                loss: Some(Chance::NEVER),
                duplicate: None,
            },
        },
        Command::Timeout {
            process: ProcessId(0),
        },
        Command::Crash {
            process: ProcessId(4),
            amnesia: Amnesia::VOTE,
        },
        Command::Restart {
            process: ProcessId(4),
        },
        Command::Hold { message: None },
    ];
    for command in commands {
        run.apply(command);
        let soon = Millis(run.cursor().time.0 + 7);
        run.run_until(soon);
    }
    run
}

/// Returns a run in which a script entry is canceled, a learner joins, and a proposer joins on a branch.
pub fn joined() -> Run {
    let mut run = open(built_in("duel").unwrap());
    let spot = |x: f64| Place { x, y: 300.0 };
    run.run_until(Millis(10));
    run.apply(Command::Cancel { entry: Some(1) });
    run.run_until(Millis(90));
    run.join(Roles::LEARNER, spot(510.5)).unwrap();
    run.run_until(Millis(250));
    run.seek(Millis(60));
    let late = run.join(Roles::PROPOSER, spot(220.0)).unwrap();
    run.apply(Command::Propose {
        process: late,
        value: "late".into(),
    });
    run.run_until(Millis(300));
    run
}

/// Returns a run with `processes` processes: one proposer, one learner, and the rest acceptors.
pub fn crowd(processes: usize) -> Run {
    let mut scenario = built_in("hello").unwrap();
    scenario.id = "crowd".into();
    let middle = Place { x: 500.0, y: 300.0 };
    while scenario.setup.processes.len() < processes {
        let id = scenario.add(Roles::ACCEPTOR, middle);
        // Use the names that these acceptors had when the link in `crowd-of-101.txt` was made.
        let acceptors = scenario.setup.processes.len() - 2;
        if acceptors > 8 {
            scenario.rename(id, &format!("A{acceptors}")).unwrap();
        }
    }
    let setup = scenario.setup.clone();
    let mut run = open(Scenario::new(setup, scenario.script));
    run.run_until(Millis(90));
    run
}

/// Returns a run of the first `steps` steps of the scenario `duel`, in which two proposers preempt each other forever.
pub fn endless(steps: u32) -> Run {
    let mut run = open(built_in("duel").unwrap());
    for _ in 0..steps {
        run.step();
    }
    run
}

/// Returns a run of the scenario `id` with a hundred random commands of every kind, some of them given in the past.
pub fn hundred_commands(id: &str) -> Run {
    let mut run = open(built_in(id).unwrap());
    let mut nemesis = Nemesis::with_every_fault(7);
    for nth in 0..100 {
        let pause = u64::from(nemesis.between(0, 200));
        run.run_until(Millis(run.cursor().time.0 + pause));
        if nth % 10 == 9 {
            let back = u64::from(nemesis.between(0, 400));
            run.seek(Millis(run.cursor().time.0.saturating_sub(back)));
        }
        let command = nemesis.command(run.cluster());
        run.apply(command);
    }
    run
}

#[test]
fn sample_runs_encode_to_their_stored_links_and_round_trip() {
    let all = [
        ("hello-in-the-middle", hello()),
        ("own-cluster", custom_cluster()),
        ("broken-rules", broken_rules()),
        ("branches-and-undo", branches()),
        ("messages-by-hand", messages()),
        ("who-joins-later", joined()),
        ("crowd-of-101", crowd(101)),
        ("first-votes", first_vote()),
        ("an-election", election()),
    ];
    for (name, run) in all {
        let link = run.to_link();
        println!("{name} ({} characters): {link}", link.len());
        let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/links");
        let stored = std::fs::read_to_string(format!("{folder}/{name}.txt")).unwrap_or_default();
        let stored = stored.lines().next();
        assert_eq!(
            stored,
            Some(&*link),
            "{name}: the link differs from the stored one"
        );
        let back = Run::from_link(&link).unwrap_or_else(|why| panic!("{name}: {why}"));
        assert_eq!(
            back.to_link(),
            link,
            "{name}: encoding the opened run gives the same link"
        );
        assert_same_run(&back, &run);
    }
}

/// Returns a Multi-Paxos run with heartbeats and a branch.
pub fn election() -> Run {
    let mut run = open(built_in("log-election").unwrap());
    run.run_until(Millis(900));
    run.seek(Millis(410));
    run.apply(Command::Propose {
        process: ProcessId(2),
        value: "set y 2".into(),
    });
    run.run_until(Millis(700));
    run
}

/// Returns a run with process names that were once allowed and are now refused.
pub fn odd_names() -> Run {
    let mut scenario = built_in("hello").unwrap();
    for (index, name) in [(1, "A\u{202e}evil"), (4, "\u{3164}")] {
        scenario.setup.processes[index].name = name.into();
    }
    // Notes refer to processes by name, so they must be updated too.
    for note in &mut scenario.notes {
        for (old, new) in [("{A}", "{A\u{202e}evil}"), ("{L}", "{\u{3164}}")] {
            note.title = note.title.replace(old, new);
            note.text = note.text.replace(old, new);
        }
        for subject in &mut note.about {
            let names = match subject {
                Subject::Process(name) => vec![name],
                Subject::Message { from, to, .. } => vec![from, to],
            };
            for name in names {
                match &**name {
                    "A" => *name = "A\u{202e}evil".into(),
                    "L" => *name = "\u{3164}".into(),
                    _ => {}
                }
            }
        }
    }
    let mut run = open(scenario);
    run.run_until(Millis(2_000));
    run
}
