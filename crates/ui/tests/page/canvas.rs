//! Tests that the sandbox, in which users build their own cluster, offers a way forward when a run stalls, and keeps
//! what the user has typed and done.
//!
//! A draft is a value that is typed into a proposer's field but not yet proposed; `Page::prepared` lists the drafts.
//! `Page::as_played` is the scenario that the page gives to the model checker.

use paxos_scenario::history::BranchId;
use paxos_scenario::scenario::Place;
use paxos_scenario::scenario::text::SERVER;
use paxos_sim::base::Value;
use paxos_sim::simulation::{Command, Millis, Names, Roles};
use paxos_ui::state::{
    Action, ClusterAction, CompareAction, HistoryAction, Mode, OpenAction, Runs, Screen, StageItem,
    TimeAction, Tool, ViewAction,
};
use paxos_view::view::arrange::arranged;
use paxos_view::view::narration::narrate;

use crate::user::User;

/// Opens a sandbox with five acceptors, and with "cats" typed on P and "dogs" on Q.
fn prepared() -> User {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    for roles in [Roles::ACCEPTOR, Roles::ACCEPTOR, Roles::PROPOSER] {
        user.add(roles);
    }
    for (name, value) in [("P", "cats"), ("Q", "dogs")] {
        user.act(Action::View(ViewAction::Draft(user.id(name), value.into())));
    }
    user
}

/// Partitions the processes in `side` from all others.
fn partition(user: &mut User, side: &[&str]) {
    let side: Vec<_> = side.iter().map(|name| user.id(name)).collect();
    let rest = user
        .run()
        .scenario()
        .setup
        .ids()
        .filter(|id| !side.contains(id))
        .collect();
    user.edit(ClusterAction::Do(Command::Partition {
        groups: vec![side, rest],
    }));
}

/// Performs the first action that the status line suggests, and returns its label.
fn follow_advice(user: &mut User) -> String {
    let (label, action) = user
        .page
        .advice()
        .moves
        .into_iter()
        .next()
        .expect("a move is offered");
    user.act(action);
    label
}

#[test]
fn play_starts_all_typed_values_together() {
    let mut user = prepared();
    assert!(!user.page.shows_notes());
    assert_eq!(
        user.page.advice().why,
        "Press Play or Enter to propose the values together."
    );
    user.play();
    assert_eq!(
        Vec::from_iter(user.run().commands().map(|(at, _)| at.time)),
        [Millis(0); 2]
    );
    assert!(user.learned().is_some());
    assert_eq!(user.page.draft(user.id("P")), "");
}

#[test]
fn proposals_that_start_together_are_undone_and_redone_together() {
    let mut user = prepared();
    user.play();
    user.crash("A");
    let mut commands_after = |step: fn(&mut User)| {
        step(&mut user);
        user.run().commands().count()
    };
    let steps = [User::undo, User::undo, User::redo, User::redo];
    assert_eq!(steps.map(&mut commands_after), [2, 0, 2, 3]);
}

#[test]
fn a_value_that_cannot_be_proposed_stays_in_its_field() {
    let mut user = prepared();
    user.crash("P");
    user.edit(ClusterAction::ProposeDraft(user.id("P")));
    assert!(user.has_notice("P cannot propose"));
    user.rename("P", "Pat");
    assert_eq!(user.page.draft(user.id("Pat")), "cats");
}

#[test]
fn enter_starts_all_typed_values_and_a_larger_cluster_keeps_them() {
    for restarts in [false, true] {
        let mut user = prepared();
        user.edit(ClusterAction::ProposeDraft(user.id("Q")));
        user.settle();
        assert_eq!(user.run().commands().count(), 2);
        if restarts {
            user.act(Action::Time(TimeAction::Restart));
        }
        user.add(Roles::ACCEPTOR);
        assert_eq!(
            ["P", "Q"].map(|name| user.page.draft(user.id(name))),
            ["cats", "dogs"]
        );
        assert!(!user.has_notice("script"));
        user.undo();
        assert_eq!(user.page.prepared(), []);
        user.redo();
        assert_eq!(user.page.draft(user.id("Q")), "dogs");
    }
}

