//! The model checker's questions other than safety: whether a state is reachable, whether an event can happen, and
//! whether two dueling proposers always terminate.

use yew::prelude::*;

use crate::app::widgets::choice::Choice;
use crate::simulation::shorten_value;
use paxos_checker::checker::{DUEL_ACCEPTORS, Patience};
use paxos_scenario::question::{EVENTS, Outline, most_ballots};

use super::worker::{Bounds, Question};

/// Draws the questions, each with its button.
pub(super) fn questions(outline: &Outline, begin: &Callback<Bounds>) -> Html {
    let ballots = most_ballots(outline.acceptors.len()).min(3);
    let ask = |question: Question| {
        begin.reform(move |_: MouseEvent| Bounds {
            question: question.clone(),
            ..Bounds::default()
        })
    };
    let event = |&(name, what): &(&'static str, &'static str)| {
        let onclick = ask(Question::State(name.into()));
        html! { <li key={name}><button type="button" {onclick}>{ what }</button></li> }
    };
    let duel = |&(name, patience): &(&'static str, Patience)| {
        let label = match patience {
            Patience::None => "both retry immediately",
            Patience::OneLeader => "only one retries",
            Patience::WaitsForTheOther => "each waits for the other",
        };
        let onclick = ask(Question::Duel(name));
        html! { <li key={name}><button type="button" {onclick}>{ label }</button></li> }
    };
    let values = Vec::from_iter(outline.values.iter().map(|value| shorten_value(value)));
    let names = outline.acceptors.iter();
    let acceptors = Vec::from_iter(names.map(|name| AttrValue::from(name.to_string())));
    html! {
        <>
            <details class="asks">
                <summary>{ "Is this state possible?" }</summary>
                <StateForm {acceptors} {values} {ballots} slots={outline.slots} begin={begin.clone()} />
            </details>
            <details class="asks">
                <summary>{ if outline.slots.is_some() { "Find a run in which, in slot 1, …" } else { "Find a run in which …" } }</summary>
                <ul>{ for EVENTS.iter().map(event) }</ul>
            </details>
            if outline.slots.is_none() {
                <details class="asks">
                    <summary>{ "Does it always terminate?" }</summary>
                    if outline.acceptors.len() <= DUEL_ACCEPTORS as usize {
                        <p>{ "Two proposers propose different values and retry whenever they are rejected:" }</p>
                        <ul>{ for Patience::MODELS.iter().map(duel) }</ul>
                    } else {
                        <p>{ format!("This check supports up to {DUEL_ACCEPTORS} acceptors. Remove some to run it.") }</p>
                    }
                </details>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct StateFormProps {
    acceptors: Vec<AttrValue>,
    values: Vec<String>,
    ballots: u32,
    /// The number of slots, if the protocol has a replicated log.
    slots: Option<u32>,
    begin: Callback<Bounds>,
}

/// A form that describes a state, with each acceptor's vote and the chosen value, and asks whether it is reachable.
#[component]
fn StateForm(props: &StateFormProps) -> Html {
    let StateFormProps {
        acceptors,
        values,
        ballots,
        slots,
        begin,
    } = props;
    // For each slot: the vote of each acceptor, and then the chosen value. An empty string means anything.
    let votes = use_state_eq(Vec::<String>::new);
    let set = |place: usize| set_field(&votes, place);
    let get = |place: usize| votes.get(place).cloned().unwrap_or_default();
    let [held, chosen] = state_options(values, *ballots, slots.is_some());
    let names = || {
        acceptors
            .iter()
            .map(|name| &**name)
            .chain(["chosen"])
            .enumerate()
    };
    // For each slot: the index of its first field, and its number if the protocol has a replicated log.
    let rows = || {
        (0..slots.unwrap_or(1) as usize)
            .map(|row| (row * (acceptors.len() + 1), slots.map(|_| row + 1)))
    };
    // Write the state in the checker's syntax, such as `A=1:x, chosen=-`, or `A[2]=1:x` with slots.
    let mut terms = Vec::new();
    for (first, slot) in rows() {
        let slot = slot.map_or_default(|slot| format!("[{slot}]"));
        for (place, name) in names() {
            let what = get(first + place);
            terms.extend((!what.is_empty()).then(|| format!("{name}{slot}={what}")));
        }
    }
    let state = terms.join(", ");
    let onclick = check_state(begin, &state, values.len() as u32);
    let row = |(first, slot): (usize, Option<usize>)| {
        let slot = slot.map_or_default(|slot| format!("Slot {slot}: "));
        let card = |(place, name): (usize, &str)| {
            let (class, label, options) = if place < acceptors.len() {
                ("sketch", format!("{slot}{name} voted for"), &held)
            } else {
                ("sketch chosen", format!("{slot}Chosen value"), &chosen)
            };
            html! {
                <div {class} key={place}>
                    <Choice {label} class="above" options={options.clone()} value={get(first + place)} onchoose={set(first + place)} />
                </div>
            }
        };
        html! { <div class="sketches">{ for names().map(card) }</div> }
    };
    html! {
        <>
            { for rows().map(row) }
            <p>
                <button type="button" class="primary" aria-disabled={state.is_empty().to_string()} {onclick}>{ "Is this possible?" }</button>
                { " " }
                if !state.is_empty() { <code translate="no">{ &state }</code> }
            </p>
        </>
    }
}

/// Returns the callback that sets the field with this index, growing the list if necessary.
fn set_field(votes: &UseStateHandle<Vec<String>>, place: usize) -> Callback<String> {
    let votes = votes.clone();
    Callback::from(move |chosen: String| {
        let mut now = (*votes).clone();
        now.resize(now.len().max(place + 1), String::new());
        now[place] = chosen;
        votes.set(now);
    })
}

/// Returns the dropdown options for an acceptor's vote and for the chosen value. The checker calls the values `x`, `y`
/// and `z`. Only a replicated log can have no-ops, and only from ballot 2 on.
fn state_options(
    values: &[String],
    ballots: u32,
    has_log: bool,
) -> [Vec<(AttrValue, AttrValue)>; 2] {
    let letters = ["x", "y", "z"].into_iter().zip(values);
    let mut values = Vec::from_iter(letters.map(|(letter, value)| (letter, format!("“{value}”"))));
    let vote = |ballot: u32, name: &str, text: &str| {
        (
            format!("{ballot}:{name}").into(),
            format!("{ballot}: {text}").into(),
        )
    };
    let anything = ("".into(), "anything".into());
    let mut held = vec![anything.clone(), ("-".into(), "no vote".into())];
    for ballot in 1..=ballots {
        held.extend(values.iter().map(|(name, text)| vote(ballot, name, text)));
    }
    if has_log {
        held.extend((2..=ballots).map(|ballot| vote(ballot, "no-op", "no-op")));
        values.push(("no-op", "no-op".into()));
    }
    let mut chosen = vec![anything, ("-".into(), "nothing".into())];
    for (name, text) in values {
        chosen.push((name.into(), text.into()));
    }
    [held, chosen]
}

/// Returns the click handler that checks whether a state is reachable. It does nothing if the state is empty.
fn check_state(begin: &Callback<Bounds>, state: &str, values: u32) -> Callback<MouseEvent> {
    let (begin, state) = (begin.clone(), state.to_owned());
    Callback::from(move |_: MouseEvent| {
        if !state.is_empty() {
            begin.emit(Bounds {
                question: Question::State(state.clone()),
                values: Some(values),
                ..Bounds::default()
            });
        }
    })
}
