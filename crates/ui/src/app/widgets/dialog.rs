//! A modal dialog with the button that opens it. The content is rendered only while the dialog is open.

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::{contains, find, has_focus};
use crate::app::browser::layout_effect::use_layout_effect;
use crate::app::rich_text::with_label;
use crate::app::state::{Action, Build, Dialog, DialogAction, Dispatch, Page};
use crate::app::widgets::buttons::{close_button, first_click, press, sender};
use crate::app::widgets::icon::{Icon, icon};
use crate::base::i18n::translate;
use crate::base::{mark, t};

impl Dialog {
    /// Returns the dialog's English name, whose translation is the default label of its button.
    fn name(self) -> &'static str {
        if let Some((name, _)) = Page::dialog_words(self) {
            return name;
        }
        match self {
            Self::Solution => "Solution",
            Self::Scenarios => mark!("Scenarios"),
            Self::Challenges => mark!("Challenges"),
            Self::Test => mark!("Test me"),
            Self::Share => mark!("Share"),
            Self::Embed => mark!("Embed"),
            Self::Trace => "Your trace",
            Self::Help => mark!("Help"),
        }
    }

    /// Returns the icon of the dialog's button.
    fn icon(self) -> Option<Icon> {
        match self {
            Self::Share => Some(icondata_lu::LuShare2),
            Self::Help => Some(icondata_lu::LuCircleHelp),
            _ => None,
        }
    }

    /// Returns the dialog's heading.
    fn title(self) -> &'static str {
        if let Some((_, title)) = Page::dialog_words(self) {
            return title;
        }
        match self {
            Self::Solution => "A solution",
            Self::Scenarios => t!("Lessons and scenarios"),
            Self::Challenges => t!("Challenges"),
            Self::Test => t!("Test me"),
            Self::Share => t!("Share this moment"),
            Self::Embed => t!("Embed this in your page"),
            Self::Trace => "Check your implementation",
            Self::Help => t!("How Paxos agrees"),
        }
    }
}

/// Draws the placeholder for content that a script loads on demand. The script removes it. If the script has run
/// before, the placeholder is added after the content, and `share.css` hides it.
pub fn loading_placeholder() -> Html {
    html! { <p class="nothing" role="status">{ t!("Loading… If nothing appears, close this and open it again.") }</p> }
}

/// Returns the action that opens a dialog.
pub fn open(dialog: Dialog) -> Action {
    Action::Dialog(DialogAction::Open(dialog))
}

/// Returns the action that closes a dialog.
pub fn close(dialog: Dialog) -> Action {
    Action::Dialog(DialogAction::Close(dialog))
}

/// Draws a dialog and its button. `label` overrides the button's text, and `content` is called only while the dialog is
/// open.
pub fn dialog(
    dialog: Dialog,
    label: Option<AttrValue>,
    page: &Page,
    dispatch: &Dispatch,
    content: impl FnOnce() -> Html,
) -> Html {
    let content = (page.dialog == Some(dialog)).then(content);
    html! { <WithButton {dialog} {label} {content} dispatch={dispatch.clone()} /> }
}

/// Draws a dialog without a button, for one that is opened from elsewhere.
pub fn hidden_dialog(
    dialog: Dialog,
    page: &Page,
    dispatch: &Dispatch,
    content: impl FnOnce() -> Html,
) -> Html {
    let content = (page.dialog == Some(dialog)).then(content);
    html! { <WithButton {dialog} hidden=true {content} dispatch={dispatch.clone()} /> }
}

/// Returns the button of the dialog that leads to this one, if there is one.
fn button_leading_to(dialog: Dialog) -> Option<HtmlElement> {
    match dialog {
        Dialog::Challenges | Dialog::Trace | Dialog::Test => find(".opens-scenarios"),
        Dialog::Embed => find(".opens-share"),
        _ => None,
    }
}

/// If nothing has the focus after a dialog closes, focuses the dialog's button. If that button is hidden in a menu,
/// focuses the menu's button instead.
fn give_back_focus(dialog: Dialog, button: &NodeRef) {
    if has_focus() {
        return;
    }
    let Some(button) = button.cast().or_else(|| button_leading_to(dialog)) else {
        return;
    };
    let _ = button.focus();
    if !has_focus()
        && let Ok(Some(menu)) = button.closest(".menu")
        && let Some(opener) = menu.first_element_child()
    {
        let _ = opener.unchecked_ref::<HtmlElement>().focus();
    }
}

