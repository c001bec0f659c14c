//! The JavaScript bindings for *tests* (random runs) and *checks* (exhaustive searches) of a user's program. Options
//! and results are JSON, as on the command line.

use js_sys::{Error, Function, Reflect};
use paxos_program::{Bounds, Check, EarlyStall, Engine, ProgramError, ProgramFile, Property, Test};
use serde::Serialize;
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

/// The engine that `www/program-engine.js` has started for a program, as a function from a request to its reply.
pub struct Hosted(pub Function);

impl Engine for Hosted {
    fn call(&self, request: &str) -> Result<String, String> {
        let reply = self.0.call1(&JsValue::NULL, &request.into());
        let reply =
            reply.map_err(|error| String::from(error.unchecked_into::<Error>().message()))?;
        Ok(reply.as_string().unwrap_or_default())
    }
}

/// Converts an error to a JavaScript `Error`, with the program's `line` if it has one, and the `reason` without its
/// location.
pub fn thrown(error: ProgramError) -> JsValue {
    let thrown = Error::new(&error.to_string());
    if let Some(line) = error.line {
        let _ = Reflect::set(&thrown, &"line".into(), &line.into());
    }
    let _ = Reflect::set(&thrown, &"reason".into(), &error.cause.into());
    thrown.into()
}

pub fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("strings and numbers are always JSON")
}

/// Returns what an engine needs, as JSON: the source of the *harness*, the script that loads and steps a program, and
/// the limits on memory and on running time (counted in interrupt polls).
#[wasm_bindgen(js_name = engineSetup)]
pub fn engine_setup() -> String {
    let (memory, interrupts) = (paxos_program::MEMORY, paxos_program::INTERRUPTS);
    to_json(
        &json!({"harness": paxos_program::harness(), "memory": memory, "interrupts": interrupts}),
    )
}

fn parse_bounds(json: &str) -> Result<Bounds, Error> {
    serde_json::from_str(json).map_err(|why| {
        let why = why.to_string();
        Error::new(&format!(
            "invalid options: {}",
            why.split(" at line ").next().unwrap_or_default()
        ))
    })
}

/// Returns a report and its counterexample's scenario, as a JSON pair.
fn with_scenario(report: &impl Serialize, scenario: Option<&str>) -> String {
    format!("[{},{}]", to_json(report), scenario.unwrap_or("null"))
}

/// Returns the `withoutFaults` field of a search's progress, in the shape of a result.
fn without_faults(stall: Option<EarlyStall>) -> Option<Value> {
    let stall = stall?;
    let scenario = serde_json::from_str::<Value>(&stall.scenario).ok();
    Some(
        json!({"verdict": "violated", "property": stall.property, "cause": stall.cause,
        "diagnosis": stall.diagnosis, "advice": stall.advice, "counterexample": scenario}),
    )
}

/// A test in progress.
#[wasm_bindgen]
pub struct ProgramTest(Test);

#[wasm_bindgen]
impl ProgramTest {
    /// Loads a program for a test.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str, bounds: &str, engine: Function) -> Result<Self, JsValue> {
        let (bounds, file) = (
            parse_bounds(bounds)?,
            ProgramFile::parse(name, text).map_err(thrown)?,
        );
        Test::start(file, &bounds, Box::new(Hosted(engine)))
            .map(Self)
            .map_err(thrown)
    }

    /// Takes about this many steps, and returns whether the test has ended.
    pub fn advance(&mut self, steps: u32) -> Result<bool, JsValue> {
        self.0.advance(steps.into()).map_err(thrown)
    }

    /// Stops the test early.
    pub fn stop(&mut self) {
        self.0.stop();
    }

    /// Returns the statistics so far.
    pub fn progress(&mut self) -> String {
        to_json(
            &json!({"activity": self.0.activity(), "found": self.0.found().map(Property::name),
                "percent": self.0.percent(), "withoutFaults": without_faults(self.0.take_early_stall())}),
        )
    }

    /// Returns the report and the counterexample's scenario, as a JSON array of two.
    pub fn result(&mut self, seconds: f64) -> Result<String, JsValue> {
        let report = self.0.report(seconds).map_err(thrown)?;
        Ok(with_scenario(&report, report.scenario.as_deref()))
    }
}

/// A check in progress.
#[wasm_bindgen]
pub struct ProgramCheck(Check);

#[wasm_bindgen]
impl ProgramCheck {
    /// Loads a program for a check.
    #[wasm_bindgen(constructor)]
    pub fn new(name: &str, text: &str, bounds: &str, engine: Function) -> Result<Self, JsValue> {
        let bounds = parse_bounds(bounds)?;
        let file = ProgramFile::parse(name, text).map_err(thrown)?;
        Check::start(file, bounds, Box::new(Hosted(engine)))
            .map(Self)
            .map_err(thrown)
    }

    /// Visits up to this many states, and returns whether the check has ended.
    pub fn advance(&mut self, states: usize) -> Result<bool, JsValue> {
        self.0.advance(states).map_err(thrown)
    }

    /// Stops the check early.
    pub fn stop(&mut self) {
        self.0.stop();
    }

    /// Returns the statistics so far.
    pub fn progress(&mut self) -> String {
        let progress = self.0.progress();
        to_json(
            &json!({"distinct": progress.distinct, "generated": progress.generated, "depth": progress.depth, "bytes": progress.bytes,
                "activity": self.0.activity(), "found": self.0.found().map(Property::name),
                "withoutFaults": without_faults(self.0.take_early_stall())}),
        )
    }

    /// Returns the report and the counterexample's scenario, as a JSON array of two.
    pub fn result(&mut self, seconds: f64) -> Result<String, JsValue> {
        let report = self.0.report(seconds).map_err(thrown)?;
        Ok(with_scenario(&report, report.scenario.as_deref()))
    }
}
