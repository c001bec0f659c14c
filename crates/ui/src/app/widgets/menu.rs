//! Buttons that stand side by side where there is room, and behind one button where there is none.

use wasm_bindgen::JsCast;
use web_sys::{Element, FocusEvent, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::closest;

/// What the menu needs.
#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// What its button is called.
    pub label: &'static str,
    /// What is written on it.
    pub sign: &'static str,
    /// More classes.
    #[prop_or_default]
    pub class: Classes,
    /// The buttons.
    pub children: Html,
}

/// The menu. On a wide screen the style sheet shows its buttons and not its own; on a phone, or with the class `popup`,
/// they are there while it is open. They are hidden and not taken away, for a dialog that one of them opens stays in it.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let open = use_state_eq(|| false);
    let toggle = {
        let open = open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    let close = {
        let open = open.setter();
        Callback::from(move |event: MouseEvent| {
            // Zooming takes several presses, and a list is only being opened.
            if closest(&event, "button").is_some() && closest(&event, "dialog, .zoom").is_none() {
                focus_opener(&event);
                open.set(false);
            }
        })
    };
    let onfocusout = {
        let open = open.setter();
        Callback::from(move |event: FocusEvent| {
            let to = event.related_target();
            let to = to.and_then(|to| to.dyn_into::<Element>().ok());
            // Without a target the window has lost the focus, or nothing that can have it was touched.
            let stays = to.is_some_and(|to| to.closest(".menu").ok().flatten().is_some());
            if !stays {
                open.set(false);
            }
        })
    };
    let onkeydown = {
        let open = open.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && *open {
                event.stop_propagation();
                focus_opener(&event);
                open.set(false);
            }
        })
    };
    // Safari does not focus a clicked button, so the menu would never notice that the user has left.
    let onmousedown = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        focus_opener(&event);
    });
    html! {
        <div class={classes!("menu", props.class.clone(), open.then_some("open"))} {onfocusout} {onkeydown}>
            <button type="button" class="icon opener" aria-label={props.label} aria-expanded={open.to_string()} onclick={toggle} {onmousedown}>{ props.sign }</button>
            // Whichever of them is pressed, the menu has done its work.
            <div class="items" tabindex="-1" onclick={close}>{ props.children.clone() }</div>
        </div>
    }
}

/// Focuses the button of the menu in which this happened, if that button is shown.
fn focus_opener(event: &Event) {
    if let Some(opener) = opener(event) {
        let _ = opener.focus();
    }
}

/// Returns that button.
pub fn opener(event: &Event) -> Option<HtmlElement> {
    let opener = closest(event, ".menu")?.first_element_child()?;
    opener
        .dyn_into::<HtmlElement>()
        .ok()
        .filter(|opener| opener.offset_width() > 0)
}
