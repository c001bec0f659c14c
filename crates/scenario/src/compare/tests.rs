//! Tests of comparing two runs.

use std::sync::Arc;

use super::*;
use crate::base::ProcessId;
use crate::history::Session;
use crate::protocol::single::Amnesia;
use crate::scenario::{About, BUILT_IN, Place, Scenario, built_in};
use crate::simulation::{Command, Roles};

fn started(id: &str) -> Run {
    Run::new(Arc::new(built_in(id).unwrap())).unwrap()
}

fn side(run: &Run) -> Side {
    Side::new(run.clone(), "a run".into(), String::new())
}

/// Returns the final summary of each side.
fn ends(comparison: &Comparison) -> [String; 2] {
    comparison
        .sides
        .each_ref()
        .map(|side| side.standing(usize::MAX).says)
}

/// Returns the names of the processes and messages that differ at `time`, for each side.
fn at(comparison: &Comparison, time: Millis) -> [Vec<String>; 2] {
    let runs = comparison.sides.each_ref().map(|side| {
        let mut run = side.run.clone();
        run.seek(time);
        run
    });
    let found = differing([&runs[0], &runs[1]]);
    [0, 1].map(|side| {
        let setup = &runs[side].scenario().setup;
        let name = |about: &About| match about {
            About::Process(id) => setup.spec(*id).name.to_string(),
            About::Message(id) => format!("message {}", id.0),
        };
        found[side].iter().map(name).collect()
    })
}

#[test]
fn a_comparison_by_rule_ends_soon_after_its_runs_stall() {
    let mut run = started("rough-network");
    for name in ["A", "B", "C"] {
        let process = run.scenario().setup.id_of(name).unwrap();
        run.apply(Command::Crash {
            process,
            amnesia: Amnesia::default(),
        });
    }
    let last = run.scenario().script.last().unwrap().0;
    let comparison = Comparison::of_rule(&run, Mutation::OwnValueAlways).unwrap();
    assert_eq!(comparison.end, last.after(Millis(2_000)));
    for side in &comparison.sides {
        assert!(side.run.end().time > comparison.end);
        assert!(side.events().iter().all(|event| event.at <= comparison.end));
        assert_eq!(
            side.standing(side.events().len()).says,
            "No value is chosen."
        );
    }
}

#[test]
fn both_sides_play_as_far_as_the_user_has() {
    let mut run = started("live-cluster");
    let played = run.scenario().until.after(Millis(1_000));
    while run.cluster().now() < played && run.step() {}
    let comparison = Comparison::of_any_rule(&run, Comparison::most_telling(&run)).unwrap();
    for side in &comparison.sides {
        let next = side.run.next_due().unwrap();
        assert!(next >= played, "{} stops before {next:?}", side.name);
    }
}

#[test]
fn with_the_rule_one_value_is_chosen_and_without_it_two() {
    for (id, rule) in [
        ("accept-ignores-promise", Mutation::AcceptIgnoresPromise),
        ("accept-keeps-promise", Mutation::AcceptKeepsPromise),
        ("own-value-always", Mutation::OwnValueAlways),
        ("shared-ballots", Mutation::SharedBallots),
    ] {
        let broken = Comparison::of_rule(&started(id), rule).unwrap();
        let [with, without] = ends(&broken);
        assert!(
            without.starts_with("Two values chosen: "),
            "{id}: {without}"
        );
        assert!(!with.starts_with("Two"), "{id}: {with}");
        assert!(!broken.sides[0].standing(usize::MAX).wrong, "{id}");
        // Starting from the run that obeys the rule gives the same comparison.
        let intact = Comparison::of_rule(&broken.sides[0].run, rule).unwrap();
        assert_eq!(intact.parting, broken.parting);
        assert_eq!(ends(&intact), ends(&broken));
    }
}

#[test]
fn nothing_differs_before_the_divergence() {
    for (id, _) in BUILT_IN {
        for rule in Mutation::ALL {
            let Ok(both) = Comparison::of_rule(&started(id), rule) else {
                continue;
            };
            let Some(parting) = &both.parting else {
                assert_eq!(ends(&both)[0], ends(&both)[1]);
                continue;
            };
            assert_ne!(parting.says[0], parting.says[1], "{id}, {}", rule.name());
            if let Some(before) = parting.at.0.checked_sub(1) {
                let empty = [Vec::<String>::new(), Vec::new()];
                assert_eq!(at(&both, Millis(before)), empty, "{id}, {}", rule.name());
            }
        }
    }
}

