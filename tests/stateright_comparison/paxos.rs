//! Lamport's Paxos as a `stateright` model. It shares no code with this project's checker and uses plain sets instead
//! of bit fields, so it is slow but can be read side by side with Lamport's TLA+ module.
//!
//! The messages 1a, 1b, 2a and 2b are `Prepare`, `Promise`, `Accept` and `Accepted`. `maxBal` is an acceptor's promise.

use std::collections::BTreeSet;

use stateright::{Model, Property};

pub type Acceptor = usize;
pub type Ballot = u32;
pub type Value = u32;

/// An acceptor's last vote (`maxVBal` and `maxVal`), as stored or as reported in a promise.
pub type Vote = Option<(Ballot, Value)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    P1a(Ballot),
    P1b(Acceptor, Ballot, Vote),
    P2a(Ballot, Value),
    P2b(Acceptor, Ballot, Value),
}

/// The specification's variables: `maxBal`, `maxVBal` with `maxVal`, and `msgs`, which only grows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub max_bal: Vec<Option<Ballot>>,
    pub vote: Vec<Vote>,
    pub msgs: BTreeSet<Message>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    Phase1a(Ballot),
    Phase1b(Acceptor, Ballot),
    Phase2a(Ballot, Value),
    Phase2b(Acceptor, Ballot, Value),
    /// A crash that loses the promise, the vote, or both.
    Forget {
        acceptor: Acceptor,
        promise: bool,
        vote: bool,
    },
}

/// The specification's constants, and the broken rules.
#[derive(Clone, Debug)]
pub struct Paxos {
    pub acceptors: usize,
    pub values: Value,
    pub ballots: Ballot,
    /// The quorums of phase 1.
    pub quorums1: Vec<Vec<Acceptor>>,
    /// The quorums of phase 2.
    pub quorums2: Vec<Vec<Acceptor>>,
    /// The value that each ballot proposes if no vote is reported. `None` allows any value.
    pub own_values: Option<Vec<Value>>,
    /// The names of the broken rules.
    pub broken: Vec<&'static str>,
    /// Whether to check agreement. Otherwise the property is trivially true, and the search covers all states.
    pub agreement: bool,
}

/// Returns all sets of at least `least` acceptors.
pub fn quorums(acceptors: usize, least: usize) -> Vec<Vec<Acceptor>> {
    let sets = (0..1_u32 << acceptors).map(|set| {
        let members = (0..acceptors).filter(|acceptor| set & 1 << acceptor != 0);
        members.collect::<Vec<Acceptor>>()
    });
    sets.filter(|set| set.len() >= least).collect()
}

impl Paxos {
    pub fn has(&self, rule: &str) -> bool {
        self.broken.contains(&rule)
    }

    /// Returns whether ballot `b` may propose `v` if no vote is reported. With shared ballots, any proposer may be
    /// using `b`.
    fn wanted(&self, b: Ballot, v: Value) -> bool {
        match &self.own_values {
            None => true,
            Some(own_values) if self.has("shared-ballots") => own_values.contains(&v),
            Some(own_values) => own_values[b as usize] == v,
        }
    }

    fn phase1a(&self, state: &State, b: Ballot) -> Option<State> {
        Some(sending(state, Message::P1a(b)))
    }

    /// An acceptor answers a 1a message whose ballot is above its `maxBal`.
    fn phase1b(&self, state: &State, a: Acceptor, b: Ballot) -> Option<State> {
        let received = state.msgs.contains(&Message::P1a(b));
        let enabled = received && state.max_bal[a].is_none_or(|max| b > max);
        enabled.then(|| {
            let hides = self.has("promise-hides-vote");
            let reported = if hides { None } else { state.vote[a] };
            let mut next = sending(state, Message::P1b(a, b, reported));
            next.max_bal[a] = Some(b);
            next
        })
    }

    /// A ballot that has no value yet proposes `v`, if the promises of some quorum allow that value.
    fn phase2a(&self, state: &State, b: Ballot, v: Value) -> Option<State> {
        let in_this_ballot =
            |message: &Message| matches!(message, Message::P2a(ballot, _) if *ballot == b);
        if state.msgs.iter().any(in_this_ballot) && !self.has("shared-ballots") {
            return None;
        }
        let enabled = self.quorums1.iter().any(|quorum| {
            let mut promised = BTreeSet::new();
            let mut reported = Vec::new();
            for message in &state.msgs {
                if let Message::P1b(a, ballot, vote) = *message
                    && ballot == b
                    && quorum.contains(&a)
                {
                    promised.insert(a);
                    reported.extend(vote);
                }
            }
            promised.len() == quorum.len() && self.allows(&reported, b, v)
        });
        enabled.then(|| sending(state, Message::P2a(b, v)))
    }