#[test]
fn removing_a_process_clears_the_side_picked_for_a_partition() {
    let mut user = prepared();
    user.act(Action::View(ViewAction::SetTool(Tool::Partition)));
    let side = StageItem::Process(user.id("C"));
    user.act(Action::View(ViewAction::Select(Some(side))));
    assert_eq!(user.page.stage.picked, [user.id("C")]);
    user.edit(ClusterAction::Remove(user.id("A")));
    assert_eq!(user.page.stage.picked, []);
}

#[test]
fn values_with_a_common_prefix_are_shortened_differently() {
    let mut user = prepared();
    for (name, value) in [("P", "deploy build 41"), ("Q", "deploy build 42")] {
        user.act(Action::View(ViewAction::Draft(user.id(name), value.into())));
    }
    user.edit(ClusterAction::ProposeDraft(user.id("P")));
    let run = user.run();
    let names = Names::new(&run.scenario().setup, run.cluster()).shortened(6);
    assert_eq!(
        [0, 1].map(|id| names.value_text(Value(id))),
        ["dep…41", "dep…42"]
    );
}

#[test]
fn a_typed_value_replaces_the_scripted_one() {
    let mut user = User::open("scenario=late-proposer");
    user.act(Action::View(ViewAction::Draft(user.id("Q"), "dogs".into())));
    user.play();
    assert!(user.sees("to propose “dogs”") && !user.sees("to propose “World”"));
}

#[test]
fn a_healed_cluster_decides_by_itself() {
    let mut user = prepared();
    user.act(Action::Time(TimeAction::Play));
    user.wait(400);
    user.crash("C");
    partition(&mut user, &["P", "A", "B"]);
    user.wait(15_000);
    assert_eq!(user.chosen(), None);
    assert_eq!(user.page.advice().why, "No proposer can reach a quorum.");
    assert_eq!(follow_advice(&mut user), "Heal");
    user.settle();
    assert!(user.learned().is_some());
}

#[test]
fn a_stalled_run_without_retries_offers_moves_that_end_it() {
    let mut user = User::open("scenario=hello");
    user.step();
    user.crash("A");
    user.crash("B");
    partition(&mut user, &["C"]);
    user.play();
    let mut moves = vec![];
    while user.chosen().is_none() {
        moves.push(follow_advice(&mut user));
        user.settle();
        assert!(moves.len() < 5, "{moves:?}");
    }
    assert_eq!(moves, ["Heal", "Bring A back", "Retry P now"]);
}

#[test]
fn a_blank_canvas_leads_to_a_first_decision() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Blank));
    for _ in 0..3 {
        assert_eq!(follow_advice(&mut user), "Add an acceptor");
    }
    assert_eq!(follow_advice(&mut user), "Add a proposer");
    assert_eq!(user.page.advice().why, "Press Play to propose “Hello”.");
    user.play();
    assert_eq!(user.chosen().as_deref(), Some("Hello"));
}

#[test]
fn restart_keeps_the_proposals_and_can_be_undone() {
    let mut user = prepared();
    user.play();
    user.crash("A");
    let before = user.events();
    user.act(Action::Time(TimeAction::Restart));
    assert_eq!((user.time(), user.chosen()), (0, None));
    user.undo();
    assert_eq!(user.events(), before);
    user.redo();
    user.play();
    assert!(
        user.sees("to propose “cats”") && user.sees("to propose “dogs”") && !user.sees("A crashes")
    );
}

#[test]
fn undo_takes_back_the_last_action_after_a_move_or_a_rewind() {
    let mut user = prepared();
    user.play();
    user.crash("A");
    let places = arranged(&user.page.scenario());
    user.edit(ClusterAction::Move(
        user.id("B"),
        Place { x: 300.0, y: 40.0 },
    ));
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
    user.undo();
    assert_eq!(arranged(&user.page.scenario()), places);
    assert_eq!(user.page.undoable().as_deref(), Some("crash A"));
    user.undo();
    assert!(user.learned().is_some() && !user.sees("A crashes"));
}

