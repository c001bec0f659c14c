//! Reads words as names: those that a line declares, and those that refer to declared processes.
//!
//! Any word is a name, except for the reserved words and signs that [`check_name`] refuses. A new name depends only on
//! its line. A word that repeats a declared name means that process, whatever else it could be read as.

use crate::base::{ProcessId, t};
use crate::simulation::{Setup, as_read};

use super::advice::{Term, shown, unknown};
use super::range::{RANGE_SIGNS, RANGE_WORDS, check_process_count, range, range_in};
use super::words::{
    ARROW, BAR, BRACKETS, COLONS, COMMAS, Checked, LOG_VERBS, SOFT_KEYWORDS, Word, is_reserved,
    quoted,
};

const CONJUNCTIONS: [&str; 8] = ["and", "&", "＆", "和", "与", "及", "以及", "と"];
/// The conjunctions that Chinese and Japanese write without spaces.
const JOINERS: [char; 4] = ['和', '与', '及', 'と'];

/// A name or value that was not read exactly as it was typed.
pub(super) struct Spelling {
    pub typed: String,
    pub read: String,
}

/// What earlier lines have declared.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub setup: &'a Setup,
    pub spellings: &'a [Spelling],
}

/// A word of a list, or a range of several words, with the names that it stands for.
pub(super) struct Item<'a> {
    pub words: &'a [Word],
    pub names: Vec<String>,
    pub reading: Reading,
    pub follows_conjunction: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reading {
    /// Declared processes.
    Known,
    /// One new name.
    New,
    Range,
    /// New names with conjunctions between them.
    Joined,
}

impl Scope<'_> {
    /// Returns the declared name that a text repeats, as that was typed or as it was read.
    fn lookup(&self, text: &str) -> Option<String> {
        let respelled = self
            .spellings
            .iter()
            .filter(|spelling| spelling.typed == text);
        let mut candidates = std::iter::once(text).chain(respelled.map(|spelling| &*spelling.read));
        Some(
            candidates
                .find(|name| self.setup.id_of(name).is_some())?
                .into(),
        )
    }

    /// Returns the declared name that a word repeats.
    pub fn known(&self, word: &Word) -> Option<String> {
        self.known_as(word, &word.text)
    }

    fn known_as(&self, word: &Word, text: &str) -> Option<String> {
        if is_reserved(&word.typed) && !word.is_quoted() {
            return None;
        }
        self.lookup(&word.typed).or_else(|| self.lookup(text))
    }

    /// Reads a word as one name.
    pub fn name(&self, word: &Word) -> Checked<String> {
        self.known(word)
            .map_or_else(|| new_name(word, &word.text), Ok)
    }

    /// Reads a list that refers to processes.
    pub fn names(&self, words: &[Word]) -> Checked<Vec<String>> {
        Ok(names_of(&self.items(words, false)?))
    }

    /// Reads a list of names and ranges. Only a declaration keeps a colon at the end of a name, unless that is the
    /// line's only one and ends it.
    pub fn items<'a>(&self, words: &'a [Word], is_declaration: bool) -> Checked<Vec<Item<'a>>> {
        let (mut items, mut names, mut rest) = (Vec::<Item>::new(), Vec::new(), words);
        let mut follows_conjunction = false;
        let has_colon = |word: &Word| word.typed.ends_with(COLONS);
        let keeps_colon = is_declaration && words.iter().rev().skip(1).any(has_colon);
        while let [word, after @ ..] = rest {
            if CONJUNCTIONS.contains(&&*word.key) && self.known(word).is_none() {
                (rest, follows_conjunction) = (after, true);
                continue;
            }
            let text = if keeps_colon && has_colon(word) {
                &word.typed
            } else {
                &word.text
            };
            let ends_commas = after.is_empty() && word.follows_comma();
            let place = Place {
                is_alone: words.len() == 1,
                follows_conjunction: std::mem::take(&mut follows_conjunction),
                before_last: if ends_commas { names.last() } else { None },
            };
            let item = self.item(rest, text, &place)?;
            rest = &rest[item.words.len()..];
            for name in &item.names {
                if names.contains(name) {
                    return Err(t!(
                        "{word} is listed twice. Put a name with spaces in quotation marks.",
                        word = shown(name)
                    ));
                }
                names.push(name.clone());
            }
            check_process_count(names.len())?;
            items.push(item);
        }
        if items.is_empty() {
            return Err(t!("a name is missing.").into());
        }
        Ok(items)
    }

    /// Reads the item that starts a list. `text` is the text of its first word.
    fn item<'a>(&self, words: &'a [Word], text: &str, place: &Place) -> Checked<Item<'a>> {
        let item = |length, names, reading| Item {
            words: &words[..length],
            names,
            reading,
            follows_conjunction: place.follows_conjunction,
        };
        if let [first, mark, last, ..] = words
            && (RANGE_SIGNS.contains(&&*mark.key) || RANGE_WORDS.contains(&&*mark.key))
            && self.known(mark).is_none()
            && let Some(names) = range(&first.text, &last.text, true)
        {
            return Ok(item(3, names?, Reading::Range));
        }
        let word = &words[0];
        if let Some(name) = self.known_as(word, text) {
            return Ok(item(1, vec![name], Reading::Known));
        }
        if !word.is_quoted() {
            if let Some(names) = range_in(text, place.is_alone) {
                return Ok(item(1, names?, Reading::Range));
            }
            if let Some(parts) = conjuncts(text) {
                if let Some(names) = parts.iter().map(|part| self.lookup(part)).collect() {
                    return Ok(item(1, names, Reading::Known));
                }
                if is_list(&parts, place) {
                    let names = parts.iter().map(|part| new_name(word, part));
                    return Ok(item(1, names.collect::<Checked<_>>()?, Reading::Joined));
                }
            }
        }
        Ok(item(1, vec![new_name(word, text)?], Reading::New))
    }
}

