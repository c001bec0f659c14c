//! The worker that searches, so that the page stays smooth.

use std::cell::Cell;
use std::rc::Rc;

use gloo_timers::callback::Interval;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::app::browser::dom::{get, object, text};
use crate::app::browser::worker::Helper;
use crate::question::{Extension, properties};
use crate::scenario::Scenario;
use crate::simulation::Setup;
use crate::view::profile::Bound;
use crate::view::registry::profile;
use crate::view::terms::of_check;

use super::ending::{Covered, Ending, hazards};

/// How a check stands.
#[derive(Clone, PartialEq)]
pub(super) enum Status {
    Idle,
    Running(Covered),
    Ended(Rc<Ending>),
    Failed(AttrValue),
}

impl Status {
    /// Its name, for machines.
    pub(super) fn name(&self) -> String {
        match self {
            Status::Idle => "idle".into(),
            Status::Running(_) => "running".into(),
            Status::Failed(_) => "failed".into(),
            Status::Ended(ending) => ending.name(),
        }
    }
}

/// A worker at work; it ends with this.
pub(super) struct Running {
    _worker: Helper,
    /// The cluster that it checks.
    pub(super) setup: Setup,
    _watch: Interval,
}

/// How often it is looked whether the worker is alive, in milliseconds: it tells much more often
/// how far it is.
const WATCH: u32 = 5_000;

/// What to check: the panel's own choices.
#[derive(Clone, Default, PartialEq)]
pub(super) struct Bounds {
    /// One for each proposal within [`most_ballots`], if `None`.
    pub(super) ballots: Option<u32>,
    /// How many slots of a log; 2, if `None`.
    pub(super) slots: Option<u32>,
    /// What is to hold; what the scenario expects to fail, or agreement, if it is empty.
    pub(super) property: String,
    /// Which states count as one; those that differ only in names if it is empty.
    pub(super) symmetry: String,
    /// How many values any ballot may propose; those that the scenario has them propose, if `None`.
    pub(super) values: Option<u32>,
    /// The most memory, in MiB; as much as usual, if `None`.
    pub(super) memory: Option<u32>,
    /// What is asked instead of whether something holds.
    pub(super) asks: Asks,
}

/// A question.
#[derive(Clone, Default, PartialEq)]
pub(super) enum Asks {
    /// Whether the property holds.
    #[default]
    Safety,
    /// Whether a state is possible, or an event.
    State(String),
    /// Whether a duel of this model ever ends.
    Duel(&'static str),
}

/// Starts a worker on this scenario. It says through `tell` how it stands.
pub(super) fn start(
    scenario: &Scenario,
    bounds: &Bounds,
    tell: Callback<Status>,
) -> Result<Running, JsValue> {
    let checked = scenario.setup.clone();
    // Until it is loaded, which may take long, it says nothing.
    let silent = Rc::new(Cell::new(None));
    let watch = {
        let (tell, silent) = (tell.clone(), silent.clone());
        Interval::new(WATCH, move || {
            silent.set(silent.get().map(|times| times + 1));
            // A page that was asleep gives it time to wake up too.
            if silent.get() == Some(3) {
                let why = "The model checker stopped responding; the browser may have ended it. Check again to start over.";
                tell.emit(Status::Failed(why.into()));
            }
        })
    };
    let hears = {
        let (tell, setup) = (tell.clone(), checked.clone());
        let hazards = hazards(scenario);
        move |data: JsValue| {
            silent.set(Some(0));
            let said = |name| Some(get(&data, name)).filter(|value| !value.is_undefined());
            if let Some(error) = text(&data, "error") {
                tell.emit(Status::Failed(of_check(&error).into()));
            } else if let Some(progress) = said("progress") {
                tell.emit(Status::Running(Covered::of(&progress)));
            } else if let Some(result) = said("result") {
                let found = text(&data, "counterexample");
                let found = found.and_then(|found| Scenario::parse(&found).ok());
                let round = get(&data, "round");
                let mut ending = Ending::of(&result, found, setup.clone()).with_round(&round);
                ending.hazards = hazards;
                tell.emit(Status::Ended(Rc::new(ending)));
            }
        }
    };
    let failed = move || {
        let why = "The model checker could not be loaded. Are you online?";
        tell.emit(Status::Failed(why.into()));
    };
    Ok(Running {
        _worker: Helper::ask(&request(scenario, bounds), hears, failed)?,
        setup: checked,
        _watch: watch,
    })
}

/// What the worker is asked for.
fn request(scenario: &Scenario, bounds: &Bounds) -> JsValue {
    // The models of extensions take none of the panel's choices.
    let usual = Bounds::default();
    let bounds = if Extension::of_scenario(scenario).is_some() {
        &usual
    } else {
        bounds
    };
    // What is undefined is as usual. What was chosen for another run may say nothing of this one.
    let protocol = scenario.setup.protocol;
    let number = |number: Option<u32>| number.map_or(JsValue::UNDEFINED, JsValue::from);
    let takes = |bound| profile(protocol).bounds.contains(&bound);
    let ballots = bounds.ballots.filter(|_| takes(Bound::Ballots));
    let slots = bounds.slots.filter(|_| takes(Bound::Slots));
    let named = |name: &str| match name {
        "" => JsValue::UNDEFINED,
        name => name.into(),
    };
    // The same panel goes on when another scenario is opened, whose protocol may not have this property.
    let has = properties(protocol)
        .iter()
        .any(|(name, _)| *name == bounds.property);
    let property = if has { &bounds.property } else { "" };
    if let Asks::Duel(model) = bounds.asks {
        let acceptors = scenario.setup.processes.iter();
        let acceptors = acceptors.filter(|spec| spec.roles.acceptor).count() as u32;
        return object([("duel", model.into()), ("acceptors", acceptors.into())]);
    }
    let reach = match &bounds.asks {
        Asks::State(state) => state.into(),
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
