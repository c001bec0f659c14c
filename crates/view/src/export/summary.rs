//! Summarizes a run in sentences, as the text alternative of an exported picture.

use crate::base::i18n::full_stop;
use crate::scenario::wording::without_full_stop;
use crate::scenario::{Occasion, Played};
use crate::simulation::{Fact, Millis};

/// Returns the time and description of each important event among the first `events`. Events about messages are left
/// out, because there are too many for a screen reader.
pub fn key_sentences(played: &Played, events: usize) -> impl Iterator<Item = (Millis, String)> {
    let events = played.events().iter().take(events);
    let matters = events.filter(|event| {
        let learned = Occasion::Learned.is(&event.fact);
        learned
            || matches!(
                event.fact,
                Fact::Chosen { .. }
                    | Fact::Crashed { .. }
                    | Fact::Restarted { .. }
                    | Fact::Reconfigured { .. }
                    | Fact::ClockChanged { .. }
                    | Fact::Joined { .. }
                    | Fact::Violated { .. }
            )
    });
    matters.map(|event| {
        let says = played.describe(&event.fact);
        match without_full_stop(&says) == says {
            true => (event.at, full_stop(&says)),
            false => (event.at, says),
        }
    })
}