/// Where a word stands in its list.
struct Place<'a> {
    is_alone: bool,
    follows_conjunction: bool,
    /// The name before it, if the word follows a comma and ends the list.
    before_last: Option<&'a String>,
}

pub(super) fn names_of(items: &[Item]) -> Vec<String> {
    items.iter().flat_map(|item| item.names.clone()).collect()
}

/// Finds a process by its name.
pub(super) fn process(setup: &Setup, name: &str) -> Checked<ProcessId> {
    let known = || Vec::from_iter(setup.processes.iter().map(|spec| &*spec.name));
    setup
        .id_of(name)
        .ok_or_else(|| unknown(name, Term::Process, &known()))
}

/// Returns the name for the `text` of a word, or of a part of it.
fn new_name(word: &Word, text: &str) -> Checked<String> {
    if !word.is_quoted() {
        check_name(text)?;
    }
    Ok(as_read(text))
}

/// Returns whether a word is a sign that has a meaning between names.
pub(super) fn is_sign(word: &str) -> bool {
    RANGE_SIGNS.contains(&word) || [BAR, "/"].contains(&word)
}

/// Refuses the unquoted words that cannot be names.
fn check_name(text: &str) -> Checked<()> {
    let word = shown(text);
    let is_group = BRACKETS.iter().any(|&(open, _)| text.starts_with(open))
        && text.contains(|letter: char| letter.is_whitespace() || COMMAS.contains(&letter));
    Err(if text == ARROW {
        t!("{word} belongs after the message, as in “P prepare -> A B”.")
    } else if text.eq_ignore_ascii_case("all") {
        t!("{word} works only by itself, beside an arrow. List the processes by name here.")
    } else if is_reserved(text) {
        t!("{word} is a keyword. Put it in quotation marks if it is a name.")
    } else if is_sign(text) || is_group {
        t!("{word} is not a name. List only names here, and start a comment with #.")
    } else {
        return Ok(());
    })
}

/// Splits a word at its [`JOINERS`], if there is text on each side of them.
pub(super) fn conjuncts(text: &str) -> Option<Vec<&str>> {
    let parts = Vec::from_iter(text.split("以及").flat_map(|part| part.split(JOINERS)));
    (parts.len() > 1 && !parts.contains(&"")).then_some(parts)
}

/// Returns whether the conjunctions in a word separate names, as in `甲和乙和丙`, `B和C` and `甲、乙和丙`. Otherwise they
/// belong to a name, as in `呼和浩特`.
fn is_list(parts: &[&str], place: &Place) -> bool {
    let is_latin = |name: &str| name.ends_with(|last: char| last.is_ascii_alphanumeric());
    let length = |name: &str| name.chars().count().min(2);
    let are_as_long =
        |name: &String| !is_latin(name) && parts.iter().all(|part| length(part) >= length(name));
    parts.len() > 2
        || parts.iter().copied().all(is_latin)
        || place.before_last.is_some_and(are_as_long)
}

/// Returns a name as one word that means it in any line.
pub(super) fn quote_name(text: &str) -> String {
    let key = text.to_ascii_lowercase();
    let keywords = [
        &SOFT_KEYWORDS[..],
        &RANGE_WORDS,
        &LOG_VERBS,
        &CONJUNCTIONS,
        &["lost", "twice", "slot", "for", "voted", "are"],
    ];
    let is_keyword = is_reserved(&key) || keywords.iter().any(|words| words.contains(&&*key));
    let is_plain = text.starts_with(char::is_alphanumeric)
        && text.ends_with(char::is_alphanumeric)
        && text
            .chars()
            .all(|letter| letter.is_alphanumeric() || "_-".contains(letter));
    if is_plain && !is_keyword && range_in(text, true).is_none() && conjuncts(text).is_none() {
        return text.into();
    }
    quoted(text)
}
