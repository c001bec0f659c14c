//! The browser's local storage.

use web_sys::Storage;

use super::dom::is_framed;

/// The storage, if the browser has one and lets the page use it. In a frame the page is a part of
/// somebody else's: what the reader has saved is not shown there, and nothing is saved.
pub fn storage() -> Option<Storage> {
    if is_framed() {
        return None;
    }
    // Where the reader has forbidden storage, a browser throws as soon as it is asked for.
    web_sys::window()?.local_storage().ok().flatten()
}

/// The storage that lasts as long as the tab.
pub fn tab_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// Its key for the id of the program that was open last.
pub const LAST_PROGRAM: &str = "paxos-last-program";

/// What is saved under this name.
pub fn read(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Saves a text under a name; `false` if the browser does not.
pub fn write(name: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(name, text).is_ok())
}

/// Deletes what is under this name.
#[cfg(not(feature = "programs"))]
pub fn delete(name: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(name);
    }
}

/// The keys of a storage, sorted.
pub fn keys(storage: &Storage) -> Vec<String> {
    let count = storage.length().unwrap_or_default();
    let mut keys = Vec::from_iter((0..count).filter_map(|index| storage.key(index).ok()?));
    keys.sort_unstable();
    keys
}