#[derive(Properties, PartialEq)]
struct WithButtonProps {
    dialog: Dialog,
    #[prop_or_default]
    label: Option<AttrValue>,
    /// Whether the button is left out.
    #[prop_or_default]
    hidden: bool,
    /// The content, if the dialog is open.
    content: Option<Html>,
    dispatch: Dispatch,
}

/// A `dialog` element, preceded by the button that opens it.
#[component]
fn WithButton(props: &WithButtonProps) -> Html {
    let dialog = props.dialog;
    let name = translate(dialog.name());
    let class = match dialog {
        Dialog::Challenges => "goals".into(),
        Dialog::Scenarios => "scenarios".into(),
        _ => dialog.name().to_ascii_lowercase().replace(' ', "-"),
    };
    let full = props.label.as_ref().map(|label| with_label(name, label));
    let (node, button) = (use_node_ref(), use_node_ref());
    let opener = use_mut_ref(|| None::<HtmlElement>);
    use_modal(dialog, props.content.is_some(), &node, &button, &opener);
    let closes = press(&props.dispatch, close(dialog));
    let (pressed, shown) = (button.clone(), node.clone());
    // A second click would land outside the dialog, and close it.
    let onclick = first_click(sender(&props.dispatch, move |_| {
        opener.replace(pressed.cast());
        Some(open(dialog))
    }));
    let onclose = sender(&props.dispatch, move |_| {
        // The browser queues this event, so the dialog may be open again by now. In that case leave it open.
        let is_open = shown.cast().is_some_and(|it: HtmlDialogElement| it.open());
        (!is_open).then_some(close(dialog))
    });
    let onmousedown = outside(first_click(closes.clone()));
    let heading = format!("{class}-title");
    html! {
        <>
            if !props.hidden {
                <button ref={button} type="button" class={format!("opens-{class}")} aria-haspopup="dialog" aria-label={full} {onclick}>
                    if let Some(label) = &props.label {
                        <span>{ label }</span>{ icon(icondata_lu::LuChevronDown) }
                    } else {
                        { dialog.icon().map(icon) }<span>{ name }</span>
                    }
                </button>
            }
            <dialog ref={node} {onmousedown} class={classes!("dialog", class.clone())} aria-labelledby={heading.clone()} {onclose}>
                if let Some(content) = &props.content {
                    // The dialog may be inside the page's header, so `role="none"` keeps this from being a second
                    // banner landmark for screen readers.
                    <header role="none">
                        <h2 id={heading}>{ dialog.title() }</h2>
                        { close_button(t!("Close {dialog}", dialog = name.to_ascii_lowercase()).into(), closes) }
                    </header>
                    { content.clone() }
                }
            </dialog>
        </>
    }
}

/// Passes on a press on a dialog's backdrop.
fn outside(onpress: Callback<MouseEvent>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        let Some(dialog) = event.target_dyn_into::<HtmlDialogElement>() else {
            return;
        };
        let area = dialog.get_bounding_client_rect();
        if !contains(&area, event.x().into(), event.y().into()) {
            // The focus returns to the dialog's button instead.
            event.prevent_default();
            onpress.emit(event);
        }
    })
}

/// Opens or closes the `dialog` element `node` to match `open`. On closing, the focus returns to its `opener`.
#[hook]
fn use_modal(
    dialog: Dialog,
    open: bool,
    node: &NodeRef,
    button: &NodeRef,
    opener: &Rc<RefCell<Option<HtmlElement>>>,
) {
    let was_open = use_mut_ref(|| false);
    let (node, button, opener) = (node.clone(), button.clone(), opener.clone());
    let show = move || {
        let was_open = was_open.replace(open);
        let Some(shown) = node.cast::<HtmlDialogElement>() else {
            return;
        };
        if open {
            // Unlike the `open` attribute, `showModal` traps the focus and makes the rest of the page inert.
            let _ = shown.show_modal();
        } else if was_open {
            shown.close();
            // The browser restores the focus to the element that had it when the dialog appeared. A fast Tab may have
            // moved it off the opener before then, so focus the opener explicitly.
            if let Some(opener) = opener.take() {
                let _ = opener.focus();
            }
            give_back_focus(dialog, &button);
        }
    };
    use_layout_effect(open, Box::new(show));
}
