//! The labels of Multi-Paxos messages. The layout shortens a label from its end, so the message's name and its ballot
//! come first in every language.

use crate::base::{Phrase, ProcessId, Token, phrase, t};
use crate::protocol::{HasKind as _, multi};
use crate::simulation::Names;
use crate::view::protocols::single::nack_label;

/// Returns whether a message is drawn small and without a label. That applies to heartbeats and lease grants, which
/// never stop, and to the many votes that are sent to servers other than the leader.
pub fn is_quiet(message: &multi::Message, to: ProcessId) -> bool {
    use multi::Message as M;
    match message {
        M::Heartbeat { .. } | M::Renewal { .. } | M::Grant { .. } => true,
        M::Accepted { ballot, .. } => to != ballot.proposer,
        _ => false,
    }
}

/// Returns whether a message is a promise with at least one vote.
pub fn reports_vote(message: &multi::Message) -> bool {
    matches!(message, multi::Message::Promise { votes, .. } if !votes.is_empty())
}

/// Returns the label of a message. If the message has a slot, its brief label has only the kind, and for a
/// request that slot.
pub fn label(names: &Names, message: &multi::Message, brief: bool) -> Phrase {
    if let Some(slot) = message.slot().filter(|_| brief) {
        let kind = message.kind();
        return match kind.is_answer() {
            true => phrase![kind.title()],
            false => phrase![kind.title(), " ", t!("slot {slot}")],
        };
    }
    use multi::Message as M;
    let ballot = |ballot| names.ballot(ballot);
    let value = |value| Token::Words(names.value_text(value).into());
    let in_slot =
        |name: &'static str, slot: u32, what| phrase![name, t!("slot {slot}"), ": ", value(what)];
    match *message {
        M::Prepare { ballot: of, .. } => phrase!["Prepare ", ballot(of)],
        M::Promise {
            ballot: of,
            ref votes,
        } => {
            let count = votes.len();
            let report = match &votes[..] {
                [] => return phrase!["Promise ", ballot(of)],
                [one] if brief => t!("slot {slot}", slot = one.slot),
                [one] => t!(
                    "voted slot {slot}: {value}",
                    slot = one.slot,
                    value = value(one.vote.value)
                ),
                _ if brief => t!("{count} slot" | "{count} slots"),
                _ => t!("voted in {count} slot" | "voted in {count} slots"),
            };
            phrase!["Promise ", ballot(of), ", ", report]
        }
        M::Accept {
            slot, value: what, ..
        } => in_slot("Accept ", slot, what),
        M::Accepted {
            slot, value: what, ..
        } => in_slot("Accepted ", slot, what),
        M::Nack {
            ballot: of,
            promised,
        } => nack_label(names, of, promised),
        M::Ask { from, .. } => phrase!["Ask ", t!("from slot {from}")],
        M::Tell { slot, vote, .. } => in_slot("Tell ", slot, vote.value),
        M::Request { command, .. } => phrase!["Request ", value(command)],
        M::Reply { command, after, .. } => {
            match crate::base::Vocabulary::result_text(names, None, command, after) {
                Some(result) => phrase!["Reply ", value(command), format!(" → {result}")],
                None => phrase!["Reply ", value(command)],
            }
        }
        M::Heartbeat { ballot: of, .. } | M::Renewal { ballot: of, .. } => {
            phrase!["Heartbeat ", ballot(of)]
        }
        M::Grant { ballot: of, .. } => phrase!["Grant ", ballot(of)],
    }
}
