//! Opens a run that the model checker has found.

use crate::base::t;
use crate::history::RunId;
use crate::scenario::Scenario;
use crate::state::{LessonAction, Page, TimeAction};

impl Page {
    /// Plays a counterexample with its notes.
    pub(super) fn open_counterexample(&mut self, scenario: &Scenario) {
        let old = self.session.borrow().number();
        self.begin_counterexample(scenario);
        self.notify(t!(
            "This is the shortest run that gets there. Run {old} is saved."
        ));
        self.reduce_lesson(LessonAction::Begin, None);
    }

    /// Starts a run of a counterexample, remembers which run was checked, and returns the new run.
    pub(super) fn begin_counterexample(&mut self, scenario: &Scenario) -> RunId {
        let checked = self.run().id();
        self.stage.selected = None;
        let mut scenario = scenario.clone();
        scenario.adopt_amnesia_rule(&self.scenario().setup);
        self.begin_keeping_if(scenario, None, true);
        let run = self.run().id();
        self.tools.checked = Some((run, checked));
        run
    }

    /// Shows the moment at which a counterexample fails, as a run of the user's cluster.
    pub(super) fn show_failure(&mut self, counterexample: &Scenario) {
        if !self.panels.seeks_failure {
            return;
        }
        let mut scenario = counterexample.clone();
        scenario.notes.clear();
        scenario.title = self.scenario().title.clone();
        let why = if scenario.setup.processes == self.scenario().setup.processes {
            t!("The bug needs other faults, so this new run follows a script.")
        } else {
            t!("The model checker has found this run in a cluster of its own.")
        };
        let shows_ballots = self.shows_ballots();
        self.begin_counterexample(&scenario);
        self.show_ballots(shows_ballots);
        self.set_tab(None);
        let failure = self.forecast().failure();
        self.reduce_time(failure.map_or(TimeAction::Play, TimeAction::RunTo));
        self.notify_of_new_run(&[why, t!("Undo brings back the old run.")]);
    }

    /// Records that the shown run is a counterexample to the run with this number, if there is one.
    pub fn set_checked_run(&mut self, number: usize) {
        let session = self.session.borrow();
        let checked = session.runs().get(number.wrapping_sub(1));
        self.tools.checked = checked.map(|checked| (session.run().id(), checked.id()));
    }
}
