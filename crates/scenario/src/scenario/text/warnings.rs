//! Points out new names and values that may not be read as they were meant. Nothing here changes how a line is read,
//! and quotation marks silence every warning about a word.

use crate::base::{Roles, t};

use super::advice::shown;
use super::names::{Item, Reading, conjuncts, names_of};
use super::range::range_in;
use super::words::{COLONS, Word, quoted};

/// Words that suggest a sentence or a count rather than a list.
const PROSE: &str = "are is the of or to with plus named called include only etc respectively each total und et 그리고 및 \
    two three four five six seven eight nine acceptor proposer node nodes server replicas";

/// Says how a word was read, if that differs from how it was typed.
pub(super) fn respelled(word: &Word, read: &[String]) -> Option<String> {
    if read == [&*word.typed] {
        return None;
    }
    let (typed, read) = (shown(&word.typed), listed(read));
    Some(if word.is_quoted() {
        t!(
            "{typed} is read as {read}, because a name has only single spaces, and none at its ends."
        )
    } else {
        t!(
            "{typed} is read as {read}. To keep it as you typed it, write {quoted}.",
            quoted = quoted(&word.typed)
        )
    })
}

/// Returns the warnings about the names that a line declares.
pub(super) fn declaration(words: &[Word], items: &[Item], roles: Roles) -> Vec<String> {
    let changes = items
        .iter()
        .filter_map(|item| change(item, items.len() == 1));
    let mut warnings = Vec::from_iter(changes.chain(uneven(words, items)));
    let names = names_of(items);
    let is_doubtful = |item: &&Item| {
        let (word, name) = (&item.words[0], &item.names[0]);
        let others = Vec::from_iter(
            names
                .iter()
                .filter(|other| *other != name)
                .map(|other| &**other),
        );
        let is_prose =
            PROSE.split_whitespace().any(|prose| prose == word.key) || is_conjunction(name, &names);
        // A respelled name already has a warning.
        let stands_out = word.typed == *name
            && (is_count(name, &others)
                || is_list(name, &others)
                || roles.acceptor && others.is_empty() && !is_label(name));
        item.reading == Reading::New && !word.is_quoted() && (is_prose || stands_out)
    };
    if let Some(item) = items.iter().find(is_doubtful) {
        let name = &item.names[0];
        warnings.push(t!(
            "{word} is read as the name of one process. If it is one, write {quoted}. Otherwise list each process by name, and start a comment with #.",
            word = shown(name),
            quoted = quoted(name)
        ));
    }
    warnings
}

fn listed(names: &[String]) -> String {
    Vec::from_iter(names.iter().map(|name| shown(name))).join(", ")
}

/// Warns if a word has lost characters or has become several names, unless it can only be a range.
fn change(item: &Item, is_alone: bool) -> Option<String> {
    let [word] = item.words else {
        return None;
    };
    let is_expected = match item.reading {
        Reading::Known => true,
        Reading::Range => {
            let is_spelled_out = item
                .names
                .last()
                .is_some_and(|last| word.text.ends_with(last));
            word.text.contains("..")
                || word.text.contains('…')
                || (is_alone || word.text.ends_with(char::is_numeric))
                    && is_spelled_out
                    && item.names.len() > 2
        }
        Reading::New | Reading::Joined => false,
    };
    if is_expected {
        return None;
    }
    respelled(word, &item.names)
}

/// Warns if a list separates its names in different ways, as `New York, London` and `a;b c` do.
fn uneven(words: &[Word], items: &[Item]) -> Option<String> {
    let separators = items.windows(2).filter_map(|pair| {
        let (one, next) = (&pair[0].words[0], &pair[1].words[0]);
        let is_clear = pair[1].follows_conjunction
            || (one.is_quoted() || next.is_quoted()) && !next.gap.is_empty();
        (!is_clear).then_some(&next.gap)
    });
    let separators = Vec::from_iter(separators);
    if separators
        .iter()
        .all(|gap| !gap.is_empty() && gap.trim() == separators[0].trim())
    {
        return None;
    }
    let as_typed = |word: &Word| {
        if word.is_quoted() {
            return word.gap.clone() + &quoted(&word.typed);
        }
        word.gap.clone() + &word.typed
    };
    Some(t!(
        "“{typed}” is read as {read}. To keep a name whole, put it in quotation marks.",
        typed = String::from_iter(words.iter().map(as_typed)).trim_start(),
        read = listed(&names_of(items))
    ))
}

/// Returns whether a name is a word with at most a number after it. A cluster's only acceptor with any other name is
/// more likely a list or a range in an unknown notation.
fn is_label(name: &str) -> bool {
    let stem = name.trim_end_matches(char::is_numeric);
    stem.chars().all(char::is_alphabetic) && conjuncts(name).is_none()
}

/// Returns whether a name stands where a conjunction of any language would, as in `Ana Luis y Marta`.
fn is_conjunction(name: &str, list: &[String]) -> bool {
    let [.., before, word, last] = list else {
        return false;
    };
    let is_short = name.chars().count() <= 3 && name.chars().all(char::is_lowercase);
    word == name
        && is_short
        && [before, last]
            .iter()
            .all(|other| other.starts_with(char::is_uppercase))
}

/// Returns whether a name is the only number in its list. Chinese attaches a count, as in `三个节点`, and “etc.”.
fn is_count(name: &str, others: &[&str]) -> bool {
    let is_number = |name: &str| {
        name.starts_with(char::is_numeric) || name.contains('个') || name.ends_with('等')
    };
    is_number(name) && name != "1" && !name.contains('.') && !others.iter().copied().any(is_number)
}

/// Returns whether a name has a sign or a conjunction that may separate names, and that the other names lack.
fn is_list(name: &str, others: &[&str]) -> bool {
    let is_sign = |letter: char| {
        letter.is_ascii_punctuation() && !"_-.:@'".contains(letter)
            || "–—…～／（）【】".contains(letter)
    };
    let is_own_sign =
        |letter| is_sign(letter) && !others.iter().any(|other| other.contains(letter));
    let are_like_others = |parts: Vec<&str>| {
        others
            .iter()
            .any(|other| parts.iter().all(|part| part.len() == other.len()))
    };
    // Beside other names, `A1-3` is a name. It may be a range unless another name has a dash for another reason.
    let is_range = |name: &str| range_in(name, true).is_some();
    name.chars().any(is_own_sign)
        || name.chars().all(is_sign)
        || name.ends_with(COLONS) && !others.iter().any(|other| other.ends_with(COLONS))
        || conjuncts(name).is_some_and(are_like_others)
        || is_range(name)
            && others
                .iter()
                .all(|other| !other.contains('-') || is_range(other))
}
