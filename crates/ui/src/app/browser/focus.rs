//! Moves the keyboard focus when an action removes the focused element or opens a new one.

use std::cell::Cell;

use gloo_timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::{Element, FocusOptions, HtmlElement, HtmlInputElement, MouseEvent};

use super::dom::{find, root};

/// Focuses the first element that matches the selector. Returns `None` if there is none.
pub fn focus(selector: &str) -> Option<()> {
    // SVG elements have `focus` too, so the cast is safe.
    let found: HtmlElement = find::<Element>(selector)?.unchecked_into();
    found.focus().ok()
}

/// Like [`focus`], but does not scroll: on a phone, the element may be far from what the user is looking at.
fn focus_in_place(selector: &str) -> Option<()> {
    let stay = FocusOptions::new();
    stay.set_prevent_scroll(true);
    let found: HtmlElement = find::<Element>(selector)?.unchecked_into();
    found.focus_with_options(&stay).ok()
}

/// Focuses the stage, which is the picture of the cluster, so that the focus is not lost with an element that is being
/// removed.
pub fn focus_stage() {
    focus_in_place("svg.stage");
}

/// Focuses a lesson's Next button once it is rendered, or else the stage.
pub fn focus_next_button() {
    let focus = || focus_in_place(".walk .next").unwrap_or_else(focus_stage);
    Timeout::new(0, focus).forget();
}

/// Focuses the first element that matches the selector after the next rendering, which may be what creates that
/// element.
pub fn focus_soon(selector: impl Into<String>) {
    let selector = selector.into();
    after_rendering(Box::new(move || _ = focus(&selector)));
}

/// Focuses the next element that is added to those that match the selector, unless the focus has moved by then. A
/// program's process is drawn only once a worker has started it.
pub fn focus_new(selector: &'static str) {
    fn wait(selector: &'static str, count: usize, focused: Option<Element>) {
        after_rendering(Box::new(move || match all(selector).get(count) {
            _ if find(":focus") != focused => {}
            Some(new) => drop(new.focus()),
            None => wait(selector, count, focused),
        }));
    }
    wait(selector, all(selector).len(), find(":focus"));
}

/// Returns an adapter for `Callback::reform` that calls [`focus_soon`], for a button that is about to disappear.
pub fn focusing(selector: &'static str) -> impl Fn(MouseEvent) -> MouseEvent {
    move |event| {
        focus_soon(selector);
        event
    }
}

/// An adapter for `Callback::reform` that calls [`focus_stage`].
pub fn focusing_stage(event: MouseEvent) -> MouseEvent {
    focus_stage();
    event
}

fn all(selector: &str) -> Vec<HtmlElement> {
    let all = root().and_then(|root| root.query_selector_all(selector).ok());
    let nth = |index| Some(all.as_ref()?.item(index)?.unchecked_into());
    (0..).map_while(nth).collect()
}

/// Returns the index of the focused element among those that match the selector.
pub fn focused_among(selector: &str) -> Option<usize> {
    all(selector).iter().position(has_focus)
}

fn has_focus(element: &HtmlElement) -> bool {
    element.matches(":focus") == Ok(true)
}

/// Focuses the matching element with this index, or else the last one.
pub fn focus_nth(selector: &str, index: usize) {
    let all = all(selector);
    let _ = all.get(index).or(all.last()).map(HtmlElement::focus);
}

/// Focuses the next matching element, or the previous one.
pub fn focus_neighbor(selector: &str, is_forward: bool) {
    let all = all(selector);
    let next = |here| (here + if is_forward { 1 } else { all.len() - 1 }) % all.len();
    let index = all.iter().position(has_focus).map_or(0, next);
    let _ = all.get(index).map(HtmlElement::focus);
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
        start_typing(VALUE_FIELD).or_else(|| focus(".popover button"));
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
