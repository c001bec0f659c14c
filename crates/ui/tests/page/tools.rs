//! The dock's tools, the button on a proposer, and the panel.

use paxos_scenario::scenario::Place;
use paxos_sim::protocol::{Invariant, Mutation};
use paxos_sim::simulation::{Command, Millis, Names, Roles, Selector};
use paxos_ui::state::{
    Action, ClusterAction, Mode, OpenAction, Rests, Screen, ScreenAction, StageItem, Tab,
    TimeAction, Tool, ViewAction,
};
use paxos_view::view::area::Area;
use paxos_view::view::conflict::conflict;
use paxos_view::view::description::Moment;
use paxos_view::view::frame::Frame;
use paxos_view::view::scene::{Focus, Stage};
use paxos_view::view::title::branch_label;

use crate::user::User;

/// Opens a new sandbox and adds a second proposer.
fn duel() -> User {
    let mut user = User::open("speed=1");
    user.act(Action::Open(OpenAction::Sandbox));
    user.edit(ClusterAction::Add(Roles::PROPOSER, None));
    user
}

fn pick_up(user: &mut User, tool: Tool) {
    user.act(Action::View(ViewAction::SetTool(tool)));
}

fn click(user: &mut User, item: Option<StageItem>) {
    user.act(Action::View(ViewAction::Select(item)));
}

fn in_flight(user: &User) -> usize {
    user.run().cluster().count_under_way()
}

#[test]
fn a_new_proposer_gets_a_value_only_before_the_run_begins() {
    let mut user = duel();
    assert_eq!(
        ["P", "Q"].map(|name| user.page.draft(user.id(name))),
        ["Hello", "World"]
    );
    user.play();
    user.edit(ClusterAction::Add(Roles::PROPOSER, None));
    assert_eq!(user.page.draft(user.id("R")), "");
}

#[test]
fn new_acceptors_line_up_and_leave_a_moved_one_where_it_is() {
    let mut user = duel();
    let (moved, place) = (user.id("A"), Place { x: 330.0, y: 300.0 });
    user.edit(ClusterAction::Move(moved, place));
    user.add(Roles::ACCEPTOR);
    user.add(Roles::ACCEPTOR);
    let place_of = |name| user.page.places()[usize::from(user.id(name).0)];
    assert_eq!(place_of("A"), place);
    assert_eq!(
        ["C", "D", "E"].map(|name| place_of(name).x),
        [place_of("B").x; 3]
    );
}

#[test]
fn the_button_on_a_proposer_leaves_other_values_waiting() {
    let mut user = duel();
    user.edit(ClusterAction::ProposeAlone(user.id("Q")));
    assert_eq!(in_flight(&user), 3);
    assert_eq!(user.page.prepared(), [user.id("P")]);
}

#[test]
fn crash_holds_playback_until_it_hits_and_restarts_a_crashed_process() {
    let mut user = duel();
    user.act(Action::Time(TimeAction::Play));
    let target = user.id("B");
    for is_up in [false, true] {
        pick_up(&mut user, Tool::Crash);
        click(&mut user, None);
        assert_eq!(
            (user.page.stage.tool, user.page.time.mode),
            (Tool::Crash, Mode::Paused)
        );
        click(&mut user, Some(StageItem::Process(target)));
        assert_eq!(user.run().cluster().process(target).unwrap().up, is_up);
        assert_eq!(
            (user.page.stage.tool, user.page.time.mode),
            (Tool::Drag, Mode::Playing)
        );
        assert_eq!(user.page.stage.selected, None);
    }
}

#[test]
fn drop_takes_one_message_and_undo_returns_it() {
    let mut user = duel();
    user.act(Action::Time(TimeAction::Play));
    pick_up(&mut user, Tool::Drop);
    let process = StageItem::Process(user.id("A"));
    click(&mut user, Some(process));
    assert_eq!(
        (user.page.stage.tool, user.page.stage.selected),
        (Tool::Drop, None)
    );
    let message = user.run().cluster().under_way().next().unwrap().id;
    click(&mut user, Some(StageItem::Message(message)));
    assert_eq!(in_flight(&user), 5);
    user.undo();
    assert_eq!(in_flight(&user), 6);
    user.redo();
    user.edit(ClusterAction::SetMutation(
        Mutation::OwnValueAlways.into(),
        true,
    ));
    user.act(Action::Time(TimeAction::RunTo(Millis(1))));
    assert_eq!(in_flight(&user), 5, "a new rule repeats the drop");
}

