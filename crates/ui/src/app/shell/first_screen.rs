//! The first screen, which is in `index.html`, so that it is painted before the wasm has come: what its
//! doors do, and when it is seen.

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::scenario::FIRST;

use super::dialog::open;
use crate::app::browser::dom::{find, root};
use crate::app::browser::focus::focus_onward;
use crate::app::state::{Action, Dialog, Dispatch, OpenAction, StoryAction};

/// Whether it is seen. At first the script in `index.html` decides.
pub fn is_open() -> bool {
    root().is_some_and(|root| root.has_attribute("data-front"))
}

/// What a door asks for.
pub fn enter(dispatch: &Dispatch, door: &str) {
    let actions = match door {
        "play" => vec![
            Action::Open(OpenAction::BuiltIn(FIRST)),
            Action::Story(StoryAction::Begin),
        ],
        "lessons" => vec![open(Dialog::Scenarios)],
        "goals" => vec![open(Dialog::Goals)],
        "build" => vec![Action::Open(OpenAction::Sandbox)],
        "live" => vec![Action::Open(OpenAction::Starter { log: true })],
        "empty" => vec![Action::Open(OpenAction::Blank)],
        "trace" => vec![open(Dialog::Log)],
        "help" => vec![open(Dialog::Help)],
        _ => return,
    };
    for action in actions {
        dispatch.dispatch(action);
    }
}

/// Shows the first screen, or what it covers.
fn show(seen: bool) {
    if let Some(front) = find::<HtmlElement>("#front") {
        front.set_hidden(!seen);
    }
    if let Some(root) = root() {
        let _ = match seen {
            true => root.set_attribute("data-front", "open"),
            false => {
                // What was pressed there is gone, and the focus with it.
                if root.has_attribute("data-front") {
                    focus_onward();
                }
                root.remove_attribute("data-front")
            }
        };
        let _ = root.remove_attribute("data-door");
    }
}

/// Shows the first screen if it is `seen`, and hears its doors.
#[hook]
pub fn use_front(seen: bool, dispatch: &Dispatch) {
    let dispatch = dispatch.clone();
    use_effect_with((), move |()| {
        // What was pressed before the wasm had come.
        if let Some(root) = root() {
            let door = root.get_attribute("data-door");
            door.into_iter().for_each(|door| enter(&dispatch, &door));
        }
        let front = find::<Element>("#front");
        let hears = front.map(|front| {
            EventListener::new(&front, "click", move |event| {
                let pressed = event.target().and_then(|it| it.dyn_into::<Element>().ok());
                let door = pressed.and_then(|it| it.closest("[data-door]").ok().flatten());
                let door = door.and_then(|it| it.get_attribute("data-door"));
                door.into_iter().for_each(|door| enter(&dispatch, &door));
            })
        });
        move || drop(hears)
    });
    use_effect_with(seen, |&seen| show(seen));
}
