//! Decides when the open document is saved, and what happens if another tab saves it too. A *document* is a user's
//! JavaScript program with its runs.
//!
//! Code is saved at once, and the runs are saved a second after they change. An example or a shared program
//! (`Kind::Shared`) is only stored in the tab's history until the user edits its code or writes a caption, and then
//! becomes the user's own program. A tab that the user has not touched saves nothing.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::library::download;
use super::navigation::{remember, set_url};
use super::storage;
use crate::app::browser::dom::{self, is_framed, is_hidden, on_window};
use crate::app::state::program::{CodeAction, Document, Kind, Request, fingerprint};
use crate::app::state::{Action, Dispatch, NoticeAction, Page};

/// The delay between a change of a run and saving it, in milliseconds.
const DELAY: u32 = 1_000;

/// The state of saving the open document.
#[derive(Default)]
struct Saver {
    /// The page as of the last rendering.
    page: Option<Page>,
    /// The page's count of user actions when the document was opened. Any other count means that the user has acted
    /// since.
    earlier_actions: u32,
    /// The saved document's JSON, as this tab has last read or written it.
    known: Option<String>,
    /// The id and title under which the document was just saved, which the page may not have yet.
    new_id: Option<(String, String)>,
    /// The timer that saves the runs, while they have unsaved changes.
    timer: Option<Timeout>,
}

/// In an embedded page, returns the id under which to save a reader's edits of the author's program. The id is derived
/// from that program, because the frame's URL cannot be changed to name the copy.
fn copy_id(page: &Page) -> Option<String> {
    let origin = &page.editor.origin;
    let is_authors = is_framed() && page.editor.opened == 1 && origin.kind == Kind::Shared;
    is_authors.then(|| format!("my-{:x}", fingerprint(&origin.to_json())))
}

impl Saver {
    /// Restores a reader's edits after an embedded page is reloaded, as one edit that can be undone.
    fn restore(&mut self) -> Vec<Action> {
        let id = self.page.as_ref().and_then(copy_id);
        let copy = id.and_then(|id| storage::saved(&id));
        let replace = copy.map(|it| CodeAction::Request(Request::Replace(it.source)));
        Vec::from_iter(replace.map(Action::Code))
    }

    /// Saves the document, and returns the actions that follow from that.
    fn save(&mut self) -> Vec<Action> {
        self.timer = None;
        let Some(page) = &self.page else {
            return Vec::new();
        };
        let (mut document, editor, mut actions) = (page.document(), &page.editor, Vec::new());
        if let Some((id, title)) = self.new_id.clone().filter(|it| it.0 != document.id) {
            (document.id, document.title, document.kind) = (id, title, Kind::Own);
        }
        if document.kind == Kind::Shared && !editor.is_written {
            remember(&document);
            return actions;
        }
        let source = |json: Option<&String>| Some(Document::parse("", json?)?.source);
        let stored =
            source(storage::read(&document.id).as_ref()).filter(|_| document.kind != Kind::Shared);
        // Whether another tab has saved different code since this one last read or wrote it.
        let is_contested = stored
            .is_some_and(|it| it != document.source && Some(it) != source(self.known.as_ref()));
        if is_contested && !editor.is_written {
            return actions;
        }
        // Save under a new id, so that neither the original nor the other tab's version is overwritten.
        if document.kind == Kind::Shared || is_contested {
            // Edits that `restore` has brought back are saved to the same copy again.
            let copy = copy_id(page).filter(|_| !is_contested);
            let earlier = copy.as_deref().and_then(storage::saved);
            let (id, title) = storage::new_name(&editor.catalog.title_of_copy(&document));
            let (id, title) = match earlier {
                Some(it) if [&document.source, &editor.origin.source].contains(&&it.source) => {
                    (it.id, it.title)
                }
                Some(_) => (id, title),
                None => (copy.unwrap_or(id), title),
            };
            if is_contested {
                let why = format!(
                    "Another tab has changed this program, so your version is saved as “{title}”."
                );
                actions.push(Action::Notice(NoticeAction::Warn(why)));
            }
            set_url(&id, false);
            self.new_id = Some((id.clone(), title.clone()));
            actions.push(Action::Code(CodeAction::Name(id.clone(), title.clone())));
            (document.id, document.title, document.kind) = (id, title, Kind::Own);
        }
        let json = self.known.insert(document.to_json());
        storage::save(&document.id, json.clone());
        actions
    }

    /// Saves changed runs, unless the program has been deleted meanwhile.
    fn save_runs(&mut self) -> Vec<Action> {
        let document = self.page.as_ref().map(|it| &it.editor.document);
        let is_deleted =
            document.is_some_and(|it| it.kind == Kind::Own && storage::read(&it.id).is_none());
        match self.timer.take() {
            Some(_) if !is_deleted => self.save(),
            _ => Vec::new(),
        }
    }

    /// Saves the last changes of a document that has just been closed, unless it has been deleted, or another tab has
    /// saved it.
    fn save_left(&self, left: &Document) {
        let seen = self.page.as_ref().map(|it| &it.editor.document);
        let is_changed = seen.is_some_and(|it| {
            it.id == left.id && (self.timer.is_some() || it.source != left.source)
        });
        let stored = storage::read(&left.id);
        let may_save = stored == self.known && (stored.is_some() || left.kind == Kind::Exercise);
        if is_changed && may_save {
            storage::save(&left.id, left.to_json());
        }
    }

