//! Reads the events of a run incrementally. It serves summaries, such as a table, that must match the run up to its
//! *cursor*: the position that the user sees.

use crate::history::{Events, LineId, Run};
use crate::protocol::{Any, Protocol};
use crate::simulation::Event;

/// The branch that was read, the number of its events that were read, and the last of them.
#[derive(Clone, Debug)]
pub struct EventReader<P: Protocol = Any>(Option<(LineId, usize, Option<Event<P>>)>);

impl<P: Protocol> Default for EventReader<P> {
    fn default() -> Self {
        Self(None)
    }
}

impl<P: Protocol + 'static> EventReader<P> {
    /// Returns whether the summary must start over, and the events before the run's cursor that it has not seen. It
    /// must start over, from the first event, unless the branch is the same and still has the last event that was read.
    pub fn read<'a>(&mut self, run: &'a Run<P>) -> (bool, Events<'a, P>) {
        let (branch, events) = (run.line_id(), run.events());
        let known = self
            .0
            .replace((branch, events.len(), events.last().cloned()));
        let known = known.filter(|(known, count, last)| {
            *known == branch
                && count.checked_sub(1).and_then(|last| events.get(last)) == last.as_ref()
        });
        let start = known.as_ref().map_or(0, |(_, count, _)| *count);
        (known.is_none(), events.range(start..usize::MAX))
    }
}
