//! The bar of a selected process. Its state, roles, links and name are behind ⋯.

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::app::browser::dom::{closest, find};
use crate::app::browser::focus::start_typing;
use crate::app::parts::PARTS;
use crate::app::widgets::buttons::{button, button_unless, command_button, sender};
use crate::base::{ProcessId, t};
use crate::simulation::{Cluster, Command, NAME_LIMIT, Process, Roles, Setup, refusal, shorten};

use super::cards::{card_name, link_actions};
use super::propose::propose_form;
use super::selection_bar::{SelectionBar, action};
use crate::Active;
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page};
use crate::view::description::Described as _;

/// The maximum number of network links that are listed.
const MAX_PEERS: usize = 24;

/// Returns the bar. `has_field` says that a value is typed on the process's own card.
pub fn process_bar(
    page: &Page,
    dispatch: &Dispatch,
    id: ProcessId,
    has_field: bool,
) -> SelectionBar {
    let run = &*page.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let Some(process) = cluster.process(id) else {
        return SelectionBar::default();
    };
    let spec = setup.spec(id);
    // The bar offers what is possible now. A lesson has no ⋯, so there it offers all of that.
    let (mut usual, mut rest) = (Vec::new(), Vec::new());
    for (label, command) in Active::actions(setup, cluster, id) {
        let is_usual =
            cluster.check(&command).is_ok() && (usual.len() < 2 || page.is_lesson_screen());
        let list = if is_usual { &mut usual } else { &mut rest };
        list.push(action(cluster, dispatch, command, label));
    }
    if page.embed.is_none() {
        usual.push((PARTS.card.see_as)(page, run, dispatch, id));
    }
    let is_asked_here = page.is_sandbox()
        || Page::PROPOSES_OUTSIDE_SANDBOX
        || page.profile().input.is_sequence && page.embed.is_none();
    let has_form = spec.roles.can_be_asked()
        && page.takes_proposals()
        && is_asked_here
        && !(has_field && spec.roles.proposer);
    SelectionBar {
        name: shorten(&spec.name, NAME_LIMIT),
        heading: html! { if has_form { { propose_form(page, dispatch, id) } } },
        usual: usual.into_iter().collect(),
        rest: Some(html! {
            <>
                // A client's replies are shown in its timeline instead.
                if !spec.roles.client { <div class="condition">{ (PARTS.card.condition)(setup, cluster, id, process) }</div> }
                { for rest }
                if page.is_sandbox() { { edits(page, dispatch, id) } }
            </>
        }),
    }
}

/// Draws the actions that only the sandbox has.
fn edits(page: &Page, dispatch: &Dispatch, id: ProcessId) -> Html {
    let run = &*page.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let (spec, name) = (setup.spec(id), &card_name(setup, id));
    let is_member = spec.roles.acceptor && page.changes_through_log();
    let has_lost_state = cluster.process(id).is_some_and(Process::has_lost_state);
    let peers = peers(setup, cluster, id);
    let links = |&other: &ProcessId| html! { <div class="link">{ for link_actions(setup, cluster, dispatch, (id, other)) }</div> };
    html! {
        <>
            if spec.roles.acceptor { { (PARTS.card.amnesia)(setup, cluster, dispatch, id) } }
            if !peers.is_empty() {
                <details><summary>{ t!("Links") }</summary>{ for peers.iter().map(links) }</details>
            }
            // A client is not a server, and cannot become one.
            if !spec.roles.client && (PARTS.card.edits_roles)(page) { { roles(dispatch, id, spec.roles) } }
            <Rename {id} name={spec.name.to_string()} dispatch={dispatch.clone()} />
            if is_member && has_lost_state && cluster.quorums().is_acceptor(id) {
                <p class="nothing">{ t!("It has lost promises or votes, so it is unsafe under this name. Replace it with a new server.") }</p>
            }
            if is_member {
                { membership_actions(cluster, dispatch, id, name) }
            } else {
                { button(dispatch, Action::Cluster(ClusterAction::Remove(id)), t!("Remove {name}")) }
            }
        </>
    }
}

