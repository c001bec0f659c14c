//! The question and the takeaway of each lesson, which are read from its file at compile time.

use crate::base::i18n::translate_in;

/// A lesson: a built-in scenario with an opening question and a conclusion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lesson {
    /// The id of the built-in scenario.
    pub id: &'static str,
    /// The question that the lesson answers.
    pub question: &'static str,
    /// The conclusion that is shown at the end of the lesson.
    pub seen: &'static str,
}

impl Lesson {
    /// Returns the question in the reader's language.
    #[doc(hidden)]
    pub fn shown_question(&self) -> &'static str {
        translate_in(self.id, self.question)
    }

    /// Returns the conclusion in the reader's language.
    #[doc(hidden)]
    pub fn shown_takeaway(&self) -> &'static str {
        translate_in(self.id, self.seen)
    }

    pub(super) const fn of(id: &'static str, file: &'static str) -> Self {
        Self {
            id,
            question: text_after(file, "\"question\": \""),
            seen: text_after(file, "\"takeaway\": \""),
        }
    }
}

/// Returns the text from the end of `key` to the next quotation mark.
const fn text_after(file: &'static str, key: &str) -> &'static str {
    let start = find(file, key)
        .expect("a lesson needs a question and a takeaway, with one space after the colon");
    let rest = file.split_at(start + key.len()).1;
    rest.split_at(find(rest, "\"").expect("a text ends")).0
}

/// Like [`str::find`], which is not available at compile time.
pub(super) const fn find(text: &str, part: &str) -> Option<usize> {
    let (text, part) = (text.as_bytes(), part.as_bytes());
    let (mut start, mut matched) = (0, 0);
    while matched < part.len() {
        if start + matched == text.len() {
            return None;
        }
        (start, matched) = match text[start + matched] == part[matched] {
            true => (start, matched + 1),
            false => (start + 1, 0),
        };
    }
    Some(start)
}
