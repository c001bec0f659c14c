//! Specifies undo, redo, branches and positions in a run, with one short example per test.

use std::sync::Arc;

use paxos_playground::base::ProcessId;
use paxos_playground::history::{BranchId, Position, Run};
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::Millis;

use super::oracle::{crash, propose, scenario, snapshot};

/// Returns a run whose script has a proposal at 30 ms and a crash at 200 ms.
fn run() -> Run {
    Run::new(scenario(1)).unwrap()
}

#[test]
fn a_command_between_two_simultaneous_events_replays_in_the_same_position() {
    let mut run = run();
    // With equal delays, several messages arrive at the same instant.
    let mut same = Scenario::clone(run.scenario());
    same.setup.network = paxos_playground::simulation::Network::with_delay(10, 10).unwrap();
    same.script.clear();
    run = Run::new(Arc::new(same)).unwrap();
    run.apply(propose(0, "X"));
    assert!(run.step());
    let (at, due) = (run.cursor(), run.next_due().unwrap());
    assert_eq!(at.time, due, "another event is due at the same instant");
    run.apply(crash(2));
    run.run_until(Millis(100));
    let (end, events) = (run.cursor(), run.events().to_vec());
    run.seek(Millis(0));
    run.seek_to(end);
    assert_eq!(run.events(), events);
    run.seek_to(at);
    assert_eq!(run.cursor(), at);
    assert!(run.cluster().process(ProcessId(2)).unwrap().up);
}

#[test]
fn seeking_into_idle_time_and_replaying_gives_the_same_events() {
    let mut run = run();
    run.run_until(Millis(17));
    run.apply(propose(1, "X"));
    run.run_until(Millis(400));
    let events = run.events().to_vec();
    run.seek(Millis(16));
    assert!(run.events().is_empty());
    assert_eq!(run.cluster().now(), Millis(16));
    run.run_until(Millis(400));
    assert_eq!(run.events(), events);
    assert_eq!(run.branches().len(), 1, "replaying opens no branch");
}

#[test]
fn acting_in_the_past_keeps_the_old_future() {
    let mut run = run();
    run.run_until(Millis(500));
    let old = run.recorded().to_vec();
    run.seek(Millis(60));
    let past = run.events().len();
    run.apply(crash(2));
    run.run_until(Millis(500));
    assert_ne!(run.recorded(), old);
    assert_eq!(run.recorded().range(0..past), old[..past]);
    let [main, branch] = run.branches() else {
        panic!("{:?}", run.branches())
    };
    assert_eq!(branch.parent(), Some(main.id()));
    assert_eq!(
        branch.fork(),
        Position {
            steps: branch.fork().steps,
            time: Millis(60)
        }
    );
    let main = main.id();
    run.switch(main).unwrap();
    assert_eq!(run.recorded(), old);
    assert_eq!(run.cursor().time, Millis(60), "the branch keeps its cursor");
}

#[test]
fn acting_in_idle_time_at_the_end_opens_no_branch() {
    let mut run = run();
    while run.step() {}
    run.run_until(Millis(90_000));
    run.seek(Millis(80_000));
    run.apply(propose(1, "X"));
    assert_eq!(run.branches().len(), 1);
    assert_eq!(run.cursor().time, Millis(80_000));
}

#[test]
fn undo_and_redo_restore_the_states_before_and_after_a_command() {
    let mut run = run();
    run.run_until(Millis(60));
    let before = snapshot(&run);
    run.apply(crash(2));
    run.run_until(Millis(500));
    let after = snapshot(&run);
    assert!(run.undo());
    assert_eq!(run.cluster(), &before.cluster);
    assert_eq!(
        run.recorded(),
        before.events,
        "the undone crash is not in the recorded future"
    );
    assert!(run.redo());
    assert_eq!(snapshot(&run), after);
    assert!(!run.redo());
    assert_eq!(run.branches().len(), 1);
}

#[test]
fn running_on_after_undo_keeps_redo_available() {
    let mut run = run();
    run.run_until(Millis(60));
    run.apply(crash(2));
    run.run_until(Millis(500));
    let with = snapshot(&run);
    for _ in 0..3 {
        run.undo();
        run.run_until(Millis(500));
        assert!(run.cluster().process(ProcessId(2)).unwrap().up);
        assert_eq!(
            run.branches().len(),
            2,
            "one branch with the crash and one without"
        );
        run.redo();
        assert_eq!(snapshot(&run), with);
    }
}

