//! The JavaScript bindings that the Markdown plugins and the npm package's command use. A *source* is what an author
//! wrote: a text script, a scenario's JSON, or the id of a built-in scenario.

use paxos_playground::export::{self, Assets, Options, Target};
use paxos_playground::scenario::sniff::{self, is_json};
use paxos_playground::scenario::suggest::hint;
use paxos_playground::scenario::text::{Compiled, LineError, warnings_in};
use paxos_playground::scenario::{Authoring, BUILT_IN, Played, Scenario, built_in};
use wasm_bindgen::prelude::*;

use super::export::{Export, files};

/// Plays a source to its end. An error in a text script has the script's `line`, from 1.
fn play(source: &str, seed: Option<u64>) -> Result<Played, JsValue> {
    let word = source.trim();
    let (mut scenario, authoring) = if is_json(source) {
        let scenario = Scenario::parse_json(source).map_err(JsError::from)?;
        (scenario, Authoring::parse(source).map_err(JsError::from)?)
    } else if !word.is_empty() && !word.contains(char::is_whitespace) {
        let scenario = built_in(word).ok_or_else(|| {
            let hint = hint(word, BUILT_IN.iter().map(|(id, _)| *id));
            JsError::new(&format!("there is no built-in scenario {word:?}{hint}"))
        })?;
        (scenario, Authoring::default())
    } else {
        let compiled = Compiled::of(source);
        if let Some(problem) = compiled.problem() {
            let error = js_sys::Error::new(problem.why());
            js_sys::Reflect::set(&error, &"line".into(), &problem.line.into())?;
            return Err(error.into());
        }
        (compiled.scenario, Authoring::of_script(source))
    };
    scenario.setup.seed = seed.unwrap_or(scenario.setup.seed);
    let played = Played::of(scenario).map_err(JsError::from)?;
    Ok(played.authored(authoring))
}

/// Returns whether a file with this name and text is a user's JavaScript program, or a scenario that has one.
#[wasm_bindgen]
pub fn is_program(name: &str, text: &str) -> bool {
    sniff::is_program(name, text)
}

/// Returns the warnings about a text script, each as `[line, message]`. Any other source has none.
#[wasm_bindgen]
pub fn script_warnings(source: &str) -> Vec<js_sys::Array> {
    if is_json(source) {
        return Vec::new();
    }
    let pair =
        |warning: &LineError| js_sys::Array::of2(&warning.line.into(), &warning.why().into());
    warnings_in(source).iter().map(pair).collect()
}

/// Exports a source as `paxos export` does, as a list of `{name, mediaType, text, note}`.
#[wasm_bindgen]
pub fn export_source(source: &str, export: Export, seed: Option<u64>) -> Result<JsValue, JsValue> {
    Ok(files(&export, play(source, seed)?)?)
}

/// Returns whether an export with this name and text may replace the text that was `found` in a folder.
#[wasm_bindgen]
pub fn is_earlier_export(found: &str, name: &str, text: &str) -> bool {
    export::is_earlier_export(found, name, text)
}

/// Returns the text to write into a folder for an export with this name and text.
#[wasm_bindgen]
pub fn with_checksum(name: &str, text: &str) -> String {
    export::with_checksum(name, text)
}

/// The figure of a source, in parts.
#[wasm_bindgen]
pub struct Figure(export::Figure);

#[wasm_bindgen]
impl Figure {
    /// Draws a source. With `playground`, the figure links to the run there.
    #[wasm_bindgen(constructor)]
    pub fn new(
        source: &str,
        playground: Option<String>,
        is_live: bool,
        view: Option<String>,
    ) -> Result<Figure, JsValue> {
        let options = Options::parse(Target::Figure, None, view.as_deref(), None);
        let played = play(source, None)?.with_view(options.map_err(|why| JsError::new(&why))?.view);
        let figure = export::Figure::of(&played, playground.as_deref(), is_live);
        Ok(Self(figure.map_err(JsError::from)?))
    }

    /// Returns the script that defines `<paxos-figure>`.
    pub fn controller() -> String {
        export::Figure::controller()
    }

    /// Returns the picture of the outcome, as SVG.
    pub fn picture(&self) -> String {
        self.0.picture().into()
    }

    /// Returns the drawing, as JSON.
    pub fn drawing(&self) -> String {
        self.0.drawing().into()
    }

    /// Returns what the figure leaves out, if anything.
    pub fn note(&self) -> Option<String> {
        self.0.note().map(String::from)
    }

    /// Returns the element with its picture and its drawing inside. `live` is the URL of the live player's folder.
    pub fn inline(&self, has_controller: bool, live: Option<String>) -> String {
        let assets = if has_controller {
            Assets::Inline
        } else {
            Assets::InlineWithoutController
        };
        self.0.element(assets, live.as_deref())
    }

    /// Returns the element that loads `NAME.svg`, `NAME.json` and `script` from the URL `folder`.
    pub fn linked(
        &self,
        folder: &str,
        name: &str,
        script: &str,
        is_lazy: bool,
        live: Option<String>,
    ) -> String {
        let assets = Assets::Files {
            folder,
            name,
            script,
            is_lazy,
        };
        self.0.element(assets, live.as_deref())
    }
}
