//! Saves the user's JavaScript programs in the browser's storage, and reads them back. A page in another site's frame
//! saves them only for its tab.
//!
//! A *document* is a program with its runs.

use std::cell::RefCell;
use std::collections::BTreeMap;

use web_sys::Storage;

use crate::app::browser::storage::{delete, keys, storage as local_storage, tab_storage};
use crate::app::state::program::{Catalog, Document};
use crate::base::shorten;

/// The prefix of a document's storage key, before its id.
const PREFIX: &str = "paxos-code:";
/// The session storage key of the documents in `PENDING`.
const UNSAVED: &str = "paxos-code-unsaved";
/// The storage key of the passed exercises' ids, which are separated by spaces.
const PASSED: &str = "paxos-code-passed";

thread_local! {
    /// The documents that the browser has refused to save, by id. They last as long as the tab, and every save tries
    /// them again.
    static PENDING: RefCell<BTreeMap<String, String>> = {
        let json = tab_storage().and_then(|it| it.get_item(UNSAVED).ok()?).unwrap_or_default();
        RefCell::new(serde_json::from_str::<Vec<_>>(&json).into_iter().flatten().collect())
    };
}

fn storage() -> Option<Storage> {
    match crate::app::browser::dom::is_framed() {
        true => tab_storage(),
        false => local_storage(),
    }
}

/// Returns the JSON of a saved document.
pub fn read(id: &str) -> Option<String> {
    let pending = PENDING.with_borrow(|it| it.get(id).cloned());
    pending.or_else(|| storage()?.get_item(&format!("{PREFIX}{id}")).ok()?)
}

/// Returns a saved document.
pub fn saved(id: &str) -> Option<Document> {
    Document::parse(id, &read(id)?)
}

/// Returns the document with this id, from the catalog of examples or from storage. An example always opens unedited.
pub fn find(catalog: &Catalog, id: &str, is_embedded: bool) -> Option<Document> {
    catalog.open(id, saved, is_embedded)
}

/// Returns the user's own programs, oldest first.
pub fn own() -> Vec<Document> {
    let keys = storage().map_or_default(|it| keys(&it));
    let id = |key: &String| Some(key.strip_prefix(PREFIX)?.to_owned());
    let mut ids = Vec::from_iter(keys.iter().filter_map(id));
    PENDING.with_borrow(|it| ids.extend(it.keys().cloned()));
    ids.sort_unstable();
    ids.dedup();
    ids.iter()
        .filter(|it| it.starts_with("my-"))
        .filter_map(|id| saved(id))
        .collect()
}

/// Returns the documents whose latest changes will be lost with the tab.
pub fn unsaved() -> Vec<Document> {
    PENDING.with_borrow(|all| {
        all.iter()
            .filter_map(|(id, json)| Document::parse(id, json))
            .collect()
    })
}

/// Returns an unused id, and this title with a number added if another program has it.
pub fn new_name(title: &str) -> (String, String) {
    let (own, title) = (own(), shorten(title, 110));
    let mut titles = [title.clone()]
        .into_iter()
        .chain((2..).map(|it| format!("{title} {it}")));
    // The id is the current time in base 36, counted up until it is unused.
    let id = |time: u64| {
        js_sys::Number::from(time as f64)
            .to_string_with_radix(36)
            .map(|it| format!("my-{it}"))
    };
    let mut ids = (js_sys::Date::now() as u64..).flat_map(id);
    let title = titles.find(|title| own.iter().all(|it| it.title != *title));
    let id = ids.find(|id| read(id).is_none());
    (id.unwrap_or_default(), title.unwrap_or_default())
}

/// Saves a document's JSON. If the browser refuses, [`unsaved`] lists it.
pub fn save(id: &str, json: String) {
    PENDING.with_borrow_mut(|it| it.insert(id.into(), json));
    save_pending();
}

/// Deletes a document.
pub fn remove(id: &str) {
    PENDING.with_borrow_mut(|it| it.remove(id));
    delete(&format!("{PREFIX}{id}"));
    save_pending();
}

/// Tries to store each pending document, and keeps those that are refused in the tab's storage.
fn save_pending() {
    let (storage, tab) = (storage(), tab_storage());
    PENDING.with_borrow_mut(|all| {
        if let Some(storage) = storage {
            all.retain(|id, json| storage.set_item(&format!("{PREFIX}{id}"), json).is_err());
        }
        // Remove the old list first, so that it cannot return after a reload if the new one is empty or is refused too.
        tab.as_ref().map(|it| it.remove_item(UNSAVED));
        let json = serde_json::json!(Vec::from_iter(all.iter())).to_string();
        tab.filter(|_| !all.is_empty())
            .map(|it| it.set_item(UNSAVED, &json));
    });
}

fn passed() -> String {
    storage()
        .and_then(|it| it.get_item(PASSED).ok()?)
        .unwrap_or_default()
}

/// Returns whether the user has passed an exercise.
pub fn has_passed(id: &str) -> bool {
    passed().split(' ').any(|it| it == id)
}

/// Records that the user has passed an exercise.
pub fn mark_passed(id: &str) {
    let storage = storage().filter(|_| !has_passed(id));
    storage.map(|it| it.set_item(PASSED, format!("{} {id}", passed()).trim_start()));
}
