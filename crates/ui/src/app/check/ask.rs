//! Questions beside “is it safe?”: whether a state is possible, a run in which something happens, and
//! whether it ever ends.

use yew::prelude::*;

use crate::app::shell::choice::Choice;
use crate::app::state::Page;
use crate::checker::{DUEL_ACCEPTORS, Patience};
use crate::question::{EVENTS, Question, most_ballots};
use crate::simulation::shorten_value;

use super::worker::{Asks, Bounds};

/// What the questions need.
#[derive(Properties, PartialEq)]
pub struct QuestionsProps {
    /// The page.
    pub page: Page,
    /// Begins a search.
    pub begin: Callback<Bounds>,
}

/// The questions, each with its button.
#[component]
pub fn Questions(props: &QuestionsProps) -> Html {
    let QuestionsProps { page, begin } = props;
    let scenario = page.as_played();
    if !scenario.setup.protocol.has_ballots() {
        return Html::default();
    }
    let Ok((model, names)) = Question::default().model(Some(&scenario)) else {
        return Html::default();
    };
    let ballots = most_ballots(names.acceptors.len()).min(3);
    let ask = |asks: Asks| {
        let begin = begin.clone();
        Callback::from(move |_: MouseEvent| {
            begin.emit(Bounds {
                asks: asks.clone(),
                ..Bounds::default()
            });
        })
    };
    let event = |&(name, what): &(&'static str, &'static str)| {
        let onclick = ask(Asks::State(name.into()));
        html! { <li key={name}><button type="button" {onclick}>{ what }</button></li> }
    };
    let duel = |&(name, patience): &(&'static str, Patience)| {
        let label = match patience {
            Patience::None => "both retry immediately",
            Patience::OneLeader => "only one retries",
            Patience::WaitsForTheOther => "each waits for the other",
        };
        let onclick = ask(Asks::Duel(name));
        html! { <li key={name}><button type="button" {onclick}>{ label }</button></li> }
    };
    let values: Vec<String> = names
        .values
        .iter()
        .map(|value| shorten_value(value))
        .collect();
    let acceptors: Vec<AttrValue> = names
        .acceptors
        .iter()
        .map(|name| AttrValue::from(name.to_string()))
        .collect();
    html! {
        <>
            <details class="asks">
                <summary>{ "Is this state possible?" }</summary>
                <Sketch {acceptors} {values} {ballots} begin={begin.clone()} />
            </details>
            <details class="asks">
                <summary>{ "Find a run in which …" }</summary>
                <ul>{ for EVENTS.iter().map(event) }</ul>
            </details>
            if model.acceptors <= DUEL_ACCEPTORS {
                <details class="asks">
                    <summary>{ "Does it always terminate?" }</summary>
                    <p>{ "Two proposers propose different values and retry whenever they are rejected:" }</p>
                    <ul>{ for Patience::MODELS.iter().map(duel) }</ul>
                </details>
            }
        </>
    }
}

/// What the sketch needs.
#[derive(Properties, PartialEq)]
struct SketchProps {
    acceptors: Vec<AttrValue>,
    values: Vec<String>,
    ballots: u32,
    begin: Callback<Bounds>,
}

/// A state, on a small card for each acceptor.
#[component]
fn Sketch(props: &SketchProps) -> Html {
    let SketchProps {
        acceptors,
        values,
        ballots,
        begin,
    } = props;
    // For each acceptor what is written behind its name, and last what is chosen; nothing if it may be
    // anything.
    let votes = use_state_eq(Vec::<String>::new);
    let set = |place: usize| {
        let votes = votes.clone();
        Callback::from(move |chosen: String| {
            let mut now = (*votes).clone();
            now.resize(now.len().max(place + 1), String::new());
            now[place] = chosen;
            votes.set(now);
        })
    };
    let get = |place: usize| votes.get(place).cloned().unwrap_or_default();
    let letters = ["x", "y", "z"].into_iter().zip(values);
    let letters: Vec<(&str, &String)> = letters.collect();
    let mut held = vec![
        ("".into(), "anything".into()),
        ("-".into(), "no vote".into()),
    ];
    for ballot in 1..=*ballots {
        held.extend(letters.iter().map(|(letter, value)| {
            (
                AttrValue::from(format!("{ballot}:{letter}")),
                AttrValue::from(format!("{ballot}: “{value}”")),
            )
        }));
    }
    let mut chosen = vec![
        ("".into(), "anything".into()),
        ("-".into(), "nothing".into()),
    ];
    chosen.extend(letters.iter().map(|(letter, value)| {
        (
            AttrValue::from(*letter),
            AttrValue::from(format!("“{value}”")),
        )
    }));
    let last = acceptors.len();
    let state = acceptors
        .iter()
        .enumerate()
        .map(|(place, name)| (&**name, get(place)));
    let state = state.chain([("chosen", get(last))]);
    let state: Vec<String> = state
        .filter(|(_, what)| !what.is_empty())
        .map(|(name, what)| format!("{name}={what}"))
        .collect();
    let state = state.join(", ");
    let onclick = {
        let (begin, state) = (begin.clone(), state.clone());
        let values = values.len() as u32;
        Callback::from(move |_: MouseEvent| {
            if !state.is_empty() {
                begin.emit(Bounds {
                    asks: Asks::State(state.clone()),
                    values: Some(values),
                    ..Bounds::default()
                });
            }
        })
    };
    let card = |(place, name): (usize, &AttrValue)| {
        let label = AttrValue::from(format!("{name} voted for"));
        html! {
            <div class="sketch" key={place}>
                <Choice {label} class="above" options={held.clone()} value={get(place)} onchoose={set(place)} />
            </div>
        }
    };
    html! {
        <>
            <div class="sketches">
                { for acceptors.iter().enumerate().map(card) }
                <div class="sketch chosen" key="chosen">
                    <Choice label="Chosen value" class="above" options={chosen} value={get(last)} onchoose={set(last)} />
                </div>
            </div>
            <p>
                <button type="button" class="primary" aria-disabled={state.is_empty().to_string()} {onclick}>{ "Is this possible?" }</button>
                { " " }
                if !state.is_empty() { <code>{ &state }</code> }
            </p>
        </>
    }
}
