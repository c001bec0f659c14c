//! Finds the parts of a caption that a translator must leave alone, because they refer to the picture.

use crate::protocol::Protocol;
use crate::simulation::{Cluster, Command, Setup};

/// Like [`split`], with the names and values of a cluster.
pub fn split_for<'t, P: Protocol>(
    text: &'t str,
    setup: &Setup,
    cluster: &Cluster<P>,
) -> Vec<(&'t str, bool)> {
    let is_value = |text: &str| {
        let mut planned = cluster.planned();
        cluster.values().iter().any(|value| **value == *text) || planned.any(|(.., command)| matches!(command, Command::Propose { value, .. } if **value == *text))
    };
    split(text, |name| setup.id_of(name).is_some(), is_value)
}

/// Returns the length of the string literal, call or variable assignment's name at the start of `rest`, whose first
/// word is `word`.
fn code_length(rest: &str, word: &str) -> Option<usize> {
    if let Some(literal) = rest.strip_prefix('"') {
        return Some(literal.find('"')? + 2);
    }
    let after = &rest[word.len()..];
    if word.is_empty() {
        None
    } else if after.starts_with('(') {
        Some(rest.find(')')? + 1)
    } else {
        after.starts_with(" = ").then_some(word.len())
    }
}

/// Splits a text into consecutive parts, each with whether it is a process's name, a ballot, a value or code.
pub fn split(
    text: &str,
    is_name: impl Fn(&str) -> bool,
    is_value: impl Fn(&str) -> bool,
) -> Vec<(&str, bool)> {
    let (mut parts, mut start, mut at) = (Vec::new(), 0, 0);
    while let Some(first) = text[at..].chars().next() {
        let rest = &text[at..];
        let quoted = rest
            .strip_prefix('“')
            .and_then(|rest| rest.split_once('”'))
            .filter(|(quote, _)| is_value(quote) || quote.ends_with([';', '{', '}']));
        let word = rest
            .split([
                ' ', ',', ':', ';', '?', '(', ')', '’', '"', '“', '”', '，', '。', '、', '：',
                '；', '？', '（', '）',
            ])
            .next()
            .unwrap_or_default()
            .trim_end_matches('.');
        let owner = word
            .split_once('.')
            .filter(|(round, _)| round.parse::<u64>().is_ok())
            .map_or(word, |(_, owner)| owner);
        // At the start of a sentence, “A” may be an article, which only the translator can tell.
        let may_be_article =
            rest.starts_with("A ") && (at == 0 || text[..at].ends_with(". ")) || word == "a";
        let length = quoted
            .map(|(_, after)| rest.len() - after.len())
            .or_else(|| code_length(rest, word));
        let end = at + length.unwrap_or(word.len().max(first.len_utf8()));
        if length.is_some() || is_name(owner) && !may_be_article {
            parts.extend([(&text[start..at], false), (&text[at..end], true)]);
            start = end;
        }
        at = end;
    }
    parts.push((&text[start..], false));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_ballots_and_values_are_kept() {
        let text = "A vote for “Größe 1” in 12.P. Ask A, or “check this”: P’s turn… (so) f(1, x) sets n = \"y\"";
        let parts = split(
            text,
            |name| ["A", "P"].contains(&name),
            |value| value == "Größe 1",
        );
        assert_eq!(String::from_iter(parts.iter().map(|(part, _)| *part)), text);
        let kept = parts
            .iter()
            .filter_map(|(part, is_kept)| is_kept.then_some(*part));
        assert_eq!(
            Vec::from_iter(kept),
            ["“Größe 1”", "12.P", "A", "P", "f(1, x)", "n", "\"y\""]
        );
    }
}
