//! Shortens a name or a value to a width in pixels, at a font `size`.

use crate::base::{shorten, shorten_name};
use crate::view::letters::{bold_width, fitting};

/// Shortens a text to fit. If the text already has an ellipsis, its end is kept, because the end distinguishes it
/// from similar values. So does the end of a text like `node-2`.
pub(super) fn fitting_value(size: f64, text: &str, room: f64) -> String {
    let end = text.split_once('…').map_or("", |(_, end)| end);
    let ends = end.char_indices().map(|(at, _)| format!("…{}", &end[at..]));
    let mut texts = [text.to_owned()].into_iter().chain(ends);
    let found = texts.find(|it| bold_width(it, size) <= room);
    let is_name = text.ends_with(char::is_alphanumeric)
        && text.contains(|it: char| it.is_numeric() || it.is_ascii_punctuation());
    match found {
        Some(found) => found,
        None if is_name => fitting_name(text, size, room),
        None => fitting(text, size, room),
    }
}

/// Shortens a process's name to fit.
pub(super) fn fitting_name(name: &str, size: f64, room: f64) -> String {
    let count = name.chars().count();
    let short = (count.min(4)..=count)
        .rev()
        .map(|length| shorten_name(name, length));
    // With room for only two or three characters, keep the end of a name like node-1a, but the start of a plain
    // word.
    let is_word = name.chars().all(char::is_alphabetic) || shorten_name(name, count) != name;
    let last = [3, 2].into_iter().map(|length| match is_word {
        true => shorten(name, length),
        false => ['…']
            .into_iter()
            .chain(name.chars().skip((count + 1).saturating_sub(length)))
            .collect(),
    });
    let mut fits = short
        .chain(last)
        .filter(|name: &String| bold_width(name, size) <= room);
    fits.next().unwrap_or_else(|| shorten_name(name, 1))
}
