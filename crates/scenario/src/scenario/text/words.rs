//! Splits a line of a text script into words, and quotes values so that they are read back unchanged.

use crate::base::t;

/// A result whose error is a sentence about the current line.
pub(super) type Checked<T> = Result<T, String>;

/// The words that can start a line, and have to be quoted to serve as names.
pub(super) const KEYWORDS: [&str; 12] = [
    "title",
    "note",
    "servers",
    "acceptors",
    "proposers",
    "learners",
    "quorums",
    "quorum",
    "break",
    "crash",
    "restart",
    "expect",
];
/// The words that can start a line, unless a process has that name.
pub(super) const SOFT_KEYWORDS: [&str; 5] = ["protocol", "view", "lang", "partition", "heal"];
/// The words that can follow a process's name.
pub(super) const VERBS: [&str; 15] = [
    "proposes", "retries", "prepare", "accept", "promise", "accepted", "nack", "crashes",
    "restarts", "propose", "retry", "prepares", "accepts", "promises", "nacks",
];
const PARTICLES: [&str; 8] = [
    "all",
    "and",
    "in",
    "round",
    "no",
    "chosen",
    "nothing",
    "violation",
];
/// The words that a value follows. It may contain punctuation that would separate names.
const BEFORE_VALUE: [&str; 5] = ["proposes", "propose", "chosen", "voted", "for"];
/// The most words in a line, which is enough to list the longest log.
const MAX_WORDS: usize = 1_000;
pub(super) const ARROW: &str = "->";
/// Separates the sides of a partition.
pub(super) const BAR: &str = "|";
const QUOTES: [&str; 2] = ["\"“”„", "'‘’"];
const COLONS: [char; 2] = [':', '：'];
const COMMAS: [char; 5] = [',', '，', '、', ';', '；'];
pub(super) const BRACKETS: [(char, char); 5] =
    [('(', ')'), ('（', '）'), ('[', ']'), ('<', '>'), ('⟨', '⟩')];

/// A keyword, name or value.
pub(super) struct Word {
    pub text: String,
    /// The word in lowercase, or empty if it is quoted and therefore not a keyword.
    pub key: String,
    pub follows_comma: bool,
}

pub(super) fn keys(words: &[Word]) -> Vec<&str> {
    words.iter().map(|word| &*word.key).collect()
}

pub(super) fn is_comment(text: &str) -> bool {
    text.starts_with(['#', '＃']) || text.starts_with("//")
}

/// Returns whether a word has to be quoted to serve as a name.
pub(super) fn is_reserved(word: &str) -> bool {
    KEYWORDS
        .iter()
        .chain(&VERBS)
        .chain(&PARTICLES)
        .any(|reserved| reserved.eq_ignore_ascii_case(word))
}

/// Returns the first word of a line in lowercase, and the text after it and its optional colon.
pub(super) fn head(line: &str) -> (String, &str) {
    let ends_word =
        |letter: char| letter.is_whitespace() || letter == '=' || COLONS.contains(&letter);
    let (word, rest) = line.split_at(line.find(ends_word).unwrap_or(line.len()));
    let rest = rest.trim_start();
    (
        word.to_ascii_lowercase(),
        rest.strip_prefix(COLONS).unwrap_or(rest).trim_start(),
    )
}

/// Returns what follows an arrow: an arrow character, or dashes or equals signs before a `>`.
fn after_arrow(text: &str) -> Option<&str> {
    let mut tip = text;
    for _ in 0..3 {
        tip = tip
            .strip_prefix(['-', '–', '—', '−', '－', '='])
            .unwrap_or(tip);
    }
    let after_tip = [">>", ">", "＞", "》", "&gt;"]
        .iter()
        .find_map(|it| tip.strip_prefix(it));
    let after_sign = text.strip_prefix(['→', '⟶', '⇒', '⟹', '⇢', '↦', '➔', '➜', '➝', '➞', '➡']);
    (after_tip.filter(|_| tip.len() < text.len()))
        .or(after_sign.map(|rest| rest.trim_start_matches('\u{fe0f}')))
        .or(text.strip_prefix("&rarr;"))
}

/// Returns the word that a sign at the start of the text stands for, and what follows it.
fn sign(text: &str) -> Option<(&'static str, &str)> {
    (after_arrow(text).map(|rest| (ARROW, rest)))
        .or(text.strip_prefix(['|', '｜']).map(|rest| (BAR, rest)))
        .or(text.strip_prefix("&amp;").map(|rest| ("&", rest)))
}

