//! When the session is saved: a second after a change, and when the page is hidden or left.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::save_session::{save_session, watch_other_tabs};
use super::tab_session;
use crate::app::browser::dom::{fragment, is_framed, on_window, root};
use crate::app::state::Page;
use crate::view::address::Wanted;

/// From a change until it is saved, in milliseconds.
const DELAY: u32 = 1_000;

/// Whether the page is covered, since the core has failed (`www/rescue.js`): its state may be what
/// makes it fail.
fn has_failed() -> bool {
    root().is_some_and(|root| root.has_attribute("data-failed"))
}

/// Saves the session from now on. If the URL names what to show, it is saved only for a reload of this tab
/// until the user changes something.
#[hook]
pub fn use_autosave(page: &UseReducerHandle<Page>, wanted: &Rc<Wanted>) {
    let (on, wanted) = (wanted.keeps, wanted.clone());
    let latest = use_mut_ref(|| Page::clone(page));
    // What is saved is the page as it is then, and not as it was when the timer began.
    latest.replace(Page::clone(page));
    let waiting: Rc<RefCell<Option<Timeout>>> = use_mut_ref(|| None);
    let dispatch = page.dispatcher();
    let watcher = page.embed.is_none().then(|| dispatch.clone());
    let save: Rc<dyn Fn()> = {
        let (latest, waiting) = (latest.clone(), waiting.clone());
        Rc::new(move || {
            tab_session::save_drafts(&latest.borrow());
            // Where no timer waits, nothing has changed since it was saved last.
            let has_changed = waiting.borrow_mut().take().is_some();
            if has_failed() {
                return;
            }
            let (page, has_link) = (latest.borrow().clone(), fragment().is_some());
            if has_changed {
                save_session(&page, &dispatch);
            }
            if !on || has_link {
                tab_session::save(&page, &wanted.scenario.id, has_link);
            }
        })
    };
    {
        let save = save.clone();
        let waiting = waiting.clone();
        let saves = on || page.history.has_work && page.embed.is_none() && !is_framed();
        use_effect_with(page.edits, move |_| {
            // The page as it opens is not worth saving.
            if saves && latest.borrow().edits > 0 && waiting.borrow().is_none() {
                let later = Timeout::new(DELAY, move || save());
                waiting.replace(Some(later));
            }
        });
    }
    use_effect_with((), move |()| {
        if let Some(watcher) = watcher {
            watch_other_tabs(watcher);
        }
        if let Some(root) = root() {
            let _ = root.set_attribute("data-keeps", if on { "true" } else { "false" });
        }
        // That of the document reaches the window.
        // A phone may end a page that is hidden without another event, so this is the last chance.
        for name in ["pagehide", "visibilitychange"] {
            let save = save.clone();
            on_window(name, move |_| save());
        }
    });
}
