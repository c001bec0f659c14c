//! Challenges, trace validation and the model checker, which only the built-in protocols have.

use yew::prelude::*;

use super::check::Check;
use super::lessons::challenges::{challenge_card, challenges_dialog};
use super::text_panel::TextPanel;
use super::trace_check::trace_card;
use crate::app::browser::focus::focus_soon;
use crate::app::state::{Action, ViewAction};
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
            if page.panels.text && page.is_sandbox() { <TextPanel page={page.clone()} dispatch={dispatch.clone()} /> }
        </>
    }
}

/// Draws the model checker's panel. `begins` starts a check at once.
pub fn checker(page: &Page, dispatch: &Dispatch, begins: bool, onclose: Callback<()>) -> Html {
    html! { <Check page={page.clone()} dispatch={dispatch.clone()} {begins} {onclose} /> }
}

/// Draws the buttons that open the run as text, and the model checker.
pub fn panel_buttons(
    page: &Page,
    dispatch: &Dispatch,
    is_checker_open: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <>
            { text_button(page, dispatch) }
            <button type="button" aria-label={t!("opens English" @ "Check every schedule")} title={t!("Check every schedule with the model checker")}
                aria-expanded={is_checker_open.to_string()} {onclick}>{ t!("opens English" @ "Check") }</button>
        </>
    }
}

fn text_button(page: &Page, dispatch: &Dispatch) -> Html {
    let is_open = page.panels.text;
    let onclick =
        press(dispatch, Action::View(ViewAction::ShowText(!is_open)), None).reform(move |event| {
            if !is_open {
                focus_soon(".script");
            }
            event
        });
    html! { <button type="button" title={t!("Write, edit or copy this run as text")} aria-expanded={is_open.to_string()} {onclick}>{ t!("Text") }</button> }
}
