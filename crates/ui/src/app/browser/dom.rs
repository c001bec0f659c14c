//! Small helpers for the DOM and for plain JavaScript objects.

use gloo_events::{EventListener, EventListenerOptions};
use js_sys::{JsString, Object, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{Document, DomRect, Element, Event, EventTarget, HtmlElement, InputEvent, Window};
use yew::{Callback, UseStateHandle};

/// The widest window in which `style.css` has no side column, in pixels.
pub const ONE_COLUMN: f64 = 860.0;

/// Returns the document.
pub fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Returns the first element of the document that matches a selector.
pub fn find<T: JsCast>(selector: &str) -> Option<T> {
    document()?.query_selector(selector).ok()??.dyn_into().ok()
}

/// Adds a listener to the window for the lifetime of the page.
pub fn on_window(name: &'static str, handler: impl FnMut(&Event) + 'static) {
    if let Some(window) = web_sys::window() {
        EventListener::new(&window, name, handler).forget();
    }
}

/// Adds a listener that can prevent the default action, until the result is dropped.
pub fn listen(
    target: &EventTarget,
    name: &'static str,
    handler: impl FnMut(&Event) + 'static,
) -> EventListener {
    let options = EventListenerOptions::enable_prevent_default();
    EventListener::new_with_options(target, name, options, handler)
}

/// Returns whether the page is hidden, for example in a background tab.
pub fn is_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

/// Returns whether the page is in a frame of another page.
pub fn is_framed() -> bool {
    let window = web_sys::window();
    // A top-level window is its own parent.
    let parent = window.as_ref().and_then(|own| own.parent().ok().flatten());
    parent != window
}

/// Returns the width and height of the window, in CSS pixels.
pub fn window_size() -> (f64, f64) {
    let window = web_sys::window();
    let size = |of: fn(&Window) -> Result<JsValue, JsValue>| {
        let size = window.as_ref().and_then(|window| of(window).ok());
        size.and_then(|size| size.as_f64()).unwrap_or_default()
    };
    (size(Window::inner_width), size(Window::inner_height))
}

/// Returns whether the user prefers reduced motion.
pub fn prefers_reduced_motion() -> bool {
    thread_local! {
        // Cache the query: each rendering needs it several times, and parsing it costs more than reading its result.
        static QUERY: Option<web_sys::MediaQueryList> =
            web_sys::window().and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
    }
    QUERY.with(|query| query.as_ref().is_some_and(web_sys::MediaQueryList::matches))
}

/// Returns whether the main pointer is a finger.
pub fn is_touch_screen() -> bool {
    let query =
        web_sys::window().and_then(|window| window.match_media("(pointer: coarse)").ok()?);
    query.is_some_and(|query| query.matches())
}

/// Sets lengths in an element's style, in pixels. This goes through the DOM, because the content security policy
/// forbids a `style` attribute in the markup.
pub fn set_lengths(node: &HtmlElement, lengths: &[(&str, f64)]) {
    for (name, length) in lengths {
        let length = format!("{}px", crate::view::geometry::px(*length));
        let _ = node.style().set_property(name, &length);
    }
}

/// Returns whether a point of the window is in an area.
pub fn contains(area: &DomRect, x: f64, y: f64) -> bool {
    (area.left()..=area.right()).contains(&x) && (area.top()..=area.bottom()).contains(&y)
}

/// Returns the nearest element around an event's target that matches the selector.
pub fn closest(event: &Event, selector: &str) -> Option<Element> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    target.closest(selector).ok()?
}

/// Returns an attribute of the nearest element around an event's target that has it.
pub fn closest_attribute(event: &Event, name: &str) -> Option<String> {
    closest(event, &format!("[{name}]"))?.get_attribute(name)
}

/// Returns whether any element of the page has the focus.
pub fn has_focus() -> bool {
    document().is_some_and(|document| {
        // If nothing has the focus, the active element is the body.
        let body = document.body().map(Into::into);
        let active = document.active_element();
        active.is_some() && active != body
    })
}

