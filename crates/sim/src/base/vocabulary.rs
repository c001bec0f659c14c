//! The names that sentences use for a run's processes, ballots and values.

use std::sync::Arc;

use super::i18n::list_of_phrases;
use super::{Ballot, Phrase, ProcessId, ProcessSet, Token, Value, Vote, phrase, shorten, tp};

/// The display names of the processes, ballots and values of one run.
pub trait Vocabulary {
    /// Returns the unescaped name of a process. An unknown process is named by its number.
    fn name(&self, id: ProcessId) -> Arc<str>;

    /// Returns a ballot as plain text: the round, a dot and the proposer's name.
    fn ballot_text(&self, ballot: Ballot) -> String;

    /// Returns a value as plain text, shortened if it is long.
    fn value_text(&self, value: Value) -> String;

    /// Returns the result that a reply to a command carries, if it is known. The arguments are the replying server, the
    /// command, and the number of commands that the server had executed.
    #[doc(hidden)]
    fn result_text(&self, _by: Option<ProcessId>, _command: Value, _after: u32) -> Option<String> {
        None
    }

    /// Returns whether a new leader knew that the command that it proposes in a slot is already chosen there.
    #[doc(hidden)]
    fn was_known(&self, _slot: u32, _proposal: Vote) -> bool {
        false
    }

    /// Returns the token for a process's name, with invisible characters escaped.
    fn process(&self, id: ProcessId) -> Token {
        let name = self.name(id);
        // Almost every name is printable ASCII, which needs no escaping and can share its allocation.
        let is_plain = name.bytes().all(|byte| (b' '..=b'~').contains(&byte));
        Token::Process(match is_plain {
            true => name,
            false => shorten(&name, usize::MAX).into(),
        })
    }

    /// Returns the token for a ballot.
    fn ballot(&self, ballot: Ballot) -> Token {
        Token::Ballot(ballot, self.ballot_text(ballot))
    }

    /// Returns the token for a value, in quotation marks.
    fn value(&self, value: Value) -> Token {
        Token::Value(format!("“{}”", self.value_text(value)))
    }

    /// Formats a vote, such as "“Hello” in ballot 1.P", or just "“Hello”" in a protocol without ballots.
    fn vote(&self, vote: Vote) -> Phrase {
        let value = self.value(vote.value);
        match vote.ballot.is_none() {
            true => phrase![value],
            false => tp!(
                "{value} in ballot {ballot}",
                ballot = self.ballot(vote.ballot)
            ),
        }
    }

    /// Formats a set of processes as a list, such as "A, B and C".
    fn list(&self, set: &ProcessSet) -> Phrase {
        list_of_phrases(set.iter().map(|id| phrase![self.process(id)]).collect())
    }
}
