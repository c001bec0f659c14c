//! The catalog of JavaScript programs that come with the page: examples, famous bugs and the course's exercises.
//! `script/site/examples.mjs` collects them from `examples/programs`.
//!
//! A *pair* is two example programs that run the same script side by side. A *bug* is an example with one piece of text
//! replaced. An exercise usually starts from the *previous answer*: the code that solved the exercise before it. An
//! entry opens as a `Document`, which is a program with its runs.

use std::cell::OnceCell;
use std::rc::Rc;

use paxos_program::playground::{find_code, is_rewrite};
use serde::Deserialize;
use serde_json::{Value, json};

use super::checks::Options;
use super::document::{Document, Kind, UNTITLED, first_run};

/// The entries of each folder, in their order.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Catalog {
    pub examples: Vec<Entry>,
    pub pairs: Vec<Entry>,
    pub bugs: Vec<Entry>,
    pub course: Vec<Entry>,
    /// The exercises that are not part of the course, because they have their own starting code.
    pub puzzles: Vec<Entry>,
    /// The words of each example, once they are needed.
    #[serde(skip)]
    example_words: OnceCell<Vec<Vec<String>>>,
}

/// An example, a pair of examples, a bug or an exercise. Its JSON file, or the comment after its code, has these
/// fields.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Entry {
    pub id: String,
    pub title: String,
    pub summary: String,
    /// The code that the entry opens with. In an exercise's file this field holds the solution, until `Catalog::parse`
    /// moves it.
    pub source: String,
    /// The actions of the entry's first run, for manual delivery, each with an optional caption in `note`.
    script: Option<Value>,
    /// The entry's first run as a scenario file without a program, as an alternative to `script`.
    pub(super) scenario: Option<Value>,
    /// The number of acceptors in the entry's cluster; 3 by default.
    pub(super) acceptors: Option<usize>,
    /// The number of crashes that the entry's check allows. The page only uses whether this is above 0.
    crashes: u32,
    /// The property that the entry's code violates, if any.
    violates: Option<String>,
    /// For a pair: its two examples. The editor opens the second one.
    pub sides: Vec<Side>,
    /// For a bug: the id of the example that it breaks.
    example: String,
    /// For a bug: the text to replace in that example, and its replacement.
    broken: [String; 2],
    /// For a bug: an explanation of the fix.
    pub fix: String,
    /// For a bug: where it is published. No other entry has this.
    pub reference: Option<Reference>,
    /// The solution of an exercise. This and all later fields are only for exercises.
    #[serde(skip)]
    pub solution: String,
    /// The exercise's starting code, unless it starts from the previous answer.
    start: Option<String>,
    /// The code that is appended to the previous answer to make the starting code.
    adds: String,
    /// The number of servers, if the exercise uses processes that each have every role.
    pub(super) servers: Option<usize>,
    pub hints: Vec<String>,
    /// The options of each check that an answer must pass.
    pub(super) checks: Vec<Options>,
    /// The message to show when the checks pass.
    pub(super) passed: String,
    /// The id of the example that follows the last exercise.
    next: Option<String>,
}

/// One example of a pair, with its captions.
#[derive(Debug, Deserialize)]
#[allow(missing_docs)]
pub struct Side {
    pub example: String,
    pub notes: Vec<Caption>,
}

/// A caption for one side of a pair, shown from the virtual millisecond `at` on.
#[derive(Debug, Deserialize)]
#[allow(missing_docs)]
pub struct Caption {
    pub at: u64,
    pub title: String,
    pub text: String,
}

/// Where a bug is published.
#[derive(Debug, Deserialize)]
#[allow(missing_docs)]
pub struct Reference {
    pub title: String,
    pub url: String,
}

