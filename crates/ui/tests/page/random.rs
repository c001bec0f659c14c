//! Tests the web page with random action sequences, starting from every built-in scenario and a blank cluster, in each
//! of the `MODES`.
//!
//! `PAXOS_SEEDS=20000` tries more sequences. `PAXOS_SEED=7` replays one and prints its actions.

use std::panic::catch_unwind;
use std::rc::Rc;

use paxos_scenario::history::Session;
use paxos_scenario::question::Question;
use paxos_scenario::scenario::{BUILT_IN, Scenario};
use paxos_sim::base::ProcessId;
use paxos_sim::simulation::{Command, Millis, Setup};
use paxos_ui::state::{
    Action, ClusterAction, CompareAction, DeliveryAction, DialogAction, LessonAction, Mode,
    NoticeAction, OpenAction, Page, QuestionPhase, Runs, Screen, ScreenAction, StageItem,
    TeachAction, TimeAction, ViewAction,
};
use paxos_view::view::arrange::arranged;

use crate::actions::{any, pick};
use crate::dice::Dice;
use crate::seeds::{number, seeds};
use crate::user::{FRAME, User};

/// The modes, each as URL parameters and an optional action that enters it. `predict` is quiz mode.
const MODES: [(&str, Option<Action>); 8] = [
    ("", None),
    (
        "",
        Some(Action::Screen(ScreenAction::Enter(Screen::Lesson))),
    ),
    ("", Some(Action::Delivery(DeliveryAction::Manual))),
    ("", Some(Action::Compare(CompareAction::AnyRule))),
    ("predict", None),
    ("present", None),
    ("embed&controls=full&predict", None),
    ("embed&controls=none&autoplay", None),
];
/// The number of starting points: each built-in scenario, and a blank cluster.
const STARTS: usize = BUILT_IN.len() + 1;
/// The number of random actions in a sequence.
const ACTIONS: usize = 40;
/// Real milliseconds between actions. Most of these pauses end during an animation.
const PAUSES: [u32; 6] = [0, 0, FRAME, 200, 800, 4000];

#[test]
fn no_sequence_panics_gets_stuck_or_defeats_undo() {
    let failed = seeds((2 * STARTS * MODES.len()) as u64).filter(|&seed| {
        let failed = catch_unwind(|| explore(seed)).is_err();
        if failed {
            println!("replay: PAXOS_SEED={seed} cargo test -p paxos-ui random::");
        }
        failed
    });
    assert_eq!(Vec::from_iter(failed), [0_u64; 0]);
}

#[test]
fn rewinding_by_only_a_rounding_error_terminates() {
    let mut user = User::open("scenario=late-proposer");
    user.act(Action::Lesson(LessonAction::GoTo(2)));
    user.settle();
    let note = user.page.shown_instant();
    user.act(Action::Lesson(LessonAction::Next));
    // Find the shortest frame that moves the clock at all.
    let mut frame = f64::EPSILON;
    while user.page.shown_instant() == note {
        user.page.tick(Some(frame));
        frame *= 2.0;
    }
    user.act(Action::Lesson(LessonAction::Back));
    user.settle();
    assert_eq!((user.note(), user.page.shown_instant()), (Some(2), note));
}

#[test]
fn leaving_manual_delivery_before_a_server_joins_keeps_the_session_readable() {
    let mut user = User::open("scenario=log-replace");
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.act(Action::Cluster(ClusterAction::Do(Command::Cancel {
        entry: Some(2),
    })));
    user.act(Action::Delivery(DeliveryAction::Timed));
    assert_session_round_trips(&user);
}

#[test]
fn chaos_is_off_after_undo_returns_to_manual_delivery() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::Servers));
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.propose("S1", "X");
    user.act(Action::Delivery(DeliveryAction::Timed));
    let given = user.run().commands_done();
    user.act(Action::Cluster(ClusterAction::SetChaos(true)));
    assert!(user.page.has_chaos(&user.run()));
    // The first fault comes at once.
    assert_eq!(user.run().commands_done(), given + 1);
    // Chaos pauses in the part of the run that was delivered manually.
    user.act(Action::Time(TimeAction::SeekEvent(0)));
    assert!(user.page.is_manual() && !user.page.has_chaos(&user.run()));
    user.act(Action::Time(TimeAction::SeekEvent(usize::MAX)));
    assert!(user.page.has_chaos(&user.run()));
    user.undo();
    user.undo();
    assert!(user.page.is_manual() && !user.page.has_chaos(&user.run()));
}

