//! Finds the first line that violates Paxos in a *trace*, the file of events from a user's own implementation. After
//! validation, the trace is replayed as a run whose first *note* (caption) explains the violation. This module looks
//! for the event just before that note.

use crate::base::ProcessId;
use crate::history::Run;
use crate::scenario::About;
use crate::scenario::TRACE;
use crate::simulation::{Event, Fact};

use crate::view::diagram::{Mark, Sign};

/// The event at which a trace violates Paxos.
pub struct WrongLine<'r> {
    /// The event, as a mark for the space-time diagram.
    pub mark: Mark,
    /// The title of the note that explains the violation.
    pub title: &'r str,
}

/// Returns the violating event of a replayed trace, once it has been recorded. Returns `None` for any other run.
pub fn wrong_line(run: &Run) -> Option<WrongLine<'_>> {
    let scenario = run.scenario();
    if scenario.id != TRACE || run.narration().is_some() {
        return None;
    }
    let stop = run.beats().first()?;
    let process = stop.about.iter().find_map(|about| match about {
        About::Process(id) => Some(*id),
        About::Message(_) => None,
    });
    let all = run.recorded();
    // The note comes right after the violating step, so search backward from it.
    let mut before = (0..run.events_before(stop)?).rev();
    let event = before.find(|index| step_taker(&all[*index], process).is_some())?;
    Some(WrongLine {
        mark: Mark {
            at: all[event].at.0,
            process: step_taker(&all[event], process),
            sign: Sign::Violated,
            event,
        },
        title: &run.stops().captions[stop.note][0],
    })
}

/// Returns the process that took a step in this event. If `process` is given, only its steps count.
fn step_taker(event: &Event, process: Option<ProcessId>) -> Option<ProcessId> {
    match event.fact {
        Fact::Step { process: its, .. } if process.is_none_or(|id| id == its) => Some(its),
        _ => None,
    }
}