impl Catalog {
    /// Parses the catalog from JSON, and derives the code that each entry opens with.
    ///
    /// # Errors
    /// If the JSON is invalid, or a field has the wrong type.
    pub fn parse(json: &str) -> serde_json::Result<Self> {
        let mut catalog: Self = serde_json::from_str(json)?;
        // A bug or a pair takes its code from an example. A pair's `broken` is empty, so it replaces nothing.
        for entry in catalog.bugs.iter_mut().chain(&mut catalog.pairs) {
            let id = entry.sides.last().map_or(&entry.example, |it| &it.example);
            if let Some(example) = catalog.examples.iter().find(|it| it.id == *id) {
                let [right, wrong] = &entry.broken;
                entry.source = example.source.replacen(right, wrong, 1);
                entry.crashes = entry.crashes.max(example.crashes);
            }
        }
        // An exercise's file holds its solution. Move that to `solution`, and put the starting code in `source`.
        for mut exercise in std::mem::take(&mut catalog.course) {
            let previous = catalog.course.last();
            let is_puzzle = exercise.start.is_some() && previous.is_some();
            let start = exercise.start.take();
            let start = start.or(previous.map(|it| exercise.with_additions(&it.solution)));
            exercise.solution = std::mem::replace(&mut exercise.source, start.unwrap_or_default());
            match is_puzzle {
                true => catalog.puzzles.push(exercise),
                false => catalog.course.push(exercise),
            }
        }
        Ok(catalog)
    }

    fn entries(&self) -> impl Iterator<Item = &Entry> {
        let all = [
            &self.examples,
            &self.pairs,
            &self.bugs,
            &self.course,
            &self.puzzles,
        ];
        all.into_iter().flatten()
    }

    /// Looks up an entry.
    pub fn get(&self, id: &str) -> Option<&Entry> {
        self.entries().find(|it| it.id == id)
    }

    /// Returns the title for the user's copy of a document. Code that has replaced an example is not named after it.
    pub fn title_of_copy(&self, document: &Document) -> String {
        match self.get(&document.id) {
            Some(_) if document.kind != Kind::Shared => document.title.clone(),
            Some(example) if is_rewrite(&example.source, &document.source) => UNTITLED.into(),
            Some(_) => format!("{}, edited", document.title),
            None => document.title.clone(),
        }
    }

    /// Returns the example whose words are most like those of this code. A word counts more if few examples have it.
    pub fn nearest_example(&self, source: &str) -> Option<&Entry> {
        let all = self.example_words.get_or_init(|| {
            Vec::from_iter(self.examples.iter().map(|example| words(&example.source)))
        });
        let mut scores = vec![0; all.len()];
        for word in words(source) {
            let having = Vec::from_iter((0..all.len()).filter(|&index| all[index].contains(&word)));
            for &index in &having {
                scores[index] += 100_000 / having.len() / all[index].len().isqrt();
            }
        }
        let scored = self.examples.iter().zip(scores);
        let (nearest, _) = scored.rev().max_by_key(|&(_, score)| score)?;
        Some(nearest)
    }

    /// Returns whether any entry's run has a caption with this text.
    pub(super) fn has_note(&self, text: &str) -> bool {
        let has = |list: Option<&Value>, field: &str| {
            let mut items = list.and_then(Value::as_array).into_iter().flatten();
            items.any(|it| it[field] == text)
        };
        self.entries().any(|it| {
            has(it.script.as_ref(), "note")
                || has(it.scenario.as_ref().map(|it| &it["notes"]), "text")
        })
    }

    /// Returns the index of an exercise in the course.
    pub fn position(&self, id: &str) -> Option<usize> {
        self.course.iter().position(|it| it.id == id)
    }

    /// Returns the exercise whose answer this one starts from.
    pub fn before(&self, exercise: &Entry) -> Option<&Entry> {
        self.course
            .get(self.position(&exercise.id)?.checked_sub(1)?)
    }

    /// Returns the exercise or example that follows an exercise.
    pub fn after(&self, exercise: &Entry) -> Option<&Entry> {
        let position = self.position(&exercise.id);
        let next = position.and_then(|it| self.course.get(it + 1));
        next.or_else(|| self.get(exercise.next.as_ref()?))
    }

    /// Returns the code that an exercise starts with. It builds on the user's latest answer to the previous exercise,
    /// unless that has failed: then on their last answer that passed, or else on the solution.
    pub fn start_of(&self, exercise: &Entry, saved: impl Fn(&str) -> Option<Document>) -> Rc<str> {
        let previous = self.before(exercise).and_then(|it| saved(&it.id));
        let answer = previous.and_then(|it| it.is_unchecked.then_some(it.source).or(it.passed));
        answer.map_or(exercise.source.as_str().into(), |it| {
            exercise.with_additions(&it).into()
        })
    }

