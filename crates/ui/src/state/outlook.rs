//! The whole of a run as the scrubber shows it, including what is still to come.

use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

use crate::history::{BranchId, Position, Run, RunId};
use crate::scenario::Story;
use crate::simulation::{Command, Fact, LossReason, Millis};

/// The forecast plays at most this many steps ahead.
const STEPS_AHEAD: usize = 5_000;
/// A longer run is not scanned for marks: only the user's own faults get one.
const SCANNED_EVENTS: usize = 20_000;
/// More marks of one kind could not be told apart.
const MARKS: usize = 40;

/// What a mark on the scrubber stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A step of a lesson.
    Note,
    /// A crash, a partition, a slow clock or a dropped message.
    Fault,
    /// A value is chosen.
    Choice,
}

/// Where a run ends if the user does nothing more, and its key moments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outlook {
    /// The end; for a run that never ends, as far as it was played.
    pub end: Millis,
    /// The key moments.
    pub marks: Vec<(Mark, Millis)>,
}

/// The run, the branch and the last command, with its index, that an outlook holds for.
type Key = (RunId, BranchId, Option<(usize, Position, Command)>);

/// Only a command or a note changes an outlook, so it is cached until the next one.
#[derive(Default)]
pub(super) struct OutlookCache(Cell<Option<Cached>>);

type Cached = (Key, Arc<Story>, Rc<Outlook>);

impl OutlookCache {
    pub(super) fn of(&self, run: &Run) -> Rc<Outlook> {
        let last = run.commands().enumerate().last();
        let last = last.map(|(index, (at, command))| (index, at, command.clone()));
        let key = (run.id(), run.branch().id(), last);
        let cached = self.0.take();
        let cached = cached.filter(|(known, story, _)| *known == key && story == run.story());
        let outlook = cached.map_or_else(|| Rc::new(Outlook::of(run)), |(.., outlook)| outlook);
        self.0
            .set(Some((key, run.story().clone(), outlook.clone())));
        outlook
    }
}

impl Outlook {
    /// Plays a copy of the shown branch to its end.
    fn of(run: &Run) -> Self {
        let mut ahead = run.clone();
        let scenario = run.scenario();
        let is_endless = scenario.setup.workload.is_some() && scenario.script.is_empty();
        if !is_endless && !run.cluster().is_in_hand() {
            ahead.seek_to(run.end());
            for _ in 0..STEPS_AHEAD {
                if ahead.next_due().is_none_or(|due| due > scenario.until) {
                    break;
                }
                ahead.step();
            }
        }
        let beats = run.beats().iter().enumerate();
        let beats = beats.filter(|(index, _)| run.leads_to_beat(*index));
        let mut marks: Vec<_> = beats.map(|(_, beat)| (Mark::Note, beat.time)).collect();
        if is_endless || ahead.recorded().len() > SCANNED_EVENTS {
            let faults = run.commands().filter(|(_, command)| is_fault(command));
            marks.extend(faults.map(|(at, _)| (Mark::Fault, at.time)));
        } else {
            let events = ahead.recorded();
            marks.extend(
                events
                    .iter()
                    .filter_map(|its| Some((mark(&its.fact)?, its.at))),
            );
        }
        for kind in [Mark::Note, Mark::Fault, Mark::Choice] {
            let mut excess = marks.iter().filter(|(its, _)| *its == kind).count();
            marks.retain(|(its, _)| {
                excess -= usize::from(*its == kind);
                *its != kind || excess < MARKS
            });
        }
        let times = marks.iter().map(|(_, at)| *at);
        let end = times.fold(ahead.end().time, Millis::max);
        Self { end, marks }
    }
}

fn is_fault(command: &Command) -> bool {
    matches!(
        command,
        Command::Crash { .. }
            | Command::Cut { .. }
            | Command::Partition { .. }
            | Command::Clock { .. }
            | Command::Drop { .. }
    )
}

fn mark(fact: &Fact) -> Option<Mark> {
    match fact {
        Fact::Chosen { .. } => Some(Mark::Choice),
        Fact::Crashed { .. }
        | Fact::Cut { .. }
        | Fact::Partitioned { .. }
        | Fact::ClockChanged { .. }
        | Fact::Lost {
            why: LossReason::ByHand,
            ..
        } => Some(Mark::Fault),
        _ => None,
    }
}
