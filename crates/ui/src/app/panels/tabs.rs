//! The tabs of the side panel named Details: Events, Rules, Messages and State.

use web_sys::HtmlElement;
use yew::prelude::*;

use super::event_list::EventList;
use super::message_list::in_flight;
use super::process_states::process_states;
use super::spoken_messages::spoken_messages;
use crate::app::browser::dom::{find, reveal};
use crate::app::parts::PARTS;
use crate::app::stage::plans::plan_list;
use crate::app::state::{Action, Dispatch, Page, Tab, ViewAction};
use crate::app::widgets::buttons::press;
use crate::base::i18n::translate;
use crate::base::{mark, t};

/// All tabs, with their names.
pub const TABS: [(Tab, &str); 4] = [
    (Tab::Events, mark!("Events")),
    (Tab::Rules, mark!("Rules")),
    (Tab::Messages, mark!("Messages")),
    (Tab::State, mark!("State")),
];

/// Draws the tabs and the content of the selected one. `onshow` is called when the user clicks a tab.
pub fn tabs(page: &Page, dispatch: &Dispatch, onshow: &Callback<()>) -> Html {
    let shown = TABS.iter().position(|&(tab, _)| tab == page.panels.tab);
    let tab = |index: usize| {
        let (tab, name) = TABS[index];
        let onclick = {
            let (dispatch, onshow) = (dispatch.clone(), onshow.clone());
            Callback::from(move |_: MouseEvent| {
                onshow.emit(());
                // Do not scroll while a process's popover is open, because that would move the tabs behind it.
                if find::<HtmlElement>(".popover").is_none() {
                    reveal_tabs();
                }
                dispatch.dispatch(Action::View(ViewAction::ShowTab(tab)));
            })
        };
        let onkeydown = {
            let dispatch = dispatch.clone();
            Callback::from(move |event: KeyboardEvent| {
                let count = TABS.len();
                let to = match event.key().as_str() {
                    "ArrowRight" => (index + 1) % count,
                    "ArrowLeft" => (index + count - 1) % count,
                    "Home" => 0,
                    "End" => count - 1,
                    _ => return,
                };
                event.prevent_default();
                dispatch.dispatch(Action::View(ViewAction::ShowTab(TABS[to].0)));
                if let Some(tab) = find::<HtmlElement>(&format!("#tab-{}", TABS[to].1)) {
                    let _ = tab.focus();
                }
            })
        };
        let here = shown == Some(index);
        // Only the selected tab is a tab stop, and the arrow keys move between tabs.
        html! {
            <button key={name} type="button" role="tab" id={format!("tab-{name}")} aria-controls="tab-panel"
                aria-selected={here.to_string()} tabindex={if here { "0" } else { "-1" }} {onclick} {onkeydown}>
                { translate(name) }
            </button>
        }
    };
    let close = press(dispatch, Action::View(ViewAction::ShowDetails(false)), None);
    let name = shown.map_or("", |index| TABS[index].1);
    html! {
        <div class="details">
            <div class="tabs" role="tablist" aria-label={t!("Details")}>{ for (0..TABS.len()).map(tab) }</div>
            if page.is_sandbox() {
                <button type="button" class="icon closes" aria-label={t!("Close the details")} onclick={close}>{ "×" }</button>
            }
            <div class="panel" role="tabpanel" id="tab-panel" aria-labelledby={format!("tab-{name}")}>
                { match page.panels.tab {
                    Tab::Events => html! { <EventList playback={page.playback()} dispatch={dispatch.clone()} /> },
                    Tab::Rules => (PARTS.side.rules)(page, dispatch),
                    Tab::State => process_states(page),
                    Tab::Messages => html! { <>{ in_flight(page, dispatch) }{ plan_list(page, dispatch) }</> },
                } }
            </div>
            // The Messages tab has a visible list of the messages in flight. On the other tabs, screen readers get a
            // hidden one.
            if page.panels.tab != Tab::Messages {
                { spoken_messages(page) }
            }
        </div>
    }
}

/// Scrolls to the tabs once they are drawn, because on a phone a lesson's caption can push them out of view.
pub fn reveal_tabs() {
    gloo_timers::callback::Timeout::new(0, || {
        for part in ["#tab-panel", ".side .tabs"].into_iter().filter_map(find) {
            reveal(&part);
        }
    })
    .forget();
}
