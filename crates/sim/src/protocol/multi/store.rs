//! The replicated state machine: a small key-value store of integers, and the parser for its commands.

use std::fmt;

use litemap::LiteMap;

use crate::base::i18n::translate;
use crate::base::{mark, t};

/// The maximum length of a key, in characters.
pub const KEY_LIMIT: usize = 20;

/// A parsed command for the [`Store`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// `set x 1` sets a key.
    Set(String, i64),
    /// `get x` reads a key.
    Get(String),
    /// `add x 1` adds to a key. It has no effect if the sum does not fit in an `i64`.
    Add(String, i64),
    /// `cas x 1 2` (compare and swap) sets the key to 2 if its value is 1.
    Cas(String, i64, i64),
}

/// The error for a text that is not a valid command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoCommand {
    /// The position of the error, in characters from 1.
    pub column: usize,
    /// A description of what was expected there.
    pub wanted: &'static str,
}

impl fmt::Display for NoCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (column, wanted) = (self.column, translate(self.wanted));
        f.write_str(&t!(
            "after the typed text" @ "is not a command: expected {wanted} at character {column}; try “set x 1”, “get x”, “add x 1” or “cas x 1 2”"
        ))
    }
}

/// A key-value store of integers. This is the state machine that replicas execute.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store(LiteMap<String, i64>);

impl Store {
    /// Executes a command. Returns the key's value afterward, which is the command's result, or `None` if the key is
    /// not set.
    pub fn apply(&mut self, request: &Request) -> Option<i64> {
        let Self(numbers) = self;
        let key = request.key();
        let now = numbers.get(key).copied();
        let next = request.after(now);
        if let (Some(next), true) = (next, next != now) {
            numbers.insert(key.to_owned(), next);
        }
        next
    }

    /// Returns whether this is an `add` whose sum is out of range.
    pub fn overflows(&self, request: &Request) -> bool {
        let Request::Add(key, more) = request else {
            return false;
        };
        self.0
            .get(key)
            .is_some_and(|now| now.checked_add(*more).is_none())
    }

    /// Iterates over all keys and their values, in key order.
    pub fn all(&self) -> impl Iterator<Item = (&str, i64)> {
        self.0.iter().map(|(key, number)| (key.as_str(), *number))
    }
}

impl Request {
    /// Returns the key that the command reads or writes.
    pub fn key(&self) -> &str {
        match self {
            Request::Set(key, _)
            | Request::Get(key)
            | Request::Add(key, _)
            | Request::Cas(key, ..) => key,
        }
    }

    /// Returns the key's value after the command, given its value `now`. This is also the command's result, so a failed
    /// `cas` returns the value that it found.
    pub fn after(&self, now: Option<i64>) -> Option<i64> {
        match *self {
            Request::Get(_) => now,
            Request::Set(_, number) => Some(number),
            // A key that was never set counts as 0.
            Request::Add(_, more) => now.unwrap_or(0).checked_add(more).or(now),
            Request::Cas(_, wanted, next) if now == Some(wanted) => Some(next),
            Request::Cas(..) => now,
        }
    }

    /// Parses a command.
    ///
    /// The text may end with a tag such as `#2`. Servers treat an identical text as a retry, so the tag makes a
    /// repeated command a new one.
    ///
    /// # Errors
    /// Returns the position of the first error, and what was expected there.
    pub fn parse(text: &str) -> Result<Self, NoCommand> {
        let mut words = Tokenizer { text, at: 0 };
        let (verb, column) = words.next();
        let key = |words: &mut Tokenizer| words.key();
        let request = match verb {
            "set" => Request::Set(key(&mut words)?, words.number()?),
            "get" => Request::Get(key(&mut words)?),
            "add" => Request::Add(key(&mut words)?, words.number()?),
            "cas" => Request::Cas(key(&mut words)?, words.number()?, words.number()?),
            _ => {
                let wanted = mark!("set, get, add or cas");
                return Err(NoCommand { column, wanted });
            }
        };
        let (rest, column) = words.next();
        // At most one more word may follow, and it must be a tag such as `#2`.
        let tag = rest.strip_prefix('#').map(str::parse::<u32>);
        if !rest.is_empty() && !matches!(tag, Some(Ok(_))) || !words.next().0.is_empty() {
            let wanted = mark!("the end or a number such as #2");
            return Err(NoCommand { column, wanted });
        }
        Ok(request)
    }
}

/// A tokenizer that splits a command at whitespace.
struct Tokenizer<'a> {
    text: &'a str,
    at: usize,
}

impl<'a> Tokenizer<'a> {
    /// Returns the next word and its position, in characters from 1. At the end of the text, the word is empty.
    fn next(&mut self) -> (&'a str, usize) {
        let rest = &self.text[self.at..];
        let word = rest.trim_start();
        self.at += rest.len() - word.len();
        let column = self.text[..self.at].chars().count() + 1;
        let end = word.find(char::is_whitespace).unwrap_or(word.len());
        self.at += end;
        (&word[..end], column)
    }

    fn key(&mut self) -> Result<String, NoCommand> {
        let (word, column) = self.next();
        let is_key = |word: &str| {
            word.chars().all(|c| c.is_alphanumeric() || c == '_')
                && (1..=KEY_LIMIT).contains(&word.chars().count())
        };
        match is_key(word) {
            true => Ok(word.into()),
            false => Err(NoCommand {
                column,
                wanted: mark!("a name of up to 20 letters and digits"),
            }),
        }
    }

    fn number(&mut self) -> Result<i64, NoCommand> {
        let (word, column) = self.next();
        let digits = word.strip_prefix(['-', '+']).unwrap_or(word);
        let wanted = match !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()) {
            true => mark!("a number that fits in a signed 64-bit integer"),
            false => mark!("a whole number"),
        };
        word.parse().map_err(|_| NoCommand { column, wanted })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_parsed_and_executed() {
        let mut store = Store::default();
        for (text, expected) in [
            ("get x", None),
            ("set x 1", Some(1)),
            ("add x 2", Some(3)),
            ("add x 2 #2", Some(5)),
            ("cas x 5 -7", Some(-7)),
            ("cas x 5 8", Some(-7)),
            ("cas y 0 8", None),
            (" get  x ", Some(-7)),
        ] {
            let request = Request::parse(text).unwrap();
            assert_eq!(store.apply(&request), expected, "{text}");
        }
        assert_eq!(store.all().collect::<Vec<_>>(), [("x", -7)]);
    }

    #[test]
    fn parse_error_has_its_column_and_the_expected_token() {
        for (text, column, wanted) in [
            ("", 1, "set, get, add or cas"),
            ("put x 1", 1, "set, get, add or cas"),
            ("set", 4, "a name of up to 20 letters and digits"),
            ("set x", 6, "a whole number"),
            ("set x é", 7, "a whole number"),
            (
                "set x 9223372036854775808",
                7,
                "a number that fits in a signed 64-bit integer",
            ),
            ("get x y", 7, "the end or a number such as #2"),
            ("get x #y", 7, "the end or a number such as #2"),
            ("get x #2 z", 7, "the end or a number such as #2"),
        ] {
            assert_eq!(
                Request::parse(text),
                Err(NoCommand { column, wanted }),
                "{text}"
            );
        }
    }
}
