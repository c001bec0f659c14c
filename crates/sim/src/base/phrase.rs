//! Structured sentences that describe the events of a run.
//!
//! A sentence is a [`Phrase`], a list of tokens, so that the web page can color a ballot while a terminal prints plain
//! text. Values and process names are untrusted input: they remain plain text, and long values are shortened.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::i18n::list_of_phrases;
use super::{Ballot, ProcessId, ProcessSet, Value, Vote, shorten, tp};

/// Builds a [`Phrase`] from string literals, `String`s and [`Token`]s, such as those that a [`Vocabulary`] returns.
#[doc(hidden)]
#[macro_export]
macro_rules! phrase {
    ($($part:expr),* $(,)?) => { $crate::base::Phrase(vec![$($crate::base::Token::from($part)),*]) };
}

/// A piece of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Token {
    /// Plain words.
    Words(Cow<'static, str>),
    /// The name of a process.
    Process(Arc<str>),
    /// A ballot, such as `1.P`.
    Ballot(Ballot, String),
    /// A value, in quotation marks and shortened.
    Value(String),
    /// A message, such as `Accept(1.P, Hello)`, with its ballot if it has one.
    Message(Option<Ballot>, String),
}

/// A sentence or part of one. Its `Display` implementation concatenates the tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Phrase(pub Vec<Token>);

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| part.fmt(f))
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Token::Words(text) => text,
            Token::Process(name) => name,
            Token::Ballot(_, text) | Token::Value(text) | Token::Message(_, text) => text,
        })
    }
}

impl From<&'static str> for Token {
    fn from(words: &'static str) -> Self {
        Token::Words(words.into())
    }
}

impl From<String> for Token {
    fn from(words: String) -> Self {
        Token::Words(words.into())
    }
}

impl Phrase {
    /// Returns this phrase followed by `more`.
    pub fn and(mut self, more: Phrase) -> Self {
        self.0.extend(more.0);
        self
    }
}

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
