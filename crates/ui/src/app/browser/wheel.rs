//! The wheel, with the right to keep the page from scrolling or zooming itself.

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::view::geometry::within;

/// The factor by which so much of the wheel, in pixels, changes what is seen.
pub fn factor(turned: f64) -> f64 {
    // One turn of some wheels is hundreds of pixels, which would lose what was looked at.
    within(1.0 + turned * 0.004, 0.5, 2.0)
}

/// Calls back for the wheel over an element; `true` says that it was used.
#[hook]
pub fn use_wheel(node: &NodeRef, used: impl Fn(&WheelEvent) -> bool + 'static) {
    let latest = use_mut_ref(|| None::<Box<dyn Fn(&WheelEvent) -> bool>>);
    // Each rendering brings another handler, and the listener stays the same.
    latest.replace(Some(Box::new(used)));
    let node = node.clone();
    use_effect_with((), move |()| {
        let listener = node.cast::<Element>().map(|element| {
            // Only a listener that says so may keep the page from what it would do.
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&element, "wheel", options, move |event| {
                let used = latest.borrow();
                if used
                    .as_ref()
                    .is_some_and(|used| used(event.unchecked_ref()))
                {
                    event.prevent_default();
                }
            })
        });
        move || drop(listener)
    });
}
