//! What happened, said to those who do not see it.

use crate::Active;
use crate::history::Position;
use crate::protocol::{Milestone, Protocol as _};
use crate::simulation::{Event, Fact, Names};

use super::{Mode, Page};
use crate::view::events::{has_row, sentence};

/// No more sentences than this are said at once.
const SAID: usize = 3;

/// Which moment of which run is shown.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Moment {
    run: usize,
    branch: u32,
    cursor: Position,
    events: usize,
}

impl Page {
    pub(super) fn moment(&self) -> Moment {
        let session = self.session.borrow();
        let run = session.run();
        Moment {
            run: session.number(),
            branch: run.branch().id().0,
            cursor: run.cursor(),
            events: run.events().len(),
        }
    }

    /// Says what happened since, or where one is now. While it plays, only what matters most.
    pub(super) fn announce(&mut self, before: Moment, by_itself: bool) {
        let now = self.moment();
        if now == before || now.run != before.run {
            return;
        }
        // On the way back nothing happens: the note that it leads to is read.
        if by_itself && self.time.latest_mode.get() == Mode::Rewinding {
            return;
        }
        // Who went to a note hears what happened on the way; who lets the story be told hears the notes.
        let arrived = by_itself && self.time.mode.is_still() && self.notes.shown.is_some();
        let left = self
            .notes
            .left_at
            .take_if(|_| arrived)
            .filter(|_| !self.notes.performs);
        let before = match left {
            Some(events) => Moment { events, ..before },
            None => before,
        };
        // That time has passed to the moment of a note is nothing to say: the note is read.
        if by_itself && (now.branch, now.events) == (before.branch, before.events) {
            return;
        }
        let text = {
            let session = self.session.borrow();
            let run = session.run();
            let names = Names::new(&run.scenario().setup, run.cluster());
            // The mode that led here: at the end of a run time stands still by itself.
            let plays = matches!(self.time.latest_mode.get(), Mode::Playing | Mode::Reading);
            let chatty = !(by_itself && plays) || left.is_some();
            let on = now.branch == before.branch && now.events > before.events;
            let on = on || now.cursor.steps > before.cursor.steps;
            // Further back nothing new has happened: what is said then is the last thing before
            // that moment.
            let from = match on {
                true => before.events.min(now.events),
                false => 0,
            };
            let events = run.events();
            let is_live = run.scenario().setup.workload.is_some();
            let says =
                |event: &Event| has_row(&event.fact) && (chatty || matters(&event.fact, is_live));
            let latest = events
                .range(from..events.len())
                .iter()
                .rev()
                .filter(|event| says(event));
            let told: Vec<&Event> = latest.take(if on { SAID } else { 1 }).collect();
            let sentences = told.iter().rev().map(|event| {
                format!(
                    "{}. ",
                    sentence(&names, run, event)
                        .to_string()
                        .trim_end_matches('.')
                )
            });
            let sentences: String = sentences.collect();
            match on {
                true => sentences,
                false => format!("{}. {sentences}", run.cluster().moment(now.cursor.time)),
            }
        };
        if !text.trim().is_empty() {
            self.feedback.live_region = text.into();
        }
    }
}

/// Whether this is said even while it plays. In a live cluster, choosing a slot is routine.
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
