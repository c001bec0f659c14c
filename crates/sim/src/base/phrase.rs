//! Sentences about a run, in pieces.
//!
//! A sentence is a [`Phrase`], a list of tokens, so that a page can colour a ballot and a terminal
//! print it. Values and names are never trusted to be short or harmless: they stay text, and long
//! values are shortened.

use std::borrow::Cow;
use std::fmt;
use std::sync::Arc;

use super::{Ballot, ProcessId, ProcessSet, Value, Vote, shorten};

/// Collects the tokens of a phrase: words as they are, everything else with `names.…`.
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

/// A sentence.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Phrase(pub Vec<Token>);

impl fmt::Display for Phrase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|part| match part {
            Token::Words(text) => f.write_str(text),
            Token::Process(name) => f.write_str(name),
            Token::Ballot(_, text) | Token::Value(text) | Token::Message(_, text) => {
                f.write_str(text)
            }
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
    /// This, and more.
    pub fn and(mut self, more: Phrase) -> Self {
        self.0.extend(more.0);
        self
    }
}

/// What processes, ballots and values are called in one run.
pub trait Vocabulary {
    /// The name of a process as it is; one that is not there has a number.
    fn name(&self, id: ProcessId) -> Arc<str>;

    /// A ballot as plain text: the round, a dot, the proposer.
    fn ballot_text(&self, ballot: Ballot) -> String;

    /// A value as plain text, shortened.
    fn value_text(&self, value: Value) -> String;

    /// The result in a reply to a command, from a server that had executed so many, if that is known.
    #[doc(hidden)]
    fn result_text(&self, _by: Option<ProcessId>, _command: Value, _after: u32) -> Option<String> {
        None
    }

    /// The name of a process, as it is shown.
    fn process(&self, id: ProcessId) -> Token {
        let name = self.name(id);
        // Nearly every name is plain, and can be shared instead of written anew for each sentence.
        let is_plain = name.bytes().all(|byte| (b' '..=b'~').contains(&byte));
        Token::Process(match is_plain {
            true => name,
            false => shorten(&name, usize::MAX).into(),
        })
    }

    /// A ballot.
    fn ballot(&self, ballot: Ballot) -> Token {
        Token::Ballot(ballot, self.ballot_text(ballot))
    }

    /// A value in quotation marks.
    fn value(&self, value: Value) -> Token {
        Token::Value(format!("“{}”", self.value_text(value)))
    }

    /// A vote, such as "“Hello” in ballot 1.P"; without ballots, "“Hello”".
    fn vote(&self, vote: Vote) -> Phrase {
        let value = self.value(vote.value);
        match vote.ballot.is_none() {
            true => phrase![value],
            false => phrase![value, " in ballot ", self.ballot(vote.ballot)],
        }
    }

    /// A list such as "A, B and C".
    fn list(&self, set: &ProcessSet) -> Phrase {
        let mut phrase = Phrase::default();
        let last = set.len().saturating_sub(1);
        for (index, id) in (0..).zip(set.iter()) {
            match index {
                0 => {}
                _ if index == last => phrase.0.push(" and ".into()),
                _ => phrase.0.push(", ".into()),
            }
            phrase.0.push(self.process(id));
        }
        phrase
    }
}
