//! Reads lists of names, and decides what an unquoted name may be.
//!
//! A name consists of letters, digits and marks of any writing system, `_` and emoji. Inside it may stand `-`, `.`,
//! `@` and `'`, and `:` or `#` before a digit. It may end with primes. Anything else needs quotation marks, unless
//! all names of a list have the same punctuation.

use crate::base::{ProcessId, t};
use crate::scenario::limits;
use crate::simulation::Setup;

use super::advice::{Term, shown, unknown};
use super::words::{ARROW, Checked, SOFT_KEYWORDS, Word, is_reserved, quoted, split};

const CONJUNCTIONS: [&str; 8] = ["and", "&", "＆", "和", "与", "及", "以及", "と"];
/// What can stand between the ends of a range. Longer marks come first.
const RANGE_MARKS: [&str; 13] = [
    "...", "..", "……", "…", "-", "–", "—", "~", "～", "到", "至", "to", "through",
];
/// Words that make a list a sentence.
const PROSE: [&str; 20] = [
    "are",
    "is",
    "the",
    "of",
    "or",
    "to",
    "with",
    "plus",
    "named",
    "called",
    "include",
    "only",
    "etc",
    "respectively",
    "each",
    "total",
    "und",
    "et",
    "그리고",
    "및",
];
/// Nouns that introduce names.
const ROLES: [&str; 6] = [
    "acceptor", "proposer", "learner", "server", "node", "replica",
];
const NUMBERS: [&str; 10] = [
    "two", "three", "four", "five", "six", "seven", "eight", "nine", "三", "五",
];

/// Finds a process by its name.
pub(super) fn process(setup: &Setup, name: &str) -> Checked<ProcessId> {
    let known = || Vec::from_iter(setup.processes.iter().map(|spec| &*spec.name));
    setup
        .id_of(name)
        .ok_or_else(|| unknown(name, Term::Process, &known()))
}

pub(super) fn check_process_count(count: usize) -> Checked<()> {
    if count > limits::TEXT_PROCESSES {
        return Err(t!(
            "a script can have at most {limit} processes.",
            limit = limits::TEXT_PROCESSES
        ));
    }
    Ok(())
}

/// Reads a list of names and ranges. The name of a process in `setup` always stands for itself.
pub(super) fn names(words: &[Word], setup: &Setup) -> Checked<Vec<String>> {
    let is_known = |word: &Word| setup.id_of(&word.text).is_some();
    let is_conjunction = |word: &Word| CONJUNCTIONS.contains(&&*word.key) && !is_known(word);
    let words = Vec::from_iter(
        words
            .iter()
            .filter(|word| word.key != "and" && !is_conjunction(word)),
    );
    let is_parallel = words.len() > 1
        && words.iter().all(|word| {
            word.key.contains(is_letter) && punctuation(&word.text).eq(punctuation(&words[0].text))
        });
    let (mut names, mut rest) = (Vec::<String>::new(), &words[..]);
    while let [word, after @ ..] = rest {
        rest = after;
        let listed = if let [mark, last, after @ ..] = after
            && RANGE_MARKS.contains(&&*mark.key)
            && !is_known(mark)
            && let Some(range) = range(&word.text, &last.text, true)
        {
            rest = after;
            range?
        } else if word.key.is_empty() || is_known(word) && !is_reserved(&word.key) {
            vec![word.text.clone()]
        } else if let Some(range) = range_in(&word.text, words.len() == 1) {
            range?
        } else {
            let parts =
                conjoined(word, names.last().filter(|_| after.is_empty()), setup).into_iter();
            parts
                .map(|part| name(part, is_parallel))
                .collect::<Checked<_>>()?
        };
        for name in listed {
            if names.contains(&name) {
                return Err(t!(
                    "{word} is listed twice. Put a name with spaces in quotation marks.",
                    word = shown(&name)
                ));
            }
            names.push(name);
        }
        check_process_count(names.len())?;
    }
    if names.is_empty() {
        return Err(t!("a name is missing.").into());
    }
    Ok(names)
}

/// Checks an unquoted name. `may_have_signs` allows any punctuation.
pub(super) fn name(text: &str, may_have_signs: bool) -> Checked<String> {
    let word = shown(text);
    Err(if text == ARROW {
        t!("{word} belongs after the message, as in “P prepare -> A B”.")
    } else if text.eq_ignore_ascii_case("all") {
        t!("{word} works only by itself, beside an arrow. List the processes by name here.")
    } else if is_reserved(text) {
        t!("{word} is a keyword. Put it in quotation marks if it is a name.")
    } else if !text.contains(is_letter) {
        t!("{word} is not a name. List only names here, and start a comment with #.")
    } else if is_joined_list(text) || !may_have_signs && !is_name(text) {
        t!(
            "{word} does not look like a name. Separate names with spaces, put a space before a # comment, or put the name in quotation marks."
        )
    } else {
        return Ok(text.into());
    })
}

