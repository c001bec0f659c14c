//! The whole screen for the page, where the browser allows that, and the focus on the way in and out.

use wasm_bindgen::prelude::*;
use web_sys::Document;
use yew::prelude::*;

use crate::app::browser::dom::{get, on_window, root};
use crate::app::browser::focus::focus_onward;
use crate::app::state::{Action, Dispatch, TeachAction};

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// Calls this of the browser, if it has it. That it refuses is no fault: the page fills its window then.
fn ask(of: &JsValue, what: &str) {
    let Some(method) = get(of, what).dyn_ref::<js_sys::Function>().cloned() else {
        return;
    };
    let promise = method.call0(of).ok();
    if let Some(promise) = promise.and_then(|it| it.dyn_into::<js_sys::Promise>().ok()) {
        let refused = Closure::once(|_: JsValue| ());
        drop(promise.catch(&refused));
        refused.forget();
    }
}

fn is_filled() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Fills the screen. Browsers allow that only to whoever has just pressed something.
pub fn fill() {
    if let Some(root) = root().filter(|_| !is_filled()) {
        ask(&root, "requestFullscreen");
    }
}

/// Fills the screen while the page is shown to a hall. Whoever leaves the one leaves the other.
#[hook]
pub fn use_full_screen(presents: bool, dispatch: &Dispatch) {
    {
        let dispatch = dispatch.clone();
        use_effect_with((), move |()| {
            // Escape is the browser's own then, and no key comes to the page.
            on_window("fullscreenchange", move |_| {
                if !is_filled() {
                    dispatch.dispatch(Action::Teach(TeachAction::Present(false)));
                }
            });
        });
    }
    // An address that asks for it has pressed nothing: there the first key fills the screen.
    let before = use_mut_ref(|| presents);
    use_effect_with(presents, move |&presents| {
        if before.replace(presents) == presents {
            return;
        }
        match presents {
            true => fill(),
            false if is_filled() => {
                if let Some(document) = document() {
                    ask(&document, "exitFullscreen");
                }
            }
            false => {}
        }
        // What had the focus is gone with the other controls.
        focus_onward();
    });
}
