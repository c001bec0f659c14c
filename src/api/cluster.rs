//! A cluster without a picture, which JavaScript drives.

use std::cell::Cell;
use std::ops::Range;

use paxos_playground::export::{ExportError, Format, export as files};
use paxos_playground::record::{Record, Snapshot, counts};
use paxos_playground::scenario::{Asked, Limit, Meter, Scenario, limits};
use paxos_playground::scenario::{Narration, Played};
use paxos_playground::simulation as world;
use paxos_playground::simulation::{Event, Fact, Millis};
use wasm_bindgen::prelude::*;

use super::{export, to_js};

thread_local! {
    /// How many events all clusters keep.
    static KEPT: Cell<usize> = const { Cell::new(0) };
}

/// A running cluster and what has happened in it.
#[wasm_bindgen]
pub struct Cluster {
    scenario: Scenario,
    narration: Option<Narration>,
    world: world::Cluster,
    /// Watches how much has happened since something was forgotten.
    meter: Meter,
    /// The events that were not forgotten.
    events: Vec<Event>,
    /// How many events came before those.
    forgotten: usize,
    /// The event that first chose a value, which is not forgotten.
    chosen: Option<Event>,
    /// What was asked for, and when: as much of it as a scenario can hold, and one more.
    asked: Vec<Asked>,
}

#[wasm_bindgen]
impl Cluster {
    /// The cluster of this scenario, a JSON text, at time 0 with the script still to come.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str) -> Result<Cluster, JsError> {
        let (text, scenario) = (scenario, Scenario::from_bytes(scenario.as_bytes())?);
        let world = scenario.cluster()?;
        Ok(Self {
            meter: Meter::new(Limit::default(), &world),
            world,
            scenario,
            narration: Narration::parse(text)?,
            events: Vec::new(),
            forgotten: 0,
            chosen: None,
            asked: Vec::new(),
        })
    }

    /// Carries out a command now: its name, and a JSON text of what it needs. The events that it
    /// brought.
    pub fn apply(&mut self, name: &str, needs: &str) -> Result<JsValue, JsError> {
        let command = self.scenario.command(name, needs)?;
        // Before it is noted: what is refused for lack of room was not done.
        self.room()?;
        // One more than a scenario can hold is kept, by which an export knows that it is too long.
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

    /// Lets the next thing happen. The events that it brought, or null if nothing is left.
    pub fn step(&mut self) -> Result<JsValue, JsError> {
        self.room()?;
        let mut happened = false;
        let records = self.act(|world, meter, events| {
            within(meter, world, Millis(u64::MAX))?;
            happened = world.step(events);
            Ok(())
        })?;
        Ok(if happened { records } else { JsValue::NULL })
    }

    /// Lets everything happen up to this time. The events that it brought.
    #[wasm_bindgen(js_name = runUntil)]
    pub fn run_until(&mut self, ms: &JsValue) -> Result<JsValue, JsError> {
        let time = millis("ms", ms)?;
        self.act(|world, meter, events| {
            play_on(world, meter, events, time)?;
            // Time passes although nothing is due any more.
            world.run_until(time, events);
            Ok(())
        })
    }

    /// Plays the scenario to its end, as the command line does. The events that it brought.
    pub fn run(&mut self) -> Result<JsValue, JsError> {
        let until = self.scenario.until;
        self.act(|world, meter, events| play_on(world, meter, events, until))
    }

    /// How the cluster is now.
    pub fn state(&self) -> Result<JsValue, JsError> {
        // Of all events a state needs only the one that chose a value.
        to_js(&Snapshot::of(&self.scenario, &self.world, &self.chosen))
    }

    /// The events from this one on up to another, counted from 0, without those that were
    /// forgotten.
    pub fn events(&self, from: &JsValue, to: &JsValue) -> Result<JsValue, JsError> {
        self.records(part(from, to, self.forgotten, self.events.len())?)
    }

    /// What a learner has counted, by ballot: from this one on up to another, counted from 0.
    pub fn counts(&self, process: &str, from: &JsValue, to: &JsValue) -> Result<JsValue, JsError> {
        let setup = &self.scenario.setup;
        let id = setup.id_of(process);
        let learner = id.and_then(|id| self.world.process(id)?.node.learner());
        let learner = learner.ok_or_else(|| {
            JsError::new(&format!("process is {process:?}, but must be a learner"))
        })?;
        let all = learner.tallies();
        let part = part(from, to, 0, all.len())?;
        to_js(&counts(setup, &self.world, &all[part]))
    }

    /// The run so far in this format: a list of `{name, mediaType, text, note}`.
    pub fn export(&self, format: &str, playground: Option<String>) -> Result<JsValue, JsError> {
        let name = match format {
            "html" => "html",
            _ => Format::parse(format)?.name(),
        };
        export::files(name, &self.played(name)?, playground.as_deref())
    }

    /// The run so far as a scenario that plays it again, a JSON text.
    pub fn scenario(&self) -> Result<String, JsError> {
        let played = self.played(Format::Scenario.name())?;
        let files = files(Format::Scenario, &played)?;
        Ok(files.into_iter().map(|file| file.text).collect())
    }

    /// The run so far, played again from its start: events may be forgotten.
    fn played(&self, format: &'static str) -> Result<Played, JsError> {
        if self.asked.len() > limits::SCRIPT {
            return Err(ExportError::TooLong {
                format,
                limit: limits::SCRIPT,
                unit: "commands",
            }
            .into());
        }
        let (scenario, asked) = (self.scenario.clone(), self.asked.clone());
        let limit = Limit::default();
        let played = Played::with(limit, scenario, asked, self.world.now())?;
        Ok(played.narrated(self.narration.clone()))
    }

    /// Forgets the events so far. Those to come are counted as if it had not.
    pub fn forget(&mut self) {
        // All clusters of a page share its memory, and JavaScript frees them whenever it likes.
        KEPT.set(KEPT.get() - self.events.len());
        self.forgotten += self.events.len();
        self.events = Vec::new();
        self.meter = Meter::new(Limit::default(), &self.world);
    }

    /// Whether there is room for more events.
    fn room(&self) -> Result<(), JsError> {
        let own = self.events.len();
        if own as u64 >= limits::EVENTS {
            let why = format!("this cluster holds {own} events, which is the limit");
            return Err(full(&why));
        }
        room_for_all(KEPT.get())
    }

    /// Does this, and tells the events that it brought. What it brought before it reached a limit
    /// is kept.
    fn act(
        &mut self,
        what: impl FnOnce(&mut world::Cluster, &mut Meter, &mut Vec<Event>) -> Result<(), JsError>,
    ) -> Result<JsValue, JsError> {
        let before = self.events.len();
        // What happened before a limit came has happened: it is kept and counted, and then the error
        // is handed on.
        let done = what(&mut self.world, &mut self.meter, &mut self.events);
        KEPT.set(KEPT.get() + self.events.len() - before);
        // Kept apart, since the event may be forgotten and the state still has to say it.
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
        KEPT.set(KEPT.get() - self.events.len());
    }
}

