//! Finds the first event at which two runs diverge.

use crate::base::ProcessId;
use crate::base::i18n::{full_stop, sentences};
use crate::history::Run;
use crate::protocol::Protocol;
use crate::simulation::{Event, Fact, Millis, Names};

/// The point where two runs diverge, or "part": the first event that is not the same in both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parting {
    /// The time of the differing event, in the run where it comes first.
    pub at: Millis,
    /// The index of the differing event, which is the number of events that both runs share.
    pub event: usize,
    /// A sentence about that event in each run, or `None` for a run that has no more events.
    pub says: [Option<String>; 2],
    /// The process that caused the differing event, if any.
    pub process: Option<ProcessId>,
}

impl Parting {
    /// Finds where two runs diverge. Returns `None` if they have recorded the same events.
    pub fn of<P: Protocol + 'static>(one: &Run<P>, other: &Run<P>) -> Option<Self> {
        let describers = [one, other].map(Describer::new);
        let (events_of_one, events_of_other) = (one.recorded(), other.recorded());
        // If both runs give their processes and values the same ids, events with equal content (`fact`) need not be
        // formatted as text to be compared.
        let alike = describers[0].has_same_numbering(&describers[1]);
        let same = |(a, b): (&Event<P>, &Event<P>)| {
            a.at == b.at
                && (alike && a.fact == b.fact || describers[0].key(a) == describers[1].key(b))
        };
        let first_difference = events_of_one
            .iter()
            .zip(events_of_other.iter())
            .position(|pair| !same(pair));
        let event = match first_difference {
            Some(event) => event,
            None if events_of_one.len() == events_of_other.len() => return None,
            None => events_of_one.len().min(events_of_other.len()),
        };
        let first = [events_of_one.get(event), events_of_other.get(event)];
        let at = first.iter().flatten().map(|event| event.at).min()?;
        let process = first.iter().flatten().find_map(|event| event.fact.actor());
        let mut says = [0, 1].map(|side| first[side].map(|event| describers[side].describe(event)));
        // In a protocol that the user wrote in JavaScript, two steps may differ only in what they send, which their
        // sentences leave out. To show the difference, append the first message that each step sends.
        if says[0] == says[1] {
            for (side, events) in [events_of_one, events_of_other].iter().enumerate() {
                let sent = events
                    .get(event + 1)
                    .filter(|it| matches!(it.fact, Fact::Sent(_)));
                if let Some((says, sent)) = says[side].as_mut().zip(sent) {
                    *says = sentences([full_stop(says), describers[side].describe(sent)]);
                }
            }
        }
        Some(Self {
            at,
            event,
            says,
            process,
        })
    }
}

/// Turns the events of a run into sentences, including recorded events that lie after the position shown.
struct Describer<'a, P: Protocol> {
    run: &'a Run<P>,
    names: Names<'a, P>,
}

impl<'a, P: Protocol + 'static> Describer<'a, P> {
    fn new(run: &'a Run<P>) -> Self {
        let names = run.foreseeing(Names::new(&run.scenario().setup, run.cluster()));
        Self { run, names }
    }

    /// Returns the text by which an event is compared: usually the sentence that describes it. A step of a user's
    /// program is compared by its handler and effects instead, because its sentence has line numbers that any edit may
    /// shift.
    fn key(&self, event: &Event<P>) -> String {
        match &event.fact {
            Fact::Step { process, step } => P::step_key(step).map(|(handler, _, effects)| {
                format!("{} {handler} {effects}", self.names.name(*process))
            }),
            _ => None,
        }
        .unwrap_or_else(|| self.describe(event))
    }

    fn describe(&self, event: &Event<P>) -> String {
        self.names.fact(&event.fact).to_string()
    }

    /// Returns whether both runs give the same ids to the same process names and value texts.
    fn has_same_numbering(&self, other: &Self) -> bool {
        let names = |run: &'a Run<P>| run.scenario().setup.processes.iter().map(|spec| &spec.name);
        let mut values = self.run.values().iter().zip(other.run.values());
        names(self.run).eq(names(other.run)) && values.all(|(a, b)| a == b)
    }
}
