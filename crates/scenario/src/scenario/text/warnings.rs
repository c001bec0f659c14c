//! Points out new names and values that may not be read as they were meant. Nothing here changes how a line is read,
//! and quotation marks silence every warning about a word.

use crate::base::{Roles, t};

use super::advice::shown;
use super::names::{Item, JOINERS, Reading, names_of};
use super::range::range_in;
use super::words::{Word, quoted};

/// Words that suggest a sentence or a count rather than a list.
const PROSE: [&str; 34] = [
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
    "two",
    "three",
    "four",
    "five",
    "six",
    "seven",
    "eight",
    "nine",
    "acceptor",
    "proposer",
    "node",
    "nodes",
    "server",
    "replicas",
];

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
    let is_only_acceptor = roles.acceptor && items.len() == 1;
    if let Some(item) = items
        .iter()
        .find(|item| stands_out(item, items, is_only_acceptor))
    {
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
                || is_alone && is_spelled_out && item.names.len() > 2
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

/// Returns whether a new name looks like something else: prose, a count, or a list with an unknown separator.
fn stands_out(item: &Item, items: &[Item], is_only_acceptor: bool) -> bool {
    let (word, name) = (&item.words[0], &item.names[0]);
    if item.reading != Reading::New || word.is_quoted() || word.typed != *name {
        return false;
    }
    let others = Vec::from_iter(names_of(items).into_iter().filter(|other| other != name));
    let is_number = |name: &String| name.starts_with(char::is_numeric);
    let is_count =
        is_number(name) && name != "1" && !name.contains('.') && !others.iter().any(is_number);
    let is_odd_sign = |letter: char| {
        let is_usual = !is_only_acceptor && "-.:@'’′".contains(letter) || letter == '_';
        // Chinese attaches a count, as in `三个节点`, and “etc.” without a space.
        let is_particle = JOINERS.contains(&letter) || "个等".contains(letter);
        let is_sign = letter.is_ascii_punctuation() || "–—…～／（）【】".contains(letter);
        (is_particle || is_sign && !is_usual) && !others.iter().any(|other| other.contains(letter))
    };
    // Beside other names, `A1-3` is a name. It may be a range if no other name is an ordinary one with a dash.
    let is_short_range = |name: &String| range_in(name, true).is_some();
    let may_be_range = is_short_range(name)
        && !others
            .iter()
            .any(|other| other.contains('-') && !is_short_range(other));
    may_be_range || PROSE.contains(&&*word.key) || is_count || name.chars().any(is_odd_sign)
}
