//! Forecasts a whole run, including its future, for the scrubber and for reserving layout space.
//!
//! The *scrubber* is the slider that seeks in time. A run's `beats` are its notes with their moments, and its `Story`
//! holds them.

use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

use paxos_scenario::possible::{self, CannotTell, Possible};
use paxos_view::view::diagram::strip::is_rival;

use crate::Active;
use crate::base::t;
use crate::history::{BranchId, Position, Run, RunId};
use crate::protocol::Invariant;
use crate::scenario::Story;
use crate::simulation::{Command, Fact, LossReason, Millis, Names};
use crate::state::edition::has_tools;
use crate::view::description::{Described as _, Moment, legend_of};
use crate::view::frame::Frame;
use crate::view::profile::Symbol;
use crate::view::table::Tone;

/// The forecast simulates at most this many steps ahead.
const MAX_STEPS_AHEAD: usize = 5_000;
/// A run with more events than this is not scanned for marks. Only its notes, faults and repairs get one.
const MAX_SCANNED_EVENTS: usize = 20_000;
/// The maximum number of marks of one kind. A reader could not tell more apart, so only the last ones are shown.
const MAX_MARKS: usize = 40;
/// The most characters of a value on a band.
const MAX_BAND_CHARS: usize = 12;

/// What a mark on the scrubber stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// A note of a lesson or narration.
    Note,
    /// A restart, or the end of a partition.
    Repair,
    /// A value is chosen for the first time.
    Choice,
    /// A crash, a partition, a slow clock or a dropped message.
    Fault,
    /// A second value is chosen, or a read is stale.
    Conflict,
}

impl Mark {
    /// All kinds, the most important first.
    const BY_IMPORTANCE: [Self; 5] = [
        Self::Conflict,
        Self::Fault,
        Self::Choice,
        Self::Repair,
        Self::Note,
    ];

    /// Merges the marks of one kind that would overlap on the shortest slider, on which a mark is `gap` wide. A mark
    /// steps aside for a more important one, and is left out if there is no room beside that. Notes' dots are small
    /// enough to overlap each other, and never move.
    pub fn spaced(marks: &[(Self, Millis)], gap: u64) -> Vec<ShownMark> {
        let mut shown: Vec<ShownMark> = Vec::new();
        // The first choice is the turning point of a run, so only a conflict outranks it.
        let first_choice = marks.iter().position(|(mark, _)| *mark == Self::Choice);
        let mut order = Vec::from_iter(marks.iter().copied().enumerate());
        order.sort_by_cached_key(|&(index, (mark, _))| {
            if first_choice == Some(index) {
                return 1;
            }
            2 * Self::BY_IMPORTANCE
                .iter()
                .take_while(|it| **it != mark)
                .count() as u64
        });
        for (index, (mark, at)) in order {
            let near = |place: u64| {
                let is_near = |other: &ShownMark| {
                    other.mark != Self::Note && other.place.abs_diff(place) < gap
                };
                shown.iter().position(is_near)
            };
            let mut place = at.0;
            if let Some(other) = near(place).map(|index| shown[index])
                && other.mark != mark
                && mark != Self::Note
            {
                place = if (at, index) < (other.at, other.index) {
                    other.place.saturating_sub(gap)
                } else {
                    other.place + gap
                };
            }
            match near(place).map(|index| &mut shown[index]) {
                Some(other) => other.count += usize::from(other.mark == mark),
                None => shown.push(ShownMark {
                    mark,
                    at,
                    index,
                    place,
                    count: 1,
                }),
            }
        }
        shown
    }
}

/// A mark on the slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShownMark {
    /// Its kind.
    pub mark: Mark,
    /// The time of its event.
    pub at: Millis,
    /// The index of its event among the marks, which orders those of one millisecond.
    index: usize,
    /// Its position on the shortest slider, in milliseconds.
    pub place: u64,
    /// The number of events of its kind that it stands for.
    pub count: usize,
}

/// A period in which the same values can be chosen. It lasts until the next one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Band {
    /// The time at which it starts.
    pub from: Millis,
    /// What it says, if the cluster can choose a single value.
    pub label: Option<BandLabel>,
}

/// The words on a [`Band`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BandLabel {
    /// The values in a few words.
    pub values: String,
    /// The same in full, for a slider that has the room.
    pub sentence: String,
    /// The CSS class that says how far they have narrowed.
    pub class: &'static str,
    /// Whether they are known. Otherwise the words say that they are not.
    pub is_known: bool,
}

