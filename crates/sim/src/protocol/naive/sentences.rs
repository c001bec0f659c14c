//! The sentences that describe the steps of the first-vote protocol, and the labels of its messages.
//!
//! In that protocol, which has no ballots, each acceptor votes once, for the first value that it receives. A *step*
//! records what one handler did, and why.

use crate::base::{Phrase, ProcessId, Token, Value, Vocabulary, tp};

use super::step::{Message, Step};

/// Describes a step and its reason in a sentence. `acceptors` is the number of acceptors.
pub(super) fn step(
    names: &dyn Vocabulary,
    acceptors: usize,
    process: ProcessId,
    step: &Step,
) -> Phrase {
    let me = names.process(process);
    let named = |value: &Value| names.value(*value);
    match step {
        Step::Suggested { value } => match (named(value), acceptors) {
            (value, 1) => tp!("{me} asks the only acceptor to vote for {value}"),
            (value, _) => tp!("{me} asks every acceptor to vote for {value}"),
        },
        Step::Voted { value } => tp!(
            "{me} votes for {value}: the first value it received",
            value = named(value)
        ),
        // The acceptor was asked for the same value again, so describe this as a repeat and not as a refusal.
        Step::VotedBefore { value, suggested } if value == suggested => {
            tp!("{me} repeats its vote for {vote}", vote = named(value))
        }
        Step::VotedBefore { value, suggested } => {
            let (value, other) = (named(value), named(suggested));
            tp!("{me} does not vote for {other}: it has voted for {value} and votes only once")
        }
        Step::Counted {
            value,
            from,
            have,
            need,
        } => {
            let (from, vote) = (names.process(*from), named(value));
            tp!("{from}’s vote for {vote} reaches {me}: {have} of {need} needed")
        }
        Step::Learned { value, voted_by } => {
            let (value, voters) = (named(value), names.list(voted_by));
            tp!("{me} learns {value}: {voters} voted for it")
        }
        Step::Contradicted {
            value,
            voted_by,
            learned,
        } => {
            let (value, voters, learned) = (named(value), names.list(voted_by), named(learned));
            tp!(
                "{me} has a quorum of votes for {value}: {voters} voted for it. But it had already learned {learned}"
            )
        }
        Step::Unneeded { value, from } => {
            let (from, value) = (names.process(*from), named(value));
            tp!(
                "{me} ignores {from}’s vote for {value}: it has already counted that vote, or learned a value"
            )
        }
    }
}

/// Formats a message, such as `Suggest(Hello)`.
pub(super) fn message(names: &dyn Vocabulary, message: &Message) -> Token {
    Token::Message(
        None,
        match *message {
            Message::Suggest { value } => format!("Suggest({})", names.value_text(value)),
            Message::Voted { value } => format!("Voted({})", names.value_text(value)),
        },
    )
}
