//! Parses logfmt, lines of `key=value` pairs, into the same tree as JSON objects.

use std::borrow::Cow;

use crate::scenario::json::{Json, Node, parse_start};

use super::json_value::node;

/// The pairs of a line. Words without `=`, such as a timestamp or a level, are left out.
#[derive(Default)]
pub struct Pairs<'a> {
    pub fields: Vec<(Cow<'a, str>, Node<'a>)>,
    /// The keys of unquoted values that are followed by a word without `=`, which may be part of the value.
    pub unclear: Vec<&'a str>,
}

/// Parses a line.
///
/// # Errors
/// Fails if a quoted value is not closed.
pub fn parse(mut rest: &str) -> Result<Pairs<'_>, &'static str> {
    let mut pairs = Pairs::default();
    while let Some(equals) = rest.find('=') {
        let key = rest[..equals]
            .rsplit(char::is_whitespace)
            .next()
            .unwrap_or("");
        rest = &rest[equals + 1..];
        let is_nested = rest.starts_with(['"', '[', '{']);
        let (value, length) = match is_nested.then(|| parse_start(rest)) {
            Some(Ok(parsed)) => parsed,
            Some(Err(_)) if rest.starts_with('"') => return Err("a quoted value is not closed"),
            _ => bare(rest),
        };
        pairs.fields.push((key.into(), value));
        rest = &rest[length..];
        if !is_nested
            && rest
                .split_whitespace()
                .next()
                .is_some_and(|word| !word.contains('='))
        {
            pairs.unclear.push(key);
        }
    }
    Ok(pairs)
}

/// The largest number of characters in an unquoted tuple.
const MAX_TUPLE: usize = 200;

/// Parses an unquoted value, and returns it with its length in bytes.
fn bare(text: &str) -> (Node<'_>, usize) {
    // Languages print tuples with spaces, as in `(1, P)` or `{1 P}`, so look for the value's end only after the closing
    // bracket.
    let close = [('(', ')'), ('[', ']'), ('{', '}')]
        .into_iter()
        .find(|(open, _)| text.starts_with(*open));
    let start = close
        .and_then(|(_, close)| {
            text.char_indices()
                .take(MAX_TUPLE)
                .find(|(_, c)| *c == close)
        })
        .map_or(0, |(at, _)| at);
    let length = text[start..]
        .find(char::is_whitespace)
        .map_or(text.len(), |end| start + end);
    let word = &text[..length];
    // `1.2` stays a string, because it may be round 1 of proposer 2.
    let json = match parse_start(word) {
        Ok((parsed, end)) if end == length && !word.contains(['.', 'e', 'E']) => parsed.json,
        _ if word == "true" || word == "false" => Json::Bool(word == "true"),
        _ => Json::Text(word.into()),
    };
    (node(json), length)
}
