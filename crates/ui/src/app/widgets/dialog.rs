//! A button, and the dialog that it opens. What is in it is there only while it is open.

use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use crate::app::browser::dom::has_focus;
use crate::app::browser::layout_effect::use_layout_effect;
use crate::app::state::{Action, Dialog, DialogAction, Dispatch, Page};

impl Dialog {
    /// What it is called, on its button unless that says more.
    fn name(self) -> &'static str {
        match self {
            Self::Scenarios if crate::PROGRAMS => "Programs",
            #[cfg(feature = "programs")]
            Self::Solution => "Solution",
            Self::Scenarios => "Scenarios",
            Self::Goals => "Challenges",
            Self::Share => "Share",
            Self::Embed => "Embed",
            Self::Log => "Your trace",
            Self::Help => "Help",
        }
    }

    /// What stands above it.
    fn title(self) -> &'static str {
        match self {
            Self::Scenarios if crate::PROGRAMS => "Examples, the course and your programs",
            Self::Help if crate::PROGRAMS => "How programs work",
            #[cfg(feature = "programs")]
            Self::Solution => "A solution",
            Self::Scenarios => "Lessons and scenarios",
            Self::Goals => "Challenges",
            Self::Share => "Share this moment",
            Self::Embed => "Embed this in your page",
            Self::Log => "Check your implementation",
            Self::Help => "How Paxos agrees",
        }
    }
}

/// What stands in an element of a dialog until the script that fills it has come and takes it away.
pub fn coming() -> Html {
    html! { <p class="nothing" role="status">{ "Loading… If nothing appears, close this and open it again." }</p> }
}

/// The action that opens a dialog.
pub fn open(dialog: Dialog) -> Action {
    Action::Dialog(DialogAction::Open(dialog))
}

/// The button of a dialog, which may say more than its name, and the dialog, with `content` in it while
/// it is open.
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

/// A dialog that another one opens, and no button of its own.
pub fn hidden_dialog(
    dialog: Dialog,
    page: &Page,
    dispatch: &Dispatch,
    content: impl FnOnce() -> Html,
) -> Html {
    let content = (page.dialog == Some(dialog)).then(content);
    html! { <WithButton {dialog} hidden=true {content} dispatch={dispatch.clone()} /> }
}

/// What had the focus before a dialog may have gone: then its button has it, or the menu that this is in.
fn give_back_focus(button: &NodeRef) {
    let Some(button) = button.cast::<HtmlElement>().filter(|_| !has_focus()) else {
        return;
    };
    let _ = button.focus();
    let menu = button
        .closest(".menu")
        .ok()
        .flatten()
        .filter(|_| !has_focus());
    let opener = menu.and_then(|menu| menu.query_selector(".opener").ok().flatten());
    if let Some(opener) = opener.and_then(|opener| opener.dyn_into::<HtmlElement>().ok()) {
        let _ = opener.focus();
    }
}

#[derive(Properties, PartialEq)]
struct WithButtonProps {
    dialog: Dialog,
    #[prop_or_default]
    label: Option<AttrValue>,
    /// Whether its button is not there.
    #[prop_or_default]
    hidden: bool,
    /// What is in it, if it is open.
    content: Option<Html>,
    dispatch: Dispatch,
}

#[component]
fn WithButton(props: &WithButtonProps) -> Html {
    let dialog = props.dialog;
    let name = dialog.name().to_ascii_lowercase();
    let class = match dialog {
        Dialog::Goals => "goals".into(),
        Dialog::Scenarios => "scenarios".into(),
        _ => name.replace(' ', "-"),
    };
    let full = props
        .label
        .as_ref()
        .map(|label| format!("{}: {label}", dialog.name()));
    let (node, button) = (use_node_ref(), use_node_ref());
    let opener = use_mut_ref(|| None::<HtmlElement>);
    let was_open = use_mut_ref(|| false);
    {
        let (node, button, opener) = (node.clone(), button.clone(), opener.clone());
        let open = props.content.is_some();
        let show = move || {
            let was_open = was_open.replace(open);
            let Some(shown) = node.cast::<HtmlDialogElement>() else {
                return;
            };
            if open {
                // Opened like this, a dialog keeps the focus, and nothing behind it can be used. The
                // attribute `open` would do neither.
                let _ = shown.show_modal();
            } else if was_open {
                shown.close();
                // The browser restores the focus from when the dialog appeared. A fast Tab may have moved it by then.
                if let Some(opener) = opener.take() {
                    let _ = opener.focus();
                }
                give_back_focus(&button);
            }
        };
        use_layout_effect(open, Box::new(show));
    }
    let send = |action: DialogAction| {
        let dispatch = props.dispatch.clone();
        move || dispatch.dispatch(Action::Dialog(action))
    };
    let (opens, closes) = (
        send(DialogAction::Open(dialog)),
        send(DialogAction::Close(dialog)),
    );
    let onclick = {
        let button = button.clone();
        Callback::from(move |_: MouseEvent| {
            opener.replace(button.cast());
            opens();
        })
    };
    let onclose = {
        let (closes, node) = (closes.clone(), node.clone());
        Callback::from(move |_: Event| {
            // The browser queues this event, so the dialog may be open again by now.
            if !node
                .cast::<HtmlDialogElement>()
                .is_some_and(|shown| shown.open())
            {
                closes();
            }
        })
    };
    let closes = Callback::from(move |_: MouseEvent| closes());
    let heading = format!("{class}-title");
    html! {
        <>
            if !props.hidden {
                <button ref={button} type="button" class={format!("opens-{class}")} aria-haspopup="dialog" aria-label={full} {onclick}>
                    if let Some(label) = &props.label { <span>{ label }</span>{ "▾" } } else { { dialog.name() } }
                </button>
            }
            // Where a browser knows `closedby`, a click beside the dialog closes it.
            <dialog ref={node} closedby="any" class={classes!("dialog", class.clone())} aria-labelledby={heading.clone()} {onclose}>
                if let Some(content) = &props.content {
                    // In the page's own header this is no other landmark.
                    <header role="none">
                        <h2 id={heading}>{ dialog.title() }</h2>
                        <button type="button" class="icon" aria-label={format!("Close {name}")} onclick={closes}>{ "×" }</button>
                    </header>
                    { content.clone() }
                }
            </dialog>
        </>
    }
}
