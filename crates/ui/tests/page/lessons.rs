//! Tests lessons (built-in scenarios whose captions, called notes, are shown step by step), quiz mode and presentation
//! mode. The URL parameter `predict` turns on quiz mode, and `Run::beats` lists a run's notes in the order in which
//! they are shown.

use paxos_scenario::scenario::{BUILT_IN, COURSE};
use paxos_sim::simulation::Millis;
use paxos_ui::state::{
    Action, CoursePosition, Editing, LessonAction, OpenAction, QuestionPhase, Screen, ScreenAction,
    TeachAction, TimeAction,
};

use crate::user::User;

/// Returns the text of the quiz question that is waiting for an answer, if any.
fn open_question(user: &User) -> Option<String> {
    let asked = user.page.teaching.asked.as_ref()?;
    (asked.phase == QuestionPhase::Open).then(|| asked.question.asks.clone())
}

#[test]
fn the_next_key_visits_all_lessons_at_any_pace() {
    for pause in (0..=2000).step_by(100) {
        let mut user = User::open("present&scenario=hello");
        let mut visited = Vec::new();
        while let Some(action) = user.page.presentation_key("ArrowRight") {
            visited.push(user.run().scenario().id.clone());
            assert!(
                visited.len() < 400,
                "stuck at {pause} ms in {:?}",
                visited.last()
            );
            user.act(action);
            user.wait(pause);
        }
        assert_eq!(user.page.feedback.notices, []);
        visited.dedup();
        assert_eq!(
            visited,
            Vec::from_iter(COURSE.iter().map(|lesson| lesson.id))
        );
    }
}

#[test]
fn a_presenter_sees_every_note_in_order_and_the_same_questions_at_any_pace() {
    for (id, _) in BUILT_IN
        .iter()
        .filter(|(id, _)| *id != paxos_scenario::scenario::LIVE)
    {
        let questions = [0, 600, 1000, 600_000].map(|pause| {
            let mut user = User::open(&format!("present&scenario={id}"));
            let count = user.run().beats().len();
            let (mut notes, mut questions) = (Vec::from_iter(user.note()), Vec::new());
            for _ in 0..100 {
                user.act(Action::Lesson(LessonAction::Next));
                user.wait(pause);
                notes.extend(user.note());
                questions.extend(open_question(&user));
            }
            notes.dedup();

            assert_eq!(notes, Vec::from_iter(0..count), "{id} at {pause} ms");
            questions
        });
        assert!(
            questions.iter().all(|asked| *asked == questions[0]),
            "{id}: {questions:?}"
        );
    }
}

#[test]
fn a_question_waits_until_quiz_mode_is_switched_off() {
    let mut user = User::open("");
    user.act(Action::Open(OpenAction::BuiltIn("late-proposer")));
    user.act(Action::Teach(TeachAction::SetQuiz(true)));
    user.act(Action::Time(TimeAction::Play));
    user.wait(600_000);
    assert!(
        open_question(&user)
            .unwrap()
            .contains("Whose promise will decide what Q proposes?")
    );
    user.act(Action::Teach(TeachAction::SetQuiz(false)));
    assert_eq!(open_question(&user), None);
}

#[test]
fn quiz_mode_at_the_end_of_a_lesson_starts_it_again() {
    for lesson in COURSE {
        for experiments in [false, true] {
            let mut user = User::open(&format!("scenario={}&predict", lesson.id));
            user.act(Action::Screen(ScreenAction::Enter(Screen::Lesson)));
            user.play();
            let Some(first) = open_question(&user) else {
                continue;
            };
            user.act(Action::Teach(TeachAction::SetQuiz(false)));
            let last = user.run().beats().len() - 1;
            user.act(Action::Lesson(LessonAction::GoTo(last)));
            user.settle();
            if experiments {
                let names = user.processes();
                let is_up =
                    |name: &&String| user.run().cluster().process(user.id(name)).unwrap().up;
                user.crash(&names.iter().find(is_up).unwrap().clone());
            }
            user.act(Action::Teach(TeachAction::SetQuiz(true)));
            assert_eq!(user.note(), Some(0), "{}", lesson.id);
            user.settle();
            assert_eq!(open_question(&user), Some(first), "{}", lesson.id);
        }
    }
}

#[test]
fn next_plays_through_a_change_that_the_user_rewound_past() {
    for reduced_motion in [|| false, || true] {
        let mut user = User::open_with("", reduced_motion);
        user.act(Action::Time(TimeAction::RunTo(Millis(5))));
        user.crash("A");
        user.act(Action::Time(TimeAction::Seek(Millis(0))));
        user.act(Action::Lesson(LessonAction::Next));
        user.settle();
        assert!(user.sees("A crashes") && user.learned().is_some());
    }
}

#[test]
fn a_repeated_answer_does_not_open_another_lesson() {
    let mut user = User::open("present&scenario=late-proposer");
    user.play();
    assert!(open_question(&user).is_some());
    user.act(user.page.presentation_key("1").unwrap());
    assert!(user.page.presentation_key("1").is_none());
    user.wait(2000);
    assert!(user.page.presentation_key("1").is_none());
}

#[test]
fn a_lesson_and_its_challenge_lead_to_the_same_next_lesson() {
    let ends = COURSE
        .iter()
        .map(|lesson| CoursePosition::after(lesson.id).unwrap());
    let practiced: Vec<_> = ends
        .filter_map(|end| Some((end, end.challenge()?)))
        .collect();
    assert_eq!(practiced.len(), 8);
    for (end, challenge) in practiced {
        assert_eq!(
            CoursePosition::after_challenge(challenge)
                .unwrap()
                .next_label(),
            end.next_label()
        );
    }
}

#[test]
fn a_lesson_always_has_a_caption_and_no_note_outlasts_a_choice() {
    for lesson in COURSE {
        let mut user = User::open("");
        user.act(Action::Open(OpenAction::BuiltIn(lesson.id)));
        user.act(Action::Lesson(LessonAction::Begin));
        let mut notes = Vec::new();
        while user.page.time.mode.is_playing() {
            notes.push((
                user.page.latest_note(&user.run()).expect(lesson.id),
                user.chosen(),
            ));
            user.wait(100);
        }
        notes.dedup();
        // The opening note of a lesson on the log introduces the whole run, including its first command.
        notes.retain(|(note, _)| *note > 0 || !user.page.profile().has_panel);
        assert!(
            notes.windows(2).all(|two| two[0].0 < two[1].0),
            "{}: {notes:?}",
            lesson.id
        );
    }
}
