//! Maps a run of single-decree Paxos to the variables of Lamport's TLA+ module `Paxos`: `maxBal`, `maxVBal`, `maxVal`
//! and `msgs`.
//!
//! Sending a message adds it to `msgs`, and an acceptor's step changes that acceptor's variables. Events are applied
//! one at a time, because one step of the simulator can be several steps of the specification. That happens when a
//! command waits for a message, and runs in the same step in which the message is sent.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::{self, Ballot, Durable, ProcessId, Value};
use crate::protocol::single::AcceptorStep;
use crate::protocol::{AnyStep, Mutations, single};
use crate::simulation::{Cluster, Event, Fact};

/// A ballot and the value that was voted for in it.
pub type Vote = (Ballot, Value);

/// A message of the specification. It has no receiver: any process may receive it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Message {
    /// Phase 1a: a `Prepare` for this ballot.
    P1a(Ballot),
    /// Phase 1b: a `Promise`, with its sender, its ballot and the vote that it reports.
    P1b(ProcessId, Ballot, Option<Vote>),
    /// Phase 2a: an `Accept` for this ballot and value.
    P2a(Ballot, Value),
    /// Phase 2b: an `Accepted`, with its sender, its ballot and its value.
    P2b(ProcessId, Ballot, Value),
}

impl Message {
    /// Converts a message of the simulator. Returns `None` for a `Nack`, which the specification does not have.
    pub fn of(from: ProcessId, message: single::Message) -> Option<Self> {
        match message {
            single::Message::Prepare { ballot } => Some(Message::P1a(ballot)),
            single::Message::Promise { ballot, vote } => {
                Some(Message::P1b(from, ballot, vote.map(pair)))
            }
            single::Message::Accept { ballot, value } => Some(Message::P2a(ballot, value)),
            single::Message::Accepted { ballot, value } => Some(Message::P2b(from, ballot, value)),
            single::Message::Nack { .. } => None,
        }
    }
}

/// The variables of one acceptor: `maxBal`, `maxVBal` and `maxVal`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Acceptor {
    /// `maxBal`: the ballot that it has promised.
    pub max_bal: Option<Ballot>,
    /// `maxVBal` and `maxVal`: its last vote.
    pub vote: Option<Vote>,
}

/// A state of the specification.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct State {
    /// The variables of each acceptor.
    pub acceptors: BTreeMap<ProcessId, Acceptor>,
    /// Every message that was ever sent. None is ever removed.
    pub msgs: BTreeSet<Message>,
}

/// Converts a vote of the simulator to the specification's pair.
pub fn pair(vote: base::Vote) -> Vote {
    (vote.ballot, vote.value)
}

impl State {
    /// Returns the initial state, in which nothing has been sent.
    pub fn at_start(cluster: &Cluster) -> Self {
        let acceptors = cluster.quorums().acceptors().iter();
        Self {
            acceptors: acceptors.map(|id| (id, Acceptor::default())).collect(),
            msgs: BTreeSet::new(),
        }
    }

    /// Reads the actual state of each acceptor from a cluster.
    pub fn acceptors_of(cluster: &Cluster) -> BTreeMap<ProcessId, Acceptor> {
        let acceptors = cluster.processes().filter_map(|(id, process)| {
            let acceptor = process.node.acceptor()?;
            Some((id, Acceptor::of(acceptor)))
        });
        acceptors.collect()
    }

    /// Applies the first of these events, and returns whether the state changed.
    ///
    /// In the specification, an acceptor that promises or votes sends its message in the same step, so this looks ahead
    /// for that message in the other events.
    pub fn apply(&mut self, events: &[Event], mutations: Mutations) -> bool {
        let Some((Event { fact, .. }, rest)) = events.split_first() else {
            return false;
        };
        match fact {
            Fact::Sent(sent) => {
                let message = sent.message.single();
                let message = message.and_then(|message| Message::of(sent.from, *message));
                message.is_some_and(|message| self.msgs.insert(message))
            }
            Fact::Step {
                process,
                step: AnyStep::Single(single::Step::Acceptor(step)),
            } => {
                // Run the acceptor's handler again on the specification's variables instead of copying the cluster's
                // state, so that comparing the two states is a real check.
                let changed = self.change(*process, |acceptor| match *step {
                    AcceptorStep::Promised { ballot, .. }
                    | AcceptorStep::PromisedAgain { ballot, .. } => {
                        acceptor.on_prepare(ballot, mutations);
                    }
                    AcceptorStep::Voted { vote, .. } => {
                        acceptor.on_accept(vote.ballot, vote.value, mutations);
                    }
                    _ => {}
                });
                let sends = matches!(
                    step,
                    AcceptorStep::Promised { .. }
                        | AcceptorStep::PromisedAgain { .. }
                        | AcceptorStep::Voted { .. }
                );
                // In the specification, an acceptor changes its state and sends in one step. The cluster records the
                // sending as a later event, so add that message now.
                let sent = sends.then(|| sent_next(rest, *process)).flatten();
                sent.is_some_and(|message| self.msgs.insert(message)) || changed
            }
            // The specification has no crashes. A crash that loses no state changes none of its variables.
            Fact::Crashed { process, lost, .. } => {
                self.change(*process, |acceptor| acceptor.forget(*lost))
            }
            _ => false,
        }
    }

