//! The reducer for the code editor's actions, and the methods that give the editor what it displays.
//!
//! A *document* is a program with its runs. The *settled* code is the code as of the last pause in typing. Runs and
//! checks use that version. A *famous bug* is an example from the catalog with a known bug that can be toggled. A
//! *pair* is two examples that run the same script side by side.

use std::cell::RefCell;
use std::rc::Rc;

use paxos_program::playground::{Cause, empty_run, is_rewrite};
use serde::Serialize;

use super::action::{CodeAction, Request};
use super::catalog::{Catalog, Entry};
use super::checks::Problem;
use super::document::{Document, Kind};
use super::model::Editor;
use crate::history::{Position, Run, Session};
use crate::scenario::Scenario;
use crate::simulation::{Fact, Millis};
use crate::state::{LessonAction, Mode, Page, Runs, Screen, StageItem};
use crate::view::address::Wanted;

/// The lines that the editor highlights.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Marks {
    /// The first line of the function that the last step has run.
    pub handler: Option<u32>,
    /// The `send` call that produced the selected message, or else the message that the last step received.
    pub cause: Option<u32>,
    /// The step's own calls of `send` and `learn`, and the `return` that has ended it.
    pub calls: Vec<u32>,
    /// The line that threw an exception or failed an assertion.
    pub failure: Option<u32>,
}

impl Page {
    /// Creates the page with the settings that its URL requests, without a document yet.
    pub fn open(wanted: &Wanted, catalog: Catalog, reduced_motion: fn() -> bool) -> Self {
        let mut page = Self::new(wanted, reduced_motion);
        // If the embedding page is going to send the program, show nothing until then.
        page.unavailable = wanted.awaited.then(Rc::default);
        page.editor.catalog = catalog.into();
        for complaint in &wanted.complaints {
            page.warn(complaint.clone());
        }
        page
    }

    /// Returns the document with all of its runs.
    pub fn document(&self) -> Document {
        let mut document = Document::clone(&self.editor.document);
        let session = self.session.borrow();
        document.order = self.editor.order.lasting();
        if self.editor.has_run {
            let runs = Vec::from_iter(session.runs().iter().map(|it| document.stored(it)));
            document.runs.splice(..0, runs);
            document.branch = session.number() - 1;
            document.drafts = self.drafts();
        }
        document
    }

    /// Returns the values that are typed but not proposed, by process name.
    pub fn drafts(&self) -> Vec<(String, String)> {
        let typed = self
            .sandbox
            .drafts
            .iter()
            .filter(|(_, text)| !text.is_empty());
        typed
            .map(|(name, text)| (name.to_string(), text.clone()))
            .collect()
    }

    /// Returns the title that the user has given the run for sharing, or else that of the document.
    pub fn shared_title(&self) -> String {
        match self.narration() {
            Some(narration) if !narration.title.trim().is_empty() => narration.title,
            _ => self.editor.document.title.clone(),
        }
    }

    /// Returns the document with only this run, for sharing.
    pub fn document_with(&self, run: &Run) -> Document {
        let mut document = Document::clone(&self.editor.document);
        let unopened = document.runs.get(document.branch).cloned();
        let run = if self.editor.has_run {
            Some(document.stored(run))
        } else {
            unopened
        };
        (document.runs, document.branch) = (Vec::from_iter(run), 0);
        (document.order, document.drafts) = Default::default();
        // `answers` is the id of the catalog entry that the code belongs to. Set it only if that gives the link's
        // reader extra controls: for an exercise, a famous bug or a pair.
        let has_controls =
            |it: &&Entry| it.is_exercise() || it.reference.is_some() || self.shown_pair().is_some();
        let entry = self.editor.entry().filter(has_controls);
        document.answers = entry.map(|it| it.id.clone());
        document.title = self.shared_title();
        // Leave out the last code that passed if it has little in common with this code.
        document
            .passed
            .take_if(|it| is_rewrite(it, &document.source));
        document
    }

    /// Returns whether the shown run uses the code that is in the editor.
    pub fn is_current(&self) -> bool {
        self.editor.has_run && *self.program().source() == self.editor.document.source
    }

    /// Returns whether a run is being loaded, which the stage does not show yet.
    pub fn is_loading(&self) -> bool {
        self.editor.runner.urgent.borrow().is_some()
    }

