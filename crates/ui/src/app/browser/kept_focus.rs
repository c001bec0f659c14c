//! Who works by keys keeps a place in the page when what had the focus moves or goes away.

use std::cell::{Cell, RefCell};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::dom::{has_focus, is_attended, on_window};
use super::focus::rendered;

/// What can have the focus.
const FOCUSABLE: &str =
    "a[href], :is(button, input, select, textarea):enabled, summary, [tabindex='0']";

/// The Play button of a screen.
const PLAY: &str = ":scope > main :is(.scrubber, .controls) > .primary";

/// What had the focus last, and what it is in, from the inside out, each with what comes after it.
#[derive(Default)]
struct Trail {
    levels: RefCell<Vec<(Element, Option<Element>)>>,
    /// Whether the reader works by keys: a click beside everything takes the focus away, and is meant to.
    by_keys: Cell<bool>,
}

impl Trail {
    fn follow(&self, focused: Option<Element>) {
        let levels = std::iter::successors(focused, |level| level.parent_element());
        let levels = levels.map(|level| {
            let next = level.next_element_sibling();
            (level, next)
        });
        self.levels.replace(levels.collect());
    }

    /// Gives the focus back to what had it, or else to what is left of its surroundings.
    fn pick_up(&self) {
        // Whoever has gone on to the page around a frame, or to the browser, is not called back.
        if !self.by_keys.get() || !is_attended() || has_focus() {
            return;
        }
        // The focus tells its listener, which writes a new trail.
        let levels = self.levels.take();
        let places = levels
            .iter()
            .flat_map(|(own, next)| [Some(own), next.as_ref()]);
        for place in places.flatten().filter(|place| place.is_connected()) {
            // If the whole screen was replaced, its first link would lead away from it.
            let inside = || {
                [PLAY, FOCUSABLE]
                    .iter()
                    .find_map(|it| place.query_selector(it).ok()?)
            };
            let itself = place.matches(FOCUSABLE).unwrap_or_default();
            let found = if itself {
                Some(place.clone())
            } else {
                inside()
            };
            // Shapes of a drawing have this method, too.
            let focused = found.map(|found| found.unchecked_ref::<HtmlElement>().focus());
            // What is hidden does not take it.
            if focused.is_some() && has_focus() {
                return;
            }
        }
    }
}

/// Looks after the focus each time the page has changed.
#[hook]
pub fn use_kept_focus() {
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
        trail.pick_up();
    });
}
