//! The row below the picture of the cluster: the legend of its symbols, and the switches for the diagram and the ballot table.

use yew::prelude::*;

use crate::app::log_table::TablePlace;
use crate::app::state::{Action, Dispatch, Editing, Page, ViewAction};
use crate::app::widgets::buttons::press;
use crate::app::widgets::drawing::markup;
use crate::base::i18n::translate;
use crate::base::t;
use crate::view::profile::Symbol;

/// Draws the row, if the protocol has a legend. The row keeps its height while the legend is empty.
pub fn legend(page: &Page, dispatch: &Dispatch, place: TablePlace) -> Html {
    if (page.profile().legend)(&page.scenario().setup).is_empty() {
        return Html::default();
    }
    let entry = |&(symbol, means): &(Symbol, &'static str)| {
        html! { <li><svg viewBox="0 0 18 14" aria-hidden="true">{ markup(&symbol.draw()) }</svg>{ translate(means) }</li> }
    };
    html! {
        <div class="legend">
            <ul aria-label={t!("Legend")}>{ for page.forecast().legend.iter().map(entry) }</ul>
            { diagram_switch(page, dispatch) }
            { table_switch(page, dispatch, place) }
        </div>
    }
}

/// Draws the button in a sandbox that has a run or a script. Elsewhere, the one in the menu or the embed's bar is enough.
fn diagram_switch(page: &Page, dispatch: &Dispatch) -> Option<Html> {
    let is_open = page.shows_diagram();
    let has_commands = page.scenario().commands().next().is_some();
    let has_run =
        is_open || page.panels.text || has_commands || page.session.borrow().run().is_touched();
    if page.embed.is_some() || !page.is_sandbox() || !has_run {
        return None;
    }
    let onclick = press(
        dispatch,
        Action::View(ViewAction::ShowDiagram(!is_open)),
        None,
    );
    Some(
        html! { <button type="button" class="roomy" aria-pressed={is_open.to_string()} {onclick}>{ t!("Diagram") }</button> },
    )
}

/// Draws the button that turns to a table behind the stage. In a sandbox with rival proposers, it also switches the
/// table on and off.
fn table_switch(page: &Page, dispatch: &Dispatch, place: TablePlace) -> Option<Html> {
    let is_on = page.shows_ballots();
    let proposers = page
        .scenario()
        .setup
        .processes
        .iter()
        .filter(|spec| spec.roles.proposer)
        .count();
    let (is_pressed, action) = if is_on && place == TablePlace::Behind {
        let is_in_front = page.are_ballots_in_front();
        (is_in_front, ViewAction::TurnToBallots(!is_in_front))
    } else if page.offers_ballots() && page.is_sandbox() && (is_on || proposers > 1) {
        (is_on, ViewAction::ShowBallots(!is_on))
    } else {
        return None;
    };
    let onclick = press(dispatch, Action::View(action), None);
    Some(
        html! { <button type="button" aria-pressed={is_pressed.to_string()} title={t!("Each acceptor’s promises and votes, by ballot")} {onclick}>{ t!("Table") }</button> },
    )
}
