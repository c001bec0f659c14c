//! The DOM nodes of the screen reader's message list, which are retained between renderings.

use std::cell::RefCell;

use crate::history::LineId;

use crate::app::browser::identity::ByScenario;
use crate::app::browser::keyed::Keyed;

/// The list's entries, keyed by message id.
#[derive(Default)]
pub struct Entries {
    /// The nodes. Their signature is whether the message is held, and when it arrives.
    pub nodes: Keyed<(bool, u64)>,
    /// The branch and scenario that the nodes belong to. On another one, the same id may mean another message.
    pub of: RefCell<Option<(LineId, ByScenario)>>,
}
