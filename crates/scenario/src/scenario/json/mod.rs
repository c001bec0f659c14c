//! A small JSON parser and writer. Each value in the tree remembers its offset in the text, so that errors can name a
//! line and column.
//!
//! It also keeps the web page small: serde_json made the page larger, even when only part of the format was read with
//! it.

mod read;

use std::borrow::Cow;
use std::fmt::Write as _;

pub use read::{Problem, parse, parse_start};

/// A JSON value with its offset in the text.
#[derive(Clone, Debug, PartialEq)]
pub struct Node<'a> {
    /// The byte offset at which the value starts.
    pub at: usize,
    /// The value.
    pub json: Json<'a>,
}

/// A JSON value.
#[derive(Clone, Debug, PartialEq)]
pub enum Json<'a> {
    /// `null`
    Null,
    /// `true` or `false`
    Bool(bool),
    /// A number, as its original text so that no precision is lost.
    Number(&'a str),
    /// A string, with its escapes decoded.
    Text(Cow<'a, str>),
    /// `[…]`
    List(Vec<Node<'a>>),
    /// `{…}`, with the fields in the order of the text. The strict parser rejects duplicate names.
    Object(Vec<(Cow<'a, str>, Node<'a>)>),
}

impl Json<'_> {
    /// Describes the value's type for an error message, such as "a list".
    pub fn kind(&self) -> &'static str {
        match self {
            Json::Null => "null",
            Json::Bool(true) => "true",
            Json::Bool(false) => "false",
            Json::Number(_) => "a number",
            Json::Text(_) => "a string",
            Json::List(_) => "a list",
            Json::Object(_) => "an object",
        }
    }
}

/// A line and column in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Position {
    /// The line, from 1.
    pub line: usize,
    /// The column in characters, from 1.
    pub column: usize,
}

impl Position {
    /// Returns the line and column of the byte offset `at`.
    pub fn of(text: &str, at: usize) -> Self {
        let before = &text.as_bytes()[..at.min(text.len())];
        let start = before.iter().rposition(|&byte| byte == b'\n');
        let start = start.map_or(0, |newline| newline + 1);
        // Count characters by skipping UTF-8 continuation bytes.
        let characters = before[start..].iter().filter(|&&byte| byte & 0xc0 != 0x80);
        Self {
            line: before.iter().filter(|&&byte| byte == b'\n').count() + 1,
            column: characters.count() + 1,
        }
    }
}

/// Appends `text` as a JSON string, with quotation marks and escapes.
pub fn quote(into: &mut String, text: &str) {
    into.push('"');
    for c in text.chars() {
        match c {
            '"' => into.push_str("\\\""),
            '\\' => into.push_str("\\\\"),
            '\n' => into.push_str("\\n"),
            // Escape control characters, the separators that JavaScript may treat as newlines, and `<`, which could
            // close an enclosing script element.
            c if c.is_control() || matches!(c, '\u{2028}' | '\u{2029}' | '<') => {
                let _ = write!(into, "\\u{:04x}", u32::from(c));
            }
            c => into.push(c),
        }
    }
    into.push('"');
}

/// Appends a JSON list, calling `each` to write each item.
pub fn list<T>(
    into: &mut String,
    items: impl IntoIterator<Item = T>,
    each: impl Fn(&mut String, T),
) {
    into.push('[');
    for (index, item) in items.into_iter().enumerate() {
        if index > 0 {
            into.push_str(", ");
        }
        each(into, item);
    }
    into.push(']');
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_is_counted_in_lines_and_characters() {
        let text = "a\nżó b\n";
        let position = |at| {
            let Position { line, column } = Position::of(text, at);
            (line, column)
        };
        assert_eq!(position(0), (1, 1));
        assert_eq!(position(text.find('b').unwrap()), (2, 4));
        assert_eq!(position(999), (3, 1));
    }

    #[test]
    fn quoted_strings_round_trip() {
        for text in [
            "",
            "Hello",
            "\"\\\u{0}\n\t\u{7f}\u{2028}",
            "</script>",
            "żółw 🐢",
        ] {
            let mut quoted = String::new();
            quote(&mut quoted, text);
            assert_eq!(parse(&quoted).unwrap().json, Json::Text(text.into()));
            assert!(!quoted.contains('<'));
        }
    }
}
