//! What is on the stage as the text of a drawing, where `view` has laid it out.

use std::fmt::Write as _;

use crate::base::hundredths;
use crate::base::{Phrase, ProcessId, Token};
use crate::export::svg::{CLASSES, escape};
use crate::protocol::{AnyMessage, Kind};
use crate::view::area::Area;
use crate::view::face::{Anchor, Badge, Face, Meter, Slot, Text, Tint};
use crate::view::flights::{Flight, HALF_HEIGHT, SIGN, is_quiet};
use crate::view::floor::Floor;
use crate::view::geometry::{Point, Shape};
use crate::view::hues::Hues;
use crate::view::outlines::OutlineKind;
use crate::view::thread::Thread;

/// With more than this a quorum is one bar, and not one for each member.
const PIPS: u16 = 7;

/// Draws with the colours of one run.
#[derive(Clone, Copy)]
pub struct Pen<'a>(pub Hues<'a>);

impl Pen<'_> {
    fn tint(self, id: ProcessId, tint: Tint) -> &'static str {
        match tint {
            Tint::Nobody => "none",
            Tint::Ballot(ballot) => CLASSES[self.0.of(ballot.proposer)],
            Tint::Vote(vote) => CLASSES[self.0.of_vote(vote)],
            Tint::Own => CLASSES[self.0.of(id)],
            Tint::Learned => "known",
            Tint::GivesWay => "gold",
        }
    }

    /// What is on a card.
    #[inline(never)]
    pub fn face(self, svg: &mut String, id: ProcessId, face: &Face) {
        if let Some(badge) = face.badge {
            let Badge { at, radius, .. } = badge;
            for (kind, tint, radius) in [
                ("ring", badge.promise, radius),
                ("disc", badge.vote, radius * 0.68),
            ] {
                let hue = self.tint(id, tint);
                shape(svg, &[kind, hue], at, Shape::Circle(radius));
            }
        }
        for Slot { area, tint } in &face.slots {
            rectangle(svg, &["slot", self.tint(id, *tint)], area, 7.0);
        }
        if let Some(meter) = face.meter {
            self.meter(svg, CLASSES[self.0.of(id)], meter);
        }
        face.texts.iter().for_each(|text| self.text(svg, text));
    }

    /// A piece of the bar for each member that the quorum takes.
    #[inline(never)]
    fn meter(self, svg: &mut String, hue: &str, Meter { area, have, need }: Meter) {
        const GAP: f64 = 4.0;
        let pips = if need > PIPS { 1 } else { need.max(1) };
        let each = (2.0 * area.w + GAP) / f64::from(pips) - GAP;
        for index in 0..pips {
            let left = area.at.x - area.w + (each + GAP) * f64::from(index);
            let full = match need > PIPS {
                true => each * f64::from(have.min(need)) / f64::from(need),
                false => each * f64::from(u8::from(index < have)),
            };
            for (kind, wide) in [("track", each), ("full", full)] {
                let at = Point {
                    x: left + wide / 2.0,
                    ..area.at
                };
                let part = Area {
                    at,
                    w: wide / 2.0,
                    h: area.h,
                };
                // What is full needs no track below it.
                let is_seen = match kind {
                    "track" => full < each,
                    _ => full > 0.0,
                };
                if is_seen {
                    rectangle(svg, &["c", kind, hue], &part, area.h);
                }
            }
        }
    }

    #[inline(never)]
    pub fn text(self, svg: &mut String, text: &Text) {
        let anchor = match text.anchor {
            Anchor::Start => "",
            Anchor::Middle => " mid",
            Anchor::End => " end",
        };
        let (x, y, size) = (
            hundredths(text.at.x),
            hundredths(text.at.y),
            hundredths(text.size),
        );
        let _ = write!(
            svg,
            "<text class=\"{}{anchor}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">",
            text.kind
        );
        self.spans(svg, &text.says, true);
        svg.push_str("</text>");
    }

    /// A phrase with its ballots in letters of one width, and in their colours if asked for.
    #[inline(never)]
    fn spans(self, svg: &mut String, phrase: &Phrase, coloured: bool) {
        for token in &phrase.0 {
            let (class, says) = match token {
                Token::Words(words) => (String::new(), escape(words)),
                Token::Process(name) => (String::new(), escape(name)),
                Token::Value(value) => ("b".to_owned(), escape(value)),
                Token::Ballot(ballot, text) | Token::Message(Some(ballot), text) if coloured => {
                    let hue = CLASSES[self.0.of(ballot.proposer)];
                    (format!("c m {hue}"), escape(text))
                }
                Token::Ballot(_, text) | Token::Message(_, text) => ("m".to_owned(), escape(text)),
            };
            let _ = match class.is_empty() {
                true => write!(svg, "{says}"),
                false => write!(svg, "<tspan class=\"{class}\">{says}</tspan>"),
            };
        }
    }

    /// A message around its own centre.
    #[inline(never)]
    pub fn message(self, flight: &Flight) -> String {
        let message = &flight.envelope.message;
        if is_quiet(&flight.envelope) {
            return format!("<g transform=\"scale(.5)\">{}</g>", self.sign(message));
        }
        if !flight.labelled {
            return self.sign(message);
        }
        // Larger where all is.
        let scale = flight.half.1 / HALF_HEIGHT;
        let w = flight.half.0 / scale;
        let mut svg = String::new();
        let is_scaled = (scale - 1.0).abs() > 1e-6;
        if is_scaled {
            let _ = write!(svg, "<g transform=\"scale({})\">", hundredths(scale));
        }
        // A copy looks like two sheets, one behind the other.
        if flight.envelope.copy {
            svg.push_str("<g transform=\"translate(4 -4)\">");
            self.body(&mut svg, message, w, HALF_HEIGHT);
            svg.push_str("</g>");
        }
        self.body(&mut svg, message, w, HALF_HEIGHT);
        svg.push_str("<text class=\"mid\" y=\"4.5\" font-size=\"13\">");
        self.spans(&mut svg, &flight.label, false);
        svg.push_str("</text>");
        svg.push_str(if is_scaled { "</g>" } else { "" });
        svg
    }

    /// What stands for a message that has no label.
    #[inline(never)]
    pub fn sign(self, message: &AnyMessage) -> String {
        let mut svg = String::new();
        self.body(&mut svg, message, SIGN, SIGN);
        svg
    }

    /// Round is phase 1 and square phase 2; hollow a question and full an answer. A refusal has six corners.
    #[inline(never)]
    fn body(self, svg: &mut String, message: &AnyMessage, w: f64, h: f64) {
        let hue = self.0.of_message(message);
        let kind = message.kind();
        if kind == Kind::Nack {
            let (w, h, inner) = (hundredths(w), hundredths(h), hundredths(w - h * 0.6));
            let _ = write!(
                svg,
                "<path class=\"ask none\" d=\"M-{w} 0L-{inner} {h}H{inner}L{w} 0L{inner}-{h}H-{inner}Z\"/>"
            );
            return;
        }
        let round = if matches!(kind, Kind::Prepare | Kind::Promise) {
            h
        } else {
            2.0
        };
        let class = if kind.is_answer() { "answer" } else { "ask" };
        let area = |by: f64| Area {
            at: Point { x: 0.0, y: 0.0 },
            w: w - by,
            h: h - by,
        };
        rectangle(svg, &[class, CLASSES[hue]], &area(0.0), round);
        // The line inside a full message that carries its ballot's pattern; the first has none.
        if kind.is_answer() && hue > 0 {
            rectangle(svg, &["inlay", CLASSES[hue]], &area(3.5), round);
        }
    }

    /// The quorums that form, and the crack between two chosen values.
    #[inline(never)]
    pub fn outlines(self, floor: &Floor) -> String {
        let mut svg = String::new();
        for outline in &floor.outlines {
            let hue = CLASSES[self.0.of_quorum(&floor.partial_quorums[outline.quorum])];
            let class = match outline.kind {
                OutlineKind::Forming => format!("forming {hue}"),
                OutlineKind::Chosen => "chosen".to_owned(),
                OutlineKind::Rival => format!("rival {hue}"),
            };
            let _ = write!(svg, "<path class=\"{class}\" d=\"{}\"/>", outline.path);
        }
        if let Some(crack) = &floor.crack {
            let _ = write!(svg, "<path class=\"bar\" d=\"{crack}\"/>");
        }
        svg
    }

    /// What is written at them.
    #[inline(never)]
    pub fn tags(self, floor: &Floor) -> String {
        let mut svg = String::new();
        for tag in &floor.tags {
            let hue = CLASSES[self.0.of_quorum(&floor.partial_quorums[tag.quorum])];
            rectangle(&mut svg, &["tag", hue], &tag.area, 9.0);
            let (x, y) = (hundredths(tag.area.at.x), hundredths(tag.area.at.y + 4.0));
            let says = escape(&tag.text);
            let _ = write!(
                svg,
                "<text class=\"mid\" x=\"{x}\" y=\"{y}\" font-size=\"12\">{says}</text>"
            );
        }
        svg
    }

    /// The threads from votes to proposers that give way to them.
    #[inline(never)]
    pub fn threads(self, threads: &[Thread]) -> String {
        let mut svg = String::new();
        for thread in threads {
            let (at, h) = (thread.area.at, thread.area.h);
            let _ = write!(svg, "<path class=\"thread\" d=\"{}\"/>", thread.path);
            rectangle(&mut svg, &["words"], &thread.area, h);
            // Its words are as large as those on messages.
            let scale = h / 14.0;
            let (x, y) = (hundredths(at.x), hundredths(at.y + 4.5 * scale));
            let size = hundredths(13.0 * scale);
            let _ = write!(
                svg,
                "<text class=\"mid\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">"
            );
            self.spans(&mut svg, &thread.says, true);
            svg.push_str("</text>");
        }
        svg
    }
}

