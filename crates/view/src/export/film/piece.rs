//! A part of the picture, from when to when it is seen, and how it moves.

use crate::view::geometry::{Point, Way};

/// How long a part takes to appear, and to go, in milliseconds.
pub const FADE: u32 = 200;

/// How everything that changes changes: slow at both ends.
pub const TIMING: &str = "cubic-bezier(.45,.05,.25,1)";
/// The same as numbers.
const EASE: [f64; 4] = [0.45, 0.05, 0.25, 1.0];

/// A part of the picture. Times are in milliseconds of the film.
#[derive(Clone, Debug, PartialEq)]
pub struct Piece {
    /// What it is, as the text of a drawing.
    pub markup: String,
    /// When it begins to appear; what is there from 0 on is there at once.
    pub from: u32,
    /// When it begins to go; `u32::MAX` if it stays.
    pub to: u32,
    /// When it is where, if it moves: in the order of time.
    pub way: Vec<(u32, Point)>,
}

impl Piece {
    /// One that stands where it is drawn, and stays.
    pub fn still(markup: String, from: u32) -> Self {
        Self {
            markup,
            from,
            to: u32::MAX,
            way: Vec::new(),
        }
    }

    /// Whether it is there at the end.
    pub fn stays(&self) -> bool {
        self.to == u32::MAX
    }

    /// How much of it is seen at this time, from 0 to 1.
    pub fn opacity(&self, at: u32) -> f64 {
        let share = |since: u32| eased(f64::from(at.saturating_sub(since)) / f64::from(FADE));
        let come = if self.from == 0 {
            1.0
        } else {
            share(self.from)
        };
        come - share(self.to).min(come)
    }

    /// Where it is at this time, if it moves.
    pub fn place(&self, at: u32) -> Option<Point> {
        let next = self.way.partition_point(|(time, _)| *time <= at);
        let Some(&(start, from)) = next.checked_sub(1).and_then(|last| self.way.get(last)) else {
            return self.way.first().map(|(_, place)| *place);
        };
        let Some(&(end, to)) = self.way.get(next) else {
            return Some(from);
        };
        let share = eased(f64::from(at - start) / f64::from(end - start));
        let way = Way {
            start: from,
            end: to,
        };
        Some(way.at(share))
    }
}

/// How far a change is when this part of its time has passed.
fn eased(time: f64) -> f64 {
    if time <= 0.0 || time >= 1.0 {
        return time.clamp(0.0, 1.0);
    }
    let [x1, y1, x2, y2] = EASE;
    // A curve from 0 to 1 by way of two points that draw it towards them.
    let curve = |s: f64, one: f64, two: f64| {
        3.0 * (1.0 - s) * (1.0 - s) * s * one + 3.0 * (1.0 - s) * s * s * two + s * s * s
    };
    // Time only grows along the curve: half of what is left is ruled out each time.
    let (mut low, mut high) = (0.0, 1.0);
    for _ in 0..20 {
        let middle = (low + high) / 2.0;
        match curve(middle, x1, x2) < time {
            true => low = middle,
            false => high = middle,
        }
    }
    curve(low, y1, y2)
}

/// What is drawn at one place, one thing after the other.
#[derive(Default)]
pub struct Track {
    /// All of it, in the order of time.
    pub pieces: Vec<Piece>,
    /// How much longer each is there while the next one appears: what has a ground of its own is covered by it.
    pub lasts: u32,
    /// How much later the next one appears: two texts at one place cannot be read.
    pub waits: u32,
}

impl Track {
    /// From this time on it is this; nothing, if there is no text.
    #[inline(never)]
    pub fn show(&mut self, at: u32, markup: String) {
        let last = self.pieces.last_mut().filter(|last| last.stays());
        let shown = last.as_ref().map_or("", |last| &last.markup);
        if shown == markup {
            return;
        }
        let waits = if last.is_some() { self.waits } else { 0 };
        if let Some(last) = last {
            // Nobody has seen what is replaced at its first instant.
            match last.from >= at {
                true => drop(self.pieces.pop()),
                false => last.to = at + self.lasts,
            }
        }
        if !markup.is_empty() {
            self.pieces.push(Piece::still(markup, at + waits));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_piece_comes_moves_and_goes() {
        let point = |x| Point { x, y: 0.0 };
        let piece = Piece {
            markup: String::new(),
            from: 1_000,
            to: 3_000,
            way: vec![
                (1_000, point(0.0)),
                (2_000, point(10.0)),
                (3_000, point(10.0)),
            ],
        };
        let seen = [0, 1_000, 1_200, 3_000, 3_200].map(|at| piece.opacity(at));
        assert_eq!(seen, [0.0, 0.0, 1.0, 1.0, 0.0]);
        assert!((0.1..0.9).contains(&piece.opacity(1_100)));
        let places = [0, 1_000, 2_000, 2_500, 9_000].map(|at| piece.place(at).unwrap().x);
        assert_eq!(places, [0.0, 0.0, 10.0, 10.0, 10.0]);
        let half_way = piece.place(1_500).unwrap().x;
        assert!((5.0..10.0).contains(&half_way), "{half_way}");
        assert_eq!(Piece::still(String::new(), 0).opacity(0), 1.0);
    }

    #[test]
    fn a_change_is_slow_at_both_ends_and_never_runs_back() {
        let shares: Vec<f64> = (0..=100)
            .map(|time| eased(f64::from(time) / 100.0))
            .collect();
        assert!(shares.is_sorted());
        assert!(shares[5] < 0.02 && shares[95] > 0.99);
    }

    #[test]
    fn a_track_keeps_what_does_not_change() {
        let mut track = Track::default();
        for (at, markup) in [(0, "a"), (5, "a"), (7, "b"), (7, "c"), (9, "")] {
            track.show(at, markup.to_owned());
        }
        let spans = track
            .pieces
            .iter()
            .map(|its| (&*its.markup, its.from, its.to));
        assert_eq!(spans.collect::<Vec<_>>(), [("a", 0, 7), ("c", 7, 9)]);
    }
}
