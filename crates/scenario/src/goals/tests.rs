//! Tests that each challenge (a `Goal`) can be solved, and is not solved by accident.

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Kind, Mutation, Mutations};
use crate::simulation::{Command, Link, Millis, Nth, Roles, Selector, Setup};

use super::*;

const A: ProcessId = ProcessId(1);
const C: ProcessId = ProcessId(3);
const P: ProcessId = ProcessId(0);
const L: ProcessId = ProcessId(4);
const Q: ProcessId = ProcessId(5);

fn crash(process: ProcessId) -> Command {
    let amnesia = Amnesia::NONE;
    Command::Crash { process, amnesia }
}

fn propose(process: ProcessId, value: &str) -> Command {
    let value = value.into();
    Command::Propose { process, value }
}

fn named(id: &str) -> &'static Goal {
    GOALS.iter().find(|challenge| challenge.id == id).unwrap()
}

/// A challenge's id, the rules to break, and the commands with their times in milliseconds.
type Solution = (&'static str, &'static [Mutation], Vec<(u64, Command)>);

/// Applies the commands at their times, plays the run for up to 9 simulated seconds, and returns the challenge's
/// status.
fn attempt(id: &str, broken: &[Mutation], commands: &[(u64, Command)]) -> Standing {
    let challenge = named(id);
    let (started, mut scenario) = StartedGoal::begin(challenge);
    scenario.setup.mutations = Mutations::of(broken.iter().copied());
    let mut cluster = scenario.cluster().unwrap();
    let mut events = Vec::new();
    for (at, command) in commands {
        cluster.run_until(Millis(*at), &mut events);
        cluster.apply(command.clone(), &mut events);
    }
    while cluster.next_due().is_some_and(|due| due < Millis(9_000)) {
        cluster.step(&mut events);
    }
    started.standing(&Attempt {
        setup: &scenario.setup,
        cluster: &cluster,
        events: &events.iter().collect::<Vec<_>>(),
        commands: &commands
            .iter()
            .map(|(_, command)| command)
            .collect::<Vec<_>>(),
    })
}

fn is_reached(standing: Standing) -> bool {
    matches!(standing, Standing::Reached(_))
}

#[test]
fn each_challenge_has_a_solution_and_is_not_solved_by_doing_nothing() {
    for challenge in GOALS.iter().filter(|challenge| !challenge.by_hand) {
        let idle = attempt(challenge.id, &[], &[]);
        assert!(
            matches!(idle, Standing::Open(_)),
            "{} {idle:?}",
            challenge.id
        );
    }
    let world = || propose(Q, "World");
    let solutions: [Solution; 6] = [
        ("overtake", &[], vec![(50, crash(P)), (100, world())]),
        ("one-crash", &[], vec![(10, crash(P))]),
        ("unheard", &[], vec![(0, crash(L))]),
        ("six-messages", &[], vec![(0, crash(C))]),
        (
            "five-rounds",
            &[],
            vec![
                (0, world()),
                (5, Command::Timeout { process: P }),
                (10, Command::Timeout { process: Q }),
                (15, Command::Timeout { process: P }),
                (20, Command::Timeout { process: Q }),
                (25, Command::Timeout { process: P }),
                (30, Command::Timeout { process: Q }),
                (35, Command::Timeout { process: P }),
                (110, crash(P)),
                (110, crash(Q)),
            ],
        ),
        (
            "two-values",
            &[Mutation::OwnValueAlways],
            vec![(400, world())],
        ),
    ];
    for (id, broken, commands) in &solutions {
        let standing = attempt(id, broken, commands);
        assert!(is_reached(standing.clone()), "{id}: {standing:?}");
    }
    let solved = solutions.iter().map(|(id, ..)| *id);
    // The challenges in manual delivery are solved in their own file, and those about Multi-Paxos in
    // `tests/multi_paxos/shared_features.rs`.
    let possible = GOALS.iter().filter(|challenge| {
        !challenge.impossible && !challenge.by_hand && !super::MULTI_PAXOS.contains(challenge)
    });
    assert!(
        possible.map(|challenge| challenge.id).eq(solved),
        "all are solved here"
    );
}

