//! Starts the tasks of `loading`, which replay runs of a user's JavaScript program in a worker, and shows their
//! results.
//!
//! A *document* is a program with its runs. The *settled* code is the code as of the last pause in typing.
//! `before_edit` is the last version that passed the checks. A *note* is a caption for one moment of a run. A *pair* is
//! two example programs that run the same script side by side.

use std::rc::Rc;

use paxos_program::playground::{Difference, violated_by};
use serde_json::Value;

use super::action::PairAction;
use super::catalog::Entry;
use super::checks::Stage;
use super::document::Stored;
use super::loading::{self, Loaded, program_of, shares_cluster};
use super::model::Editor;
use super::order::Change;
use super::queues::Task;
use crate::compare::{Comparison, Side};
use crate::history::{Position, Run};
use crate::scenario::limits;
use crate::state::runs::history::OPEN;
use crate::state::{
    Action, Build, LessonAction, Lessons, Mode, Offer, Page, StageItem, TimeAction,
};

impl Page {
    /// Starts a task to bring the session up to date with the document, if one is needed. Returns whether it started
    /// one.
    pub(super) fn start_loading(&self) -> bool {
        let Editor {
            runner,
            document,
            settled,
            problem,
            has_run,
            ..
        } = &self.editor;
        if problem.is_some() || self.editor.opened == 0 || self.side_by_side().is_some() {
            return false;
        }
        let (remote, source) = (runner.remote.clone(), settled.clone());
        let passed = self.editor.baseline();
        // The code has changed, so replay the shown run with it.
        if *has_run && *self.program().source() != source {
            let (run, cursor) = (self.intended_run(), self.run().cursor());

            let task = async move {
                let run = loading::carry_over(&remote, run, cursor, &source, passed.as_ref()).await;
                Some(Loaded::CarriedOver(run))
            };
            runner.urgent.replace(Some(Box::pin(task)));
            return true;
        }
        // Of the stored runs, first open the one to show, and then the rest one by one in the background.
        let (index, slot) = match has_run {
            false => (document.branch, &runner.urgent),
            true if document.runs.is_empty() || runner.background.borrow().is_some() => {
                return false;
            }
            true => (0, &runner.background),
        };
        let catalog = self.editor.catalog.clone();
        let stored = Stored::of(document.runs.get(index).unwrap_or(&Value::Null));
        let task = async move {
            let opened = loading::open(&remote, stored, &source, passed.as_ref(), &catalog).await;
            Some(Loaded::Opened(index, opened))
        };
        slot.replace(Some(Box::pin(task)));
        true
    }

    /// Pauses playback and starts a task. All actions on the run wait until it has finished.
    pub(super) fn run_urgently(&mut self, task: Task) {
        self.editor.runner.urgent.replace(Some(task));
        self.pause();
    }

    /// Loads the counterexample of the check with the index `stage`. Then plays it, or with `compares` shows it beside
    /// the last code that passed.
    pub(super) fn load_counterexample(&mut self, stage: usize, compares: bool) {
        let editor = &self.editor;
        let stage = editor.checks.as_ref().and_then(|it| it.stages.get(stage));
        let Some(found) = stage.and_then(Stage::counterexample) else {
            return;
        };
        let (remote, passed) = (editor.runner.remote.clone(), editor.baseline());
        let (title, source) = (editor.document.title.clone(), editor.settled.clone());
        self.run_urgently(Box::pin(async move {
            let run = loading::open_counterexample(&remote, found, title, &source, passed.as_ref());
            Some(Loaded::Scenario(run.await, compares))
        }));
    }

    /// Loads and starts the code's default run on the shown cluster, in timed delivery. A counterexample has no clients,
    /// so they come from the latest run that has some.
    pub(super) fn load_usual_run(&mut self) {
        let (remote, program) = (self.editor.runner.remote.clone(), self.program());
        let clients_of = |run: &Run| {
            let mut clients = run.scenario().setup.processes.clone();
            clients.retain(|process| process.roles.client);
            (shares_cluster(program_of(run), &program) && !clients.is_empty()).then_some(clients)
        };
        let clients = self
            .session
            .borrow()
            .runs()
            .iter()
            .rev()
            .find_map(clients_of);
        self.run_urgently(Box::pin(async move {
            let run =
                loading::open_default_of(&remote, &program, clients.unwrap_or_default()).await;
            Some(Loaded::Scenario(run, false))
        }));
    }

