//! The field that searches the whole site. `www/site-search.js` draws its results, so the app holds no index.

use yew::prelude::*;

use super::icon::icon;
use crate::app::browser::dom::closest;
use crate::app::browser::focus::focus_soon;
use crate::app::state::{Action, Dispatch, Lessons, OpenAction, Page};
use crate::base::t;
use crate::scenario::IDS;

/// Draws the field. `class` is `floating` if its results cover what is below it.
pub fn search_field(class: &'static str, dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    // A scenario opens without loading the page again, so that Undo can return to the current run.
    let onclick = move |event: MouseEvent| {
        if !Page::HAS_COURSE || event.ctrl_key() || event.meta_key() || event.shift_key() {
            return;
        }
        let id = closest(&event, "a").and_then(|link| link.get_attribute("data-opens"));
        if let Some(id) = IDS.iter().find(|it| Some(**it) == id.as_deref()) {
            event.prevent_default();
            dispatch.dispatch(Action::Open(OpenAction::BuiltIn(id)));
            // A lesson has a stage of its own, which does not exist yet.
            focus_soon("svg.stage");
        }
    };
    let label = t!("Search, or ask a question");
    html! {
        <div class={classes!("site-search", class)} role="search" {onclick}>
            { icon(icondata_lu::LuSearch) }
            <input type="search" aria-label={label} placeholder={label} autocomplete="off" />
            <div class="found"><p role="status" /><div /></div>
        </div>
    }
}
