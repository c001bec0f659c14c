//! Draws text, and the parts of a *card*: the box that lists a process's state. The `w` and `h` of an [`Area`] are half
//! sizes.

use crate::base::{Phrase, ProcessId, Token};
use crate::view::area::Area;
use crate::view::element::Element;
use crate::view::face::parts::{Anchor, Face, Meter, Text, Tint};
use crate::view::geometry::Point;
use crate::view::hues::{CLASSES, Hues};
use crate::view::letters::bold_width;

/// The most segments of the bar that shows the progress toward a quorum. A larger quorum has one continuous bar.
const MAX_SEGMENTS: u16 = 7;
/// The `kind` of the text that holds a process's name.
const NAME: &str = "who";

/// Returns the CSS class of a color on the card of a process.
pub fn tint(hues: Hues, id: ProcessId, tint: Tint) -> &'static str {
    match tint {
        Tint::Nobody => "none",
        Tint::Ballot(ballot) => CLASSES[hues.of(ballot.proposer)],
        Tint::Vote(vote) => CLASSES[hues.of_vote(vote)],
        Tint::Own => CLASSES[hues.of(id)],
        Tint::Learned => "known",
        Tint::GivesWay => "gives-way",
    }
}

/// Draws the content of a `text` element. Ballots are colored if `hues` is given.
#[inline(never)]
pub fn spans(hues: Option<Hues>, phrase: &Phrase) -> Element {
    let span = |token: &Token| {
        let (classes, text) = match token {
            Token::Words(words) => return Element::text(&**words),
            Token::Process(name) => (["name", ""], &**name),
            Token::Value(text) => (["value", ""], &**text),
            Token::Ballot(ballot, text) | Token::Message(Some(ballot), text) => {
                let hue = hues.map_or("", |hues| CLASSES[hues.of(ballot.proposer)]);
                (["ballot", hue], &**text)
            }
            Token::Message(None, text) => (["ballot", ""], &**text),
        };
        Element::new("tspan", &classes).with(Element::text(text))
    };
    Element::default().with_all(phrase.0.iter().map(span))
}

/// Draws a `text` element followed by a space, so that words do not run together when the drawing is read as plain
/// text.
#[inline(never)]
pub fn line(class: &str, at: Point, content: Element) -> Element {
    let mut text = Element::new("text", &[class]);
    if at.x != 0.0 {
        text = text.length("x", at.x);
    }
    let text = text.length("y", at.y).with(content);
    Element::default().with(text).with(Element::text(" "))
}

/// Draws a text that a layout has placed.
#[inline(never)]
pub fn text(hues: Hues, text: &Text) -> Element {
    let mut drawn = line(text.kind, text.at, spans(Some(hues), &text.says));
    let attributes = &mut drawn.children[0].attributes;
    attributes.push(("font-size", crate::view::geometry::px(text.size)));
    match text.anchor {
        Anchor::Start => attributes.push(("text-anchor", "start".into())),
        Anchor::Middle => {}
        Anchor::End => attributes.push(("text-anchor", "end".into())),
    }
    drawn
}

/// Draws the content of a card. Returns its shapes and name, and separately its other texts. A proposer's name is on
/// a badge in its color.
#[inline(never)]
pub fn face(hues: Hues, id: ProcessId, face: &Face, is_proposer: bool) -> [Vec<Element>; 2] {
    let (mut shapes, mut words) = (Vec::new(), Vec::new());
    if let Some(it) = face.badge {
        // The ring is thinner on a small card, so that it keeps clear of the name.
        let thickness = (0.16 * it.radius).max(2.0);
        shapes.extend([
            Element::circle(&["ring", tint(hues, id, it.promise)], it.at, it.radius)
                .length("stroke-width", thickness),
            Element::circle(
                &["disc", tint(hues, id, it.vote)],
                it.at,
                it.radius - thickness / 2.0,
            ),
        ]);
    }
    for slot in &face.slots {
        shapes.push(Element::rectangle(
            &["slot", tint(hues, id, slot.tint)],
            slot.area,
            7.0,
        ));
    }
    shapes.extend(
        face.meter
            .map(|it| meter(CLASSES[hues.of(id)], it, MAX_SEGMENTS)),
    );
    for each in &face.texts {
        match each.kind {
            NAME if is_proposer => shapes.push(name_badge(hues, id, each)),
            NAME => shapes.push(text(hues, each)),
            _ => words.push(text(hues, each)),
        }
    }
    [shapes, words]
}

/// Draws a proposer's name on a plate in its color, which ties the name in its ballots to that color.
fn name_badge(hues: Hues, id: ProcessId, name: &Text) -> Element {
    const PADDING: f64 = 4.0;
    let h = 0.62 * name.size;
    let w = (bold_width(&name.says.to_string(), name.size) / 2.0 + PADDING).max(h);
    let x = name.at.x - PADDING + w;
    let at = Point {
        x,
        y: name.at.y - 0.36 * name.size,
    };
    let centered = Text {
        at: Point { x, ..name.at },
        anchor: Anchor::Middle,
        ..name.clone()
    };
    Element::new("g", &["name-badge", CLASSES[hues.of(id)]])
        .with(Element::rectangle(&[], Area { at, w, h }, 6.0))
        .with(text(hues, &centered))
}

/// Draws a bar with a segment for each member that the quorum needs, or with one segment if it needs more than `most`.
#[inline(never)]
pub fn meter(hue: &str, Meter { area, have, need }: Meter, most: u16) -> Element {
    const GAP: f64 = 4.0;
    let segments = if need > most { 1 } else { need.max(1) };
    let each = (2.0 * area.w + GAP) / f64::from(segments) - GAP;
    let mut meter = Element::new("g", &["meter", hue]);
    for index in 0..segments {
        let left = area.at.x - area.w + (each + GAP) * f64::from(index);
        let full = match need > most {
            true => each * f64::from(have.min(need)) / f64::from(need),
            false => each * f64::from(u8::from(index < have)),
        };
        let part = |class, wide: f64| {
            let at = Point {
                x: left + wide / 2.0,
                ..area.at
            };
            Element::rectangle(
                &[class],
                Area {
                    at,
                    w: wide / 2.0,
                    ..area
                },
                area.h,
            )
        };
        meter
            .children
            .extend((full < each).then(|| part("track", each)));
        meter
            .children
            .extend((full > 0.0).then(|| part("full", full)));
    }
    meter
}