fn is_letter(letter: char) -> bool {
    let is_emoji = matches!(letter, '\u{2600}'..='\u{27bf}' | '\u{2b00}'..='\u{2bff}' | '\u{1f000}'..='\u{1faff}');
    letter.is_alphanumeric() || letter == '_' || is_emoji
}

fn is_letter_or_mark(letter: char) -> bool {
    // Beyond ASCII, `Debug` escapes exactly the combining marks and what cannot be printed, which no name may have.
    is_letter(letter) || !letter.is_ascii() && letter.escape_debug().len() > 1
}

fn punctuation(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|&letter| !is_letter_or_mark(letter))
}

fn is_name(text: &str) -> bool {
    let body = text.trim_end_matches(['\'', '’', '′', '*']);
    let fits = |(at, letter): (usize, char)| {
        let rest = &body[at + letter.len_utf8()..];
        is_letter_or_mark(letter)
            || "-.@'’·・".contains(letter) && rest.starts_with(is_letter)
            || ":#".contains(letter) && rest.starts_with(char::is_numeric)
    };
    body.starts_with(is_letter) && body.char_indices().all(fits)
}

/// Returns whether a word is a sequence of names without spaces, such as `A-B-C`.
fn is_joined_list(text: &str) -> bool {
    let parts = Vec::from_iter(text.split(|letter: char| !letter.is_alphanumeric()));
    matches!(parts[..], [first, _, .., last] if range(first, last, false).is_some_and(|all| all.is_ok_and(|all| all == parts)))
}

/// Splits a text at the conjunctions that Chinese and Japanese write without spaces, if a word is on each side.
fn conjuncts(text: &str) -> Option<Vec<&str>> {
    let is_conjunction =
        |letter: char| letter.is_alphabetic() && CONJUNCTIONS.contains(&&*letter.to_string());
    let parts = text
        .split("以及")
        .flat_map(|part| part.split(is_conjunction));
    Some(Vec::from_iter(parts)).filter(|parts| parts.len() > 1 && !parts.contains(&""))
}

/// Splits a word such as `B和C` or `甲和乙和丙`. One conjunction may also be a part of a name, as in `呼和浩特`. It then
/// counts only between known names, or at the end of a list with commas between words that are long or as long as the
/// `previous` name.
fn conjoined<'a>(word: &'a Word, previous: Option<&String>, setup: &Setup) -> Vec<&'a str> {
    let is_known = |part: &&str| setup.id_of(part).is_some();
    let is_label = |part: &&str| part.ends_with(|it: char| it.is_ascii_alphanumeric());
    let previous = previous.filter(|_| word.follows_comma);
    let is_name = |part: &&str| {
        previous.is_some_and(|name| part.chars().count() >= name.chars().count().min(2))
    };
    let is_list = |parts: &Vec<&str>| {
        parts.len() > 2
            || parts.iter().all(is_known)
            || parts.iter().all(is_label)
            || parts.iter().all(is_name)
    };
    conjuncts(&word.text)
        .filter(is_list)
        .unwrap_or_else(|| vec![&word.text])
}

/// Expands a word such as `A1-A5` or `S1..S5`. `may_be_short` allows `A1-5`.
fn range_in(text: &str, may_be_short: bool) -> Option<Checked<Vec<String>>> {
    let marks = RANGE_MARKS
        .iter()
        .filter(|mark| !mark.starts_with(|it: char| it.is_ascii_alphabetic()));
    marks
        .filter(|_| text.len() <= 8 * limits::NAME)
        .find_map(|mark| {
            text.match_indices(mark).find_map(|(at, _)| {
                range(
                    &text[..at],
                    &text[at + mark.len()..],
                    may_be_short || *mark != "-",
                )
            })
        })
}

/// Lists the names from `first` to `last`, if the two differ only in a final number or letter.
fn range(first: &str, last: &str, may_be_short: bool) -> Option<Checked<Vec<String>>> {
    let [(stem, from), (last_stem, to)] = [first, last].map(counter);
    let is_short = may_be_short && last_stem.is_empty() && !stem.is_empty();
    let (start, end, width) = match (from.parse::<u32>(), to.parse::<u32>()) {
        (Ok(start), Ok(end)) if stem.eq_ignore_ascii_case(last_stem) || is_short && start < end => {
            (start, end, from.len())
        }
        // Letters and subscripts.
        (Err(_), Err(_)) if stem == last_stem => {
            let [start, end] = [from.parse::<char>().ok()?, to.parse().ok()?];
            let is_alike = start.is_uppercase() == end.is_uppercase();
            is_alike.then_some((start.into(), end.into(), 0))?
        }
        _ => return None,
    };
    if start >= end {
        return Some(Err(t!(
            "a range cannot go from {first} to {last}. Put a name with a dash in quotation marks.",
            first = shown(first),
            last = shown(last)
        )));
    }
    let name = |place: u32| match char::from_u32(place).filter(|_| width == 0) {
        Some(letter) => format!("{stem}{letter}"),
        None => format!("{stem}{place:0width$}"),
    };
    let count = ((end - start) as usize).saturating_add(1);
    Some(check_process_count(count).map(|()| (start..=end).map(name).collect()))
}

