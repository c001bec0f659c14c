//! Structured sentences that describe the events of a run.
//!
//! A sentence is a [`Phrase`], a list of tokens, so that the web page can color a ballot while a terminal prints plain
//! text. Values and process names are untrusted input: they remain plain text, and long values are shortened.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::Ballot;

/// Builds a [`Phrase`] from string literals, `String`s and [`Token`]s, such as those that a [`Vocabulary`](super::Vocabulary) returns.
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
