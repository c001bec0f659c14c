//! What is written along the lines of messages, and which line is near.

use crate::protocol::{AnyMessage, Kind, single};
use crate::simulation::Names;
use crate::view::geometry::{Point, length, within};
use crate::view::letters::width;
use crate::view::time_scale::TimeScale;

use super::{Stroke, end_of, lane};

/// The size of the letters.
const LETTERS: f64 = 12.0;
/// How far the letters are from their line, in pixels.
const ABOVE: f64 = 5.0;
/// What is written keeps so far from all else that is, in pixels.
const ROOM: f64 = 13.0;
/// Of more messages than this nobody could read what is written.
const MOST: usize = 160;

/// A text along the line of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The middle of its foot.
    pub at: Point,
    /// How far it is turned, in degrees.
    pub turn: f64,
    /// What is written.
    pub text: String,
    /// The message.
    pub stroke: Stroke,
}

/// What is written on the line of a message, if anything: less than on the stage, where there is room to say all.
pub fn brief(names: &Names, message: &AnyMessage) -> String {
    let value = message.value().map(|value| names.value_text(value));
    let asks = match message.ballot() {
        Some(ballot) => format!(" {}", names.ballot_text(ballot)),
        None => String::new(),
    };
    if let Some(slot) = message.slot() {
        return match (message.kind(), value) {
            (Kind::Accept, Some(value)) => format!("Accept {slot}: {value}"),
            (kind, _) => format!("{} {slot}", kind.title()),
        };
    }
    match (message, message.kind()) {
        (
            AnyMessage::Single(single::Message::Promise {
                vote: Some(vote), ..
            }),
            _,
        ) => {
            format!("Promise, voted {}", names.value_text(vote.value))
        }
        (_, Kind::Prepare) => format!("Prepare{asks}"),
        (_, Kind::Promise) => "Promise".into(),
        (_, Kind::Accept) => format!("Accept{asks} {}", value.unwrap_or_default()),
        (_, Kind::Accepted) => "Accepted".into(),
        (_, Kind::Nack) => "Nack".into(),
        (_, Kind::Suggest) => format!("Suggest {}", value.unwrap_or_default()),
        (_, Kind::Voted) => format!("Voted {}", value.unwrap_or_default()),
        (_, Kind::Request) => value.unwrap_or_default(),
        (_, Kind::Reply) => "done".into(),
        (_, kind @ (Kind::Ask | Kind::Tell)) => kind.title(),
        // They come again and again, and say nothing new.
        (_, Kind::Heartbeat | Kind::Grant) => String::new(),
    }
}

/// The two ends of a message, in pixels.
fn ends(stroke: &Stroke, scale: &TimeScale) -> (Point, Point) {
    let (time, down) = end_of(stroke);
    let from = Point {
        x: scale.x(stroke.start as f64),
        y: scale.y(lane(stroke.from)),
    };
    let to = Point {
        x: scale.x(time),
        y: scale.y(down),
    };
    (from, to)
}

