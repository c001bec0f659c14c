//! Tests that each lesson ends with an exercise that the page recognizes, and that the manual names the right lessons.

use paxos_scenario::scenario::guide::Guide;
use paxos_scenario::scenario::{BUILT_IN, COURSE, built_in};
use paxos_ui::state::{
    Action, ClusterAction, LessonAction, Screen, ScreenAction, Suggestion, TimeAction,
};
use serde_json::Value;

use crate::user::User;

fn at_end_of(id: &'static str) -> User {
    let mut user = User::open("");
    user.open_scenario(id);
    user.act(Action::Screen(ScreenAction::Enter(Screen::Lesson)));
    let last = user.run().beats().len() - 1;
    user.act(Action::Lesson(LessonAction::JumpTo(last)));
    user
}

fn play_on(user: &mut User) {
    user.act(Action::Time(TimeAction::Play));
    user.wait(120_000);
}

#[test]
fn every_exercise_is_done_by_its_solution_and_not_by_watching() {
    for (id, text) in &BUILT_IN[..COURSE.len()] {
        let mut user = at_end_of(id);
        play_on(&mut user);
        let check = Guide::of(id).unwrap().check.as_ref().expect(id);
        assert!(!check.is_met_by(&user.run()), "{id}");

        let (mut user, lesson) = (at_end_of(id), built_in(id).unwrap());
        if let Some(Suggestion::Rule(rule)) = Suggestion::of(&lesson) {
            user.act(Action::Screen(ScreenAction::Enter(Screen::Build)));
            user.edit(ClusterAction::SetMutation(
                rule,
                !lesson.setup.has_rule(rule),
            ));
        } else {
            user.act(Action::Lesson(LessonAction::Try));
            assert!(user.page.is_trying(), "{id}");
        }
        assert_eq!(user.page.exercise_result(), None, "{id}");
        let mut file: Value = serde_json::from_str(text).unwrap();
        for step in file["lesson"]["solution"]
            .as_array_mut()
            .into_iter()
            .flatten()
        {
            let name = step.as_object_mut().unwrap().remove("do").unwrap();
            let command = lesson.command(name.as_str().unwrap(), &step.to_string());
            user.act(Action::Cluster(ClusterAction::Do(command.unwrap())));
        }
        play_on(&mut user);
        assert!(user.page.exercise_result().is_some(), "{id}");
        user.act(Action::Lesson(LessonAction::Resume));
        assert_eq!(user.page.exercise_result(), None, "{id}");
    }
}

#[test]
fn a_crash_after_the_choice_does_not_do_the_first_exercise() {
    let mut user = at_end_of("hello");
    user.crash("A");
    play_on(&mut user);
    assert_eq!(user.page.exercise_result(), None);
}

#[test]
fn each_key_of_the_ten_minute_class_opens_its_lesson() {
    let manual = include_str!("../../../../docs/teaching.md");
    let (_, class) = manual.split_once("## A ten-minute class").unwrap();
    let rows = Vec::from_iter(class.lines().filter(|line| line.starts_with("| `")));
    assert_eq!(rows.len(), 5);
    for row in rows {
        let cells = Vec::from_iter(row.split('`'));
        let mut user = User::open("present&predict=false&scenario=own-value-always");
        user.act(user.page.presentation_key(cells[1]).unwrap());
        assert_eq!(user.run().scenario().id, cells[3]);
    }
}
