//! Saves the session, which is all of the user's runs, for one tab. A reload then restores it even when the URL names a
//! scenario or a share link.

use web_sys::Storage;

use crate::history::Session;

use super::storage::{last_fingerprint, recognize_session};
use crate::app::browser::dom::{get, is_framed, number, root};
use crate::app::browser::storage::tab_storage;
use crate::app::state::{Page, Runs};

/// The storage key of the tab's session.
const KEY: &str = "paxos-tab-session";
/// The storage key of a hash of the session that this tab last saved in local storage.
const OWN: &str = "paxos-tab-saved";
/// The storage key of the number of the run whose counterexample is shown.
const CHECKED: &str = "paxos-tab-checked";
/// The storage key that is set from a navigation until its page has opened.
const OPENING: &str = "paxos-tab-opening";
/// The value of `performance.navigation.type` after a reload.
const RELOAD: f64 = 1.0;

fn storage() -> Option<Storage> {
    tab_storage().filter(|_| !is_framed())
}

pub(super) fn read(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

pub(super) fn write(key: &str, text: &str) {
    let _ = storage().map(|storage| storage.set_item(key, text));
}

/// Saves the session for this tab, unless opening the URL's scenario or link again would show the same.
pub fn save(page: &Page, scenario: &str, has_link: bool) {
    let Some(storage) = storage().filter(|_| page.embed.is_none()) else {
        return;
    };
    let session = page.session.borrow();
    // Remove the old session first, so that if storage is full, a reload shows what the URL names.
    let _ = storage.remove_item(KEY);
    let switches_language = root().is_some_and(|root| root.has_attribute("data-translating"));
    if page.has_left_url(scenario, has_link) || switches_language && page.side_by_side().is_none() {
        let _ = storage.set_item(OWN, &last_fingerprint());
        let _ = storage.set_item(KEY, &session.save());
    }
}

/// Returns the session that this tab saved before the current page loaded. It is removed from storage first, so that a
/// bad session cannot crash the page on every load.
pub fn take() -> Option<Session> {
    let saved = read(KEY)?;
    storage()?.remove_item(KEY).ok()?;
    if is_reloaded() {
        recognize_session(&read(OWN).unwrap_or_default());
    }
    Session::restore(&saved).ok()
}

/// Saves which run was checked, if the page shows its counterexample.
pub fn save_checked_run(page: &Page) {
    let session = page.session.borrow();
    let checked = page.checked_run().and_then(|id| session.number_of(id));
    write(CHECKED, &checked.unwrap_or(0).to_string());
}

/// Links a counterexample to the run that was checked again, after a reload.
pub fn restore_checked_run(page: &mut Page) {
    if is_reload()
        && let Some(Ok(number)) = read(CHECKED).map(|it| it.parse())
    {
        page.set_checked_run(number);
    }
}

/// Returns whether this page is the reload of one that had opened. If that had failed, its URL still has to be opened.
pub fn is_reload() -> bool {
    is_reloaded() && read(OPENING).is_none()
}

/// Records that a page has started to open its URL, unless it is a reload.
pub fn begin_opening() {
    if !is_reloaded() {
        write(OPENING, "");
    }
}

/// Records that the page has opened.
pub fn finish_opening() {
    let _ = storage().map(|it| it.remove_item(OPENING));
}

fn is_reloaded() -> bool {
    let performance = web_sys::window().and_then(|window| window.performance());
    performance.is_some_and(|it| number(&get(&it, "navigation"), "type") == Some(RELOAD))
}
