//! The rows of manual delivery's list: one for what processes can start, and one for each broadcast.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::Active;
use crate::app::look::Look;
use crate::app::rich_text::{th, wrap_words};
use crate::app::state::{Action, ClusterAction, DeliveryAction, Dispatch, Page};
use crate::app::widgets::buttons::send_typed;
use crate::base::{Token, shorten, shorten_name, t};
use crate::protocol::Protocol;
use crate::simulation::{Command, MessageId, Selector};
use crate::view::acts::Act;
use crate::view::broadcasts::{Broadcast, Exchange};
use crate::view::description::Described;

pub type Message = <Active as Protocol>::Message;

/// The most buttons in a row, and the most rows.
pub const MAX_LISTED: usize = 60;
const MAX_LABEL_CHARS: usize = 10;

/// What a button does.
#[derive(Clone, PartialEq)]
pub enum Gesture {
    Command(Command),
    Deliver(Exchange),
}

impl Gesture {
    pub fn action(self) -> Action {
        match self {
            Self::Command(command) => Action::Cluster(ClusterAction::Do(command)),
            Self::Deliver(exchange) => Action::Delivery(DeliveryAction::Deliver(exchange)),
        }
    }

    /// Returns its message, if it names exactly one.
    pub fn message(&self) -> Option<MessageId> {
        match self {
            Self::Deliver(Exchange { messages, .. }) if messages.len() == 1 => Some(messages[0]),
            _ => None,
        }
    }
}

pub struct Rows<'a> {
    pub look: &'a Look<'a>,
    pub actions: &'a [Act<Message>],
    pub has_replies: bool,
    /// Gets the gesture under the pointer or the focus.
    pub onpoint: Callback<Option<Gesture>>,
    /// Gets a picked gesture, and whether the keyboard picked it.
    pub onpick: Callback<(Gesture, bool)>,
}

