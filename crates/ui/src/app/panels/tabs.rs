//! The panel and its tabs. It is a column in a wide window, and a sheet on a phone.

use yew::prelude::*;

use super::event_list::EventList;
use super::message_list::in_flight;
use super::possible::possible;
use super::process_states::process_states;
use super::settings::settings;
use super::sheet::lower_sheet;
use crate::app::browser::focus::{focus, focus_stage};
use crate::app::browser::identity::ByAddress;
use crate::app::browser::storage::write;
use crate::app::parts::PARTS;
use crate::app::playback::painter::{Painter, PainterProps};
use crate::app::stage::plans::plan_list;
use crate::app::state::{Action, Dialog, Dispatch, Page, Tab, ViewAction};
use crate::app::timeline::timeline;
use crate::app::widgets::buttons::{close_button, press};
use crate::app::widgets::calm::{calm, calm_if, throttled};
use crate::base::i18n::translate;
use crate::base::t;

/// The storage key of the sandbox's open tab. Its value may have several names, separated by spaces.
const SAVED: &str = "paxos-panels";

/// Returns the tab that the user left open, unless its sheet would cover the stage.
#[cfg(not(feature = "programs"))]
pub fn saved_tab() -> Option<Tab> {
    use crate::app::browser::dom::{ONE_COLUMN, window_size};

    let (width, _) = window_size();
    if width <= ONE_COLUMN {
        return None;
    }
    let saved = crate::app::browser::storage::read(SAVED)?;
    let mut tabs = Tab::LISTS.iter().chain(PARTS.side.tabs).copied();
    tabs.find(|tab| saved.split(' ').any(|name| name == tab.name()))
}

/// Draws the tabs, and the content of the open one. A closed panel does not render again for each event of playback.
pub fn panel(page: &Page, dispatch: &Dispatch, painter: ByAddress<Painter>) -> Html {
    let is_closed = page.tab().is_none();
    calm_if(is_closed, page, dispatch, move |page, dispatch| {
        html! { <Panel page={page.clone()} dispatch={dispatch.clone()} painter={painter.clone()} /> }
    })
}

#[component]
fn Panel(props: &PainterProps) -> Html {
    let PainterProps { page, dispatch, .. } = props;
    let open = page.tab();
    let is_first = use_mut_ref(|| true);
    use_effect_with(page.panels.tab, move |tab| {
        if !is_first.replace(false) && PARTS.side.saves_panels {
            write(SAVED, tab.map_or("", Tab::name));
        }
    });
    // Whatever the user opens from the list of scenarios must not start behind a sheet.
    let lowering = dispatch.clone();
    use_effect_with(page.dialog, move |&dialog| {
        if dialog == Some(Dialog::Scenarios) {
            lower_sheet(&lowering);
        }
    });
    // The model checker stays mounted as it was last shown, so that its search goes on and its result is kept.
    let checker = use_mut_ref(Html::default);
    if open == Some(Tab::Check) {
        *checker.borrow_mut() = (PARTS.side.checker)(page, dispatch);
    }
    let close = {
        let (dispatch, opener) = (dispatch.clone(), open.map(tab_of));
        Callback::from(move |()| {
            focus_stage();
            opener.inspect(|&tab| focus_tab(tab));
            dispatch.dispatch(Action::View(ViewAction::ClosePanel));
        })
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && open.is_some() {
                event.stop_propagation();
                close.emit(());
            }
        })
    };
    let close = close.reform(|_: MouseEvent| ());
    let name = open.map(|tab| tab_of(tab).name());
    html! {
        <section class="details" aria-label={t!("Details")} hidden={open.is_none() && !page.is_sandbox()} {onkeydown}>
            <div class="scrim" hidden={open.is_none()} onclick={close.clone()} />
            { calm(page, dispatch, tabs) }
            <div class="sheet" hidden={open.is_none()}>
                <header role="none">
                    <b aria-hidden="true">{ name.map(translate) }</b>
                    { close_button(t!("Close the panel").into(), close) }
                </header>
                <div class="panel" role="tabpanel" id="tab-panel" aria-labelledby={name.map(|name| format!("tab-{name}"))}>
                    { open.map(|tab| content(tab, props)).unwrap_or_default() }
                    <div class="kept" hidden={open != Some(Tab::Check)}>{ checker.borrow().clone() }</div>
                </div>
            </div>
        </section>
    }
}