#[test]
fn play_puts_any_tool_away() {
    for tool in [Tool::Crash, Tool::Drop, Tool::Partition] {
        let mut user = duel();
        pick_up(&mut user, tool);
        user.act(Action::Time(TimeAction::Play));
        assert_eq!(
            (user.page.stage.tool, user.page.time.mode),
            (Tool::Drag, Mode::Playing)
        );
    }
}

#[test]
fn a_lesson_starts_without_the_sandboxs_panel() {
    let mut user = duel();
    user.act(Action::View(ViewAction::ShowTab(Tab::Rules)));
    user.act(Action::Open(OpenAction::BuiltIn("hello")));
    assert_eq!(user.page.tab(), None);
    user.act(Action::Screen(ScreenAction::Enter(Screen::Build)));
    assert_eq!(user.page.tab(), Some(Tab::Rules));
}

#[test]
fn a_branch_is_labeled_with_the_action_that_opened_it() {
    let mut user = duel();
    user.play();
    user.act(Action::Time(TimeAction::Seek(Millis(10))));
    user.crash("B");
    user.crash("C");
    let run = user.run();
    let labels = run
        .branches()
        .iter()
        .map(|branch| branch_label(&run, branch));
    assert!(labels.eq(["Branch 1", "Branch 2: crash B"]));
}

#[test]
fn a_branch_label_has_no_message_number() {
    let mut user = duel();
    user.play();
    user.act(Action::Time(TimeAction::Seek(Millis(1))));
    let id = user.run().cluster().under_way().next().unwrap().id;
    let message = Selector::Id(id);
    user.act(Action::Cluster(ClusterAction::Do(Command::Drop {
        message,
    })));
    let run = user.run();
    assert_eq!(branch_label(&run, run.branch()), "Branch 2: drop a message");
}

#[test]
fn the_suggestions_lead_to_two_chosen_values() {
    let suggestion = |user: &User| {
        user.page
            .next_toward_conflict(&user.run(), &user.page.advice())
    };
    let label = |user: &User| suggestion(user).map(|(label, _)| label);
    let mut user = duel();
    user.act(Action::View(ViewAction::Draft(user.id("Q"), String::new())));
    assert_eq!(label(&user), None);
    user.play();
    assert_eq!(label(&user).unwrap(), "Add a bug");
    user.edit(ClusterAction::SetMutation(
        Mutation::OwnValueAlways.into(),
        true,
    ));
    assert_eq!(label(&user).unwrap(), "Find a failing run");
    user.act(Action::Time(TimeAction::RunTo(Millis(1_000))));
    assert_eq!(label(&user).unwrap(), "Find a failing run");
    user.propose("Q", "World");
    user.act(suggestion(&user).unwrap().1);
    assert!(user.run().cluster().failure(Invariant::Agreement).is_some());
    assert_eq!(label(&user), None);
}

#[test]
fn a_switched_rule_keeps_the_moment_unless_it_has_already_mattered() {
    let switch = |user: &mut User, is_on| {
        let bug = Mutation::OwnValueAlways.into();
        user.edit(ClusterAction::SetMutation(bug, is_on));
        user.run().cluster().now()
    };
    let mut user = duel();
    user.act(Action::View(ViewAction::Draft(user.id("Q"), String::new())));
    user.propose("P", "Hello");
    user.act(Action::Time(TimeAction::RunTo(Millis(1_000))));
    let settled = user.run().cluster().now();
    assert_eq!(switch(&mut user, true), settled);
    assert!(user.run().cluster().chosen().is_some());

    user.propose("Q", "World");
    user.act(Action::Time(TimeAction::RunTo(Millis(2_000))));
    let failed = user.run().cluster().now();
    assert!(user.run().cluster().failure(Invariant::Agreement).is_some());
    let before_cause = switch(&mut user, false);
    assert!(settled < before_cause && before_cause < failed);
}