#[test]
fn forbidden_faults_and_broken_rules_do_not_solve_a_challenge() {
    let world = || propose(Q, "World");
    let broken = attempt("overtake", &[Mutation::OwnValueAlways], &[(0, world())]);
    assert!(matches!(broken, Standing::Void(_)));
    let forgets = Command::Crash {
        process: A,
        amnesia: Amnesia::ALL,
    };
    assert!(matches!(
        attempt("no-way", &[], &[(0, forgets)]),
        Standing::Void(_)
    ));
    let cut = Command::Cut {
        link: Link::both_ways(P, A),
    };
    let more = attempt("one-crash", &[], &[(0, cut), (10, crash(P))]);
    assert!(matches!(more, Standing::Open(_)), "more than a crash");
    let two = attempt("one-crash", &[], &[(10, crash(A)), (10, crash(C))]);
    assert!(matches!(two, Standing::Open(_)), "{two:?}");
}

#[test]
fn impossible_challenge_is_not_solved_by_a_rival_and_a_crash() {
    let world = || propose(Q, "World");
    for at in (0..300).step_by(7) {
        let standing = attempt("no-way", &[], &[(at, world()), (at + 40, crash(A))]);
        assert!(!is_reached(standing));
    }
}

#[test]
fn a_held_message_does_not_count_as_never_learned() {
    let accepted_from_a = |to| {
        Selector::Nth(Nth {
            kind: Kind::Accepted,
            from: A,
            to,
            nth: 1,
        })
    };
    let held = [
        (0, crash(C)),
        (
            0,
            Command::Hold {
                message: Some(accepted_from_a(L)),
            },
        ),
    ];
    assert!(matches!(attempt("unheard", &[], &held), Standing::Open(_)));
    let forgotten = [(400, crash(L))];
    let standing = attempt("unheard", &[], &forgotten);
    assert!(matches!(standing, Standing::Open(_)), "L knew it once");
    let dropped = [
        (0, crash(C)),
        (
            0,
            Command::Drop {
                message: accepted_from_a(L),
            },
        ),
    ];
    assert!(is_reached(attempt("unheard", &[], &dropped)));
}

#[test]
fn challenge_ids_are_unique() {
    for (index, challenge) in GOALS.iter().enumerate() {
        for (other, another) in GOALS.iter().enumerate() {
            assert_eq!(challenge == another, index == other);
        }
        assert_eq!(named(challenge.id), challenge);
    }
}

#[test]
fn a_join_voids_the_attempt_until_it_is_undone() {
    let (started, scenario) = StartedGoal::begin(named("overtake"));
    let mut run = crate::history::Run::new(scenario.into()).unwrap();
    let standing = |run: &crate::history::Run| {
        started.standing(&Attempt {
            setup: &run.scenario().setup,
            cluster: run.cluster(),
            events: &[],
            commands: &[],
        })
    };
    let spot = crate::scenario::Place { x: 0.0, y: 0.0 };
    run.join(Roles::LEARNER, spot).unwrap();
    assert!(matches!(standing(&run), Standing::Void(_)));
    run.undo();
    assert!(matches!(standing(&run), Standing::Open(_)));
}

/// Returns a challenge's status after the model checker has found no solution, and before any command. `checked` edits
/// the setup that was model-checked, and `tried` edits the setup of the attempt.
fn after_proof(id: &str, checked: fn(&mut Setup), tried: fn(&mut Setup)) -> Standing {
    let (mut started, mut scenario) = StartedGoal::begin(named(id));
    let mut proved = scenario.setup.clone();
    checked(&mut proved);
    started.prove(&proved, "No schedule does it.".into());
    tried(&mut scenario.setup);
    started.standing(&Attempt {
        setup: &scenario.setup,
        cluster: &scenario.cluster().unwrap(),
        events: &[],
        commands: &[],
    })
}

#[test]
fn impossible_challenge_needs_a_proof_about_its_unchanged_cluster() {
    let same: fn(&mut Setup) = |_| {};
    let with_amnesia: fn(&mut Setup) = |setup| setup.mutations = Mutations::of([Mutation::Amnesia]);
    let larger: fn(&mut Setup) = |setup| setup.phase1 = Some(3);
    let smaller: fn(&mut Setup) = |setup| drop(setup.processes.remove(1));
    assert!(is_reached(after_proof("no-way", same, same)));
    for other in [with_amnesia, larger, smaller] {
        let standing = after_proof("no-way", other, same);
        assert!(matches!(standing, Standing::Open(_)), "{standing:?}");
        let standing = after_proof("overtake", same, other);
        assert!(matches!(standing, Standing::Void(_)), "{standing:?}");
    }
    assert!(matches!(
        after_proof("overtake", same, same),
        Standing::Open(_)
    ));
}