    /// Returns the document with this id. `saved` looks up saved documents; only an exercise is saved under an entry's
    /// id.
    pub fn open(
        &self,
        id: &str,
        saved: impl Fn(&str) -> Option<Document>,
        is_embedded: bool,
    ) -> Option<Document> {
        let Some(entry) = self.get(id) else {
            return saved(id);
        };
        let original = entry.document(is_embedded);
        if !entry.is_exercise() {
            return Some(original);
        }
        // Reopen the saved document, unless it still has the default starting code and the user has since solved the
        // previous exercise. In that case, start from that answer.
        let source = self.start_of(entry, &saved);
        let begun = saved(id).filter(|it| *it.source != entry.source || it.source == source);
        Some(begun.unwrap_or(Document { source, ..original }))
    }
}

/// Returns the distinct words of some code in lowercase, with names in camel case split up.
fn words(source: &str) -> Vec<String> {
    let pieces = source
        .as_bytes()
        .chunk_by(|one, next| one.is_ascii_alphabetic() && next.is_ascii_lowercase());
    let lowercase = |word| String::from_utf8_lossy(word).to_ascii_lowercase();
    let mut words = Vec::from_iter(pieces.filter(|word| word.len() > 3).map(lowercase));
    words.sort_unstable();
    words.dedup();
    words
}

impl Entry {
    /// Returns whether the entry is an exercise.
    pub fn is_exercise(&self) -> bool {
        !self.checks.is_empty()
    }

    /// Returns whether the entry's run has clients that keep sending commands.
    pub(super) fn is_live(&self) -> bool {
        matches!(&self.scenario, Some(file) if file["workload"].is_u64())
    }

    /// Returns the previous answer with this exercise's additions appended.
    fn with_additions(&self, answer: &str) -> String {
        match self.adds.trim() {
            "" => answer.into(),
            added => format!("{}\n\n{added}\n", answer.trim_end()),
        }
    }

    /// Returns whether `source` has this entry's bug, and the same code with the bug toggled. Returns `None` if the
    /// entry is not a bug, or if the affected text is gone.
    pub fn switched(&self, source: &str) -> Option<(bool, String)> {
        let [right, wrong] = self.reference.as_ref().map(|_| &self.broken)?;
        // The wrong text may be a part of the right text. Then finding it shows the bug only if the right text is
        // absent.
        let has = |text| find_code(source, text).is_some();
        let is_on = has(wrong) && !(right.contains(wrong) && has(right));
        let (old, new) = if is_on {
            (wrong, right)
        } else {
            (right, wrong)
        };
        let (before, rest) = source.split_at(find_code(source, old)?);
        Some((is_on, [before, new, &rest[old.len()..]].concat()))
    }

    /// Returns the unedited entry as a document.
    pub fn document(&self, is_embedded: bool) -> Document {
        let run = match self.scenario.clone() {
            Some(mut file) => {
                // A program's scenario file must have this field. It stays empty, because the document's code replaces
                // it.
                file["program"] = "".into();
                json!({"file": file.to_string()})
            }
            // Without a stored run, the code gets its default run.
            None if self.servers.is_some() => Value::Null,
            None => first_run(self.acceptors, self.script.as_ref(), is_embedded),
        };
        let source: Rc<str> = self.source.as_str().into();
        let passes = !self.is_exercise() && self.violates.is_none();
        let fixed = self.switched(&source).map(|(_, fixed)| fixed.into());
        Document {
            id: self.id.clone(),
            kind: if self.is_exercise() {
                Kind::Exercise
            } else {
                Kind::Shared
            },
            title: self.title.clone(),
            // The last code that passed the checks: for a bug, the code without it, and for a correct example, its own.
            passed: fixed.or(passes.then(|| source.clone())),
            source,
            has_crash: self.crashes > 0,
            is_new: true,
            runs: vec![run],
            ..Document::default()
        }
    }
}
