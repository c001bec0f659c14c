//! Saves the session of the page in the browser, and says so where something is not as the reader expects.

use std::cell::Cell;

use super::storage::{SESSION, Saved, save_session as save};
use crate::app::browser::dom::{on_window, root, text};
use crate::app::state::{Action, Dispatch, NoticeAction, Page};

thread_local! {
    /// Whether the saved session is the one of this page.
    static OURS: Cell<bool> = const { Cell::new(false) };
    /// Whether the reader knows that nothing is saved.
    static WARNED: Cell<bool> = const { Cell::new(false) };
}

/// Saves the session of the page.
pub fn save_session(page: &Page, dispatch: &Dispatch) {
    let saved = save(page.session.borrow().save());
    if saved == Saved::Unchanged {
        return;
    }
    let is_saved = saved != Saved::No;
    OURS.set(is_saved);
    if let Some(root) = root() {
        let _ = root.set_attribute("data-kept", &is_saved.to_string());
    }
    if saved == Saved::OverAnother {
        dispatch.dispatch(Action::Notice(NoticeAction::SessionPutAside));
    }
    // Said once, until it works again.
    if !WARNED.replace(!is_saved) && !is_saved {
        let why = "Browser storage is unavailable, so a reload will lose this session.";
        dispatch.dispatch(Action::Notice(NoticeAction::Warn(why.into())));
    }
}

/// Says when the page in another tab has saved its session over this one.
pub fn watch_other_tabs(dispatch: Dispatch) {
    on_window("storage", move |event| {
        let key = text(event, "key");
        // Where a session is only put aside, nothing is in its place.
        let over = key.as_deref() == Some(SESSION) && text(event, "newValue").is_some();
        if over && OURS.take() {
            let why = "Another tab has overwritten the saved session. A reload opens the one that changed last. Use Share to get a link to this run.";
            dispatch.dispatch(Action::Notice(NoticeAction::Warn(why.into())));
        }
    });
}
