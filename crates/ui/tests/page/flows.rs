//! Tests the main flows of the sandbox, in which users build their own cluster. This file is compiled twice: in
//! `paxos-ui` for built-in Paxos, and in `paxos-ui-programs` for the JavaScript implementation `paxos.js`.

use paxos_scenario::scenario::Place;
use paxos_sim::protocol::AnyMutation;
use paxos_sim::simulation::{Command, Fact, Millis, Roles, Selector};
use paxos_ui::state::{
    Action, ClusterAction, CompareAction, DeliveryAction, HistoryAction, LessonAction,
    NarrateAction, TeachAction, TimeAction, ViewAction,
};

use crate::protocol::unscripted_paxos;
use crate::user::User;

/// Builds proposers P and Q, acceptors A to E and a learner, without a script.
fn five_acceptors() -> User {
    let mut user = unscripted_paxos();
    for (roles, count) in [
        (Roles::PROPOSER, 2),
        (Roles::ACCEPTOR, 5),
        (Roles::LEARNER, 1),
    ] {
        let setup = user.page.scenario().setup.clone();
        let present = setup
            .processes
            .iter()
            .filter(|it| it.roles == roles)
            .count();
        (present..count).for_each(|_| user.add(roles));
    }
    assert_eq!(user.processes(), ["A", "B", "C", "D", "E", "L", "P", "Q"]);
    for name in ["P", "Q"] {
        user.act(Action::View(ViewAction::Draft(
            user.id(name),
            String::new(),
        )));
    }
    user
}

fn command(user: &mut User, command: Command) {
    user.edit(ClusterAction::Do(command));
}

/// Lets a second of virtual time pass, which is enough for any ballot to finish.
fn finish(user: &mut User) {
    user.act(Action::Time(TimeAction::RunTo(Millis(user.time() + 1_000))));
}

fn next_message(user: &User) -> Selector {
    Selector::Id(
        user.run()
            .cluster()
            .under_way()
            .next()
            .expect("a message is in flight")
            .id,
    )
}

fn is_up(user: &User, name: &str) -> bool {
    user.run().cluster().process(user.id(name)).unwrap().up
}

#[test]
fn five_acceptors_keep_their_first_value() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.play();
    user.propose("Q", "coffee");
    user.play();
    assert_eq!(user.learned().as_deref(), Some("tea"));
}

#[test]
fn a_majority_that_is_down_blocks_a_proposal_until_one_returns() {
    let mut user = five_acceptors();
    ["A", "B", "C"]
        .into_iter()
        .for_each(|name| user.crash(name));
    user.propose("P", "tea");
    finish(&mut user);
    assert_eq!(user.learned(), None);
    let (process, proposer) = (user.id("C"), user.id("P"));
    command(&mut user, Command::Restart { process });
    command(&mut user, Command::Timeout { process: proposer });
    finish(&mut user);
    assert_eq!(user.learned().as_deref(), Some("tea"));
}

#[test]
fn only_the_larger_side_of_a_partition_decides() {
    let mut user = five_acceptors();
    let groups =
        ["PAB", "QCDEL"].map(|side| side.chars().map(|it| user.id(&it.to_string())).collect());
    command(
        &mut user,
        Command::Partition {
            groups: groups.into(),
        },
    );
    user.propose("P", "tea");
    user.propose("Q", "coffee");
    finish(&mut user);
    assert_eq!(user.learned().as_deref(), Some("coffee"));
}

#[test]
fn held_messages_wait_and_a_delayed_one_arrives_later() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    let (message, due) = (
        next_message(&user),
        user.run()
            .cluster()
            .under_way()
            .map(|it| it.arrives)
            .max()
            .unwrap(),
    );
    command(&mut user, Command::Delay { message, by: 500 });
    assert!(user.run().cluster().under_way().any(|it| it.arrives > due));
    command(&mut user, Command::Hold { message: None });
    user.wait(5_000);
    assert_eq!(user.learned(), None);
    command(&mut user, Command::Release { message: None });
    finish(&mut user);
    assert_eq!(user.learned().as_deref(), Some("tea"));
}

#[test]
fn in_manual_delivery_only_what_the_user_delivers_arrives() {
    let mut user = five_acceptors();
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.propose("P", "tea");
    user.wait(5_000);
    assert_eq!(user.run().cluster().count_under_way(), 5);
    let message = next_message(&user);
    command(&mut user, Command::Drop { message });
    while user.learned().is_none() {
        let message = next_message(&user);
        command(&mut user, Command::Deliver { message });
    }
    assert_eq!(user.learned().as_deref(), Some("tea"));
}

/// Plays a run to its end, and then crashes A in its past.
fn with_two_branches() -> User {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.play();
    user.act(Action::Time(TimeAction::Seek(Millis(10))));
    user.crash("A");
    user
}