/// Where a run ends if the user does nothing more, and its key moments.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Forecast {
    /// The time of the end. For a run that never ends, this is how far the scrubber shows it.
    pub end: Millis,
    /// The key moments, which the scrubber marks.
    pub marks: Vec<(Mark, Millis)>,
    /// The periods in which the same values can be chosen.
    pub bands: Vec<Band>,
    /// The symbols that the run uses, with their meanings.
    pub legend: Vec<(Symbol, &'static str)>,
    /// Whether the run terminates, so that no event is pending at the end.
    pub terminates: bool,
    /// The number of events until the end.
    pub events: usize,
    /// The longest automatic description of an event, for which the caption reserves room.
    pub longest_caption: Option<String>,
    /// The status line at the end, if that reports a violation.
    pub violation: Option<String>,
}

/// The cache key of a `Forecast`: the run, the branch, and the last command with its index. In manual delivery
/// (`is_in_hand`), where the future is up to the user, the key also has the number of recorded steps.
type Key = (
    RunId,
    BranchId,
    Option<(usize, Position, Command)>,
    Option<u64>,
);

/// Caches a `Forecast` until its `Key` or the run's notes change.
#[derive(Default)]
pub(in crate::state) struct ForecastCache(Cell<Option<Cached>>);

type Cached = (Key, Arc<Story>, Rc<Forecast>);

impl ForecastCache {
    /// Empties the cache, and returns what it held.
    pub(in crate::state) fn take(&self) -> Option<Cached> {
        self.0.take()
    }

    /// Returns the run's forecast, from the cache if that is still valid. A run in manual delivery is simulated
    /// ahead only if `includes_manual`.
    pub(in crate::state) fn of(&self, run: &Run, includes_manual: bool) -> Rc<Forecast> {
        let last = run.commands().enumerate().last();
        let last = last.map(|(index, (at, command))| (index, at, command.clone()));
        let steps = run.cluster().is_in_hand().then(|| run.end().steps);
        let key = (run.id(), run.branch().id(), last, steps);
        let cached = self.take();
        let cached =
            cached.filter(|(known, run_notes, _)| *known == key && run_notes == run.story());
        let forecast = cached.map_or_else(
            || Rc::new(Forecast::of(run, includes_manual)),
            |(.., forecast)| forecast,
        );
        self.0
            .set(Some((key, run.story().clone(), forecast.clone())));
        forecast
    }
}

impl Forecast {
    /// Returns when a second value is chosen or a read is stale, if that happens.
    pub fn failure(&self) -> Option<Millis> {
        let &(_, at) = self
            .marks
            .iter()
            .find(|(mark, _)| *mark == Mark::Conflict)?;
        Some(at)
    }

    /// Computes the forecast by simulating a copy of the shown branch to its end.
    fn of(run: &Run, includes_manual: bool) -> Self {
        let mut ahead = run.clone();
        let scenario = run.scenario();
        // With clients that keep sending commands and no script, the run has no end to simulate to.
        let is_endless = scenario.setup.workload.is_some() && scenario.script.is_empty();
        if !is_endless && (includes_manual || !run.cluster().is_in_hand()) {
            ahead.seek_to(run.end());
            for _ in 0..MAX_STEPS_AHEAD {
                if ahead.next_due().is_none_or(|due| due > scenario.until) {
                    break;
                }
                ahead.step();
            }
        }
        let timed_notes = run.beats().iter().enumerate();
        let timed_notes = timed_notes.filter(|(index, _)| run.leads_to_stop(*index));
        let mut marks: Vec<_> = timed_notes
            .map(|(_, timed_note)| (Mark::Note, timed_note.time))
            .collect();
        if is_endless || ahead.recorded().len() > MAX_SCANNED_EVENTS {
            for (at, command) in run.commands() {
                if is_fault(command) {
                    marks.push((Mark::Fault, at.time));
                } else if matches!(command, Command::Heal { .. } | Command::Restart { .. }) {
                    marks.push((Mark::Repair, at.time));
                }
            }
        } else {
            let events = ahead.recorded();
            marks.extend(
                events
                    .iter()
                    .filter_map(|its| Some((mark(&its.fact)?, its.at))),
            );
        }
        // Keep only the last `MAX_MARKS` marks of each kind.
        for kind in Mark::BY_IMPORTANCE {
            let mut excess = marks.iter().filter(|(its, _)| *its == kind).count();
            marks.retain(|(its, _)| {
                excess -= usize::from(*its == kind);
                *its != kind || excess < MAX_MARKS
            });
        }
        let last_mark = marks.iter().map(|(_, at)| *at).max().unwrap_or_default();
        // While clients keep sending commands, choosing one is routine, and goes on beyond the forecast.
        if scenario.setup.workload.is_some() {
            marks.retain(|(mark, _)| *mark != Mark::Choice);
        }
        Self {
            end: ahead.horizon(last_mark),
            marks,
            bands: bands(&ahead),
            legend: if is_endless {
                Active::legend(&scenario.setup)
            } else {
                legend_of(&ahead)
            },
            terminates: ahead.cluster().next_due().is_none(),
            events: ahead.recorded().len(),
            longest_caption: run
                .beats()
                .first()
                .and_then(|_| ahead.longest_caption(&Names::new(&scenario.setup, ahead.cluster()))),
            violation: violation(&ahead),
        }
    }
}

