//! The *card* of one process, which is the popover that opens when it is selected: its state, its roles, and the
//! actions on it.

use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::app::browser::dom::{closest, find};
use crate::app::browser::focus::start_typing;
use crate::app::parts::PARTS;
use crate::app::widgets::buttons::{button, close_button, command_button, press};
use crate::base::{ProcessId, t};
use crate::simulation::{Cluster, Command, NAME_LIMIT, Roles, Setup, refusal, shorten};

use super::cards::{card_name, link_actions, process_actions};
use super::propose::propose_form;
use crate::app::state::has_tools;
use crate::app::state::{Action, ClusterAction, Dispatch, Editing, Page, ViewAction};

/// The maximum number of network links that are listed.
const MAX_PEERS: usize = 24;

/// Draws the card. An embedded page with minimal controls omits everything that edits the cluster.
pub fn inspector(page: &Page, dispatch: &Dispatch, id: ProcessId) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let Some(process) = cluster.process(id) else {
        return Html::default();
    };
    let spec = setup.spec(id);
    let name = &card_name(setup, id);
    let close = press(dispatch, Action::View(ViewAction::Select(None)), None);
    let remove = Action::Cluster(ClusterAction::Remove(id));
    let can_edit = has_tools() && (page.embed.is_none() || page.is_sandbox());
    let is_server = spec.roles.acceptor && page.changes_through_log();
    let peers = peers(setup, cluster, id);
    html! {
        <section class="card inspector" aria-labelledby="inspector-title">
            <header>
                <h2 id="inspector-title" translate="no">{ shorten(&spec.name, NAME_LIMIT) }</h2>
                { close_button(t!("Close the card of {name}").into(), close) }
            </header>
            // A client has no state to list here. Its replies are shown in its timeline instead.
            if !spec.roles.client { { (PARTS.card.condition)(setup, cluster, id, process) } }
            // A proposer or a client gets a form to propose a value or send a command.
            if spec.roles.can_be_asked() && page.takes_proposals() && (page.is_sandbox() || Page::PROPOSES_OUTSIDE_SANDBOX || page.profile().input.is_sequence && page.embed.is_none()) { { propose_form(page, dispatch, id) } }
            <div class="actions">
                { process_actions(setup, cluster, dispatch, id) }
                if page.embed.is_none() { { (PARTS.card.see_as)(page, run, dispatch, id) } }
                if can_edit && is_server { { membership_actions(cluster, dispatch, id, name) } }
                else if can_edit { { button(dispatch, remove, None, t!("Remove {name}").into(), None) } }
            </div>
            if can_edit && is_server && process.has_lost_state() && cluster.quorums().is_acceptor(id) {
                <p class="nothing">{ t!("It has lost promises or votes, so it is unsafe under this name. Replace it with a new server.") }</p>
            }
            if can_edit {
                // A client is not a server, and cannot become one.
                if !spec.roles.client && (PARTS.card.edits_roles)(page) { { roles(dispatch, id, spec.roles) } }
                if spec.roles.acceptor { { (PARTS.card.amnesia)(setup, cluster, dispatch, id) } }
                if !peers.is_empty() {
                    <details>
                        <summary>{ t!("Links") }</summary>
                        { for peers.iter().map(|&other| link_actions(page, dispatch, (id, other))) }
                    </details>
                }
                // The key gives each process its own field, so that a name typed for one does not carry over to
                // another.
                <Rename key={id.0} {id} name={spec.name.to_string()} dispatch={dispatch.clone()} />
            }
        </section>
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
    let (replace, why) = (
        Action::Cluster(ClusterAction::Replace(id)),
        cluster.check_addition(Some(id)).err(),
    );
    html! {
        <>
            { button(dispatch, replace, why.map(refusal), t!("Replace {name}").into(), None) }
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
        let dispatch = dispatch.clone();
        let onchange = Callback::from(move |_| {
            dispatch.dispatch(Action::Cluster(ClusterAction::SetRoles(id, changed)))
        });
        let title = last.then_some(t!("A process needs at least one role"));
        html! {
            <label class="check" {title}>
                <input type="checkbox" checked={has} disabled={last} {onchange} />
                <span>{ label }</span>
            </label>
        }
    };
    html! {
        <fieldset>
            <legend>{ t!("Roles") }</legend>
            { role(t!("proposer"), now.proposer, |roles, proposer| Roles { proposer, ..roles }) }
            { role(t!("acceptor"), now.acceptor, |roles, acceptor| Roles { acceptor, ..roles }) }
            { role(t!("learner"), now.learner, |roles, learner| Roles { learner, ..roles }) }
        </fieldset>
    }
}

const NAME_FIELD: &str = ".rename input";

/// Opens the form that renames the selected process, if its card has one, and focuses its field.
pub fn start_renaming() {
    if let Some(summary) = find::<HtmlElement>(".rename:not([open]) summary") {
        summary.click();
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