#[test]
fn a_bug_in_a_run_that_never_chooses_leads_to_the_model_checker() {
    let mut user = duel();
    let bug = Mutation::OwnValueAlways.into();
    user.edit(ClusterAction::SetMutation(bug, true));
    user.propose("P", "Hello");
    let groups = vec![vec![user.id("P"), user.id("Q")]];
    user.edit(ClusterAction::Do(Command::Partition { groups }));
    let advice = user.page.advice();
    let (label, _) = user
        .page
        .next_toward_conflict(&user.run(), &advice)
        .unwrap();
    assert_eq!(label, "Find a failing run");
}

#[test]
fn a_failing_run_continues_the_users_own_where_that_is_enough() {
    let (process, amnesia) = (duel().id("Q"), paxos_sim::base::Amnesia::NONE);
    let (groups, crash) = (vec![vec![process]], Command::Crash { process, amnesia });
    let insists = Mutation::OwnValueAlways;
    for (bug, faults, notice) in [
        (
            insists,
            vec![Command::Partition { groups }],
            "The network heals.",
        ),
        (insists, vec![crash.clone()], "Q restarts."),
        (
            insists,
            vec![crash, Command::Restart { process }],
            "proposes again.",
        ),
        (Mutation::Amnesia, vec![], "acceptors crash and restart."),
    ] {
        let mut user = duel();
        user.play();
        for fault in faults {
            user.edit(ClusterAction::Do(fault));
        }
        user.edit(ClusterAction::SetMutation(bug.into(), true));
        let (run, own) = (user.run().id(), user.run().branch().id());
        let given = user.run().commands().count();
        user.edit(ClusterAction::FindFailure);
        assert_eq!(user.run().branch().parent(), Some(own));
        let linked = paxos_scenario::history::Run::from_link(&user.run().to_link()).unwrap();
        assert_eq!(linked.branch().parent(), Some(own));
        assert_eq!((user.run().id(), user.page.time.mode), (run, Mode::Playing));
        assert_eq!(user.run().commands_done(), given);
        assert_eq!(
            user.page.time.instant.get(),
            user.run().cursor().time.0 as f64
        );
        assert_eq!(user.page.feedback.notices.len(), 1);
        assert!(
            user.page.feedback.notices[0].text.contains(notice),
            "{notice}"
        );
        user.settle();
        assert!(user.run().cluster().failure(Invariant::Agreement).is_some());
        user.undo();
        assert_eq!(user.run().branch().id(), own);
        assert_eq!(user.run().commands().count(), given);
    }
}

#[test]
fn a_run_keeps_playing_when_a_bug_is_switched() {
    let mut user = duel();
    user.act(Action::Time(TimeAction::Play));
    user.wait(2_000);
    user.edit(ClusterAction::SetMutation(Mutation::Amnesia.into(), true));
    assert_eq!(user.page.time.mode, Mode::Playing);
    assert_eq!(user.page.feedback.notices.len(), 1);
}

#[test]
fn undo_skips_a_counterexample_that_the_user_has_come_back_from() {
    let mut user = duel();
    let (own, edit) = (user.run().id(), user.page.undoable());
    let found = paxos_scenario::scenario::built_in("amnesia").unwrap();
    user.act(Action::Open(OpenAction::Counterexample(found.into())));
    assert_ne!(user.run().id(), own);
    user.act(Action::History(paxos_ui::state::HistoryAction::ShowRun(
        own,
    )));
    assert_eq!((user.run().id(), user.page.undoable()), (own, edit));
}

#[test]
fn a_bug_that_needs_a_special_schedule_goes_to_the_model_checker() {
    let mut user = duel();
    user.play();
    user.edit(ClusterAction::SetMutation(
        Mutation::CountsMessages.into(),
        true,
    ));
    user.edit(ClusterAction::FindFailure);
    assert_eq!(user.page.tab(), Some(Tab::Check));
    assert_eq!(user.run().commands().count(), 2);

    let (own, title) = (user.run().id(), user.page.scenario().title.clone());
    let found = paxos_scenario::scenario::built_in("amnesia").unwrap();
    let found = Action::Open(OpenAction::Failure(found.into()));
    user.act(Action::View(ViewAction::ClosePanel));
    user.act(found.clone());
    assert_eq!(user.run().id(), own);
    user.edit(ClusterAction::FindFailure);
    user.act(found);
    assert_eq!((user.page.tab(), user.page.time.mode), (None, Mode::Paused));
    assert!(user.page.is_sandbox() && !user.page.shows_notes());
    assert_eq!(user.page.scenario().title, title);
    let failure = user
        .run()
        .cluster()
        .failure(Invariant::Agreement)
        .map(|it| it.at);
    assert_eq!(failure, Some(user.run().cluster().now()));
    let cause = {
        let run = user.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        conflict(&run, &names).unwrap().cause.unwrap()
    };
    user.act(Action::Time(TimeAction::SeekEvent(cause.event)));
    {
        let run = user.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        assert_eq!(
            user.page.caption(&run, &names).unwrap().sentence,
            cause.sentence
        );
    }
    user.undo();
    assert_eq!(user.run().id(), own);
}

