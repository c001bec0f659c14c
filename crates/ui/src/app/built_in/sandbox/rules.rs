//! The Rules tab: switches that break rules of Paxos, grouped by role, and collapsible sections for the pseudocode and
//! the invariants.
//!
//! An `AnyMutation` is one such switch: it breaks a rule, or replaces it with a safe variant. `has_rule` says that the
//! switch is on.

use yew::prelude::*;

use crate::app::browser::dom::closest;
use crate::app::browser::dom::find;
use crate::app::browser::focus::focus_stage;
use crate::app::rich_text::{th, with_space};
use crate::app::state::Suggestion;
use crate::app::state::{
    Action, ClusterAction, CompareAction, Dispatch, Page, Tab, TimeAction, ViewAction,
};
use crate::app::widgets::buttons::button;
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::Run;
use crate::protocol::{AnyMutation, Invariant};
use crate::simulation::{Setup, shorten_name};
use crate::view::pseudocode::{self, Line, ran};

/// Returns the pseudocode of each role and of each enabled extension.
fn parts(setup: &Setup) -> Vec<(&'static str, Vec<Line>)> {
    let mut parts = pseudocode::of(setup.protocol);
    let [membership, lease] = pseudocode::of_extensions();
    parts.extend(
        setup
            .extensions
            .window
            .map(|_| (t!("Membership"), membership)),
    );
    parts.extend(setup.extensions.lease.map(|_| (t!("Lease"), lease)));
    parts
}

/// Draws the tab.
pub fn rules(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let setup = &run.scenario().setup;
    let (parts, now) = (parts(setup), running(run));
    let validation = page.validation().filter(|its| its.scenario.is_some());
    // If an imported trace of the user's own implementation violates this line of the pseudocode, returns the position
    // in the trace.
    let wrong = |line: &Line| {
        let validation = validation.filter(|its| its.rule.as_deref() == Some(line.id))?;
        validation.place.as_deref()
    };
    let suggestion = page.lesson().and_then(Suggestion::of);
    let possible = setup.possible_rules();
    let group = |(name, lines): &(&'static str, Vec<Line>)| {
        let of_line = |line: &Line| {
            let rules = possible.iter().filter(|rule| rule.line() == line.id);
            rules.map(|rule| (*rule, line.text)).collect::<Vec<_>>()
        };
        let rules: Vec<_> = lines.iter().flat_map(of_line).collect();
        let changed = rules
            .iter()
            .filter(|(rule, _)| setup.has_rule(*rule))
            .count();
        let is_suggested =
            |(rule, _): &(AnyMutation, _)| suggestion == Some(Suggestion::Rule(*rule));
        let open = changed > 0 || rules.iter().any(is_suggested);
        let remark = match changed {
            0 => rules.len().to_string(),
            _ => t!("{changed} of {count} changed", count = rules.len()),
        };
        html! {
            if !rules.is_empty() {
                <Fold title={t!("{part} rules", part = name)} {remark} {open}>
                    { for rules.iter().map(|&(rule, line)| switch(setup, dispatch, rule, line, is_suggested(&(rule, line)), !page.is_experiment())) }
                </Fold>
            }
        }
    };
    let listing = |(name, lines): &(&'static str, Vec<Line>)| {
        html! {
            <>
                <h3>{ name }</h3>
                <ol translate="no" class="code" aria-label={t!("Pseudocode for the {part}", part = name.to_ascii_lowercase())}>
                    { for lines.iter().map(|line| code(setup, &now, line, wrong(line))) }
                </ol>
            </>
        }
    };
    let violated = run
        .cluster()
        .invariants()
        .filter(|(_, failure)| failure.is_some())
        .count();
    let remark = if violated == 0 {
        t!("all hold").into()
    } else {
        t!("{count} violated" | "{count} violated", count = violated)
    };
    html! {
        <section class="rules" aria-label={t!("Rules")}>
            <p class="nothing">{ t!("Open a group and check a rule to break it. The run then starts over.") }</p>
            { for parts.iter().map(group) }
            <Fold title={t!("Pseudocode")} remark="" open={validation.is_some()}>
                { for parts.iter().map(listing) }
            </Fold>
            <Fold title={t!("Invariants")} {remark} open=false>{ invariants(run, dispatch) }</Fold>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct FoldProps {
    title: AttrValue,
    remark: AttrValue,
    /// Whether the section starts out open. Later changes are ignored.
    open: bool,
    children: Html,
}

/// A collapsible section.
#[component]
fn Fold(props: &FoldProps) -> Html {
    let open = *use_memo((), |()| props.open);
    html! {
        <details class="fold" {open}>
            <summary><h2>{ &props.title }</h2><small>{ &props.remark }</small></summary>
            { props.children.clone() }
        </details>
    }
}

/// Draws the checkbox that breaks a rule, with a collapsible explanation of how it changes this line of the pseudocode.
fn switch(
    setup: &Setup,
    dispatch: &Dispatch,
    rule: AnyMutation,
    line: &'static str,
    is_suggested: bool,
    is_original: bool,
) -> Html {
    let is = setup.has_rule(rule);
    let name = t!("Compare with and without it: {rule}", rule = rule.label());
    let action = Action::Compare(CompareAction::Rule(rule));
    let compare = button(
        dispatch,
        action,
        None,
        t!("Compare").into(),
        Some(name.into()),
    );
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        // After a click, Space should play the run, and not switch the rule back.
        if closest(&event, "input:focus-visible").is_none() {
            focus_stage();
        }
        dispatch.dispatch(Action::Cluster(ClusterAction::SetMutation(rule, !is)))
    });
    let id = html! { <span translate="no">{ rule.name() }</span> };
    html! {
        <div class={classes!("switch", rule.is_variant().then_some("variant"), is_suggested.then_some("suggested"))} key={rule.name()} data-rule={rule.name()}>
            <label class="check">
                <input type="checkbox" checked={is} {onchange} />
                <span>{ rule.label() }{ " " }<small>{ if rule.is_variant() { th!("{rule}, safe", rule = id) } else { id } }</small>
                    if is_suggested && is_original { <small class="task" aria-hidden="true">{ t!("Switch this rule, then press Play.") }</small> }</span>
            </label>
            <details>
                <summary aria-label={t!("Why: {rule}", rule = rule.label())}>{ t!("Why") }</summary>
                if rule.is_variant() {
                    <p class="variant">{ t!("A safe variant of this rule. You can confirm that with the model checker.") }</p>
                }
                <p>{ rule.meaning() }</p>
                <p class="source">{ with_space(&t!("Changes “{line}”.")) }<span lang="en">{ rule.source() }</span></p>
                { compare }
            </details>
        </div>
    }
}

