//! A check that JavaScript drives, a slice at a time.

mod asked;
mod ongoing;
mod options;

use js_sys::Uint8Array;
use paxos_playground::checker::{Limits, Part, Progress, part};
use paxos_playground::protocol::ProtocolName;
use paxos_playground::question::PosedLog;
use paxos_playground::scenario::Scenario;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::to_js;
use asked::{Asked, Decree};
use ongoing::{Check, Ongoing};

/// A check under way.
#[wasm_bindgen]
pub struct Checker {
    check: Box<dyn Ongoing>,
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
        let check: Box<dyn Ongoing> = match asked(scenario, options)? {
            (Question::Decree(asked), limits) => Box::new(Check::new(*asked, limits)?),
            (Question::Log(asked), limits) => Box::new(Check::new(*asked, limits)?),
        };
        Ok(Self { check })
    }

    /// What is checked.
    pub fn about(&self) -> Result<JsValue, JsError> {
        self.check.about()
    }

    /// Expands so many states; whether the check has ended.
    pub fn advance(&mut self, states: u32) -> bool {
        self.check.advance(states as usize)
    }

    /// Leaves the check to so many parts, which begin anew: see `lead`.
    pub fn divide(&mut self, parts: u32) -> Result<(), JsError> {
        self.check.divide(parts as usize)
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
        self.check.result(seconds)
    }

    /// The counterexample as a scenario, a JSON text; nothing if there is none.
    pub fn counterexample(&self) -> Result<Option<String>, JsError> {
        let found = self.check.counterexample()?;
        Ok(found.map(|found| found.to_json()))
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
        let (me, parts) = (me as usize, parts as usize);
        let part = match asked(scenario, options)? {
            (Question::Decree(asked), limits) => part(asked.model(), limits, me, parts),
            (Question::Log(asked), limits) => part(&asked.model, limits, me, parts),
        };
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

/// A question about one decision, or about a log.
enum Question {
    Decree(Box<Decree>),
    Log(Box<PosedLog>),
}

/// What a check is about.
fn asked(scenario: Option<String>, options: &JsValue) -> Result<(Question, Limits), JsError> {
    let scenario = match scenario {
        Some(text) => Some(Scenario::from_bytes(text.as_bytes())?),
        None => None,
    };
    let named = options::protocol(options)?;
    let protocol = match &scenario {
        Some(scenario) => scenario.setup.protocol,
        None => named.unwrap_or_default(),
    };
    if named.is_some_and(|named| named != protocol) {
        let own = protocol.name();
        return Err(options::wrong(format_args!(
            "protocol does not match the scenario’s, which is {own}"
        )));
    }
    if protocol != ProtocolName::MultiPaxos {
        let (question, limits) = options::of_decree(options)?;
        let mut posed = question
            .pose(scenario.as_ref())
            .map_err(options::of_model)?;
        posed.about.within(&limits);
        return Ok((
            Question::Decree(Box::new(Decree { posed, scenario })),
            limits,
        ));
    }
    let (question, limits) = options::of_log(options)?;
    let mut posed = question
        .pose(scenario.as_ref())
        .map_err(options::of_model)?;
    posed.about.within(&limits);
    Ok((Question::Log(Box::new(posed)), limits))
}