    /// Returns whether a pair of programs is about to replace the editor.
    pub fn is_opening_pair(&self) -> bool {
        let editor = &self.editor;
        self.is_loading()
            && editor.pair().is_some()
            && (!editor.has_run || editor.next_pair.is_some())
    }

    /// Returns the error to show in the code: from loading it, from the last step, or from the checks.
    pub fn problem(&self) -> Option<Problem> {
        let checked = || self.editor.checks.as_ref()?.problem.clone();
        let of_loading = self.editor.problem.clone();
        of_loading.or_else(|| self.stopped()).or_else(checked)
    }

    /// Returns the error in the code with which the last step has stopped the run, if any.
    pub fn stopped(&self) -> Option<Problem> {
        let run = &*self.run();
        let mut events = run.events().iter().skip(run.last_step());
        events.find_map(|it| match &it.fact {
            Fact::Step { step, .. } if self.is_current() => step.error.clone().map(Problem::from),
            _ => None,
        })
    }

    /// Returns the lines to highlight: those of the selected message, or else of the last step.
    pub fn marks(&self) -> Marks {
        let run = &*self.run();
        let mut marks = Marks::default();
        if !self.is_current() {
            return marks;
        }
        if let Some(StageItem::Message(id)) = self.stage.selected {
            marks.cause = run.sent(id).and_then(|it| it.envelope().message.line);
            return marks;
        }
        // Highlight nothing while a replicated log plays. Its steps follow one another too fast to read, and would keep
        // scrolling the code.
        if self.program().takes_requests() && !self.is_manual() && self.time.mode == Mode::Playing {
            return marks;
        }
        for event in run.events().iter().skip(run.last_step()) {
            let Fact::Step { step, .. } = &event.fact else {
                continue;
            };
            if let Cause::Delivery(_, message) = &step.cause {
                marks.cause = message.line;
            }
            let learns = step.outcome.learns.iter().map(|it| it.line);
            let sends = step.messages.iter().map(|(_, message)| message.line);
            let paths = step.outcome.trail.paths.iter().map(|it| it.2);
            let paths = paths.filter(|&line| !step.at_line(line).is_empty());
            let lines = sends.chain(learns).chain(paths);
            marks.calls = lines.chain([step.outcome.return_line]).flatten().collect();
            marks.handler = step.handler.as_ref().map(|it| it.1);
            marks.failure = step.outcome.failure.as_ref().map(|it| it.line);
        }
        marks
    }

    /// Returns whether Run has to start the code's default run. In a run with manual delivery, such as a counterexample,
    /// only the script or the user delivers messages and fires timers. The script of a stall cannot show that fixed code
    /// works, and no script can for code that relies on timers.
    fn needs_usual_run(&self) -> bool {
        // The run of a famous bug is there to be replayed with its fix.
        let is_famous = self.editor.entry().is_some_and(|it| it.reference.is_some());
        let is_done = || self.verdict().kind == "passed" || self.is_fixed() && !is_famous;
        self.is_manual()
            && (self.replays_earlier_stall() || self.program().uses_timers() && is_done())
    }