#[test]
fn only_the_first_rewind_says_how_to_open_a_branch() {
    let mut user = duel();
    user.play();
    for time in [30, 20] {
        user.act(Action::Time(TimeAction::Seek(Millis(time))));
        assert!(user.has_notice("a new branch begins"));
    }
    user.play();
    user.act(Action::Time(TimeAction::Seek(Millis(10))));
    assert!(!user.has_notice("a new branch begins"));
}

#[test]
fn an_empty_cluster_with_a_bug_does_not_lead_to_the_model_checker() {
    let mut user = duel();
    user.act(Action::Open(OpenAction::Blank));
    let bug = Mutation::OwnValueAlways.into();
    user.edit(ClusterAction::SetMutation(bug, true));
    let advice = user.page.advice();
    assert!(
        user.page
            .next_toward_conflict(&user.run(), &advice)
            .is_none()
    );
}

#[test]
fn faults_move_no_resting_message() {
    let mut user = duel();
    user.add(Roles::ACCEPTOR);
    user.add(Roles::ACCEPTOR);
    user.act(Action::Time(TimeAction::Play));
    user.act(Action::Time(TimeAction::RunTo(Millis(60))));
    let mut rests = Rests::default();
    let resting = |user: &User, rests: &mut Rests| {
        let (run, layout) = (user.run(), user.page.layout(Frame::new(390.0, 480.0)));
        let moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
        let placement = layout.placement(&[]);
        let scene = Stage::default().scene(&moment, placement, Focus::default());
        let mut flights = scene.flights(&moment, placement, 100, true);
        rests.keep(run.cluster().now(), &mut flights, true);
        Vec::from_iter(flights.iter().map(|it| (it.envelope.id, it.pose.at)))
    };
    let before = resting(&user, &mut rests);
    let (dropped, at) = before[0];
    let message = Selector::Id(dropped);
    user.edit(ClusterAction::Do(Command::Drop { message }));
    user.crash("E");
    assert!(before.len() > 5, "{before:?}");
    assert_eq!(resting(&user, &mut rests), before[1..]);
    let dropped_at = Millis(user.time());
    assert_eq!(rests.position(dropped_at, dropped), Some(at));
    user.act(Action::Time(TimeAction::RunTo(Millis(61))));
    let soon = resting(&user, &mut rests);
    assert_eq!(soon.len(), before.len() - 1);
    for ((_, now), (_, then)) in soon.iter().zip(&before[1..]) {
        assert!((now.x - then.x).hypot(now.y - then.y) < 20.0, "{soon:?}");
    }
    // The cross of the dropped message stays in its place at the next pause.
    user.act(Action::Time(TimeAction::RunTo(Millis(70))));
    resting(&user, &mut rests);
    assert_eq!(rests.position(dropped_at, dropped), Some(at));
}

#[test]
fn an_interruption_keeps_the_labels_that_playback_showed() {
    let mut user = duel();
    user.act(Action::Time(TimeAction::Play));
    user.act(Action::Time(TimeAction::RunTo(Millis(20))));
    let (run, layout) = (user.run(), user.page.layout(Frame::new(390.0, 480.0)));
    let mut moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
    let placement = layout.placement(&[]);
    let scene = Stage::default().scene(&moment, placement, Focus::default());
    let all = scene.flights(&moment, placement, 100, true);
    assert_eq!(all.len(), 6);
    for shown in &all {
        moment.labeled = vec![shown.envelope.id];
        let mut flights = scene.flights(&moment, placement, 100, true);
        flights.retain(|it| it.labelled);
        let labeled = Vec::from_iter(flights.iter().map(|it| it.envelope.id));
        assert_eq!(labeled, moment.labeled);
    }
}

