//! The DOM nodes of the list of messages in flight for screen readers, which are retained between renderings.

use std::cell::RefCell;

use crate::history::LineId;

use crate::app::browser::identity::ByScenario;
use crate::app::browser::keyed::Keyed;

/// The list's entries, keyed by message id.
#[derive(Default)]
pub struct Entries {
    /// The nodes. One is recreated when its signature changes: whether the message is held, and when it arrives.
    pub nodes: Keyed<(bool, u64)>,
    /// The branch of the run and the scenario that the nodes belong to. On another branch, the same id may mean another
    /// message.
    pub of: RefCell<Option<(LineId, ByScenario)>>,
}