/// Draws the buttons that change a server's membership through the replicated log.
fn membership_actions(cluster: &Cluster, dispatch: &Dispatch, id: ProcessId, name: &str) -> Html {
    let change = |add, remove, label: String| {
        let command = Command::change_server(add, remove);
        command_button(cluster, dispatch, command, label)
    };
    if !cluster.quorums().is_acceptor(id) {
        return change(Some(id), None, t!("Add {name}"));
    }
    let replace = Action::Cluster(ClusterAction::Replace(id));
    let why = cluster.check_addition(Some(id)).err();
    html! {
        <>
            { button_unless(dispatch, replace, why.map(refusal), t!("Replace {name}").into(), None) }
            { change(None, Some(id), t!("Remove {name}")) }
        </>
    }
}

/// Returns the processes that this one exchanges messages with, up to `MAX_PEERS`.
fn peers(setup: &Setup, cluster: &Cluster, id: ProcessId) -> Vec<ProcessId> {
    let roles = |id| setup.spec(id).roles;
    let peers = setup
        .ids()
        .filter(|&other| other != id && Page::may_talk(roles(id), roles(other)))
        .filter(|&other| cluster.process(other).is_some());
    peers.take(MAX_PEERS).collect()
}

/// Draws a checkbox for each role.
fn roles(dispatch: &Dispatch, id: ProcessId, now: Roles) -> Html {
    let role = |label: &'static str, has: bool, with: fn(Roles, bool) -> Roles| {
        let changed = with(now, !has);
        let last = changed.is_empty();
        let action = Action::Cluster(ClusterAction::SetRoles(id, changed));
        let onchange = sender(dispatch, move |_| Some(action.clone()));
        let title = last.then_some(t!("A process needs at least one role"));
        html! {
            <label class="role" {title}>
                <span>{ label }</span>
                <input type="checkbox" class="toggle" checked={has} disabled={last} {onchange} />
            </label>
        }
    };
    html! {
        <details>
            <summary>{ t!("Roles") }</summary>
            { role(t!("proposer"), now.proposer, |roles, proposer| Roles { proposer, ..roles }) }
            { role(t!("acceptor"), now.acceptor, |roles, acceptor| Roles { acceptor, ..roles }) }
            { role(t!("learner"), now.learner, |roles, learner| Roles { learner, ..roles }) }
        </details>
    }
}

const NAME_FIELD: &str = ".rename input";

/// Opens the form that renames the selected process, if its card has one, and focuses its field.
pub fn start_renaming() {
    for closed in [
        ".rest:not([open]) > summary",
        ".rename:not([open]) > summary",
    ] {
        find::<HtmlElement>(closed).inspect(|summary| summary.click());
    }
    start_typing(NAME_FIELD);
}

#[derive(Properties, PartialEq)]
struct RenameProps {
    id: ProcessId,
    name: String,
    dispatch: Dispatch,
}

/// The form that renames a process.
#[component]
fn Rename(props: &RenameProps) -> Html {
    let field = use_node_ref();
    let onsubmit = {
        let (field, id, dispatch) = (field.clone(), props.id, props.dispatch.clone());
        Callback::from(move |event: SubmitEvent| {
            // Otherwise the browser would submit the form and reload the page.
            event.prevent_default();
            if let Some(field) = field.cast::<HtmlInputElement>() {
                dispatch.dispatch(Action::Cluster(ClusterAction::Rename(id, field.value())));
            }
        })
    };
    // Open the form here, because the browser would do that only after the field should have taken the focus.
    let onclick = Callback::from(|event: MouseEvent| {
        if let Some(form) = closest(&event, "details:not([open])") {
            event.prevent_default();
            let _ = form.set_attribute("open", "");
            start_typing(NAME_FIELD);
        }
    });
    html! {
        <details class="rename">
            <summary {onclick}>{ t!("Rename") }</summary>
            <form class="actions" {onsubmit}>
                <input ref={field} type="text" aria-label={t!("New name for {name}", name = props.name)}
                    autocomplete="off" spellcheck="false" value={props.name.clone()} />
                <button type="submit">{ t!("Rename") }</button>
            </form>
        </details>
    }
}