#[test]
fn a_front_page_click_on_a_missing_process_keeps_the_session_readable() {
    let mut user = User::open("");
    user.page = Rc::new(Page::demo(&[], 0, || false));
    let missing = StageItem::Process(ProcessId(9));
    user.act(Action::View(ViewAction::Select(Some(missing))));
    assert_eq!(user.run().commands().count(), 0);
    assert_session_round_trips(&user);
}

#[test]
fn playback_in_manual_delivery_stops_at_the_answer_to_a_question() {
    let mut user = User::open("scenario=hello");
    user.act(Action::Delivery(DeliveryAction::Manual));
    user.play();
    user.act(Action::Time(TimeAction::Seek(Millis(0))));
    user.act(Action::Teach(TeachAction::Present(true)));
    user.play();
    let stop = |user: &User| {
        let asked = user
            .page
            .teaching
            .asked
            .clone()
            .expect("a question is asked");
        (asked.phase, user.run().cursor().steps, asked.question)
    };
    let (progress, steps, question) = stop(&user);
    assert_eq!((progress, steps), (QuestionPhase::Open, question.steps));
    user.act(Action::Teach(TeachAction::Answer(None)));
    user.wait_until("the answer shows", |user| {
        user.page.time.mode != Mode::Playing
    });
    let (progress, steps, _) = stop(&user);
    assert_eq!(
        (progress, steps),
        (QuestionPhase::Decided, question.decided)
    );
}

/// Runs one random sequence, with checks after each action and at the end.
fn explore(seed: u64) {
    let mut dice = Dice(seed);
    let mut user = start(seed as usize, &mut dice);
    // Some sequences change the run only halfway through, or never, so that lessons and quizzes get exercised too.
    let first_edit = pick(&mut dice, [0, 0, ACTIONS / 2, ACTIONS]);
    let verbose = number("PAXOS_SEED").is_some();
    for index in 0..ACTIONS {
        let action = any(&mut dice, &user, index >= first_edit);
        if verbose {
            println!(
                "{} {:?} {:?}: {action:?}",
                user.run().scenario().id,
                user.run().cursor(),
                user.page.time.mode
            );
        }
        match is_edit(&action) && dice.below(2) == 0 {
            true => assert_undoable(&mut user, action),
            false => user.act(action),
        }
        user.wait(pick(&mut dice, PAUSES));
        // Every rendering calls these methods, so they must not panic.
        let _ = (
            user.page.undoable(),
            user.page.redoable(),
            user.page.advice(),
        );
        assert_checkable(&user);
        if dice.below(8) == 0 {
            assert_clock_advances(&mut user);
        }
    }
    assert_session_round_trips(&user);
    assert_can_continue(&mut user, &mut dice);
}

/// Opens the page with the scenario and mode that `case` selects, and one time in four with reduced motion.
fn start(case: usize, dice: &mut Dice) -> User {
    // The mode changes with each case, so that a short run tries every mode. A long one tries every pair.
    let (query, enter) = MODES[(case % STARTS + case / STARTS) % MODES.len()].clone();
    let motion: fn() -> bool = if dice.below(4) == 0 {
        || true
    } else {
        || false
    };
    let mut user = match BUILT_IN.get(case % STARTS) {
        Some((id, _)) => User::open_with(&format!("scenario={id}&{query}"), motion),
        None => {
            let mut user = User::open_with(query, motion);
            let blank = Scenario::new(Setup::default(), Vec::new());
            user.act(Action::Open(OpenAction::Own(blank.into(), Box::default())));
            user
        }
    };
    if let Some(action) = enter {
        user.act(action);
    }
    user
}

/// Returns whether Undo covers this action. It does not cover navigation.
fn is_edit(action: &Action) -> bool {
    // Like Play, the chaos switch only starts playback, so it is not an edit. The faults that chaos mode then injects
    // are undone one by one.
    !matches!(action, Action::Cluster(ClusterAction::SetChaos(_)))
        && matches!(
            action,
            Action::Cluster(_) | Action::Delivery(DeliveryAction::Manual | DeliveryAction::Timed)
        )
}

/// Returns the cluster's configuration, state, past and script, as text.
fn snapshot(user: &mut User) -> String {
    // Any action first brings the run up to the instant that the animation shows. To get only that effect, dismiss a
    // notice that does not exist.
    user.act(Action::Notice(NoticeAction::Dismiss(u32::MAX)));
    let run = user.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let processes = cluster.processes().map(|(id, _)| setup.spec(id));
    let rules = (
        setup.mutations,
        setup.log_mutations,
        cluster.quorums(),
        cluster.network(),
    );
    let pending = (
        Vec::from_iter(cluster.planned()),
        cluster.by_number(usize::MAX),
    );
    format!(
        "{:?}",
        (Vec::from_iter(processes), rules, pending, user.events())
    )
}

