//! Translatable sentences that contain markup, such as a key or a button.

use yew::prelude::*;

use crate::base::i18n::{fill, sentence_gap};
use crate::base::t;

/// Like `t!`, but each argument is `Html`, and so is the result.
macro_rules! th {
    ($($input:tt)*) => { $crate::base::i18n::message!([$crate::app::rich_text::html] [] $($input)*) };
}
pub(crate) use th;

/// The function behind `th!`.
pub fn html(source: &'static str, count: usize, arguments: &[&Html]) -> Html {
    let mut parts = Vec::new();
    fill(source, count, &mut |words, index| {
        parts.extend((!words.is_empty()).then(|| Html::from(words)));
        parts.extend(index.map(|index| arguments[index].clone()));
    });
    parts.into_iter().collect()
}

/// Puts each run of words in a result of `th!` into a `span` of this class, which can hide them and keep the arguments.
pub fn wrap_words(class: &'static str, sentence: Html) -> Html {
    let Html::VList(parts) = sentence else {
        return sentence;
    };
    let wrap = |part: Html| match part {
        Html::VText(_) => html! { <span {class}>{ part }</span> },
        _ => part,
    };
    parts.iter().cloned().map(wrap).collect()
}

/// Joins a label and its text with a colon. Either may be empty, if another element shows it.
pub fn with_label(label: &str, text: &str) -> String {
    t!("{label}: {text}")
}

/// Adds the language's space between sentences, if it has one, to a sentence that another element continues.
pub fn with_space(text: &str) -> String {
    [text, &sentence_gap()].concat()
}
