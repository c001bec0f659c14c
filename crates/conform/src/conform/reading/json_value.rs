//! Helpers for the JSON values in a trace: field lookup, a canonical spelling for comparing values, and the spellings
//! of "nothing".

use std::borrow::Cow;

use crate::scenario::json::{Json, Node, parse_start, quote};

use super::tables::sorted;

/// The fields of an object.
pub type Object<'a> = [(Cow<'a, str>, Node<'a>)];

/// Wraps a JSON value in a `Node`, with 0 as its offset because it was not parsed from a text.
pub fn node(json: Json) -> Node {
    Node { at: 0, json }
}

/// Returns a field, whatever the case of its name.
pub fn field<'o, 'a>(object: &'o Object<'a>, name: &str) -> Option<&'o Node<'a>> {
    let found = object
        .iter()
        .find(|(its, _)| its.eq_ignore_ascii_case(name));
    found.map(|(_, node)| node)
}

/// Returns the text of a string or a number.
pub fn word<'a>(node: &'a Node) -> Option<&'a str> {
    match &node.json {
        Json::Text(text) => Some(text),
        Json::Number(number) => Some(number),
        _ => None,
    }
}

/// Returns the text of a name, which is a nonempty string or a number.
pub fn name<'a>(node: &'a Node) -> Option<&'a str> {
    word(node).filter(|name| !name.is_empty())
}

/// Returns the list or object inside a string, which is how some loggers write nested values.
pub fn unquoted<'a>(node: &'a Node) -> Option<Node<'a>> {
    let text = word(node).filter(|text| text.starts_with(['{', '[']))?;
    let (inner, length) = parse_start(text).ok()?;
    (length == text.len()).then_some(inner)
}

/// Returns whether this is how some language prints a missing value.
pub fn is_nothing(node: &Node) -> bool {
    const WORDS: [&str; 9] = [
        "",
        "none",
        "nil",
        "<nil>",
        "null",
        "undefined",
        "nothing",
        "-",
        "⊥",
    ];
    match &node.json {
        Json::Null | Json::Bool(false) => true,
        Json::Text(text) => WORDS.iter().any(|word| text.eq_ignore_ascii_case(word)),
        Json::List(items) => items.is_empty(),
        Json::Object(fields) => fields.is_empty(),
        Json::Bool(true) | Json::Number(_) => false,
    }
}

/// Returns a string as JSON.
pub fn quoted(value: &str) -> String {
    let mut text = String::new();
    quote(&mut text, value);
    text
}

/// Returns JSON that is equal for equal values: no spaces, sorted fields, and one spelling of each number.
pub fn canonical(node: &Node) -> String {
    let mut text = String::with_capacity(32);
    write(&mut text, node);
    text
}

fn write(text: &mut String, node: &Node) {
    match &node.json {
        Json::Null | Json::Bool(_) => text.push_str(node.json.kind()),
        Json::Number(digits) => text.push_str(&number(digits).unwrap_or(Cow::Borrowed(digits))),
        Json::Text(value) => quote(text, value),
        Json::List(items) => {
            text.push('[');
            for (index, item) in items.iter().enumerate() {
                text.push_str(if index == 0 { "" } else { "," });
                write(text, item);
            }
            text.push(']');
        }
        Json::Object(fields) => {
            text.push('{');
            let order = sorted(fields.len(), &|one, other| {
                fields[one].0.cmp(&fields[other].0)
            });
            for (index, at) in order.into_iter().enumerate() {
                text.push_str(if index == 0 { "" } else { "," });
                quote(text, &fields[at as usize].0);
                text.push(':');
                write(text, &fields[at as usize].1);
            }
            text.push('}');
        }
    }
}

/// Rewrites a JSON number without trailing zeros or an exponent. No digit is lost, as it would be in a float.
pub fn number(text: &str) -> Option<Cow<'_, str>> {
    if !text.contains(['.', 'e', 'E']) {
        return Some(text.into());
    }
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let unsigned = mantissa.trim_start_matches('-');
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, ""));
    let shift = isize::from(exponent.parse::<i8>().ok()?);
    // Pad both ends with zeros, so that the decimal point can move by the exponent in either direction.
    let zeros = "0".repeat(shift.unsigned_abs());
    let digits = [&zeros, whole, fraction, &zeros].concat();
    let (whole, fraction) =
        digits.split_at_checked((zeros.len() + whole.len()).checked_add_signed(shift)?)?;
    let sign = &mantissa[..mantissa.len() - unsigned.len()];
    Some(
        match (
            whole.trim_start_matches('0'),
            fraction.trim_end_matches('0'),
        ) {
            ("", "") => "0".into(),
            ("", fraction) => format!("{sign}0.{fraction}").into(),
            (whole, "") => format!("{sign}{whole}").into(),
            (whole, fraction) => format!("{sign}{whole}.{fraction}").into(),
        },
    )
}
