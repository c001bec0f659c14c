//! Runs, tests and checks of programs for JavaScript. Options and results are JSON, as on the command line.

use js_sys::{Error, Function, Reflect};
use paxos_program::{
    Bounds, Check, Engine, Playback, ProgramError, ProgramFile, Property, Sandbox, Test,
};
use serde::Serialize;
use serde_json::json;
use wasm_bindgen::prelude::*;

/// The harness's function, in the engine that `www/program-engine.js` has started.
struct Hosted(Function);

impl Engine for Hosted {
    fn call(&self, request: &str) -> Result<String, String> {
        let reply = self.0.call1(&JsValue::NULL, &request.into());
        let reply =
            reply.map_err(|error| String::from(error.unchecked_into::<Error>().message()))?;
        Ok(reply.as_string().unwrap_or_default())
    }
}

/// An `Error`, with the program's `line` if it has one, and the `reason` without its location.
fn thrown(error: ProgramError) -> JsValue {
    let thrown = Error::new(&error.to_string());
    if let Some(line) = error.line {
        let _ = Reflect::set(&thrown, &"line".into(), &line.into());
    }
    if error.needs_servers() {
        let _ = Reflect::set(&thrown, &"needsServers".into(), &JsValue::TRUE);
    }
    let _ = Reflect::set(&thrown, &"reason".into(), &error.cause.into());
    thrown.into()
}

fn to_json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("strings and numbers are always JSON")
}

/// The harness, and the engine's limits on memory and interrupts.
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

/// A report and its counterexample's scenario, as a pair.
fn with_scenario(report: &impl Serialize, scenario: Option<&str>) -> String {
    format!("[{},{}]", to_json(report), scenario.unwrap_or("null"))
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

    /// Ends the test where it is.
    pub fn stop(&mut self) {
        self.0.stop();
    }

    /// The figures so far.
    pub fn progress(&self) -> String {
        to_json(
            &json!({"activity": self.0.activity(), "found": self.0.found().map(Property::name)}),
        )
    }

    /// The report and the counterexample's scenario.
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

    /// Ends the check where it is.
    pub fn stop(&mut self) {
        self.0.stop();
    }

    /// The figures so far.
    pub fn progress(&self) -> String {
        let progress = self.0.progress();
        to_json(
            &json!({"distinct": progress.distinct, "generated": progress.generated, "depth": progress.depth, "bytes": progress.bytes,
                "activity": self.0.activity(), "found": self.0.found().map(Property::name)}),
        )
    }

    /// The report and the counterexample's scenario, as a pair.
    pub fn result(&mut self, seconds: f64) -> Result<String, JsValue> {
        let report = self.0.report(seconds).map_err(thrown)?;
        Ok(with_scenario(&report, report.scenario.as_deref()))
    }
}

/// A run in progress.
#[wasm_bindgen]
pub struct ProgramRun(Playback);

#[wasm_bindgen]
impl ProgramRun {
    /// Loads a program for a run.
    #[wasm_bindgen(constructor)]
    pub fn new(
        name: &str,
        text: &str,
        seed: Option<f64>,
        max_events: Option<f64>,
        engine: Function,
    ) -> Result<Self, JsValue> {
        let mut file = ProgramFile::parse(name, text).map_err(thrown)?;
        if let Some(seed) = seed {
            file.set_seed(seed as u64);
        }
        let program = file.load(Box::new(Hosted(engine))).map_err(thrown)?;
        let max_events = max_events.map_or(Playback::EVENTS, |it| it as u64);
        Playback::new(file, program, max_events)
            .map(Self)
            .map_err(thrown)
    }

    /// The events of the next step, or nothing at the end.
    pub fn step(&mut self) -> Result<Option<String>, JsValue> {
        Ok(self.0.step().map_err(thrown)?.as_ref().map(to_json))
    }

    /// How the run has ended.
    pub fn summary(&self) -> String {
        to_json(&self.0.summary())
    }

    /// The run as a file.
    pub fn export(&self, format: &str, url: Option<String>) -> Result<String, JsValue> {
        let file = self
            .0
            .export_with_link(format, url.as_deref())
            .map_err(thrown)?;
        Ok(to_json(
            &json!({"name": file.name, "mediaType": file.media_type, "text": file.text, "note": file.note}),
        ))
    }
}

/// Reads a program or its scenario as a document of the code editor.
#[wasm_bindgen(js_name = importProgram)]
pub fn import_program(name: &str, text: &str, engine: Function) -> Result<String, JsValue> {
    let document = paxos_program::import(name, text, Box::new(Hosted(engine)));
    Ok(document.map_err(thrown)?.to_string())
}

/// The sandbox of the code editor.
#[wasm_bindgen]
pub struct ProgramSandbox(Sandbox);

#[wasm_bindgen]
impl ProgramSandbox {
    /// Loads a program for the processes of its scenario.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str, engine: Function) -> Result<Self, JsValue> {
        Sandbox::open(scenario, Box::new(Hosted(engine)))
            .map(Self)
            .map_err(thrown)
    }

    /// Plays a list of actions, and describes the run.
    pub fn play(&mut self, schedule: &str) -> Result<String, JsError> {
        let schedule: Vec<serde_json::Value> = serde_json::from_str(schedule)?;
        Ok(self.0.play(&schedule).to_string())
    }

    /// The links and messages after a step.
    pub fn scene(&self, step: usize, geometry: &str) -> Result<String, JsValue> {
        Ok(self.0.scene(step, geometry).map_err(thrown)?.to_string())
    }
}