#[test]
fn undo_takes_back_both_switches_of_manual_delivery() {
    let mut user = with_two_branches();
    assert!(user.has_notice("began a new branch"));
    let run = user.run().id();
    user.act(Action::Delivery(DeliveryAction::Manual));
    assert!(user.has_notice("a copy of one branch"));
    user.act(Action::Delivery(DeliveryAction::Timed));
    user.undo();
    assert!(user.page.is_manual());
    user.undo();
    assert_eq!((user.run().id(), user.run().commands().count()), (run, 2));
}

#[test]
fn a_change_of_rules_replays_every_branch() {
    let mut user = with_two_branches();
    let old = user.run().branch().opening_command().cloned();
    // Only the built-in protocols have switches for rules, so only they keep the moment.
    let kept = user.run().built_in().map(|run| run.cursor().time);
    let rule = AnyMutation::named("own-value-always").unwrap();
    user.edit(ClusterAction::SetMutation(rule, true));
    assert_eq!(user.run().scenario().setup.rules(), [rule]);
    assert_eq!(user.run().cursor().time, kept.unwrap_or_default());
    assert_eq!(user.run().branch().opening_command(), old.as_ref());
    let ids = Vec::from_iter(user.run().branches().iter().map(|it| it.id()));
    let a = user.run().scenario().setup.id_of("A").unwrap();
    for (id, is_up) in [(ids[0], true), (ids[1], false)] {
        user.act(Action::History(HistoryAction::ShowBranch(id)));
        user.play();
        assert_eq!(user.learned().as_deref(), Some("tea"));
        assert_eq!(user.run().cluster().process(a).unwrap().up, is_up);
    }
    user.undo();
    assert!(user.run().scenario().setup.rules().is_empty());
    assert_eq!(user.run().branches().len(), 2);
}

#[test]
fn a_fault_in_the_past_can_be_compared_undone_and_redone() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.play();
    let events = user.events();
    user.act(Action::Time(TimeAction::Seek(Millis(10))));
    user.crash("A");
    user.act(Action::Time(TimeAction::Pause));
    assert_eq!(user.run().branches().len(), 2);
    user.act(Action::Compare(CompareAction::Automatic));
    // `parting` is the point at which the compared runs diverge.
    assert!(
        user.page
            .side_by_side()
            .unwrap()
            .comparison
            .parting
            .is_some()
    );
    user.act(Action::Compare(CompareAction::Close));
    user.undo();
    assert!(is_up(&user, "A"));
    user.redo();
    assert!(!is_up(&user, "A"));
    user.undo();
    finish(&mut user);
    assert_eq!(user.events(), events);
}

#[test]
fn stepping_back_and_on_again_shows_the_same_events() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.play();
    let events = user.events();
    (0..8).for_each(|_| user.step_back());
    assert!(user.events().len() < events.len());
    (0..8).for_each(|_| user.step());
    assert_eq!(user.events(), events);
}

#[test]
fn a_process_can_be_moved_renamed_and_removed() {
    let mut user = five_acceptors();
    let (id, place) = (user.id("A"), Place { x: 40.0, y: 20.0 });
    user.edit(ClusterAction::Move(id, place));
    assert_eq!(user.page.scenario().places[usize::from(id.0)], place);
    user.rename("B", "Berlin");
    user.remove("E");
    assert_eq!(user.processes(), ["A", "Berlin", "C", "D", "L", "P", "Q"]);
    user.propose("P", "tea");
    user.play();
    assert!(user.sees("Berlin") && user.learned().is_some());
}

#[test]
fn chaos_injects_faults() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.edit(ClusterAction::SetChaos(true));
    let is_fault = |fact: &Fact<_>| {
        matches!(
            fact,
            Fact::Crashed { .. } | Fact::Partitioned { .. } | Fact::Cut { .. }
        )
    };
    user.wait_until("a fault happens", |user| {
        user.run().events().iter().any(|it| is_fault(&it.fact))
    });
}

#[test]
fn a_presentation_stops_at_the_authors_note() {
    let mut user = five_acceptors();
    user.propose("P", "tea");
    user.play();
    (0..8).for_each(|_| user.step_back());
    let moment = user.run().cursor().steps;
    for action in [
        NarrateAction::Add,
        NarrateAction::SetText(0, "Look here.".into()),
        NarrateAction::SetCommentary(false),
    ] {
        user.act(Action::Narrate(action));
    }
    user.act(Action::Teach(TeachAction::SetQuiz(false)));
    user.act(Action::Teach(TeachAction::Present(true)));
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
    user.act(Action::Lesson(LessonAction::Next));
    user.settle();
    assert_eq!((user.note(), user.run().cursor().steps), (Some(0), moment));
}

#[test]
fn a_typed_value_is_among_the_next_actions() {
    let mut user = five_acceptors();
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.act(Action::View(ViewAction::Draft(user.id("P"), "tea".into())));
    let first = user.page.next_actions().remove(0);
    assert_eq!(first.says.to_string(), "P will propose “tea”");
    command(&mut user, first.command);
    assert_eq!(user.run().cluster().count_under_way(), 5);
    // No typed value is left to propose.
    assert_eq!(user.page.prepared(), []);
}
