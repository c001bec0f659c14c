//! Tests making a textbook run by hand and as text.

use paxos_scenario::history::{Run, Session};
use paxos_scenario::scenario::text::EXAMPLE;
use paxos_sim::base::Roles;
use paxos_sim::protocol::Kind;
use paxos_sim::simulation::{Command, Selector};
use paxos_ui::state::{Action, ClusterAction, DeliveryAction, OpenAction, TimeAction};
use paxos_view::view::broadcasts::{Exchange, broadcasts, left_behind};

use crate::user::User;

fn open(action: OpenAction) -> User {
    let mut user = User::open("");
    user.act(Action::Open(action));
    user
}

fn open_servers_for_manual_delivery() -> User {
    let mut user = open(OpenAction::Servers);
    user.act(Action::Delivery(DeliveryAction::Manual));
    user
}

#[test]
fn five_servers_open_ready_to_play() {
    let mut user = open(OpenAction::Servers);
    assert!(!user.page.is_manual());
    user.play();
    assert_eq!(user.chosen().as_deref(), Some("X"));
}

fn start(user: &mut User, name: &str, round: Option<&str>) {
    if let Some(round) = round {
        user.act(Action::Delivery(DeliveryAction::SetRound(round.into())));
    }
    let action = user
        .page
        .next_actions()
        .into_iter()
        .find(|action| action.command.process() == Some(user.id(name)));
    user.edit(ClusterAction::Do(action.unwrap().command));
}

/// Delivers a broadcast that is in view to each receiver in turn.
fn deliver(user: &mut User, from: &str, kind: Kind, receivers: &[&str]) {
    for receiver in receivers {
        let all = broadcasts(&user.run());
        let row = all.iter().find(|row| {
            !row.is_left_behind
                && (row.first.from, row.first.message.kind()) == (user.id(from), kind)
        });
        let (_, message) = row
            .unwrap()
            .peers
            .iter()
            .find(|(peer, _)| *peer == user.id(receiver))
            .unwrap();
        user.act(Action::Delivery(DeliveryAction::Deliver(Exchange {
            messages: vec![message.unwrap()],
            has_replies: true,
        })));
    }
}

#[test]
fn a_run_by_hand_gives_the_lecture_as_text() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S1", Some("3"));
    deliver(&mut user, "S1", Kind::Prepare, &["S1", "S2", "S3"]);
    deliver(&mut user, "S1", Kind::Accept, &["S3"]);
    start(&mut user, "S5", None);
    deliver(&mut user, "S5", Kind::Prepare, &["S3", "S4", "S5"]);
    deliver(&mut user, "S5", Kind::Accept, &["S3", "S4", "S5"]);
    let lecture: String = EXAMPLE
        .split_inclusive('\n')
        .filter(|line| !line.contains(':'))
        .collect();
    let lecture = lecture.replace("3.1", "3").replace("4.5", "4");
    assert_eq!(user.page.as_text(), Ok(lecture));
    assert_eq!(left_behind(&user.run()).len(), 2 + 4 + 2);
    user.undo();
    assert!(
        user.page
            .as_text()
            .unwrap()
            .ends_with("S5 accept -> S3 S4\n")
    );
}

#[test]
fn a_round_is_refused_or_changed_without_altering_the_past() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S1", Some("3"));
    for wrong in ["3", "x", "0", "4000000000"] {
        start(&mut user, "S1", Some(wrong));
        assert!(user.time() == 1 && user.has_notice("round"), "{wrong}");
    }
    user.undo();
    start(&mut user, "S1", Some("2"));
    assert!(user.sees("2.S1") && !user.sees("3.S1"));
}

#[test]
fn a_replicated_log_is_delivered_by_broadcast() {
    let mut user = open(OpenAction::BuiltIn("log-one-leader"));
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.step();
    for _ in 0..2 {
        let messages = broadcasts(&user.run())[0].waiting();
        user.act(Action::Delivery(DeliveryAction::Deliver(Exchange {
            messages,
            has_replies: true,
        })));
    }
    assert!(user.chosen().is_some());
}