/// Returns the length of the value at the start of a text.
fn value_length(text: &str) -> usize {
    let ends = |&(at, letter): &(usize, char)| {
        letter.is_whitespace() || letter == ',' || letter == '→' || text[at..].starts_with(ARROW)
    };
    let end = text.char_indices().skip(1).find(ends);
    end.map_or(text.len(), |(at, _)| at)
}

/// Returns the length of any other word at the start of a text. A ballot such as `(3, P)` is one word.
fn word_length(text: &str) -> usize {
    let bracket = BRACKETS.iter().find(|(open, _)| text.starts_with(*open));
    if let Some((at, close)) = bracket.and_then(|&(_, close)| Some((text.find(close)?, close))) {
        return at + close.len_utf8();
    }
    let ends = |&(at, letter): &(usize, char)| {
        let rest = &text[at..];
        letter.is_whitespace()
            || COMMAS.contains(&letter)
            || sign(rest).is_some()
            || rest.strip_prefix(COLONS).is_some_and(|after| {
                !after.starts_with(char::is_numeric) || is_reserved(&text[..at])
            })
    };
    let end = text.char_indices().skip(1).find(ends);
    end.map_or(text.len(), |(at, _)| at)
}

/// Splits a line into words, up to a comment and without a final period.
pub(super) fn split(mut rest: &str) -> Checked<Vec<Word>> {
    let mut words: Vec<Word> = Vec::new();
    loop {
        let is_value = words
            .last()
            .is_some_and(|word| BEFORE_VALUE.contains(&&*word.key));
        let gap = rest;
        rest = rest.trim_start_matches(|letter: char| {
            letter.is_whitespace()
                || COMMAS.contains(&letter)
                || !is_value && COLONS.contains(&letter)
        });
        let follows_comma = gap[..gap.len() - rest.len()].contains(COMMAS);
        if let Some(after) = rest
            .strip_prefix(COLONS)
            .filter(|after| rest.len() == gap.len() || after.starts_with(char::is_whitespace))
        {
            rest = after.trim_start();
        }
        if rest.is_empty() || is_comment(rest) {
            return Ok(without_period(words));
        }
        if words.len() == MAX_WORDS {
            return Err(t!(
                "the line exceeds the limit of {limit} words.",
                limit = MAX_WORDS
            ));
        }
        let (text, key);
        if let Some(quotes) = QUOTES
            .iter()
            .find(|quotes| rest.starts_with(|it| quotes.contains(it)))
        {
            (text, rest) =
                unquote(rest, quotes).ok_or(t!("a closing quotation mark is missing."))?;
            key = String::new();
        } else {
            let word;
            (word, rest) = match sign(rest) {
                Some(sign) => sign,
                None if is_value => rest.split_at(value_length(rest)),
                None => rest.split_at(word_length(rest)),
            };
            text = word.trim_end_matches(COMMAS).to_owned();
            key = text.to_ascii_lowercase();
        }
        words.push(Word {
            text,
            key,
            follows_comma,
        });
    }
}

fn without_period(mut words: Vec<Word>) -> Vec<Word> {
    let is_final =
        |word: &&mut Word| word.key.ends_with(['.', '。', '．']) && !word.key.ends_with("..");
    if let Some(last) = words.last_mut().filter(is_final) {
        last.text.pop();
        last.key.pop();
        if last.text.is_empty() {
            words.pop();
        }
    }
    words
}

/// Reads from an opening quotation mark to one of the closing `quotes`, and returns the text inside and after them.
fn unquote<'a>(text: &'a str, quotes: &str) -> Option<(String, &'a str)> {
    let (mut inside, mut letters) = (String::new(), text.chars());
    letters.next();
    loop {
        match letters.next()? {
            '\\' if letters
                .as_str()
                .starts_with(|next| next == '\\' || quotes.contains(next)) =>
            {
                inside.extend(letters.next())
            }
            letter if quotes.contains(letter) => return Some((inside, letters.as_str())),
            letter => inside.push(letter),
        }
    }
}

/// Returns a value as one word.
pub(super) fn quote(text: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "_.=-".contains(letter);
    match text.chars().all(is_plain) && text.ends_with(char::is_alphanumeric) && !is_reserved(text)
    {
        true => text.into(),
        false => quoted(text),
    }
}

/// Returns a text in quotation marks.
pub(super) fn quoted(text: &str) -> String {
    let mut quoted = String::from('"');
    for letter in text.chars() {
        if letter == '\\' || QUOTES[0].contains(letter) {
            quoted.push('\\');
        }
        quoted.push(letter);
    }
    quoted + "\""
}
