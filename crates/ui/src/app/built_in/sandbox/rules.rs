//! The Rules tab: switches for the bugs that matter most, and collapsible sections for all bugs and variants, the
//! pseudocode and the invariants.
//!
//! An `AnyMutation` is one such switch: it breaks a rule, or replaces it with a safe variant. `has_rule` says that the
//! switch is on.

use yew::prelude::*;

use crate::app::browser::dom::closest;
use crate::app::browser::focus::focus_stage;
use crate::app::rich_text::with_space;
use crate::app::state::{
    Action, ClusterAction, CompareAction, Dispatch, Page, Suggestion, TimeAction,
};
use crate::app::widgets::buttons::{button, press};
use crate::base::i18n::translate;
use crate::base::t;
use crate::history::Run;
use crate::protocol::{AnyMutation, Invariant};
use crate::simulation::{Setup, shorten_name};
use crate::view::featured::{FEATURED, is_featured};
use crate::view::pseudocode::{self, Line, ran};

/// Returns the pseudocode of each role and of each enabled extension.
fn parts(setup: &Setup) -> Vec<(&'static str, Vec<Line>)> {
    let mut parts = pseudocode::of(setup.protocol);
    let [membership, lease] = pseudocode::of_extensions();
    let extensions = &setup.extensions;
    parts.extend(extensions.window.map(|_| (t!("Membership"), membership)));
    parts.extend(extensions.lease.map(|_| (t!("Lease"), lease)));
    parts
}

/// Draws the tab.
pub fn rules(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let setup = &run.scenario().setup;
    let (parts, now) = (parts(setup), running(run));
    let validation = page.validation().filter(|its| its.scenario.is_some());
    // If an imported trace of the user's own implementation violates this line of the pseudocode, returns the position
    // in the trace.
    let wrong = |line: &Line| {
        let validation = validation.filter(|its| its.rule.as_deref() == Some(line.id))?;
        validation.place.as_deref()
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
            { featured(page, setup, dispatch) }
            { all_rules(setup, &parts, dispatch) }
            <Fold title={t!("Pseudocode")} remark="" open={validation.is_some()}>
                { for parts.iter().map(listing) }
            </Fold>
            <Fold title={t!("Invariants")} {remark} open=false>{ invariants(run, dispatch) }</Fold>
        </section>
    }
}

/// Draws the featured bugs of the run's protocol, and the rule that the lesson suggests.
fn featured(page: &Page, setup: &Setup, dispatch: &Dispatch) -> Html {
    let possible = setup.possible_rules();
    let suggested = match page.lesson().and_then(Suggestion::of) {
        Some(Suggestion::Rule(rule)) if possible.contains(&rule) => Some(rule),
        _ => None,
    };
    let row = |rule: AnyMutation, label: &'static str| {
        let is_suggested = suggested == Some(rule);
        html! {
            <div class={classes!("switch", is_suggested.then_some("suggested"))} data-rule={rule.name()} title={rule.meaning()}>
                { switch(setup, dispatch, rule, label) }
                // The hint stays after the change, so that the rows below it do not move.
                if is_suggested { <p class="task" aria-hidden="true">{ t!("Switch this rule, then press Play.") }</p> }
            </div>
        }
    };
    let group = |(title, rules): (&'static str, &[(AnyMutation, &'static str)])| {
        let offered = rules.iter().filter(|(rule, _)| possible.contains(rule));
        let rows = Vec::from_iter(offered.map(|&(rule, label)| row(rule, translate(label))));
        html! { if !rows.is_empty() { <h2>{ translate(title) }</h2>{ rows } } }
    };
    let hint = if possible.is_empty() {
        t!("This protocol has no bugs to switch on.")
    } else if page.run().branches().len() > 1 {
        t!(
            "Correct Paxos never chooses two values. Switch on a bug, and every branch is replayed with it."
        )
    } else {
        t!(
            "Correct Paxos never chooses two values. Switch on a bug, and your run is replayed with it."
        )
    };
    html! {
        <div class="featured">
            <p class="nothing">{ hint }</p>
            if let Some(rule) = suggested && !is_featured(rule) { { row(rule, rule.label()) } }
            { for FEATURED.map(group) }
        </div>
    }
}

