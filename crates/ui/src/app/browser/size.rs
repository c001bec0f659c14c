//! Tracks the size of an element.

use gloo_timers::callback::Timeout;
use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

use crate::view::frame::Frame;

/// Returns the size of the referenced element, and renders again when it changes.
#[hook]
pub fn use_size(node: &NodeRef) -> Frame {
    let size = use_state_eq(|| Frame::UNMEASURED);
    let set = size.setter();
    let node = node.clone();
    use_effect_with((), move |()| {
        let measure = {
            let node = node.clone();
            move || {
                let Some(element) = node.cast::<Element>() else {
                    return;
                };
                let area = element.get_bounding_client_rect();
                // A hidden element measures zero. Keep its last size for when it is shown again.
                if area.width() > 0.0 && area.height() > 0.0 {
                    set.set(Frame::new(area.width(), area.height()));
                }
            }
        };
        measure();
        // Defer the measurement: rendering may resize the element, which browsers report as an observer loop.
        let callback = Closure::<dyn Fn()>::new(move || {
            Timeout::new(0, measure.clone()).forget();
        });
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref());
        if let (Ok(observer), Some(element)) = (&observer, node.cast::<Element>()) {
            observer.observe(&element);
        }
        move || {
            if let Ok(observer) = observer {
                observer.disconnect();
            }
            drop(callback);
        }
    });
    *size
}
