//! Suggests replacements for a wrong line. The compiler tries them in order, and shows the first that works.

use crate::base::t;
use crate::protocol::ProtocolName;
use crate::scenario::View;
use crate::simulation::Setup;

use super::advice::{advised, meant, nearest_first};
use super::names::{is_sign, quote_name};
use super::statement::declarations;
use super::words::{
    ARROW, BAR, BRACKETS, CLAIMS, COMMAS, KEYWORDS, SOFT_KEYWORDS, VERBS, head, is_reserved,
    map_unquoted, quoted,
};

/// A line to try instead of a wrong one.
pub(super) struct Repair {
    pub line: String,
    pub kind: RepairKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RepairKind {
    /// Removes punctuation. If that works, this is the cause, of which the error describes only a symptom.
    Punctuation(&'static str),
    /// Says what the typed line probably means.
    Correction,
    /// Only has the same form as the typed line.
    Example,
}

impl Repair {
    /// Adds the line to an error.
    pub fn explain(&self, error: &str) -> String {
        let line = &self.line;
        match self.kind {
            RepairKind::Punctuation(cause) => {
                advised(cause.into(), &t!("This line would work: {line}"))
            }
            RepairKind::Correction => advised(error.into(), &t!("This line would work: {line}")),
            RepairKind::Example => advised(error.into(), &t!("An example that works here: {line}")),
        }
    }
}

/// Returns the line without punctuation that reads as a part of its words.
pub(super) fn punctuation(line: &str) -> Vec<Repair> {
    let (keyword, rest) = head(line);
    let opens = |letter: char| BRACKETS.iter().any(|&(open, _)| letter == open);
    let closes = |letter: char| letter != '>' && BRACKETS.iter().any(|&(_, close)| letter == close);
    let without_brackets = map_unquoted(line, |letter| {
        if closes(letter) && keyword == "partition" {
            return '|';
        }
        if opens(letter) || closes(letter) {
            ' '
        } else {
            letter
        }
    });
    let without_commas = map_unquoted(line, |letter| {
        if COMMAS[1..].contains(&letter) {
            ' '
        } else {
            letter
        }
    });
    // After the names of a declaration, brackets hold a remark rather than more names.
    let is_declaration = declarations(ProtocolName::Paxos)
        .iter()
        .any(|(name, _)| *name == keyword);
    let has_remark = is_declaration && !rest.starts_with(opens);
    let mut repairs = Vec::new();
    let mut add = |changed: &str, cause| {
        if changed != line {
            repairs.push(Repair {
                line: tidied(changed),
                kind: RepairKind::Punctuation(cause),
            });
        }
    };
    if !has_remark {
        add(
            &without_brackets,
            t!("brackets are read as a part of a name or value, so leave them out here."),
        );
    }
    add(
        &without_commas,
        t!("a value includes any punctuation up to the next space or “,”."),
    );
    repairs
}

/// Removes the spaces and bars that removing punctuation has left over.
fn tidied(line: &str) -> String {
    let line = Vec::from_iter(line.split_whitespace()).join(" ");
    if head(&line).0 != "partition" {
        return line;
    }
    let sides = line.split(BAR).map(|side| side.trim_matches([' ', ',']));
    Vec::from_iter(sides.filter(|side| !side.is_empty())).join(" | ")
}

/// Returns corrections of a line that could not be read, and then examples of its kind.
pub(super) fn rewordings(line: &str, setup: &Setup) -> Vec<Repair> {
    let words = Vec::from_iter(line.split_whitespace());
    let mut lines = respelled(&words, setup);
    lines.extend(quoted_value(&words));
    lines.extend(edited(&words));
    let lengths = (2..words.len()).rev().take(3);
    let shortened = lengths.map(|length| words[..length].join(" ").trim_end_matches(',').into());
    let examples = shortened.chain(examples(line, &words, setup));
    let repair = |kind| move |line| Repair { line, kind };
    let corrections = lines.into_iter().map(repair(RepairKind::Correction));
    corrections
        .chain(examples.map(repair(RepairKind::Example)))
        .collect()
}

/// Replaces each mistyped word with the keyword or name that it resembles.
fn respelled(words: &[&str], setup: &Setup) -> Vec<String> {
    let mut known = [&KEYWORDS[..], &SOFT_KEYWORDS, &VERBS, &CLAIMS].concat();
    known.extend([
        "chosen",
        "nothing",
        "violation",
        "round",
        "reply",
        "lost",
        "twice",
        "slot",
    ]);
    known.extend(View::ALL.map(View::name));
    known.extend(setup.protocol.mutations().iter().map(|rule| rule.name()));
    known.extend(
        setup
            .protocol
            .invariants()
            .iter()
            .map(|invariant| invariant.name()),
    );
    known.extend(setup.processes.iter().map(|spec| &*spec.name));
    let corrected = |(at, typed): (usize, &&str)| {
        let word = typed.trim_end_matches([',', ':', '.']);
        let meant = meant(word, &known).filter(|&meant| meant != word)?;
        Some(replaced(words, at, &typed.replacen(word, meant, 1)))
    };
    words.iter().enumerate().filter_map(corrected).collect()
}

/// Puts everything between “proposes” and the round in quotation marks.
fn quoted_value(words: &[&str]) -> Option<String> {
    let is_any = |word: &str, keys: &[&str]| keys.iter().any(|key| key.eq_ignore_ascii_case(word));
    let start = 1 + words
        .iter()
        .position(|word| is_any(word, &["proposes", "propose", "chosen", "voted"]))?;
    let length = words[start..].iter().position(|word| is_any(word, &["in"]));
    let end = length.map_or(words.len(), |length| start + length);
    let value = words[start..end].join(" ");
    let value = quoted(value.trim_start_matches(['"', '“']));
    Some(
        [&words[..start], &[&value], &words[end..]]
            .concat()
            .join(" "),
    )
}

/// Drops “are”, turns an aside into a comment, adds a missing arrow, or quotes a name.
fn edited(words: &[&str]) -> Vec<String> {
    let mut lines = Vec::new();
    for (at, &word) in words.iter().enumerate().skip(1) {
        if word.eq_ignore_ascii_case("are") {
            lines.push([&words[..at], &words[at + 1..]].concat().join(" "));
        } else if is_sign(word) && !word.contains(['.', '…']) {
            lines.push(replaced(words, at, "#"));
        } else if BRACKETS.iter().any(|&(open, _)| word.starts_with(open)) {
            lines.push(replaced(words, at, &format!("# {word}")));
        } else if VERBS.contains(&word) && !words.contains(&ARROW) {
            lines.push(replaced(words, at, &format!("{word} {ARROW}")));
        }
    }
    for (at, &word) in words.iter().enumerate() {
        let name = word.trim_end_matches(',');
        if is_reserved(name)
            || name == "are"
            || name.starts_with(['"', '“', '\''])
            || name.contains(COMMAS)
        {
            let quoted = quoted(name.trim_start_matches(['"', '“']));
            lines.push(replaced(words, at, &word.replacen(name, &quoted, 1)));
        }
    }
    lines
}

fn replaced(words: &[&str], at: usize, word: &str) -> String {
    [&words[..at], &[word], &words[at + 1..]].concat().join(" ")
}

/// Returns lines with the same keyword or verb, for the script's own processes.
fn examples(line: &str, words: &[&str], setup: &Setup) -> Vec<String> {
    let names = Vec::from_iter(setup.processes.iter().map(|spec| quote_name(&spec.name)));
    let majority = setup
        .processes
        .iter()
        .filter(|spec| spec.roles.acceptor)
        .count()
        / 2
        + 1;
    let (keyword, rest) = head(line);
    let arguments = match &*keyword {
        "servers" | "acceptors" => vec!["A B C".into()],
        "proposers" => vec!["P Q".into()],
        "learners" => vec!["L".into()],
        "quorums" | "quorum" => vec![format!("prepare {majority}, accept {majority}")],
        "break" => {
            let rules = setup.protocol.mutations();
            let rules = Vec::from_iter(rules.iter().map(|rule| rule.name()));
            nearest_first(rest, &rules)
                .into_iter()
                .map(String::from)
                .collect()
        }
        "protocol" => vec![setup.protocol.name().into()],
        "view" => vec!["sequence".into()],
        "lang" => vec!["en".into()],
        "expect" => vec!["nothing chosen".into(), "no violation".into()],
        "crash" | "restart" => names,
        "partition" => Vec::from_iter(
            names
                .split_first()
                .map(|(first, others)| format!("{first} | {}", others.join(" "))),
        ),
        _ => return action_examples(words, &names),
    };
    arguments
        .iter()
        .map(|text| format!("{keyword} {text}"))
        .collect()
}

fn action_examples(words: &[&str], names: &[String]) -> Vec<String> {
    let verb = words.iter().find_map(|word| {
        VERBS
            .into_iter()
            .find(|verb| verb.eq_ignore_ascii_case(word))
    });
    let Some(verb) = verb else {
        return Vec::new();
    };
    let object = match verb {
        "proposes" | "propose" => " x",
        "retries" | "retry" | "crashes" | "restarts" => "",
        _ => " -> all",
    };
    // Proposers are usually declared last.
    let subjects = words
        .first()
        .copied()
        .into_iter()
        .chain(names.iter().rev().map(|name| &**name));
    subjects
        .map(|subject| format!("{subject} {verb}{object}"))
        .collect()
}
