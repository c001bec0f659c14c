//! Converts values of the Informal Trace Format (ITF), which Quint and Apalache write, to plain JSON.

use std::borrow::Cow;

use crate::scenario::json::{Json, Node};

use super::json_value::{canonical, field, node, word};
use super::tables::sorted;

/// Returns a value without ITF's wrappers. A set becomes a sorted list, a function becomes an object, and an optional
/// value becomes its content or null.
pub fn plain<'a>(value: &'a Node<'a>) -> Node<'a> {
    let fields = match &value.json {
        Json::List(items) => return node(Json::List(items.iter().map(plain).collect())),
        Json::Text(text) => return node(Json::Text(Cow::Borrowed(text))),
        Json::Object(fields) => fields,
        _ => return value.clone(),
    };
    let only = if let [(name, inner)] = fields.as_slice() {
        Some((&**name, &inner.json))
    } else {
        None
    };
    node(match only {
        Some(("#bigint", Json::Text(digits))) if digits.parse::<i128>().is_ok() => {
            Json::Number(digits)
        }
        Some(("#tup", Json::List(items))) => Json::List(items.iter().map(plain).collect()),
        Some(("#set", Json::List(items))) => {
            let items: Vec<Node> = items.iter().map(plain).collect();
            let texts: Vec<String> = items.iter().map(canonical).collect();
            let order = sorted(items.len(), &|one, other| texts[one].cmp(&texts[other]));
            Json::List(
                order
                    .into_iter()
                    .map(|at| items[at as usize].clone())
                    .collect(),
            )
        }
        Some(("#map", Json::List(pairs)))
            if pairs
                .iter()
                .all(|pair| matches!(&pair.json, Json::List(two) if two.len() == 2)) =>
        {
            let entry = |pair: &'a Node<'a>| match &pair.json {
                Json::List(two) => Some((text(&plain(&two[0])).into(), plain(&two[1]))),
                _ => None,
            };
            Json::Object(pairs.iter().filter_map(entry).collect())
        }
        _ => {
            let record = node(Json::Object(
                fields
                    .iter()
                    .map(|(name, inner)| (Cow::Borrowed(&**name), plain(inner)))
                    .collect(),
            ));
            // `Some(x)` becomes x. A tag without content becomes null if it means "nothing", and otherwise its name.
            match variant(&record) {
                Some(("Some" | "Just", content)) => content.json.clone(),
                Some((tag, content)) if is_unit(content) => {
                    match ["No", "Nil", "Null", "Empty", "Bot"]
                        .iter()
                        .any(|none| is_named(tag, none))
                    {
                        true => Json::Null,
                        false => Json::Text(tag.to_owned().into()),
                    }
                }
                _ => record.json,
            }
        }
    })
}

/// Returns whether a tag means "nothing", given the prefix `none`: `None`, `NoBallot` and `Nil` do, but `Noop` and
/// `NoOp` do not.
fn is_named(tag: &str, none: &str) -> bool {
    let rest = tag
        .strip_prefix(none)
        .filter(|_| !tag.eq_ignore_ascii_case("noop"));
    tag == "None"
        || tag == "Nothing"
        || rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_uppercase))
}

/// Returns whether a value is the unit value, like Rust's `()`. Quint writes that as an empty tuple, and Apalache as a
/// record with the tag `UNIT`.
fn is_unit(value: &Node) -> bool {
    match &value.json {
        Json::List(items) => items.is_empty(),
        Json::Object(fields) => {
            fields.is_empty()
                || matches!(fields.as_slice(), [(_, tag)] if word(tag) == Some("UNIT"))
        }
        _ => false,
    }
}

/// Returns the tag and content of a value of a sum type.
pub fn variant<'n, 'a>(value: &'n Node<'a>) -> Option<(&'n str, &'n Node<'a>)> {
    match &value.json {
        Json::Object(fields) if fields.len() == 2 => {
            Some((word(field(fields, "tag")?)?, field(fields, "value")?))
        }
        _ => None,
    }
}

/// Returns a string's or a number's text without quotes, and anything else as JSON.
pub fn text(value: &Node) -> String {
    word(value).map_or_else(|| canonical(value), str::to_owned)
}

/// Returns the keys and values of a TLA+ function (a map). A function whose domain is a range of numbers is written as
/// a list, and `first` is the key of its first item.
pub fn entries<'n, 'a>(
    function: &'n Node<'a>,
    first: usize,
) -> Option<Vec<(String, &'n Node<'a>)>> {
    match &function.json {
        Json::Object(fields) => Some(
            fields
                .iter()
                .map(|(key, value)| (key.to_string(), value))
                .collect(),
        ),
        Json::List(items) => Some((first..).map(|key| key.to_string()).zip(items).collect()),
        _ => None,
    }
}
