//! What a run comes to, for those who do not see the drawing of it.

use crate::scenario::{Occasion, Played};
use crate::simulation::{Fact, Millis};

/// What came of the first so many events, each with its time and as a sentence. No messages, which are too many to be
/// listened to.
pub fn told(played: &Played, events: usize) -> impl Iterator<Item = (Millis, String)> {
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
        let mut says = played.describe(&event.fact);
        if !says.ends_with('.') {
            says.push('.');
        }
        (event.at, says)
    })
}
