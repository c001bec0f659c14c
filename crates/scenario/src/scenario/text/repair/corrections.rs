//! Guesses what a line that cannot be read was meant to say.

use crate::scenario::View;
use crate::simulation::Setup;

use super::super::advice::meant;
use super::super::names::is_sign;
use super::super::words::{
    ARROW, BRACKETS, CLAIMS, COMMAS, KEYWORDS, SOFT_KEYWORDS, VERBS, is_among, is_comment,
    is_reserved, quoted,
};

/// Marks that people put around a value or a name.
const QUOTATION_MARKS: [char; 11] = ['"', '“', '”', '\'', '‘', '’', '«', '»', '「', '」', '`'];

/// Returns corrections of a line, given as its words between spaces. The likeliest come first.
pub(super) fn corrections(words: &[&str], is_declaration: bool, setup: &Setup) -> Vec<String> {
    let mut lines = respelled(words, setup);
    lines.extend(with_whole_value(words));
    lines.extend((1..words.len()).filter_map(|at| edited(words, at)));
    if is_declaration {
        lines.extend(with_whole_names(words));
        lines.push(without_signs(words));
    } else {
        lines.extend(with_whole_subject(words));
    }
    lines.extend((0..words.len()).filter_map(|at| with_quoted_word(words, at)));
    lines
}

fn replaced(words: &[&str], at: usize, word: &str) -> String {
    [&words[..at], &[word], &words[at + 1..]].concat().join(" ")
}

/// Joins words into one, in place of any quotation marks around them.
fn as_one_word(words: &[&str]) -> String {
    let text = words.join(" ");
    if words.len() == 1 && text.chars().all(char::is_alphanumeric) && !is_reserved(&text) {
        return text;
    }
    requoted(&text)
}

/// Quotes a text in place of the marks around it. A single apostrophe is a part of the text.
fn requoted(text: &str) -> String {
    let paired = text
        .strip_prefix(QUOTATION_MARKS)
        .and_then(|rest| rest.strip_suffix(QUOTATION_MARKS));
    quoted(
        paired
            .or(text.strip_prefix(['"', '“']))
            .unwrap_or(text)
            .trim(),
    )
}

/// Replaces a mistyped word, or else all of them, with the keyword or name that it resembles.
fn respelled(words: &[&str], setup: &Setup) -> Vec<String> {
    let others = [
        "chosen",
        "nothing",
        "violation",
        "round",
        "reply",
        "lost",
        "twice",
        "slot",
    ];
    let mut known = [&KEYWORDS[..], &SOFT_KEYWORDS, &VERBS, &CLAIMS, &others].concat();
    known.extend(View::ALL.map(View::name));
    known.extend(setup.protocol.mutations().iter().map(|rule| rule.name()));
    let invariants = setup.protocol.invariants();
    known.extend(invariants.iter().map(|invariant| invariant.name()));
    known.extend(setup.processes.iter().map(|spec| &*spec.name));
    let correct = |typed: &&str| {
        let word = typed.trim_end_matches([',', ':', '.']);
        typed.replacen(word, meant(word, &known).unwrap_or(word), 1)
    };
    let corrected = Vec::from_iter(words.iter().map(correct));
    let changed = (0..words.len()).filter(|&at| corrected[at] != words[at]);
    let mut lines = Vec::from_iter(changed.map(|at| replaced(words, at, &corrected[at])));
    if lines.len() > 1 {
        lines.push(corrected.join(" "));
    }
    lines
}

/// Makes one value of all that stands before the round and the comment.
fn with_whole_value(words: &[&str]) -> Option<String> {
    let starts_value = |word: &&str| is_among(word, &["proposes", "propose", "chosen", "voted"]);
    let (subject, rest) = words.split_at(1 + words.iter().position(starts_value)?);
    // A suffix such as `#2` belongs to a command.
    let is_suffix = |word: &str| word.trim_start_matches('#').parse::<u32>().is_ok();
    let length = (1..rest.len()).find(|&at| is_comment(rest[at]) && !is_suffix(rest[at]));
    let (mut value, comment) = rest.split_at(length.unwrap_or(rest.len()));
    let mut round = Vec::new();
    if let [before @ .., noun, ballot] = value
        && is_among(noun.trim_start_matches('('), &["round", "ballot"])
    {
        let closing: &[char] = if noun.starts_with('(') { &[')'] } else { &[] };
        round = vec!["in round", ballot.trim_end_matches(closing)];
        value = match before {
            [value @ .., last] if is_among(last, &["in", "at", "with", "for"]) => value,
            value => value,
        };
    }
    // A second verb starts another statement, and “in” or “slot” another clause.
    if value
        .iter()
        .skip(1)
        .any(|word| is_among(word, &VERBS) || is_among(word, &["in", "slot"]))
    {
        return None;
    }
    Some(
        [subject, &[&as_one_word(value)], &round, comment]
            .concat()
            .join(" "),
    )
}

/// Drops “are” or “=”, turns an aside into a comment, adds a missing arrow, or moves a keyword to the front.
fn edited(words: &[&str], at: usize) -> Option<String> {
    let (before, word, after) = (&words[..at], words[at], &words[at + 1..]);
    let edited = if is_among(word, &["are", "="]) {
        [before, after].concat()
    } else if is_sign(word) && !word.contains(['.', '…']) {
        [before, &["#"], after].concat()
    } else if BRACKETS.iter().any(|&(open, _)| word.starts_with(open)) {
        [before, &["#", word], after].concat()
    } else if is_among(word, &VERBS)
        && !is_among(word, &["proposes", "propose"])
        && !words.contains(&ARROW)
    {
        [before, &[word, ARROW], after].concat()
    } else if is_among(word, &["crash", "restart"]) {
        [&[word], before, after].concat()
    } else {
        return None;
    };
    Some(edited.join(" "))
}

/// Makes one name of the words between each two commas of a declaration.
fn with_whole_names(words: &[&str]) -> Option<String> {
    let list = words[1..].join(" ").replace(" and ", ",");
    let groups = list
        .split(COMMAS)
        .map(|name| Vec::from_iter(name.split_whitespace()));
    let names = Vec::from_iter(
        groups
            .filter(|words| !words.is_empty())
            .map(|words| as_one_word(&words)),
    );
    (names.len() > 1).then(|| format!("{} {}", words[0], names.join(", ")))
}

/// Drops the signs between the names of a declaration.
fn without_signs(words: &[&str]) -> String {
    let mut names = words.to_vec();
    names.retain(|word| word.contains(char::is_alphanumeric));
    names.join(" ")
}

/// Makes one name of the words before “proposes”.
fn with_whole_subject(words: &[&str]) -> Option<String> {
    let verb = words
        .iter()
        .position(|word| is_among(word, &["proposes"]))?;
    let (subject, rest) = words.split_at(verb);
    let is_list = subject
        .iter()
        .any(|word| *word == "and" || word.ends_with(COMMAS));
    (!is_list).then(|| format!("{} {}", as_one_word(subject), rest.join(" ")))
}

/// Quotes a word that cannot be a name as it stands.
fn with_quoted_word(words: &[&str], at: usize) -> Option<String> {
    let name = words[at].trim_end_matches(',');
    let is_odd = is_reserved(name)
        || name == "are"
        || name.starts_with(QUOTATION_MARKS)
        || name.contains(COMMAS);
    let quoted = requoted(name);
    is_odd.then(|| replaced(words, at, &words[at].replacen(name, &quoted, 1)))
}
