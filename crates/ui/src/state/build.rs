//! What the page's state needs from a *build*: the page for the built-in protocols, or the one for users' programs.

use std::rc::Rc;
use std::sync::Arc;

use crate::compare::{Comparison, Side, Standing};
use crate::history::{Run, RunId};
use crate::protocol::AnyMutation;
use crate::scenario::{About, Narration, Scenario};
use crate::simulation::{Cluster, Millis, Names, Roles, Setup};
use crate::view::address::Wanted;
use crate::view::profile::Profile;

use super::{
    Action, Advice, Dialog, EditorAction, Experiment, HistoryAction, HistoryEntry, OpenAction,
    ReadingPause,
};

/// The behavior of a `Page` that differs between the builds. Each build implements it, and the trait of each
/// feature, mostly in its module `hooks`.
///
/// A default suits a build that lacks the feature. The constants also let the linker drop the code that a build never
/// runs.
pub trait Build: Runs + Editing + Lessons + ManualDelivery + Comparing {
    /// The state of the code editor.
    type Editor: Clone + Default;
    /// The state of the tools that only this build has.
    type Tools: Clone + Default;
    /// Whether the plain words of a phrase can hold names and values, which a translator must leave alone.
    const HAS_NAMES_IN_WORDS: bool;

    /// Returns the page after an action.
    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self>;

    /// Applies an action that opens a run or a file.
    fn reduce_open(&mut self, action: OpenAction);

    /// Applies an input from the code editor or its workers.
    fn reduce_editor(&mut self, action: EditorAction);

    /// Returns whether the code editor must handle this Undo or Redo.
    fn is_for_code(&self, _: &HistoryAction) -> bool {
        false
    }

    /// Returns whether there is something to show: a run, or the reason that there is none.
    fn is_loaded(&self) -> bool {
        true
    }

    /// Returns whether an action or the shown run waits for a worker.
    fn is_stalled(&self) -> bool {
        false
    }

    /// Calls `look` without waiting for a worker. Returns its result, and whether all steps that it needed were known.
    fn without_waiting<T>(&self, look: impl FnOnce() -> T) -> (T, bool) {
        (look(), true)
    }

    /// Returns the title of the browser tab.
    fn title(&self) -> String;

    /// Returns the label of a dialog's button and its heading, if the build has its own.
    fn dialog_words(_: Dialog) -> Option<(&'static str, &'static str)> {
        None
    }
}

/// Starting runs, and reading their outcome.
pub trait Runs {
    /// The most messages that a run may have in flight or held.
    const MAX_IN_FLIGHT: Option<usize>;

    /// Returns the run with which the page starts.
    fn first_run(wanted: &Wanted) -> Run;

    /// Starts a run of a scenario.
    fn start_run(&self, scenario: Arc<Scenario>) -> Result<Run, String>;

    /// Removes what marks a scenario as an original, because the user has changed its cluster.
    fn mark_changed(_: &mut Scenario) {}

    /// Returns the shown run as a scenario.
    fn as_scenario(&self) -> Scenario;

    /// Returns whether the shown run must stay in the session when another one is opened.
    fn is_own(&self) -> bool;

    /// Returns the name of the first property that a run has violated, and the time of the violation if it is known.
    fn violation(run: &Run) -> Option<(&'static str, Option<Millis>)>;

    /// Returns whether a run has a violation at which the sandbox stops playing.
    fn has_stopping_violation(run: &Run) -> bool {
        Self::violation(run).is_some()
    }

    /// Returns the chosen value and the first learned value.
    fn decided(&self) -> [Option<String>; 2];

    /// Returns whether a run has an outcome.
    fn is_decided(run: &Run) -> bool;

    /// Returns the lines that the processes have printed before the first event.
    fn startup_output(_: &Run) -> Vec<String> {
        Vec::new()
    }

    /// Returns the run that the model checker started from, while its counterexample is shown.
    fn checked_run(&self) -> Option<RunId> {
        None
    }
}

/// What the user can change in a cluster, and do to it.
pub trait Editing {
    /// Whether a process can join or be renamed without starting a new run.
    const CHANGES_PROCESSES_MID_RUN: bool;
    /// Whether the user can propose values outside the sandbox, such as in an embed without tools.
    const PROPOSES_OUTSIDE_SANDBOX: bool;