/// Returns the tab under which a view is found.
fn tab_of(view: Tab) -> Tab {
    if Tab::LISTS.contains(&view) {
        Tab::Events
    } else {
        view
    }
}

fn focus_tab(tab: Tab) {
    focus(&format!("#tab-{}", tab.name()));
}

/// Returns the action that opens a tab, or closes the panel if that tab is open.
pub fn panel_toggle(tab: Tab, is_open: bool) -> Action {
    Action::View(if is_open {
        ViewAction::ClosePanel
    } else {
        ViewAction::ShowTab(tab)
    })
}

/// Draws the row of tabs. Pressing the open one closes the panel.
fn tabs(page: &Page, dispatch: &Dispatch) -> Html {
    let is_offered = |tab: &Tab| page.is_sandbox() || !matches!(tab, Tab::Text | Tab::Settings);
    let offered = Vec::from_iter(PARTS.side.tabs.iter().copied().filter(is_offered));
    let open = page.tab().map(tab_of);
    let draw = |(index, &tab): (usize, &Tab)| {
        let is_open = open == Some(tab);
        let onclick = press(dispatch, panel_toggle(tab, is_open));
        let (tabs, send) = (offered.clone(), dispatch.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" => index + 1,
                "ArrowLeft" => index + tabs.len() - 1,
                "Home" => 0,
                "End" => tabs.len() - 1,
                _ => return,
            };
            event.prevent_default();
            let next = tabs[next % tabs.len()];
            focus_tab(next);
            send.dispatch(Action::View(ViewAction::ShowTab(next)));
        });
        // One tab is a tab stop, and the arrow keys move between tabs.
        let is_stop = is_open || open.is_none() && index == 0;
        html! {
            <button key={tab.name()} type="button" role="tab" id={format!("tab-{}", tab.name())} aria-controls="tab-panel"
                aria-label={(tab == Tab::Check).then(|| t!("opens English" @ "Check every schedule"))}
                aria-selected={is_open.to_string()} tabindex={if is_stop { "0" } else { "-1" }}
                {onclick} {onkeydown}>{ translate(tab.name()) }</button>
        }
    };
    html! { <div class="tabs" role="tablist" aria-label={t!("Details")}>{ for offered.iter().enumerate().map(draw) }</div> }
}

/// Draws the switch between the views of the tab Events.
fn lists(page: &Page, dispatch: &Dispatch) -> Html {
    let is_offered = |tab: &Tab| *tab != Tab::Ballots || page.offers_ballots();
    let draw = |tab: Tab| {
        let label = if tab == Tab::Events {
            t!("History")
        } else {
            translate(tab.name())
        };
        let onclick = press(dispatch, Action::View(ViewAction::ShowTab(tab)));
        html! { <button type="button" aria-pressed={(page.tab() == Some(tab)).to_string()} {onclick}>{ label }</button> }
    };
    html! { <div class="segments" role="group" aria-label={t!("View")}>{ for Tab::LISTS.into_iter().filter(is_offered).map(draw) }</div> }
}

fn content(tab: Tab, props: &PainterProps) -> Html {
    let (page, dispatch, painter) = (&props.page, &props.dispatch, &props.painter);
    let view = match tab {
        Tab::Ballots if page.offers_ballots() => {
            (PARTS.stage.ballot_panel)(page, painter, dispatch)
        }
        Tab::Events | Tab::Ballots => {
            html! { <EventList playback={page.playback()} dispatch={dispatch.clone()} /> }
        }
        Tab::Messages => {
            html! { <div class="lists">{ in_flight(page, dispatch) }{ plan_list(page, dispatch) }</div> }
        }
        Tab::State => process_states(page),
        Tab::Diagram => timeline(page, dispatch, &painter.0),
        Tab::Rules => (PARTS.side.rules)(page, dispatch),
        Tab::Text => (PARTS.side.text)(page, dispatch),
        Tab::Settings => settings(page, dispatch),
        Tab::Check => Html::default(),
    };
    if tab_of(tab) != Tab::Events {
        return view;
    }
    html! { <>{ calm(page, dispatch, lists) }{ view }if page.is_sandbox() { { throttled(page, dispatch, possible) } }</> }
}
