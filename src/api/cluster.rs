//! The JavaScript bindings of a simulated cluster, which a script drives without the web page.

use std::cell::Cell;
use std::ops::Range;

use paxos_playground::base::i18n::language;
use paxos_playground::export::{ExportError, Format, export as files};
use paxos_playground::record::{Record, Snapshot, counts};
use paxos_playground::scenario::text::recaption;
use paxos_playground::scenario::{Asked, Limit, Meter, Scenario, limits};
use paxos_playground::scenario::{Authoring, Played};
use paxos_playground::simulation as world;
use paxos_playground::simulation::{Event, Fact, Millis};
use wasm_bindgen::prelude::*;

use super::{export, to_js};

thread_local! {
    /// The number of events that all clusters of this module retain together.
    static RETAINED_EVENTS: Cell<usize> = const { Cell::new(0) };
}

/// A running cluster and its events.
#[wasm_bindgen]
pub struct Cluster {
    scenario: Scenario,
    authoring: Authoring,
    world: world::Cluster,
    /// Enforces the limit on how much is simulated since the last call of `forget`.
    meter: Meter,
    /// The events since the last call of `forget`.
    events: Vec<Event>,
    /// The number of events that `forget` has dropped.
    forgotten: usize,
    /// The first event in which a value was chosen. `forget` does not drop it.
    chosen: Option<Event>,
    /// The commands that were applied, with their times, for replaying the run. Recording stops at one more than a
    /// scenario can hold.
    asked: Vec<Asked>,
}

