//! Presentation mode, which the API calls a lecture: the magnification of the page for a projector, and the *strip*, a
//! bar that shows the progress of the whole run.

use crate::base::Ballot;

use crate::view::description::Described;
use crate::view::diagram::{Diagram, Sign, phases};
use crate::view::geometry::within;

/// The window size in pixels for which presentation mode is laid out. A larger window shows the same, magnified.
/// `style.css` has the same numbers.
pub const LAYOUT: (f64, f64) = (1_040.0, 585.0);
/// The most phases of ballots that the strip shows. If the run has more, it shows none.
const MAX_PHASES: usize = 12;

/// Returns the magnification for a window of this size, which is at least 1.
pub fn magnification((width, height): (f64, f64)) -> f64 {
    (width / LAYOUT.0).min(height / LAYOUT.1).max(1.0)
}

/// One phase of a ballot in the progress strip. Positions are fractions of the strip, from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Phase {
    /// The ballot.
    pub ballot: Ballot,
    /// Whether it is phase 2, in which acceptors vote.
    pub votes: bool,
    /// The position of its start.
    pub start: f64,
    /// The position of its end, or of the current time if it is still in progress.
    pub end: f64,
}

/// Returns the content of the progress strip up to `now`: the phases, and the position at which a value was first
/// chosen. The strip ends at `end`. `now` and `end` are times in milliseconds.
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
            // Do not reveal the arrival times of messages that are still in flight.
            end: part((band.end as f64).min(now)),
        });
    let mut phases: Vec<Phase> = phases.collect();
    if phases.len() > MAX_PHASES {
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
    fn magnification_grows_with_the_window_and_is_at_least_one() {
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
