//! Treats consecutive *ticks*, which are timers that do nothing outside their process, as one step of a manual run.

use crate::base::ProcessId;
use crate::base::i18n::full_stop;
use crate::history::Run;
use crate::simulation::{Event, Fact};
use crate::view::description::Described;

/// Returns the process and the step of an event, if that is a tick.
pub fn tick_of<P: Described>(event: &Event<P>) -> Option<(ProcessId, &P::Step)> {
    match &event.fact {
        Fact::Step { process, step } if P::is_tick(step) => Some((*process, step)),
        _ => None,
    }
}

/// Returns the ticks that have just happened, latest first.
fn latest<P: Described>(run: &Run<P>) -> impl Iterator<Item = (ProcessId, &P::Step)> {
    run.events()
        .iter()
        .rev()
        .map_while(tick_of)
        .take_while(|_| run.cluster().is_in_hand())
}

/// Describes the ticks that have just happened, if there are several.
pub fn describe_latest<P: Described>(run: &Run<P>) -> Option<String> {
    let mut ticks = Vec::from_iter(latest(run));
    ticks.reverse();
    (ticks.len() > 1).then(|| full_stop(&P::describe_ticks(run.cluster(), &ticks)))
}

/// After a tick, moves to the last of the ticks that follow it.
pub fn finish<P: Described>(run: &mut Run<P>) {
    while latest(run).next().is_some() && run.step() {
        if latest(run).next().is_none() {
            run.step_back();
            return;
        }
    }
}

/// After several ticks, moves back to the first of them.
pub fn rewind<P: Described>(run: &mut Run<P>) {
    let count = latest(run).count();
    if count > 1 {
        run.seek_event(run.events().len() - count);
    }
}