/// Lets happen what is due up to this time, within the limits.
fn play_on(
    world: &mut world::Cluster,
    meter: &mut Meter,
    events: &mut Vec<Event>,
    until: Millis,
) -> Result<(), JsError> {
    // The events of this cluster are counted as they come: `KEPT` has them only after the call.
    let others = KEPT.get() - events.len();
    while world.next_due().is_some_and(|due| due <= until) {
        within(meter, world, until)?;
        room_for_all(others + events.len())?;
        world.step(events);
    }
    Ok(())
}

fn within(meter: &mut Meter, world: &world::Cluster, until: Millis) -> Result<(), JsError> {
    match meter.reached(world, until) {
        None => Ok(()),
        Some(reached) if reached.kept.is_some() => Err(JsError::new(&reached.to_string())),
        Some(reached) => Err(full(&reached.to_string())),
    }
}

fn room_for_all(kept: usize) -> Result<(), JsError> {
    match kept < limits::ALL_EVENTS {
        true => Ok(()),
        false => Err(full(&format!(
            "the clusters on this page hold {kept} events in total, which is the limit"
        ))),
    }
}

/// A limit that goes with the events.
fn full(why: &str) -> JsError {
    JsError::new(&format!(
        "{why}. Read them with events(from, to), then call forget() to continue"
    ))
}

/// A time.
fn millis(name: &str, value: &JsValue) -> Result<Millis, JsError> {
    let limit = limits::MILLIS;
    let number = whole(value).filter(|number| *number <= u64::from(limit));
    number
        .map(Millis)
        .ok_or_else(|| JsError::new(&format!("{name} must be a whole number from 0 to {limit}")))
}

/// A place in a list; one beyond its end is its end.
fn place(name: &str, value: &JsValue, forgotten: usize, count: usize) -> Result<usize, JsError> {
    let number = whole(value);
    let number = number
        .ok_or_else(|| JsError::new(&format!("{name} must be a non-negative whole number")))?;
    let number = usize::try_from(number).unwrap_or(usize::MAX);
    // Places are those of the whole run, whatever was forgotten of it.
    Ok(number.saturating_sub(forgotten).min(count))
}

/// The part of a list that is asked for, `to` not included.
fn part(
    from: &JsValue,
    to: &JsValue,
    forgotten: usize,
    count: usize,
) -> Result<Range<usize>, JsError> {
    let from = place("from", from, forgotten, count)?;
    let to = match to.is_undefined() {
        true => count,
        false => place("to", to, forgotten, count)?,
    };
    // As with `slice`, an end before the beginning is no mistake and gives nothing.
    Ok(from..to.max(from))
}

fn whole(value: &JsValue) -> Option<u64> {
    let number = value.as_f64()?;
    (number.fract() == 0.0 && number >= 0.0).then_some(number as u64)
}
