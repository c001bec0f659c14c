//! What all exports need in order to be in the reader's language.

use crate::base::i18n::language;
use crate::base::t;
use crate::scenario::Played;

use super::markup::escape;

/// Returns a space and the `lang` attribute of an export's root, or nothing for English.
pub fn lang_attribute() -> String {
    match language() {
        "en" => String::new(),
        tag => format!(" lang=\"{}\"", escape(tag)),
    }
}

/// Returns a run's title, which is translated if its scenario is built in.
pub fn shown_title(played: &Played) -> String {
    match played.title() {
        "A run of Paxos" => t!("A run of Paxos").into(),
        title if title == played.scenario().title => played.scenario().shown_title(),
        title => title.into(),
    }
}

/// Returns what separates two sentences. Unlike `add_sentence`, joining with it takes linear time, for a long run.
pub fn sentence_gap() -> String {
    t!("sentences" @ "{text} {next}", text = "", next = "")
}

/// Returns whether a text has the punctuation that ends a sentence.
pub fn ends_sentence(text: &str) -> bool {
    text.ends_with(['.', '!', '?', '。', '！', '？'])
}

/// Joins texts as "A, B, C".
pub fn comma_list(items: impl Iterator<Item = impl Into<String>>) -> String {
    let list = items
        .map(Into::into)
        .reduce(|list: String, next| t!("{list}, {next}"));
    list.unwrap_or_default()
}

#[cfg(test)]
mod tests;
