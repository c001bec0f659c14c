//! The header during a lesson.

use yew::prelude::*;

use crate::app::browser::focus::focusing_stage;
use crate::app::built_in::lessons::library::{lessons_button, shown_title};
use crate::app::built_in::navigation::brand;
use crate::app::embed::author;
use crate::app::lessons::quiz::quiz_item;
use crate::app::playback::controls::speed;
use crate::app::present::presents;
use crate::app::session::share::share;
use crate::app::shell::header::site_items;
use crate::app::state::{Action, Dispatch, Page, Runs, Screen, ScreenAction, Tab, ViewAction};
use crate::app::timeline::any_rule;
use crate::app::widgets::buttons::{IconButton, press};
use crate::app::widgets::menu::Menu;
use crate::base::t;
use crate::scenario::{COURSE, Scenario};

/// Draws the header.
pub fn header(page: &Page, dispatch: &Dispatch, theme: Option<&'static str>) -> Html {
    let run = &*page.run();
    let enter = press(dispatch, Action::Screen(ScreenAction::Enter(Screen::Build)));
    let mut leave = IconButton::new(icondata_lu::LuSquarePen, t!("Open in sandbox"));
    leave.class = "leave";
    let leave = leave.draw(enter.reform(focusing_stage));
    let details = IconButton::new(icondata_lu::LuPanelRight, t!("Events and rules"));
    // A counterexample is the user's own finding, so Share stays in sight.
    let is_own = page.checked_run().is_some();
    html! {
        <header class="top lesson">
            { brand(dispatch) }
            <p class="crumb">{ for place(run.scenario()) }<span>{ shown_title(page, run) }</span></p>
            { lessons_button(page, dispatch) }
            { leave.clone() }
            if is_own { { share(page, dispatch) } }
            <Menu class="popup">
                // This button is repeated in the menu for phones, which have no room for it in the header.
                { leave }
                { details.sending(dispatch, Action::View(ViewAction::ShowTab(Tab::Events))) }
                { any_rule(dispatch) }
                { quiz_item(page, dispatch) }
                { presents(dispatch) }
                if !is_own { { share(page, dispatch) } }
                { speed(page, dispatch) }
                { site_items(page, dispatch, theme) }
            </Menu>
            { author(page, dispatch) }
        </header>
    }
}

/// Draws the lesson's number in the course, if it has one.
fn place(scenario: &Scenario) -> Option<Html> {
    let index = COURSE.iter().position(|lesson| lesson.id == scenario.id)?;
    let (place, count) = (index + 1, COURSE.len());
    Some(html! { <b>{ t!("Lesson {number} of {count}", number = place) }</b> })
}