#[test]
fn dropping_or_removing_a_node_moves_no_other() {
    for started in [false, true] {
        for roles in [Roles::PROPOSER, Roles::ACCEPTOR, Roles::LEARNER] {
            let mut user = prepared();
            if started {
                user.play();
            }
            let mut places = arranged(&user.page.scenario());
            places.push(Place { x: 300.0, y: 40.0 });
            user.edit(ClusterAction::Add(roles, places.last().copied()));
            assert_eq!(arranged(&user.page.scenario()), places);
            user.remove("P");
            assert_eq!(arranged(&user.page.scenario()), places[1..]);
        }
    }
}

/// Selecting a process opens a card with its details and actions.
#[test]
fn playback_waits_while_a_card_is_open() {
    let mut user = prepared();
    let select = Action::View(ViewAction::Select(Some(StageItem::Process(user.id("A")))));
    user.act(Action::Time(TimeAction::Play));
    user.act(select.clone());
    assert_eq!(user.page.time.mode, Mode::Paused);
    user.act(Action::Time(TimeAction::SetSpeed(0.5)));
    user.crash("A");
    assert_eq!(
        (user.page.time.mode, user.page.stage.selected),
        (Mode::Playing, None)
    );
    user.act(select);
    user.step();
    user.act(Action::View(ViewAction::Select(None)));
    assert_eq!(user.page.time.mode, Mode::Paused, "the user took over");
}

#[test]
fn a_changed_lesson_describes_the_effects_of_the_change() {
    let mut user = User::open("scenario=hello");
    user.step();
    user.crash("A");
    assert_eq!(
        narrate(&user.run()),
        "You crashed A. Press Play to continue."
    );
    user.play();
    let narration = narrate(&user.run());
    assert!(
        narration.contains("to A is lost: the receiver is down. “Hello” is chosen: B and C"),
        "{narration}"
    );
}

#[test]
fn autoplay_shows_each_note_in_turn() {
    let mut user = User::open("scenario=hello&autoplay");
    for note in 0..7 {
        user.wait_until("the next note is shown", |user| user.note() == Some(note));
    }
}

#[test]
fn compare_opens_on_runs_that_differ() {
    for id in ["hello", "late-proposer", "minority-down", "duel"] {
        for action in [CompareAction::AnyRule, CompareAction::Automatic] {
            let mut user = User::open(&format!("scenario={id}"));
            user.play();
            user.act(Action::Compare(action));
            assert!(
                user.page
                    .side_by_side()
                    .unwrap()
                    .comparison
                    .parting
                    .is_some(),
                "{id}"
            );
            user.act(Action::Compare(CompareAction::Close));
            assert_eq!(user.page.scenario().id, id);
        }
    }
}

#[test]
fn typed_values_stay_with_their_run() {
    let mut user = User::open("");
    for value in ["first", "second", "third"] {
        user.act(Action::Open(OpenAction::Sandbox));
        user.act(Action::Open(OpenAction::Blank));
        user.add(Roles::PROPOSER);
        user.act(Action::View(ViewAction::Draft(user.id("P"), value.into())));
    }
    let typed = |user: &User| user.page.draft(user.id("P")).to_owned();
    let last = user.runs() - 1;
    user.show_run(last - 2);
    assert_eq!(typed(&user), "first");
    user.show_run(last - 1);
    assert_eq!(typed(&user), "second");
    user.undo();
    assert_eq!(typed(&user), "first");
    user.undo();
    assert_eq!(typed(&user), "third");
}

#[test]
fn undone_proposals_return_to_their_fields() {
    let mut user = prepared();
    let typed = |user: &User| ["P", "Q"].map(|name| user.page.draft(user.id(name)).to_owned());
    user.play();
    user.settle();
    user.undo();
    assert_eq!(typed(&user), ["cats", "dogs"]);
    user.redo();
    assert_eq!(typed(&user), ["", ""]);
}

