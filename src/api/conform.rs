//! The bindings of trace validation. JavaScript feeds the trace in chunks.

use paxos_playground::conform::{Answer, Judging, Reader};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use super::to_js;

/// A trace that is being read.
#[wasm_bindgen]
pub struct LogReader(Reader);

/// The result, with the scenario that plays the trace as JSON.
#[derive(Serialize)]
struct Validation {
    #[serde(flatten)]
    answer: Answer,
    explained: Option<String>,
    remarks: Vec<String>,
    scenario: Option<String>,
}

#[wasm_bindgen]
impl LogReader {
    /// Creates a reader. `words` maps this project's terms to the trace's own, as pairs such as `promise=Promised`.
    #[wasm_bindgen(constructor)]
    pub fn new(words: Vec<String>) -> Result<LogReader, JsError> {
        Reader::new(&words)
            .map(Self)
            .map_err(|why| JsError::new(&format!("map {why}")))
    }

    /// Sets a header field.
    pub fn declare(&mut self, field: &str, text: &str) -> Result<(), JsError> {
        self.0
            .declare(field, text)
            .map_err(|why| JsError::new(&why))
    }

    /// Begins the next file.
    pub fn file(&mut self, name: &str) -> Result<(), JsError> {
        Ok(self.0.file(name)?)
    }

    /// Reads the next chunk of UTF-8, which may end anywhere. Returns the number of lines so far.
    pub fn push(&mut self, bytes: &[u8]) -> Result<u32, JsError> {
        self.0.bytes(bytes)?;
        Ok(self.0.lines())
    }

    /// Returns the result. With `partial`, promises that are not in the trace are assumed.
    pub fn finish(self, partial: bool) -> Result<JsValue, JsError> {
        let trace = self.0.finish_files()?;
        let mut answer = Answer::of(
            &trace,
            Judging {
                is_partial: partial,
                is_played: true,
            },
        );
        answer.find_harm(trace.protocol());
        to_js(&Validation {
            explained: answer.explained.clone(),
            remarks: answer.remarks(),
            scenario: answer.scenario.as_ref().map(|scenario| scenario.to_json()),
            answer,
        })
    }
}
