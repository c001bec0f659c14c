//! Handles the keyboard and presentation remotes in presentation mode.

use std::cell::Cell;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::app::session::shortcuts::are_on;
use crate::app::state::Page;

use super::screen::enter_full_screen;

/// Captures keys in presentation mode before any other listener, so that they control the lesson whatever has the
/// focus.
#[hook]
pub fn use_presentation_keys(page: &UseReducerHandle<Page>) {
    let dispatch = page.dispatcher();
    let latest = use_mut_ref(|| Page::clone(page));
    latest.replace(Page::clone(page));
    use_effect_with((), move |()| {
        // Request full screen only once, so that a user who has left it is not put back.
        let filled = Cell::new(false);
        let handler = move |event: &KeyboardEvent| {
            let page = latest.borrow();
            let other = event.ctrl_key() || event.meta_key() || event.alt_key();
            if !page.teaching.presents || page.embed.is_some() || other {
                return;
            }
            let key = event.key();
            let target = event.target_dyn_into::<Element>();
            let on_button = target.is_some_and(|it| it.matches("button").unwrap_or_default());
            // Leave function keys to the browser, except F5, which presentation remotes send without meaning a reload.
            if key.len() > 1 && key.starts_with('F') && key != "F5" {
                return;
            }
            // Leave these keys to the browser, because they move the focus or press the focused button.
            if key == "Tab" || key == "Shift" || on_button && matches!(&*key, " " | "Enter") {
                return;
            }
            event.prevent_default();
            event.stop_propagation();
            // Ignore auto-repeat, and character keys if the user has turned single-key shortcuts off.
            let letter = key.chars().count() == 1 && key != " ";
            if event.repeat() || letter && !are_on() {
                return;
            }
            if !filled.replace(true) {
                enter_full_screen();
            }
            if let Some(action) = page.presentation_key(&key) {
                dispatch.dispatch(action);
            }
        };
        let options = EventListenerOptions {
            phase: gloo_events::EventListenerPhase::Capture,
            passive: false,
        };
        let onkey = move |event: &Event| handler(event.unchecked_ref());
        let listener = web_sys::window()
            .map(|window| EventListener::new_with_options(&window, "keydown", options, onkey));
        move || drop(listener)
    });
}