#[test]
fn a_counterexample_shows_its_amnesia_as_a_bug_that_can_be_removed() {
    use paxos_checker::checker::{Limits, Verdict, check};
    use paxos_sim::protocol::single::{Invariant, Mutation};

    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    user.edit(ClusterAction::Remove(user.id("L")));
    let bug = Mutation::Amnesia.into();
    user.edit(ClusterAction::SetMutation(bug, true));
    let scenario = user.page.as_played();
    let question = paxos_scenario::question::Question::default();
    let posed = question.pose(Some(&scenario)).unwrap();
    let Verdict::Violated { trace, .. } = check(&posed.model, Limits::default()).unwrap().verdict
    else {
        panic!("the rule is needed")
    };
    let found = scenario.counterexample(&posed.model, &trace, Invariant::Agreement, &posed.names);
    user.act(Action::Open(OpenAction::Counterexample(
        found.unwrap().into(),
    )));
    assert_eq!(user.run().scenario().setup.rules(), [bug]);
    let fails = |user: &User| {
        let end = user.run().played_ahead(10_000);
        end.cluster().failure(Invariant::Agreement).is_some()
    };
    assert!(fails(&user));
    user.edit(ClusterAction::SetMutation(bug, false));
    assert!(!fails(&user));
    user.play();
    let moves = user.page.advice().moves;
    let retries = |(_, action): &(String, Action)| {
        matches!(
            action,
            Action::Cluster(ClusterAction::Do(Command::Timeout { .. }))
        )
    };
    assert!(moves.iter().any(retries), "{moves:?}");

    // A cluster that is built from it is an ordinary one.
    user.edit(ClusterAction::Add(Roles::ACCEPTOR, None));
    assert!(user.run().cluster().quorums().intersect());
    assert_eq!(user.run().scenario().setup.network, scenario.setup.network);
    assert_eq!(user.run().scenario().setup.retry, scenario.setup.retry);
    user.play();
    assert!(user.run().cluster().chosen().is_some());
}

#[test]
fn a_counterexample_links_to_the_checked_run_and_its_proposers_do_not_overlap() {
    use paxos_checker::checker::{Limits, Verdict, check};
    use paxos_sim::protocol::single::{Invariant, Mutation, Mutations};
    use paxos_ui::state::HistoryAction;

    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Sandbox));
    let (checked, mut scenario) = (user.run().id(), user.page.as_played());
    scenario.setup.mutations = Mutations::of(Mutation::named("own-value-always"));
    let posed = paxos_scenario::question::Question::default()
        .pose(Some(&scenario))
        .unwrap();
    let Verdict::Violated { trace, .. } = check(&posed.model, Limits::default()).unwrap().verdict
    else {
        panic!("the rule is needed")
    };
    let found = scenario
        .counterexample(&posed.model, &trace, Invariant::Agreement, &posed.names)
        .unwrap();
    user.act(Action::Open(OpenAction::Counterexample(found.into())));
    assert_eq!(user.page.checked_run(), Some(checked));
    let [p, q] = ["P", "Q"].map(|name| user.page.places()[usize::from(user.id(name).0)]);
    assert!((p.y - q.y).abs() >= 200.0, "{p:?} {q:?}");
    let mut reader = User::open("");
    reader.act(Action::Open(OpenAction::Link(user.run().to_link())));
    let mut page = (*reader.page).clone();
    page.choose_screen_for_link(false);
    assert_eq!(page.screen, Screen::Build);
    page.choose_screen_for_link(true);
    assert_eq!(page.screen, Screen::Lesson, "its link opens as it does");
    user.act(Action::History(HistoryAction::ShowRun(checked)));
    assert!(user.page.lesson().is_none());
}

/// Adds learner M, undoes that, and adds proposer Q. A run that is started from this one leaves M out, which changes
/// Q's process id.
fn with_an_absent_learner() -> User {
    let mut user = User::open("scenario=hello");
    user.step();
    user.add(Roles::LEARNER);
    user.undo();
    user.add(Roles::PROPOSER);
    user
}