    /// Compares the shown run under the current code and under the last code that passed.
    pub(super) fn compare_shown_run(&mut self) {
        let passed = self.editor.before_edit.clone();
        let Some(passed) = passed.filter(|_| self.is_current()) else {
            return self.explain(
                "Compare needs code that has changed since it passed, or a second branch",
            );
        };
        let (remote, run) = (self.editor.runner.remote.clone(), self.run().clone());
        self.run_urgently(Box::pin(async move {
            let runs = loading::compare(&remote, run, &passed).await;
            Some(Loaded::Compared(runs))
        }));
    }

    pub(super) fn on_loaded(&mut self, loaded: Loaded) {
        self.edits += 1;
        match loaded {
            Loaded::Opened(index, Ok((run, lost))) => self.on_opened(index, run, lost),
            Loaded::CarriedOver(Ok(run)) => self.on_carried_over(run),
            Loaded::Opened(_, Err(why)) | Loaded::CarriedOver(Err(why)) => {
                (self.editor.problem, self.editor.checks) = (Some(why.into()), None);
                Rc::make_mut(&mut self.editor.document).is_unchecked = false;
            }
            Loaded::Scenario(Ok(run), compares) => {
                self.show_counterexample(run);
                if compares {
                    self.compare_shown_run();
                } else {
                    let begin = Action::Lesson(LessonAction::Begin);
                    self.editor.runner.do_next(begin);
                }
            }
            Loaded::Compared(Ok(runs)) => {
                let [earlier, now] = *runs;
                let side = |run, name: &str| Side::new(run, name.into(), String::new());
                let [before, after] = match self.editor.difference() {
                    Difference::Edit => ["Before the edit", "After the edit"],
                    Difference::Bug => ["Without the bug", "With the bug"],
                };
                let (sides, _) = self.without_waiting(|| [side(earlier, before), side(now, after)]);
                let comparison = Comparison::new(sides);
                let at = comparison.parting.as_ref().map(|it| it.at.0 as f64);
                self.show_comparison(comparison, at);
            }
            Loaded::Paired(Ok(runs), at, plays) => self.show_pair(*runs, at, plays),
            Loaded::Scenario(Err(why), _)
            | Loaded::Compared(Err(why))
            | Loaded::Paired(Err(why), ..) => self.refuse(&why.cause),
        }
        self.forget_forecast();
        // An embed checks only on request, because one article may embed many programs.
        if self.editor.checks.is_none() && self.embed.is_none() && !self.editor.is_typing {
            self.start_checks();
        }
    }

    /// Returns whether the shown run was a liveness counterexample until the code was edited. Its script delivers only
    /// the messages of the earlier code, so it can look stuck even if the code is now correct.
    pub fn replays_earlier_stall(&self) -> bool {
        self.unabridged_run().and_then(violated_by).is_some() && violated_by(&self.run()).is_none()
    }

    /// Returns the run to replay with edited code.
    fn intended_run(&self) -> Run {
        self.unabridged_run().unwrap_or(&self.run()).clone()
    }

    /// Returns the shown run with the commands and notes restored that earlier code edits have dropped, unless the user
    /// has changed the run since.
    fn unabridged_run(&self) -> Option<&Run> {
        let shown = &*self.run();
        let is_shown = |run: &Run| {
            run.line_id() == shown.line_id()
                && run.is_same_choice(shown)
                && run.commands().count() == shown.commands().count()
                && run.scenario().places == shown.scenario().places
        };
        let [whole, abridged] = self.editor.abridged.as_deref()?;
        is_shown(abridged).then_some(whole)
    }

