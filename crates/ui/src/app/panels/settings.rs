//! The settings panel: quorums, the network, timers, leases and membership changes.

use yew::prelude::*;

use super::network::network;
use crate::app::parts::PARTS;
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page, Timing};
use crate::app::widgets::buttons::close_button;
use crate::app::widgets::choice::Choice;
use crate::base::i18n::translate;
use crate::base::t;
use crate::simulation::{Millis, Setup};
use crate::view::profile::{Setting, Target};

/// Draws the panel.
pub fn settings(page: &Page, dispatch: &Dispatch, onclose: &Callback<()>) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let setup = &run.scenario().setup;
    let onclose = onclose.reform(|_: MouseEvent| ());
    html! {
        <section class="card inspector settings" aria-labelledby="settings-title">
            <header>
                <h2 id="settings-title">{ t!("Settings") }</h2>
                { close_button(t!("Close the settings").into(), onclose) }
            </header>
            <div class="choices">
                { for (page.profile().settings)(setup).into_iter().map(|setting| choice(setting, setup, dispatch)) }
            </div>
            { (PARTS.side.quorums)(run.cluster(), setup, dispatch) }
            <h3>{ t!("Network") }</h3>
            { network(page, run.cluster(), dispatch) }
        </section>
    }
}

/// Draws the dropdown of one setting. It includes the current value, even if that is not among the offered ones.
fn choice(setting: Setting, setup: &Setup, dispatch: &Dispatch) -> Html {
    let unlisted = setting.value.filter(|it| !setting.offered.contains(it));
    let option = |number: &u32| {
        (
            number.to_string().into(),
            format!("{number}{}", setting.unit).into(),
        )
    };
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
    let value = setting.value.map_or(String::new(), |it| it.to_string());
    html! { <Choice label={translate(setting.label)} {value} {options} {onchoose} /> }
}
