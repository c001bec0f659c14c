//! Tests what a new visitor relies on: the pace of a lesson, its suggestion, and a visible result for each step.

use std::collections::BTreeSet;

use paxos_scenario::scenario::{BUILT_IN, COURSE, LIVE, Scenario, built_in};
use paxos_sim::base::Value;
use paxos_ui::state::{Action, LessonAction, Mode, OpenAction, Suggestion};
use paxos_view::view::log_table::in_cell;

use crate::user::User;

#[test]
fn after_next_nothing_advances_by_itself_and_no_note_is_skipped() {
    for (lesson, pause) in COURSE
        .iter()
        .flat_map(|lesson| [(lesson, 0), (lesson, 300)])
    {
        let mut user = User::open("");
        user.open_scenario(lesson.id);
        user.act(Action::Lesson(LessonAction::Begin));
        let (count, mut seen) = (user.run().beats().len(), BTreeSet::from_iter(user.note()));
        for _ in 0..2 * count {
            user.act(Action::Lesson(LessonAction::Next));
            user.wait(pause);
            assert_ne!(user.page.time.mode, Mode::Reading);
            assert_eq!(user.page.commentary(&user.run()), None);
            seen.extend(user.note());
        }
        assert_eq!(seen.len(), count, "{}", lesson.id);
        user.act(Action::Open(OpenAction::Next("duel")));
        assert_eq!((user.page.time.mode, user.note()), (Mode::Paused, Some(0)));
    }
}

#[test]
fn rewording_every_note_changes_nothing_else() {
    let observe = |scenario: Scenario| {
        let mut user = User::open("");
        user.act(Action::Open(OpenAction::Own(
            scenario.into(),
            Box::default(),
        )));
        let stops = Vec::from_iter(user.run().beats().iter().map(|stop| stop.steps));
        user.act(Action::Lesson(LessonAction::GoTo(
            stops.len().saturating_sub(1),
        )));
        user.settle();
        (
            stops,
            user.page.suggestion().is_some(),
            user.page.lesson().map(Suggestion::of),
            user.page.shows_ballots(),
            user.events(),
        )
    };
    for (id, _) in BUILT_IN {
        let mut reworded = built_in(id).unwrap();
        for note in &mut reworded.notes {
            (note.title, note.text) = ("Titel".into(), "Rules, sandbox, amnesia".into());
        }
        assert_eq!(observe(reworded), observe(built_in(id).unwrap()), "{id}");
    }
}

#[test]
fn each_suggestion_leads_to_what_its_note_names() {
    for (id, _) in BUILT_IN {
        let lesson = built_in(id).unwrap();
        let text = lesson.notes.last().map_or("", |note| &note.text);
        match Suggestion::of(&lesson) {
            Some(Suggestion::Rule(rule)) => assert!(
                !text.contains("check “") || text.contains(rule.label()),
                "{id}"
            ),
            Some(Suggestion::Scenario(other)) => assert!(built_in(other).is_some(), "{id}"),
            Some(Suggestion::Sandbox) => assert!(!text.contains("Rules"), "{id}"),
            None => assert!(
                ["Rules", " rule", "sandbox", "Open “"]
                    .iter()
                    .all(|place| !text.contains(place)),
                "{id}"
            ),
        }
    }
}

#[test]
fn a_lesson_opens_with_the_table_that_it_mentions() {
    assert!(User::open("scenario=late-proposer").page.shows_ballots());
}

#[test]
fn every_step_says_what_happened() {
    for id in ["duel", "first-vote-wins", "rough-network", LIVE] {
        let mut user = User::open(&format!("scenario={id}&autoplay=0"));
        for step in 0..40 {
            user.step();
            assert!(user.page.step_sentence().is_some(), "{id}: {step}");
        }
    }
}

#[test]
fn the_live_clusters_commands_look_different() {
    let cluster = built_in(LIVE).unwrap().play(|_, _| {}).unwrap();
    let count = cluster.values().len();
    let cells = BTreeSet::from_iter((0..count as u32).map(|value| in_cell(&cluster, Value(value))));
    assert!(count > 2 && cells.len() == count, "{cells:?}");
    let expected = [
        "add x 1",
        "add x 1 #2",
        "add x 1 #3",
        "add x 1 #4",
        "get x",
        "no-op",
    ];
    let texts = cells.into_iter().map(|(words, number)| words + number);
    assert_eq!(Vec::from_iter(texts), expected);
}

#[test]
fn back_shows_only_the_note_that_it_leads_to() {
    let mut user = User::open("");
    user.open_scenario("hello");
    user.act(Action::Lesson(LessonAction::GoTo(6)));
    for note in (0..6).rev() {
        user.act(Action::Lesson(LessonAction::Back));
        for _ in 0..12 {
            user.wait(100);
            assert_eq!(user.page.latest_note(&user.run()), Some(note));
        }
    }
}

#[test]
fn back_and_another_scenario_withdraw_the_last_announcement() {
    let leaving: [fn(&mut User); 2] = [
        |user| user.act(Action::Lesson(LessonAction::Back)),
        |user| user.open_scenario("duel"),
    ];
    for leave in leaving {
        let mut user = User::open("");
        user.open_scenario("hello");
        user.act(Action::Lesson(LessonAction::GoTo(6)));
        let obsolete = user.page.feedback.live_region.clone();
        assert_ne!(&*obsolete, "");
        leave(&mut user);
        user.wait(100);
        assert_ne!(user.page.feedback.live_region, obsolete);
    }
}
