//! Integrates with the browser's Back and Forward buttons: each screen, and each scenario that is opened, is an entry
//! in its history.

use wasm_bindgen::JsValue;
use web_sys::History;
use yew::prelude::*;

use crate::app::browser::dom::{get, on_window};
use crate::history::RunId;

use crate::app::state::{Action, HistoryEntry, Page, Screen, ScreenAction};

impl HistoryEntry {
    fn of(page: &Page) -> Self {
        let run = &*page.run();
        Self {
            screen: page.screen,
            run: run.id(),
            scenario: run.scenario().id.clone(),
            challenge: page.challenge_id().into(),
        }
    }

    /// Encodes the entry as the state of a history entry. The scenario's id comes last, so it may contain spaces.
    fn write(&self) -> JsValue {
        let screen = self.screen.name();
        let (RunId(run), challenge, scenario) = (self.run, &self.challenge, &self.scenario);
        format!("{screen} {run} {challenge} {scenario}").into()
    }

    /// Parses the state of a history entry. Returns `None` if another page wrote it.
    fn read(state: &JsValue) -> Option<Self> {
        let text = state.as_string()?;
        let mut parts = text.splitn(4, ' ');
        Some(Self {
            screen: Screen::named(parts.next()?)?,
            run: RunId(parts.next()?.parse().ok()?),
            challenge: parts.next()?.to_owned(),
            scenario: parts.next()?.to_owned(),
        })
    }
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// Returns the state of the current history entry, which exists after a reload.
pub fn current_entry() -> Option<HistoryEntry> {
    HistoryEntry::read(&history()?.state().ok()?)
}

/// Returns a corrected URL if the current one names a challenge, in its `goal` parameter, that is no longer active.
/// Otherwise a user who copies the URL would pass on the wrong challenge.
fn corrected_url(entry: &HistoryEntry) -> Option<String> {
    let location = web_sys::window()?.location();
    let search = location.search().ok()?;
    let (_, named) = search.split_once("goal=")?;
    let named = named.split('&').next();
    let other = named != Some(&entry.challenge);
    other.then(|| match entry.challenge.as_str() {
        "" => location.pathname().unwrap_or_default(),
        challenge => format!("?goal={challenge}"),
    })
}

/// Tracks the current entry of the browser's history.
#[derive(Default)]
struct HistoryTracker {
    entry: Option<HistoryEntry>,
    /// Whether the user has just reached this entry with Back or Forward, in which case no new entry is pushed.
    arrived: bool,
}

impl HistoryTracker {
    /// Writes the page's current screen and run to the history. A change of screen or scenario pushes a new entry, but
    /// another run of the same scenario replaces the current entry.
    fn note(&mut self, entry: &HistoryEntry) {
        let before = self.entry.replace(entry.clone());
        let arrived = std::mem::take(&mut self.arrived);
        // Skip needless writes, because browsers limit their rate.
        if before.as_ref() == Some(entry) {
            return;
        }
        let Some(history) = history() else { return };
        // The first call only fills in the entry that the browser has already made.
        let is_new = before.as_ref().is_some_and(|before| {
            before.screen != entry.screen || before.scenario != entry.scenario
        });
        let url = corrected_url(entry);
        let url = url.as_deref();
        // Ignore a refusal: Back then simply leaves the page.
        let _ = if is_new && !arrived {
            history.push_state_with_url(&entry.write(), "", url)
        } else {
            history.replace_state_with_url(&entry.write(), "", url)
        };
    }
}

/// Keeps the browser's history and the page in sync, if `on`.
#[hook]
pub fn use_browser_history(page: &UseReducerHandle<Page>, on: bool) {
    let noted = use_mut_ref(HistoryTracker::default);
    let tracker = noted.clone();
    let shown = (HistoryEntry::of(page), page.revision);
    use_effect_with(shown, move |(entry, _)| {
        if on {
            tracker.borrow_mut().note(entry);
        }
    });
    let dispatch = page.dispatcher();
    use_effect_with((), move |()| {
        on_window("popstate", move |event| {
            if on && let Some(entry) = HistoryEntry::read(&get(event, "state")) {
                noted.borrow_mut().entry = Some(entry.clone());
                noted.borrow_mut().arrived = true;
                dispatch.dispatch(Action::Screen(ScreenAction::Return(entry)));
            }
        });
    });
}
