//! The examples and the course. `script/code.mjs` collects them from `examples/programs`.

use std::rc::Rc;

use serde::Deserialize;
use serde_json::Value;

use super::checks::Bounds;
use super::document::{Document, Kind, first_run};

/// The examples and the exercises, in their order.
#[derive(Debug, Default, Deserialize)]
#[allow(missing_docs)]
pub struct Catalog {
    pub examples: Vec<Entry>,
    pub course: Vec<Entry>,
}

/// An example or an exercise. The comment at the end of its file has these fields.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Entry {
    pub id: String,
    pub title: String,
    pub summary: String,
    pub source: String,
    /// The actions of its first run, for manual delivery, each with an optional `note`.
    script: Option<Value>,
    pub(super) acceptors: Option<usize>,
    /// Whether its check has a crash.
    crashes: u32,
    /// The property that its code violates.
    violates: Option<String>,
    /// The rest is for exercises.
    pub solution: Option<String>,
    pub hints: Vec<String>,
    pub(super) checks: Vec<Bounds>,
    /// What to say when the checks pass.
    pub(super) passed: String,
    /// The example that follows the last exercise.
    next: Option<String>,
    pub(super) outlook: Option<Outlook>,
}

/// The check that motivates the next exercise.
#[derive(Debug, Deserialize)]
pub(super) struct Outlook {
    pub question: String,
    pub check: Bounds,
}

impl Catalog {
    /// Looks up an example or an exercise.
    pub fn get(&self, id: &str) -> Option<&Entry> {
        self.examples
            .iter()
            .chain(&self.course)
            .find(|it| it.id == id)
    }

    /// Whether an example's run has a note with this text.
    pub(super) fn has_note(&self, text: &str) -> bool {
        let scripts = self
            .examples
            .iter()
            .filter_map(|it| it.script.as_ref()?.as_array());
        scripts.flatten().any(|it| it["note"] == text)
    }

    /// The number of an exercise, from 0.
    pub fn position(&self, id: &str) -> Option<usize> {
        self.course.iter().position(|it| it.id == id)
    }

    /// What follows an exercise.
    pub fn after(&self, exercise: &Entry) -> Option<&Entry> {
        let next = self.course.get(self.position(&exercise.id)? + 1);
        next.or_else(|| self.get(exercise.next.as_ref()?))
    }
}

impl Entry {
    /// Whether it is an exercise.
    pub fn is_exercise(&self) -> bool {
        !self.checks.is_empty()
    }

    /// The original as a document.
    pub fn document(&self, is_embedded: bool) -> Document {
        let run = first_run(self.acceptors, self.script.as_ref(), is_embedded);
        let source: Rc<str> = self.source.as_str().into();
        Document {
            id: self.id.clone(),
            kind: if self.is_exercise() {
                Kind::Exercise
            } else {
                Kind::Shared
            },
            title: self.title.clone(),
            passed: (!self.is_exercise() && self.violates.is_none() && !self.id.is_empty())
                .then(|| source.clone()),
            source,
            has_crash: self.crashes > 0,
            runs: vec![run],
            ..Document::default()
        }
    }
}
