//! Runs a model check in a worker, and reports its progress and result.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::app::browser::dom::{get, object, text};
use crate::app::built_in::worker::WorkerHandle;
use crate::scenario::Scenario;
use crate::simulation::Setup;
use crate::view::profile::Bound;
use crate::view::registry::profile;
use crate::view::terms::of_check;
use paxos_scenario::question::{Extension, properties};

use super::outcome::{Outcome, Statistics};

/// The status of a check.
#[derive(Clone, PartialEq)]
pub(super) enum Status {
    Idle,
    Running(Statistics),
    Ended(Rc<Outcome>),
    Failed(AttrValue),
}

impl Status {
    /// Returns the status for the `data-check` attribute.
    pub(super) fn name(&self) -> String {
        match self {
            Status::Idle => "idle".into(),
            Status::Running(_) => "running".into(),
            Status::Failed(_) => "failed".into(),
            Status::Ended(outcome) => outcome.name(),
        }
    }
}

/// A running check. Dropping this terminates its worker.
pub(super) struct Running {
    _worker: WorkerHandle,
    /// The cluster that it checks.
    pub(super) setup: Setup,
    _watch: Interval,
}

/// The interval of the watchdog that detects a dead worker, in milliseconds. A working one reports progress much more
/// often.
const WATCHDOG_INTERVAL: u32 = 5_000;

/// The bounds, property and question that the user has chosen in the model checker's panel.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Bounds {
    /// The number of ballots. `None` means one per proposal, up to `most_ballots`.
    pub(super) ballots: Option<u32>,
    /// The number of slots of a replicated log. `None` means 2.
    pub(super) slots: Option<u32>,
    /// The property to check. If empty, it is the property that the scenario expects to be violated, or else agreement.
    pub(super) property: String,
    /// The kind of symmetry reduction: `none`, or empty for the default, in which states that differ only in names
    /// count as one.
    pub(super) symmetry: String,
    /// The number of values that any ballot may propose. `None` means the values of the scenario's proposals.
    pub(super) values: Option<u32>,
    /// The memory limit in MiB. `None` means the default.
    pub(super) memory: Option<u32>,
    /// The question to answer.
    pub(super) question: Question,
}

/// A question for the model checker.
#[derive(Clone, Default, PartialEq)]
pub(super) enum Question {
    /// Whether the property holds.
    #[default]
    Safety,
    /// Whether this state or event is reachable.
    State(String),
    /// Whether two dueling proposers with this retry model always terminate.
    Duel(&'static str),
}

/// Starts a worker that checks this scenario and reports its status to `report`.
pub(super) fn start(
    scenario: &Scenario,
    bounds: &Bounds,
    report: Callback<Status>,
) -> Result<Running, JsValue> {
    // Counts the watchdog's ticks since the last message. It is `None` while the worker loads, which may take long.
    let silent = Rc::new(Cell::new(None));
    let watch = {
        let (report, silent) = (report.clone(), silent.clone());
        Interval::new(WATCHDOG_INTERVAL, move || {
            silent.set(silent.get().map(|times| times + 1));
            // Give up only after three silent ticks, so that the worker has time to wake up after the page was
            // suspended.
            if silent.get() == Some(3) {
                let why = "The model checker stopped responding; the browser may have ended it. Check again to start over.";
                report.emit(Status::Failed(why.into()));
            }
        })
    };
    let handler = {
        let (report, checked) = (report.clone(), scenario.clone());
        move |data: JsValue| {
            silent.set(Some(0));
            let status = if let Some(error) = text(&data, "error") {
                Ok(Status::Failed(of_check(&error).into()))
            } else if get(&data, "progress").is_object() {
                serde_wasm_bindgen::from_value(get(&data, "progress")).map(Status::Running)
            } else if get(&data, "result").is_object() {
                Outcome::of(&data, &checked).map(|outcome| Status::Ended(outcome.into()))
            } else {
                return;
            };
            report.emit(status.unwrap_or_else(|error| Status::Failed(error.to_string().into())));
        }
    };
    let failed = move || {
        let why = "The model checker could not be loaded. Are you online?";
        report.emit(Status::Failed(why.into()));
    };
    Ok(Running {
        _worker: WorkerHandle::start(&request(scenario, bounds), handler, failed)?,
        setup: scenario.setup.clone(),
        _watch: watch,
    })
}

/// Builds the request to the worker.
fn request(scenario: &Scenario, bounds: &Bounds) -> JsValue {
    // Leases and membership changes have fixed models, which take none of the panel's choices.
    let bounds = match Extension::of_scenario(scenario) {
        Some(_) => &Bounds::default(),
        None => bounds,
    };
    // An undefined option takes its default. Drop choices made for another run that do not apply to this protocol.
    let protocol = scenario.setup.protocol;
    let number = |number: Option<u32>| number.map_or(JsValue::UNDEFINED, JsValue::from);
    let takes = |bound| profile(protocol).bounds.contains(&bound);
    let ballots = bounds.ballots.filter(|_| takes(Bound::Ballots));
    let slots = bounds.slots.filter(|_| takes(Bound::Slots));
    let named = |name: &str| match name {
        "" => JsValue::UNDEFINED,
        name => name.into(),
    };
    // The panel stays open when another scenario is opened. If the new protocol lacks the chosen property, use the
    // default.
    let offered = properties(protocol);
    let has = offered.iter().any(|(name, _)| *name == bounds.property);
    let property = if has { &bounds.property } else { "" };
    if let Question::Duel(model) = bounds.question {
        let acceptors = scenario.setup.processes.iter();
        let acceptors = acceptors.filter(|spec| spec.roles.acceptor).count() as u32;
        return object([("duel", model.into()), ("acceptors", acceptors.into())]);
    }
    let reach = match &bounds.question {
        Question::State(state) => state.into(),
        _ => JsValue::UNDEFINED,
    };
    let options = object([
        ("reach", reach),
        ("maxMemory", number(bounds.memory)),
        ("values", number(bounds.values)),
        ("ballots", number(ballots)),
        ("slots", number(slots)),
        ("property", named(property)),
        ("symmetry", named(&bounds.symmetry)),
    ]);
    object([
        ("scenario", scenario.to_json().into()),
        ("options", options),
    ])
}
