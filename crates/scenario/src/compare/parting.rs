//! Where two runs part.

use crate::base::ProcessId;
use crate::history::Run;
use crate::protocol::Protocol;
use crate::simulation::{Event, Fact, Millis, Names};

/// The first thing that is not the same in both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parting {
    /// When it happened, in the one where it came first.
    pub at: Millis,
    /// How many events are the same in both.
    pub event: usize,
    /// What happened then in each, in a sentence; `None` where nothing more does.
    pub says: [Option<String>; 2],
    /// By whose doing, if it is by somebody's.
    pub process: Option<ProcessId>,
}

impl Parting {
    /// Of two runs; `None` if the same is recorded in both.
    pub fn of<P: Protocol + 'static>(one: &Run<P>, other: &Run<P>) -> Option<Self> {
        let tells = [one, other].map(Teller::new);
        let (its, others) = (one.recorded(), other.recorded());
        // Numbers mean the same in both until something differs, if names and values do.
        let alike = tells[0].is_like(&tells[1]);
        let same = |(a, b): (&Event<P>, &Event<P>)| {
            a.at == b.at && (alike && a.fact == b.fact || tells[0].key(a) == tells[1].key(b))
        };
        let parted = its.iter().zip(others.iter()).position(|pair| !same(pair));
        let event = match parted {
            Some(event) => event,
            None if its.len() == others.len() => return None,
            None => its.len().min(others.len()),
        };
        let first = [its.get(event), others.get(event)];
        let at = first.iter().flatten().map(|event| event.at).min()?;
        let process = first.iter().flatten().find_map(|event| event.fact.actor());
        let mut says = [0, 1].map(|side| first[side].map(|event| tells[side].tell(event)));
        // A program's steps may differ only in what they send, which their sentences leave out.
        if says[0] == says[1] {
            for (side, events) in [its, others].iter().enumerate() {
                let sent = events
                    .get(event + 1)
                    .filter(|it| matches!(it.fact, Fact::Sent(_)));
                if let Some((says, sent)) = says[side].as_mut().zip(sent) {
                    *says += &format!(". {}", tells[side].tell(sent));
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

/// Tells the events of a run, those that lie ahead included.
struct Teller<'a, P: Protocol> {
    run: &'a Run<P>,
    names: Names<'a, P>,
}

impl<'a, P: Protocol + 'static> Teller<'a, P> {
    fn new(run: &'a Run<P>) -> Self {
        let names = Names::new(&run.scenario().setup, run.cluster()).knowing(run.values());
        Self { run, names }
    }

    /// What is compared of an event. A program's sentences have line numbers, which any edit may shift.
    fn key(&self, event: &Event<P>) -> String {
        match &event.fact {
            Fact::Step { process, step } => P::step_key(step).map(|(handler, _, effects)| {
                format!("{} {handler} {effects}", self.names.name(*process))
            }),
            _ => None,
        }
        .unwrap_or_else(|| self.tell(event))
    }

    fn tell(&self, event: &Event<P>) -> String {
        self.names.fact(&event.fact).to_string()
    }

    /// Whether processes have the same names in the same order, and values that both know the same texts.
    fn is_like(&self, other: &Self) -> bool {
        let names = |run: &'a Run<P>| run.scenario().setup.processes.iter().map(|spec| &spec.name);
        let mut values = self.run.values().iter().zip(other.run.values());
        names(self.run).eq(names(other.run)) && values.all(|(a, b)| a == b)
    }
}
