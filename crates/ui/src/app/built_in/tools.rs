//! Challenges, trace validation and the model checker, which only the built-in protocols have.

use yew::prelude::*;

use super::lessons::challenges::{challenge_card, challenges_dialog};
use super::trace_check::trace_card;
use crate::app::state::{Dialog, Dispatch, Page};
use crate::app::widgets::buttons::{plain_button, press};
use crate::app::widgets::dialog;
use crate::base::t;

/// Draws the menu entries for challenges and trace validation.
pub fn more_tools(page: &Page, dispatch: &Dispatch) -> Html {
    let onclick = press(dispatch, dialog::open(Dialog::Trace), None);
    html! { <>{ challenges_dialog(page, dispatch) }{ plain_button(t!("opens English" @ "Check your implementation").into(), onclick) }</> }
}

/// Renders the cards that come first in the side column.
pub fn cards(page: &Page, dispatch: &Dispatch, oncheck: &Callback<MouseEvent>) -> Html {
    html! {
        <>
            { challenge_card(page, dispatch, oncheck) }
            { trace_card(page, dispatch) }
        </>
    }
}
