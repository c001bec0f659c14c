//! The Embed dialog, which gives authors the HTML to paste into their page. `www/author.js` is loaded on demand and
//! fills it. That script requests the scenario with a DOM event, which `HostBridge` answers.

use yew::prelude::*;

use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::dialog::{dialog, hidden_dialog, loading_placeholder};

/// The name of the DOM event that requests the shown scenario.
pub(super) const REQUEST_EVENT: &str = "paxos:author";

/// Draws the Embed dialog, with its own button if `has_button`. The Share dialog can open it too.
pub fn author(page: &Page, dispatch: &Dispatch, has_button: bool) -> Html {
    let content = || html! { <Author /> };
    match has_button {
        true => dialog(Dialog::Embed, None, page, dispatch, content),
        false => hidden_dialog(Dialog::Embed, page, dispatch, content),
    }
}

/// The content of the dialog: the custom element that `author.js` defines.
#[component]
fn Author() -> Html {
    html! {
        <>
            <@{"paxos-author"}>{ loading_placeholder() }</@>
            <script type="module" src="./author.js"></script>
        </>
    }
}
