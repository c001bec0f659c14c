//! How much a session may hold: as much as can be opened again without keeping a reader waiting.

use crate::history::{Run, Session};
use crate::scenario::limits;

use super::Page;
use super::flood::{IN_FLIGHT, is_flooded};

impl Page {
    /// Whether what would come next is new and there is no room for it; then that is said.
    pub(super) fn is_full(&mut self) -> bool {
        let full = {
            let session = self.session.borrow();
            is_full(session.run(), room(&session))
        };
        if full {
            let text = match is_flooded(self.session.borrow().run()) {
                true => format!(
                    "Paused: the program has more than {IN_FLIGHT} messages in flight. Look for handlers that keep answering each other."
                ),
                false => format!(
                    "Paused: the session has {} events, the most that can be saved. Delete a branch or restart to continue.",
                    limits::KEPT_EVENTS
                ),
            };
            self.notify(text, true);
        }
        full
    }
}

/// How much the shown run may cost to play again, beside the others. Something is left, so that what
/// a step brings, or a command, fits in any case.
pub(super) fn room(session: &Session) -> u64 {
    let others = session.work() - session.run().work();
    (limits::KEPT_EVENTS / 10 * 9).saturating_sub(others)
}

/// Whether something new would be recorded beyond that.
pub(super) fn is_full(run: &Run, room: u64) -> bool {
    // In the past nothing is recorded: what comes next is there already.
    run.cursor().steps == run.end().steps && (run.work() >= room || is_flooded(run))
}
