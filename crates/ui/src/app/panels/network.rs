//! The network's settings: loss, duplication and delay.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::base::t;
use crate::simulation::{Chance, Cluster, Command, DelayRange, NetworkChange};

use crate::app::browser::dom::on_typed;
use crate::app::state::{Action, ClusterAction, DeliveryAction, Dispatch, Page};
use crate::app::widgets::buttons::{button, command_button, sender};

/// The longest delay that the sliders offer, in milliseconds.
const LONGEST: u32 = 400;

/// Draws the sliders, and the buttons that hold and release all messages.
pub(super) fn network(page: &Page, cluster: &Cluster, dispatch: &Dispatch) -> Html {
    html! {
        if page.is_manual() {
            <p>{ t!("Manual delivery is on: no time passes, and you deliver each message. Play does that for you.") }</p>
            <div class="actions">
                { button(dispatch, Action::Delivery(DeliveryAction::Timed), t!("Turn off manual delivery")) }
            </div>
        } else {
            if cluster.network().hold { <p>{ t!("The network holds every message until you or the script release it.") }</p> }
            { sliders(cluster, dispatch) }
            <div class="actions">
                { command_button(cluster, dispatch, Command::Hold { message: None }, t!("Hold all messages")) }
                { command_button(cluster, dispatch, Command::Release { message: None }, t!("Release all messages")) }
            </div>
        }
    }
}

/// Draws the sliders for loss, duplication and delay.
fn sliders(cluster: &Cluster, dispatch: &Dispatch) -> Html {
    let network = cluster.network();
    let (shortest, longest) = network.delay();
    let set = |edit: fn(&mut NetworkChange, u32, (u32, u32))| {
        sender(dispatch, move |value: u32| {
            let mut change = NetworkChange::default();
            edit(&mut change, value, (shortest, longest));
            let command = Command::Network { change };
            Some(Action::Cluster(ClusterAction::Do(command)))
        })
    };
    let loss = set(|change, percent, _| change.loss = chance(percent));
    let duplicate = set(|change, percent, _| change.duplicate = chance(percent));
    // Moving one bound of the delay past the other moves both.
    let least = set(|change, to, (_, most)| change.delay = DelayRange::new(to, most.max(to)).ok());
    let most = set(|change, to, (least, _)| change.delay = DelayRange::new(least.min(to), to).ok());
    html! {
        <div class="sliders">
            <Slider label={t!("Loss")} unit="%" most={100} value={percent(network.loss)} onset={loss} />
            <Slider label={t!("Duplication")} unit="%" most={100} value={percent(network.duplicate)} onset={duplicate} />
            <Slider label={t!("Shortest delay")} unit="ms" most={LONGEST} value={shortest} onset={least} />
            <Slider label={t!("Longest delay")} unit="ms" most={LONGEST} value={longest} onset={most} />
        </div>
    }
}

fn percent(chance: Chance) -> u32 {
    chance.per_million() / 10_000
}

fn chance(percent: u32) -> Option<Chance> {
    Chance::per_million_of(percent.min(100) * 10_000)
}

#[derive(Properties, PartialEq)]
struct SliderProps {
    label: &'static str,
    unit: &'static str,
    most: u32,
    value: u32,
    onset: Callback<u32>,
}

/// A slider whose number follows the thumb. The value is applied when the thumb is released.
#[component]
fn Slider(props: &SliderProps) -> Html {
    let shown = use_state(|| None::<u32>);
    let preview = shown.setter();
    let oninput = on_typed(move |value| preview.set(value.parse().ok()));
    let onchange = {
        let (shown, onset) = (shown.clone(), props.onset.clone());
        Callback::from(move |event: Event| {
            let slider: HtmlInputElement = event.target_unchecked_into();
            if let Ok(value) = slider.value().parse() {
                onset.emit(value);
            }
            // Show the network's actual value again, even if the change was refused.
            shown.set(None);
        })
    };
    let value = shown.unwrap_or(props.value);
    // A scenario's script may have set a value above the slider's maximum, so extend the slider to it.
    let most = props.most.max(value);
    html! {
        <label class="slider">
            <span>{ props.label }</span>
            <input type="range" aria-label={props.label} min="0" max={most.to_string()} value={value.to_string()}
                aria-valuetext={format!("{value} {}", props.unit)} {oninput} {onchange} />
            <output>{ format!("{value} {}", props.unit) }</output>
        </label>
    }
}
