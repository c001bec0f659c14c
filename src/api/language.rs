//! The JavaScript bindings that choose the language of exports. `www/catalogs.js` supplies the catalogs.

use paxos_playground::base::i18n;
use paxos_playground::scenario::Authoring;
use paxos_playground::scenario::text::language_in;
use wasm_bindgen::prelude::*;

/// Makes a compiled catalog the current one. An empty text selects English.
#[wasm_bindgen]
pub fn set_catalog(text: &str) {
    i18n::set_catalog(text);
}

/// Returns the language tag in a text script or a scenario's JSON, if it has one.
#[wasm_bindgen]
pub fn language_of(source: &str) -> Option<String> {
    Authoring::language_of(source)
}

/// Returns the number of the line that has a text script's language tag.
#[wasm_bindgen]
pub fn language_line(source: &str) -> Option<usize> {
    language_in(source).map(|(line, _)| line)
}
