//! Splits a text script into lines, and removes what an editor or a web page has added to them.

use std::borrow::Cow;
use std::fmt;

use crate::base::{t, without_invisible};
use crate::scenario::limits;

use super::words::{VERBS, head, is_comment};

/// What is wrong with a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineError {
    /// The line, from 1.
    pub line: usize,
    pub(super) why: String,
}

impl LineError {
    /// Returns the explanation without the line.
    #[doc(hidden)]
    pub fn why(&self) -> &str {
        &self.why
    }
}

impl fmt::Display for LineError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&t!(
            "Line {line}: {error}",
            line = self.line,
            error = self.why
        ))
    }
}

/// Returns whether a trimmed line is a Markdown fence, or the tag that publishes fenced scripts.
pub fn is_wrapper(line: &str) -> bool {
    line.starts_with("```")
        || line.starts_with("~~~")
        || line.starts_with("<script ") && line.contains("markdown.js")
}

/// Iterates over the lines as they were typed, with their numbers.
pub(super) fn typed_lines(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let lines = text.trim_start_matches('\u{feff}').lines();
    (1..).zip(lines.flat_map(|line| line.split('\r')))
}

/// A line without what an editor or a web page has added.
pub(super) struct Line {
    /// The number, from 1.
    pub number: usize,
    pub text: String,
    /// The last list marker before the text, with any space after it. It may be a name, or a part of one.
    pub marker: String,
}

/// Iterates over the cleaned lines, without blank lines, comments and [wrappers](is_wrapper).
pub(super) fn lines(text: &str) -> impl Iterator<Item = Line> {
    typed_lines(text).filter_map(|(number, line)| {
        let line = normalized(line);
        let line = line.trim();
        let mut text = line;
        while let Some(rest) = after_marker(text) {
            text = rest;
        }
        let markers = &line[..line.len() - text.len()];
        let last = markers
            .trim_end()
            .rsplit(char::is_whitespace)
            .next()
            .unwrap_or_default();
        let marker = &markers[markers.trim_end().len() - last.len()..];
        let is_skipped = text.is_empty() || is_comment(text) || is_wrapper(text);
        (!is_skipped).then(|| Line {
            number,
            text: text.into(),
            marker: marker.into(),
        })
    })
}

/// Returns a test for whether a caption is the text of one of a script's `note` lines.
pub(crate) fn is_note_in(script: &str) -> impl Fn(&str) -> bool {
    let notes = Vec::from_iter(lines(script).filter(|line| head(&line.text).0 == "note"));
    move |caption| {
        let caption = normalized(caption);
        notes
            .iter()
            .any(|line| head(&line.text).1 == caption.trim())
    }
}

/// Checks a script's size.
///
/// # Errors
/// Names the line at which it exceeds a limit.
pub fn check_size(text: &str) -> Result<(), LineError> {
    let line = if text.len() > limits::TEXT_FILE {
        let breaks = text
            .bytes()
            .take(limits::TEXT_FILE)
            .filter(|&byte| byte == b'\n');
        breaks.take(limits::TEXT_LINES).count() + 1
    } else if let Some(line) = lines(text).nth(limits::TEXT_LINES) {
        line.number
    } else {
        return Ok(());
    };
    let why = t!(
        "the script exceeds the limit of {lines} lines or {bytes} bytes.",
        lines = limits::TEXT_LINES,
        bytes = limits::TEXT_FILE
    );
    Err(LineError { line, why })
}

/// Makes texts that look the same equal: removes invisible characters, and composes accents.
fn normalized(line: &str) -> Cow<'_, str> {
    match line.is_ascii() || line.len() > limits::TEXT_FILE {
        true => line.into(),
        false => composed(&without_invisible(line)).into(),
    }
}

#[cfg(all(target_arch = "wasm32", target_os = "unknown"))]
fn composed(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFC").into()
}

#[cfg(not(all(target_arch = "wasm32", target_os = "unknown")))]
fn composed(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// Returns what follows the marker of a list item or a quotation, if the line starts with one.
fn after_marker(line: &str) -> Option<&str> {
    let is_bullet = |letter| "•·◦‣▪●○・".contains(letter) || ('①'..='⑳').contains(&letter);
    let after_sign = line.strip_prefix(['-', '*', '+', '–', '—', '>']);
    let rest = (line.strip_prefix(is_bullet))
        .or(after_sign.filter(|rest| rest.starts_with(char::is_whitespace)))
        .or(after_number(line))?
        .trim_start();
    // Before a verb, it is the name of a process.
    (!VERBS.contains(&&*head(rest).0)).then_some(rest)
}

/// Returns what follows a number such as `1.`, `(2)`, `3、`, `Step 4:` or `e)`.
fn after_number(line: &str) -> Option<&str> {
    let line = line.strip_prefix(['(', '（']).unwrap_or(line);
    let line = line.strip_prefix("Step ").unwrap_or(line);
    let rest = match line.trim_start_matches(|letter: char| letter.is_ascii_digit()) {
        rest if rest.len() < line.len() => rest,
        _ => (line.strip_prefix(|letter: char| letter.is_ascii_lowercase()))
            .filter(|rest| rest.starts_with(") ") || rest.starts_with(". "))?,
    };
    let rest = rest.strip_prefix(['.', ')', ':', '、', '）', '．', '：'])?;
    (!rest.starts_with(char::is_numeric)).then_some(rest)
}