/// Splits a name before its final number, or before a final letter that stands out from the rest, as in `NodeA`.
fn counter(name: &str) -> (&str, &str) {
    let stem = name.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let stem = match name.char_indices().next_back() {
        Some((at, '₀'..='₉')) => &name[..at],
        Some((at, last)) if last.is_uppercase() && !name[..at].ends_with(char::is_uppercase) => {
            &name[..at]
        }
        Some((at, last)) if last.is_lowercase() && !name[..at].ends_with(char::is_alphanumeric) => {
            &name[..at]
        }
        _ => stem,
    };
    name.split_at(stem.len())
}

/// Returns whether a word may be a range that could not be expanded, such as `A1-An`, or `B1-2` beside `A1-3`.
fn may_be_range(name: &str, list: &[String]) -> bool {
    match list {
        [_] => name
            .split_once('-')
            .is_some_and(|(first, last)| first.chars().count() == last.chars().count()),
        _ => {
            name.contains('-')
                && list
                    .iter()
                    .all(|it| !it.contains('-') || range_in(it, true).is_some())
        }
    }
}

/// Returns whether a word may be two names: at the end of its list, or if both are as long as another name. Words that
/// start alike, as in `参与者A 参与者B`, are names.
fn may_be_conjoined(name: &str, list: &[String], is_last: bool) -> bool {
    conjuncts(name).is_some_and(|parts| {
        let stem = &name[..name.len() - parts[parts.len() - 1].len()];
        let fits = |other: &String| parts.iter().all(|part| part.len() == other.len());
        list.iter().filter(|it| it.starts_with(stem)).count() == 1
            && (is_last || list.iter().any(fits))
    })
}

/// Returns the names of a declaration that may be something else: prose as in `acceptors are A B C`, a count, a range,
/// or a part of a name with spaces.
pub(super) fn doubtful(words: &[Word], names: &[String], setup: &Setup) -> Vec<String> {
    let is_number = |name: &str| {
        name.starts_with(char::is_numeric) && !name.contains('.') || NUMBERS.contains(&name)
    };
    let is_label =
        |name: &str| name.starts_with(char::is_uppercase) || name.contains(char::is_numeric);
    let numbers = names.iter().filter(|name| is_number(name)).count()
        + setup
            .processes
            .iter()
            .filter(|spec| is_number(&spec.name))
            .count();
    let has_labels = names.iter().filter(|name| is_label(name)).count() > 1;
    // One word after the labels is likely a name, as in `A B witness`, unless it alone is in a script without case.
    let has_case = |name: &str| name.starts_with(|it: char| it.is_lowercase() || it.is_uppercase());
    let has_commas = words.iter().any(|word| word.follows_comma);
    let is_long =
        |word: &Word| word.key.chars().count() > 1 && !word.key.contains(char::is_numeric);
    let is_doubtful = |at: usize, word: &Word| {
        let (name, is_last) = (&*word.text, at + 1 == words.len());
        let is_odd = name.starts_with(char::is_alphabetic)
            && !is_label(name)
            && !(is_last && (has_case(name) || !has_case(&names[0])));
        let before = at
            .checked_sub(1)
            .map(|at| &words[at])
            .filter(|it| names.contains(&it.text));
        PROSE.contains(&&*word.key)
            || ROLES.contains(&word.key.trim_end_matches('s')) && !is_last
            || is_number(name) && numbers == 1 && name != "1"
            || has_labels && is_odd
            || has_commas && !word.follows_comma && before.is_some_and(is_long)
            // In `a, b y c`, the word before the last is a conjunction.
            || has_commas && !word.follows_comma && at + 2 == words.len() && before.is_some() && !is_label(name)
            || may_be_range(name, names)
            || may_be_conjoined(name, names, is_last)
            // Chinese attaches a count, as in `三个节点`, and “etc.” without a space.
            || name.contains('个') || name.ends_with('等')
    };
    let is_new = |word: &Word| {
        !word.key.is_empty() && names.contains(&word.text) && setup.id_of(&word.text).is_none()
    };
    let doubtful = words
        .iter()
        .enumerate()
        .filter(|&(at, word)| is_new(word) && is_doubtful(at, word));
    doubtful.map(|(_, word)| word.text.clone()).collect()
}

/// Returns a name as one word.
pub(super) fn quote_name(text: &str) -> String {
    let read = split(text).and_then(|words| names(&words, &Setup::default()));
    let key = text.to_ascii_lowercase();
    let is_keyword = SOFT_KEYWORDS
        .iter()
        .chain(&RANGE_MARKS)
        .chain(&["lost", "twice", "for", "voted"])
        .any(|it| *it == key);
    match read.is_ok_and(|names| names == [text]) && !is_keyword && !text.contains(['.', ':']) {
        true => text.into(),
        false => quoted(text),
    }
}
