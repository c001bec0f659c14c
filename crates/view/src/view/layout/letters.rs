//! Estimates the width of text without a browser. Fonts differ, so the estimates err on the wide side.
//!
//! The widths are those of DejaVu Sans, which is wider than the other fonts that the page uses.

use crate::base::i18n::language;
use crate::base::{Phrase, Token, shorten};

/// Returns the width of a text at this font size, in pixels.
pub fn width(text: &str, size: f64) -> f64 {
    text.chars().map(letter).sum::<f64>() * size
}

/// Returns the width of a bold text at this font size, in pixels.
pub fn bold_width(text: &str, size: f64) -> f64 {
    1.15 * width(text, size)
}

/// Returns whether a character is Chinese, Japanese or Korean, and so is as wide as two Latin letters.
pub(crate) fn is_wide(c: char) -> bool {
    matches!(c, '\u{2e80}'..='\u{d7ff}' | '\u{f900}'..='\u{faff}' | '\u{ff00}'..='\u{ff60}' | '\u{20000}'..='\u{3ffff}')
}

/// Returns the length of a text in *columns*: two for a wide character, and one for any other.
#[inline(never)]
#[doc(hidden)]
pub fn columns(text: &str) -> usize {
    text.chars().map(|c| 1 + usize::from(is_wide(c))).sum()
}

/// Returns how many characters of a text's average width fit in `room` columns.
#[inline(never)]
pub(crate) fn characters_in(room: usize, text: &str) -> usize {
    // The room is `usize::MAX` beside a process without neighbors.
    room.saturating_mul(text.chars().count()) / columns(text).max(1)
}

/// Shortens a text until it fits in `room` pixels in bold.
pub(crate) fn fitting(text: &str, size: f64, room: f64) -> String {
    let mut shorter = (2..=text.chars().count())
        .rev()
        .map(|length| shorten(text, length));
    let fits = shorter.find(|text| bold_width(text, size) <= room);
    fits.unwrap_or_else(|| shorten(text, 1))
}

/// Returns the width of a phrase, whose values are bold and whose ballots are monospaced.
pub fn phrase_width(phrase: &Phrase, size: f64) -> f64 {
    let token = |token: &Token| match token {
        Token::Words(text) => width(text, size),
        Token::Process(name) => width(name, size),
        Token::Value(text) => bold_width(text, size),
        Token::Ballot(_, text) | Token::Message(_, text) => mono(text, size),
    };
    phrase.0.iter().map(token).sum()
}

/// Returns the width of a monospaced text. A character outside ASCII may come from another font.
fn mono(text: &str, size: f64) -> f64 {
    let wide = |c: char| if c.is_ascii() { 0.0 } else { letter(c) };
    text.chars().map(|c| wide(c).max(0.61)).sum::<f64>() * size
}

/// Returns the width of a character, as a fraction of the font size.
fn letter(c: char) -> f64 {
    match c {
        'i' | 'j' | 'l' | '\'' => 0.28,
        'I' | ' ' | '.' | ',' | ':' | ';' | '|' => 0.34,
        'f' | 't' | 'r' | '(' | ')' | '[' | ']' | '-' | '!' | '/' => 0.42,
        's' | 'c' | 'z' | 'v' | 'x' | 'y' | 'k' => 0.6,
        'm' | 'M' | 'w' | 'W' | '@' | '%' | '…' | '—' | '→' => 1.0,
        // East Asian fonts draw these at full width.
        '“' | '”' | '‘' | '’' | '·'
            if matches!(language().as_bytes(), [b'z', b'h', ..] | b"ja") =>
        {
            1.0
        }
        '“' | '”' => 0.55,
        'A'..='Z' => 0.79,
        // Combining marks and invisible formatting characters.
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{206f}' => 0.0,
        ' '..='\u{2e7f}' => 0.65,
        // East Asian characters and emoji.
        _ => 1.1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn estimated_width_is_slightly_above_the_measured_one() {
        // These widths were measured by Chromium, in DejaVu Sans at 100 pixels.
        for (text, plain, bold) in [
            ("Accepted", 465.8, 522.6),
            ("Tuesday", 406.8, 456.9),
            ("“Hello World”", 672.4, 785.6),
            ("acceptor-eu-west-1b", 1026.2, 1163.5),
            ("a value that", 601.1, 677.3),
        ] {
            let fits = |estimate: f64, measured| (measured..measured * 1.25).contains(&estimate);
            let estimates = (width(text, 100.0), bold_width(text, 100.0));
            let both_fit = fits(estimates.0, plain) && fits(estimates.1, bold);
            assert!(both_fit, "{text}: {estimates:?}, not {plain} and {bold}");
        }
    }
}
