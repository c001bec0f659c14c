//! The browser's local storage.

use web_sys::Storage;

use super::dom::is_framed;

/// Returns the local storage, if the browser allows it. A page inside a frame gets none, so an embed on another site
/// neither shows the user's saved data nor saves anything.
pub fn storage() -> Option<Storage> {
    if is_framed() {
        return None;
    }
    // If the user has blocked storage, merely accessing it throws. Treat that as having no storage.
    web_sys::window()?.local_storage().ok().flatten()
}

/// Returns the session storage, which lasts as long as the tab.
pub fn tab_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// The session storage key for the id of the user's JavaScript program that was open last.
pub const LAST_PROGRAM: &str = "paxos-last-program";

/// The session storage key under which the main page passes a file to the code editor: its name on the first line, and
/// then its text.
pub const HANDOVER: &str = "paxos-code-file";

/// Returns the text saved under this key.
pub fn read(name: &str) -> Option<String> {
    storage()?.get_item(name).ok().flatten()
}

/// Saves a text under a key. Returns `false` if the browser refuses.
pub fn write(name: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(name, text).is_ok())
}

/// Deletes the text saved under this key.
pub fn delete(name: &str) {
    if let Some(storage) = storage() {
        let _ = storage.remove_item(name);
    }
}

/// Returns the keys of a storage, sorted.
pub fn keys(storage: &Storage) -> Vec<String> {
    let sorted = js_sys::Object::keys(storage).sort();
    sorted.iter().filter_map(|key| key.as_string()).collect()
}
