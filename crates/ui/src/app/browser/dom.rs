//! The document, and objects of JavaScript.

use gloo_events::EventListener;
use js_sys::{JsString, Object, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{Event, HtmlElement, InputEvent};
use yew::Callback;

/// The first element of the document that a selector finds.
pub fn find<T: JsCast>(selector: &str) -> Option<T> {
    let document = web_sys::window()?.document()?;
    document.query_selector(selector).ok()??.dyn_into().ok()
}

/// Listens to an event of the window, for as long as that is there.
pub fn on_window(name: &'static str, hears: impl FnMut(&Event) + 'static) {
    if let Some(window) = web_sys::window() {
        EventListener::new(&window, name, hears).forget();
    }
}

/// Whether the page is in a frame of another page.
pub fn is_framed() -> bool {
    let window = web_sys::window();
    // Without a frame a window is its own parent.
    let parent = window.as_ref().and_then(|own| own.parent().ok().flatten());
    parent != window
}

/// The width and the height of the window, in CSS pixels.
pub fn window_size() -> (f64, f64) {
    let window = web_sys::window();
    let size = |of: fn(&web_sys::Window) -> Result<JsValue, JsValue>| {
        let size = window.as_ref().and_then(|window| of(window).ok());
        size.and_then(|size| size.as_f64()).unwrap_or_default()
    };
    (
        size(web_sys::Window::inner_width),
        size(web_sys::Window::inner_height),
    )
}

/// Whether the reader asked for little movement.
pub fn prefers_reduced_motion() -> bool {
    thread_local! {
        // Every rendering asks several times, and parsing the query costs more than reading its result.
        static QUERY: Option<web_sys::MediaQueryList> =
            web_sys::window().and_then(|window| window.match_media("(prefers-reduced-motion: reduce)").ok()?);
    }
    QUERY.with(|query| query.as_ref().is_some_and(web_sys::MediaQueryList::matches))
}

/// Sets lengths in an element's style, in pixels. The content policy allows no `style` in the markup.
pub fn set_lengths(node: &HtmlElement, lengths: &[(&str, f64)]) {
    for (name, length) in lengths {
        let _ = node
            .style()
            .set_property(name, &format!("{}px", crate::view::geometry::px(*length)));
    }
}

/// The nearest element around an event's target that matches the selector.
pub fn closest(event: &Event, selector: &str) -> Option<web_sys::Element> {
    let target = event.target()?.dyn_into::<web_sys::Element>().ok()?;
    target.closest(selector).ok()?
}

/// Whether anything in the page has the focus.
pub fn has_focus() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|document| {
        // Where nothing has the focus, a browser names the body.
        let body = document.body().map(Into::into);
        document
            .active_element()
            .is_some_and(|active| Some(active) != body)
    })
}

/// Whether what the reader types comes to this document, and not to the page around it or to the browser.
pub fn is_attended() -> bool {
    let document = web_sys::window().and_then(|window| window.document());
    document.is_some_and(|document| document.has_focus().unwrap_or_default())
}

/// The root of the document, which carries what tests and hosts look for.
pub fn root() -> Option<HtmlElement> {
    let document = web_sys::window()?.document()?;
    document.document_element()?.dyn_into().ok()
}

/// An object with these fields.
pub fn object<const N: usize>(fields: [(&str, JsValue); N]) -> JsValue {
    let object = Object::new();
    for (name, value) in fields {
        // A new object takes any field.
        let _ = Reflect::set(&object, &JsString::from(name), &value);
    }
    object.into()
}

/// What an object has under a name.
pub fn get(object: &JsValue, name: &str) -> JsValue {
    // Of what is no object there is nothing to get.
    Reflect::get(object, &JsString::from(name)).unwrap_or_default()
}

/// The number that it has there.
pub fn number(object: &JsValue, name: &str) -> Option<f64> {
    get(object, name).as_f64()
}

/// The text that it has there.
pub fn text(object: &JsValue, name: &str) -> Option<String> {
    get(object, name).as_string()
}

/// Hears what a field contains, each time that the reader changes it.
pub fn on_typed(hears: impl Fn(String) + 'static) -> Callback<InputEvent> {
    Callback::from(move |event: InputEvent| {
        if let Some(typed) = event.target().and_then(|field| text(&field, "value")) {
            hears(typed);
        }
    })
}

/// Lowercases text with the browser's Unicode tables, so that Rust's stay out of the download.
pub fn lowercase(text: &str) -> String {
    // Most text has nothing but ASCII and typographic punctuation, and need not cross into JavaScript.
    match text
        .chars()
        .all(|c| c.is_ascii() || matches!(c, '\u{2000}'..='\u{206f}'))
    {
        true => text.to_ascii_lowercase(),
        false => js_sys::JsString::from(text).to_lower_case().into(),
    }
}

/// Scrolls just far enough to show an element.
pub fn reveal(element: &web_sys::Element) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// The link in the URL, if there is one.
pub fn fragment() -> Option<String> {
    crate::view::address::link(&web_sys::window()?.location().hash().ok()?)
}

/// The parameters of the address.
pub fn parameters() -> Vec<(String, String)> {
    let search = web_sys::window().and_then(|window| window.location().search().ok());
    let parameters = web_sys::UrlSearchParams::new_with_str(&search.unwrap_or_default());
    let pairs = parameters.ok().map(|parameters| {
        let pairs = js_sys::try_iter(&parameters).ok().flatten();
        pairs
            .into_iter()
            .flatten()
            .filter_map(|pair| {
                let pair: js_sys::Array = pair.ok()?.unchecked_into();
                Some((pair.get(0).as_string()?, pair.get(1).as_string()?))
            })
            .collect::<Vec<_>>()
    });
    pairs.unwrap_or_default()
}
