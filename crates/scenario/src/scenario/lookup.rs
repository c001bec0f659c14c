//! Looks up built-in scenarios.
//!
//! With the feature `on-demand-library`, a WebAssembly program starts with only the first scenario. It gets the others
//! from [`include_lessons`], [`include_library`] and [`load_library`].

use std::sync::OnceLock;

use super::Scenario;
use super::library::{BUILT_IN, ESSENTIAL, FIRST, IDS};

const IS_ON_DEMAND: bool = cfg!(all(feature = "on-demand-library", target_arch = "wasm32"));

type Texts = &'static [(&'static str, &'static str)];

const OPENING: Texts = &[BUILT_IN[0]];
static INCLUDED: OnceLock<Texts> = OnceLock::new();
static LOADED: OnceLock<Texts> = OnceLock::new();

/// Returns the JSON text of the built-in scenario with this id.
pub(super) fn text_of(id: &str) -> Option<&'static str> {
    let find = |texts: Texts| Some(texts.iter().find(|it| it.0 == id)?.1);
    match IS_ON_DEMAND {
        true => find(INCLUDED.get().unwrap_or(&OPENING)).or_else(|| find(LOADED.get()?)),
        false => find(BUILT_IN),
    }
}

/// Returns the built-in scenario with this id.
pub fn built_in(id: &str) -> Option<Scenario> {
    Some(Scenario::parse_json(text_of(id)?).expect("the built-in scenarios are read by a test"))
}

/// Returns the scenario that the page opens on.
pub fn first() -> Scenario {
    built_in(FIRST).expect("it is in the library")
}

/// Returns whether this is the id of a built-in scenario that is not loaded yet.
#[doc(hidden)]
pub fn is_unloaded(id: &str) -> bool {
    IDS.contains(&id) && text_of(id).is_none()
}

/// Returns whether all built-in scenarios are loaded.
#[doc(hidden)]
pub fn has_library() -> bool {
    !IS_ON_DEMAND || LOADED.get().is_some()
}

/// Makes the lessons and the live cluster a part of the program that calls this.
#[doc(hidden)]
pub fn include_lessons() {
    let _ = INCLUDED.set(ESSENTIAL);
}

/// Makes all built-in scenarios a part of the program that calls this.
#[doc(hidden)]
pub fn include_library() {
    let _ = LOADED.set(BUILT_IN);
}

/// Loads the site's `library.json`, which `lessons.json` may follow, and returns whether no scenario is missing now.
#[doc(hidden)]
pub fn load_library(file: String) -> bool {
    let texts = entries(file.leak());
    let has = |id| texts.iter().any(|it| it.0 == id);
    let is_complete = IDS.iter().all(|&id| has(id) || !is_unloaded(id));
    if is_complete {
        let _ = LOADED.set(texts.leak());
    }
    is_complete
}

/// Splits a JSON object that has each field on a line of its own.
fn entries(file: &str) -> Vec<(&str, &str)> {
    let fields = file.lines().filter_map(|line| line.split_once(':'));
    Vec::from_iter(fields.map(|(id, text)| (id.trim_matches('"'), text.trim_end_matches(','))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_library_file_has_one_scenario_per_line() {
        let file = "{\r\n\"a\":{\"id\":\"a\"},\r\n\"b\":{}\r\n}\r\n";
        assert_eq!(entries(file), [("a", "{\"id\":\"a\"}"), ("b", "{}")]);
    }
}
