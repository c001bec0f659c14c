//! The order of the course, which is the sequence of built-in lessons: what follows a lesson or a challenge (a `Goal`).

use crate::base::i18n::sentences;
use crate::base::t;
use crate::goals::{GOALS, Goal};
use crate::history::Run;
use crate::scenario::guide::Guide;
use crate::scenario::{COURSE, IDS};

use crate::state::{Action, Dialog, DialogAction, Lessons, OpenAction, Page};

/// A position in the course, from which to offer what comes next.
#[derive(Clone, Copy)]
pub struct CoursePosition {
    /// The index of the lesson in the course, or `None` for another built-in scenario.
    lesson: Option<usize>,
}

impl CoursePosition {
    /// Returns the position after a run, if the run is a built-in scenario to which no notes were added.
    pub fn of(run: &Run) -> Option<Self> {
        Self::after(&run.scenario().id).filter(|_| run.narration().is_none())
    }

    /// Returns the position after the built-in scenario with this id, if there is one.
    #[inline]
    pub fn after(id: &str) -> Option<Self> {
        if !Page::HAS_COURSE {
            return None;
        }
        let index = IDS.iter().position(|known| *known == id)?;
        let lesson = (index < COURSE.len()).then_some(index);
        Some(Self { lesson })
    }

    /// Returns whether the built-in scenario with this id is a lesson of the course.
    pub fn is_in_course(id: &str) -> bool {
        Self::after(id).is_some_and(|it| it.lesson.is_some())
    }

    /// Returns the position after the lesson that this challenge practices, if there is one.
    pub fn after_challenge(challenge: &Goal) -> Option<Self> {
        let mut all = COURSE.iter().filter_map(|lesson| Self::after(lesson.id));
        all.find(|position| position.challenge() == Some(challenge))
    }

    /// Returns the challenge that practices this lesson.
    pub fn challenge(self) -> Option<&'static Goal> {
        let id = Guide::of(COURSE[self.lesson?].id)?.challenge.as_ref()?;
        GOALS.iter().find(|challenge| challenge.id == id)
    }

    /// Returns the index of the next lesson, if there is one.
    fn next(self) -> Option<usize> {
        Some(self.lesson? + 1).filter(|&next| next < COURSE.len())
    }

    /// Returns the question that the next lesson answers.
    pub fn question(self) -> Option<&'static str> {
        self.next().map(|next| COURSE[next].shown_question())
    }

    /// Returns the label of the button that leads to the next lesson, or to the list of scenarios.
    pub fn next_label(self) -> String {
        let Some(next) = self.next() else {
            return t!("All scenarios →").to_owned();
        };
        let (number, count) = (next + 1, COURSE.len());
        t!("Lesson {number} of {count} →")
    }

    /// Returns the action that plays the next lesson, or else opens the list of scenarios.
    pub fn action(self) -> Action {
        match self.next() {
            Some(next) => Action::Open(OpenAction::Next(COURSE[next].id)),
            None => Action::Dialog(DialogAction::Open(Dialog::Scenarios)),
        }
    }

    /// Returns the action that opens the next lesson without playing it, for presentation mode.
    pub fn lesson(self) -> Option<Action> {
        Some(Action::Open(OpenAction::BuiltIn(COURSE[self.next()?].id)))
    }

    /// Returns the closing text for presentation mode: what the lesson showed, and what comes next. It replaces the
    /// lesson's last caption, which suggests an experiment that an audience cannot try.
    pub fn closing(self) -> Option<String> {
        let seen = self.seen()?;
        let next = match self.question() {
            Some(question) => t!("Next: {question}"),
            None => t!("That was the last lesson.").into(),
        };
        Some(sentences([seen.into(), next]))
    }

    /// Returns what the lesson showed, in a sentence.
    pub fn seen(self) -> Option<&'static str> {
        self.lesson.map(|lesson| COURSE[lesson].shown_takeaway())
    }
}