#[test]
fn the_stage_follows_the_text_and_no_text_is_lost() {
    let mut user = open(OpenAction::Script(EXAMPLE.into()));
    let runs = user.runs();
    let edited = EXAMPLE.replace('X', "tea");
    user.act(Action::Open(OpenAction::Edited(edited.clone(), 9)));
    assert_eq!(
        (user.chosen().as_deref(), user.page.playing_line()),
        (Some("tea"), Some(9))
    );
    let broken = edited + "S2 acc";
    user.act(Action::Open(OpenAction::Edited(broken.clone(), 11)));
    assert_eq!((user.chosen().as_deref(), user.runs()), (Some("tea"), runs));
    user.act(Action::Time(TimeAction::Restart));
    for change in [User::crash, User::remove] {
        change(&mut user, "S2");
        assert_eq!(user.page.source(), None);
        user.undo();
        let restored = Session::restore(&user.page.session.borrow().save()).unwrap();
        assert_eq!(restored.run().source().unwrap().as_ref(), broken);
    }
}

#[test]
fn the_cluster_and_its_values_travel_to_the_editor() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S2", None);
    let url = user.page.code_url();
    let run: Run = Run::from_link(url.strip_prefix("./?code=paxos#").unwrap()).unwrap();
    assert_eq!(
        run.scenario().setup.processes[..5],
        user.run().scenario().setup.processes
    );
    assert_eq!(run.completed().values(), user.run().values());
}

#[test]
fn a_blank_canvas_opens_the_example_with_its_own_cluster() {
    assert_eq!(open(OpenAction::Blank).page.code_url(), "./?code=paxos");
}

#[test]
fn a_lone_proposer_gets_a_rival_in_the_editor() {
    let url = open(OpenAction::BuiltIn("hello")).page.code_url();
    let run: Run = Run::from_link(url.strip_prefix("./?code=paxos#").unwrap()).unwrap();
    let processes = run.scenario().setup.processes.iter();
    assert_eq!(
        processes.filter(|process| process.roles.proposer).count(),
        2
    );
}

#[test]
fn picking_a_round_after_an_undo_keeps_a_proposer_that_has_joined() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S1", None);
    start(&mut user, "S2", None);
    user.undo();
    user.act(Action::Cluster(ClusterAction::Add(Roles::PROPOSER, None)));
    let before = user.run().clone();
    start(&mut user, "S3", Some("7"));
    assert_ne!(user.run().id(), before.id());
    let count = |run: &Run| run.cluster().processes().count();
    assert_eq!((count(&before), count(&user.run())), (6, 6));
    user.undo();
    assert_eq!(user.run().id(), before.id());
}

#[test]
fn a_broadcast_tells_a_lost_message_from_a_delivered_one() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S1", None);
    let message = Selector::Id(broadcasts(&user.run())[0].waiting()[0]);
    user.edit(ClusterAction::Do(Command::Drop { message }));
    deliver(&mut user, "S1", Kind::Prepare, &["S3"]);
    assert_eq!(broadcasts(&user.run())[0].lost, [user.id("S1")]);
}

#[test]
fn a_broadcast_tells_a_rejected_message_from_an_answered_one() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S2", Some("5"));
    deliver(&mut user, "S2", Kind::Prepare, &["S3"]);
    start(&mut user, "S1", Some("1"));
    deliver(&mut user, "S1", Kind::Prepare, &["S3", "S4"]);
    let all = broadcasts(&user.run());
    let own = all.iter().find(|row| row.first.from == user.id("S1"));
    assert_eq!(own.unwrap().rejecting, [user.id("S3")]);
}

#[test]
fn nothing_is_left_behind_while_the_list_has_room() {
    let mut user = open_servers_for_manual_delivery();
    start(&mut user, "S1", None);
    deliver(&mut user, "S1", Kind::Prepare, &["S1", "S2", "S3"]);
    deliver(&mut user, "S1", Kind::Accept, &["S1"]);
    assert_eq!(left_behind(&user.run()), []);
}
