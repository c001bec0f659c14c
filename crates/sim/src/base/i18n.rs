//! Translatable messages. The English text stands where it is used, and is the key into the reader's catalog.
//!
//! | macro | result |
//! |---|---|
//! | `t!("Play")` | `&'static str` |
//! | `t!("{name} crashes", name = names.name(id))` | `String`; a placeholder without an argument captures a variable |
//! | `t!("{count} vote" \| "{count} votes")` | `String`, in the plural form for `count` |
//! | `t!("verb" @ "Crash")` | as above, with a context that tells equal texts apart |
//! | `tp!(…)` | a [`Phrase`], whose names, values and ballots keep their colors |
//! | `mark!("Play")` | the English text, for a constant that [`translate`] gets later |
//!
//! A message is a whole sentence or label, never a part that code completes. Without a catalog, all text is English.

mod catalog;

use std::fmt::{Display, Write as _};
use std::sync::Arc;

use super::{Phrase, Token};

pub use catalog::{key, language, set_catalog, translate, translate_in, translate_stored};
pub use paxos_macros::message;

/// Translates a message to plain text. The module `i18n` describes the syntax.
#[doc(hidden)]
#[macro_export]
macro_rules! t {
    ($($input:tt)*) => {
        $crate::base::i18n::message!([$crate::base::i18n::format] [$crate::base::i18n::translate] $($input)*)
    };
}

/// Like [`t!`], but returns a [`Phrase`].
#[doc(hidden)]
#[macro_export]
macro_rules! tp {
    ($($input:tt)*) => { $crate::base::i18n::message!([$crate::base::i18n::phrase] [] $($input)*) };
}

/// Marks a constant for translation.
#[doc(hidden)]
#[macro_export]
macro_rules! mark {
    ($text:literal) => {
        $text
    };
}

/// Splits a template at its next placeholder, into the text before it, its name, and the rest.
fn next_placeholder(template: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = template.split_once('{')?;
    let (name, rest) = rest.split_once('}')?;
    Some((before, name, rest))
}

/// Calls `add` with each run of words in a message's translation, and the index of the argument after that run.
pub fn fill(source: &'static str, count: usize, add: &mut dyn FnMut(&'static str, Option<usize>)) {
    let (mut names, mut rest) = (Vec::new(), source);
    while let Some((_, name, after)) = next_placeholder(rest) {
        if !names.contains(&name) {
            names.push(name);
        }
        rest = after;
    }
    let mut rest = catalog::template(source, count);
    while let Some((before, name, after)) = next_placeholder(rest) {
        add(before, names.iter().position(|it| *it == name));
        rest = after;
    }
    add(rest, None);
}

/// The function behind [`t!`].
#[inline(never)]
pub fn format(source: &'static str, count: usize, arguments: &[&dyn Display]) -> String {
    let mut text = String::new();
    fill(source, count, &mut |words, index| {
        text += words;
        let _ = index.map(|index| write!(text, "{}", arguments[index]));
    });
    text
}

/// The function behind [`tp!`].
#[inline(never)]
pub fn phrase(source: &'static str, count: usize, arguments: &[&dyn Argument]) -> Phrase {
    let mut phrase = Phrase::default();
    fill(source, count, &mut |words, index| {
        if !words.is_empty() {
            phrase.0.push(words.into());
        }
        if let Some(index) = index {
            arguments[index].add_to(&mut phrase);
        }
    });
    phrase
}

/// What can fill a placeholder of [`tp!`].
pub trait Argument {
    /// Appends its tokens.
    fn add_to(&self, phrase: &mut Phrase);
}

impl Argument for Token {
    fn add_to(&self, phrase: &mut Phrase) {
        phrase.0.push(self.clone());
    }
}

impl Argument for Phrase {
    fn add_to(&self, phrase: &mut Phrase) {
        self.0.iter().for_each(|token| token.add_to(phrase));
    }
}

