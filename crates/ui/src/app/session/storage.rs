//! What the browser keeps for the page: the session, so that it survives a reload, and a few choices.
//!
//! A session that cannot be read is put in quarantine under another name, not lost, and so is what
//! another page has saved meanwhile.

use std::cell::RefCell;

use crate::history::Session;
use crate::scenario::limits::{KEPT, KEPT_EVENTS};

use crate::app::browser::storage::{delete, keys, read, storage, write};

/// Where the session is.
pub const SESSION: &str = "paxos-session";
/// Where one is that could not be read; where the next ones are, with a number behind.
const QUARANTINE: &str = "paxos-session-broken";
/// Where one is that another page had saved in its place; where the next ones are, with a number behind.
const OTHER: &str = "paxos-session-other";

thread_local! {
    /// The session as this page has saved, or loaded, it last.
    static LAST: RefCell<Option<String>> = const { RefCell::new(None) };
    /// Where the session is that this page could not read.
    static UNREADABLE: RefCell<String> = const { RefCell::new(String::new()) };
    /// Where this page last moved another page's session.
    static DISPLACED: RefCell<String> = const { RefCell::new(String::new()) };
}

/// Adds the runs of the sessions that tabs have replaced to the saved one. A session that cannot be read, or does not
/// fit, stays where it is.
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
        (session.work() < KEPT_EVENTS / 2).then(|| session.save())
    };
    for name in sessions_of_other_tabs() {
        if merged(&name).is_some_and(|text| text.len() <= KEPT && write(SESSION, &text)) {
            delete(&name);
        }
    }
}

/// Loads the saved session, if there is one. If it cannot be read it is put in quarantine, and the
/// error is two sentences: what is wrong with it, and where it is now.
pub fn load_session() -> Option<Result<Session, String>> {
    merge_other_tabs();
    let text = read(SESSION)?;
    let restored = Session::restore(&text);
    if restored.is_ok() {
        LAST.set(Some(text.clone()));
    }
    Some(restored.map_err(|error| {
        let now = match quarantine(&text) {
            true => "It was moved to Recovered sessions",
            false => "There is no room for a backup, so your new changes will not be saved",
        };
        format!("The saved session cannot be read: {error}. {now}.")
    }))
}

/// Loads the saved session for a page that shows something else. One that is unreadable, or would leave that page too
/// little room, stays where it is until the page saves and so puts it aside.
pub fn load_in_background() -> Option<Session> {
    merge_other_tabs();
    let text = read(SESSION)?;
    let session = Session::restore(&text).ok()?;
    (session.work() < KEPT_EVENTS / 2).then(|| {
        LAST.set(Some(text));
        session
    })
}

/// The first name with this prefix under which a session can be stored without replacing another.
fn free_name(prefix: &str, text: &str) -> String {
    let numbered = (2..).map(|number| format!("{prefix}-{number}"));
    let mut names = std::iter::once(prefix.to_owned()).chain(numbered);
    // The same text may lie there already, and needs no second place.
    let free = |name: &String| read(name).is_none_or(|before| before == text);
    names.find(free).unwrap_or_default()
}

/// Moves the saved session to where none was put before; `false` if it does not fit.
fn quarantine(text: &str) -> bool {
    let name = free_name(QUARANTINE, text);
    let moved = move_session_to(&name, text);
    UNREADABLE.set(if moved { name } else { SESSION.to_owned() });
    moved
}

/// Moves the saved session to this name; it stays where it is, and this is `false`, if it does not fit.
fn move_session_to(name: &str, text: &str) -> bool {
    // A large one does not fit twice.
    delete(SESSION);
    let moved = write(name, text);
    if !moved {
        write(SESSION, text);
    }
    moved
}

/// The session that this page could not read, as text.
pub fn unreadable_session() -> Option<String> {
    UNREADABLE.with_borrow(|name| read(name))
}

/// The session that another page had saved where this one has saved its own since, as text.
pub fn session_of_other_page() -> Option<String> {
    DISPLACED.with_borrow(|name| read(name))
}

/// The names of the sessions that other tabs had saved before one tab replaced them.
fn sessions_of_other_tabs() -> Vec<String> {
    let mut names = sessions_put_aside();
    names.retain(|name| name.starts_with(OTHER));
    names
}

/// The names of all sessions that gave way to others, whenever that was.
pub fn sessions_put_aside() -> Vec<String> {
    let mut names = storage().map_or_else(Vec::new, |it| keys(&it));
    names.retain(|name| name.starts_with(QUARANTINE) || name.starts_with(OTHER));
    names
}

/// How saving a session went.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// It is as it was saved, or loaded, last.
    Unchanged,
    /// It is saved.
    Yes,
    /// It is saved where another page had saved its own, which was put aside.
    OverAnother,
    /// The browser, or the room that there is, does not allow it.
    No,
}

/// Saves a session.
pub fn save_session(text: String) -> Saved {
    // A page that was only told something leaves what another one has saved.
    if is_last(&text) {
        return Saved::Unchanged;
    }
    // What could not be read and has found no other place stays where the session would go.
    let stuck = UNREADABLE.with_borrow(|name| name == SESSION);
    if stuck || text.len() > KEPT {
        return Saved::No;
    }
    // What this page has neither saved nor loaded is another page's.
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
    // Another tab may have put this page's previous session aside, which the new one supersedes.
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

/// Identifies the session that this page saved or loaded last, so that it can be recognized after a reload.
pub fn last_fingerprint() -> String {
    LAST.with_borrow(|last| fingerprint(last.as_deref()))
}

/// Takes the saved session for this page's own if it has this fingerprint, and so not for another tab's.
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

/// Whether this page has saved or loaded nothing else since.
fn is_last(text: &str) -> bool {
    LAST.with_borrow(|last| last.as_deref() == Some(text))
}
