//! A check that JavaScript drives, a slice at a time.

use js_sys::Uint8Array;
use paxos_playground::checker::{Part, Progress};
use paxos_playground::question::Check;
use paxos_playground::scenario::Scenario;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::options;
use super::to_js;

/// A check under way.
#[wasm_bindgen]
pub struct Checker {
    check: Box<dyn Check>,
}

/// How far it is, as JavaScript sees it.
#[derive(Serialize)]
struct Status {
    distinct: u64,
    generated: u64,
    depth: u32,
    frontier: u64,
    bytes: u64,
    /// How many states there will be in all, roughly; nothing if that cannot be told yet.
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
    /// A check of this scenario, a JSON text, or without one of as many acceptors, values and
    /// ballots as the options say.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: Option<String>, options: &JsValue) -> Result<Checker, JsError> {
        let scenario = parse(scenario)?;
        let (query, limits) = options::read(options)?;
        let check = query
            .start(scenario, limits, 1)
            .map_err(options::of_model)?;
        Ok(Self { check })
    }

    /// What is checked.
    pub fn about(&mut self) -> Result<JsValue, JsError> {
        to_js(self.check.about())
    }

    /// Expands so many states; whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        self.check.advance(states as usize)
    }

    /// Leaves the check to so many parts, which begin anew: see `lead`.
    pub fn divide(&mut self, parts: u32) -> Result<(), JsError> {
        self.check.divide(parts as usize).map_err(options::of_model)
    }

    /// Goes on alone from where it left the check to parts.
    pub fn unite(&mut self) {
        self.check.unite();
    }

    /// What all parts are to do after these answers; nothing once the check has ended.
    pub fn lead(&mut self, answers: Vec<Uint8Array>, states: u32) -> Option<Vec<u8>> {
        let answers: Vec<Vec<u8>> = answers.iter().map(Uint8Array::to_vec).collect();
        self.check.lead(&answers, states)
    }

    /// Ends the check where it is.
    pub fn stop(&mut self) {
        self.check.stop();
    }

    /// How far it is.
    pub fn progress(&self) -> Result<JsValue, JsError> {
        to_js(&Status::from(self.check.progress()))
    }

    /// What came out after so many seconds; nothing if it goes on.
    pub fn result(&self, seconds: f64) -> Result<JsValue, JsError> {
        self.check
            .report(seconds)
            .map_or(Ok(JsValue::UNDEFINED), |report| to_js(&report))
    }

    /// The counterexample as a scenario in JSON; nothing if there is none, or the simulator cannot follow it.
    pub fn counterexample(&self) -> Option<String> {
        Some(self.check.counterexample()?.ok()?.to_json())
    }
}

/// One of the parts of a check, in a worker of its own.
#[wasm_bindgen]
pub struct CheckPart {
    part: Box<dyn Part>,
}

#[wasm_bindgen]
impl CheckPart {
    /// The part with this number, from 0, of a check with the same scenario and options.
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
            part: part.map_err(options::of_model)?,
        })
    }

    /// Does what `Checker.lead` orders, with what each part found for this one. The first answer is for the
    /// leader, the others are for the parts.
    pub fn round(&mut self, order: &[u8], received: Vec<Uint8Array>) -> Vec<Uint8Array> {
        let received: Vec<Vec<u8>> = received.iter().map(Uint8Array::to_vec).collect();
        let answers = self.part.round(order, &received).into_iter();
        answers.map(|bytes| Uint8Array::from(&*bytes)).collect()
    }
}

fn parse(scenario: Option<String>) -> Result<Option<Scenario>, JsError> {
    Ok(scenario
        .map(|text| Scenario::from_bytes(text.as_bytes()))
        .transpose()?)
}
