//! The suggestion at the end of a lesson.

use yew::prelude::*;

use crate::app::browser::focus::{focus_next_button, focus_soon};
use crate::app::state::{
    Action, Dispatch, OpenAction, Page, Screen, ScreenAction, Suggestion, Tab, ViewAction,
};
use crate::scenario::built_in;

/// Draws the button that leads to where the reader can follow the lesson's suggestion.
pub fn follow_suggestion(page: &Page, dispatch: &Dispatch) -> Option<Html> {
    let suggestion = Suggestion::of(page.lesson()?)?;
    let label = match suggestion {
        Suggestion::Scenario(id) => format!("Open “{}”", built_in(id)?.title),
        _ if !page.is_sandbox() => "Try it in the sandbox".into(),
        Suggestion::Rule(_) | Suggestion::Sandbox => return None,
    };
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_| {
        if let Suggestion::Scenario(id) = suggestion {
            focus_next_button();
            return dispatch.dispatch(Action::Open(OpenAction::Next(id)));
        }
        dispatch.dispatch(Action::Screen(ScreenAction::Enter(Screen::Build)));
        if let Suggestion::Rule(_) = suggestion {
            dispatch.dispatch(Action::View(ViewAction::ShowTab(Tab::Rules)));
            focus_soon(".switch.suggested input");
        }
    });
    Some(html! { <button type="button" {onclick}>{ label }</button> })
}
