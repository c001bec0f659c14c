//! The form in which an embedded playground sends events to its custom element (`www/embed.js`) in the host page.

use js_sys::Array;
use wasm_bindgen::JsValue;

/// Creates an event of the embed element, as the pair of its name and its detail.
pub fn element_event(name: &str, detail: JsValue) -> JsValue {
    Array::of2(&name.into(), &detail).into()
}
