//! Translatable sentences that contain markup, such as a key or a button.

use yew::prelude::*;

use crate::base::i18n::fill;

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