/// Returns what can be written without covering anything else that is written: of the messages with which one
/// process asks or is answered in a ballot, one has the words of all. `taken` are places to keep away from.
pub fn lines<'a>(
    strokes: impl Iterator<Item = &'a Stroke>,
    scale: &TimeScale,
    words: impl Fn(&Stroke) -> String,
    mut taken: Vec<Point>,
) -> Vec<Line> {
    // Words stand in the middle of a line, and that may be out of sight as soon as an end is.
    let seen =
        |stroke: &&Stroke| scale.shows(stroke.start as f64) && scale.shows(stroke.end as f64);
    // One more is enough to know that they are too many, and a long run has thousands.
    let seen: Vec<&Stroke> = strokes.filter(seen).take(MOST + 1).collect();
    if seen.len() > MOST {
        return Vec::new();
    }
    let hub = |stroke: &Stroke| match stroke.kind.is_answer() {
        true => stroke.to,
        false => stroke.from,
    };
    let mut groups: Vec<(String, Vec<&Stroke>)> = Vec::new();
    for stroke in seen {
        let text = words(stroke);
        let is_same = |(known, group): &&mut (String, Vec<&Stroke>)| {
            *known == text && hub(group[0]) == hub(stroke)
        };
        match groups.iter_mut().find(is_same) {
            Some((_, group)) => group.push(stroke),
            None => groups.push((text, vec![stroke])),
        }
    }
    let mut lines = Vec::new();
    for (text, mut group) in groups.into_iter().filter(|(text, _)| !text.is_empty()) {
        let long = |stroke: &Stroke| {
            let (from, to) = ends(stroke, scale);
            length(to.x - from.x, to.y - from.y)
        };
        // The longest line has most room for the words, and any line of the group may carry them.
        group.sort_by_cached_key(|stroke| u64::MAX - long(stroke).to_bits());
        let found = group
            .iter()
            .find_map(|stroke| write(stroke, scale, &text, &taken));
        if let Some((line, covers)) = found {
            taken.extend(covers);
            lines.push(line);
        }
    }
    lines
}

/// The text on this line, if there is room for it, and the points that it covers.
fn write(
    stroke: &Stroke,
    scale: &TimeScale,
    text: &str,
    taken: &[Point],
) -> Option<(Line, Vec<Point>)> {
    let (from, to) = ends(stroke, scale);
    let (dx, dy) = (to.x - from.x, to.y - from.y);
    let (long, wide) = (length(dx, dy), width(text, LETTERS));
    // Both ends stay free, where the line meets its lanes and what is marked there.
    if long < wide + 16.0 {
        return None;
    }
    // Right of the line's direction is below it.
    let (along, up) = ((dx / long, dy / long), (dy / long, -dx / long));
    let at = Point {
        x: (from.x + to.x) / 2.0 + up.0 * ABOVE,
        y: (from.y + to.y) / 2.0 + up.1 * ABOVE,
    };
    // The text is turned, so no upright rectangle fits it: points along it stand for it, as close
    // to each other as they keep others away.
    let steps = (wide / ROOM).ceil().max(1.0);
    let covers: Vec<Point> = (0..=steps as usize)
        .map(|step| {
            let away = wide * (step as f64 / steps - 0.5);
            // The middle of the letters.
            Point {
                x: at.x + along.0 * away + up.0 * LETTERS / 3.0,
                y: at.y + along.1 * away + up.1 * LETTERS / 3.0,
            }
        })
        .collect();
    let is_free = |point: &Point| {
        let near = |other: &Point| length(point.x - other.x, point.y - other.y) < ROOM;
        !taken.iter().any(near)
    };
    covers.iter().all(is_free).then(|| {
        let line = Line {
            at,
            turn: dy.atan2(dx).to_degrees(),
            text: text.to_owned(),
            stroke: stroke.clone(),
        };
        (line, covers)
    })
}

/// Returns the message whose line is nearest to this point, and no further away than `reach`, in pixels.
pub fn nearest<'a>(
    strokes: impl Iterator<Item = &'a Stroke>,
    scale: &TimeScale,
    at: Point,
    reach: f64,
) -> Option<&'a Stroke> {
    let away = |stroke: &Stroke| {
        let (from, to) = ends(stroke, scale);
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        // A message to oneself is drawn as a point, and has no length to divide by.
        let square = (dx * dx + dy * dy).max(1e-9);
        let share = within(
            ((at.x - from.x) * dx + (at.y - from.y) * dy) / square,
            0.0,
            1.0,
        );
        length(from.x + share * dx - at.x, from.y + share * dy - at.y)
    };
    let near = strokes
        .map(|stroke| (away(stroke), stroke))
        .filter(|(away, _)| *away <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0))
        .map(|(_, stroke)| stroke)
}