#[test]
fn divergence_describes_the_first_differing_event_of_both_sides() {
    let both = Comparison::of_rule(&started("own-value-always"), Mutation::OwnValueAlways);
    let both = both.unwrap();
    let parting = both.parting.clone().unwrap();
    let [with, without] = parting.says.clone().map(Option::unwrap);
    assert!(with.contains("instead of “World”"), "{with}");
    assert!(without.contains("Accept(1.Q, World)"), "{without}");
    let swapped = both.swapped().parting.unwrap();
    assert_eq!(swapped.says, [Some(without), Some(with)]);
}

#[test]
fn two_branches_diverge_at_their_fork() {
    let mut run = started("hello");
    run.run_until(Millis(1_000));
    let first = side(&run);
    run.seek(Millis(70));
    let process = ProcessId(1);
    let amnesia = Amnesia::NONE;
    run.apply(Command::Crash { process, amnesia });
    run.run_until(Millis(1_000));
    let both = Comparison::new([first, side(&run)]);
    let parting = both.parting.as_ref().unwrap();
    assert_eq!(parting.at, Millis(70));
    assert!(
        parting.says[1].as_ref().unwrap().contains("crashes"),
        "{parting:?}"
    );
    let name = run.scenario().setup.spec(process).name.to_string();
    assert_eq!(at(&both, Millis(69)), [Vec::<String>::new(), Vec::new()]);
    for differs in at(&both, Millis(70)) {
        assert!(differs.contains(&name), "{differs:?}");
    }
}

#[test]
fn processes_are_matched_by_name_and_unmatched_ones_differ() {
    let run = started("hello");
    let mut larger = Scenario::clone(run.scenario());
    larger.add(Roles::ACCEPTOR, Place { x: 0.0, y: 0.0 });
    let larger = Run::new(Arc::new(larger)).unwrap();
    let new = larger
        .scenario()
        .setup
        .processes
        .last()
        .unwrap()
        .name
        .to_string();
    let both = Comparison::new([side(&run), side(&larger)]);
    // The new acceptor differs, and so does the message that is sent to it.
    let [left, right] = at(&both, Millis(0));
    assert_eq!((left.len(), right.len(), &right[0]), (0, 2, &new));
    // The order of the processes does not matter.
    let mut reversed = Scenario::clone(run.scenario());
    reversed.setup.processes.reverse();
    reversed.places.reverse();
    reversed.script.clear();
    let mut original = Scenario::clone(run.scenario());
    original.script.clear();
    let runs = [reversed, original].map(|its| side(&Run::new(Arc::new(its)).unwrap()));
    let both = Comparison::new(runs);
    assert_eq!(at(&both, Millis(0)), [Vec::<String>::new(), Vec::new()]);
    assert_eq!(both.parting, None);
}

#[test]
fn comparison_ends_with_the_longer_run() {
    let short = started("hello");
    let mut long = short.clone();
    long.run_until(Millis(2_000));
    long.apply(Command::Propose {
        process: ProcessId(0),
        value: "again".into(),
    });
    long.run_until(Millis(3_000));
    let both = Comparison::new([side(&short), side(&long)]);
    assert!(both.end > Millis(2_000), "{:?}", both.end);
    let parting = both.parting.unwrap();
    assert_eq!((parting.at, &parting.says[0]), (Millis(2_000), &None));
}

#[test]
fn a_run_that_never_ends_is_played_to_the_end_of_its_scenario() {
    let both = Comparison::of_rule(&started("duel"), Mutation::AnyVote).unwrap();
    let until = built_in("duel").unwrap().until;
    assert!(both.end <= until);
    assert_eq!(ends(&both), ["No value is chosen.", "No value is chosen."]);
    // Each side is a run of its own, so a session can hold both.
    let mut session = Session::from_run(both.sides[0].run.clone());
    session.add(both.sides[1].run.clone());
    assert_ne!(session.runs()[0].id(), session.runs()[1].id());
}

#[test]
fn suggested_rule_is_already_broken_or_causes_a_violation() {
    let broken = started("accept-keeps-promise");
    let rule = Comparison::telling_rule(&broken);
    assert_eq!(rule, Mutation::AcceptKeepsPromise);
    let whole = started("late-proposer");
    let both = Comparison::of_rule(&whole, Comparison::telling_rule(&whole)).unwrap();
    assert!(both.sides[1].standing(usize::MAX).wrong);
}

#[test]
fn the_moment_before_is_the_latest_of_either_side() {
    let both = Comparison::of_rule(&started("own-value-always"), Mutation::OwnValueAlways);
    let both = both.unwrap();
    assert_eq!(both.moment_before(Millis(both.end.0 + 1)), both.end);
    assert!(both.moment_before(both.end) < both.end);
    assert_eq!(both.moment_before(Millis(0)), Millis(0));
}
