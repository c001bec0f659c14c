//! The page's header: the name of the run, Undo, Share and the menu.

use yew::prelude::*;

use super::help::help;
use super::language::language_switch;
use super::theme::Theme;
use crate::app::browser::focus::focus_stage;
use crate::app::embed::author;
use crate::app::lessons::quiz::quiz_item;
use crate::app::parts::PARTS;
use crate::app::playback::controls::{options, undo_and_redo};
use crate::app::present::presents;
use crate::app::session::share::share;
use crate::app::state::{Action, ClusterAction, Dispatch, Lessons, Page};
use crate::app::timeline::any_rule;
use crate::app::widgets::buttons::IconButton;
use crate::app::widgets::calm::calm;
use crate::app::widgets::menu::Menu;
use crate::app::widgets::search::search_field;
use crate::base::t;

/// Draws the header. `theme` is the one that the URL requests.
pub fn header(page: &Page, dispatch: &Dispatch, theme: Option<&'static str>) -> Html {
    calm(page, dispatch, move |page, dispatch| {
        if page.is_lesson_screen() {
            return (PARTS.header.lesson_header)(page, dispatch, theme);
        }
        let skip = Callback::from(|_: MouseEvent| focus_stage());
        // Once the run has started, its caption says what to look at.
        let is_at_start = page.time.instant.get() == 0.0 && !page.time.mode.is_playing();
        let tidy = IconButton::new(icondata_lu::LuLayoutGrid, t!("Tidy up"));
        html! {
            <header class="top toolbar">
                <button type="button" class="skip" onclick={skip}>{ t!("Skip to the cluster") }</button>
                { (PARTS.header.brand)(dispatch) }
                { (PARTS.header.library)(page, dispatch) }
                <p class="summary">if is_at_start { <span>{ page.scenario().shown_summary() }</span> }</p>
                { search_field("floating", dispatch) }
                { undo_and_redo(page, dispatch) }
                { share(page, dispatch) }
                <Menu class="popup">
                    { options(page, dispatch) }
                    { tidy.sending(dispatch, Action::Cluster(ClusterAction::Tidy)) }
                    { any_rule(dispatch) }
                    if Page::HAS_QUIZ { { quiz_item(page, dispatch) } }
                    { presents(dispatch) }
                    { (PARTS.header.menu_links)(page) }
                    { site_items(page, dispatch, theme) }
                </Menu>
                { author(page, dispatch) }
            </header>
        }
    })
}

/// Draws the items with which every menu ends.
pub fn site_items(page: &Page, dispatch: &Dispatch, theme: Option<&'static str>) -> Html {
    html! { <><hr />{ language_switch() }<Theme wanted={theme} />{ help(page, dispatch) }</> }
}