/// Returns whether keyboard input goes to this document, and not to the browser or to a page that embeds this one.
pub fn is_document_focused() -> bool {
    document().is_some_and(|document| document.has_focus().unwrap_or_default())
}

/// Returns the root element, which carries the attributes that tests and embedding pages look for.
pub fn root() -> Option<HtmlElement> {
    document()?.document_element()?.dyn_into().ok()
}

/// Sets an attribute, or with `None` removes it.
pub fn set_attribute(element: &Element, name: &str, value: Option<&str>) {
    let _ = match value {
        Some(value) => element.set_attribute(name, value),
        None => element.remove_attribute(name),
    };
}

/// Sets or removes an attribute of the root element.
pub fn set_on_root(name: &str, value: Option<&str>) {
    if let Some(root) = root() {
        set_attribute(&root, name, value);
    }
}

/// Creates a JavaScript object with these fields.
pub fn object<const N: usize>(fields: [(&str, JsValue); N]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        set(&object, name, value);
    }
    object.into()
}

/// Sets a field of a plain object, which cannot fail.
pub fn set(object: &JsValue, name: &str, value: JsValue) {
    let _ = Reflect::set(object, &JsString::from(name), &value);
}

/// Returns a field of an object, or `undefined`.
pub fn get(object: &JsValue, name: &str) -> JsValue {
    // This fails only if the value is not an object.
    Reflect::get(object, &JsString::from(name)).unwrap_or_default()
}

/// Returns a field of an object, if it is a number.
pub fn number(object: &JsValue, name: &str) -> Option<f64> {
    get(object, name).as_f64()
}

/// Returns a field of an object, if it is a string.
pub fn text(object: &JsValue, name: &str) -> Option<String> {
    get(object, name).as_string()
}

/// Returns an input handler that passes on the field's current text.
pub fn on_typed(handler: impl Fn(String) + 'static) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| {
        if let Some(typed) = event.target().and_then(|field| text(&field, "value")) {
            handler(typed);
        }
    })
}

/// Returns an input handler that stores the field's text.
pub fn store_typed(text: &UseStateHandle<String>) -> Callback<InputEvent> {
    let text = text.setter();
    on_typed(move |typed| text.set(typed))
}

/// Lowercases text with the browser's Unicode tables, so that Rust's stay out of the download.
pub fn lowercase(text: &str) -> String {
    // Handle the common case in Rust: text with only ASCII and typographic punctuation needs no tables, and no call
    // into JavaScript.
    let is_plain = |c: char| c.is_ascii() || matches!(c, '\u{2000}'..='\u{206f}');
    if text.chars().all(is_plain) {
        return text.to_ascii_lowercase();
    }
    JsString::from(text).to_lower_case().into()
}

/// Scrolls just far enough to show an element.
pub fn reveal(element: &Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Scrolls the first element that matches each selector to its top.
pub fn scroll_to_top(selectors: &[&str]) {
    for scroller in selectors.iter().filter_map(|it| find::<HtmlElement>(it)) {
        scroller.set_scroll_top(0);
    }
}

/// Returns the share link, which is an encoded run, in the URL's fragment, if there is one.
pub fn fragment() -> Option<String> {
    crate::view::address::link(&web_sys::window()?.location().hash().ok()?)
}

/// Returns the URL's query parameters.
pub fn parameters() -> Vec<(String, String)> {
    let search = web_sys::window().and_then(|window| window.location().search().ok());
    let parameters = web_sys::UrlSearchParams::new_with_str(&search.unwrap_or_default());
    let pairs = parameters.ok().and_then(|all| js_sys::try_iter(&all).ok()?);
    let read = |pair: JsValue| Some((text(&pair, "0")?, text(&pair, "1")?));
    pairs.map_or_default(|pairs| pairs.flatten().filter_map(read).collect())
}
