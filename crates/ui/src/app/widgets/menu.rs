//! A group of buttons that are side by side where there is room, and otherwise in a popup menu.

use wasm_bindgen::JsCast;
use web_sys::{Element, FocusEvent, HtmlElement};
use yew::prelude::*;

use super::buttons::toggle;
use super::icon::icon;
use crate::app::browser::dom::closest;
use crate::base::t;

/// The props of [`Menu`].
#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// Additional classes.
    #[prop_or_default]
    pub class: Classes,
    /// The content of the menu's button, which otherwise is the icon for More.
    #[prop_or_default]
    pub face: Option<Html>,
    /// The menu's items.
    pub children: Html,
}

/// The menu. On a wide screen the style sheet shows the items instead of the menu's button. On a phone, or with the
/// class `popup`, it shows them only while the menu is open. The items are hidden rather than removed, because the
/// dialogs that they open are rendered inside them.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let open = use_state_eq(|| false);
    let close = {
        let open = open.setter();
        Callback::from(move |event: MouseEvent| {
            // Stay open for the theme, which takes several presses, and for a click on a dropdown.
            if closest(&event, "button").is_some() && closest(&event, "dialog, .theme").is_none() {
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
            // Close the menu unless the focus stays in it. `to` is `None` if the window lost the focus, or the user
            // touched something that cannot take it.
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
    // Focus the button explicitly. Safari does not focus a clicked button, so the menu would never get the `focusout`
    // event that closes it.
    let onmousedown = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        focus_opener(&event);
    });
    let is_more = props.face.is_none();
    let face = props
        .face
        .clone()
        .unwrap_or_else(|| icon(icondata_lu::LuEllipsis));
    html! {
        <div class={classes!("menu", props.class.clone(), open.then_some("open"))} {onfocusout} {onkeydown}>
            <button type="button" class={classes!(is_more.then_some("icon"), "opener")} aria-label={is_more.then_some(t!("More"))}
                aria-expanded={open.to_string()} onclick={toggle(&open)} {onmousedown}>{ face }</button>
            // Pressing a button among the items closes the menu.
            <div class="items" tabindex="-1" onclick={close}>{ props.children.clone() }</div>
        </div>
    }
}

/// Focuses the button of the menu in which the event happened, if that button is visible.
fn focus_opener(event: &Event) {
    let opener = closest(event, ".menu").and_then(|menu| menu.first_element_child());
    // A hidden button does not take the focus.
    if let Some(opener) = opener {
        let _ = opener.unchecked_ref::<HtmlElement>().focus();
    }
}