/// Performs the action, and asserts that Undo and Redo restore the states before and after it, if those states differ.
fn assert_undoable(user: &mut User, action: Action) {
    let is_layout = matches!(
        action,
        Action::Cluster(ClusterAction::Move(..) | ClusterAction::Tidy)
    );
    let snapshot = |user: &mut User| {
        (
            snapshot(user),
            is_layout.then(|| arranged(&user.page.scenario())),
        )
    };
    let before = snapshot(user);
    let commands = user.run().commands_done();
    user.act(action.clone());
    let after = snapshot(user);
    let given = |user: &User| format!("{:?}", Vec::from_iter(user.run().commands()));
    let all_given = given(user);
    if after != before {
        user.undo();
        // An experiment (a button that stages a fault) may let time pass until there is a leader, and the search for a
        // failure until the run's end. Undo takes back only commands, not that time, so compare only the commands.
        if matches!(
            action,
            Action::Cluster(ClusterAction::Experiment(_) | ClusterAction::FindFailure)
        ) {
            assert_eq!(user.run().commands_done(), commands, "undo of {action:?}");
        } else {
            assert_eq!(snapshot(user), before, "undo of {action:?}");
        }
        user.redo();
        // A picked future plays from its start, whereas Redo goes to its end.
        if matches!(action, Action::Cluster(ClusterAction::PlayFuture(_))) {
            assert_eq!(given(user), all_given, "redo of {action:?}");
        } else {
            assert_eq!(snapshot(user), after, "redo of {action:?}");
        }
    }
}

/// Asserts that playback, unless it pauses, reaches another event, note (caption) or quiz question by itself.
fn assert_clock_advances(user: &mut User) {
    let progress = |user: &User| {
        let page = &user.page;
        let question = page.teaching.asked.as_ref().map(|asked| asked.phase);
        let compared = page.side_by_side().map(|side_by_side| side_by_side.next);
        (
            user.run().cursor().steps,
            page.notes.shown,
            question,
            compared,
        )
    };
    let before = progress(user);
    user.wait_until("playback advances or pauses", |user| {
        user.page.clock_mode() == Mode::Paused || progress(user) != before
    });
}

/// Asserts that the scenario which the page would give to the model checker is valid. The checker's panel reads that
/// scenario on every rendering.
fn assert_checkable(user: &User) {
    let scenario = user.page.as_played();
    for (_, command) in &scenario.script {
        if let Command::Propose { process, .. } = command {
            assert!(scenario.setup.ids().any(|id| id == *process), "{command:?}");
        }
    }
    let _ = Question::default().pose(Some(&scenario));
}

fn assert_session_round_trips(user: &User) {
    let saved = user.page.session.borrow().save();
    let restored = Session::restore(&saved).expect("the saved session opens");
    assert_eq!(restored.runs().len(), user.runs());
    assert!(
        restored
            .run()
            .events()
            .iter()
            .eq(user.run().events().iter())
    );
    // A scenario file must have an acceptor, so skip a cluster without one.
    if !user.run().cluster().quorums().acceptors().is_empty() {
        Scenario::parse(&user.page.as_scenario().to_json()).expect("the saved scenario opens");
    }
}

/// Asserts that Next reaches the end of the lesson, and that Play continues from there unless nothing is left.
fn assert_can_continue(user: &mut User, dice: &mut Dice) {
    if let Some(dialog) = user.page.dialog {
        user.act(Action::Dialog(DialogAction::Close(dialog)));
    }
    user.act(Action::Compare(CompareAction::Close));
    assert_clock_advances(user);
    let mut presses = 0;
    while user.page.teaching.asked.is_some() || user.page.note_after(&user.run()).is_some() {
        user.act(Action::Lesson(LessonAction::Next));
        user.wait(pick(dice, PAUSES));
        presses += 1;
        assert!(presses < 100, "Next does not reach the end of the lesson");
    }
    user.act(Action::Time(TimeAction::Pause));
    let before = user.run().cursor().steps;
    // The first press may stop at the end of the scenario, or at a question, so press three times.
    for _ in 0..3 {
        user.act(Action::Time(TimeAction::Play));
        assert_clock_advances(user);
    }
    assert!(
        user.page.is_at_rest() || user.run().cursor().steps > before,
        "Play does nothing"
    );
}
