//! Looks up built-in scenarios.

use super::Scenario;
use super::library::{BUILT_IN, FIRST};

/// Returns the JSON text of the built-in scenario with this id.
pub(super) fn text_of(id: &str) -> Option<&'static str> {
    let (_, text) = BUILT_IN.iter().find(|(known, _)| *known == id)?;
    Some(text)
}

/// Returns the built-in scenario with this id.
pub fn built_in(id: &str) -> Option<Scenario> {
    Some(Scenario::parse_json(text_of(id)?).expect("the built-in scenarios are read by a test"))
}

/// Returns the scenario that the page opens on.
pub fn first() -> Scenario {
    built_in(FIRST).expect("it is in the library")
}
