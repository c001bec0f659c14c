//! Where the focus goes when what had it goes away.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement};

use super::dom::find;

/// Puts the focus on the stage, where it must not fall out of the page with what had it.
pub fn focus_stage() {
    if let Some(stage) = find::<Element>("svg.stage") {
        // On a phone the reader has scrolled to what they do, and stays there.
        let stay = FocusOptions::new();
        stay.set_prevent_scroll(true);
        // Shapes of a drawing have this method, too.
        let _ = stage
            .unchecked_ref::<HtmlElement>()
            .focus_with_options(&stay);
    }
}

/// Puts the focus on what leads on in a story, once it is there.
pub fn focus_onward() {
    let focus = || match find::<HtmlElement>(".walk .next") {
        Some(next) => {
            // On a phone it may be below the stage, which is what the reader wants to see.
            let stay = FocusOptions::new();
            stay.set_prevent_scroll(true);
            let _ = next.focus_with_options(&stay);
        }
        None => focus_stage(),
    };
    Timeout::new(0, focus).forget();
}

/// Focuses the first element that matches the selector, once the next rendering has put it there.
pub fn focus_soon(selector: impl Into<String>) {
    let selector = selector.into();
    after_rendering(Box::new(move || {
        if let Some(found) = find::<HtmlElement>(&selector) {
            let _ = found.focus();
        }
    }));
}

thread_local! {
    static PENDING: Cell<Option<Box<dyn FnOnce()>>> = const { Cell::new(None) };
}

/// Moves the focus once the action that is being dispatched is on screen. A timer could fire earlier, because Yew
/// yields in the middle of a slow rendering.
pub fn after_rendering(focus: Box<dyn FnOnce()>) {
    PENDING.set(Some(focus));
}

/// Runs what was waiting for this rendering.
pub fn rendered() {
    if let Some(focus) = PENDING.take() {
        focus();
    }
}

/// Focuses the first action of the card that is opening.
pub fn enter_card() {
    focus_soon(".popover .actions :is(button, input)");
}
