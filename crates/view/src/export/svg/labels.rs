//! Texts on lines: each beside its own line, none on another text or mark, and on few other lines.

use super::boxes::{Line, Point, Turned};

/// How far from its line the middle of a text is, and half its height.
const BESIDE: f64 = 8.5;
const HALF: f64 = 6.5;
/// How wide the columns are in which is looked for what is near.
const COLUMN: f64 = 64.0;
/// How many other lines may go behind a text: they are hidden there.
const BEHIND: usize = 2;
/// How many comparisons are made before no more texts are placed: more than any drawing has that
/// can be read.
const COMPARISONS: u64 = 40_000_000;
/// Where along its line a text may be, best first.
const SHARES: [f64; 9] = [0.5, 0.58, 0.42, 0.66, 0.34, 0.74, 0.26, 0.82, 0.18];
/// Where level beside a line, best first: after this share of it, on its right or left, on the side of
/// the lane from which it comes, on neither, or on the other; and whether only of a steep line.
const LEVEL: [(f64, f64, f64, bool); 9] = [
    (0.5, 1.0, 0.0, true),
    (0.5, -1.0, 0.0, true),
    (0.65, 1.0, 0.0, true),
    (0.65, -1.0, 0.0, true),
    (0.35, 1.0, 0.0, true),
    (0.35, -1.0, 0.0, true),
    (1.0, -1.0, -1.0, true),
    (1.0, 1.0, -1.0, false),
    (1.0, 1.0, 1.0, false),
];

/// What is near, in a column of a strip.
#[derive(Clone, Default)]
struct Column {
    /// By their numbers.
    lines: Vec<usize>,
    taken: Vec<Turned>,
}

/// The room of a drawing.
pub struct Room {
    /// The left and the right end of each strip, and its upper and its lower one.
    strips: Vec<(Point, Point)>,
    lines: Vec<Line>,
    /// So many for each strip.
    columns: Vec<Column>,
    each: usize,
    comparisons: u64,
}

impl Room {
    pub fn new(strips: Vec<(Point, Point)>) -> Self {
        let right = strips.iter().map(|&((_, right), _)| right);
        let each = (right.fold(0.0, f64::max) / COLUMN) as usize + 2;
        Self {
            columns: vec![Column::default(); each * strips.len()],
            each,
            strips,
            lines: Vec::new(),
            comparisons: 0,
        }
    }

    /// The columns of a strip from one side to another.
    fn columns(&self, strip: usize, left: f64, right: f64) -> std::ops::Range<usize> {
        // What is left of all is in the first.
        let column = |x: f64| strip * self.each + ((x / COLUMN) as usize).min(self.each - 1);
        column(left)..column(right) + 1
    }

    /// A line of a strip, which no text should hide. Its number.
    pub fn line(&mut self, strip: usize, line: Line) -> usize {
        let number = self.lines.len();
        self.lines.push(line);
        let (left, right) = (line.from.0.min(line.to.0), line.from.0.max(line.to.0));
        for column in self.columns(strip, left, right) {
            self.columns[column].lines.push(number);
        }
        number
    }

    /// A place in a strip that is taken.
    pub fn take(&mut self, strip: usize, taken: Turned) {
        let (x, wide) = (taken.middle.0, taken.extent().0);
        for column in self.columns(strip, x - wide, x + wide) {
            self.columns[column].taken.push(taken);
        }
    }

    /// Takes the best place for a text so wide beside this line of a strip, if there is one.
    #[inline(never)]
    pub fn place(&mut self, strip: usize, own: usize, width: f64) -> Option<Turned> {
        let line = *self.lines.get(own)?;
        let mut best: Option<(usize, Turned)> = None;
        for place in places(&line, width / 2.0) {
            match self.behind(strip, own, &place) {
                // No later place can be better: they come best first.
                Some(0) => {
                    best = Some((0, place));
                    break;
                }
                Some(behind) if best.is_none_or(|(least, _)| behind < least) => {
                    best = Some((behind, place));
                }
                _ => {}
            }
        }
        let (_, place) = best?;
        self.take(strip, place);
        Some(place)
    }

    /// How many other lines would go behind a text; `None` if they are too many or there is no room.
    #[inline(never)]
    fn behind(&mut self, strip: usize, own: usize, place: &Turned) -> Option<usize> {
        let (wide, high) = place.extent();
        let &((left, right), (top, bottom)) = self.strips.get(strip)?;
        let (x, y) = place.middle;
        let inside = x - wide >= left && x + wide <= right && y - high >= top && y + high <= bottom;
        if !inside || self.comparisons > COMPARISONS {
            return None;
        }
        // A line may be in several columns.
        let mut behind = Vec::new();
        for column in self.columns(strip, x - wide, x + wide) {
            let near = &self.columns[column];
            self.comparisons += (near.taken.len() + near.lines.len()) as u64;
            if near.taken.iter().any(|taken| taken.meets(place)) {
                return None;
            }
            for &number in &near.lines {
                if !place.is_crossed(&self.lines[number]) || behind.contains(&number) {
                    continue;
                }
                behind.push(number);
                // On its own line it would hide just what it speaks of.
                if number == own || behind.len() > BEHIND {
                    return None;
                }
            }
        }
        Some(behind.len())
    }
}

/// Where a text of this half width may stand beside a line, best first: along it, unless the line is
/// steep or short, or else level.
#[inline(never)]
fn places(line: &Line, half: f64) -> Vec<Turned> {
    let mut places = Vec::with_capacity(2 * SHARES.len() + LEVEL.len());
    let (along, length) = (line.direction(), line.length());
    // Nobody reads a text that stands on end.
    let is_steep = along.1.abs() > 0.95;
    for (index, share) in SHARES.iter().flat_map(|share| [share; 2]).enumerate() {
        let side = if index % 2 == 0 { -BESIDE } else { BESIDE };
        if !is_steep && length * share.min(1.0 - share) >= half {
            let (x, y) = line.at(*share);
            let middle = (x - side * along.1, y + side * along.0);
            places.push(Turned {
                middle,
                along,
                half: (half, HALF),
            });
        }
    }
    let down = if along.1 < 0.0 { -1.0 } else { 1.0 };
    for (share, right, below, only_steep) in LEVEL {
        if is_steep || !only_steep {
            let (x, y) = line.at(share);
            let middle = (x + right * (half + 6.0), y + down * below * (HALF + 3.0));
            places.push(Turned::level(middle, (half, HALF)));
        }
    }
    places
}

/// About how wide a text is in letters of 11 pixels, rather more than less: which font there is,
/// nobody knows.
pub fn width(text: &str) -> f64 {
    let one = |c: char| match c {
        'i' | 'j' | 'l' | '.' | ',' | ':' | ';' | '\'' | '|' | '!' | ' ' => 3.6,
        '(' | ')' | '[' | ']' | 'f' | 't' | 'r' | '-' | '/' => 4.8,
        'm' | 'w' | 'M' | 'W' | '%' | '@' => 10.6,
        'A'..='Z' | '&' => 8.0,
        _ if u32::from(c) < 0x1100 => 7.0,
        _ => 12.0,
    };
    text.chars().map(one).sum()
}