/// A rectangle with round corners.
#[inline(never)]
pub fn rectangle(svg: &mut String, classes: &[&str], area: &Area, radius: f64) {
    let _ = write!(
        svg,
        "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\" rx=\"{}\"/>",
        classes.join(" "),
        hundredths(area.at.x - area.w),
        hundredths(area.at.y - area.h),
        hundredths(2.0 * area.w),
        hundredths(2.0 * area.h),
        hundredths(radius)
    );
}

/// The outline of a process.
#[inline(never)]
pub fn shape(svg: &mut String, classes: &[&str], at: Point, shape: Shape) {
    let class = classes.join(" ");
    let _ = match shape {
        Shape::Circle(r) => write!(
            svg,
            "<circle class=\"{class}\" cx=\"{}\" cy=\"{}\" r=\"{}\"/>",
            hundredths(at.x),
            hundredths(at.y),
            hundredths(r)
        ),
        Shape::Box(w, h) => return rectangle(svg, classes, &Area { at, w, h }, 12.0),
        Shape::Diamond(half) => {
            let half = hundredths(half);
            write!(
                svg,
                "<path class=\"{class}\" stroke-linejoin=\"round\" d=\"M{at}m0-{half}l{half} {half}l-{half} {half}l-{half}-{half}z\"/>"
            )
        }
    };
}