fn bands(run: &Run) -> Vec<Band> {
    if !has_tools() {
        return Vec::new();
    }
    let Some(run) = run.built_in() else {
        return Vec::new();
    };
    let names = paxos_sim::simulation::Names::new(&run.scenario().setup, run.cluster());
    let names = run.foreseeing(names).shortened(MAX_BAND_CHARS);
    let label = |answer: Possible| {
        let mut values = answer.label(&names);
        let (sentence, class) = match answer {
            Possible::Chosen(vote) => {
                let value = names.value_text(vote.value);
                (std::mem::replace(&mut values, value), "decided")
            }
            Possible::Only(_) => (t!("possible outcome: {values}"), "narrowed"),
            Possible::Any(_) => (t!("possible outcome: {values}"), ""),
        };
        BandLabel {
            values,
            sentence,
            class,
            is_known: true,
        }
    };
    let unknown = |sentence: &str| BandLabel {
        values: t!("not tracked").into(),
        sentence: sentence.into(),
        class: "",
        is_known: false,
    };
    let band = |band: possible::Band| Band {
        from: band.from,
        label: match band.answer {
            Ok(answer) => Some(label(answer)),
            Err(CannotTell::OtherProtocol | CannotTell::Incomplete) => None,
            Err(CannotTell::ChangedRules) => Some(unknown(t!(
                "possible outcomes are not tracked with changed rules"
            ))),
            Err(_) => Some(unknown(t!("possible outcomes are not tracked here"))),
        },
    };
    possible::bands(run).into_iter().map(band).collect()
}

/// Returns the status line of a run, if it reports a violation.
pub fn violation(run: &Run) -> Option<String> {
    let (text, tone) = Active::status(&Moment::new(
        &run.scenario().setup,
        run.cluster(),
        Frame::UNMEASURED,
    ))?;
    (tone == Tone::Violation).then_some(text)
}

/// Returns whether a command is a crash, a partition, a slow clock or a dropped message.
pub(in crate::state) fn is_fault(command: &Command) -> bool {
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
        _ if is_rival(fact) => Some(Mark::Conflict),
        Fact::Violated {
            invariant: Invariant::FreshReads,
        } => Some(Mark::Conflict),
        Fact::Chosen { before: None, .. } => Some(Mark::Choice),
        Fact::Crashed { .. }
        | Fact::Cut { .. }
        | Fact::Partitioned { .. }
        | Fact::ClockChanged { .. }
        | Fact::Lost {
            why: LossReason::ByHand,
            ..
        } => Some(Mark::Fault),
        Fact::Restarted { .. } | Fact::Healed { .. } => Some(Mark::Repair),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_merge_with_their_kind_and_step_aside_for_others() {
        use Mark::{Choice, Conflict, Fault, Note, Repair};
        let marks = [
            (Fault, 0),
            (Choice, 4),
            (Fault, 9),
            (Fault, 10),
            (Note, 25),
            (Choice, 30),
            (Note, 40),
            (Note, 41),
            (Repair, 70),
            (Fault, 70),
            (Choice, 100),
            (Conflict, 100),
        ];
        let spaced = [
            (Conflict, 100, 100, 1),
            (Choice, 4, 4, 1),
            (Fault, 9, 14, 2),
            (Fault, 70, 70, 1),
            (Choice, 30, 30, 1),
            (Choice, 100, 90, 1),
            (Repair, 70, 60, 1),
            (Note, 40, 40, 1),
            (Note, 41, 41, 1),
        ];
        let shown = Mark::spaced(&marks.map(|(mark, at)| (mark, Millis(at))), 10);
        let shown = shown
            .iter()
            .map(|it| (it.mark, it.at.0, it.place, it.count));
        assert_eq!(Vec::from_iter(shown), spaced);
    }
}
