//! How the page behaves with users' JavaScript programs.

use std::rc::Rc;
use std::sync::Arc;

use paxos_program::Program;
use paxos_program::playground::{
    differing, empty_run, outcome, start_run, startup_output, unmarked_outcome, violated_by,
};

use super::checks::missing_role;
use super::loading::program_of;
use super::profile::{CLIENTS, ROLES, SERVERS};
use super::{CodeAction, Editor};
use crate::compare::{Comparison, Side, Standing};
use crate::history::Run;
use crate::protocol::AnyMutation;
use crate::scenario::{About, Narration, Origin, Scenario};
use crate::simulation::{Cluster, Millis, Names, Roles};
use crate::state::editing::manual_delivery::script_names_messages;
use crate::state::{
    Action, Advice, Build, Comparing, DeliveryAction, Dialog, Editing, Experiment, HistoryAction,
    Lessons, ManualDelivery, OpenAction, Page, Runs, shown_branch,
};
use crate::view::address::Wanted;
use crate::view::profile::Profile;
use crate::view::table::Tone;

impl Page {
    /// Returns whether a script still decides which messages arrive.
    fn is_scripted(&self) -> bool {
        let run = &*self.run();
        script_names_messages(run) && run.cluster().planned().next().is_some()
    }

    /// Returns the shown run's program, which is the last version of the code that could be loaded.
    pub fn program(&self) -> Rc<Program> {
        program_of(&self.run()).clone()
    }

    /// Returns whether the shown run is a counterexample that the user has not changed.
    pub(super) fn shows_counterexample(&self) -> bool {
        violated_by(&self.run()).is_some() && !self.run().is_touched()
    }

    /// Returns whether the shown run was a counterexample, but has no violation with the current code.
    pub(super) fn is_fixed(&self) -> bool {
        violated_by(&self.run()).is_some() && self.forecast().violation.is_none()
    }
}

impl Build for Page {
    type Editor = Editor;
    type Tools = ();
    const HAS_NAMES_IN_WORDS: bool = true;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        self.reduce_or_wait(action)
    }

    fn reduce_editor(&mut self, action: CodeAction) {
        self.reduce_code(action);
    }

    fn is_for_code(&self, action: &HistoryAction) -> bool {
        self.is_code_next(action)
    }

    fn reduce_open(&mut self, action: OpenAction) {
        match action {
            OpenAction::Nothing(why) => self.unavailable = Some(why.into()),
            OpenAction::Import(input) => {
                self.dialog = None;
                self.imports.unread.set(Some(input));
            }
            OpenAction::Blank => self.open_sandbox(true),
            OpenAction::Trace(action) => self.reduce_trace(action),
            // The other actions open built-in protocols, which this build does not have.
            _ => {}
        }
    }

    fn is_loaded(&self) -> bool {
        let editor = &self.editor;
        editor.has_run
            || editor.problem.is_some()
            || editor.opened > 1
            || self.unavailable.is_some()
    }

    fn title(&self) -> String {
        format!("{} – Paxos Playground", self.editor.document.title)
    }

    fn dialog_words(dialog: Dialog) -> Option<(&'static str, &'static str)> {
        match dialog {
            Dialog::Scenarios => Some(("Programs", "Examples, the course and your programs")),
            Dialog::Help => Some(("Help", "How programs work")),
            _ => None,
        }
    }

    fn is_stalled(&self) -> bool {
        let runner = &self.editor.runner;
        runner.urgent.borrow().is_some() || !runner.actions.borrow().is_empty()
    }

    fn without_waiting<T>(&self, look: impl FnOnce() -> T) -> (T, bool) {
        let remote = &self.editor.runner.remote;
        let was_missing = remote.is_missing();
        let result = look();
        (result, !was_missing && remote.take_missing().is_none())
    }
}

impl Runs for Page {
    /// Each step copies the messages, in case it has to be retried once the worker has computed its result.
    const MAX_IN_FLIGHT: Option<usize> = Some(1_000);

    /// Returns a placeholder, because no program is loaded yet.
    fn first_run(_: &Wanted) -> Run {
        empty_run()
    }

    /// Starts a run of the shown program. If the scenario has different processes than the shown run, the program is
    /// loaded again for them.
    fn start_run(&self, scenario: Arc<Scenario>) -> Result<Run, String> {
        if !self.editor.has_run {
            return Err("the code has to run first".into());
        }
        // A counterexample stays one as long as it has its script.
        let violates =
            violated_by(&self.run()).filter(|_| self.scenario().script == scenario.script);
        let (shown, processes) = (self.program(), &scenario.setup.processes);
        let remote = &self.editor.runner.remote;
        let program = if self.scenario().setup.processes == *processes {
            Ok(shown)
        } else {
            remote.load(shown.source(), Some(processes))
        };
        program
            .and_then(|it| start_run(&it, Scenario::clone(&scenario), violates))
            .map_err(|why| why.cause)
    }

    fn as_scenario(&self) -> Scenario {
        Scenario::clone(&self.scenario())
    }

    fn is_own(&self) -> bool {
        self.editor.has_run
    }

