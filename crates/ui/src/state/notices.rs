//! What the page says about itself, as it is shown.

use std::rc::Rc;

use crate::history::RunId;

/// So many notices are shown at once, the latest.
pub(super) const NOTICES: usize = 3;

/// Something that the reader should know about what the page did.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Tells notices apart.
    pub id: u32,
    /// A sentence.
    pub text: Rc<str>,
    /// Whether it is about something wrong.
    pub wrong: bool,
    /// What it has a button for.
    pub offers: Offer,
}

/// What can be done about a notice.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Offer {
    /// To read it.
    Nothing,
    /// To begin with the first scenario.
    Afresh,
    /// To have a file of the session that could not be read.
    SaveUnreadable,
    /// To open the session that another page had saved.
    OpenOther,
    /// To do again what was done in this run.
    Replay(RunId),
    /// To edit the notes of this run.
    Notes(RunId),
}
