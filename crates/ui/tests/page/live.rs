//! Tests the live cluster, a built-in Multi-Paxos cluster whose client sends commands continuously, and chaos mode,
//! which injects random faults.

use paxos_scenario::history::Run;
use paxos_sim::base::ProcessId;
use paxos_sim::protocol::Mutation;
use paxos_sim::protocol::ProtocolName;
use paxos_sim::simulation::{Command, Millis, Names, Roles};
use paxos_ui::state::{
    Action, ClusterAction, CompareAction, DeliveryAction, Mode, OpenAction, Screen, StageItem,
    TimeAction, ViewAction,
};

use crate::user::User;

fn live() -> User {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Starter(ProtocolName::MultiPaxos)));
    user.act(Action::Time(TimeAction::SetSpeed(16.0)));
    user
}

#[test]
fn the_live_cluster_starts_at_once_and_does_not_end() {
    let mut user = live();
    assert_eq!(
        (user.page.time.mode, user.page.screen),
        (Mode::Playing, Screen::Build)
    );
    user.wait_until("time is past the scenario's end", |user| {
        user.time() > 3_000
    });
    assert_eq!(user.page.time.mode, Mode::Playing);
    assert_eq!(
        User::open("scenario=live-cluster").page.time.mode,
        Mode::Playing
    );
    for query in ["autoplay=false", "embed"] {
        assert_eq!(
            User::open(&format!("scenario=live-cluster&{query}"))
                .page
                .time
                .mode,
            Mode::Paused
        );
    }
    user.act(Action::Open(OpenAction::Starter(ProtocolName::Paxos)));
    assert!(!user.page.scenario().setup.protocol.has_log());
}

#[test]
fn a_client_joins_the_live_cluster_without_stopping_it() {
    let mut user = live();
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    user.add(Roles::CLIENT);
    assert_eq!(
        (user.page.time.mode, user.page.stage.selected),
        (Mode::Playing, None)
    );
}

#[test]
fn chaos_is_recorded_like_the_users_own_commands() {
    for mut user in [live(), User::open("speed=16")] {
        user.edit(ClusterAction::SetChaos(true));
        user.wait_until("there are faults", |user| {
            user.run().commands().count() >= 20
        });
        user.act(Action::Time(TimeAction::Pause));
        let (end, events) = (user.time(), user.events());
        assert_eq!(
            Run::from_link(&user.run().to_link()).unwrap().cluster(),
            user.run().cluster()
        );
        user.act(Action::Time(TimeAction::Seek(Default::default())));
        user.act(Action::Time(TimeAction::PlayThrough));
        user.wait_until("the past has replayed", |user| user.time() > end);
        assert_eq!(user.events()[..events.len()], events);
        assert_eq!(user.run().branches().len(), 1);
        user.edit(ClusterAction::SetChaos(false));
        let count = user.run().commands().count();
        user.wait(3_000);
        assert_eq!(user.run().commands().count(), count);
    }
}

#[test]
fn skipping_ahead_meets_the_same_faults_as_playing() {
    for start in [|| User::open("speed=16"), live] {
        let end = Millis(1_000);
        let [mut playing, mut skipping] = [start(), start()];
        playing.edit(ClusterAction::SetChaos(true));
        playing.wait_until("the end has passed", |user| {
            user.run().cluster().now() > end
        });
        skipping.edit(ClusterAction::SetChaos(true));
        skipping.act(Action::Time(TimeAction::RunTo(end)));
        let [played, skipped] = [playing, skipping].map(|user| {
            let run = user.run();
            let commands = run.commands().filter(|(at, _)| at.time <= end);
            Vec::from_iter(commands.map(|(at, command)| (at.time, command.clone())))
        });
        assert!(played.len() > 2, "{played:?}");
        assert_eq!(skipped, played);
    }
}

#[test]
fn chaos_does_not_begin_by_repairing_the_users_crash() {
    for round in 0..12 {
        let mut user = live();
        user.wait_until("time has passed", |user| user.time() > 50 * round);
        user.crash("A");
        user.edit(ClusterAction::SetChaos(true));
        let is_up = user.run().cluster().process(user.id("A")).unwrap().up;
        assert!(!is_up, "round {round}");
    }
}

#[test]
fn chaos_cuts_only_links_that_carry_messages() {
    let mut user = User::open("");
    user.open_scenario("duel");
    user.edit(ClusterAction::SetChaos(true));
    user.act(Action::Time(TimeAction::RunTo(Millis(100_000))));
    let (run, mut cuts) = (user.run(), 0);
    for (_, command) in run.commands() {
        if let Command::Cut { link } = command {
            let [from, to] = [link.from, link.to].map(|id| run.cluster().roles(id));
            assert_ne!(from.acceptor, to.acceptor, "{link:?}");
            cuts += 1;
        }
    }
    assert!(cuts > 3, "{cuts}");
}

