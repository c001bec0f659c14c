//! The rules: the pseudocode with the lines that just ran, the switches that break it, and the
//! invariants that are to hold all the same.

use yew::prelude::*;

use super::extensions::{lease_choices, window_choice};
use super::quorums::quorums;
use crate::app::browser::dom::find;
use crate::app::shell::buttons::button;
use crate::app::state::{
    Action, ClusterAction, CompareAction, Dispatch, Page, Tab, TimeAction, ViewAction,
};
use crate::history::Run;
use crate::protocol::{AnyMutation, Invariant};
use crate::simulation::shorten_name;

use crate::view::pseudocode::{self, Line, ran};

/// The tab.
pub fn rules(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let now = running(run);
    let protocol = run.scenario().setup.protocol;
    // The line that was not kept to in a log of the reader's.
    let wrong = |line: &Line| {
        let judged = page.judged().filter(|its| its.scenario.is_some())?;
        let is_it = judged.rule.as_deref() == Some(line.id);
        judged.place.as_deref().filter(|_| is_it)
    };
    let list = |name: &str, lines: &[Line]| {
        html! {
            <ol class="code" aria-label={format!("Pseudocode for the {}", name.to_ascii_lowercase())}>
                { for lines.iter().map(|line| code(run, dispatch, &now, line, wrong(line))) }
            </ol>
        }
    };
    let part =
        |name: &'static str, lines: &[Line]| html! { <><h3>{ name }</h3>{ list(name, lines) }</> };
    let (extensions, [membership, lease]) =
        (run.scenario().setup.extensions, pseudocode::of_extensions());
    html! {
        <section class="rules" aria-label="Rules">
            { for pseudocode::of(protocol).into_iter().map(|(role, lines)| part(role, &lines)) }
            if protocol.has_log() {
                <h3>{ "Membership" }</h3>
                { window_choice(extensions, dispatch) }
                if extensions.window.is_some() { { list("Membership", &membership) } }
                <h3>{ "Lease" }</h3>
                { lease_choices(extensions, dispatch) }
                if extensions.lease.is_some() { { list("Lease", &lease) } }
            }
            { quorums(run.cluster(), &run.scenario().setup, dispatch) }
            <h3>{ "Invariants at this moment" }</h3>
            { invariants(run, dispatch) }
        </section>
    }
}

/// Which lines ran in the last step, and by whom.
fn running(run: &Run) -> Vec<(&'static str, String)> {
    let events = run.events();
    let setup = &run.scenario().setup;
    let last = events.iter().skip(run.last_step());
    last.filter_map(|event| ran(&event.fact))
        .flat_map(|(process, lines)| {
            let spec = setup.spec(process);
            let name = shorten_name(&spec.name, 12);
            // Whatever crashes: what an acceptor stores is an acceptor's.
            let its = |line: &&&str| spec.roles.acceptor || !line.starts_with('A');
            let its = lines.iter().filter(its).copied();
            its.map(move |line| (line, name.clone()))
        })
        .collect()
}

fn code(
    run: &Run,
    dispatch: &Dispatch,
    now: &[(&'static str, String)],
    line: &Line,
    wrong: Option<&str>,
) -> Html {
    let setup = &run.scenario().setup;
    let mut rules = setup.possible_rules();
    rules.retain(|rule| rule.line() == line.id);
    let broken = |rule: &AnyMutation| setup.has_rule(*rule);
    let who = now.iter().find(|(id, _)| *id == line.id);
    let changed = |variant: bool| {
        let mut changed = rules.iter().filter(|rule| broken(rule));
        changed.any(|rule| rule.is_variant() == variant)
    };
    let (off, varies) = (changed(false), changed(true));
    let class = classes!(
        who.map(|_| "ran"),
        off.then_some("off"),
        (line.indent > 0).then_some("deep"),
    );
    let switch = |&rule: &AnyMutation| {
        let is = broken(&rule);
        let name = format!("Compare with and without it: {}", rule.label());
        let action = Action::Compare(CompareAction::Rule(rule));
        let compare = button(dispatch, action, None, "Compare".into(), Some(name.into()));
        let dispatch = dispatch.clone();
        let onchange = Callback::from(move |_: Event| {
            dispatch.dispatch(Action::Cluster(ClusterAction::SetMutation(rule, !is)))
        });
        html! {
            <div class={classes!("switch", rule.is_variant().then_some("variant"))} key={rule.name()}>
                <label class="check">
                    <input type="checkbox" checked={is} {onchange} />
                    <span>{ rule.label() }{ " " }<small>{ rule.name() }</small></span>
                </label>
                <details>
                    <summary aria-label={format!("Why: {}", rule.label())}>{ "Why" }</summary>
                    if rule.is_variant() {
                        <p class="variant">{ "A safe variant of this rule. You can confirm that with the model checker." }</p>
                    }
                    <p>{ rule.meaning() }</p>
                    <p class="source">{ rule.source() }</p>
                </details>
                { compare }
            </div>
        }
    };
    html! {
        <li key={line.id} {class} data-line={line.id} data-ran={who.map(|(_, name)| name.clone())}>
            <span class="text">{ line.text }</span>
            if let Some((_, name)) = who {
                <span class="by">{ format!("◂ {name}") }</span>
            }
            if let Some(place) = wrong {
                <span class="by broken">{ format!("violated at {place}") }</span>
            }
            if off {
                <span class="by broken">{ "broken" }</span>
            }
            if varies {
                <span class="by variant">{ "variant" }</span>
            }
            { for rules.iter().map(switch) }
        </li>
    }
}

fn invariants(run: &Run, dispatch: &Dispatch) -> Html {
    let row = |(invariant, failure): (Invariant, Option<crate::simulation::Failure>)| {
        html! {
            <li key={invariant.name()} class={if failure.is_some() { "wrong" } else { "fine" }} data-invariant={invariant.name()}
                data-holds={failure.is_none().to_string()}>
                <span>{ if failure.is_some() { "✗ " } else { "✓ " } }<strong>{ invariant.name() }</strong></span>
                if let Some(failure) = failure {
                    { button(dispatch, Action::Time(TimeAction::Seek(failure.at)), None, format!("violated at {}", run.cluster().moment(failure.at)).into(), None) }
                }
                <span class="meaning">{ invariant.meaning() }</span>
            </li>
        }
    };
    html! { <ul class="invariants">{ for run.cluster().invariants().map(row) }</ul> }
}

/// Whether all invariants hold, for the header; it opens the tab.
pub fn badge(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let cluster = session.run().cluster();
    let all = cluster.invariants().count();
    let mut broken = cluster
        .invariants()
        .filter(|(_, failure)| failure.is_some());
    let (class, sign, text) = match broken.next() {
        None => ("fine", "✓", format!("{all} of {all} invariants hold")),
        Some((invariant, _)) => ("wrong", "✗", format!("{} is violated", invariant.name())),
    };
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatch.dispatch(Action::View(ViewAction::ShowTab(Tab::Mutations)));
        // The invariants are at the end of the tab, which is not there yet.
        gloo_timers::callback::Timeout::new(0, || {
            if let Some(list) = find::<web_sys::Element>(".invariants") {
                list.scroll_into_view();
            }
        })
        .forget();
    });
    html! {
        <button type="button" class={classes!("badge", class)} {onclick} aria-label={format!("{sign} {text}")}>
            <span aria-hidden="true">{ sign }</span><span class="words">{ text }</span>
        </button>
    }
}