impl Rows<'_> {
    /// Renders the proposals, timeouts and scripted commands, in the order of their processes.
    pub fn starts(&self, page: &Page, dispatch: &Dispatch) -> Html {
        let starts = self.actions.iter().filter(|it| it.envelope.is_none());
        let mut actions = Vec::from_iter(starts.take(MAX_LISTED));
        actions.sort_by_cached_key(|it| it.command.process().map_or(u64::MAX, |id| id.0.into()));
        let button = |action: &&Act<Message>| {
            let (look, command) = (self.look, &action.command);
            let of_process = |process, rest: Html| html! { <>{ self.name(process) }{ " " }<small>{ rest }</small></> };
            let label = match *command {
                Command::Propose { process, ref value } => {
                    let value = look.prose(&format!("“{}”", shorten(value, MAX_LABEL_CHARS)));
                    of_process(process, wrap_words("wide", th!("proposes {value}")))
                }
                // The button already starts with the name of the process.
                Command::Timeout { process } => {
                    let mut rest = action.says.clone();
                    rest.0.retain(|token| !matches!(token, Token::Process(_)));
                    of_process(process, look.prose(rest.to_string().trim()))
                }
                _ if command.process().is_none() => {
                    let does = look.prose(&look.names.doing(command).to_string());
                    html! { <><span>{ does }</span>{ " " }<small>{ t!("as planned") }</small></> }
                }
                _ => look.prose(&action.says.to_string()),
            };
            self.button(Gesture::Command(command.clone()), None, label)
        };
        let oninput = send_typed(dispatch, |text| {
            Some(Action::Delivery(DeliveryAction::SetRound(text)))
        });
        let onfocus =
            |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
        html! {
            <li class="starts">
                <span><b>{ t!("manual delivery" @ "Start") }</b></span>
                { for actions.iter().map(button) }
                if page.offers_rounds() {
                    <label title={t!("Round of the next ballot")}>
                        <small>{ t!("round") }</small>
                        <input type="text" inputmode="numeric" aria-label={t!("Round of the next ballot")}
                            placeholder={t!("round" @ "auto")} autocomplete="off" value={page.next_round()} {oninput} {onfocus} />
                    </label>
                }
            </li>
        }
    }

    /// Names a broadcast, such as “P’s Prepare”.
    pub fn title(&self, broadcast: &Broadcast<Message>) -> String {
        let (names, first) = (&self.look.names, &broadcast.first);
        let kind = names.kind_title(first.message.kind());
        if broadcast.is_reply {
            return t!("{kind} to {name}", name = names.name(first.to));
        }
        t!("{name}’s {kind}", name = names.name(first.from))
    }

    /// Renders a broadcast, whose title is `messages`. A delivered message keeps its place, so that no button moves
    /// under the pointer.
    pub fn broadcast(&self, broadcast: &Broadcast<Message>, messages: &str) -> Html {
        let (names, first) = (&self.look.names, &broadcast.first);
        let kind = names.kind_title(first.message.kind());
        let (all, whom) = if broadcast.is_reply {
            (t!("Deliver from all: {messages}"), t!("from all"))
        } else {
            (t!("Deliver to all: {messages}"), t!("to all"))
        };
        let deliver = |messages| {
            Gesture::Deliver(Exchange {
                messages,
                has_replies: self.has_replies && !broadcast.is_reply,
            })
        };
        let peer = |&(process, message): &(_, Option<MessageId>)| {
            let Some(id) = message else {
                let (class, title) = if broadcast.lost.contains(&process) {
                    ("lost", t!("The message was lost."))
                } else if broadcast.rejecting.contains(&process) {
                    ("rejected", t!("The message was rejected."))
                } else {
                    ("", t!("The message has arrived."))
                };
                return html! { <button type="button" {class} {title} disabled=true>{ self.name(process) }</button> };
            };
            let mut choosing = self.actions.iter().filter(|action| action.chooses);
            let chooses = choosing.any(|it| it.command.message() == Some(Selector::Id(id)));
            let name = names.name(process);
            let mut action = match broadcast.is_reply {
                true => t!("Deliver {messages} from {name}"),
                false => t!("Deliver {messages} to {name}"),
            };
            if chooses {
                action = t!("{action}, which chooses a value");
            }
            let label = html! { <>{ self.name(process) }if chooses { <b class="choice" title={t!("Chooses a value")}>{ "◆" }</b> }</> };
            self.button(deliver(vec![id]), action, label)
        };
        let content = Active::label(names, &first.message, true).to_string();
        html! {
            <li key={first.id.0} class={self.look.hue_of_message(first)}>
                <span title={content.clone()}>
                    <b>{ self.look.prose(messages) }</b>{ " " }
                    <small translate="no">{ content.strip_prefix(&kind).unwrap_or(&content) }</small>
                </span>
                { self.button(deliver(broadcast.waiting()), all, html! { <>{ t!("Deliver") }{ " " }<small>{ whom }</small></> }) }
                { for broadcast.peers.iter().take(MAX_LISTED).map(peer) }
            </li>
        }
    }

    fn name(&self, process: crate::base::ProcessId) -> Html {
        html! { <span translate="no">{ shorten_name(&self.look.names.name(process), MAX_LABEL_CHARS) }</span> }
    }

    fn button(&self, gesture: Gesture, name: impl Into<Option<String>>, label: Html) -> Html {
        let (message, pointed) = (gesture.message(), gesture.clone());
        let onpick = self.onpick.clone();
        let onkeydown = move |event: KeyboardEvent| {
            if let (Some(message), "Delete" | "Backspace") =
                (message.map(Selector::Id), &*event.key())
            {
                event.prevent_default();
                onpick.emit((Gesture::Command(Command::Drop { message }), true));
            }
        };
        let onpoint = self
            .onpoint
            .reform(move |is_on: bool| is_on.then(|| pointed.clone()));
        html! {
            <button type="button" aria-label={name.into()} {onkeydown}
                onclick={self.onpick.reform(move |event: MouseEvent| (gesture.clone(), event.detail() == 0))}
                onpointerenter={onpoint.reform(|_| true)} onpointerleave={onpoint.reform(|_| false)}
                onfocus={onpoint.reform(|_| true)} onblur={onpoint.reform(|_| false)}>{ label }</button>
        }
    }
}