#[test]
fn chaos_keeps_a_cluster_busy_after_its_only_proposer_has_crashed() {
    let mut user = User::open("");
    user.open_scenario("hello");
    user.step();
    user.crash("P");
    user.edit(ClusterAction::SetChaos(true));
    user.act(Action::Time(TimeAction::RunTo(Millis(4_000))));
    let run = user.run();
    let proposals = run
        .commands()
        .filter(|(_, it)| matches!(it, Command::Propose { .. }));
    assert!(proposals.count() >= 2);
}

#[test]
fn undo_turns_chaos_off() {
    let mut user = live();
    user.edit(ClusterAction::SetChaos(true));
    user.wait_until("there is a fault", |user| user.run().is_touched());
    user.undo();
    assert!(!user.page.has_chaos(&user.run()));
}

#[test]
fn chaos_stops_at_a_violation_and_is_refused_where_it_cannot_work() {
    let mut user = User::open("speed=16");
    user.edit(ClusterAction::SetMutation(
        Mutation::OwnValueAlways.into(),
        true,
    ));
    user.edit(ClusterAction::SetChaos(true));
    user.wait_until("it pauses", |user| user.page.time.mode == Mode::Paused);
    assert!(user.has_notice("Chaos stopped: ") && !user.page.has_chaos(&user.run()));
    user.edit(ClusterAction::SetChaos(true));
    assert!(user.has_notice("already violated"));
    user.act(Action::Open(OpenAction::Blank));
    user.edit(ClusterAction::SetChaos(true));
    assert!(user.has_notice("nothing to break") && user.page.time.mode == Mode::Paused);
    let mut user = live();
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.edit(ClusterAction::SetChaos(true));
    assert!(user.has_notice("manual delivery") && !user.page.has_chaos(&user.run()));
}

#[test]
fn a_log_is_compared_with_one_of_its_own_rules() {
    // Returns the rule that differs between the compared runs. `single()` is `None` for a rule of Multi-Paxos.
    let rule = |user: &User| {
        user.page
            .side_by_side()
            .unwrap()
            .comparison
            .any_rule
            .unwrap()
    };
    for name in ["own-value-always", "gap-left-open"] {
        let user = User::open(&format!("scenario=log-gap&compare={name}"));
        assert_eq!((rule(&user).name(), rule(&user).single()), (name, None));
    }
    let mut user = live();
    user.act(Action::Compare(CompareAction::AnyRule));
    assert_eq!(rule(&user).single(), None);
}

#[test]
fn a_new_branch_is_compared_as_far_as_the_old_one_was_played() {
    let mut user = live();
    user.act(Action::Time(TimeAction::RunTo(Millis(3_000))));
    user.act(Action::Time(TimeAction::Seek(Millis(1_500))));
    user.crash("B");
    user.act(Action::Compare(CompareAction::Automatic));
    for side in &user.page.side_by_side().unwrap().comparison.sides {
        assert!(side.run.end().time > Millis(2_900), "{}", side.name);
    }
}

#[test]
fn a_server_that_is_added_joins_the_running_cluster() {
    let mut user = live();
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    user.add(Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER));
    user.wait_until("it votes", |user| {
        user.run().cluster().quorums().acceptors().iter().count() == 6
    });
    assert_eq!((user.page.time.mode, user.runs()), (Mode::Playing, 1));
}

#[test]
fn without_a_window_adding_a_server_starts_a_new_run_that_keeps_playing() {
    let mut user = live();
    // The default extensions have no `window` (the number of slots until a membership change takes effect), which turns
    // membership changes off.
    user.edit(ClusterAction::SetExtensions(Default::default()));
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    user.add(Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER));
    assert!(user.has_notice("Membership changes are off"));
    assert_eq!((user.page.time.mode, user.runs()), (Mode::Playing, 2));
}

#[test]
fn a_new_cluster_is_new_and_keeps_the_run_that_was_left() {
    let mut user = User::open("speed=16");
    user.edit(ClusterAction::SetChaos(true));
    user.wait_until("there are faults", |user| user.run().commands().count() > 3);
    let left = user.run().id();
    user.act(Action::Open(OpenAction::Starter(ProtocolName::MultiPaxos)));
    assert!(user.page.scenario().setup.protocol.has_log());
    user.act(Action::Open(OpenAction::Starter(ProtocolName::Paxos)));
    assert!(user.run().is_fresh());
    assert!(user.page.session.borrow().get(left).is_some());
}

#[test]
fn a_command_ends_the_live_clusters_quiz_with_a_notice() {
    let mut user = User::open("scenario=live-cluster&predict&speed=16");
    user.wait_until("a question is asked", |user| {
        user.page.teaching.asked.is_some()
    });
    user.edit(ClusterAction::Do(Command::Timeout {
        process: ProcessId(1),
    }));
    assert!(user.has_notice("only the unchanged run"));
}

#[test]
fn playing_a_comparison_from_its_end_rewinds_both_runs() {
    for query in [
        "live-cluster&compare=no-sessions",
        "late-proposer&compare=own-value-always",
    ] {
        let mut user = User::open(&format!("scenario={query}"));
        let times = |user: &User| {
            let pages = user.page.side_by_side().unwrap().pages.each_ref();
            pages.map(|page| page.session.borrow().run().cluster().now().0)
        };
        assert!(!times(&user).contains(&0));
        user.act(Action::Time(TimeAction::Play));
        assert_eq!(times(&user), [0, 0]);
    }
}

