//! The model of Multi-Paxos, which agrees on a replicated log of commands.
//!
//! # The protocol
//!
//! Each position of the log, a *slot*, is one instance of Paxos (Lamport, *Paxos Made Simple*, section 3). Each ballot
//! (proposal number) has its own leader, which runs phase 1 once for all slots:
//!
//! 1. The leader sends `Prepare`. An acceptor promises to reject lower ballots in every slot, and reports its last vote
//!    (accepted proposal) in each slot.
//! 2. With a quorum of promises, the leader sends one `Accept` per slot. In a slot with reported votes, it must propose
//!    the value of the highest one. It fills the gaps below those slots with a *no-op*, and proposes new commands above
//!    them. In the loosest [`Style`], `free`, it may instead propose any command in any slot without a reported vote.
//! 3. An acceptor votes unless it has promised a higher ballot, and raises its promise to the vote's ballot. A value is
//!    *chosen* in a slot once a quorum has voted for it there in one ballot.
//! 4. Replicas execute the chosen values in slot order. A leader answers the client after executing its command.
//!
//! Each slot is safe for the same reason as single-decree Paxos: a later leader's quorum of promises intersects any
//! quorum that chose a value. By induction over the ballots, the highest vote that it hears of is for that value, so it
//! proposes the value again.
//!
//! # The model
//!
//! The model mirrors `tests/tla/MultiPaxos.tla`. Step 4 mirrors `tests/tla/MultiPaxosExec.tla`, and is included only if
//! the property needs it. Every sent message can be received at any time, any number of times, or never. A leader's
//! possible steps follow from the promises that were sent to it. In the default style, it also remembers its *view*:
//! the one quorum whose promises it uses for all slots.
//!
//! A state is packed into one integer, its *key*, which stores the sent messages (see `layout`). The state of a correct
//! acceptor follows from them. Under mutations (broken rules or safe variants) for which it does not, `block` stores
//! that state as well. Symmetry reduction merges states that differ only in names, by sorting the acceptors and
//! renumbering the commands.
//!
//! In a key, value 0 means none, the commands are numbered from 1, and the no-op follows the last command. In a bit set
//! of values, value `v` is bit `v - 1`.
//!
//! # Not modeled
//!
//! There are no timers, rejections or catch-up messages: a replica may execute a value as soon as it is chosen. Leases
//! and reconfiguration have their own models. The steps are written separately for speed, so `tests` compares those of
//! acceptors and leaders with the simulator's handlers. Under a few broken rules, the model's leaders may send more
//! than the simulator's.

mod acceptor;
mod block;
mod execution;
mod layout;
mod leader;
mod model;
mod reach;
mod state;
mod symmetry;
#[cfg(test)]
mod tests;
mod vacuous;

use crate::base::Amnesia;
use crate::protocol::multi::{Mutation, Property, Style};
use crate::protocol::{Invariant, InvariantSet};

use super::key::{Key, each_bit};
use super::model::{ModelError, Symmetry};
use super::space::Space;
use super::wanted::{Fair, Wanted};
use layout::Layout;
use state::{State, bit};

pub use model::{LOG_LIMIT, LogModel};

/// A step of a [`LogModel`]. Everything is numbered from 0, and a `command` of `None` is the no-op.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LogAction {
    /// A leader sends `Prepare(b)`.
    Phase1a {
        /// The ballot.
        ballot: u32,
    },
    /// An acceptor receives `Prepare(b)` and promises, for all slots.
    Phase1b {
        /// The acceptor that promises.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
    },
    /// A leader sends `Accept(b, slot, command)`.
    Phase2a {
        /// The ballot.
        ballot: u32,
        /// The slot.
        slot: u32,
        /// The proposed command.
        command: Option<u32>,
    },
    /// An acceptor receives `Accept(b, slot, command)` and votes.
    Phase2b {
        /// The acceptor that votes.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
        /// The slot.
        slot: u32,
        /// The command that it votes for.
        command: Option<u32>,
    },
    /// A replica executes the value that is chosen in a slot.
    Execute {
        /// The replica. Replica `n` also leads ballot `n`.
        replica: u32,
        /// The slot.
        slot: u32,
        /// The chosen command.
        command: Option<u32>,
    },
    /// The leader of a ballot tells the client that its command was executed.
    Answer {
        /// The ballot.
        ballot: u32,
        /// The slot in which the leader proposed the command.
        slot: u32,
        /// The command.
        command: u32,
    },
    /// The leader of a ballot answers a read that misses an acknowledged command.
    Read {
        /// The ballot.
        ballot: u32,
    },
    /// An acceptor crashes, loses durable state and restarts.
    Forget {
        /// The acceptor that crashes.
        acceptor: u32,
        /// The state that it loses.
        lost: Amnesia,
    },
}

/// The invariants that [`Property::All`] stands for.
const INVARIANTS: [(Property, Invariant); 5] = [
    (Property::Agreement, Invariant::Agreement),
    (Property::PrefixConsistency, Invariant::PrefixConsistency),
    (Property::ExactlyOnce, Invariant::ExactlyOnce),
    (Property::AckedIsChosen, Invariant::AckedIsChosen),
    (Property::RealTimeOrder, Invariant::RealTimeOrder),
];