    /// Returns the roles, settings and pseudocode that the page offers for the shown run.
    fn profile(&self) -> &'static Profile;

    /// Returns whether values can be proposed.
    fn takes_proposals(&self) -> bool {
        true
    }

    /// Returns whether a cluster runs the built-in single-decree Paxos, whose rounds the user can pick.
    fn is_single_decree(_: &Setup) -> bool {
        false
    }

    /// Returns whether a scenario's ballots can be shown as a table.
    fn has_ballot_table(_: &Scenario) -> bool {
        false
    }

    /// Returns whether processes with these roles may send each other messages.
    fn may_talk(one: Roles, other: Roles) -> bool;

    /// Completes `advice` with what blocks the shown run, and with the actions that would unblock it.
    fn advise(&self, cluster: &Cluster, names: &Names, advice: Advice) -> Advice;

    /// Prepares the shown run for random faults.
    fn prepare_for_chaos(&mut self) {}

    /// Starts a one-click experiment, such as crashing the leader.
    fn run_experiment(&mut self, experiment: Experiment);

    /// Returns the minimum pace at which the running experiment reaches its result in a few seconds.
    fn experiment_pace(&self, _: &Run) -> Option<f64> {
        None
    }

    /// Returns the time that playback must leave for reading the caption below the stage.
    fn reading_pause(&self, _: &Run) -> Option<ReadingPause> {
        None
    }
}

/// Lessons, quiz questions and notes.
pub trait Lessons {
    /// Whether the page can ask quiz questions.
    const HAS_QUIZ: bool;
    /// Whether the page has the lessons of the built-in protocols.
    const HAS_COURSE: bool;
    /// Returns the notes that the user wrote on the shown run, without those that it came with.
    fn own_narration(&self) -> Option<Narration>;

    /// Returns whether Play pauses at the shown run's notes.
    fn plays_with_notes(&self) -> bool;

    /// Resumes the challenge of an entry of the browser's history.
    fn restore_challenge(&mut self, _: &HistoryEntry) {}
}

/// Runs in which the user delivers each message.
pub trait ManualDelivery {
    /// Whether a run in manual delivery is simulated ahead, to the end of its script.
    const FORECASTS_MANUAL_DELIVERY: bool;

    /// Returns whether playback goes on after a script that delivers messages has ended.
    fn continues_after_script(_: &Run) -> bool {
        false
    }

    /// Returns whether the possible next actions are listed.
    fn lists_next_actions(&self) -> bool;

    /// Switches the shown run from manual to timed delivery.
    fn end_manual_delivery(&mut self);
}

/// Two runs side by side.
pub trait Comparing {
    /// Opens the comparison that suits the shown run best.
    fn compare_any_rule(&mut self);

    /// Compares the shown run with and without a rule.
    fn compare_rule(&mut self, rule: AnyMutation);

    /// Plays a run in which a rule has just been switched to the given time, or only until the rule first matters. The
    /// text says which rule has changed.
    fn return_with_rule(&mut self, _: AnyMutation, _: Millis, _: String) {}

    /// Returns whether the shown comparison is of two different programs.
    fn compares_programs(&self) -> bool {
        false
    }

    /// Returns whether a comparison is of one branch under two versions of the user's code.
    fn compares_versions(_: &Comparison) -> bool {
        false
    }

    /// Returns the first time after the given one at which a comparison pauses for a caption.
    fn next_caption(&self, _: &Comparison, _: Millis) -> Option<Millis> {
        None
    }

    /// Returns, for each of two compared runs, the processes and messages that differ from those of the other run.
    fn differing(runs: [&Run; 2]) -> [Vec<About>; 2];

    /// Returns the outcome so far of the shown run, as one side of a comparison.
    fn standing_as(&self, side: &Side) -> Standing;

    /// Forgets what only applied while the comparison was shown.
    fn on_comparison_closed(&mut self) {}
}
