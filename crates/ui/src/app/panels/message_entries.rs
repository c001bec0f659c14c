//! The nodes in the list of messages in flight, as they are kept from one drawing to the next.

use std::cell::RefCell;

use crate::history::LineId;

use crate::app::browser::identity::ByScenario;
use crate::app::browser::keyed::Keyed;

/// The entries, by number, with what may change about a message; and of which line and with which
/// names they are, since elsewhere another message may have the number.
#[derive(Default)]
pub struct Entries {
    /// Whether each message is held, and when it arrives.
    pub nodes: Keyed<(bool, u64)>,
    /// Whose they are.
    pub of: RefCell<Option<(LineId, ByScenario)>>,
}
