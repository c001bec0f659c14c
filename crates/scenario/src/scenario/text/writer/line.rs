//! Formats an action as a line.

use super::super::label::Label;
use super::super::names::quote_name;
use super::super::statement::{Action, Arrow, Fault};
use super::super::words::{Form, quote, quoted, split};

fn list(names: &[String]) -> String {
    Vec::from_iter(names.iter().map(|name| quote_name(name))).join(" ")
}

fn in_round(label: &Option<Label>) -> String {
    label
        .as_ref()
        .map_or_else(String::new, |Label { text, .. }| {
            let is_plain = split(text, Form::Action)
                .is_ok_and(|words| matches!(&words[..], [word] if word.text == *text));
            format!(
                " in round {}",
                if is_plain { text.clone() } else { quoted(text) }
            )
        })
}

pub(super) fn line_of(action: &Action) -> String {
    match action {
        Action::Start {
            proposer,
            value,
            label,
        } => {
            let verb = value.as_ref().map_or("retries".into(), |value| {
                format!("proposes {}", quote(value))
            });
            format!("{} {verb}{}", quote_name(proposer), in_round(label))
        }
        Action::Deliver(Arrow {
            senders,
            kind,
            label,
            slot,
            receivers,
            fault,
            has_replies,
        }) => {
            let [senders, receivers] =
                [senders, receivers].map(|names| names.as_deref().map_or("all".into(), list));
            let slot = slot.map_or_else(String::new, |slot| format!(" slot {slot}"));
            let fault = fault.map_or("", |fault| {
                if fault == Fault::Lost {
                    " lost"
                } else {
                    " twice"
                }
            });
            let replies = if *has_replies { "" } else { ", no reply yet" };
            format!(
                "{senders} {}{slot}{} -> {receivers}{fault}{replies}",
                kind.name(),
                in_round(label)
            )
        }
        Action::Crash(names) => format!("crash {}", list(names)),
        Action::Restart(names) => format!("restart {}", list(names)),
        Action::Partition(sides) => format!(
            "partition {}",
            Vec::from_iter(sides.iter().map(|it| list(it))).join(" | ")
        ),
        Action::Heal => "heal".into(),
    }
}

/// Returns the part of a line that identifies its action in another run: no round, slot or fault, and for `all`, no
/// receivers.
pub(super) fn gist(action: &Action) -> String {
    match action {
        Action::Start {
            proposer, value, ..
        } => format!(
            "{};{};",
            quoted(proposer),
            quoted(value.as_deref().unwrap_or_default())
        ),
        Action::Deliver(Arrow {
            senders,
            kind,
            receivers,
            ..
        }) => {
            let [senders, receivers] =
                [senders, receivers].map(|names| names.as_deref().map(|it| list(it) + ";"));
            format!(
                "{}{} {}",
                senders.unwrap_or_default(),
                kind.name(),
                receivers.unwrap_or_default()
            )
        }
        _ => line_of(action) + ";",
    }
}
