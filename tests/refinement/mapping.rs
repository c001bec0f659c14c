//! The refinement mapping: expresses the state of a running cluster in the variables of Lamport's TLA+ specification of
//! Paxos, and checks that each change is a step of that specification.
//!
//! `export::lamport` derives the variables from the events. After each step of the cluster, the derived acceptor states
//! must equal the real ones, so no acceptor's state can change without an event.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::export::lamport::pair;
use paxos_playground::protocol::single::{AcceptorStep, LearnerStep, ProposerStep};
use paxos_playground::protocol::{AnyStep, single};
use paxos_playground::simulation::{Cluster, Event, Fact};

use super::spec::{Message, Paxos, State, Step, Vote};

/// The specification's state that corresponds to a running cluster.
pub struct Shadow {
    pub paxos: Paxos,
    pub state: State,
    /// The number of steps taken, by action.
    pub taken: BTreeMap<Step, u32>,
}

impl Shadow {
    pub fn new(cluster: &Cluster, forgets: bool) -> Self {
        Self {
            paxos: Paxos {
                quorum1: cluster.quorums().phase1().into(),
                quorum2: cluster.quorums().phase2().into(),
                values: BTreeSet::new(),
                forgets,
            },
            state: State::at_start(cluster),
            taken: BTreeMap::new(),
        }
    }

    /// Checks the `events` since the last call. `cluster` is the state after them.
    pub fn apply(&mut self, cluster: &Cluster, events: &[Event]) -> Result<(), String> {
        for (index, event) in events.iter().enumerate() {
            self.fact(cluster, &events[index..])
                .map_err(|why| format!("{why}: {event:?}"))?;
        }
        let (was, now) = (&self.state.acceptors, State::acceptors_of(cluster));
        if *was != now {
            return Err(format!("changed without a fact: {was:?} is {now:?}"));
        }
        Ok(())
    }

    /// Checks the first of `events`. The mapping may look ahead at the later events.
    fn fact(&mut self, cluster: &Cluster, events: &[Event]) -> Result<(), String> {
        let fact = &events[0].fact;
        if let Fact::Delivered(envelope) | Fact::Duplicated { envelope, .. } = fact {
            // The network must not invent messages.
            let message = envelope.message.single();
            let message = message.and_then(|message| Message::of(envelope.from, *message));
            let sent = message.is_none_or(|message| self.state.msgs.contains(&message));
            require(sent, "was never sent")?;
        }
        let mut after = self.state.clone();
        let changed = after.apply(events, cluster.mutations());
        if changed || is_a_step(fact) {
            self.step(after)?;
        }
        match fact {
            Fact::Step {
                step:
                    AnyStep::Single(single::Step::Proposer(ProposerStep::Started { own_value, .. })),
                ..
            } => {
                self.paxos.values.insert(*own_value);
                Ok(())
            }
            // A value that is reported or believed to be chosen must be chosen in the specification.
            Fact::Step {
                step:
                    AnyStep::Single(single::Step::Proposer(ProposerStep::VoteQuorum {
                        ballot,
                        value,
                        ..
                    })),
                ..
            } => self.is_chosen((*ballot, *value)),
            Fact::Chosen { vote, .. }
            | Fact::Step {
                step:
                    AnyStep::Single(single::Step::Learner(
                        LearnerStep::Learned { vote, .. }
                        | LearnerStep::Confirmed { vote }
                        | LearnerStep::Contradicted { vote, .. },
                    )),
                ..
            } => self.is_chosen(pair(*vote)),
            _ => Ok(()),
        }
    }

    /// Moves to the state `after`, or fails if the specification has no such step.
    fn step(&mut self, after: State) -> Result<(), String> {
        let step = self.paxos.is_step(&self.state, &after);
        let step = step.ok_or("is not a step of the specification")?;
        *self.taken.entry(step).or_default() += 1;
        self.state = after;
        Ok(())
    }

    fn is_chosen(&self, vote: Vote) -> Result<(), String> {
        require(self.paxos.is_chosen(&self.state, vote), "is not chosen")
    }
}

/// Returns whether this event must be checked as a step of the specification even if it changes no variable.
fn is_a_step(fact: &Fact) -> bool {
    let acceptor = |step: &AcceptorStep| {
        matches!(
            step,
            AcceptorStep::Promised { .. } | AcceptorStep::Voted { .. }
        )
    };
    match fact {
        Fact::Step {
            step: AnyStep::Single(single::Step::Acceptor(step)),
            ..
        } => acceptor(step),
        Fact::Crashed { .. } => true,
        _ => false,
    }
}

fn require(holds: bool, otherwise: &str) -> Result<(), String> {
    holds.then_some(()).ok_or_else(|| otherwise.to_owned())
}
