//! The bars of a selected message and of a selected network link.
//!
//! `is_in_hand` means manual delivery, in which no message arrives until the user delivers it.

use yew::prelude::*;

use super::selection_bar::{SelectionBar, action};
use crate::app::parts::PARTS;
use crate::app::widgets::buttons::button;
use crate::base::{ProcessId, t, tp};
use crate::simulation::{
    Cluster, Command, Envelope, Link, MessageId, Names, Phrase, Refusal, Selector, Setup,
    shorten_name,
};
use crate::view::acts::HeldBack;

use crate::app::look::Look;
use crate::app::state::{Action, DeliveryAction, Dispatch, Page};

/// The delay that the Delay button adds to a message, in milliseconds.
const LATER: u32 = 50;

/// How many characters of a process's name are shown on its card.
const MAX_NAME_CHARS: usize = 18;

/// Returns the name of a process, shortened for its card.
pub fn card_name(setup: &Setup, process: ProcessId) -> String {
    shorten_name(&setup.spec(process).name, MAX_NAME_CHARS)
}

/// Returns the buttons for one message, the usual ones first.
pub fn message_actions(cluster: &Cluster, dispatch: &Dispatch, envelope: &Envelope) -> Vec<Html> {
    let message = Selector::Id(envelope.id);
    let draw =
        |(command, label): (Command, &'static str)| action(cluster, dispatch, command, label);
    let drop = (Command::Drop { message }, t!("Drop"));
    let duplicate = (Command::Duplicate { message }, t!("Duplicate"));
    if cluster.is_in_hand() {
        let deliver = (Command::Deliver { message }, t!("Deliver"));
        return [deliver, drop, duplicate].map(draw).into();
    }
    let only = Some(message);
    let hold = if envelope.held {
        (Command::Release { message: only }, t!("Release"))
    } else {
        (Command::Hold { message: only }, t!("Hold"))
    };
    let deliver = (Command::Deliver { message }, t!("Deliver now"));
    let delay = (Command::Delay { message, by: LATER }, t!("Delay by 50 ms"));
    [drop, hold, duplicate, deliver, delay].map(draw).into()
}

/// Returns the bar of a message.
pub fn message_bar(page: &Page, dispatch: &Dispatch, id: MessageId) -> SelectionBar {
    let run = &*page.run();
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
        return SelectionBar {
            name: t!("A message").into(),
            heading: html! { <p class="nothing">{ says }</p> },
            ..SelectionBar::default()
        };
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
    let title = Phrase(vec![look.names.message(message)]);
    let mut usual = message_actions(cluster, dispatch, envelope);
    let rest = usual.split_off(3);
    SelectionBar {
        name: title.to_string(),
        heading: html! {
            <>
                <p>{ look.phrase(&title) }{ " " }{ look.phrase(&way) }</p>
                { (PARTS.card.message_meaning)(message.kind()) }
            </>
        },
        usual: usual.into_iter().collect(),
        rest: Some(html! {
            <>{ for rest }if cluster.is_in_hand() { { holds_only(&look.names, dispatch, envelope) } }</>
        }),
    }
}

/// Draws the buttons that hold some messages while all others arrive: those of this kind from this sender, or those
/// from this sender to this receiver.
fn holds_only(names: &Names, dispatch: &Dispatch, envelope: &Envelope) -> Html {
    let (from, kind) = (envelope.from, envelope.message.kind());
    let only = |kind, to| {
        let held = HeldBack { from, kind, to };
        let action = Action::Delivery(DeliveryAction::HoldOnly(Some(held)));
        button(dispatch, action, held.says(names).to_string())
    };
    html! {
        <>
            <p class="nothing">{ t!("Hold these messages and deliver all others:") }</p>
            { only(Some(kind), None) }{ only(None, Some(envelope.to)) }
        </>
    }
}

/// Returns the buttons that cut and heal a network link, the usual two first.
pub fn link_actions(
    setup: &Setup,
    cluster: &Cluster,
    dispatch: &Dispatch,
    (one, other): (ProcessId, ProcessId),
) -> [Html; 4] {
    let name = |id| shorten_name(&setup.spec(id).name, 12);
    let (first, second) = (name(one), name(other));
    let cut = |link, label: String| action(cluster, dispatch, Command::Cut { link }, label);
    let one_way = |from, to| {
        let label = t!("Cut {from} → {to}", from = name(from), to = name(to));
        cut(Link::one_way(from, to), label)
    };
    let link = Link::both_ways(one, other);
    let heal = Command::Heal { link: Some(link) };
    [
        cut(link, t!("Cut {first} – {second}")),
        action(cluster, dispatch, heal, t!("Heal {first} – {second}")),
        one_way(one, other),
        one_way(other, one),
    ]
}

/// Returns the bar of a network link.
pub fn link_bar(
    page: &Page,
    dispatch: &Dispatch,
    one: ProcessId,
    other: ProcessId,
) -> SelectionBar {
    let run = &*page.run();
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let count = setup.processes.len();
    if usize::from(one.0.max(other.0)) >= count {
        return SelectionBar::default();
    }
    let look = Look::new(setup, cluster);
    let name = |id| look.names.process(id);
    let (first, second) = (name(one), name(other));
    let title = tp!("Link between {first} and {second}");
    let state = match (cluster.is_cut(one, other), cluster.is_cut(other, one)) {
        (false, false) => tp!("The link is up."),
        (true, true) => tp!("The link is cut in both directions."),
        (is_forward, _) => {
            let (from, to) = if is_forward {
                (one, other)
            } else {
                (other, one)
            };
            let (from, to) = (name(from), name(to));
            tp!("{to} receives nothing from {from}.")
        }
    };
    let [cut, heal, forward, backward] = link_actions(setup, cluster, dispatch, (one, other));
    SelectionBar {
        name: title.to_string(),
        heading: html! { <p class="nothing">{ look.phrase(&state) }</p> },
        usual: html! { <>{ cut }{ heal }</> },
        rest: Some(html! { <>{ forward }{ backward }</> }),
    }
}
