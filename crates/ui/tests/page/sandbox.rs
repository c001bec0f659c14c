//! Tests building a cluster and proposing values. Without URL parameters, the page opens the scenario `hello`, which
//! has the proposer P, the acceptors A to C and the learner L.

use paxos_scenario::history::Run;
use paxos_scenario::scenario::BUILT_IN;
use paxos_sim::simulation::{Command, Roles};
use paxos_ui::state::{Action, ClusterAction, HistoryAction, OpenAction};

use crate::user::User;

fn after_hello() -> User {
    let mut user = User::open("");
    user.play();
    assert_eq!(user.learned().unwrap(), "Hello");
    user
}

#[test]
fn a_cluster_with_heartbeats_can_be_edited() {
    let mut user = User::open("scenario=log-election");
    let before = user.processes();
    user.add(Roles::CLIENT);
    assert_eq!(user.processes().len(), before.len() + 1);
    user.undo();
    user.remove(&before[0]);
    assert_eq!(user.processes(), before[1..]);
}

#[test]
fn script_entries_are_numbered_from_zero_in_every_scenario() {
    for (id, _) in BUILT_IN {
        let user = User::open(&format!("scenario={id}"));
        let run = user.run();
        for (_, entry, command) in run.cluster().planned() {
            assert_eq!(
                *command,
                run.scenario().script[entry.unwrap() as usize].1,
                "{id}"
            );
        }
    }
}

#[test]
fn a_link_records_which_script_entry_was_removed() {
    let mut user = User::open("scenario=log-election");
    user.step();
    let entry = user.run().cluster().planned().last().unwrap().1;
    user.edit(ClusterAction::Do(Command::Cancel { entry }));
    // A share link that an earlier version (commit 3deb79d) made after the same two actions.
    let released = "2Agxsb2ctZWxlY3Rpb24AAAAAAAMHDw8BAUEAvgUAADIyAAAgAKwCAGQCB3NldCB4IDEHYWRkIHggMQUAAAAAyAYBAADQCgABAawCAgCcBAEBAAEAAAAAAAEBAAAQAQcCAAMAAwAAAAAAso8";
    assert_eq!(user.run().to_link(), released);
    let shared = Run::from_link(released).unwrap();
    assert_eq!(shared.cluster(), user.run().cluster());
    assert!(
        shared
            .cluster()
            .planned()
            .all(|(_, other, _)| other != entry)
    );
}

#[test]
fn a_new_proposer_gets_its_value_chosen() {
    let mut user = User::open("");
    user.add(Roles::PROPOSER);
    user.remove("P");
    user.propose("Q", "World");
    user.settle();
    assert_eq!(
        [user.chosen().unwrap(), user.learned().unwrap()],
        ["World"; 2]
    );
    assert!(user.sees("Q starts ballot 1.Q to propose “World”"));
}

#[test]
fn a_proposal_before_the_run_starts_replaces_the_scripted_one() {
    let mut user = User::open("");
    user.propose("P", "Mine");
    user.settle();
    assert_eq!(user.learned().unwrap(), "Mine");
    assert!(!user.sees("“Hello”"));
}

#[test]
fn a_late_proposal_adopts_the_chosen_value() {
    let mut user = after_hello();
    user.propose("P", "World");
    user.settle();
    assert!(user.sees("so it must send Accept(2.P, Hello) instead of “World”"));
    assert!(user.sees("“Hello” is chosen again"));
    assert_eq!(
        [user.chosen().unwrap(), user.learned().unwrap()],
        ["Hello"; 2]
    );
}

#[test]
fn the_previous_run_can_be_shown_again() {
    let mut user = after_hello();
    let before = (user.processes(), user.events(), user.chosen());
    user.add(Roles::ACCEPTOR);
    assert_eq!((user.runs(), user.chosen()), (2, None));
    user.show_run(0);
    assert_eq!((user.processes(), user.events(), user.chosen()), before);
    user.show_run(1);
    assert!(user.run().has("D") && user.chosen().is_none());
}

#[test]
fn an_edited_cluster_stays_in_the_session_when_another_scenario_opens() {
    let mut user = User::open("");
    user.add(Roles::ACCEPTOR);
    assert_eq!(user.run().scenario().title, "Hello, changed");
    user.open_scenario("late-proposer");
    assert_eq!(user.processes(), ["A", "B", "C", "L", "P", "Q"]);
    user.show_run(0);
    assert_eq!(user.processes(), ["A", "B", "C", "D", "L", "P"]);
}

#[test]
fn a_learner_and_a_proposer_join_a_running_cluster() {
    let mut user = after_hello();
    let (time, events) = (user.time(), user.events());
    user.add(Roles::LEARNER);
    user.add(Roles::PROPOSER);
    assert!(user.sees("M joins as learner") && user.sees("Q joins as proposer"));
    assert_eq!((user.runs(), user.time()), (1, time));
    assert!(user.events().starts_with(&events));
    let known = user
        .run()
        .cluster()
        .process(user.id("M"))
        .unwrap()
        .node
        .learner()
        .unwrap()
        .learned();
    assert_eq!(known, None);

    user.propose("Q", "World");
    user.settle();
    assert!(user.sees("M learns “Hello”"));
    assert!(user.sees("so it must send Accept(1.Q, Hello) instead of “World”"));

    (0..3).for_each(|_| user.undo());
    assert_eq!(user.processes(), ["A", "B", "C", "L", "P"]);
    user.redo();
    assert!(user.run().has("M"));
}

#[test]
fn joining_in_the_past_opens_a_branch_that_the_link_keeps() {
    let mut user = after_hello();
    (0..2).for_each(|_| user.step_back());
    user.add(Roles::LEARNER);
    assert_eq!(user.run().branches().len(), 2);

    let mut reader = User::open("");
    reader.act(Action::Open(OpenAction::Link(user.run().to_link())));
    assert!(user.run().has("M") && reader.run().has("M"));
    assert_eq!(
        (reader.time(), reader.events()),
        (user.time(), user.events())
    );
    let first = reader.run().branches()[0].id();
    reader.act(Action::History(HistoryAction::ShowBranch(first)));
    assert!(!reader.run().has("M"));
}

#[test]
fn a_replay_names_what_it_could_not_repeat() {
    let mut user = User::open("");
    user.step();
    user.crash("C");
    user.remove("C");
    assert_eq!(user.runs(), 2);
    user.replay();
    assert!(
        user.has_notice(
            "1 of 2 actions could not be replayed: crash C (there is no such process)."
        )
    );
    assert!(user.sees("P starts ballot"));
}
