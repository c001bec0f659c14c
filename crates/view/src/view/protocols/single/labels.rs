//! The labels of the messages of single-decree Paxos and first-vote-wins.

use crate::base::{Ballot, Phrase, Token, phrase, tp};
use crate::protocol::{naive, single};
use crate::simulation::Names;

/// Returns the label of a message. A brief promise leaves out the ballot of the vote that it reports.
pub fn label(names: &Names, message: &single::Message, brief: bool) -> Phrase {
    let value = |value| Token::Words(names.value_text(value).into());
    let ballot = names.ballot(message.ballot());
    match *message {
        single::Message::Prepare { .. } => phrase!["Prepare ", ballot],
        single::Message::Promise { vote: None, .. } => phrase!["Promise ", ballot],
        single::Message::Promise {
            vote: Some(vote), ..
        } if brief => phrase!["Promise ", ballot, ", ", value(vote.value)],
        single::Message::Promise {
            vote: Some(vote), ..
        } => phrase![
            "Promise ",
            ballot,
            ", ",
            value(vote.value),
            " ",
            names.ballot(vote.ballot)
        ],
        single::Message::Accept { value: of, .. } => {
            phrase!["Accept ", ballot, " ", value(of)]
        }
        single::Message::Accepted { value: of, .. } => {
            phrase!["Accepted ", ballot, " ", value(of)]
        }
        single::Message::Nack { .. } if brief => phrase!["Nack ", ballot],
        single::Message::Nack { promised, .. } => nack_label(names, message.ballot(), promised),
    }
}

/// Returns the full label of a `Nack`, which Multi-Paxos has too.
pub fn nack_label(names: &Names, ballot: Ballot, promised: Ballot) -> Phrase {
    let reason = tp!("promised {ballot}", ballot = names.ballot(promised));
    phrase!["Nack ", names.ballot(ballot), ": "].and(reason)
}

pub fn first_vote_label(names: &Names, message: &naive::Message) -> Phrase {
    match *message {
        naive::Message::Suggest { value } => phrase!["Suggest ", names.value_text(value)],
        naive::Message::Voted { value } => phrase!["Voted ", names.value_text(value)],
    }
}
