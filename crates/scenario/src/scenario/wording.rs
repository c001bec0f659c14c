//! Turns the descriptions of events into the sentences of a caption.

use std::fmt::Display;

use crate::base::i18n::{full_stop, sentences};
use crate::base::{Phrase, t};
use crate::protocol::Protocol;
use crate::simulation::{Fact, Names};

/// Removes a text's final period, which is the English one or that of the reader's language.
pub fn without_full_stop(text: &str) -> &str {
    let text = text.trim_end_matches('.');
    text.strip_suffix(&*full_stop(&"")).unwrap_or(text)
}

/// Ends a description with exactly one period.
pub fn as_sentence(description: &dyn Display) -> String {
    full_stop(&without_full_stop(&description.to_string()))
}

/// Joins descriptions, each as a sentence.
pub fn as_sentences(descriptions: &mut dyn Iterator<Item = Phrase>) -> String {
    sentences(descriptions.map(|it| as_sentence(&it)))
}

/// Formats an event as a caption. Unlike a row of the event list, it ends with a period.
pub(crate) fn sentence<P: Protocol>(names: &Names<P>, fact: &Fact<P>) -> String {
    match fact {
        Fact::Partitioned { groups } if groups.len() == 2 => {
            let [one, other] =
                [0, 1].map(|side| names.list(&groups[side].iter().copied().collect()));
            t!("A partition separates {one} from {other}.")
        }
        _ => as_sentence(&names.fact(fact)),
    }
}
