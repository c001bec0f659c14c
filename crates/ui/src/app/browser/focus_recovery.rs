//! Restores the focus for keyboard users when the focused element is moved or removed.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::dom::{has_focus, is_document_focused, on_window};
use super::focus::rendered;

/// The selector of focusable elements.
const FOCUSABLE: &str =
    "a[href], :is(button, input, select, textarea):enabled, summary, [tabindex='0']";

/// The selector of a screen's Play button.
const PLAY: &str = ":scope > main :is(.scrubber, .controls) > .primary";

/// The last focused element and its ancestors, from the inside out, each with its next sibling.
#[derive(Default)]
struct Trail {
    levels: RefCell<Vec<(Element, Option<Element>)>>,
    /// Whether the last input was a key. Only then is the focus restored, because a click on the background removes it
    /// on purpose.
    by_keys: Cell<bool>,
}

impl Trail {
    /// Records the trail of the element that has just got the focus.
    fn follow(&self, focused: Option<Element>) {
        let levels = std::iter::successors(focused, |level| level.parent_element());
        let levels = levels.map(|level| {
            let next = level.next_element_sibling();
            (level, next)
        });
        self.levels.replace(levels.collect());
    }

    /// Returns the focus to the element that had it. If that element is gone, focuses the nearest one that still
    /// exists.
    fn restore_focus(&self) {
        // Do not take the focus back from the browser, or from a page that embeds this one.
        if !self.by_keys.get() || !is_document_focused() || has_focus() {
            return;
        }
        // Take the trail out of its cell, because focusing triggers the listener that writes a new one.
        let levels = self.levels.take();
        let places = levels
            .iter()
            .flat_map(|(own, next)| [Some(own), next.as_ref()]);
        for place in places.flatten().filter(|place| place.is_connected()) {
            // Prefer the Play button. If the whole screen was replaced, its first focusable element would be a link
            // that leads away from it.
            let inside = |selector| place.query_selector(selector).ok()?;
            let found = match place.matches(FOCUSABLE) {
                Ok(true) => Some(place.clone()),
                _ => inside(PLAY).or_else(|| inside(FOCUSABLE)),
            };
            // SVG elements have `focus` too, so the cast is safe.
            let focused = found.map(|found| found.unchecked_ref::<HtmlElement>().focus());
            // A hidden element does not take the focus, so keep looking.
            if focused.is_some() && has_focus() {
                return;
            }
        }
    }
}

/// Restores the focus after each rendering, if the user is using the keyboard and the focus was lost.
#[hook]
pub fn use_focus_recovery() {
    let trail = use_memo((), |()| Trail::default());
    {
        let trail = trail.clone();
        use_effect_with((), move |()| {
            for (event, by_keys) in [("keydown", true), ("pointerdown", false)] {
                let trail = trail.clone();
                on_window(event, move |_| trail.by_keys.set(by_keys));
            }
            on_window("focusin", move |event| {
                trail.follow(event.target().and_then(|target| target.dyn_into().ok()));
            });
        });
    }
    use_effect(move || {
        rendered();
        trail.restore_focus();
    });
}