#[test]
fn a_check_gives_a_typed_value_to_its_proposer_after_an_undone_join() {
    let mut user = with_an_absent_learner();
    user.act(Action::View(ViewAction::Draft(user.id("Q"), "dogs".into())));
    let scenario = user.page.as_played();
    let proposal = Command::Propose {
        process: scenario.setup.id_of("Q").unwrap(),
        value: "dogs".into(),
    };
    assert_eq!(scenario.setup.id_of("M"), None);
    assert_eq!(scenario.script.last().unwrap().1, proposal);
}

#[test]
fn a_check_proposes_a_typed_value_no_earlier_than_play_would() {
    let mut user = with_an_absent_learner();
    user.play();
    user.settle();
    user.act(Action::View(ViewAction::Draft(user.id("Q"), "dogs".into())));
    let (at, _) = *user.page.as_played().script.last().unwrap();
    assert_eq!(at, Millis(user.time()));
}

#[test]
fn a_new_run_with_other_rules_leaves_out_an_undone_join() {
    let mut user = with_an_absent_learner();
    user.act(Action::History(HistoryAction::DeleteBranch(BranchId(0))));
    user.edit(ClusterAction::SetQuorums(3, 1));
    let run = user.run();
    let has = |name| run.scenario().setup.id_of(name).is_some();
    assert_eq!((user.runs(), has("M"), has("Q")), (2, false, true));
}

#[test]
fn after_a_change_of_quorums_a_process_joins_only_on_its_own_branch() {
    let mut user = with_an_absent_learner();
    user.edit(ClusterAction::SetQuorums(3, 1));
    user.play();
    assert_eq!((user.run().has("M"), user.run().has("Q")), (false, true));
    user.act(Action::History(HistoryAction::ShowBranch(BranchId(0))));
    user.play();
    assert_eq!((user.run().has("M"), user.run().has("Q")), (true, false));
}

#[test]
fn a_check_uses_the_values_that_are_typed() {
    use paxos_scenario::question::Question;

    let posed = Question::default().pose(Some(&prepared().page.as_played()));
    assert_eq!(
        posed.unwrap().names.values[..2],
        ["cats".into(), "dogs".into()]
    );
}

#[test]
fn a_notice_names_a_rule_by_its_label() {
    let mut user = prepared();
    user.play();
    let rule = paxos_sim::protocol::Mutation::OwnValueAlways.into();
    user.edit(ClusterAction::SetMutation(rule, true));
    assert!(user.has_notice("“Proposers insist on their own value” is on."));
}

#[test]
fn a_learner_that_joins_after_the_decision_is_offered_another_ballot() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Blank));
    user.add(Roles::ACCEPTOR);
    user.add(Roles::PROPOSER);
    user.act(Action::View(ViewAction::Draft(
        user.id("P"),
        "pizza".into(),
    )));
    user.play();
    user.add(Roles::LEARNER);
    let next = user
        .page
        .next_toward_conflict(&user.run(), &user.page.advice());
    assert!(next.is_none(), "a second button would hide the value");
    assert_eq!(follow_advice(&mut user), "Have P propose again");
    user.settle();
    assert_eq!(user.learned().as_deref(), Some("pizza"));
    assert!(user.page.advice().moves.is_empty());
}

#[test]
fn a_log_without_commands_asks_for_one_and_does_not_offer_the_no_op() {
    let mut user = User::open("");
    user.open_scenario("log-one-leader");
    user.add(SERVER);
    let advice = user.page.advice();
    assert_eq!(
        advice.why,
        "Select a server or a client, and type a command."
    );
    assert!(advice.moves.is_empty());
}

#[test]
fn a_branch_that_retries_forever_does_not_stretch_a_comparison() {
    let mut user = prepared();
    user.play();
    user.settle();
    let decided = user.run().end().time;
    user.act(Action::Time(TimeAction::Seek(Millis(1))));
    for name in ["A", "B", "C"] {
        user.crash(name);
    }
    user.act(Action::Compare(CompareAction::Automatic));
    let end = user.page.side_by_side().unwrap().comparison.end;
    assert!(
        decided <= end && end <= decided.max(Millis(2_001)),
        "{end:?}"
    );
}