#[test]
fn a_cause_names_every_forgetful_acceptor_that_the_proposer_heard_from() {
    let mut user = duel();
    user.play();
    user.edit(ClusterAction::SetMutation(Mutation::Amnesia.into(), true));
    user.edit(ClusterAction::FindFailure);
    user.settle();
    let run = user.run();
    let names = Names::new(&run.scenario().setup, run.cluster());
    let cause = conflict(&run, &names).unwrap().cause.unwrap().sentence;
    assert!(cause.to_string().contains("forgot their votes"), "{cause}");
}

#[test]
fn the_notice_about_new_quorums_outlasts_a_second_change() {
    let mut user = duel();
    user.play();
    user.edit(ClusterAction::SetQuorums(1, 2));
    user.edit(ClusterAction::SetQuorums(1, 1));
    assert!(user.has_notice("The quorums have changed."));
}

#[test]
fn undo_shows_a_notice_only_if_it_leaves_the_branch() {
    let mut user = duel();
    user.play();
    user.crash("A");
    user.undo();
    assert!(!user.has_notice("Undo"));
    user.redo();
    user.act(Action::Time(TimeAction::Seek(Millis(30))));
    user.crash("B");
    let crash = user.page.undoable().unwrap();
    user.undo();
    assert!(user.has_notice(&format!("Undo: {crash}")));
}

#[test]
fn acting_in_the_past_opens_a_branch_after_a_change_of_the_rules() {
    let mut user = duel();
    user.play();
    user.crash("A");
    user.act(Action::Time(TimeAction::Seek(Millis(30))));
    user.edit(ClusterAction::SetMutation(Mutation::Amnesia.into(), true));
    user.crash("B");
    assert_eq!(user.run().branches().len(), 2);
}

#[test]
fn one_undo_brings_back_all_removed_bugs() {
    let mut user = duel();
    user.play();
    for bug in [Mutation::Amnesia, Mutation::CountsMessages] {
        user.edit(ClusterAction::SetMutation(bug.into(), true));
    }
    let before = user.run().id();
    user.edit(ClusterAction::RemoveBugs);
    assert_eq!(user.page.scenario().setup.rules(), []);
    user.undo();
    assert_eq!(user.run().id(), before);
}

#[test]
fn a_second_new_acceptor_repeats_the_reason_for_the_new_run() {
    let mut user = duel();
    user.play();
    user.add(Roles::ACCEPTOR);
    user.add(Roles::ACCEPTOR);
    assert!(user.has_notice("E joins. Acceptors are fixed within a run"));
    // One Undo would only remove E.
    assert!(!user.has_notice("Undo"));
}

#[test]
fn a_message_on_a_cut_link_stops_at_the_partition() {
    let mut user = duel();
    user.act(Action::Time(TimeAction::Step));
    let sides = [&["P", "A"][..], &["Q", "B", "C", "L"]];
    let groups = sides.map(|side| side.iter().map(|name| user.id(name)).collect());
    let groups = groups.to_vec();
    user.edit(ClusterAction::Do(Command::Partition { groups }));
    let (run, layout) = (user.run(), user.page.layout(Frame::new(1040.0, 470.0)));
    let moment = Moment::new(&run.scenario().setup, run.cluster(), layout.frame);
    let placement = layout.placement(&[]);
    let scene = Stage::default().scene(&moment, placement, Focus::default());
    let flights = scene.flights(&moment, placement, 100, false);
    assert_eq!(flights.len(), 6);
    for flight in flights {
        let (at, w, h) = (flight.way.end, 1.0, 1.0);
        let is_cut = run
            .cluster()
            .is_cut(flight.envelope.from, flight.envelope.to);
        assert_eq!(scene.is_on_wall(&Area { at, w, h }), is_cut, "{flight:?}");
    }
}

#[test]
fn a_restart_is_suggested_after_the_choice_too() {
    let mut user = duel();
    user.play();
    user.crash("A");
    user.crash("B");
    assert_eq!(user.page.advice().moves[0].0, "Bring A back");
}
