//! The front page. Its markup is in `index.html`, so that it is painted before the WebAssembly loads. This file shows
//! and hides it, and handles its buttons, each of which has a `data-door` attribute that names it.
//!
//! The front page also has a still picture of a cluster. Clicking a process in that picture (the door `crash`) replaces
//! the picture with a running cluster.

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::app::state::{Action, Dialog, Dispatch, LessonAction, OpenAction, Page, Screen};
use crate::scenario::COURSE;
use crate::scenario::text::example;

use super::demo::Demo;
use crate::protocol::ProtocolName;

use crate::app::browser::dom::{closest_attribute, find, is_touch_screen, root, set_on_root};
use crate::app::browser::focus::{focus, focus_next_button};

use crate::app::widgets::dialog::open;

/// Returns whether the front page is shown. Initially `www/start` decides that.
pub fn is_open() -> bool {
    root().is_some_and(|root| root.has_attribute("data-front"))
}

/// Dispatches the actions of the button with this `data-door`.
pub fn enter(dispatch: &Dispatch, door: &str) {
    let actions = match door {
        "play" => vec![
            Action::Open(OpenAction::BuiltIn(COURSE[0].id)),
            Action::Lesson(LessonAction::Begin),
        ],
        "lessons" => vec![open(Dialog::Scenarios)],
        "goals" => vec![open(Dialog::Challenges)],
        "test" => vec![open(Dialog::Test)],
        "build" => vec![Action::Open(OpenAction::Sandbox)],
        "live" => vec![Action::Open(OpenAction::Starter(ProtocolName::MultiPaxos))],
        "servers" => vec![Action::Open(OpenAction::Servers)],
        "text" => vec![Action::Open(OpenAction::Script(example()))],
        "empty" => vec![Action::Open(OpenAction::Blank)],
        "trace" => vec![open(Dialog::Trace)],
        "help" => vec![open(Dialog::Help)],
        _ => return,
    };
    for action in actions {
        dispatch.dispatch(action);
    }
}

/// Focuses an open text script, because typing elsewhere triggers shortcuts, unless that would raise an on-screen
/// keyboard.
fn focus_first_control() {
    focus_next_button();
    if !is_touch_screen() {
        Timeout::new(0, || _ = focus(".script textarea")).forget();
    }
}

/// Shows or hides the front page.
pub fn show_front(seen: bool) {
    if let Some(front) = find::<HtmlElement>("#front") {
        front.set_hidden(!seen);
    }
    // The clicked button disappears, so move the focus. A lesson's opening has done that already, and hands its focus on.
    if !seen && is_open() && find::<Element>(".opening").is_none() {
        focus_first_control();
    }
    set_on_root("data-front", seen.then_some("open"));
    set_on_root("data-door", None);
}

/// Shows the front page if `seen` is set, hides it otherwise, and handles its buttons. Returns the markup of the
/// running cluster, once the user has clicked a process in the still picture.
#[hook]
pub fn use_front(seen: bool, dispatch: &Dispatch) -> Html {
    let is_touched = use_state_eq(|| false);
    let (dispatch, touch) = (dispatch.clone(), is_touched.setter());
    use_effect_with((), move |()| {
        let open = move |door: Option<String>| match door.as_deref() {
            Some("crash") => touch.set(true),
            Some(door) => enter(&dispatch, door),
            None => {}
        };
        // Handle a click that came before the WebAssembly had loaded.
        open(root().and_then(|root| root.get_attribute("data-door")));
        let onclick = move |event: &Event| open(closest_attribute(event, "data-door"));
        let listener =
            find::<Element>("#front").map(|it| EventListener::new(&it, "click", onclick));
        move || drop(listener)
    });
    use_effect_with(seen, |&seen| show_front(seen));
    let place = (seen && *is_touched).then(|| find::<Element>("#front .live"));
    place
        .flatten()
        .map_or_default(|place| create_portal(html! { <Demo /> }, place))
}

/// Returns whether the front page takes this key. It covers the playground, so it takes all keys except `?` for Help.
/// Space presses Play.
pub fn intercepts_key(page: &Page, dispatch: &Dispatch, event: &KeyboardEvent) -> bool {
    let (is_front, key) = (page.screen == Screen::Front, event.key());
    if is_front && key == " " {
        event.prevent_default();
        enter(dispatch, "play");
    }
    is_front && key != "?"
}
