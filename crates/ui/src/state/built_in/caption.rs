//! The sandbox's caption, and the time that playback leaves for reading it.

use std::cell::Cell;

use crate::history::{LineId, Run};
use crate::scenario::{About, reading};
use crate::simulation::{Millis, Names, Phrase};
use crate::state::features::Blame;
use crate::state::{Lessons, Page, ReadingPause};
use crate::view::conflict::{Cause, conflict};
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
    /// The most characters of a value in a caption, which has a fixed height.
    pub const MAX_CAPTION_VALUE_CHARS: usize = 24;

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
            if let Some(blame) = &self.feedback.blame {
                return Some(Caption {
                    is_violation: true,
                    ..plain(blame.sentence.clone(), true)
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
    pub(super) fn blame_for_step(&self) -> Option<Blame> {
        if !self.explains_play() || !self.describes_step() {
            return None;
        }
        let (failure, run) = (self.forecast().failure()?, &*self.run());
        let mut later = run.clone();
        later.seek(failure);
        let setup = &run.scenario().setup;
        let names = Names::new(setup, later.cluster()).shortened(Self::MAX_CAPTION_VALUE_CHARS);
        let Cause { event, sentence } = conflict(&later, &names)?.cause?;
        if !(run.last_step()..run.events().len()).contains(&event) {
            return None;
        }
        let is_named = |id| sentence.0.contains(&names.process(id));
        let mut about = Vec::from_iter(setup.ids().filter(|&id| is_named(id)).map(About::Process));
        for envelope in run.cluster().under_way() {
            if envelope.sent == run.cluster().now() && is_named(envelope.from) {
                about.push(About::Message(envelope.id));
            }
        }
        Some(Blame { sentence, about })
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
