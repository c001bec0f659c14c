//! Moves the keyboard focus when an action removes the focused element or opens a new one.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, HtmlInputElement};

use super::dom::find;

/// Focuses the stage, which is the picture of the cluster, so that the focus is not lost with an element that is being
/// removed.
pub fn focus_stage() {
    if let Some(stage) = find::<Element>("svg.stage") {
        // On a phone the user has scrolled to the controls, so do not scroll away from them.
        let stay = FocusOptions::new();
        stay.set_prevent_scroll(true);
        // SVG elements have `focus` too, so the cast is safe.
        let _ = stage
            .unchecked_ref::<HtmlElement>()
            .focus_with_options(&stay);
    }
}

/// Focuses a lesson's Next button once it is rendered, or else the stage.
pub fn focus_next_button() {
    let focus = || match find::<HtmlElement>(".walk .next") {
        Some(next) => {
            // On a phone the button may be below the stage. Do not scroll to it, so that the stage stays in view.
            let stay = FocusOptions::new();
            stay.set_prevent_scroll(true);
            let _ = next.focus_with_options(&stay);
        }
        None => focus_stage(),
    };
    Timeout::new(0, focus).forget();
}

/// Focuses the first element that matches the selector after the next rendering, which may be what creates that
/// element.
pub fn focus_soon(selector: impl Into<String>) {
    let selector = selector.into();
    after_rendering(Box::new(move || {
        if let Some(found) = find::<Element>(&selector) {
            // SVG elements have `focus` too, so the cast is safe.
            let _ = found.unchecked_ref::<HtmlElement>().focus();
        }
    }));
}

thread_local! {
    /// The callback that moves the focus after the next rendering.
    static PENDING: Cell<Option<Box<dyn FnOnce()>>> = const { Cell::new(None) };
}

/// Queues a callback that moves the focus, to run once the result of the current action is on screen. A timer would not
/// do: it could fire earlier, because Yew yields in the middle of a slow rendering.
pub fn after_rendering(focus: Box<dyn FnOnce()>) {
    PENDING.set(Some(focus));
}

/// Runs the callback that `after_rendering` has queued, if any.
pub fn rendered() {
    if let Some(focus) = PENDING.take() {
        focus();
    }
}

/// Focuses the first button or field in the popover that is about to open for the selected process or message.
pub fn enter_card() {
    after_rendering(Box::new(|| {
        if start_typing(VALUE_FIELD).is_none()
            && let Some(button) = find::<HtmlElement>(".popover button")
        {
            let _ = button.focus();
        }
    }));
}

/// The value field of the selected process.
pub const VALUE_FIELD: &str = ".popover .propose input, .value-fields .selected input";

/// Focuses a text field and selects its text, so that typing replaces it. Returns `None` if there is no such field.
pub fn start_typing(selector: &str) -> Option<()> {
    let field = find::<HtmlInputElement>(selector)?;
    field.select();
    field.focus().ok()
}
