//! The origins of stored runs and notes, including those that were stored without one.

use paxos_program::Property;

use super::catalog::Catalog;
use super::document::RunOrigin;
use crate::scenario::{EventNote, Origin, Scenario};

/// Returns the property for which a stored run is a counterexample. Without an origin, the scenario's id names it.
pub(super) fn violated_property(
    origin: Option<RunOrigin>,
    scenario: &Scenario,
) -> Option<Property> {
    match origin {
        Some(RunOrigin::User) => None,
        Some(RunOrigin::Counterexample(property)) => Some(property),
        None => {
            let name = scenario.id.strip_prefix("violates-")?;
            Property::ALL.iter().copied().find(|it| it.name() == name)
        }
    }
}

/// Returns the origin of a note that was stored without one. It is its author's, unless it is an exact copy of a note
/// of an example, or of one of the notes that would be `generated` for its run.
pub(super) fn origin_of(note: &EventNote, generated: &[EventNote], catalog: &Catalog) -> Origin {
    let is_copy = |other: &EventNote| {
        (&other.event, &other.title, &other.text) == (&note.event, &note.title, &note.text)
    };
    if generated.iter().any(is_copy) {
        Origin::Explanation
    } else if catalog.has_note(&note.text) {
        Origin::Example
    } else {
        Origin::Author
    }
}