#[wasm_bindgen]
impl Cluster {
    /// Creates the cluster of a scenario, given as JSON. It is at time 0, and its script has not run yet.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str) -> Result<Cluster, JsError> {
        let (text, scenario) = (scenario, Scenario::from_bytes(scenario.as_bytes())?);
        let world = scenario.cluster()?;
        Ok(Self {
            meter: Meter::new(Limit::default(), &world),
            world,
            scenario,
            authoring: Authoring::parse(text)?,
            events: Vec::new(),
            forgotten: 0,
            chosen: None,
            asked: Vec::new(),
        })
    }

    /// Applies a command now, given its name and its fields as JSON. Returns the resulting events.
    pub fn apply(&mut self, name: &str, needs: &str) -> Result<JsValue, JsError> {
        let command = self.scenario.command(name, needs)?;
        // Check the limit first, so that a refused command is not recorded.
        self.check_room()?;
        // Recording one more than a scenario can hold lets an export detect that the run is too long.
        if self.asked.len() <= limits::SCRIPT {
            self.asked.push(Asked {
                at: self.world.now(),
                after: (self.forgotten + self.events.len()) as u64,
                command: command.clone(),
            });
        }
        self.act(|world, _, events| {
            world.apply(command, events);
            Ok(())
        })
    }

    /// Runs the next step. Returns its events, or null if nothing is left.
    pub fn step(&mut self) -> Result<JsValue, JsError> {
        self.check_room()?;
        let mut happened = false;
        let records = self.act(|world, meter, events| {
            check_limits(meter, world, Millis(u64::MAX))?;
            happened = world.step(events);
            Ok(())
        })?;
        Ok(if happened { records } else { JsValue::NULL })
    }

    /// Runs until this time, and returns the events.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&mut self, ms: &JsValue) -> Result<JsValue, JsError> {
        let time = millis("ms", ms)?;
        self.act(|world, meter, events| {
            play_on(world, meter, events, time)?;
            // Advance the clock to `time`, although no further event is due.
            world.run_until(time, events);
            Ok(())
        })
    }

    /// Runs the scenario to its end, as the command line does, and returns the events.
    pub fn run(&mut self) -> Result<JsValue, JsError> {
        let until = self.scenario.until;
        self.act(|world, meter, events| play_on(world, meter, events, until))
    }

    /// Returns a snapshot of the cluster's state.
    pub fn state(&self) -> Result<JsValue, JsError> {
        // A snapshot needs no event except the one that chose a value.
        to_js(&Snapshot::of(&self.scenario, &self.world, &self.chosen))
    }

    /// Returns the events in the range `from..to`, counted from the start of the run, without those that were
    /// forgotten.
    pub fn events(&self, from: &JsValue, to: &JsValue) -> Result<JsValue, JsError> {
        self.records(read_range(from, to, self.forgotten, self.events.len())?)
    }

    /// Returns a learner's vote counts per ballot. `from..to` selects a range of that list.
    pub fn counts(&self, process: &str, from: &JsValue, to: &JsValue) -> Result<JsValue, JsError> {
        let setup = &self.scenario.setup;
        let id = setup.id_of(process);
        let learner = id.and_then(|id| self.world.process(id)?.node.learner());
        let learner = learner.ok_or_else(|| {
            JsError::new(&format!("process is {process:?}, but must be a learner"))
        })?;
        let all = learner.tallies();
        let range = read_range(from, to, 0, all.len())?;
        to_js(&counts(setup, &self.world, &all[range]))
    }

    /// Exports the run so far, as a list of `{name, mediaType, text, note}`.
    pub fn export(&self, export: export::Export) -> Result<JsValue, JsError> {
        // An animation or a view of a cluster that has not started would be empty, so it shows the whole scenario.
        let has_started = self.forgotten + self.events.len() > 0 || self.world.now() > Millis(0);
        let played = if export.is_whole(self.authoring.chosen_view()) && !has_started {
            let (scenario, authoring) = self.captioned();
            Played::of(scenario)?.authored(authoring)
        } else {
            self.played(export.name())?
        };
        export::files(&export, played)
    }

    /// Returns the run so far as a scenario in JSON that replays it.
    pub fn scenario(&self) -> Result<String, JsError> {
        let played = self.played(Format::Scenario.name())?;
        let files = files(Format::Scenario, &played)?;
        Ok(files.into_iter().map(|file| file.text).collect())
    }

    /// Replays the run from its start, because its events may have been forgotten. `format` names the export in an
    /// error.
    fn played(&self, format: &'static str) -> Result<Played, JsError> {
        if self.asked.len() > limits::SCRIPT {
            return Err(ExportError::TooLong {
                format,
                limit: limits::SCRIPT,
                unit: "commands",
            }
            .into());
        }
        let ((scenario, authoring), asked) = (self.captioned(), self.asked.clone());
        let limit = Limit::default();
        let played = Played::with(limit, scenario, asked, self.world.now())?;
        Ok(played.authored(authoring))
    }

    /// Returns the scenario with a text script's captions in the current language. It was compiled in English.
    fn captioned(&self) -> (Scenario, Authoring) {
        let (mut scenario, mut authoring) = (self.scenario.clone(), self.authoring.clone());
        if language() != "en" {
            recaption(&mut scenario, &mut authoring);
        }
        (scenario, authoring)
    }

    /// Drops the events so far, to free their memory. Later events keep their indices.
    pub fn forget(&mut self) {
        // All clusters on a page share one memory and so one limit. Release this cluster's part of it.
        RETAINED_EVENTS.set(RETAINED_EVENTS.get() - self.events.len());
        self.forgotten += self.events.len();
        self.events = Vec::new();
        self.meter = Meter::new(Limit::default(), &self.world);
    }

    /// Fails if this cluster, or all clusters together, retain too many events.
    fn check_room(&self) -> Result<(), JsError> {
        let own = self.events.len();
        if own as u64 >= limits::EVENTS {
            let why = format!("this cluster holds {own} events, which is the limit");
            return Err(full_error(&why));
        }
        check_room_for_all(RETAINED_EVENTS.get())
    }

    /// Runs an action on the cluster, and returns the events that it caused.
    fn act(
        &mut self,
        what: impl FnOnce(&mut world::Cluster, &mut Meter, &mut Vec<Event>) -> Result<(), JsError>,
    ) -> Result<JsValue, JsError> {
        let before = self.events.len();
        // If the action reaches a limit, the events before that are still retained and counted, and then the error is
        // returned.
        let done = what(&mut self.world, &mut self.meter, &mut self.events);
        RETAINED_EVENTS.set(RETAINED_EVENTS.get() + self.events.len() - before);
        // Stored separately, because `state` needs this event even after `forget`.
        if self.chosen.is_none() {
            let mut new = self.events[before..].iter();
            let first = new.find(|event| matches!(event.fact, Fact::Chosen { .. }));
            self.chosen = first.cloned();
        }
        done?;
        self.records(before..self.events.len())
    }

    fn records(&self, which: Range<usize>) -> Result<JsValue, JsError> {
        let setup = &self.scenario.setup;
        let events = self.events[which].iter();
        let records = events.map(|event| Record::of(setup, &self.world, event));
        to_js(&records.collect::<Vec<_>>())
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        RETAINED_EVENTS.set(RETAINED_EVENTS.get() - self.events.len());
    }
}

