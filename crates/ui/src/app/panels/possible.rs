//! The list of the values that can still be chosen, and its bands on the time slider.

use std::sync::Arc;

use paxos_scenario::possible::{CannotTell, Possible};
use yew::prelude::*;

use super::sheet::lower_sheet;
use crate::app::browser::focus::focusing;
use crate::app::look::Look;
use crate::app::state::{Action, ClusterAction, Dispatch, Page};
use crate::app::widgets::buttons::IconButton;
use crate::base::t;

/// The most values that get a button.
const MAX_LISTED: usize = 8;
/// The most characters of a value.
const MAX_CHARS: usize = 20;

/// Draws the values, each with a button that plays a future in which it wins, and the reason.
pub fn possible(page: &Page, dispatch: &Dispatch) -> Html {
    if !page.tells_possible() {
        return Html::default();
    }
    let run = &*page.run();
    let look = Look::of(run).shortened(MAX_CHARS);
    let answer = run.built_in().ok_or(CannotTell::OtherProtocol);
    let answer = answer.and_then(|run| Ok((Possible::of(run.cluster())?, run)));
    let content = match answer {
        Err(why) => html! { <p>{ why.to_string() }</p> },
        Ok((possible, run)) => {
            let cluster = run.cluster();
            let names = paxos_sim::simulation::Names::new(&run.scenario().setup, cluster);
            let names = names.shortened(MAX_CHARS);
            let values = possible.values(cluster).into_iter().take(MAX_LISTED);
            let offer = |value| {
                offer(
                    dispatch,
                    cluster.text(value).clone(),
                    names.value_text(value),
                )
            };
            let is_cut_off = |from| cluster.processes().any(|(to, _)| cluster.is_cut(from, to));
            let has_fault = cluster.obstacle().is_some()
                || cluster.processes().any(|(id, it)| !it.up || is_cut_off(id));
            let new = || offer_new(dispatch, cluster.values());
            html! {
                <>
                    <div class="actions">
                        if cluster.chosen().is_some() {
                            <b>{ possible.label(&names) }</b>
                        } else {
                            { for values.map(offer) }{ possible.is_any().then(new) }
                        }
                    </div>
                    <p>
                        { look.phrase(&possible.reason(&names)) }
                        if has_fault && cluster.chosen().is_none() { { " " }{ t!("Crashed processes can restart, and partitions can heal.") } }
                    </p>
                </>
            }
        }
    };
    let heading = if run.cluster().chosen().is_some() {
        t!("Possible values")
    } else {
        t!("Can still be chosen")
    };
    html! { <section class="possible" aria-label={heading}><h2>{ heading }</h2>{ content }</section> }
}

fn offer(dispatch: &Dispatch, value: Arc<str>, label: String) -> Html {
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_| {
        dispatch.dispatch(Action::Cluster(ClusterAction::PlayFuture(value.clone())));
        lower_sheet(&dispatch);
    });
    let button = IconButton {
        hint: Some(t!("Play a future in which this value is chosen").into()),
        ..IconButton::new(icondata_lu::LuPlay, label)
    };
    // The button disappears once its value is chosen.
    button.draw(onclick.reform(focusing(".controls .primary, .walk .next")))
}

/// Draws the button for a value that is not among the `proposed` ones.
fn offer_new(dispatch: &Dispatch, proposed: &[Arc<str>]) -> Html {
    let mut value = String::from("cake");
    while proposed.iter().any(|known| **known == value) {
        value.push('!');
    }
    offer(dispatch, value.into(), t!("any new value").into())
}