/// The state space of a [`LogModel`], with keys of type `K`.
pub(super) struct Log<K> {
    model: LogModel,
    layout: Layout,
    /// The sets of acceptors that can elect a leader.
    quorums: Vec<u8>,
    /// A lookup table with one bit per set of acceptors: whether the set is a phase-1 quorum.
    elects: u64,
    /// A lookup table like `elects`, for phase-2 quorums.
    chooses: u64,
    /// Each kind of storage loss that a crash can cause.
    crash_losses: Vec<Amnesia>,
    /// The parts of [`Property::All`] that are checked.
    invariants: Vec<(Property, Invariant)>,
    /// The processes that must keep taking steps. This is set only if the search is for a terminal state, in which none
    /// of them has a step.
    fair: Option<Fair>,
    /// The slot in which each leader has a command of its own. There is one only if the search is for a leader that
    /// adopts another's command.
    contested_slot: Option<u32>,
    /// The groups of acceptors that are interchangeable.
    groups: Vec<Vec<u32>>,
    /// Bit set of all values that a slot can hold: the commands, followed by the no-op unless the style is `free`.
    values: u8,
    /// Bit set of the commands, without the no-op.
    commands: u8,
    symmetry: Symmetry,
    has_views: bool,
    /// Whether the state includes replicas and replies.
    executes: bool,
    /// Whether the second command is issued only after the first was answered.
    is_sequential: bool,
    key: std::marker::PhantomData<K>,
}

impl<K: Key> Log<K> {
    pub(super) fn new(model: &LogModel) -> Result<Self, ModelError> {
        let layout = Layout::new(model);
        if layout.bits > K::BITS || layout.block.as_ref().is_some_and(|block| !block.fits()) {
            return Err(ModelError::TooWide { bits: layout.bits });
        }
        let table = |sets: &super::Sets, size| {
            let quorums = (0..1 << model.acceptors).filter(|&set| sets.has(size, set));
            quorums.fold(0, |all, set| all | 1 << set)
        };
        let is_checked = |(property, _): &(Property, Invariant)| {
            model.property == Property::All && model.checks(*property)
        };
        let fair = match (model.property, model.wanted.first()) {
            (Property::Decides, _) => Some(model.fair),
            (_, Some((_, Wanted::Rest(fair)))) => Some(*fair),
            _ => None,
        };
        let one_slot = model.one_slot();
        let commands = (1 << model.commands) - 1;
        let has_noop = model.style != Style::Free;
        Ok(Self {
            quorums: model
                .electorates()
                .into_iter()
                .map(|set| set as u8)
                .collect(),
            elects: table(&model.promise_sets, model.phase1),
            chooses: table(&model.vote_sets, model.phase2),
            crash_losses: one_slot.crash_losses(),
            invariants: INVARIANTS.into_iter().filter(is_checked).collect(),
            fair,
            contested_slot: model.contested_slot(),
            groups: super::full::acceptor_groups(&one_slot),
            values: commands | u8::from(has_noop) << model.commands,
            commands,
            symmetry: model.sound_symmetry(),
            has_views: model.has_views(),
            executes: model.executes(),
            is_sequential: model.is_sequential(),
            layout,
            model: model.clone(),
            key: std::marker::PhantomData,
        })
    }

    fn has(&self, mutation: Mutation) -> bool {
        self.model.mutations.has(mutation)
    }

    /// Converts a value, as numbered in a key, to the `command` of an action, which is `None` for the no-op.
    fn command(&self, value: u8) -> Option<u32> {
        let command = u32::from(value) - 1;
        (command < self.model.commands).then_some(command)
    }

    /// Calls `each` with every step and its successor. This is compiled once per key type rather than once per kind of
    /// search, to keep the WebAssembly download small.
    #[inline(never)]
    fn all_steps(&self, key: K, each: &mut dyn FnMut(LogAction, K)) {
        let state = State::read(key, &self.layout);
        self.leaders(key, &state, each);
        match &self.layout.block {
            None => self.derived_acceptors(key, &state, each),
            Some(block) => self.stored_acceptors(block, key, &state, each),
        }
        if self.executes {
            self.execute(key, &state, each);
        }
    }

    /// Generates the leaders' steps: sending `Prepare` and `Accept`.
    fn leaders(&self, key: K, state: &State, each: &mut dyn FnMut(LogAction, K)) {
        let issued = self.issued(key);
        for ballot in 0..self.model.ballots {
            if state.prepared >> ballot & 1 == 0 {
                let next = key.with(self.layout.prepared + ballot, 1);
                each(LogAction::Phase1a { ballot }, next);
            }
            self.may_send(key, state, ballot as usize, |quorum, slot, values| {
                let slot = slot as u32;
                let viewed = match self.layout.view(ballot) {
                    Some(at) => key.with(at, quorum.into()),
                    None => key,
                };
                for value in each_bit((values & issued).into()) {
                    let value = value as u8 + 1;
                    let command = self.command(value);
                    let next = viewed.with(self.layout.sent(ballot, slot), value.into());
                    let action = LogAction::Phase2a {
                        ballot,
                        slot,
                        command,
                    };
                    each(action, next);
                }
            });
        }
    }