    /// Returns whether the votes that a quorum has reported allow ballot `b` to propose `v`.
    fn allows(&self, reported: &[(Ballot, Value)], b: Ballot, v: Value) -> bool {
        if reported.is_empty() || self.has("own-value-always") {
            return self.wanted(b, v);
        }
        reported.iter().any(|&(ballot, value)| {
            let decides = if self.has("any-vote") {
                true
            } else if self.has("lowest-vote") {
                reported.iter().all(|other| ballot <= other.0)
            } else {
                reported.iter().all(|other| ballot >= other.0)
            };
            value == v && decides
        })
    }

    /// An acceptor votes as a 2a message says, unless it has promised a higher ballot.
    fn phase2b(&self, state: &State, a: Acceptor, b: Ballot, v: Value) -> Option<State> {
        let received = state.msgs.contains(&Message::P2a(b, v));
        let respects_promise = state.max_bal[a].is_none_or(|max| b >= max);
        let enabled = received && (respects_promise || self.has("accept-ignores-promise"));
        enabled.then(|| {
            let mut next = sending(state, Message::P2b(a, b, v));
            if !self.has("accept-keeps-promise") {
                next.max_bal[a] = Some(b);
            }
            next.vote[a] = Some((b, v));
            next
        })
    }

    /// An acceptor loses its promise, its vote or both, if the matching rule is broken. A lost promise falls back to
    /// the vote's ballot.
    fn forget(&self, state: &State, a: Acceptor, promise: bool, vote: bool) -> Option<State> {
        let rule = match (promise, vote) {
            (true, true) => "amnesia",
            (true, false) => "amnesia-promise",
            (false, _) => "amnesia-vote",
        };
        self.has(rule).then(|| {
            let mut next = state.clone();
            if vote {
                next.vote[a] = None;
            }
            if promise {
                next.max_bal[a] = next.vote[a].map(|(ballot, _)| ballot);
            }
            next
        })
    }

    /// Returns whether a whole quorum has voted for `v` in a single ballot.
    fn is_chosen(&self, state: &State, v: Value) -> bool {
        (0..self.ballots).any(|b| {
            let voted = |a: &Acceptor| state.msgs.contains(&Message::P2b(*a, b, v));
            self.quorums2.iter().any(|quorum| quorum.iter().all(voted))
        })
    }
}

fn sending(state: &State, message: Message) -> State {
    let mut next = state.clone();
    next.msgs.insert(message);
    next
}

impl Model for Paxos {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        vec![State {
            max_bal: vec![None; self.acceptors],
            vote: vec![None; self.acceptors],
            msgs: BTreeSet::new(),
        }]
    }

    /// Lists every action; `next_state` filters out those that are not enabled.
    fn actions(&self, _: &State, actions: &mut Vec<Action>) {
        for b in 0..self.ballots {
            actions.push(Action::Phase1a(b));
            actions.extend((0..self.values).map(|v| Action::Phase2a(b, v)));
            for a in 0..self.acceptors {
                actions.push(Action::Phase1b(a, b));
                actions.extend((0..self.values).map(|v| Action::Phase2b(a, b, v)));
            }
        }
        for acceptor in 0..self.acceptors {
            for (promise, vote) in [(true, true), (true, false), (false, true)] {
                actions.push(Action::Forget {
                    acceptor,
                    promise,
                    vote,
                });
            }
        }
    }

    fn next_state(&self, state: &State, action: Action) -> Option<State> {
        let next = match action {
            Action::Phase1a(b) => self.phase1a(state, b),
            Action::Phase1b(a, b) => self.phase1b(state, a, b),
            Action::Phase2a(b, v) => self.phase2a(state, b, v),
            Action::Phase2b(a, b, v) => self.phase2b(state, a, b, v),
            Action::Forget {
                acceptor,
                promise,
                vote,
            } => self.forget(state, acceptor, promise, vote),
        };
        next.filter(|next| next != state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        // `stateright` stops when no property is left to check, so there must always be one.
        vec![Property::always("property", |paxos: &Paxos, state| {
            let chosen = (0..paxos.values).filter(|&v| paxos.is_chosen(state, v));
            !paxos.agreement || chosen.count() <= 1
        })]
    }
}
