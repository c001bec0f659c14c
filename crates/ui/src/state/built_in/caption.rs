//! The sandbox's caption, and the time that playback leaves for reading it.

use std::cell::Cell;

use crate::history::{LineId, Run};
use crate::scenario::reading;
use crate::simulation::{Millis, Names, Phrase};
use crate::state::{Lessons, Page, ReadingPause};
use crate::view::conflict::conflict;
use crate::view::turning_points::TurningPoint;

/// Above this playback speed, the user wants to get ahead rather than to read.
const MAX_READING_SPEED: f64 = 2.0;

/// The time of the turning point that follows the shown one, which is simulated only once. Its key is the branch, the
/// number of commands and the shown turning point.
#[derive(Default)]
pub(super) struct Lookahead(Cell<Option<(Key, Option<Millis>)>>);

type Key = (LineId, usize, TurningPoint);

impl Lookahead {
    fn next_at(&self, run: &Run, point: TurningPoint) -> Option<Millis> {
        let key = (run.line_id(), run.commands_done(), point);
        let next = match self.0.get() {
            Some((known, next)) if known == key => next,
            _ => point.next_at(run),
        };
        self.0.set(Some((key, next)));
        next
    }
}

/// The sentence below the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Caption {
    /// The sentence.
    pub sentence: Phrase,
    /// Whether it describes the violation of an invariant.
    pub is_violation: bool,
    /// Whether it describes a single step, which is also announced to screen readers.
    pub is_step: bool,
    /// Whether a note about a later moment is shown beside it.
    pub is_before_note: bool,
}

impl Page {
    /// Returns the sentence about the running experiment, the user's single step, or else the latest turning point.
    pub fn caption(&self, run: &Run, names: &Names) -> Option<Caption> {
        let plain = |sentence, is_step| Caption {
            sentence,
            is_violation: false,
            is_before_note: false,
            is_step,
        };
        let point = TurningPoint::latest(run);
        let step = self.step_sentence();
        let is_step = step.is_some();
        if let Some(step) = step {
            if let Some(cause) = self.blame_for_step(run, names) {
                return Some(Caption {
                    is_violation: true,
                    ..plain(cause, true)
                });
            }
            if point.is_none_or(|point| point.event < run.last_step()) {
                return Some(plain(step, true));
            }
        } else if let Some(text) = self.experiment_caption() {
            return Some(plain(Phrase(vec![text.to_owned().into()]), false));
        }
        let note = self.shown_note(run).and_then(|it| run.beats().get(it));
        point.map(|point| Caption {
            sentence: point.sentence(run, names),
            is_violation: point.is_violation,
            is_step,
            is_before_note: self.shows_notes() && note.is_some_and(|note| note.time > point.at),
        })
    }

    /// Says what went wrong in the latest step, if that causes two values to be chosen later in the recorded run.
    fn blame_for_step(&self, run: &Run, names: &Names) -> Option<Phrase> {
        let failure = self.forecast().failure()?;
        let mut later = run.clone();
        later.seek(failure);
        let cause = conflict(&later, &names.knowing(later.cluster().values()))?.cause?;
        let step = run.last_step()..run.events().len();
        step.contains(&cause.event).then_some(cause.sentence)
    }

    /// Returns how long the caption needs, and when the next turning point replaces it.
    pub(super) fn pause_for_caption(&self, run: &Run) -> Option<ReadingPause> {
        if !self.explains_play() || self.plays_with_notes() || self.experiment_caption().is_some() {
            return None;
        }
        if self.time.speed > MAX_READING_SPEED {
            return None;
        }
        let point = TurningPoint::latest(run)?;
        let names = Names::new(&run.scenario().setup, run.cluster());
        // Manual delivery has no animation to slow down.
        let next = if self.is_manual() {
            None
        } else {
            self.tools.lookahead.next_at(run, point)
        };
        let fault = self.has_chaos(run).then(|| run.cluster().next_fault_at());
        Some(ReadingPause {
            duration: reading(&[point.sentence(run, &names).to_string()]).as_millis() as f64,
            is_new: point.event >= run.last_step(),
            from: point.at,
            until: next.into_iter().chain(fault).min(),
        })
    }
}
