//! The row below the picture of the cluster: the legend of its symbols, and the switch to the ballot table.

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
    let entry = |&(sign, means): &(Symbol, &'static str)| {
        html! { <li>{ symbol(sign) }{ translate(means) }</li> }
    };
    html! {
        <div class="legend">
            <ul aria-label={t!("Legend")}>{ for page.forecast().legend.iter().map(entry) }</ul>
            { table_switch(page, dispatch, place) }
        </div>
    }
}

/// Draws one of the legend's symbols.
pub fn symbol(symbol: Symbol) -> Html {
    html! { <svg viewBox="0 0 18 14" aria-hidden="true">{ markup(&symbol.draw()) }</svg> }
}

/// Draws the button that turns to a table behind the stage.
fn table_switch(page: &Page, dispatch: &Dispatch, place: TablePlace) -> Option<Html> {
    if !page.shows_ballots() || place != TablePlace::Behind {
        return None;
    }
    let is_pressed = page.are_ballots_in_front();
    // The sandbox has the table in its panel, unless a note turns to it.
    if page.is_sandbox() && page.embed.is_none() && !page.teaching.presents && !is_pressed {
        return None;
    }
    let turn = Action::View(ViewAction::TurnToBallots(!is_pressed));
    let onclick = press(dispatch, turn);
    Some(
        html! { <button type="button" aria-pressed={is_pressed.to_string()} title={t!("Each acceptor’s promises and votes, by ballot")} {onclick}>{ t!("Table") }</button> },
    )
}