    fn violation(run: &Run) -> Option<(&'static str, Option<Millis>)> {
        let first = run.cluster().observer().violations.first()?;
        Some((first.property.name(), None))
    }

    /// Returns the chosen value and the learned value. For a program, both are the first value that is learned.
    fn decided(&self) -> [Option<String>; 2] {
        let run = &*self.run();
        let first = run.cluster().observer().first.as_ref();
        [first; 2].map(|it| Some(it?.1.value()))
    }

    fn is_decided(run: &Run) -> bool {
        unmarked_outcome(run.cluster()).is_some()
    }

    /// A counterexample is recognized by its id.
    fn mark_changed(scenario: &mut Scenario) {
        scenario.id.clear();
    }

    fn startup_output(run: &Run) -> Vec<String> {
        startup_output(run)
    }
}

impl Editing for Page {
    /// A program knows its processes from the start.
    const CHANGES_PROCESSES_MID_RUN: bool = false;
    const PROPOSES_OUTSIDE_SANDBOX: bool = true;

    fn profile(&self) -> &'static Profile {
        match self.program() {
            program if program.takes_requests() => &CLIENTS,
            program if program.uses_servers() => &SERVERS,
            _ => &ROLES,
        }
    }

    /// Returns whether values can be proposed. They cannot if the program defines neither `propose` nor `request`, and
    /// only runs on timers.
    fn takes_proposals(&self) -> bool {
        self.program().has_entry()
    }

    fn run_experiment(&mut self, _: Experiment) {
        self.explain("the experiments need the built-in Multi-Paxos");
    }

    fn may_talk(_: Roles, _: Roles) -> bool {
        true
    }

    /// The simulator cannot see why a program is stuck, so the advice is generic.
    fn advise(&self, cluster: &Cluster, names: &Names, mut advice: Advice) -> Advice {
        if self.is_at_rest() && !self.prepared().is_empty() {
            advice.why = "Press Play to propose.".into();
        } else if self.is_at_rest() && cluster.values().is_empty() && self.takes_proposals() {
            advice.why = match missing_role(&self.scenario().setup.processes) {
                Some(role) => format!("Add {role}."),
                None => self.profile().input.prompt.into(),
            };
        }
        self.offer_restarts(cluster, names, &mut advice);
        advice
    }

    /// An example may open in manual delivery without the user having chosen that.
    fn prepare_for_chaos(&mut self) {
        self.reduce_delivery(DeliveryAction::Timed);
    }
}

impl Lessons for Page {
    const HAS_QUIZ: bool = false;
    const HAS_COURSE: bool = false;
    fn own_narration(&self) -> Option<Narration> {
        let mut narration = self.narration()?;
        let has_notes = !narration.notes.is_empty();
        narration.notes.retain(|note| note.origin == Origin::Author);
        Some(narration).filter(|it| !has_notes || *it != Narration::default())
    }

    fn plays_with_notes(&self) -> bool {
        self.follows_notes() || self.shows_notes()
    }
}

impl ManualDelivery for Page {
    const FORECASTS_MANUAL_DELIVERY: bool = true;

    fn continues_after_script(run: &Run) -> bool {
        Self::violation(run).is_none()
    }

    /// The code takes up room, so a counterexample that still fails has no list.
    fn lists_next_actions(&self) -> bool {
        self.is_manual() && (!self.shows_counterexample() || self.is_fixed()) && !self.is_scripted()
    }

    fn end_manual_delivery(&mut self) {
        self.restart_timed();
    }
}

impl Comparing for Page {
    /// Compares the code with its last version that passed, because a program has no rules to switch off.
    fn compare_rule(&mut self, _: AnyMutation) {
        self.compare_any_rule();
    }

    fn differing(runs: [&Run; 2]) -> [Vec<About>; 2] {
        differing(runs)
    }

    fn standing_as(&self, _: &Side) -> Standing {
        let outcome = outcome(self.run().cluster());
        let nothing = match self.program().takes_requests() {
            true => "No command is answered",
            false => "Nothing is learned",
        };
        let (says, tone) = outcome.unwrap_or((nothing.into(), Tone::Plain));
        Standing {
            wrong: tone == Tone::Violation,
            chosen: tone != Tone::Plain,
            says: says + ".",
        }
    }

    fn compares_programs(&self) -> bool {
        self.shown_pair().is_some()
    }

    fn next_caption(&self, comparison: &Comparison, now: Millis) -> Option<Millis> {
        let sides = comparison.sides.iter();
        let captions = sides.flat_map(|side| self.captions_of(&side.name));
        let times = captions.map(|caption| Millis(caption.at));
        times.filter(|&at| at > now).min()
    }

    /// Compares the code with its last version that passed, on the counterexample if there is one.
    fn compare_any_rule(&mut self) {
        match self.unshown_counterexample() {
            Some(stage) if self.editor.before_edit.is_some() => {
                self.load_counterexample(stage, true)
            }
            _ => self.compare_shown_run(),
        }
    }

    fn compares_versions(comparison: &Comparison) -> bool {
        let [left, right] = &comparison.sides;
        shown_branch(&left.run) == shown_branch(&right.run)
    }

    fn on_comparison_closed(&mut self) {
        self.editor.shows_pair = false;
    }
}