/// Draws the section with every bug and variant, in the order of the pseudocode.
fn all_rules(setup: &Setup, parts: &[(&'static str, Vec<Line>)], dispatch: &Dispatch) -> Html {
    let (possible, changed) = (setup.possible_rules(), setup.rules());
    let group = |(name, lines): &(&'static str, Vec<Line>)| {
        let rows = lines.iter().flat_map(|line| {
            let rules = possible.iter().filter(|rule| rule.line() == line.id);
            rules.map(|rule| explained_switch(setup, dispatch, *rule, line.text))
        });
        let rows = Vec::from_iter(rows);
        html! { if !rows.is_empty() { <h3>{ t!("{part} rules", part = name) }</h3>{ rows } } }
    };
    let title = t!(
        "{count} bug or variant" | "All {count} bugs and variants",
        count = possible.len()
    );
    let remark = match changed.len() {
        0 => String::new(),
        count => t!("{count} switched on" | "{count} switched on"),
    };
    let open = !changed.into_iter().all(is_featured);
    html! {
        if !possible.is_empty() {
            <Fold {title} {remark} {open}>{ for parts.iter().map(group) }</Fold>
        }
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

/// Draws the switch that breaks a rule, or replaces it with a safe variant.
fn switch(setup: &Setup, dispatch: &Dispatch, rule: AnyMutation, label: &'static str) -> Html {
    let is_on = setup.has_rule(rule);
    let dispatch = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        // After a click, the new run comes next: Space should play it, and not switch the rule back.
        if closest(&event, "input:focus-visible").is_none() {
            focus_stage();
        }
        dispatch.dispatch(Action::Cluster(ClusterAction::SetMutation(rule, !is_on)));
    });
    html! {
        <label class={classes!(rule.is_variant().then_some("variant"))}>
            <span>{ label }if rule.is_variant() { { " " }<small>{ t!("safe variant") }</small> }</span>
            <input type="checkbox" class="toggle" aria-label={rule.label()} checked={is_on} {onchange} />
        </label>
    }
}

/// Draws a rule's switch, with a collapsible explanation of how it changes this line of the pseudocode.
fn explained_switch(
    setup: &Setup,
    dispatch: &Dispatch,
    rule: AnyMutation,
    line: &'static str,
) -> Html {
    let name = t!("Compare with and without it: {rule}", rule = rule.label());
    let onclick = press(dispatch, Action::Compare(CompareAction::Rule(rule)));
    html! {
        <div class="switch" key={rule.name()} data-rule={rule.name()}>
            { switch(setup, dispatch, rule, rule.label()) }
            <details>
                <summary aria-label={t!("Why: {rule}", rule = rule.label())}>{ t!("Why") }</summary>
                if rule.is_variant() {
                    <p class="variant">{ t!("A safe variant of this rule. You can confirm that with the model checker.") }</p>
                }
                <p>{ rule.meaning() }</p>
                <p class="source">{ with_space(&t!("Changes “{line}”.")) }<span lang="en">{ rule.source() }</span></p>
                <p class="actions"><button type="button" aria-label={name} {onclick}>{ t!("Compare") }</button><code translate="no">{ rule.name() }</code></p>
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
                    { button(dispatch, Action::Time(TimeAction::Seek(failure.at)), t!("violated at {time}", time = run.cluster().moment(failure.at))) }
                }
                <span class="meaning">{ invariant.meaning() }</span>
            </li>
        }
    };
    html! { <ul class="invariants">{ for run.cluster().invariants().map(row) }</ul> }
}