    /// Returns the value that a ballot has chosen in a slot, as a bit set with at most one member.
    fn chosen_by(&self, state: &State, ballot: usize, slot: usize) -> u8 {
        let is_chosen = self.chooses >> state.voted[ballot][slot] & 1 == 1;
        if is_chosen {
            bit(state.sent[ballot][slot])
        } else {
            0
        }
    }

    /// Returns the bit set of the values that are chosen in a slot.
    fn chosen_in(&self, state: &State, slot: usize) -> u8 {
        let ballots = 0..self.model.ballots as usize;
        ballots.fold(0, |all, ballot| all | self.chosen_by(state, ballot, slot))
    }

    /// Returns the bit set of chosen values for each slot.
    fn chosen<'a>(&'a self, state: &'a State) -> impl Iterator<Item = u8> + Clone + 'a {
        (0..self.model.slots as usize).map(|slot| self.chosen_in(state, slot))
    }

    /// Returns whether a state violates a safety property.
    fn violates(&self, property: Property, key: K, state: &State) -> bool {
        match property {
            Property::Agreement => self.chosen(state).any(|chosen| chosen.count_ones() > 1),
            Property::CommandsOnce => {
                let mut seen = 0;
                self.chosen(state).any(|chosen| {
                    let again = seen & chosen & self.commands != 0;
                    seen |= chosen;
                    again
                })
            }
            _ => self.execution_violates(property, key, state),
        }
    }

    /// Returns whether the first slot is chosen, and no chosen slot has a gap below it.
    fn is_chosen_without_gaps(&self, state: &State) -> bool {
        let mut chosen = self.chosen(state);
        let begins = chosen.next().is_some_and(|first| first != 0);
        // Nothing may be chosen after the first slot without a chosen value.
        let mut later = chosen.skip_while(|chosen| *chosen != 0);
        begins && later.all(|chosen| chosen == 0)
    }
}

impl<K: Key> Space for Log<K> {
    type Key = K;
    type Action = LogAction;

    /// Returns whether all paths to a state are known to be equally long. They are if the key stores only messages,
    /// because each step then adds one.
    fn is_graded(&self) -> bool {
        self.layout.block.is_none()
    }

    fn steps(&self, key: K, mut each: impl FnMut(LogAction, K, InvariantSet)) {
        let each: &mut dyn FnMut(LogAction, K) =
            &mut |action, next| each(action, next, InvariantSet::EMPTY);
        // Without `black_box`, the compiler would specialize all the step functions for each kind of search.
        self.all_steps(key, std::hint::black_box(each));
    }

    /// Returns the violated invariants if the property is `all`, which has to say which of them failed. For a single
    /// property this returns none: `is_wanted` makes a violating state the target of the search instead.
    fn broken(&self, key: K) -> InvariantSet {
        if self.invariants.is_empty() {
            return InvariantSet::EMPTY;
        }
        let state = State::read(key, &self.layout);
        let violated = self
            .invariants
            .iter()
            .filter(|(property, _)| self.violates(*property, key, &state));
        InvariantSet::of(violated.map(|(_, invariant)| *invariant))
    }

    fn has_chosen_value(&self, key: K) -> bool {
        let state = State::read(key, &self.layout);
        match self.model.wanted.first() {
            Some(&(slot, _)) => self.chosen_in(&state, slot as usize) != 0,
            None => self.is_chosen_without_gaps(&state),
        }
    }

    fn wants_terminal_state(&self) -> bool {
        self.fair.is_some()
    }

    fn is_optional(&self, action: &LogAction) -> bool {
        let Some(fair) = &self.fair else { return false };
        let is_required = match *action {
            LogAction::Phase1a { ballot } => fair.starts >> ballot & 1,
            LogAction::Phase2a { ballot, .. } => fair.proposes >> ballot & 1,
            LogAction::Phase1b { acceptor, .. } | LogAction::Phase2b { acceptor, .. } => {
                fair.acceptors >> acceptor & 1
            }
            LogAction::Execute { .. } | LogAction::Answer { .. } => 1,
            LogAction::Forget { .. } | LogAction::Read { .. } => 0,
        };
        is_required == 0
    }

    fn is_wanted(&self, key: K) -> bool {
        match self.model.property {
            Property::All | Property::Decides => false,
            Property::Reach => self.is_reached(key),
            property => self.violates(property, key, &State::read(key, &self.layout)),
        }
    }

    fn is_symmetric(&self) -> bool {
        self.symmetry != Symmetry::NONE
    }

    fn canonical(&self, mut key: K) -> K {
        if self.symmetry.acceptors {
            key = self.sort_acceptors(key);
        }
        if self.symmetry.values {
            key = self.sort_commands(key);
        }
        key
    }
}