#[test]
fn undoing_a_command_in_the_past_returns_to_the_original_branch() {
    let mut run = run();
    run.run_until(Millis(60));
    run.apply(propose(1, "X"));
    run.run_until(Millis(500));
    run.seek(Millis(100));
    let before = snapshot(&run);
    run.apply(crash(2));
    run.undo();
    assert_eq!(snapshot(&run), before);
    // The next undo takes back the previous command on the original branch.
    assert_eq!(run.undoable(), Some(&propose(1, "X")));
    run.undo();
    assert_eq!(run.cursor().time, Millis(60));
    run.redo();
    assert_eq!(snapshot(&run), before);
    run.redo();
    assert_eq!(run.undoable(), Some(&crash(2)));
}

#[test]
fn a_new_command_after_undo_clears_redo_but_keeps_the_old_branch() {
    let mut run = run();
    run.apply(propose(1, "X"));
    run.run_until(Millis(500));
    let old = run.recorded().to_vec();
    run.undo();
    run.apply(propose(1, "Y"));
    assert_eq!(run.redoable(), None);
    run.switch(BranchId(0)).unwrap();
    assert_eq!(run.recorded(), old);
}

#[test]
fn a_run_undone_to_its_start_is_not_fresh() {
    let mut run = run();
    assert!(run.is_fresh());
    run.apply(crash(1));
    run.undo();
    assert!(run.events().is_empty());
    assert!(!run.is_fresh());
}

#[test]
fn branches_can_be_renamed_and_deleted_without_losing_their_children() {
    let mut run = run();
    run.run_until(Millis(500));
    for time in [80, 120] {
        run.seek(Millis(time));
        run.apply(crash(2));
        run.run_until(Millis(600));
    }
    let last = snapshot(&run);
    let [main, child, grandchild] = [0, 1, 2].map(BranchId);
    assert_eq!(run.branches()[2].parent(), Some(child));
    run.rename_branch(child, "  C is down\n").unwrap();
    assert_eq!(run.branches()[1].name(), Some("C is down"));
    run.rename_branch(child, "").unwrap();
    assert_eq!(run.branches()[1].name(), None);
    run.delete(child).unwrap();
    assert_eq!(snapshot(&run), last);
    assert_eq!(run.branch().parent(), Some(main));
    assert_eq!(run.branch().fork().time, Millis(80));
    assert!(run.rename_branch(child, "gone").is_err());
    assert!(run.switch(child).is_err());
    run.delete(grandchild).unwrap();
    assert_eq!(run.branch().id(), main);
    let error = run.delete(main).unwrap_err();
    assert_eq!(
        error.to_string(),
        "branch 0 is the only one and cannot be removed"
    );
}

#[test]
fn a_branch_opened_before_the_fork_is_a_child_of_the_older_branch() {
    let mut run = run();
    run.run_until(Millis(500));
    for time in [120, 80] {
        run.seek(Millis(time));
        run.apply(crash(2));
        run.run_until(Millis(600));
    }
    let parents: Vec<_> = run.branches().iter().map(|b| b.parent()).collect();
    assert_eq!(parents, [None, Some(BranchId(0)), Some(BranchId(0))]);
    assert_eq!(run.branch().fork().time, Millis(80));
}

#[test]
fn a_command_on_a_deleted_branch_cannot_be_redone() {
    let mut run = run();
    run.run_until(Millis(500));
    run.seek(Millis(80));
    run.apply(crash(2));
    run.undo();
    assert_eq!(run.branch().id(), BranchId(0));
    run.delete(BranchId(1)).unwrap();
    assert_eq!(run.redoable(), None);
    assert!(!run.redo());
    // If the parent branch was deleted, undo stays on the command's own branch.
    run.seek(Millis(80));
    run.apply(crash(2));
    run.delete(BranchId(0)).unwrap();
    run.undo();
    assert_eq!(run.branch().id(), BranchId(2));
    assert_eq!(run.end(), run.cursor());
}
