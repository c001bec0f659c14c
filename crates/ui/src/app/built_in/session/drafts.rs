//! Saves the *drafts*, which are the values that are typed but not proposed, as one line per process.

use std::sync::Arc;

use super::storage::last_fingerprint;
use super::tab_session::{self, is_reload};
use crate::app::browser::storage::{delete, read, write};
use crate::app::state::Page;
use crate::history::Session;

/// The key of a tab's drafts in its own storage.
const OF_TAB: &str = "paxos-tab-drafts";
/// The key of the saved session's drafts in local storage. They follow a line with that session's fingerprint.
const OF_SESSION: &str = "paxos-drafts";

/// Saves the drafts for this tab, and for the saved session if the page shows that.
pub fn save(page: &Page, shows_saved_session: bool) {
    let ids = page.scenario().setup.ids();
    let lines: String = ids.flat_map(|id| [page.draft(id), "\n"]).collect();
    tab_session::write(OF_TAB, &lines);
    if !shows_saved_session {
        return;
    }
    if lines.trim().is_empty() {
        delete(OF_SESSION);
    } else {
        write(OF_SESSION, &format!("{}\n{lines}", last_fingerprint()));
    }
}

/// Restores the tab's drafts after a reload, or else the saved session's if the page shows that.
pub fn restore(page: &mut Page, shows_saved_session: bool) {
    let lines = if is_reload() {
        tab_session::read(OF_TAB)
    } else if shows_saved_session {
        of_session()
    } else {
        None
    };
    let ids = page.scenario().setup.ids();
    for (id, text) in ids.zip(lines.unwrap_or_default().lines()) {
        if !text.is_empty() {
            page.set_draft(id, text.into());
        }
    }
}

/// Returns the drafts of this tab's previous page, by process name. `previous` is that page's session.
pub fn of_previous_page(previous: &Session) -> Vec<(Arc<str>, String)> {
    let processes = previous.run().scenario().setup.processes.iter();
    let names = processes.map(|spec| spec.name.clone());
    let lines = tab_session::read(OF_TAB).unwrap_or_default();
    names.zip(lines.lines().map(Into::into)).collect()
}

fn of_session() -> Option<String> {
    let saved = read(OF_SESSION)?;
    let (fingerprint, lines) = saved.split_once('\n')?;
    (fingerprint == last_fingerprint()).then(|| lines.into())
}
