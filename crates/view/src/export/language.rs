//! What all exports need in order to be in the reader's language.

use crate::base::i18n::language;
use crate::base::t;

use super::markup::escape;

/// Returns a space and the `lang` attribute of an export's root, or nothing for English.
pub fn lang_attribute() -> String {
    match language() {
        "en" => String::new(),
        tag => format!(" lang=\"{}\"", escape(tag)),
    }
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
