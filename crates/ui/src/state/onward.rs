//! Where the end of a library scenario leads.

use crate::scenario::{BUILT_IN, LESSONS};

use super::{Action, Dialog, DialogAction, OpenAction};

/// What comes after a scenario of the library.
#[derive(Clone, Copy)]
pub struct Onward {
    /// Which lesson it was.
    lesson: Option<usize>,
}

impl Onward {
    /// After the scenario with this id; nothing if it is none of the library.
    pub fn after(id: &str) -> Option<Self> {
        let known = BUILT_IN.iter().any(|(known, _)| *known == id);
        let lesson = LESSONS.iter().position(|lesson| lesson.id == id);
        known.then_some(Self { lesson })
    }

    fn next(self) -> Option<usize> {
        self.lesson
            .map(|lesson| lesson + 1)
            .filter(|&next| next < LESSONS.len())
    }

    /// What the next lesson answers.
    pub fn question(self) -> Option<&'static str> {
        self.next().map(|next| LESSONS[next].question)
    }

    /// Where that is.
    pub fn place(self) -> String {
        match self.next() {
            Some(next) => format!("Lesson {} of {} →", next + 1, LESSONS.len()),
            None => "All scenarios →".to_owned(),
        }
    }

    /// Opens it.
    pub fn action(self) -> Action {
        match self.next() {
            Some(next) => Action::Open(OpenAction::Next(LESSONS[next].id)),
            None => Action::Dialog(DialogAction::Open(Dialog::Scenarios)),
        }
    }

    /// Opens the next lesson, if there is one, and leaves it to the speaker to begin.
    pub fn lesson(self) -> Option<Action> {
        Some(Action::Open(OpenAction::BuiltIn(LESSONS[self.next()?].id)))
    }

    /// What is said in a hall in the place of the last note, which is about what one reader may try: what was seen, and
    /// what comes next.
    pub fn closing(self) -> Option<String> {
        let seen = self.seen()?;
        Some(match self.question() {
            Some(next) => format!("{seen} Next: {next}"),
            None => format!("{seen} That was the last lesson."),
        })
    }

    /// What the lesson showed, in a sentence.
    pub fn seen(self) -> Option<&'static str> {
        self.lesson.map(|lesson| LESSONS[lesson].seen)
    }
}