    pub(super) fn reduce_code(&mut self, action: CodeAction) {
        let needs_usual_run = matches!(action, CodeAction::Run) && self.needs_usual_run();
        let editor = &mut self.editor;
        match action {
            CodeAction::Open(document, autoplays) => self.open_document(document, autoplays),
            CodeAction::Edited(source, _) if source == editor.document.source => {}
            CodeAction::Edited(source, step) => {
                editor.order.on_edit(&editor.document.source, &source, step);
                // Toggling a famous bug does not make the program the user's own.
                let switched = editor
                    .entry()
                    .and_then(|it| it.switched(&editor.document.source));
                editor.is_written |= switched.is_none_or(|it| it.1 != *source);
                let document = Rc::make_mut(&mut editor.document);
                (document.source, document.is_unchecked) = (source, true);
                (editor.is_typing, editor.checks) = (true, None);
                self.pause();
            }
            CodeAction::History { can_undo, can_redo } => {
                editor.order.match_editor(can_undo, can_redo)
            }
            CodeAction::Settle => self.settle(),
            CodeAction::Run => match &editor.problem {
                Some(problem) => editor.request(Request::Reveal(problem.line.unwrap_or(1))),
                None if needs_usual_run => self.load_usual_run(),
                None => {
                    editor.is_shown = false;
                    self.go_to_start();
                    self.reduce_lesson(LessonAction::Begin, None);
                }
            },
            CodeAction::NewRun => {
                editor.is_shown = false;
                let mut scenario = Scenario::new(self.scenario().setup.clone(), Vec::new());
                (scenario.setup.network, scenario.places) =
                    (Default::default(), self.scenario().places.clone());
                // Keep the old run, even if the user has given no command in it.
                self.begin_keeping_if(scenario, None, true);
            }
            CodeAction::Seek(steps) => self.seek_step(steps),
            CodeAction::SetCrash(has_crash) => {
                Rc::make_mut(&mut editor.document).has_crash = has_crash;
                self.edits += 1;
                self.settle();
            }
            CodeAction::Play(stage) => self.load_counterexample(stage, false),
            CodeAction::Pair(action) => self.load_pair(action),
            CodeAction::Show(is_shown) => editor.is_shown = is_shown,
            CodeAction::Request(request) => {
                editor.is_shown |= matches!(request, Request::Reveal(_));
                editor.request(request);
            }
            CodeAction::Name(id, title) => {
                let document = Rc::make_mut(&mut editor.document);
                (document.id, document.title, document.kind) = (id, title, Kind::Own);
            }
            CodeAction::Progress(job, json) => self.on_progress(job, &json),
            CodeAction::Finished(job, result) => self.on_finished(job, result),
            // The worker's replies are handled before an action gets here.
            CodeAction::Answered(_) => {}
        }
    }

    /// Resets the editor and the session for another document. Its runs are loaded afterward.
    fn open_document(&mut self, document: Rc<Document>, autoplays: bool) {
        self.leave_comparison();
        self.editor.runner.cancel();
        self.editor = Editor {
            left: Some(self.document().into()),
            settled: document.source.clone(),
            is_shown: document.id != "link" && !(autoplays && self.embed.is_some()),
            origin: document.clone(),
            order: document.order.clone(),
            document,
            opened: self.editor.opened + 1,
            autoplays,
            catalog: self.editor.catalog.clone(),
            runner: self.editor.runner.clone(),
            jobs: self.editor.jobs,
            ..Editor::default()
        };
        self.editor.compare_versions();
        self.editor.is_shown &= !self.editor.has_famous_bug();
        *self.session.borrow_mut() = Session::from_run(empty_run());
        (self.history, self.stage, self.sandbox, self.notes) = Default::default();
        (self.screen, self.dialog, self.unavailable) = (Screen::Build, None, None);
        // With the first document, keep the notices about the URL.
        if self.editor.opened > 1 {
            self.feedback.notices.clear();
            self.feedback.live_region = "".into();
        }
        self.edits += 1;
        self.pause();
    }

    /// Makes the typed code the settled code, and starts its checks.
    fn settle(&mut self) {
        let editor = &mut self.editor;
        // Cancel the tasks for older code, which would only delay the new code's.
        if editor.settled != editor.document.source {
            drop([&editor.runner.urgent, &editor.runner.background].map(RefCell::take));
        }
        editor.runner.remote.forget_failures();
        (editor.settled, editor.is_typing, editor.problem) =
            (editor.document.source.clone(), false, None);
        // Checks may have replaced or cleared `passed`, the last version that passed, since the document was opened. If
        // the code is back at the version that `passed` held then, record it as passing again.
        if editor.origin.passed.as_ref() == Some(&editor.settled) {
            Rc::make_mut(&mut editor.document).passed = Some(editor.settled.clone());
        }
        editor.compare_versions();
        self.start_checks();
    }

    /// Seeks to a step. If it is not recorded yet, simulates until that step, a violation or step 10,000.
    fn seek_step(&mut self, steps: u64) {
        let time = Millis(0);
        self.seek_with(|run| run.seek_to(Position { steps, time }));
        let cursor = |page: &Self| page.run().cursor().steps;
        while cursor(self) < steps.min(10_000) {
            let before = cursor(self);
            if Self::violation(&self.run()).is_some() {
                break;
            }
            match self.is_manual() && self.is_idle() {
                true => drop(self.act()),
                false => drop(self.run_mut().step()),
            }
            if cursor(self) == before {
                break;
            }
        }
        self.pause();
    }
}
