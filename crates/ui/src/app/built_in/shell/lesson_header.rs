//! The header during a lesson.

use yew::prelude::*;

use crate::app::browser::focus::focus_stage;
use crate::app::built_in::lessons::challenges::challenges_dialog;
use crate::app::built_in::lessons::library::{lessons_button, shown_title};
use crate::app::built_in::navigation::brand;
use crate::app::embed::author;
use crate::app::lessons::quiz::quiz_switch;
use crate::app::playback::controls::speed;
use crate::app::present::presents;
use crate::app::session::share::share;
use crate::app::shell::help::help;
use crate::app::shell::language::language_switch;
use crate::app::shell::theme::Theme;
use crate::app::state::{Action, Dispatch, Page, Screen, ScreenAction};
use crate::app::timeline::any_rule;
use crate::app::widgets::buttons::press;
use crate::app::widgets::menu::Menu;
use crate::base::t;
use crate::scenario::{COURSE, Scenario};

/// Draws the header. `views` are the buttons that open panels.
pub fn header(page: &Page, dispatch: &Dispatch, views: Html, theme: Option<&'static str>) -> Html {
    let session = page.session.borrow();
    let scenario = session.run().scenario();
    let leave = press(
        dispatch,
        Action::Screen(ScreenAction::Enter(Screen::Build)),
        None,
    )
    .reform(|event| {
        // The clicked button disappears, so move the focus.
        focus_stage();
        event
    });
    let leave = html! { <button type="button" class="leave" onclick={leave}>{ t!("Open in sandbox") }</button> };
    html! {
        <header class="top lesson">
            { brand(dispatch) }
            <p class="crumb">{ for place(scenario) }<span>{ shown_title(page, session.run()) }</span></p>
            { lessons_button(page, dispatch) }
            { leave.clone() }
            <Menu label={t!("More")} sign="⋯" class="popup">
                // This button is repeated in the menu for phones, which have no room for it in the header.
                { leave }
                { views }
                { any_rule(dispatch) }
                { quiz_switch(page, dispatch) }
                { speed(page, dispatch) }
                { share(page, dispatch) }
                { author(page, dispatch, false) }
                { presents(dispatch) }
                { challenges_dialog(page, dispatch) }
                if page.embed.is_none() { { language_switch() } }
                <Theme wanted={theme} />
                { help(page, dispatch) }
            </Menu>
        </header>
    }
}

/// Draws the lesson's number in the course, if it has one.
fn place(scenario: &Scenario) -> Option<Html> {
    let index = COURSE.iter().position(|lesson| lesson.id == scenario.id)?;
    let (place, count) = (index + 1, COURSE.len());
    Some(html! { <b>{ t!("Lesson {number} of {count}", number = place) }</b> })
}
