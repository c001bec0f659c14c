//! The JavaScript bindings of a model check. JavaScript advances it in slices, on one thread or across workers.

use js_sys::Uint8Array;
use paxos_playground::checker::{Part, Progress};
use paxos_playground::question::Check;
use paxos_playground::scenario::Scenario;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::options;
use super::to_js;

/// A check in progress.
#[wasm_bindgen]
pub struct Checker {
    check: Box<dyn Check>,
}

/// The progress of a check, in the shape that JavaScript sees.
#[derive(Serialize)]
struct Status {
    distinct: u64,
    generated: u64,
    depth: u32,
    frontier: u64,
    bytes: u64,
    /// An estimate of the total number of states, once there is one.
    expected: Option<u64>,
}

impl From<Progress> for Status {
    fn from(progress: Progress) -> Self {
        let Progress {
            distinct,
            generated,
            depth,
            frontier,
            bytes,
            expected,
        } = progress;
        Self {
            distinct,
            generated,
            depth,
            frontier,
            bytes,
            expected,
        }
    }
}

#[wasm_bindgen]
impl Checker {
    /// Starts a check of a scenario, given as JSON. Without a scenario, the options give the numbers of acceptors,
    /// values and ballots.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: Option<String>, options: &JsValue) -> Result<Checker, JsError> {
        let scenario = parse(scenario)?;
        let (query, limits) = options::read(options)?;
        let check = query
            .start(scenario, limits, 1)
            .map_err(options::model_error)?;
        Ok(Self { check })
    }

    /// Returns a description of the model.
    pub fn about(&mut self) -> Result<JsValue, JsError> {
        to_js(self.check.about())
    }

    /// Expands up to this many states, and returns whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        self.check.advance(states as usize)
    }

    /// Splits the search among this many workers, each of which runs a `CheckPart` and starts from the initial state.
    /// Drive them with `lead`.
    pub fn divide(&mut self, parts: u32) -> Result<(), JsError> {
        self.check
            .divide(parts as usize)
            .map_err(options::model_error)
    }

    /// Abandons the parallel search, and resumes the single-threaded search from where `divide` left it.
    pub fn unite(&mut self) {
        self.check.unite();
    }

    /// Coordinates one round of a parallel search: takes the workers' answers, and returns their next instruction, or
    /// `undefined` once the check has ended.
    pub fn lead(&mut self, answers: Vec<Uint8Array>, states: u32) -> Option<Vec<u8>> {
        let answers: Vec<Vec<u8>> = answers.iter().map(Uint8Array::to_vec).collect();
        self.check.lead(&answers, states)
    }

    /// Stops the check early.
    pub fn stop(&mut self) {
        self.check.stop();
    }

    /// Returns the progress of the search.
    pub fn progress(&self) -> Result<JsValue, JsError> {
        to_js(&Status::from(self.check.progress()))
    }

    /// Returns the report, or `undefined` while the check is running. `seconds` is the time that it took.
    pub fn result(&self, seconds: f64) -> Result<JsValue, JsError> {
        self.check
            .report(seconds)
            .map_or(Ok(JsValue::UNDEFINED), |report| to_js(&report))
    }

    /// Returns the counterexample as a scenario in JSON, or `undefined` if there is none or the simulator cannot replay
    /// it.
    pub fn counterexample(&self) -> Option<String> {
        Some(self.check.counterexample()?.ok()?.to_json())
    }
}

/// One worker of a parallel check, which owns a share of the states.
#[wasm_bindgen]
pub struct CheckPart {
    part: Box<dyn Part>,
}

#[wasm_bindgen]
impl CheckPart {
    /// Creates worker number `me` of `parts`, counted from 0. The scenario and the options must be those of the
    /// `Checker`.
    #[wasm_bindgen(constructor)]
    pub fn new(
        scenario: Option<String>,
        options: &JsValue,
        me: u32,
        parts: u32,
    ) -> Result<CheckPart, JsError> {
        let scenario = parse(scenario)?;
        let (query, limits) = options::read(options)?;
        let part = query.part(scenario.as_ref(), limits, me as usize, parts as usize);
        Ok(Self {
            part: part.map_err(options::model_error)?,
        })
    }

    /// Carries out an instruction from `Checker.lead`, given the states that each worker found for this worker. The
    /// first item of the result is the answer for `lead`, and the remaining items go to the workers.
    pub fn round(&mut self, order: &[u8], received: Vec<Uint8Array>) -> Vec<Uint8Array> {
        let received: Vec<Vec<u8>> = received.iter().map(Uint8Array::to_vec).collect();
        let answers = self.part.round(order, &received).into_iter();
        answers.map(|bytes| Uint8Array::from(&*bytes)).collect()
    }
}

fn parse(scenario: Option<String>) -> Result<Option<Scenario>, JsError> {
    Ok(scenario.as_deref().map(Scenario::parse).transpose()?)
}