/// Runs the steps that are due by `until`, within the limits.
fn play_on(
    world: &mut world::Cluster,
    meter: &mut Meter,
    events: &mut Vec<Event>,
    until: Millis,
) -> Result<(), JsError> {
    // This cluster's new events are counted here, because `RETAINED_EVENTS` is updated only after the call.
    let others = RETAINED_EVENTS.get() - events.len();
    while world.next_due().is_some_and(|due| due <= until) {
        check_limits(meter, world, until)?;
        check_room_for_all(others + events.len())?;
        world.step(events);
    }
    Ok(())
}

/// Fails if the run has reached the limit on how much is simulated, or the limit on the items that the cluster stores
/// (`kept`). `forget` resets only the first.
fn check_limits(meter: &mut Meter, world: &world::Cluster, until: Millis) -> Result<(), JsError> {
    match meter.reached(world, until) {
        None => Ok(()),
        Some(reached) if reached.kept.is_some() => Err(JsError::new(&reached.to_string())),
        Some(reached) => Err(full_error(&reached.to_string())),
    }
}

fn check_room_for_all(retained: usize) -> Result<(), JsError> {
    match retained < limits::ALL_EVENTS {
        true => Ok(()),
        false => Err(full_error(&format!(
            "the clusters on this page hold {retained} events in total, which is the limit"
        ))),
    }
}

/// Returns the error for a limit that `forget` can lift.
fn full_error(why: &str) -> JsError {
    JsError::new(&format!(
        "{why}. Read them with events(from, to), then call forget() to continue"
    ))
}

/// Reads a time in milliseconds.
fn millis(name: &str, value: &JsValue) -> Result<Millis, JsError> {
    let limit = limits::MILLIS;
    let number = whole(value).filter(|number| *number <= u64::from(limit));
    number
        .map(Millis)
        .ok_or_else(|| JsError::new(&format!("{name} must be a whole number from 0 to {limit}")))
}

/// Reads an index into a list that has dropped its first `forgotten` items and has `count` left. Returns the position
/// among those left, clamped to `0..=count`.
fn read_index(
    name: &str,
    value: &JsValue,
    forgotten: usize,
    count: usize,
) -> Result<usize, JsError> {
    let number = whole(value);
    let number = number
        .ok_or_else(|| JsError::new(&format!("{name} must be a non-negative whole number")))?;
    let number = usize::try_from(number).unwrap_or(usize::MAX);
    // Indices count from the start of the run, including forgotten events.
    Ok(number.saturating_sub(forgotten).min(count))
}

/// Reads the range `from..to` of a list, as `read_index` reads each end. Without `to`, it extends to the end.
fn read_range(
    from: &JsValue,
    to: &JsValue,
    forgotten: usize,
    count: usize,
) -> Result<Range<usize>, JsError> {
    let from = read_index("from", from, forgotten, count)?;
    let to = match to.is_undefined() {
        true => count,
        false => read_index("to", to, forgotten, count)?,
    };
    // As with JavaScript's `slice`, an end before the start gives an empty range.
    Ok(from..to.max(from))
}

/// Reads a non-negative whole number.
fn whole(value: &JsValue) -> Option<u64> {
    let number = value.as_f64()?;
    (number.fract() == 0.0 && number >= 0.0).then_some(number as u64)
}
