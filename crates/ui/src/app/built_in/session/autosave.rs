//! Saves the session, which is all of the user's runs, a second after a change, and when the page is hidden or left.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::save_session::{save_session, watch_other_tabs};
use super::{drafts, tab_session};
use crate::app::browser::dom::{fragment, is_framed, on_window, root, set_on_root};
use crate::app::state::Page;
use crate::view::address::Wanted;

/// The delay between a change and saving it, in milliseconds.
const DELAY: u32 = 1_000;

/// Returns whether `www/rescue.js` has reported a crash. The state is not saved then, because it may be the cause.
fn has_failed() -> bool {
    root().is_some_and(|root| root.has_attribute("data-failed"))
}

/// Saves the session whenever it changes. If the URL names what to show, the session is at first saved only for a
/// reload of this tab, and goes to local storage once the user changes something.
#[hook]
pub fn use_autosave(page: &UseReducerHandle<Page>, wanted: &Rc<Wanted>) {
    // `keeps` is set if the URL names nothing to open, so that the page shows the saved session.
    let (on, wanted) = (wanted.keeps, wanted.clone());
    let latest = use_mut_ref(|| Page::clone(page));
    // Save the page as it is when the timer fires, not as it was when the timer started.
    latest.replace(Page::clone(page));
    let waiting: Rc<RefCell<Option<Timeout>>> = use_mut_ref(|| None);
    let dispatch = page.dispatcher();
    let watcher = page.embed.is_none().then(|| dispatch.clone());
    let save: Rc<dyn Fn()> = {
        let (latest, waiting) = (latest.clone(), waiting.clone());
        Rc::new(move || {
            tab_session::save_checked_run(&latest.borrow());
            // A pending timer means that there are unsaved changes.
            let has_changed = waiting.borrow_mut().take().is_some();
            if has_failed() {
                return;
            }
            let (page, has_link) = (latest.borrow().clone(), fragment().is_some());
            if has_changed {
                save_session(&page, &dispatch);
            }
            drafts::save(&page, has_changed || on && !has_link);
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
            // The unchanged initial page is not worth saving.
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
        set_on_root("data-keeps", Some(&on.to_string()));
        // The document's `visibilitychange` bubbles to the window. A phone may kill a hidden page without another
        // event, so this is the last chance to save.
        for name in ["pagehide", "visibilitychange"] {
            let save = save.clone();
            on_window(name, move |_| save());
        }
    });
}