    /// Converts an acceptor's variables to the protocol's own `Acceptor` type, applies `how` to that, and stores the
    /// result. Returns whether the variables changed.
    fn change(&mut self, who: ProcessId, how: impl FnOnce(&mut single::Acceptor)) -> bool {
        let Some(known) = self.acceptors.get_mut(&who) else {
            return false;
        };
        let vote = known
            .vote
            .map(|(ballot, value)| base::Vote { ballot, value });
        let mut acceptor = single::Acceptor::stored(known.max_bal, vote);
        how(&mut acceptor);
        let before = std::mem::replace(known, Acceptor::of(acceptor.durable()));
        before != *known
    }
}

impl Acceptor {
    fn of(acceptor: Durable) -> Self {
        Self {
            max_bal: acceptor.promised(),
            vote: acceptor.vote().map(pair),
        }
    }
}

/// Returns the `Promise` or `Accepted` that an acceptor sent before its next step.
fn sent_next(events: &[Event], who: ProcessId) -> Option<Message> {
    let facts = events.iter().map(|event| &event.fact);
    // Stop at the acceptor's next step, because a message after it belongs to that step.
    let mut facts =
        facts.take_while(|fact| !matches!(fact, Fact::Step { process, step: AnyStep::Single(single::Step::Acceptor(_)) } if *process == who));
    facts.find_map(|fact| match fact {
        Fact::Sent(sent) if sent.from == who => match *sent.message.single()? {
            message @ (single::Message::Promise { .. } | single::Message::Accepted { .. }) => {
                Message::of(who, message)
            }
            _ => None,
        },
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::built_in;
    use crate::simulation::Millis;

    /// Runs the built-in scenario `hello`, and returns its events from the first promise of this acceptor on.
    fn promised(name: &str) -> (Cluster, ProcessId, Vec<Event>) {
        let hello = built_in("hello").unwrap();
        let id = hello.setup.id_of(name).unwrap();
        let mut events = Vec::new();
        let cluster = hello
            .play(|_, more| events.extend_from_slice(more))
            .unwrap();
        let promises = |event: &Event| matches!(event.fact, Fact::Step { process, step: AnyStep::Single(single::Step::Acceptor(AcceptorStep::Promised { .. })) } if process == id);
        let first = events.iter().position(promises).unwrap();
        (cluster, id, events.split_off(first))
    }

    #[test]
    fn promise_step_adds_only_its_own_message() {
        let (cluster, id, events) = promised("A");
        let mut state = State::at_start(&cluster);
        assert!(state.apply(&events, Mutations::NONE));
        let Fact::Step {
            step: AnyStep::Single(single::Step::Acceptor(AcceptorStep::Promised { ballot, .. })),
            ..
        } = events[0].fact
        else {
            panic!("the first event is the promise");
        };
        let own = Message::P1b(id, ballot, None);
        assert_eq!(state.msgs, BTreeSet::from([own]));
        assert_eq!(state.acceptors[&id].max_bal, Some(ballot));
        assert!(
            !state.apply(&events[1..], Mutations::NONE),
            "the message is already in msgs"
        );

        // Insert another acceptor's promise before this acceptor's.
        let vote = base::Vote {
            ballot,
            value: Value(0),
        };
        let mut other = events[1].clone();
        let Fact::Sent(envelope) = &mut other.fact else {
            panic!("a promise is sent at once: {other:?}");
        };
        envelope.from = ProcessId(3);
        let vote = Some(vote);
        envelope.message = single::Message::Promise { ballot, vote }.into();
        let mut mixed = events.clone();
        mixed.insert(1, other);
        let mut state = State::at_start(&cluster);
        assert!(state.apply(&mixed, Mutations::NONE));
        assert_eq!(state.msgs, BTreeSet::from([own]));
    }

    #[test]
    fn promise_without_a_sent_message_still_changes_the_state() {
        let (cluster, id, events) = promised("B");
        let mut state = State::at_start(&cluster);
        assert!(state.apply(&events[..1], Mutations::NONE));
        assert_eq!(state.msgs, BTreeSet::new());
        assert!(state.acceptors[&id].max_bal.is_some());
        assert!(
            !state.apply(&events[..1], Mutations::NONE),
            "repeating the step changes nothing"
        );
        let at = Millis(0);
        let fact = Fact::Healed { link: None };
        assert!(!state.apply(&[Event { at, fact }], Mutations::NONE));
        assert!(!state.apply(&[], Mutations::NONE));
    }
}
