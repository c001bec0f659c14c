//! How the page behaves with the built-in protocols.

use std::convert::Infallible;
use std::rc::Rc;
use std::sync::Arc;

use super::caption::Lookahead;
use super::experiment_forecast::ExperimentForecast;
use crate::history::{Run, RunId};
use crate::protocol::{AnyMutation, Invariant, ProtocolName};
use crate::scenario::{Narration, Scenario};
use crate::simulation::{Cluster, Command, Millis, Names, Roles, Setup};
use crate::state::{
    Action, Advice, Build, Editing, Experiment, HistoryEntry, Lessons, ManualDelivery, OpenAction,
    Page, ReadingPause, Runs,
};
use crate::view::address::Wanted;
use crate::view::barriers::talk;
use crate::view::profile::Profile;
use crate::view::registry::profile;

/// The state of the tools that only the built-in protocols have.
#[derive(Clone, Default)]
pub struct Tools {
    /// The latest one-click experiment, such as crashing the leader.
    pub(super) experiment: Option<Rc<ExperimentForecast>>,
    /// When the caption changes next.
    pub(super) lookahead: Rc<Lookahead>,
    /// The counterexample that was opened last, and the run that was checked.
    pub(super) checked: Option<(RunId, RunId)>,
    /// The number of runs that were loaded from the saved session, alongside the runs that the URL names.
    pub(super) included_runs: usize,
    /// The rule of Paxos that an embed's URL names for comparison. Each scenario that the host page sends is compared
    /// with and without breaking that rule.
    pub(super) asked_rule: Option<AnyMutation>,
}

impl Build for Page {
    type Editor = ();
    type Tools = Tools;
    const HAS_NAMES_IN_WORDS: bool = false;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let edits = self.edits;
        let mut page = self.reduce_now(action);
        // Finding the blame replays the run, so keep it while the same step is shown.
        if page.edits == edits && page.describes_step() {
            return page;
        }
        let blame = page.blame_for_step().map(Rc::new);
        if blame.is_some() || page.feedback.blame.is_some() {
            Rc::make_mut(&mut page).feedback.blame = blame;
        }
        page
    }

    fn title(&self) -> String {
        crate::view::title::title(&self.session.borrow())
    }

    fn reduce_open(&mut self, action: OpenAction) {
        self.open_requested(action);
    }

    fn reduce_editor(&mut self, action: Infallible) {
        match action {}
    }
}

impl Runs for Page {
    const MAX_IN_FLIGHT: Option<usize> = None;

    fn first_run(wanted: &Wanted) -> Run {
        // `expect` would add the error's `Debug` output to the download.
        let run = Run::new(Arc::new(wanted.scenario.clone()));
        run.unwrap_or_else(|why| panic!("a scenario is checked when it is read: {why}"))
    }

    fn start_run(&self, scenario: Arc<Scenario>) -> Result<Run, String> {
        Run::new(scenario).map_err(|error| error.to_string())
    }

    /// Returns the shown run as a scenario that replays all commands, and then continues as long as the original would
    /// have.
    fn as_scenario(&self) -> Scenario {
        let run = &*self.run();
        let played = run.played().ok();
        let played = played.filter(|_| run.is_touched());
        let unplayed = || Scenario::clone(run.scenario());
        let mut shown = played.map_or_else(unplayed, |played| Scenario {
            until: run.scenario().until.max(run.end().time),
            // Drop the original expectations, which need not hold after the user's commands.
            expect: Default::default(),
            ..played.scenario().clone()
        });
        // Remove the processes that were meant to join during the run, but that no command starts.
        shown.settle_unscripted(&|_| false);
        shown
    }

    fn violation(run: &Run) -> Option<(&'static str, Option<Millis>)> {
        let mut invariants = run.cluster().invariants();
        invariants.find_map(|(invariant, failure)| Some((invariant.name(), Some(failure?.at))))
    }

    /// The violation of another invariant is only a step on the way to two chosen values or a stale read.
    fn has_stopping_violation(run: &Run) -> bool {
        let has_failed = |invariant| run.cluster().failure(invariant).is_some();
        has_failed(Invariant::Agreement) || has_failed(Invariant::FreshReads)
    }

    fn decided(&self) -> [Option<String>; 2] {
        let run = &*self.run();
        let cluster = run.cluster();
        let learned = cluster.processes().find_map(|(_, it)| it.node.learned()?);
        [cluster.chosen(), learned].map(|vote| Some(cluster.text(vote?.value).to_string()))
    }

    fn is_decided(run: &Run) -> bool {
        run.cluster().chosen().is_some()
    }

    fn is_own(&self) -> bool {
        Self::is_own_run(&self.run())
    }

    fn checked_run(&self) -> Option<RunId> {
        let (session, (counterexample, checked)) = (self.session.borrow(), self.tools.checked?);
        (session.run().id() == counterexample && session.get(checked).is_some()).then_some(checked)
    }
}

impl Editing for Page {
    const CHANGES_PROCESSES_MID_RUN: bool = true;
    const PROPOSES_OUTSIDE_SANDBOX: bool = false;

    fn profile(&self) -> &'static Profile {
        profile(self.scenario().setup.protocol)
    }

    fn is_single_decree(setup: &Setup) -> bool {
        setup.protocol == ProtocolName::Paxos
    }

    fn has_ballot_table(scenario: &Scenario) -> bool {
        scenario.offers_table()
    }

    fn may_talk(one: Roles, other: Roles) -> bool {
        talk(one, other)
    }

    fn advise(&self, cluster: &Cluster, names: &Names, advice: Advice) -> Advice {
        self.explain_obstacles(cluster, names, advice)
    }

    fn run_experiment(&mut self, experiment: Experiment) {
        self.start_experiment(experiment);
    }

    fn experiment_pace(&self, run: &Run) -> Option<f64> {
        self.tools.experiment.as_ref()?.pace(run)
    }

    fn reading_pause(&self, run: &Run) -> Option<ReadingPause> {
        self.pause_for_caption(run)
    }
}

impl Lessons for Page {
    const HAS_QUIZ: bool = true;
    const HAS_COURSE: bool = true;
    fn own_narration(&self) -> Option<Narration> {
        self.narration()
    }

    fn plays_with_notes(&self) -> bool {
        self.follows_notes() || self.source().is_some()
    }

    fn restore_challenge(&mut self, entry: &HistoryEntry) {
        self.resume_challenge(entry);
    }
}

impl ManualDelivery for Page {
    const FORECASTS_MANUAL_DELIVERY: bool = false;

    fn lists_next_actions(&self) -> bool {
        self.is_manual()
    }

    fn end_manual_delivery(&mut self) {
        self.do_command(Command::Release { message: None });
        // The scenario's end was set for other times than these.
        self.time.past_end = true;
    }
}
