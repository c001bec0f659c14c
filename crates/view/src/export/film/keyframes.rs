//! Writes the pieces of an animation as SVG with CSS keyframes. A [`Piece`] is a fragment of SVG with the times at
//! which it is shown, and a [`Trip`] is its movement.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::ops::Range;

use crate::export::names::put;
use crate::view::geometry::{Point, px};

use super::piece::{FADE, FOREVER, Piece, Trip};

/// Returns the markup of the pieces, and adds their keyframes to `rules`.
///
/// An animated group has the class `k<n>`, where `rules[n]` has its keyframes and `n` is hexadecimal. It also has the
/// class `f` if it moves smoothly, or `s` if it changes in steps. The group's static attributes hold its final state,
/// so a viewer that does not animate shows the last frame.
#[inline(never)]
pub fn animate(pieces: &[Piece], duration: u32, rules: &mut Vec<String>) -> String {
    let mut body = String::new();
    // Starts the tag of an animated group. If `rules` already has equal keyframes, they are reused. `stays` says
    // whether the group is visible in the last frame.
    let mut open = |body: &mut String, class: &str, keys: Vec<(u32, String)>, stays: bool| {
        let rule = rule(keys, duration);
        let name = rules
            .iter()
            .position(|known| *known == rule)
            .unwrap_or_else(|| {
                rules.push(rule);
                rules.len() - 1
            });
        let hidden = if stays { "" } else { " opacity=\"0\"" };
        let _ = write!(body, "<g class=\"{class} k{name:x}\"{hidden}");
    };
    for Piece {
        markup,
        spans,
        trip,
    } in pieces
    {
        let is_constant = spans.first() == Some(&(0..FOREVER));
        if let Some(trip) = trip {
            open(&mut body, "f", moves(trip), trip.end == FOREVER);
            let _ = write!(
                body,
                " transform=\"translate({})\">",
                rounded(trip.place(FOREVER))
            );
        }
        if !is_constant {
            let stays = spans.last().is_some_and(|span| span.end == FOREVER);
            open(&mut body, "s", steps(spans), stays);
            body.push('>');
        }
        let groups = usize::from(trip.is_some()) + usize::from(!is_constant);
        put(&mut body, &[markup, &"</g>".repeat(groups), "\n"]);
    }
    body
}

/// Rounds to whole pixels. Fractions are invisible on a moving message, and compress badly.
fn rounded(Point { x, y }: Point) -> Point {
    Point {
        x: x.round(),
        y: y.round(),
    }
}

fn opacity(at: u32, is_shown: bool) -> (u32, String) {
    (at, format!("opacity:{}", u8::from(is_shown)))
}

/// Returns the keyframes that show a piece during these spans.
fn steps(spans: &[Range<u32>]) -> Vec<(u32, String)> {
    let keys = spans
        .iter()
        .flat_map(|it| [opacity(it.start, true), opacity(it.end, false)]);
    let hidden = spans
        .first()
        .is_some_and(|it| it.start > 0)
        .then(|| opacity(0, false));
    hidden
        .into_iter()
        .chain(keys)
        .filter(|(at, _)| *at != FOREVER)
        .collect()
}

/// Returns the keyframes that fade a message in, move it and fade it out.
fn moves(trip: &Trip) -> Vec<(u32, String)> {
    let (start, stays) = (trip.start(), trip.end == FOREVER);
    let mut keys = Vec::new();
    if start > 0 {
        // A message that stays to the end needs a keyframe that hides it at time 0. Otherwise CSS would start from the
        // group's static attributes, in which it is visible.
        keys.extend(stays.then(|| opacity(0, false)));
        keys.extend([opacity(start, false), opacity(start + FADE, true)]);
    } else if !stays {
        keys.push(opacity(0, true));
    }
    if !stays {
        keys.extend([opacity(trip.end, true), opacity(trip.end + FADE, false)]);
    }
    for (at, place) in &trip.waypoints {
        let place = rounded(*place);
        let (x, y) = (px(place.x), px(place.y));
        keys.push((*at, format!("transform:translate({x}px,{y}px)")));
    }
    keys
}

/// Returns the body of a `@keyframes` rule. Offsets are rounded down, which compresses better.
fn rule(keys: Vec<(u32, String)>, duration: u32) -> String {
    // Offsets are in thousandths of a percent. Round them to the largest unit that lasts at most 50 ms.
    let mut units = [100, 50, 10].into_iter();
    let unit = units
        .find(|unit| unit * u64::from(duration) <= 5_000_000)
        .unwrap_or(1);
    let mut merged: BTreeMap<u64, String> = BTreeMap::new();
    for (at, declaration) in keys {
        let offset = u64::from(at.min(duration)) * 100_000 / u64::from(duration.max(1));
        let offset = offset - offset % unit;
        merged
            .entry(offset)
            .and_modify(|known| put(known, &[";", &declaration]))
            .or_insert(declaration);
    }
    let mut rule = String::new();
    for (offset, declarations) in merged {
        let percent = format!("{}.{:03}", offset / 1_000, offset % 1_000);
        let percent = percent.trim_end_matches('0').trim_end_matches('.');
        put(&mut rule, &[percent, "%{", &declarations, "}"]);
    }
    rule
}
