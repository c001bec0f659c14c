//! The course: what follows a lesson or a challenge.

use crate::goals::{GOALS, Goal};
use crate::history::Run;
use crate::scenario::{BUILT_IN, COURSE};

use super::{Action, Dialog, DialogAction, OpenAction};

/// Lessons, each with the challenge that practices it.
const CHALLENGES: [(&str, &str); 8] = [
    ("hello", "one-crash"),
    ("late-proposer", "overtake"),
    ("proposer-dies", "completed"),
    ("highest-ballot-wins", "divided"),
    ("duel", "five-rounds"),
    ("own-value-always", "no-way"),
    ("log-gap", "no-op"),
    ("log-lease", "two-leaders"),
];

/// What comes after a scenario of the library.
#[derive(Clone, Copy)]
pub struct Onward {
    /// Which lesson it was.
    lesson: Option<usize>,
}

impl Onward {
    /// What follows a run, if it is a lesson and not the user's own narration.
    pub fn of(run: &Run) -> Option<Self> {
        Self::after(&run.scenario().id).filter(|_| run.narration().is_none())
    }

    /// After the scenario with this id; nothing if it is none of the library.
    pub fn after(id: &str) -> Option<Self> {
        let known = BUILT_IN.iter().any(|(known, _)| *known == id);
        let lesson = COURSE.iter().position(|lesson| lesson.id == id);
        known.then_some(Self { lesson })
    }

    /// After the lesson that this challenge practices, if there is one.
    pub fn after_challenge(goal: &Goal) -> Option<Self> {
        Self::after(CHALLENGES.iter().find(|(_, id)| *id == goal.id)?.0)
    }

    /// The challenge that practices this lesson.
    pub fn challenge(self) -> Option<&'static Goal> {
        let lesson = COURSE[self.lesson?].id;
        let (_, id) = CHALLENGES.iter().find(|(its, _)| *its == lesson)?;
        GOALS.iter().find(|goal| goal.id == *id)
    }

    fn next(self) -> Option<usize> {
        self.lesson
            .map(|lesson| lesson + 1)
            .filter(|&next| next < COURSE.len())
    }

    /// What the next lesson answers.
    pub fn question(self) -> Option<&'static str> {
        self.next().map(|next| COURSE[next].question)
    }

    /// Where that is.
    pub fn place(self) -> String {
        match self.next() {
            Some(next) => format!("Lesson {} of {} →", next + 1, COURSE.len()),
            None => "All scenarios →".to_owned(),
        }
    }

    /// Opens it.
    pub fn action(self) -> Action {
        match self.next() {
            Some(next) => Action::Open(OpenAction::Next(COURSE[next].id)),
            None => Action::Dialog(DialogAction::Open(Dialog::Scenarios)),
        }
    }

    /// Opens the next lesson, if there is one, and leaves it to the speaker to begin.
    pub fn lesson(self) -> Option<Action> {
        Some(Action::Open(OpenAction::BuiltIn(COURSE[self.next()?].id)))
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
        self.lesson.map(|lesson| COURSE[lesson].seen)
    }
}
