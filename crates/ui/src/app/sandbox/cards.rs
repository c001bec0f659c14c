//! The cards of a message and of a network link, and the action buttons of a process's card.
//!
//! A *card* is the popover of the selected item. `is_in_hand` means manual delivery, in which no message arrives until
//! the user delivers it.

use yew::prelude::*;

use crate::Active;
use crate::app::parts::PARTS;
use crate::app::widgets::buttons::{button, close_button, command_button, press};
use crate::base::{ProcessId, t, tp};
use crate::simulation::{
    Cluster, Command, Envelope, Link, MessageId, Names, Phrase, Refusal, Selector, Setup,
    shorten_name,
};
use crate::view::acts::HeldBack;
use crate::view::description::Described as _;

use crate::app::look::Look;
use crate::app::state::{Action, DeliveryAction, Dispatch, Page, ViewAction};

/// The delay that the Delay button adds to a message, in milliseconds.
const LATER: u32 = 50;

/// How many characters of a process's name are shown on its card.
const MAX_NAME_CHARS: usize = 18;

/// Returns the name of a process, shortened for its card.
pub fn card_name(setup: &Setup, process: ProcessId) -> String {
    shorten_name(&setup.spec(process).name, MAX_NAME_CHARS)
}

/// Draws the buttons for one process.
pub fn process_actions(
    setup: &Setup,
    cluster: &Cluster,
    dispatch: &Dispatch,
    process: ProcessId,
) -> Html {
    let button = |(label, command): (String, _)| command_button(cluster, dispatch, command, label);
    let actions = Active::actions(setup, cluster, process);
    actions.into_iter().map(button).collect()
}

/// Draws the buttons for one message.
pub fn message_actions(cluster: &Cluster, dispatch: &Dispatch, envelope: &Envelope) -> Html {
    let message = Selector::Id(envelope.id);
    if cluster.is_in_hand() {
        return html! {
            <div class="actions">
                { command_button(cluster, dispatch, Command::Deliver { message }, t!("Deliver")) }
                { command_button(cluster, dispatch, Command::Drop { message }, t!("Drop")) }
                { command_button(cluster, dispatch, Command::Duplicate { message }, t!("Duplicate")) }
            </div>
        };
    }
    let held = envelope.held;
    let hold = if held {
        Command::Release {
            message: Some(message),
        }
    } else {
        Command::Hold {
            message: Some(message),
        }
    };
    let later = Command::Delay { message, by: LATER };
    html! {
        <div class="actions">
            { command_button(cluster, dispatch, Command::Deliver { message }, t!("Deliver now")) }
            { command_button(cluster, dispatch, hold, if held { t!("Release") } else { t!("Hold") }) }
            { command_button(cluster, dispatch, Command::Drop { message }, t!("Drop")) }
            { command_button(cluster, dispatch, Command::Duplicate { message }, t!("Duplicate")) }
            { command_button(cluster, dispatch, later, t!("Delay by 50 ms")) }
        </div>
    }
}

/// Draws a card with a title, a body and a Close button.
fn card_of(title: Html, dispatch: &Dispatch, body: Html) -> Html {
    let close = press(dispatch, Action::View(ViewAction::Select(None)), None);
    html! {
        <section class="card inspector" aria-labelledby="card-title">
            <header>
                <h2 id="card-title">{ title }</h2>
                { close_button(t!("Close the card").into(), close) }
            </header>
            { body }
        </section>
    }
}