    /// Shows the run that was replayed with the edited code. If it has another id, the code needs other processes, and
    /// the old run stays in the session.
    fn on_carried_over(&mut self, run: Run) {
        // Generated notes are written again, which changes the indices of the others.
        self.notes.selected = self.notes.selected.and_then(|index| {
            let edited = self.narration()?.notes.get(index)?.clone();
            run.narration()?.notes.iter().position(|it| *it == edited)
        });
        let whole = self.intended_run();
        // If the run still has the same processes, a process that was selected right after typing stays selected.
        let selected = self.stage.selected;
        let card =
            selected.filter(|it| matches!(it, StageItem::Process(_)) && run.id() == whole.id());
        if run.id() == whole.id() {
            // If the edit made some commands or notes impossible, remember the whole run for the next edit.
            let length = |it: &Run| {
                let notes = it.narration().into_iter().flat_map(|it| &it.notes);
                let notes = notes.filter(|note| !note.origin.is_generated()).count();
                it.scenario().commands().count() + it.commands().count() + notes
            };
            let is_abridged =
                length(&run) < length(&whole) || violated_by(&run) != violated_by(&whole);
            self.editor.abridged = is_abridged.then(|| [whole, run.clone()].into());
            self.session.borrow_mut().put(run, false);
        } else {
            let mut session = self.session.borrow_mut();
            session.put(whole, false);
            // Prefer an earlier run whose processes suit the new code.
            let suits = |it: &&Run| shares_cluster(program_of(it), program_of(&run));
            match session.runs().iter().rfind(suits).map(Run::id) {
                Some(earlier) => drop(session.show(earlier)),
                None => session.add(run),
            }
            let number = session.number();
            drop(session);
            self.feedback.notices.clear();
            self.notify(format!("This code needs a different cluster, so it continues in run {number}. The other run is saved, and opens again with code that suits its cluster."));
        }
        (self.notes.shown, self.notes.next_stop) = (None, None);
        self.feedback.live_region = "".into();
        self.on_run_switched();
        self.stage.selected = card;
    }

    /// Moves the document's stored run with this index into the session. `lost` says why it could not be restored, in
    /// which case `run` is the code's default run.
    fn on_opened(&mut self, index: usize, mut run: Run, lost: Option<String>) {
        let document = Rc::make_mut(&mut self.editor.document);
        if index < document.runs.len() {
            document.runs.remove(index);
        }
        let is_link = document.id == "link";
        if let Some(why) = &lost {
            self.warn(format!(
                "The code is whole, but its run cannot be opened: {why}."
            ));
        }
        // Every run but the first is added in the background.
        if std::mem::replace(&mut self.editor.has_run, true) {
            let mut session = self.session.borrow_mut();
            let shown = session.run().id();
            if lost.is_none() {
                session.add(run);
            }
            session.show(shown);
            return;
        }
        // A share link with notes opens at its first note.
        if is_link && run.has_notes() {
            let first = run.beats().first().map(|it| Position {
                steps: it.steps,
                time: it.time,
            });
            run.play_to(first.unwrap_or_default());
        }
        self.session.borrow_mut().put(run, false);
        let drafts = self.editor.document.drafts.iter();
        self.sandbox.drafts = drafts
            .map(|(name, text)| (name.as_str().into(), text.clone()))
            .collect();
        self.on_run_switched();
        if self.editor.pair().is_some() {
            return self.load_pair(PairAction::Show);
        }
        let is_live =
            self.editor.document.is_new && self.editor.entry().is_some_and(Entry::is_live);
        if self.editor.autoplays || is_live && self.embed.is_none() && !(self.time.reduced_motion)()
        {
            self.editor.runner.do_next(Action::Time(TimeAction::Play));
        }
    }

    /// Shows a counterexample from its start. If the shown run is an earlier counterexample without commands of the
    /// user, the new one inherits the user's title and notes from it, and replaces it if there are none.
    fn show_counterexample(&mut self, mut run: Run) {
        let is_unchanged = self.shows_counterexample();
        let has_own_notes = self.own_narration().is_some();
        let left = self.run().id();
        if let Some(own) = self.own_narration().filter(|_| is_unchanged) {
            let mut narration = run.narration().cloned().unwrap_or_default();
            narration.title = own.title;
            narration.notes.extend(own.notes);
            narration.notes.truncate(limits::NOTES);
            run.set_narration(Some(narration));
        }
        self.switch_run(OPEN, |session| {
            let old = session.run();
            let is_same = old.scenario().script == run.scenario().script
                && old.scenario().setup == run.scenario().setup
                && program_of(old).source() == program_of(&run).source();
            match is_unchanged && is_same {
                true => session.run_mut().seek_to(Position::default()),
                false => session.put(run, has_own_notes || !is_unchanged),
            }
            true
        });
        if self.run().id() != left {
            self.editor.order.push(Change::Setup);
        }
        if has_own_notes && !is_unchanged {
            self.notify("Your notes are saved with the run that you wrote them on.".into());
            self.offer(Offer::Notes(left));
        }
        // The note editor would cover the captions.
        (self.notes.selected, self.notes.is_editing) = (None, false);
        self.editor.is_shown &= std::mem::take(&mut self.editor.keeps_code_shown);
        (self.editor.has_run, self.time.mode) = (true, Mode::Paused);
        (self.notes.shown, self.notes.next_stop) = (None, None);
    }
}
