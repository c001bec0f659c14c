//! Draws the legend and the status line below the picture of the cluster in an animation.
//!
//! Lengths are pixels, and the `w` and `h` of an [`Area`] are half of its width and height.

use crate::base::i18n::translate;
use crate::base::t;
use crate::simulation::Setup;
use crate::view::area::Area;
use crate::view::element::Element;
use crate::view::geometry::Point;
use crate::view::letters::{bold_width, fitting, width};
use crate::view::profile::Symbol;
use crate::view::table::Tone;
use crate::view::title::changed_rules;

/// The height of a legend, in pixels.
pub const LEGEND_HEIGHT: f64 = 20.0;
/// The height of the status line, in pixels.
pub const STATUS_HEIGHT: f64 = 28.0;
/// The font size of legends and warnings, in pixels.
const FONT_SIZE: f64 = 12.0;

/// Returns the CSS class that colors a text or table column as plain, chosen or violating. Despite its name, the class
/// `gives-way` only sets the amber color.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "",
        Tone::Chosen => "gives-way",
        Tone::Violation => "bad",
    }
}

/// Draws a line of text, vertically centered on `at`.
pub fn line(classes: &[&str], at: Point, size: f64, text: &str) -> Element {
    // The baseline lies about 0.35 of the font size below the middle of the text.
    Element::new("text", classes)
        .length("x", at.x)
        .length("y", at.y + 0.35 * size)
        .length("font-size", size)
        .with(Element::text(text))
}

/// Draws a row of symbols with their meanings, centered on `at`.
pub fn legend(entries: Vec<(Element, &str)>, at: Point) -> Element {
    const SYMBOL_WIDTH: f64 = 18.0;
    const GAP: f64 = 10.0;
    let whole: f64 = entries
        .iter()
        .map(|(_, means)| SYMBOL_WIDTH + width(means, FONT_SIZE) + GAP)
        .sum();
    let (mut x, mut row) = (at.x - (whole - GAP) / 2.0, Element::default());
    for (symbol, means) in entries {
        let symbol = Element::new("g", &[])
            .placed(Point { x: x + 7.0, ..at }, 1.0)
            .with(symbol);
        row = row.with(symbol).with(line(
            &["note", "prose"],
            Point {
                x: x + SYMBOL_WIDTH,
                ..at
            },
            FONT_SIZE,
            means,
        ));
        x += SYMBOL_WIDTH + width(means, FONT_SIZE) + GAP;
    }
    row
}

/// Draws the legend of the messages.
pub fn symbols(symbols: &[(Symbol, &'static str)], at: Point) -> Element {
    let entry = |&(symbol, means): &(Symbol, &'static str)| {
        (
            symbol.draw().placed(Point { x: -10.0, y: -7.0 }, 1.0),
            translate(means),
        )
    };
    let messages = symbols.iter().filter(|(symbol, _)| {
        matches!(
            symbol,
            Symbol::Message(..) | Symbol::Waiting | Symbol::Delayed
        )
    });
    legend(messages.map(entry).collect(), at)
}

/// Returns a sentence that lists the broken rules, if there are any.
pub fn broken_rules(setup: &Setup) -> Option<String> {
    // `false` selects the broken rules, as opposed to the safe variants.
    let (label, text) = changed_rules(setup, false)?;
    Some(t!("{label}: {text}."))
}

/// Returns a sentence about the quorums, unless they are majorities.
pub fn unusual_quorums(setup: &Setup) -> Option<String> {
    let sizes = [setup.phase1, setup.phase2];
    if !setup.uneven.is_none() {
        return Some(t!("Quorums are not plain majorities.").into());
    }
    let [first, second] =
        sizes.map(|size| size.map_or(t!("a majority").into(), |it| it.to_string()));
    (sizes != [None; 2]).then(|| t!("A quorum is {first} in phase 1 and {second} in phase 2."))
}

/// Draws a red line of text, centered on `at` and at most `room` pixels wide.
pub fn warning(text: &str, at: Point, room: f64) -> Element {
    // `fitting` measures bold text, which is 1.15 times as wide as this regular text, so pass it a smaller size.
    line(
        &["note", "bad"],
        at,
        FONT_SIZE,
        &fitting(text, FONT_SIZE / 1.15, room - 8.0),
    )
}

/// Draws the status line, centered on `at` and at most `room` pixels wide, in a font size of at least `least`.
pub fn status(text: &str, tone: Tone, at: Point, room: f64, least: f64) -> Element {
    let room = room - 16.0;
    // Use the largest font size up to 14 at which the text fits, and shorten the text if none does.
    let size = (room / bold_width(text, 1.0)).clamp(least, 14.0).floor();
    let text = fitting(text, size, room);
    let ground = Area {
        at,
        w: bold_width(&text, size) / 2.0 + 6.0,
        h: STATUS_HEIGHT / 2.0 - 3.0,
    };
    let class = tone_class(tone);
    Element::default()
        .with_all(
            (tone != Tone::Plain).then(|| Element::rectangle(&["ground", class], ground, 7.0)),
        )
        .with(line(&["note", "status", class], at, size, &text))
}