impl<T: Argument + ?Sized> Argument for &T {
    fn add_to(&self, phrase: &mut Phrase) {
        (**self).add_to(phrase);
    }
}

macro_rules! as_words {
    ($($kind:ty),*) => {$(
        impl Argument for $kind {
            fn add_to(&self, phrase: &mut Phrase) {
                phrase.0.push(self.to_string().into());
            }
        }
    )*};
}
as_words!(str, String, Arc<str>, u8, u16, u32, u64, usize);

/// Joins phrases as "A, B and C".
pub fn list_of_phrases(mut items: Vec<Phrase>) -> Phrase {
    let last = items.pop().unwrap_or_default();
    match items.into_iter().reduce(|list, next| tp!("{list}, {next}")) {
        Some(list) => tp!("{list} and {last}"),
        None => last,
    }
}

/// Joins texts as "A, B and C".
pub fn list(items: Vec<String>) -> String {
    list_of_phrases(
        items
            .into_iter()
            .map(|it| Phrase(vec![it.into()]))
            .collect(),
    )
    .to_string()
}

/// Appends a sentence to a text. Either may be empty.
pub fn add_sentence(text: &mut String, next: &str) {
    if !text.is_empty() && !next.is_empty() {
        *text += &sentence_gap();
    }
    *text += next;
}

/// Returns what separates two sentences. Not every language puts a space there.
pub fn sentence_gap() -> String {
    t!("sentences" @ "{text} {next}", text = "", next = "")
}

/// Joins sentences, and skips empty ones.
pub fn sentences(all: impl IntoIterator<Item = String>) -> String {
    let mut text = String::new();
    all.into_iter()
        .for_each(|next| add_sentence(&mut text, &next));
    text
}

/// Ends a sentence that has no final punctuation, such as the description of an event.
pub fn full_stop(sentence: &dyn Display) -> String {
    t!("{sentence}.")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Loads translations for a language in which 0 and 1 are singular.
    fn load(entries: &[(&str, &str)]) {
        let keys = String::from_iter(entries.iter().map(|it| format!("{:07x}", key(it.0))));
        let texts = Vec::from_iter(entries.iter().map(|it| it.1)).join("\n");
        set_catalog(&format!("fr\n00{}\n{keys}\n{texts}\n", "1".repeat(198)));
    }

    #[test]
    fn english_needs_no_catalog() {
        let (name, count) = ("P", 2_u16);
        assert_eq!(t!("verb" @ "Crash"), "Crash");
        assert_eq!(
            t!("{name}\u{a0}{to} {name}", to = "{name}"),
            "P\u{a0}{name} P"
        );
        assert_eq!(t!("a vote" | "{count} votes for {name}"), "2 votes for P");
        assert_eq!(t!("a vote" | "votes", count = 1), "a vote");
        assert_eq!(list(["A", "B", "C"].map(String::from).into()), "A, B and C");
        assert_eq!(sentences(["A.", "", "B."].map(String::from)), "A. B.");
        assert_eq!(language(), "en");
    }

    #[test]
    fn a_translation_reorders_tokens_and_picks_its_own_plural() {
        load(&[
            ("{from} to {to}", "{to} ← {from}"),
            ("a vote\0{count} votes", "{count} voix\t{count} voix!"),
        ]);
        let [from, to] = ["P", "A"].map(|name| Token::Process(name.into()));
        assert_eq!(tp!("{from} to {to}").0, [to, " ← ".into(), from]);
        let votes = [0, 1, 2, 1_000].map(|count| t!("a vote" | "{count} votes"));
        assert_eq!(votes, ["0 voix", "1 voix", "2 voix!", "1000 voix!"]);
        assert_eq!((t!("Play"), language()), ("Play", "fr"));
        set_catalog("");
        assert_eq!(t!("a vote" | "{count} votes", count = 0), "0 votes");
    }
}