/// Draws the card of a message.
pub fn message_card(page: &Page, dispatch: &Dispatch, id: MessageId) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let look = Look::new(setup, cluster);
    let mut all = cluster.under_way();
    let Some(envelope) = all.find(|envelope| envelope.id == id) else {
        // The card stays open when the message arrives, or when the user steps back to before it was sent. Tell the two
        // cases apart by why the message cannot be dropped.
        let message = Selector::Id(id);
        let says = match cluster.check(&Command::Drop { message }) {
            Err(Refusal::NoSuchMessage) => t!("This message has not been sent yet."),
            _ => t!("This message is no longer in flight."),
        };
        let gone = html! { <p class="nothing">{ says }</p> };
        return card_of(t!("A message").into(), dispatch, gone);
    };
    let message = &envelope.message;
    let name = |id| look.names.process(id);
    let route = Phrase(vec![name(envelope.from), " → ".into(), name(envelope.to)]);
    let mut way = match envelope.held {
        true if cluster.is_in_hand() => tp!("{route}, waiting for you to deliver it"),
        true => tp!("{route}, held"),
        false => tp!("{route}, arrives at {time} ms", time = envelope.arrives.0),
    };
    if envelope.copy {
        way = tp!("{message}, a duplicate", message = way);
    }
    let title = look.phrase(&Phrase(vec![look.names.message(message)]));
    card_of(
        title,
        dispatch,
        html! {
            <>
                <p>{ look.phrase(&way) }</p>
                { (PARTS.card.message_meaning)(message.kind()) }
                { message_actions(cluster, dispatch, envelope) }
                if cluster.is_in_hand() { { holds_only(&look.names, dispatch, envelope) } }
            </>
        },
    )
}

/// Draws the buttons that hold some messages while all others arrive: those of this kind from this sender, or those
/// from this sender to this receiver.
fn holds_only(names: &Names, dispatch: &Dispatch, envelope: &Envelope) -> Html {
    let (from, kind) = (envelope.from, Some(envelope.message.kind()));
    let (alike, way) = (
        HeldBack {
            from,
            kind,
            to: None,
        },
        HeldBack {
            from,
            kind: None,
            to: Some(envelope.to),
        },
    );
    let only = |its: HeldBack| {
        let action = Action::Delivery(DeliveryAction::HoldOnly(Some(its)));
        let label = its.says(names).to_string();
        button(dispatch, action, None, label.into(), None)
    };
    html! {
        <>
            <p class="nothing">{ t!("Hold these messages and deliver all others:") }</p>
            <div class="actions">{ only(alike) }{ only(way) }</div>
        </>
    }
}

/// Draws the buttons that cut and heal a network link.
pub fn link_actions(
    page: &Page,
    dispatch: &Dispatch,
    (one, other): (ProcessId, ProcessId),
) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let name = |id| shorten_name(&setup.spec(id).name, 12);
    let (first, second) = (name(one), name(other));
    let cut = |link, label: String| command_button(cluster, dispatch, Command::Cut { link }, label);
    let link = Link::both_ways(one, other);
    let heal = Command::Heal { link: Some(link) };
    html! {
        <div class="actions" role="group" aria-label={t!("Link between {first} and {second}")}>
            { cut(link, t!("Cut {first} – {second}")) }
            { cut(Link::one_way(one, other), t!("Cut {from} → {to}", from = first, to = second)) }
            { cut(Link::one_way(other, one), t!("Cut {from} → {to}", from = second, to = first)) }
            { command_button(cluster, dispatch, heal, t!("Heal {first} – {second}")) }
        </div>
    }
}

/// Draws the card of a network link.
pub fn link_card(page: &Page, dispatch: &Dispatch, one: ProcessId, other: ProcessId) -> Html {
    let session = page.session.borrow();
    let run = session.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let count = setup.processes.len();
    if usize::from(one.0.max(other.0)) >= count {
        return Html::default();
    }
    let look = Look::new(setup, cluster);
    let name = |id| look.names.process(id);
    let title = tp!(
        "Link between {first} and {second}",
        first = name(one),
        second = name(other)
    );
    let state = match (cluster.is_cut(one, other), cluster.is_cut(other, one)) {
        (false, false) => tp!("The link is up."),
        (true, true) => tp!("The link is cut in both directions."),
        (true, false) => tp!(
            "{to} receives nothing from {from}.",
            to = name(other),
            from = name(one)
        ),
        (false, true) => tp!(
            "{to} receives nothing from {from}.",
            to = name(one),
            from = name(other)
        ),
    };
    card_of(
        look.phrase(&title),
        dispatch,
        html! {
            <>
                <p>{ look.phrase(&state) }</p>
                { link_actions(page, dispatch, (one, other)) }
            </>
        },
    )
}
