//! How large everything is in a hall, and the whole run as one strip.

use crate::base::Ballot;

use crate::view::description::Described;
use crate::view::diagram::{Diagram, Sign, phases};
use crate::view::geometry::within;

/// The window for which the stage is laid out: a larger one shows the same, magnified. In `style.css` it is
/// the same.
pub const LAYOUT: (f64, f64) = (1_040.0, 585.0);
/// More phases than this are no help.
const MOST: usize = 12;

/// How much larger than usual everything is in a window of this size.
pub fn magnification((width, height): (f64, f64)) -> f64 {
    (width / LAYOUT.0).min(height / LAYOUT.1).max(1.0)
}

/// A phase of a ballot, as a stretch of a strip that is as long as 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    /// The ballot.
    pub ballot: Ballot,
    /// Whether acceptors vote in it.
    pub votes: bool,
    /// Where it begins.
    pub start: f64,
    /// Where it ends, or where the present is.
    pub end: f64,
}

/// What has happened, in a strip that is as long as 1: the phases, and where a value was chosen first. `now` and
/// `end` are times in milliseconds.
pub fn strip<P: Described>(diagram: &Diagram<P>, now: f64, end: f64) -> (Vec<Phase>, Option<f64>) {
    let part = |time: f64| within(time / end.max(1.0), 0.0, 1.0);
    let begun = diagram.strokes().iter();
    let begun = begun.filter(|stroke| stroke.start as f64 <= now);
    let phases = phases::<P>(&mut { begun }, usize::MAX)
        .unwrap_or_default()
        .into_iter()
        .map(|band| Phase {
            ballot: band.ballot,
            votes: band.votes,
            start: part(band.start as f64),
            // When a message is going to arrive is of the future.
            end: part((band.end as f64).min(now)),
        });
    let mut phases: Vec<Phase> = phases.collect();
    if phases.len() > MOST {
        phases.clear();
    }
    let mut marks = diagram.marks().iter();
    let chosen = marks.find(|mark| mark.sign == Sign::Chosen && mark.at as f64 <= now);
    (phases, chosen.map(|mark| part(mark.at as f64)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::Run;
    use crate::scenario::built_in;

    #[test]
    fn a_projector_shows_the_same_as_a_desk_but_larger() {
        assert_eq!(magnification((LAYOUT.0 * 2.0, LAYOUT.1 * 3.0)), 2.0);
        assert!(magnification((1_920.0, 1_080.0)) > 1.83);
        assert!(magnification((1_280.0, 800.0)) > 1.2);
        assert_eq!(magnification((390.0, 844.0)), 1.0);
    }

    #[test]
    fn the_strip_ends_at_the_present() {
        let mut run = Run::new(built_in("late-proposer").unwrap().into()).unwrap();
        let mut seen = Vec::new();
        while run.step() {
            let mut diagram = Diagram::default();
            run.events().iter().for_each(|event| diagram.push(event));
            let now = run.cursor().time.0 as f64;
            let (phases, chosen) = strip(&diagram, now, 630.0);
            assert!(
                phases
                    .iter()
                    .all(|phase| phase.start <= phase.end && phase.end <= now / 630.0)
            );
            assert_eq!(chosen.is_some(), run.cluster().chosen().is_some());
            seen.push(phases.len());
        }
        assert_eq!(seen.last(), Some(&4));
    }
}