/// Returns the lines of the pseudocode that ran in the last step, each with the name of its process.
fn running(run: &Run) -> Vec<(&'static str, String)> {
    let events = run.events();
    let setup = &run.scenario().setup;
    let last = events.iter().skip(run.last_step());
    last.filter_map(|event| ran(&event.fact))
        .flat_map(|(process, lines)| {
            let spec = setup.spec(process);
            let name = shorten_name(&spec.name, 12);
            // For a crash of any process, `ran` returns the acceptor's lines about storage, whose ids start with `A`.
            // Keep those only for acceptors.
            let its = |line: &&&str| spec.roles.acceptor || !line.starts_with('A');
            let its = lines.iter().filter(its).copied();
            its.map(move |line| (line, name.clone()))
        })
        .collect()
}

/// Draws a line of the pseudocode. `now` has the lines that just ran. `wrong` is the position at which an imported
/// trace violates this line, if it does.
fn code(setup: &Setup, now: &[(&'static str, String)], line: &Line, wrong: Option<&str>) -> Html {
    let mut rules = setup.rules();
    rules.retain(|rule| rule.line() == line.id);
    let who = now.iter().find(|(id, _)| *id == line.id);
    let changed = |variant: bool| rules.iter().any(|rule| rule.is_variant() == variant);
    let (off, varies) = (changed(false), changed(true));
    let class = classes!(
        who.map(|_| "ran"),
        off.then_some("off"),
        (line.indent > 0).then_some("deep"),
    );
    html! {
        <li key={line.id} {class} data-line={line.id} data-ran={who.map(|(_, name)| name.clone())}>
            <span class="text">{ line.text }</span>
            if let Some((_, name)) = who {
                <span class="by">{ format!("◂ {name}") }</span>
            }
            if let Some(place) = wrong {
                <span class="by broken">{ t!("violated at {place}") }</span>
            }
            if off {
                <span class="by broken">{ t!("broken") }</span>
            }
            if varies {
                <span class="by variant">{ t!("variant") }</span>
            }
        </li>
    }
}

fn invariants(run: &Run, dispatch: &Dispatch) -> Html {
    let row = |(invariant, failure): (Invariant, Option<crate::simulation::Failure>)| {
        html! {
            <li key={invariant.name()} class={if failure.is_some() { "wrong" } else { "fine" }} data-invariant={invariant.name()}
                data-holds={failure.is_none().to_string()}>
                <span>{ if failure.is_some() { "✗ " } else { "✓ " } }<strong>{ translate(invariant.name()) }</strong></span>
                if let Some(failure) = failure {
                    { button(dispatch, Action::Time(TimeAction::Seek(failure.at)), None, t!("violated at {time}", time = run.cluster().moment(failure.at)).into(), None) }
                }
                <span class="meaning">{ invariant.meaning() }</span>
            </li>
        }
    };
    html! { <ul class="invariants">{ for run.cluster().invariants().map(row) }</ul> }
}

/// Draws the header's badge that says whether all invariants hold. Clicking it opens the tab.
pub fn badge(page: &Page, dispatch: &Dispatch) -> Html {
    let session = page.session.borrow();
    let cluster = session.run().cluster();
    let count = cluster.invariants().count();
    let mut broken = cluster
        .invariants()
        .filter(|(_, failure)| failure.is_some());
    let (class, sign, text) = match broken.next() {
        None => (
            "fine",
            "✓",
            t!("{count} of {count} invariant holds" | "{count} of {count} invariants hold"),
        ),
        Some((Invariant::Agreement, _)) => ("wrong", "⚠", t!("agreement is violated").into()),
        Some(_) => ("wrong", "⚠", t!("an invariant is violated").into()),
    };
    let dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        dispatch.dispatch(Action::View(ViewAction::ShowTab(Tab::Rules)));
        // Wait until the tab is rendered, and then scroll to the invariants at its end.
        gloo_timers::callback::Timeout::new(0, || {
            if let Some(list) = find::<web_sys::Element>(".invariants") {
                let group = list.parent_element();
                let _ = group.map(|group| group.set_attribute("open", ""));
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
