//! Describes what has just happened for screen readers, through an ARIA live region.
//!
//! A *note* is a text attached to a moment of a run. Screen readers read a shown note anyway, so it is not repeated
//! here.

use std::rc::Rc;

use crate::Active;
use crate::base::i18n::{add_sentence, full_stop};
use crate::base::tp;
use crate::history::Position;
use crate::protocol::{Milestone, Protocol as _};
use crate::scenario::wording::as_sentences;
use crate::simulation::{Event, Fact, Names, Phrase};

use crate::state::{Mode, Page};
use crate::view::events::{has_row, sentence};

/// The maximum number of sentences in one announcement.
const MAX_SENTENCES: usize = 3;

/// Identifies the shown run, branch and position, to detect what an action has changed.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::state) struct Moment {
    run: usize,
    branch: u32,
    cursor: Position,
    events: usize,
}

impl Page {
    /// Returns whether the user has just taken a single step. Manual delivery has its own sentence for that.
    pub(in crate::state) fn describes_step(&self) -> bool {
        self.feedback.describes_step && !self.time.mode.is_playing() && !self.is_manual()
    }

    /// Returns a sentence about the single step that the user has just taken.
    pub fn step_sentence(&self) -> Option<Phrase> {
        if !self.describes_step() {
            return None;
        }
        let run = &*self.run();
        let rank = |event: &&Event| match event.fact {
            Fact::Chosen { before: None, .. } => 0,
            Fact::Step { .. } if has_row(&event.fact) => 1,
            _ if has_row(&event.fact) => 2,
            Fact::Step { .. } => 3,
            _ => 4,
        };
        let main = run.events().iter().skip(run.last_step()).min_by_key(rank)?;
        let names = Names::new(&run.scenario().setup, run.cluster());
        Some(tp!("{sentence}.", sentence = sentence(&names, run, main)))
    }

    pub(in crate::state) fn moment(&self) -> Moment {
        let session = self.session.borrow();
        let run = session.run();
        Moment {
            run: session.number(),
            branch: run.branch().id().0,
            cursor: run.cursor(),
            events: run.events().len(),
        }
    }

    /// Announces the events since `before`, or the new position after a seek. During playback, announces only important
    /// events. `by_clock` says that the action came from the clock, not from the user. `previous` is what the live region
    /// held before the action.
    pub(in crate::state) fn announce(
        &mut self,
        before: Moment,
        previous: &Rc<str>,
        by_clock: bool,
    ) {
        let now = self.moment();
        // An action's own announcement, such as that of Undo, says more than the position that it leads to.
        if now == before || !Rc::ptr_eq(&self.feedback.live_region, previous) {
            return;
        }
        // Neither switching runs nor rewinding produces events, but both make the previous announcement obsolete.
        if now.run != before.run || (by_clock && self.time.latest_mode.get() == Mode::Rewinding) {
            self.feedback.live_region = "".into();
            return;
        }
        // If the user has pressed Next and playback has reached the next note, announce the events since the previous
        // note. When the lesson advances by itself, the notes are enough.
        let arrived = by_clock && self.time.mode.is_still() && self.notes.shown.is_some();
        let left_at = self.notes.left_at.take_if(|_| arrived);
        let events_at_previous_note = left_at.filter(|_| !self.notes.auto_advances);
        let events = events_at_previous_note.unwrap_or(before.events);
        let before = Moment { events, ..before };
        // If time has only advanced to a note, there is nothing to add: the note is read out.
        if by_clock && (now.branch, now.events) == (before.branch, before.events) {
            return;
        }
        let run = self.run();
        let names = Names::new(&run.scenario().setup, run.cluster());
        // Use the mode before this action, because playback pauses by itself at the end of a run.
        let plays = self.time.latest_mode.get().is_playing();
        let announces_all = !(by_clock && plays) || events_at_previous_note.is_some();
        let has_advanced = now.branch == before.branch && now.events > before.events;
        // After a seek backward nothing new has happened, so announce the last event before the new position.
        let (from, most, mut text) = if has_advanced || now.cursor.steps > before.cursor.steps {
            (before.events.min(now.events), MAX_SENTENCES, String::new())
        } else {
            (0, 1, full_stop(&run.cluster().moment(now.cursor.time)))
        };
        let is_live = run.scenario().setup.workload.is_some();
        let is_announced = |event: &&Event| {
            has_row(&event.fact) && (announces_all || matters(&event.fact, is_live))
        };
        let latest = run.events().range(from..now.events).iter().rev();
        let announced: Vec<&Event> = latest.filter(is_announced).take(most).collect();
        let mut rows = announced.iter().rev().map(|it| sentence(&names, &run, it));
        add_sentence(&mut text, &as_sentences(&mut rows));
        drop(run);
        if !text.trim().is_empty() {
            self.feedback.live_region = text.into();
        }
    }
}

/// Returns whether an event of this kind is announced even during playback. `is_live` says that clients keep sending
/// commands, which makes choosing and learning routine.
fn matters(fact: &Fact, is_live: bool) -> bool {
    match fact {
        Fact::Step { step, .. } => {
            !is_live && Active::summary(step).milestone == Some(Milestone::Learned)
        }
        Fact::Chosen { .. } => !is_live,
        Fact::Violated { .. }
        | Fact::Crashed { .. }
        | Fact::Restarted { .. }
        | Fact::Reconfigured { .. }
        | Fact::Joined { .. } => true,
        _ => false,
    }
}