    /// Loads what another tab has saved. If this tab is hidden, saves its pending changes instead.
    fn refresh(&mut self) -> Vec<Action> {
        if is_hidden() {
            return self.save_runs();
        }
        // If both tabs have written at once, this tab's write may have been lost. While the user is typing here, save
        // again instead of loading, which makes a copy if the code differs.
        if self.page.as_ref().is_some_and(|it| it.editor.is_typing) {
            return self.save();
        }
        let document = self.page.as_ref().map(|it| &it.editor.document);
        let stored = document
            .filter(|it| it.kind != Kind::Shared && storage::read(&it.id) != self.known)
            .and_then(|it| storage::saved(&it.id));
        if stored.is_some() {
            self.timer = None;
        }
        Vec::from_iter(stored.map(|it| Action::Code(CodeAction::Open(it.into(), false))))
    }
}

/// Saves the document whenever it changes. Returns the alert about documents that the browser has refused to store.
#[hook]
pub fn use_saving(page: &Page, dispatch: &Dispatch) -> Html {
    let (saver, unsaved) = (use_mut_ref(Saver::default), use_state_eq(storage::unsaved));
    let run = {
        let (saver, dispatch, unsaved) = (saver.clone(), dispatch.clone(), unsaved.setter());
        Callback::from(move |work: fn(&mut Saver) -> Vec<Action>| {
            let actions = work(&mut saver.borrow_mut());
            actions.into_iter().for_each(|it| dispatch.dispatch(it));
            unsaved.set(storage::unsaved());
        })
    };
    let (listener, latest) = (run.clone(), page.clone());
    use_effect_with((), move |()| listen(&listener));
    use_effect(move || follow(&saver, latest, &run));

    let titles = Vec::from_iter(unsaved.iter().map(|it| format!("“{}”", it.title))).join(", ");
    html! {
        if !unsaved.is_empty() && page.embed.is_none() {
            <p>{ format!("Not saved: {titles}. This browser’s storage is full or blocked, so download your code before you close this tab.") }</p>
            <button type="button" onclick={|_| storage::unsaved().iter().for_each(download)}>{ "Download" }</button>
        }
    }
}

/// A callback that calls a method of the `Saver`, and dispatches the actions that it returns.
type SaverCall = Callback<fn(&mut Saver) -> Vec<Action>>;

/// Compares the latest page with the previous one, and saves what has changed.
fn follow(saver: &Rc<RefCell<Saver>>, page: Page, run: &SaverCall) {
    let before = saver.borrow().page.clone();
    let Some(before) = before.filter(|it| it.editor.opened == page.editor.opened) else {
        // Another document has been opened. The previous one may have unsaved changes, and the page no longer has its
        // URL or its runs, so save the copy in `left`.
        if let Some(left) = &page.editor.left {
            saver.borrow().save_left(left);
        }
        let (known, earlier_actions) = (storage::read(&page.editor.document.id), page.user_actions);
        // On a slow machine, the first edit can come before this function sees the new document. In that case save the
        // edit, instead of restoring earlier ones over it.
        let is_written = page.editor.is_written;
        saver.replace(Saver {
            page: Some(page),
            known,
            earlier_actions,
            ..Saver::default()
        });
        return run.emit(if is_written {
            Saver::save
        } else {
            Saver::restore
        });
    };
    let [old, new] = [&before, &page].map(|it| &it.editor.document);
    // Save at once if the code or its settings have changed.
    let is_urgent = (&old.source, &old.title, old.has_crash) != (&new.source, &new.title, new.has_crash)
        // Also save at once if an exercise's answer has a verdict, which decides where the next exercise starts.
        || new.kind == Kind::Exercise && (&old.passed, old.is_unchecked) != (&new.passed, new.is_unchecked);
    let is_first_note = page.editor.is_written && !before.editor.is_written;
    let is_touched = page.editor.is_written || page.user_actions != saver.borrow().earlier_actions;
    let is_changed = page.edits != before.edits || page.drafts() != before.drafts();
    let is_due = is_touched && (is_changed || old.passed != new.passed);
    saver.borrow_mut().page = Some(page);
    if is_urgent || is_first_note {
        run.emit(Saver::save);
    } else if is_due && saver.borrow().timer.is_none() {
        let run = run.clone();
        saver.borrow_mut().timer = Some(Timeout::new(DELAY, move || run.emit(Saver::save_runs)));
    }
}

/// Adds the window's listeners that load another tab's changes, save before the page goes away, and warn of unsaved
/// changes.
fn listen(run: &SaverCall) {
    // `storage` alone is not enough: a page in the back/forward cache gets no such events, and a phone may kill a
    // hidden page without warning.
    for name in ["storage", "pageshow", "visibilitychange"] {
        let run = run.clone();
        on_window(name, move |_| run.emit(Saver::refresh));
    }
    // Also save at `beforeunload`: at `pagehide`, it is too late to change the history entry that a reload will use.
    for name in ["beforeunload", "pagehide"] {
        let run = run.clone();
        on_window(name, move |_| run.emit(Saver::save_runs));
    }
    if let Some(window) = web_sys::window().filter(|_| !is_framed()) {
        let warn = |event: &Event| {
            if !storage::unsaved().is_empty() {
                event.prevent_default();
                // Older versions of Chrome ask the user to confirm leaving only if this is set.
                dom::set(event, "returnValue", "unsaved".into());
            }
        };
        dom::listen(&window, "beforeunload", warn).forget();
    }
}
