//! Tests that the Manual button is a switch: in both directions, the run continues from the moment on screen.

use paxos_scenario::history::Run;
use paxos_scenario::scenario::{Played, Scenario};
use paxos_sim::protocol::Mutation;
use paxos_sim::simulation::{Chance, Command, Millis, NetworkChange, Roles};
use paxos_ui::state::{Action, ClusterAction, DeliveryAction, HistoryAction, Mode, TimeAction};
use paxos_view::view::log_status::leader;

use crate::user::User;

const ON: Action = Action::Delivery(DeliveryAction::Manual);
const OFF: Action = Action::Delivery(DeliveryAction::Timed);

/// Opens a scenario in the sandbox, runs it to `time`, and crashes A.
fn with_crash(id: &'static str, time: u64) -> User {
    let mut user = User::open("speed=16");
    user.open_scenario(id);
    user.act(Action::Time(TimeAction::RunTo(Millis(time))));
    user.crash("A");
    user
}

/// Turns manual delivery on, takes two actions, and turns it off.
fn visit_manual(user: &mut User) {
    user.act(ON);
    (0..2).for_each(|_| user.step());
    let state = |user: &User| {
        let run = user.run();
        let processes = run.cluster().processes();
        let states = Vec::from_iter(processes.map(|(_, it)| (it.up, it.node.clone())));
        (run.id(), states, run.cluster().count_under_way())
    };
    let before = state(user);
    user.act(OFF);
    assert_eq!(state(user), before);
    assert!(!user.page.is_manual() && user.page.time.mode == Mode::Playing);
}

#[test]
fn undo_and_redo_of_a_crash_are_announced() {
    let mut user = with_crash("duel", 150);
    let crash = user.page.undoable().unwrap();
    user.undo();
    assert_eq!(*user.page.feedback.live_region, format!("Undo: {crash}"));
    user.act(Action::History(HistoryAction::Redo));
    assert_eq!(*user.page.feedback.live_region, format!("Redo: {crash}"));
}

#[test]
fn undo_and_redo_of_manual_delivery_are_announced() {
    let mut user = with_crash("duel", 150);
    user.act(ON);
    user.undo();
    assert!(!user.page.is_manual());
    assert_eq!(
        &*user.page.feedback.live_region,
        "Undo: Manual delivery is on"
    );
    user.act(Action::History(HistoryAction::Redo));
    assert!(user.page.is_manual());
    assert_eq!(
        &*user.page.feedback.live_region,
        "Redo: Manual delivery is on"
    );
}

#[test]
fn pressing_twice_changes_nothing() {
    for id in ["duel", "live-cluster"] {
        let mut user = with_crash(id, 150);
        let before = user.run().cluster().clone();
        user.act(ON);
        user.act(OFF);
        assert_eq!(user.run().cluster(), &before, "{id}");
    }
    let mut user = User::open("");
    let before = user.page.scenario();
    user.act(ON);
    user.act(OFF);
    assert_eq!(user.page.scenario(), before);
}

#[test]
fn the_run_continues_with_the_users_faults() {
    let mut user = with_crash("hello", 10);
    let change = NetworkChange {
        duplicate: Some(Chance::CERTAIN),
        ..Default::default()
    };
    user.edit(ClusterAction::Do(Command::Network { change }));
    visit_manual(&mut user);
    assert_eq!(user.run().cluster().network().duplicate, Chance::CERTAIN);
    user.settle();
    assert!(user.learned().is_some());
    assert!(!user.run().cluster().process(user.id("A")).unwrap().up);
    user.undo();
    assert!(user.page.is_manual());
}

#[test]
fn the_live_cluster_elects_a_leader_and_serves_its_client_again() {
    let mut user = with_crash("live-cluster", 700);
    for _ in 0..2 {
        visit_manual(&mut user);
        let slot = (1..).find(|&slot| user.run().cluster().chosen_in(slot).is_none());
        user.wait_until("three more slots are chosen", |user| {
            user.run().cluster().chosen_in(slot.unwrap() + 2).is_some()
        });
        assert!(leader(user.run().cluster()).is_some_and(|it| it != user.id("A")));
    }
}

#[test]
fn the_rest_of_the_script_still_happens() {
    let mut user = with_crash("late-proposer", 10);
    assert!(user.run().cluster().planned().next().is_some());
    visit_manual(&mut user);
    user.settle();
    assert!(user.run().cluster().planned().next().is_none());
    assert!(
        user.run()
            .events()
            .iter()
            .is_sorted_by_key(|event| event.at)
    );
}

#[test]
fn a_link_and_a_file_replay_both_parts() {
    for id in ["late-proposer", "live-cluster"] {
        let mut user = with_crash(id, 100);
        visit_manual(&mut user);
        user.wait(200);
        user.crash("B");
        user.act(Action::Time(TimeAction::RunTo(Millis(1_500))));
        let mut run = user.run().clone();
        assert_eq!(
            Run::from_link(&run.to_link()).unwrap().cluster(),
            run.cluster()
        );
        let events = Vec::from_iter(run.events().iter().cloned());
        // The file holds the whole branch, also if a moment of its manual part is shown.
        run.seek(Millis(1));
        let file = Scenario::parse(&run.played().unwrap().scenario().to_json()).unwrap();
        assert_eq!(
            Played::of(file).unwrap().events()[..events.len()],
            events,
            "{id}"
        );
    }
}

#[test]
fn an_edit_does_not_turn_manual_delivery_on_again() {
    for edit in [
        Action::Cluster(ClusterAction::Add(Roles::ACCEPTOR, None)),
        Action::Cluster(ClusterAction::SetMutation(
            Mutation::OwnValueAlways.into(),
            true,
        )),
        Action::Time(TimeAction::Restart),
    ] {
        let mut user = with_crash("hello", 10);
        visit_manual(&mut user);
        user.act(edit);
        assert!(!user.page.is_manual());
        user.play();
        assert!(user.learned().is_some() && !user.sees("cannot"));
    }
}
