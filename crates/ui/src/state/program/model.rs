//! The state of the code editor.
//!
//! A *document* is a program with its runs. The *catalog* has the examples, exercises and famous bugs that come with
//! the page, and the *pairs*: two examples that run the same script side by side.

use std::rc::Rc;

use paxos_program::playground::{Difference, hunks, is_rewrite};

use super::action::Request;
use super::catalog::{Catalog, Entry};
use super::checks::{Checks, Problem};
use super::document::{Document, Kind};
use super::loading::Baseline;
use super::order::Order;
use super::queues::Runner;
use crate::history::Run;
use crate::scenario::Scenario;

/// The program and its checks.
#[derive(Clone, Default)]
pub struct Editor {
    /// The examples and the course.
    pub catalog: Rc<Catalog>,
    /// The document, with the code as it is typed.
    pub document: Rc<Document>,
    /// The document as it was opened, before it may have become the user's own.
    pub origin: Rc<Document>,
    /// The previous document, with its last changes.
    pub left: Option<Rc<Document>>,
    /// How many documents have been opened.
    pub opened: u32,
    /// Whether the user has changed the code, or a caption of the run, since the document was opened.
    pub is_written: bool,
    /// Whether the code has changed since the last pause in typing.
    pub is_typing: bool,
    /// The code as of the last pause in typing. Runs and checks use this version.
    pub settled: Rc<str>,
    /// The last code that passed the checks, if the settled code is an edit of it.
    pub before_edit: Option<Rc<str>>,
    /// Whether the settled code has little in common with the code that was opened.
    pub is_rewritten: bool,
    /// Why the settled code cannot be loaded.
    pub problem: Option<Problem>,
    /// The checks of the settled code, or `None` while the user is typing.
    pub checks: Option<Rc<Checks>>,
    /// Whether a narrow screen shows the code in place of the cluster.
    pub is_shown: bool,
    /// Whether the code stays shown when the next counterexample opens, because an exercise's task is beside the code.
    pub(super) keeps_code_shown: bool,
    /// The latest request to the code editor, with a serial number that tells repeated requests apart.
    pub request: Option<(u32, Request)>,
    /// Whether the session has a run of this document.
    pub has_run: bool,
    /// Whether the document's first run starts playing by itself.
    pub(super) autoplays: bool,
    /// Whether the current comparison shows a pair of programs.
    pub(in crate::state) shows_pair: bool,
    /// The scenario of that pair, while its runs are being computed.
    pub(super) next_pair: Option<Rc<Scenario>>,
    /// The time from which the user has changed the pair's script, if they have.
    pub departure: Option<u64>,
    /// The number of the latest job for the worker that runs the checks.
    pub(super) jobs: u32,
    /// The shown run before and after a code edit that made some of its commands or captions impossible. A later edit
    /// starts from the version before, and so may bring them back.
    pub(super) abridged: Option<Rc<[Run; 2]>>,
    /// The order of the changes to the code and to the run, for Undo.
    pub(super) order: Order,
    /// The actions and tasks that wait for the worker that runs the program.
    pub(super) runner: Rc<Runner>,
}

impl Editor {
    pub(super) fn request(&mut self, request: Request) {
        self.request = Some((self.request.as_ref().map_or(0, |it| it.0 + 1), request));
    }

    /// Updates `before_edit` and `is_rewritten`, by comparing the settled code with its earlier versions.
    pub(super) fn compare_versions(&mut self) {
        let is_edited = |old: &Rc<str>| {
            !hunks(old, &self.settled).is_empty() && !is_rewrite(old, &self.settled)
        };
        self.before_edit = self.document.passed.clone().filter(is_edited);
        self.is_rewritten = is_rewrite(&self.origin.source, &self.settled);
    }

    /// Returns the open exercise.
    pub fn exercise(&self) -> Option<&Entry> {
        let id = match self.document.kind {
            Kind::Exercise => &self.document.id,
            _ => self.document.answers.as_ref()?,
        };
        self.catalog.get(id).filter(|it| it.is_exercise())
    }

    /// Returns the catalog entry that the code comes from, unless the code has been rewritten since.
    pub fn entry(&self) -> Option<&Entry> {
        let id = self.document.answers.as_ref().unwrap_or(&self.origin.id);
        self.exercise()
            .or(self.catalog.get(id).filter(|_| !self.is_rewritten))
    }

    /// Returns whether the code is that of a famous bug, unedited.
    pub fn has_famous_bug(&self) -> bool {
        self.entry()
            .is_some_and(|it| it.reference.is_some() && *it.source == *self.settled)
    }

    /// Returns why the code differs from the last version that passed.
    pub(super) fn difference(&self) -> Difference {
        let is_bug = |entry: &Entry| {
            entry.reference.is_some() && hunks(&entry.source, &self.settled).is_empty()
        };
        if self.entry().is_some_and(is_bug) {
            Difference::Bug
        } else {
            Difference::Edit
        }
    }

    pub(super) fn baseline(&self) -> Option<Baseline> {
        Some((self.before_edit.clone()?, self.difference()))
    }

    /// Returns the catalog entry, if it is a pair.
    pub fn pair(&self) -> Option<&Entry> {
        self.entry().filter(|it| it.sides.len() == 2)
    }

    /// Returns the numbers, from 1, of the lines that differ from the last code that passed. A deletion counts as the
    /// line after it.
    pub fn changed_lines(&self) -> Vec<usize> {
        let hunks = self
            .before_edit
            .iter()
            .flat_map(|it| hunks(it, &self.settled));
        hunks
            .flat_map(|it| it.new.start + 1..=it.new.end.max(it.new.start + 1))
            .collect()
    }
}
