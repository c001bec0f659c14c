//! Tests Undo and Redo.

use paxos_sim::simulation::Roles;
use paxos_ui::state::{Action, OpenAction};

use crate::user::User;

#[test]
fn removing_and_adding_a_process_can_be_undone() {
    let mut user = User::open("");
    user.remove("A");
    assert_eq!(user.processes().len(), 4);
    user.undo();
    assert_eq!(user.processes().len(), 5);
    user.redo();
    assert_eq!(user.processes().len(), 4);
    user.undo();
    user.step();
    user.add(Roles::ACCEPTOR);
    assert_eq!(user.processes().len(), 6);
    user.undo();
    assert_eq!(user.processes().len(), 5);
    assert!(user.sees("P starts ballot"));
}

#[test]
fn a_rename_is_undone_in_the_run_that_has_the_name() {
    let mut user = User::open("");
    user.add(Roles::ACCEPTOR);
    user.rename("D", "Dora");
    assert!(user.run().has("Dora"));
    user.open_scenario("hello");
    assert_eq!(user.processes().len(), 5);
    user.undo();
    assert!(user.run().has("Dora"));
    user.undo();
    assert!(user.run().has("D"));
    user.redo();
    assert!(user.run().has("Dora"));
}

#[test]
fn commands_and_edits_are_undone_in_the_order_they_were_made() {
    let mut user = User::open("");
    let edits: [fn(&mut User); 4] = [
        |user| user.crash("A"),
        |user| user.rename("B", "Bea"),
        |user| user.crash("C"),
        |user| user.add(Roles::ACCEPTOR),
    ];
    let state = |user: &User| (user.processes(), user.events());
    let mut states = vec![state(&user)];
    for edit in edits {
        edit(&mut user);
        states.push(state(&user));
    }
    for expected in states.iter().rev().skip(1) {
        user.undo();
        assert_eq!(state(&user), *expected);
    }
    for expected in &states[1..] {
        user.redo();
        assert_eq!(state(&user), *expected);
    }
}

#[test]
fn undoing_the_first_proposal_restores_the_scripted_value() {
    let mut user = User::open("");
    user.propose("P", "Mine");
    user.settle();
    user.undo();
    user.play();
    assert_eq!(user.chosen().unwrap(), "Hello");
}

#[test]
fn undo_returns_to_the_run_that_was_left_before_it_changes_that_run() {
    let mut other = User::open("scenario=duel");
    other.crash("B");
    let (link, file) = (other.run().to_link(), other.page.session.borrow().save());
    let switches: [&dyn Fn(&mut User); 4] = [
        &|user| user.act(Action::Open(OpenAction::Link(link.clone()))),
        &|user| {
            let files = vec![("session".into(), Ok(file.clone()))];
            user.act(Action::Open(OpenAction::Files { files, left: 0 }))
        },
        &|user| user.show_run(0),
        &|user| user.open_scenario("duel"),
    ];
    let edits: [fn(&mut User); 2] = [|user| user.rename("B", "Bea"), |user| user.crash("C")];
    for (switch, edit) in switches
        .into_iter()
        .flat_map(|switch| edits.map(|edit| (switch, edit)))
    {
        let mut user = User::open("");
        user.step();
        user.add(Roles::ACCEPTOR);
        edit(&mut user);
        let state = |user: &User| (user.processes(), user.events());
        let left = state(&user);
        switch(&mut user);
        let opened = state(&user);
        assert_ne!(opened, left);
        user.undo();
        assert_eq!(state(&user), left);
        user.redo();
        assert_eq!(state(&user), opened);
    }
}
