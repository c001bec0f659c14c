//! Draws the captions below the picture of the cluster in an animation or a video.

use std::fmt::Write as _;

use crate::base::hundredths;
use crate::export::markup::escape;
use crate::export::wrap::wrapped;
use crate::history::Caption;
use crate::view::letters::{bold_width, width};

/// The font size of a caption's title, in pixels.
const TITLE_FONT_SIZE: f64 = 15.0;
/// The font size of a caption's text, in pixels.
const FONT_SIZE: f64 = 16.0;
/// The height of a line, in pixels.
pub const LINE_HEIGHT: f64 = 22.0;
/// The number of lines on a page, besides the title.
const LINES_PER_PAGE: usize = 4;

/// Draws a caption at `(x, y)`, wrapped to `room` pixels. Returns the markup of each page and its number of
/// lines. A long caption has several pages.
#[inline(never)]
pub fn pages([title, text]: &Caption, (x, y): (f64, f64), room: f64) -> Vec<(String, usize)> {
    let titles = wrapped(title, room, &|text| bold_width(text, TITLE_FONT_SIZE));
    let texts = wrapped(text, room, &|text| width(text, FONT_SIZE));
    let titles = titles
        .iter()
        .map(|line| ("who prose", TITLE_FONT_SIZE, line));
    let all: Vec<_> = titles
        .chain(texts.iter().map(|line| ("prose", FONT_SIZE, line)))
        .collect();
    let page = |lines: &[(&str, f64, &String)]| {
        let mut svg = String::new();
        for (row, (class, size, says)) in (0..).zip(lines) {
            let (x, y) = (hundredths(x), hundredths(y + LINE_HEIGHT * f64::from(row)));
            let (size, says) = (hundredths(*size), escape(says));
            let _ = write!(
                svg,
                "<text class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">{says}</text>"
            );
        }
        (svg, lines.len())
    };
    let per_page = LINES_PER_PAGE + usize::from(!title.is_empty());
    all.chunks(per_page).map(page).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_caption_loses_no_word() {
        let pages = pages(&[String::new(), "word ".repeat(200)], (0.0, 0.0), 900.0);
        assert!(pages.len() > 1);
        let words = pages.iter().map(|(page, _)| page.matches("word").count());
        assert_eq!(words.sum::<usize>(), 200);
    }
}
