//! The DOM nodes of the list of messages in flight for screen readers, which are retained between renderings.

use std::cell::RefCell;

use crate::history::LineId;

use crate::app::browser::identity::ByScenario;
use crate::app::browser::keyed::Keyed;

/// The list's entries, keyed by message id.
#[derive(Default)]
pub struct Entries {
    /// The nodes. A node is recreated when its signature changes, which consists of whether the message is held, and
    /// when it arrives.
    pub nodes: Keyed<(bool, u64)>,
    /// The branch (one alternative history of the run) and the scenario that the nodes belong to. On another branch,
    /// the same id may mean another message, so the nodes are then discarded.
    pub of: RefCell<Option<(LineId, ByScenario)>>,
}
