//! Draws a run as a *storyline*: one lane for all processes, with a labeled *mark* (symbol) for each turning point.

use std::iter;
use std::ops::Range;

use crate::base::t;
use crate::simulation::Fact;
use crate::view::description::Described;
use crate::view::element::{Element, class_if};
use crate::view::geometry::{Point, within};
use crate::view::letters::bold_width;
use crate::view::time_scale::TimeScale;

use super::strip::{FONT_SIZE, Strip, is_rival, text};
use super::{Mark, Sign};

/// The baselines of the two rows of labels, in pixels below the lane.
const ROWS: [f64; 2] = [-11.0, 20.0];
/// The least gap between two labels, in pixels.
const GAP: f64 = 10.0;
/// The width of a mark, in pixels.
const WIDTH: f64 = 10.0;
/// The distance between the marks of faults that happen together, in pixels.
const STEP: f64 = 14.0;
/// The width up to which a label may take more than half of its scale, in pixels.
const SHORT: f64 = 80.0;

/// Returns whether a mark is drawn however crowded its place is: a fault, a repair, or a run's one decision.
fn is_essential<P: Described>(mark: Mark, fact: &Fact<P>) -> bool {
    matches!(mark.sign, Sign::Crash | Sign::Restart) || is_decision(fact)
}

fn is_decision<P: Described>(fact: &Fact<P>) -> bool {
    matches!(
        fact,
        Fact::Chosen {
            slot: None,
            before: None,
            ..
        }
    )
}

/// The extents of the labels in each row.
#[derive(Default)]
struct Rows([Vec<Range<f64>>; 2]);

impl Rows {
    /// Reserves room for a label as near to `x` as the scale allows. Returns its center and its row's baseline.
    fn reserve(&mut self, says: &str, x: f64, scale: &TimeScale) -> Option<Point> {
        let half = bold_width(says, FONT_SIZE) / 2.0;
        let (least, most) = (scale.left + half - GAP, scale.right - half - GAP / 2.0);
        // A label that is long for its scale would seem to be about other marks.
        if least > most || half > SHORT.max((scale.right - scale.left) / 2.0) / 2.0 {
            return None;
        }
        let x = within(x, least, most);
        let span = x - half..x + half + GAP;
        let is_apart = |other: &Range<f64>| other.end <= span.start || span.end <= other.start;
        let row = self.0.iter().position(|row| row.iter().all(is_apart))?;
        self.0[row].push(span);
        Some(Point {
            x,
            y: scale.y(0.5) + ROWS[row],
        })
    }
}

impl<'a, P: Described> Strip<'a, P> {
    /// Draws the turning points on the first lane, each with its label above or below it. Where they are crowded,
    /// violations and the decision get their room before faults do, and faults before a log's choices.
    pub fn storyline(&self) -> Element {
        let mut previous = f64::MIN;
        let marks = self.marks.iter();
        let essential = marks.filter(|&&(mark, fact)| is_essential(mark, fact));
        let mut remaining = essential.count();
        let spread = |&(mark, fact): &(Mark, &'a Fact<P>)| {
            let x = self.scale.x(mark.at as f64);
            if !is_essential(mark, fact) {
                return (mark, fact, x);
            }
            // These often come together, so each steps a little aside from the one before it.
            previous = within(previous + STEP, x, x + 2.0 * STEP);
            // Leave room for the next ones, and for the point where two runs diverge, which is at the end of a scale.
            let last = self.scale.right - STEP * remaining.min(3) as f64;
            remaining -= 1;
            (mark, fact, previous.min(last))
        };
        let mut marks = Vec::from_iter(self.marks.iter().map(spread));
        marks.sort_by_cached_key(|(mark, fact, _)| match mark.sign {
            _ if is_rival(fact) => 0_u64,
            _ if is_decision(fact) => 1,
            Sign::Violated => 1,
            Sign::Crash | Sign::Restart => 2,
            Sign::Chosen | Sign::Learned => 3,
        });
        let (scale, mut rows, mut taken) = (self.scale, Rows::default(), Vec::new());
        let draw = |(mark, fact, x): (Mark, &Fact<P>, f64)| {
            // A mark would cover a more important one in its place. Essential ones have stepped aside instead.
            let is_taken = taken.iter().any(|other: &f64| (other - x).abs() < WIDTH);
            if is_taken && !is_essential(mark, fact) {
                return None;
            }
            let (class, full) = self.turning_point(fact)?;
            let y = scale.y(0.5) - mark.sign.depth();
            let mut texts = iter::once(full).chain(self.brief_outcome(fact));
            let label = texts.find_map(|says| {
                let at = rows.reserve(&says, x, &scale)?;
                Some(text(&format!("says outcome {class}"), at.x, at.y, says))
            });
            taken.push(x);
            let (kind, data) = match fact {
                Fact::Healed { .. } => ("learned", "M-5 0H5M0-5V5"),
                _ => mark.sign.drawn(),
            };
            let sign = Element::path(&["mark", kind, class_if(is_rival(fact), "wrong")], data);
            Some(iter::once(sign.placed(Point { x, y }, 1.0)).chain(label))
        };
        Element::default().with_all(marks.into_iter().filter_map(draw).flatten())
    }

    /// Returns the CSS class and the label of a turning point. Unlike a process's own lane, this one does not say who
    /// crashed or restarted, and it has little room.
    fn turning_point(&self, fact: &Fact<P>) -> Option<(&'static str, String)> {
        let name = |&id| self.names.name(id);
        match fact {
            Fact::Crashed { process, .. } => {
                Some(("wrong", t!("{name} crashes", name = name(process))))
            }
            Fact::Restarted { process, .. } => {
                Some(("restart", t!("{name} restarts", name = name(process))))
            }
            Fact::Lost { .. } => Some(("wrong", t!("message dropped").into())),
            Fact::Violated { .. } => Some(("wrong", self.brief_outcome(fact)?)),
            _ => self.outcome(fact),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCALE: TimeScale = TimeScale {
        left: 0.0,
        right: 200.0,
        start: 0.0,
        across: 1.0,
        top: 0.0,
        down: 44.0,
    };

    #[test]
    fn crowded_labels_take_both_rows_and_then_get_no_room() {
        let mut rows = Rows::default();
        let mut row_at = |x| rows.reserve("A crashes", x, &SCALE).map(|at| at.y);
        assert_eq!(
            [50.0, 60.0, 70.0, 150.0].map(&mut row_at),
            [Some(11.0), Some(42.0), None, Some(11.0)]
        );
    }

    #[test]
    fn a_label_stays_within_its_scale() {
        let mut rows = Rows::default();
        let at = rows.reserve("violation", 200.0, &SCALE).unwrap();
        assert!(at.x + bold_width("violation", FONT_SIZE) / 2.0 <= 200.0);
        assert_eq!(rows.reserve("“World” is chosen too", 100.0, &SCALE), None);
    }
}
