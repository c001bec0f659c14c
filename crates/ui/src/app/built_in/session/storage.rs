//! Stores the session, which is all of the user's runs, in the browser's local storage, so that it survives a reload.
//!
//! A stored session that cannot be read, or that another tab has saved in the meantime, is not overwritten but moved to
//! another key. The library dialog lists those as recovered sessions.
//!
//! A saved session may have at most `KEPT` bytes. Its `work`, which is the cost of replaying it in simulation events,
//! may be at most `KEPT_EVENTS`.

use std::cell::RefCell;

use crate::base::t;
use crate::history::Session;
use crate::scenario::limits::{KEPT, KEPT_EVENTS};

use crate::app::browser::storage::{delete, keys, read, storage, write};

/// The storage key of the session.
pub const SESSION: &str = "paxos-session";
/// The storage key of a session that could not be read. Further ones get a numeric suffix.
const QUARANTINE: &str = "paxos-session-broken";
/// The storage key of another tab's session that was replaced. Further ones get a numeric suffix.
const OTHER: &str = "paxos-session-other";

thread_local! {
    /// The session's text as this page last saved or loaded it.
    static LAST: RefCell<Option<String>> = const { RefCell::new(None) };
    /// The key of the session that this page could not read.
    static UNREADABLE: RefCell<String> = const { RefCell::new(String::new()) };
    /// The key to which this page last moved another tab's session.
    static DISPLACED: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Merges into the saved session the runs of the sessions that another tab's save has replaced. A session that cannot
/// be read, or does not fit, stays under its own key.
fn merge_other_tabs() {
    let merged = |name: &str| {
        let restore = |name: &str| Session::restore(&read(name)?).ok();
        let (mut session, other) = (restore(SESSION)?, restore(name)?);
        let shown = session.run().id();
        for run in other.runs() {
            if !session.runs().iter().any(|known| known.is_same_choice(run)) {
                session.add(run.clone());
            }
        }
        session.show(shown);
        // Merge only if half of the limit remains for what the user does next.
        (session.work() < KEPT_EVENTS / 2).then(|| session.save())
    };
    for name in sessions_of_other_tabs() {
        if merged(&name).is_some_and(|text| text.len() <= KEPT && write(SESSION, &text)) {
            delete(&name);
        }
    }
}

/// Loads the saved session, if there is one. An unreadable session is moved to a `QUARANTINE` key, and the error says
/// what is wrong with it and where it is now.
pub fn load_session() -> Option<Result<Session, String>> {
    merge_other_tabs();
    let text = read(SESSION)?;
    let restored = Session::restore(&text);
    if restored.is_ok() {
        LAST.set(Some(text.clone()));
    }
    Some(restored.map_err(|error| match quarantine(&text) {
        true => t!("The saved session cannot be read: {error}. It was moved to Recovered sessions."),
        false => t!("The saved session cannot be read: {error}. There is no room for a backup, so your new changes will not be saved."),
    }))
}

/// Loads the saved session for a page whose URL names something else to show. A session that is unreadable, or uses
/// half of the limit or more, is not loaded, and the page's first save moves it to another key.
pub fn load_in_background() -> Option<Session> {
    merge_other_tabs();
    let text = read(SESSION)?;
    let session = Session::restore(&text).ok()?;
    (session.work() < KEPT_EVENTS / 2).then(|| {
        LAST.set(Some(text));
        session
    })
}

/// Returns the first key with this prefix under which a session can be stored without replacing another.
fn free_name(prefix: &str, text: &str) -> String {
    let numbered = (2..).map(|number| format!("{prefix}-{number}"));
    let mut names = std::iter::once(prefix.to_owned()).chain(numbered);
    // A key that already has the same text can be reused.
    let free = |name: &String| read(name).is_none_or(|before| before == text);
    names.find(free).unwrap_or_default()
}

/// Moves the saved session to a free quarantine key. Returns `false` if it does not fit.
fn quarantine(text: &str) -> bool {
    let name = free_name(QUARANTINE, text);
    let moved = move_session_to(&name, text);
    UNREADABLE.set(if moved { name } else { SESSION.to_owned() });
    moved
}

/// Moves the saved session to this key. If it does not fit, leaves it in place and returns `false`.
fn move_session_to(name: &str, text: &str) -> bool {
    // Delete the original first, because a large session does not fit in storage twice.
    delete(SESSION);
    let moved = write(name, text);
    if !moved {
        write(SESSION, text);
    }
    moved
}

/// Returns the text of the session that this page could not read.
pub fn unreadable_session() -> Option<String> {
    UNREADABLE.with_borrow(|name| read(name))
}

/// Returns the text of the other tab's session that this page last replaced.
pub fn session_of_other_page() -> Option<String> {
    DISPLACED.with_borrow(|name| read(name))
}

/// Returns the keys of the sessions that one tab saved and another replaced.
fn sessions_of_other_tabs() -> Vec<String> {
    let mut names = recovered_sessions();
    names.retain(|name| name.starts_with(OTHER));
    names
}

/// Returns the keys of all recovered sessions, whether unreadable or replaced.
pub fn recovered_sessions() -> Vec<String> {
    let mut names = storage().map_or_default(|it| keys(&it));
    names.retain(|name| name.starts_with(QUARANTINE) || name.starts_with(OTHER));
    names
}

/// The result of saving a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// The session has not changed since it was last saved or loaded.
    Unchanged,
    /// The session was saved.
    Yes,
    /// The session was saved, and another tab's was moved aside.
    OverAnother,
    /// The session was not saved, because storage is blocked or full.
    No,
}

/// Saves a session.
pub fn save_session(text: String) -> Saved {
    // An unchanged session must not replace what another tab has saved.
    if is_last(&text) {
        return Saved::Unchanged;
    }
    // An unreadable session that could not be quarantined must not be overwritten.
    let stuck = UNREADABLE.with_borrow(|name| name == SESSION);
    if stuck || text.len() > KEPT {
        return Saved::No;
    }
    // A stored session that this page has neither saved nor loaded is another tab's, so move it aside first.
    let other = read(SESSION).filter(|now| !is_last(now));
    if let Some(other) = &other {
        DISPLACED.set(free_name(OTHER, other));
        if !DISPLACED.with_borrow(|name| move_session_to(name, other)) {
            return Saved::No;
        }
    }
    if !write(SESSION, &text) {
        return Saved::No;
    }
    // Another tab may have moved this page's previous session aside. The new session supersedes that copy, so delete
    // it.
    for name in sessions_of_other_tabs() {
        if read(&name).is_some_and(|aside| is_last(&aside)) {
            delete(&name);
        }
    }
    LAST.set(Some(text));
    match other {
        Some(_) => Saved::OverAnother,
        None => Saved::Yes,
    }
}

/// Returns a hash of the session that this page last saved or loaded, so that it can be recognized after a reload.
pub fn last_fingerprint() -> String {
    LAST.with_borrow(|last| fingerprint(last.as_deref()))
}

/// Treats the saved session as this tab's own if it has this fingerprint.
pub fn recognize_session(own: &str) {
    let saved = read(SESSION);
    if fingerprint(saved.as_deref()) == own {
        LAST.set(saved);
    }
}

fn fingerprint(text: Option<&str>) -> String {
    use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
    BuildHasherDefault::<DefaultHasher>::default()
        .hash_one(text)
        .to_string()
}

/// Returns whether this is the text that this page last saved or loaded.
fn is_last(text: &str) -> bool {
    LAST.with_borrow(|last| last.as_deref() == Some(text))
}
