//! The lists in which the reader chooses the bounds.

use yew::prelude::*;

use crate::app::shell::choice::Choice;
use crate::protocol::single::Invariant;
use crate::protocol::{ProtocolName, multi};
use crate::question::LogQuestion;
use crate::scenario::Scenario;

use super::worker::Bounds;

/// The lists for the cluster of this scenario.
pub(super) fn choices(scenario: &Scenario, bounds: &UseStateHandle<Bounds>) -> Html {
    let protocol = scenario.setup.protocol;
    let is_log = protocol == ProtocolName::MultiPaxos;
    let choose = |change: fn(&mut Bounds, String)| {
        let bounds = bounds.clone();
        Callback::from(move |chosen: String| {
            let mut now = (*bounds).clone();
            change(&mut now, chosen);
            bounds.set(now);
        })
    };
    let number = |number: Option<u32>| number.map_or(String::new(), |it| it.to_string());
    // “Automatic” has an empty value, which is no number.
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
            if protocol.has_ballots() {
                <Choice label="Ballots" value={number(bounds.ballots)} options={numbers(5, "automatic")}
                    onchoose={choose(|bounds, chosen| bounds.ballots = chosen.parse().ok())} />
            }
            if is_log {
                <Choice label="Slots" value={number(bounds.slots)} options={numbers(4, "automatic")}
                    onchoose={choose(|bounds, chosen| bounds.slots = chosen.parse().ok())} />
            }
            <Choice label="Symmetry" value={bounds.symmetry.clone()} options={named(&[("", "on"), ("none", "off")])}
                onchoose={choose(|bounds, chosen| bounds.symmetry = chosen)} />
            <Choice label="Memory" value={number(bounds.memory)}
                options={named(&[("256", "256 MiB"), ("", "1 GiB"), ("3072", "3 GiB")])}
                onchoose={choose(|bounds, chosen| bounds.memory = chosen.parse().ok())} />
            <Choice label="Property" value={bounds.property.clone()} options={named(&properties(scenario, is_log))}
                onchoose={choose(|bounds, chosen| bounds.property = chosen)} />
        </>
    }
}

/// What can be asked for, with its name. What the scenario expects to fail is what one wants to see fail, so it comes
/// first.
fn properties(scenario: &Scenario, is_log: bool) -> Vec<(&'static str, &'static str)> {
    let usual = Invariant::Agreement;
    let expected = scenario.expected_violation().unwrap_or(usual);
    let mut properties = vec![("", expected.name())];
    if is_log {
        let model = LogQuestion::default().model(Some(scenario));
        let default = model.map_or(expected.name(), |model| model.property.name());
        properties[0].1 = default;
        let all = multi::Property::ALL.map(multi::Property::name).into_iter();
        let others = all.filter(|name| *name != default);
        properties.extend(others.map(|name| (name, name)));
        return properties;
    }
    properties.extend([
        ("all", "all invariants"),
        ("decides", "a value is eventually chosen"),
    ]);
    if expected != usual {
        properties.push((usual.name(), usual.name()));
    }
    properties
}
