//! The labels of Multi-Paxos messages.

use crate::base::{Phrase, ProcessId, Token, phrase};
use crate::protocol::{HasKind as _, multi};
use crate::simulation::Names;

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
            false => phrase![format!("{} slot {slot}", kind.title())],
        };
    }
    use multi::Message as M;
    let ballot = |ballot| names.ballot(ballot);
    let value = |value| Token::Words(names.value_text(value).into());
    match *message {
        M::Prepare { ballot: of, .. } => phrase!["Prepare ", ballot(of)],
        M::Promise {
            ballot: of,
            ref votes,
        } => match &votes[..] {
            [] => phrase!["Promise ", ballot(of)],
            [one] if brief => phrase!["Promise ", ballot(of), format!(", slot {}", one.slot)],
            [one] => phrase![
                "Promise ",
                ballot(of),
                format!(", voted slot {}: ", one.slot),
                value(one.vote.value)
            ],
            more if brief => phrase!["Promise ", ballot(of), format!(", {} slots", more.len())],
            more => phrase![
                "Promise ",
                ballot(of),
                format!(", voted in {} slots", more.len())
            ],
        },
        M::Accept {
            slot, value: what, ..
        } => phrase![format!("Accept slot {slot}: "), value(what)],
        M::Accepted {
            slot, value: what, ..
        } => phrase![format!("Accepted slot {slot}: "), value(what)],
        M::Nack {
            ballot: of,
            promised,
        } => phrase!["Nack ", ballot(of), ": promised ", ballot(promised)],
        M::Ask { from, .. } => phrase![format!("Ask from slot {from}")],
        M::Tell { slot, vote, .. } => phrase![format!("Tell slot {slot}: "), value(vote.value)],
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
