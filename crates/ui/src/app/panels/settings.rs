//! The settings panel: quorums, the network, timers, leases, membership changes, and the view of the stage.

use yew::prelude::*;

use super::network::network;
use crate::app::parts::PARTS;
use crate::app::stage::{ZOOM_STEP, zoom};
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page, Timing, ViewAction};
use crate::app::widgets::buttons::{button_unless, press};
use crate::app::widgets::choice::Choice;
use crate::base::i18n::translate;
use crate::base::t;
use crate::simulation::{Millis, Setup};
use crate::view::frame::CLOSEST;
use crate::view::profile::{Setting, Target};

/// Draws the panel.
pub fn settings(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let setup = &run.scenario().setup;
    html! {
        <section class="settings" aria-label={t!("Settings")}>
            <h2 class="unseen">{ t!("Settings") }</h2>
            <div class="choices">
                { for (page.profile().settings)(setup).into_iter().map(|setting| choice(setting, setup, dispatch)) }
            </div>
            { (PARTS.side.quorums)(run.cluster(), setup, dispatch) }
            <h3>{ t!("Network") }</h3>
            { network(page, run.cluster(), dispatch) }
            <h3>{ t!("View") }</h3>
            if page.offers_ballots() { { table_switch(page, dispatch) } }
            { zoom_buttons(page, dispatch) }
        </section>
    }
}

/// Draws the switch for the ballot table, which links and exports keep.
fn table_switch(page: &Page, dispatch: &Dispatch) -> Html {
    let is_on = page.shows_ballots();
    let onclick = press(dispatch, Action::View(ViewAction::ShowBallots(!is_on)));
    html! {
        <label class="row">
            <span>{ t!("Ballot table with the cluster") }</span>
            <input type="checkbox" class="toggle" role="switch" checked={is_on} {onclick} />
        </label>
    }
}

fn zoom_buttons(page: &Page, dispatch: &Dispatch) -> Html {
    let reached = |scale: f64, why: &'static str| (page.stage.view.scale == scale).then_some(why);
    let whole = reached(1.0, t!("everything is shown"));
    let closest = reached(CLOSEST, t!("this is the maximum zoom"));
    html! {
        <div class="actions">
            { button_unless(dispatch, zoom(page, ZOOM_STEP), closest, t!("Zoom in").into(), None) }
            { button_unless(dispatch, zoom(page, 1.0 / ZOOM_STEP), whole, t!("Zoom out").into(), None) }
            { button_unless(dispatch, zoom(page, 0.01), whole, t!("Fit").into(), Some(t!("Fit: show everything").into())) }
        </div>
    }
}

/// Draws the dropdown of one setting. It includes the current value, even if that is not among the offered ones.
fn choice(setting: Setting, setup: &Setup, dispatch: &Dispatch) -> Html {
    let unlisted = setting.value.filter(|it| !setting.offered.contains(it));
    let unit = setting.unit;
    let option = |it: &u32| (it.to_string().into(), format!("{it}{unit}").into());
    let off = setting.off.map(|off| ("".into(), translate(off).into()));
    let numbers = unlisted.iter().chain(setting.offered).map(option);
    let options: Vec<_> = off.into_iter().chain(numbers).collect();
    let (dispatch, before) = (dispatch.clone(), (Timing::of(setup), setup.extensions));
    let onchoose = Callback::from(move |chosen: String| {
        let (chosen, (mut timing, mut extensions)) = (chosen.parse().ok(), before);
        dispatch.dispatch(Action::Cluster(match setting.target {
            Target::Timing(set) => {
                set(&mut timing, chosen.map(|it: u32| Millis(it.into())));
                ClusterAction::SetTiming(timing)
            }
            Target::Extensions(set) => {
                set(&mut extensions, chosen);
                ClusterAction::SetExtensions(extensions.into())
            }
        }));
    });
    let value = setting.value.map_or_default(|it| it.to_string());
    html! { <Choice label={translate(setting.label)} {value} {options} {onchoose} /> }
}
