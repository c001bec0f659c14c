//! The state of *Test me*: the saved answers, and the pages that show a question or a mistake. Those are separate from
//! the user's page, so a test leaves the session alone.

use std::fmt;

use crate::prediction::test_me::{Mistake, Question, TOPICS, topics};
use crate::scenario::{COURSE, Scenario};
use crate::state::{Page, Screen};
use crate::view::address::{Controls, Wanted};

/// The number of tests that are saved.
const MAX_SAVED: usize = 20;
/// The number of a seed's characters that count.
const MAX_SEED_CHARS: usize = 40;

/// One test, as far as the user has answered it.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The text that determines the questions.
    pub seed: String,
    /// Whether each answer so far was right.
    pub results: Vec<bool>,
}

impl Attempt {
    /// Returns whether all questions are answered.
    pub fn is_finished(&self) -> bool {
        self.results.len() >= TOPICS.len()
    }

    /// Returns the number of right answers.
    pub fn score(&self) -> usize {
        self.results.iter().filter(|&&is_right| is_right).count()
    }

    /// Returns the indexes in the course of the lessons that teach what the user got wrong.
    pub fn lessons_to_reread(&self) -> Vec<usize> {
        let topics = topics(&self.seed);
        let is_missed = |&index: &usize| {
            let mut results = topics.iter().zip(&self.results);
            results.any(|(topic, is_right)| !is_right && topic.lesson() == COURSE[index].id)
        };
        (0..COURSE.len()).filter(is_missed).collect()
    }
}

/// The user's latest tests, oldest first. As text, each is a line such as `++-+ 4821`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Attempts(pub Vec<Attempt>);

impl Attempts {
    /// Reads the saved text, and skips any line that is not a test.
    pub fn parse(text: &str) -> Self {
        let attempt = |line: &str| {
            let (signs, seed) = line.split_once(' ')?;
            let is_valid = signs.len() <= TOPICS.len() && signs.chars().all(|it| "+-".contains(it));
            is_valid.then(|| Attempt {
                seed: seed.into(),
                results: signs.chars().map(|sign| sign == '+').collect(),
            })
        };
        Self(text.lines().filter_map(attempt).collect())
    }

    /// Returns the test with this seed, with its saved answers.
    pub fn with_seed(&self, seed: &str) -> Attempt {
        let Self(all) = self;
        let letters = seed.trim().chars().filter(|letter| !letter.is_control());
        let seed = String::from_iter(letters.take(MAX_SEED_CHARS));
        let saved = all.iter().find(|attempt| attempt.seed == seed).cloned();
        let results = Vec::new();
        saved.unwrap_or(Attempt { seed, results })
    }

    /// Returns the latest test.
    pub fn latest(&self) -> Option<Attempt> {
        let Self(all) = self;
        all.last().cloned()
    }

    /// Makes a test the latest one.
    pub fn record(&mut self, attempt: Attempt) {
        let Self(all) = self;
        all.retain(|other| other.seed != attempt.seed);
        all.push(attempt);
        all.drain(..all.len().saturating_sub(MAX_SAVED));
    }
}

impl fmt::Display for Attempts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(all) = self;
        for Attempt { seed, results } in all {
            let signs = results.iter().map(|&it| if it { '+' } else { '-' });
            writeln!(f, "{} {seed}", String::from_iter(signs))?;
        }
        Ok(())
    }
}

impl Page {
    /// Creates the page that asks a question. It shows the outcome of an answer at once, as with reduced motion.
    pub fn asking(question: &Question) -> Self {
        let mut scenario = question.scenario.clone();
        scenario.notes.clear();
        let mut page = Self::open(&figure(scenario, Controls::None), None, || true);
        page.screen = Screen::Lesson;
        page.seek_with(|run| while run.cursor().steps < question.prediction.steps && run.step() {});
        page.ask(question.prediction.clone(), None);
        page
    }

    /// Creates the page that plays the harm of a mistake.
    pub fn showing(mistake: Mistake, reduced_motion: fn() -> bool) -> Self {
        let wanted = Wanted {
            autoplay: true,
            ..figure(mistake.scenario(), Controls::Minimal)
        };
        Self::open(&wanted, None, reduced_motion)
    }
}

fn figure(scenario: Scenario, controls: Controls) -> Wanted {
    Wanted {
        scenario,
        embed: Some(controls),
        ..Wanted::first()
    }
}
