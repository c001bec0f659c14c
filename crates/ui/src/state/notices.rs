//! Notices: short messages that the page shows about its own actions and errors.

use std::rc::Rc;

use crate::history::RunId;

/// The maximum number of notices that are shown at once. Older ones are dropped.
pub(super) const MAX_NOTICES: usize = 3;

/// A message to the user, with an optional button.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Identifies the notice, for dismissing it.
    pub id: u32,
    /// The message.
    pub text: Rc<str>,
    /// Whether the notice reports an error.
    pub is_error: bool,
    /// The notice's button.
    pub offers: Offer,
}

/// The button of a notice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Offer {
    /// No button.
    Nothing,
    /// Starts over with the first scenario.
    StartFresh,
    /// Downloads the saved session that could not be read.
    SaveUnreadable,
    /// Opens the session that another tab had saved.
    OpenOther,
    /// Replays the user's commands from this run.
    Replay(RunId),
    /// Opens the editor for the captions that the user wrote on this run.
    Notes(RunId),
}
