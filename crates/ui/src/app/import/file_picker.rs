//! A button that opens the browser's file picker.

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::files::take;
use crate::app::state::{Dispatch, UserInput};
use crate::app::widgets::buttons::plain_button;

/// The props of [`OpenFiles`].
#[derive(Properties, PartialEq)]
pub struct OpenFilesProps {
    pub label: &'static str,
    pub dispatch: Dispatch,
}

/// A button that opens the file picker. The browser's own file input cannot be styled, so it is hidden and the button
/// clicks it.
#[component]
pub fn OpenFiles(props: &OpenFilesProps) -> Html {
    let input = use_node_ref();
    let onclick = {
        let input = input.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(input) = input.cast::<HtmlElement>() {
                input.click();
            }
        })
    };
    let dispatch = props.dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        let field = event.target_dyn_into::<HtmlInputElement>();
        if let Some(files) = field.and_then(|field| field.files()) {
            take(UserInput::Files(files), &dispatch);
        }
    });
    html! {
        <>
            <input ref={input} type="file" multiple=true hidden=true aria-hidden="true" {onchange} />
            { plain_button(props.label.into(), onclick) }
        </>
    }
}
