//! The dropdowns in which the user chooses the model checker's bounds and property.

use yew::prelude::*;

use crate::app::widgets::choice::Choice;
use crate::protocol::ProtocolName;
use crate::view::profile::Bound;
use crate::view::registry::profile;
use paxos_scenario::question::{Outline, properties};

use super::worker::Bounds;

/// Draws the dropdowns that apply to this protocol.
pub(super) fn choices(
    protocol: ProtocolName,
    outline: Option<&Outline>,
    bounds: &UseStateHandle<Bounds>,
) -> Html {
    let choose = |change: fn(&mut Bounds, String)| {
        let bounds = bounds.clone();
        Callback::from(move |chosen: String| {
            let mut now = (*bounds).clone();
            change(&mut now, chosen);
            bounds.set(now);
        })
    };
    let number = |number: Option<u32>| number.map_or_default(|it| it.to_string());
    // “Automatic” has an empty value, which parses to `None`.
    let numbers = |most: u32, first: &'static str| {
        let numbers = (1..=most).map(|it| (it.to_string().into(), it.to_string().into()));
        let all = [("".into(), first.into())].into_iter().chain(numbers);
        all.collect::<Vec<(AttrValue, AttrValue)>>()
    };
    let named = |pairs: &[(&'static str, &'static str)]| {
        let pairs = pairs.iter();
        pairs
            .map(|&(value, text)| (AttrValue::from(value), AttrValue::from(text)))
            .collect::<Vec<_>>()
    };
    html! {
        <>
            if profile(protocol).bounds.contains(&Bound::Ballots) {
                <Choice label="Ballots" value={number(bounds.ballots)} options={numbers(5, "automatic")}
                    onchoose={choose(|bounds, chosen| bounds.ballots = chosen.parse().ok())} />
            }
            if profile(protocol).bounds.contains(&Bound::Slots) {
                <Choice label="Slots" value={number(bounds.slots)} options={numbers(4, "automatic")}
                    onchoose={choose(|bounds, chosen| bounds.slots = chosen.parse().ok())} />
            }
            <Choice label="Symmetry" value={bounds.symmetry.clone()} options={named(&[("", "on"), ("none", "off")])}
                onchoose={choose(|bounds, chosen| bounds.symmetry = chosen)} />
            <Choice label="Memory" value={number(bounds.memory)}
                options={named(&[("256", "256 MiB"), ("", "1 GiB"), ("3072", "3 GiB")])}
                onchoose={choose(|bounds, chosen| bounds.memory = chosen.parse().ok())} />
            <Choice label="Property" value={bounds.property.clone()} options={named(&offered(protocol, outline))}
                onchoose={choose(|bounds, chosen| bounds.property = chosen)} />
        </>
    }
}

/// Returns the properties to choose from, with their labels. The default comes first and has an empty value.
fn offered(protocol: ProtocolName, outline: Option<&Outline>) -> Vec<(&'static str, &'static str)> {
    let default = outline.map_or("agreement", |outline| outline.property);
    let label = |name| match name {
        "all" => "all invariants",
        "decides" => profile(protocol).liveness,
        name => name,
    };
    let names = properties(protocol).into_iter().map(|(name, _)| name);
    let others = names.filter(|&name| name != default && name != "all");
    let mut offered = vec![("", label(default)), ("all", label("all"))];
    offered.extend(others.map(|name| (name, label(name))));
    offered
}