#[test]
fn playback_resumes_after_a_server_is_replaced() {
    let mut user = live();
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    user.act(Action::View(ViewAction::Select(Some(StageItem::Process(
        ProcessId(0),
    )))));
    assert_eq!(user.page.time.mode, Mode::Paused);
    user.edit(ClusterAction::Replace(ProcessId(0)));
    assert_eq!(user.page.time.mode, Mode::Playing);
}

#[test]
fn a_new_server_joins_the_larger_side_of_a_partition() {
    let mut user = live();
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    let groups = vec![vec![ProcessId(1)], [0, 2, 3, 4, 5].map(ProcessId).into()];
    user.edit(ClusterAction::Do(Command::Partition { groups }));
    user.add(Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER));
    let is_cut = |id: &u16| user.run().cluster().is_cut(ProcessId(6), ProcessId(*id));
    assert_eq!(Vec::from_iter((0..6).filter(is_cut)), [1]);
    user.undo();
    assert_eq!(user.run().commands().count(), 1);
}

#[test]
fn a_change_that_is_stuck_behind_a_partition_is_offered_again() {
    let mut user = live();
    user.wait_until("a slot is chosen", |user| user.chosen().is_some());
    let groups = vec![vec![ProcessId(0)], (1..6).map(ProcessId).collect()];
    user.edit(ClusterAction::Do(Command::Partition { groups }));
    user.add(Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER));
    let offer = |user: &User| {
        user.page
            .advice()
            .moves
            .into_iter()
            .find(|(label, _)| label == "Add F")
    };
    user.wait_until("it is offered", |user| offer(user).is_some());
    user.act(offer(&user).unwrap().1);
    user.wait_until("it votes", |user| {
        user.run().cluster().quorums().is_acceptor(ProcessId(6))
    });
}

/// Steps through the open scenario, `log-replace`, until C has lost its disk.
fn step_to_lost_disk(user: &mut User) {
    let c = user.id("C");
    while !user.run().cluster().process(c).unwrap().has_lost_state() {
        user.step();
    }
}

/// Returns the labels of the actions that the status line suggests.
fn offers(user: &User) -> Vec<String> {
    let moves = user.page.advice().moves;
    moves.into_iter().map(|(label, _)| label).collect()
}

#[test]
fn a_replacement_is_not_offered_while_the_script_plans_one() {
    let mut user = User::open("");
    user.open_scenario("log-replace");
    step_to_lost_disk(&mut user);
    assert_eq!(offers(&user), [""; 0]);
    user.edit(ClusterAction::Do(Command::Cancel { entry: None }));
    assert_eq!(offers(&user), ["Replace C"]);
}

#[test]
fn a_planned_timeout_does_not_claim_that_there_is_a_ballot() {
    let user = User::open("scenario=log-lease");
    let run = user.run();
    let names = Names::new(&run.scenario().setup, run.cluster());
    for name in ["B", "Ben"] {
        let plan = names.plan(&Command::Timeout {
            process: user.id(name),
        });
        assert_eq!(plan.to_string(), format!("{name} will time out"));
    }
}

#[test]
fn undo_returns_to_a_saved_run_before_it_changes_that_run() {
    for open in [
        OpenAction::Starter(ProtocolName::MultiPaxos),
        OpenAction::BuiltIn("duel"),
        OpenAction::Blank,
    ] {
        let mut user = User::open("");
        user.act(Action::Open(OpenAction::Blank));
        user.add(Roles::PROPOSER);
        user.add(Roles::ACCEPTOR);
        user.act(Action::Open(open));
        let opened = user.run().id();
        user.undo();
        assert_eq!(user.processes(), ["A", "P"]);
        user.redo();
        assert_eq!(user.run().id(), opened);
    }
}

#[test]
fn switching_protocols_says_where_an_edited_cluster_went() {
    let mut user = User::open("");
    user.add(Roles::ACCEPTOR);
    user.act(Action::Open(OpenAction::Starter(ProtocolName::MultiPaxos)));
    assert!(user.has_notice("saved in the list of scenarios"));
}

#[test]
fn a_lesson_does_not_suggest_restarting_a_server_that_lost_its_disk() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::BuiltIn("log-replace")));
    step_to_lost_disk(&mut user);
    user.crash("B");
    assert_eq!(offers(&user), ["Bring B back"]);
}

#[test]
fn a_busy_client_says_that_a_typed_command_waits() {
    let mut user = User::open("scenario=live-cluster");
    for command in ["set y 1", "set y 2"] {
        user.act(Action::View(ViewAction::Draft(
            user.id("Ann"),
            command.into(),
        )));
        user.edit(ClusterAction::ProposeAlone(user.id("Ann")));
    }
    assert!(user.has_notice("Ann sends this after its earlier commands."));
}
