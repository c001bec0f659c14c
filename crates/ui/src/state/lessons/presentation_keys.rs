//! Maps keys to actions in presentation mode and during quiz questions.
//!
//! Presentation mode shows a lesson to an audience, one note (caption) at a time. A key is the `key` of a DOM keyboard
//! event.

use crate::history::Run;
use crate::scenario::COURSE;

use crate::state::{
    Action, CompareAction, CoursePosition, LessonAction, Lessons, OpenAction, Page, QuestionPhase,
    Screen, TeachAction, TimeAction,
};

impl Page {
    /// Returns the action for a key in presentation mode.
    pub fn presentation_key(&self, key: &str) -> Option<Action> {
        let teach = |action| Some(Action::Teach(action));
        if self.screen == Screen::Compare {
            return Some(match key {
                "PageDown" | "ArrowRight" | "ArrowDown" | " " | "Enter" => {
                    Action::Time(TimeAction::Play)
                }
                "PageUp" | "ArrowLeft" | "ArrowUp" | "Escape" => {
                    Action::Compare(CompareAction::Close)
                }
                _ => return None,
            });
        }
        match key {
            "f" | "F" | "Escape" => return teach(TeachAction::Present(false)),
            "b" | "B" | "." => return teach(TeachAction::Blank),
            // While the screen is blank, any other key only brings the picture back.
            _ if self.teaching.is_blank => return teach(TeachAction::Blank),
            "c" | "C" => return teach(TeachAction::ShowChoice),
            _ => {}
        }
        let run = &*self.run();
        match key {
            "PageDown" | "ArrowRight" | "ArrowDown" | " " | "Enter" | "n" => {
                // After the last note, these keys open the next lesson.
                if self.is_at_last_note(run) {
                    return CoursePosition::of(run)?.lesson();
                }
                Some(Action::Lesson(LessonAction::Next))
            }
            "PageUp" | "ArrowLeft" | "ArrowUp" | "p" => Some(Action::Lesson(LessonAction::Back)),
            // Digits also open lessons. While a question is shown, treat them only as answers, so that a late or
            // repeated answer opens no lesson.
            _ if self.teaching.asked.is_some() => self.quiz_key(run, key),
            _ if Self::HAS_COURSE => {
                let number: usize = key.parse().ok()?;
                let lesson = COURSE.get(number.checked_sub(1)?)?;
                Some(Action::Open(OpenAction::BuiltIn(lesson.id)))
            }
            _ => None,
        }
    }

    /// Returns the action for a key while a question or its answer is shown. Space continues, and a digit picks an
    /// answer.
    pub fn quiz_key(&self, run: &Run, key: &str) -> Option<Action> {
        let asked = self.teaching.asked.as_ref()?;
        if key == " " && !run.is_changed() {
            return Some(Action::Lesson(LessonAction::Next));
        }
        let number: usize = key.parse().ok()?;
        let answer = number.checked_sub(1)?;
        let is_answer = asked.phase == QuestionPhase::Open && answer < asked.question.answers.len();
        is_answer.then_some(Action::Teach(TeachAction::Answer(Some(answer))))
    }
}
