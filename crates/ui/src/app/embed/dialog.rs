//! The dialog for authors: what to paste into a page. `www/author.js` fills it, and is loaded when
//! it is opened; it asks for the scenario with an event, which `Around` hears.

use yew::prelude::*;

use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::dialog::{coming, dialog, hidden_dialog};

/// Asks for the scenario that is shown.
pub(super) const ASKS: &str = "paxos:author";

/// The dialog, which Share opens too, and its own button if it is to have one.
pub fn author(page: &Page, dispatch: &Dispatch, has_button: bool) -> Html {
    let content = || html! { <Author /> };
    match has_button {
        true => dialog(Dialog::Embed, None, page, dispatch, content),
        false => hidden_dialog(Dialog::Embed, page, dispatch, content),
    }
}

/// What is in it.
#[component]
fn Author() -> Html {
    html! {
        <>
            <@{"paxos-author"}>{ coming() }</@>
            <script type="module" src="./author.js"></script>
        </>
    }
}
