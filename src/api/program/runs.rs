//! The JavaScript bindings that run a user's program in the simulator. Results are JSON, as on the command line.

use js_sys::Function;
use paxos_playground::base::i18n::set_catalog;
use paxos_playground::export::{Options, Target};
use paxos_program::{Playback, ProgramFile};
use serde_json::json;
use wasm_bindgen::prelude::*;

use crate::searches::{Hosted, thrown, to_json};

/// A run in progress.
#[wasm_bindgen]
pub struct ProgramRun(Playback);

#[wasm_bindgen]
impl ProgramRun {
    /// Loads a program for a run. `engine` passes a request to the JavaScript engine that runs the program.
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

    /// Returns the events of the next step, or `undefined` at the end.
    pub fn step(&mut self) -> Result<Option<String>, JsValue> {
        Ok(self.0.step().map_err(thrown)?.as_ref().map(to_json))
    }

    /// Ends the run early once more steps cannot change its export in this format.
    #[wasm_bindgen(js_name = stopFor)]
    pub fn stop_for(&mut self, format: &str) {
        self.0.stop_for(format);
    }

    /// Returns the summary of the run.
    pub fn summary(&self) -> String {
        to_json(&self.0.summary())
    }

    /// Exports the run as a file, in the language of a compiled `catalog`, or else in English.
    pub fn export(
        &self,
        format: &str,
        url: Option<String>,
        view: Option<String>,
        width: Option<f64>,
        catalog: Option<String>,
    ) -> Result<String, JsValue> {
        let target = Target::parse(format).map_err(JsError::from)?;
        let options = Options::parse(target, url.as_deref(), view.as_deref(), width);
        let options = options.map_err(|why| JsError::new(&why))?;
        set_catalog(&catalog.unwrap_or_default());
        let file = self.0.export_with(format, &options);
        set_catalog("");
        let file = file.map_err(thrown)?;
        Ok(to_json(
            &json!({"name": file.name, "mediaType": file.media_type, "text": file.text, "note": file.note}),
        ))
    }
}
