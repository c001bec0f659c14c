//! The line of a log that is no step of Paxos, in the run that plays the log.

use crate::base::ProcessId;
use crate::history::Run;
use crate::scenario::About;
use crate::scenario::TRACE;
use crate::simulation::{Event, Fact};

use crate::view::diagram::{Mark, Sign};

/// Where the line is in its run.
pub struct WrongLine<'r> {
    /// What happened there, as a mark of the diagram.
    pub mark: Mark,
    /// What is said of it.
    pub title: &'r str,
}

/// The line of a log that is none, once it has been played; nothing in any other run.
pub fn wrong_line(run: &Run) -> Option<WrongLine<'_>> {
    let scenario = run.scenario();
    if scenario.id != TRACE || run.narration().is_some() {
        return None;
    }
    let beat = run.beats().first()?;
    let process = beat.about.iter().find_map(|about| match about {
        About::Process(id) => Some(*id),
        About::Message(_) => None,
    });
    let all = run.recorded();
    // The note stands where that has just happened.
    let mut before = (0..run.events_before(beat)?).rev();
    let event = before.find(|index| of(&all[*index], process).is_some())?;
    Some(WrongLine {
        mark: Mark {
            at: all[event].at.0,
            process: of(&all[event], process),
            sign: Sign::Violated,
            event,
        },
        title: &run.stops().captions[beat.note][0],
    })
}

/// Whose step an event is, if it is one of this process, or of any.
fn of(event: &Event, process: Option<ProcessId>) -> Option<ProcessId> {
    match event.fact {
        Fact::Step { process: its, .. } if process.is_none_or(|id| id == its) => Some(its),
        _ => None,
    }
}
