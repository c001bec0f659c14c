//! All schedules of a log: Multi-Paxos, as `tla/MultiPaxos.tla` has it, and above it those who execute the log.
//!
//! As with one decree, every message that was sent can be received at any time, any number of times, or never. What a
//! promise reports is not kept: it follows from the votes, as long as nobody votes below a promise.

mod execution;
mod leader;
mod model;
mod state;
mod vacuous;

use crate::protocol::InvariantSet;
use crate::protocol::multi::{Mutation, Property, Style};

use super::key::{Key, each_bit};
use super::model::{ModelError, Symmetry};
use super::space::Space;
use model::Layout;
use state::State;

pub use model::{LOG_LIMIT, LogModel};

/// A step of the log's model. A command that is none is the no-op.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LogAction {
    /// `Prepare(b)` is sent.
    Phase1a {
        /// The ballot.
        ballot: u32,
    },
    /// An acceptor receives it, and promises, for all slots.
    Phase1b {
        /// Who.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
    },
    /// `Accept(b, slot, command)` is sent.
    Phase2a {
        /// The ballot.
        ballot: u32,
        /// Which slot, from 0.
        slot: u32,
        /// What is to be there.
        command: Option<u32>,
    },
    /// An acceptor receives it, and votes.
    Phase2b {
        /// Who.
        acceptor: u32,
        /// The ballot.
        ballot: u32,
        /// Which slot.
        slot: u32,
        /// What is to be there.
        command: Option<u32>,
    },
    /// A replica executes what is chosen in a slot.
    Execute {
        /// Who: the leader of the ballot with this number.
        replica: u32,
        /// Which slot.
        slot: u32,
        /// What is there.
        command: Option<u32>,
    },
    /// The leader of a ballot tells the client that its command was executed.
    Answer {
        /// The ballot.
        ballot: u32,
        /// Where the command stands.
        slot: u32,
        /// Which it is.
        command: u32,
    },
}

/// The model with states of this kind.
pub(super) struct Log<K> {
    model: LogModel,
    layout: Layout,
    /// The quorums of promises: all sets of so many acceptors.
    quorums: Vec<u8>,
    /// What can stand in a slot, as bits: commands, and the no-op above them.
    values: u8,
    commands: u8,
    alike: Symmetry,
    has_views: bool,
    late: bool,
    key: std::marker::PhantomData<K>,
}

impl<K: Key> Log<K> {
    pub(super) fn new(model: &LogModel) -> Result<Self, ModelError> {
        let layout = Layout::new(model);
        if layout.bits > K::BITS {
            return Err(ModelError::TooWide { bits: layout.bits });
        }
        let all = 0..1_u8 << model.acceptors;
        let commands = (1 << model.commands) - 1;
        let has_noop = model.style != Style::Free;
        Ok(Self {
            quorums: all.filter(|set| set.count_ones() == model.phase1).collect(),
            values: commands | u8::from(has_noop) << model.commands,
            commands,
            alike: model.alike(),
            has_views: model.has_views(),
            late: model.votes_late(),
            layout,
            model: model.clone(),
            key: std::marker::PhantomData,
        })
    }

    fn has(&self, mutation: Mutation) -> bool {
        self.model.mutations.has(mutation)
    }

    /// A value as an action says it.
    fn command(&self, value: u8) -> Option<u32> {
        let command = u32::from(value) - 1;
        (command < self.model.commands).then_some(command)
    }

    /// Hands over every step. Only once in a program for each key, though many search: a page has to load it.
    #[inline(never)]
    fn all_steps(&self, key: K, each: &mut dyn FnMut(LogAction, K)) {
        let state = State::read(key, &self.layout);
        self.leaders(key, &state, each);
        self.acceptors(key, &state, each);
        if self.model.property.is_about_execution() {
            self.execute(key, &state, each);
        }
    }

    /// What leaders do.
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

    /// What acceptors do.
    fn acceptors(&self, key: K, state: &State, each: &mut dyn FnMut(LogAction, K)) {
        let promises = state.promises();
        for (acceptor, &promise) in (0..self.model.acceptors).zip(&promises) {
            for ballot in promise.into()..self.model.ballots {
                if state.prepared >> ballot & 1 == 1 {
                    let next = key.with(self.layout.promised(ballot) + acceptor, 1);
                    let next = self.keep_report(next, acceptor, ballot, promise);
                    each(LogAction::Phase1b { acceptor, ballot }, next);
                }
            }
            for ballot in 0..self.model.ballots {
                for slot in 0..self.model.slots {
                    if let Some(next) = self.vote(key, state, acceptor, ballot, slot, promise) {
                        let value = state.sent[ballot as usize][slot as usize];
                        let command = self.command(value);
                        let action = LogAction::Phase2b {
                            acceptor,
                            ballot,
                            slot,
                            command,
                        };
                        each(action, next);
                    }
                }
            }
        }
    }

    /// The state in which an acceptor has voted here last, if it may and had not.
    fn vote(
        &self,
        key: K,
        state: &State,
        acceptor: u32,
        ballot: u32,
        slot: u32,
        promise: u8,
    ) -> Option<K> {
        let (ballots, slots) = (ballot as usize, slot as usize);
        if state.sent[ballots][slots] == 0 {
            return None;
        }
        let voted = state.voted[ballots][slots] >> acceptor & 1 == 1;
        let number = ballot + 1;
        let next = key.with(self.layout.voted(ballot, slot) + acceptor, 1);
        if !self.late {
            return (!voted && number >= promise.into()).then_some(next);
        }
        let at = self.layout.last_vote(acceptor, slot);
        let last = key.field(at, self.layout.ballot) as u32;
        let may = number >= promise.into()
            || self.has(Mutation::AcceptIgnoresPromise)
            || slot > 0 && number >= last;
        (may && last != number).then(|| next.put(at, self.layout.ballot, number.into()))
    }

    /// Keeps what a promise reports, where that does not follow from the votes.
    fn keep_report(&self, key: K, acceptor: u32, ballot: u32, promise: u8) -> K {
        if !self.late {
            return key;
        }
        let width = self.layout.ballot;
        let mut next = key;
        let mut any = false;
        for slot in 0..self.model.slots {
            let last = key.field(self.layout.last_vote(acceptor, slot), width);
            any |= last != 0;
            next = next.put(self.layout.reported(acceptor, ballot, slot), width, last);
        }
        // Without votes nobody hears of it, and the states are one.
        match any && self.has(Mutation::PromiseAsVoteBallot) {
            true => next.put(self.layout.before(acceptor, ballot), width, promise.into()),
            false => next,
        }
    }

    /// The values that are chosen in each slot, as bits.
    fn chosen<'a>(&'a self, state: &'a State) -> impl Iterator<Item = u8> + Clone + 'a {
        let slots = 0..self.model.slots as usize;
        slots.map(|slot| state.chosen(slot, self.model.phase2))
    }

    /// Whether the log has begun and what is chosen has no gap below it.
    fn is_whole(&self, state: &State) -> bool {
        let mut chosen = self.chosen(state);
        let begins = chosen.next().is_some_and(|first| first != 0);
        // Behind the first slot that is open nothing may be chosen.
        let mut behind = chosen.skip_while(|chosen| *chosen != 0);
        begins && behind.all(|chosen| chosen == 0)
    }

    /// All that an acceptor has done.
    fn signature(&self, key: K, acceptor: u32) -> (u64, u64) {
        let masks = self.layout.masks();
        let did = masks.fold(0, |all, at| all << 1 | key.field(at + acceptor, 1));
        let late = key.field(self.layout.late(acceptor), self.layout.late_width.min(64));
        (did, late)
    }
}

impl<K: Key> Space for Log<K> {
    type Key = K;
    type Action = LogAction;

    /// Each step adds something, but for a vote that is cast again below another one.
    fn is_graded(&self) -> bool {
        !self.late
    }

    fn steps(&self, key: K, mut each: impl FnMut(LogAction, K, InvariantSet)) {
        let each: &mut dyn FnMut(LogAction, K) =
            &mut |action, next| each(action, next, InvariantSet::EMPTY);
        // Otherwise the compiler makes a copy of all that follows for each searcher.
        self.all_steps(key, std::hint::black_box(each));
    }

    /// What is looked for is a state in which the property is broken.
    fn broken(&self, _: K) -> InvariantSet {
        InvariantSet::EMPTY
    }

    fn has_choice(&self, key: K) -> bool {
        self.is_whole(&State::read(key, &self.layout))
    }

    fn wants_rest(&self) -> bool {
        self.model.property == Property::Decides
    }

    fn may_stop(&self, action: &LogAction) -> bool {
        let fair = &self.model.fair;
        let goes_on = match *action {
            LogAction::Phase1a { ballot } => fair.starts >> ballot & 1,
            LogAction::Phase2a { ballot, .. } => fair.proposes >> ballot & 1,
            LogAction::Phase1b { acceptor, .. } | LogAction::Phase2b { acceptor, .. } => {
                fair.acceptors >> acceptor & 1
            }
            LogAction::Execute { .. } | LogAction::Answer { .. } => 1,
        };
        self.wants_rest() && goes_on == 0
    }

    fn is_wanted(&self, key: K) -> bool {
        let state = State::read(key, &self.layout);
        match self.model.property {
            Property::Agreement => self.chosen(&state).any(|chosen| chosen.count_ones() > 1),
            Property::CommandsOnce => {
                let mut seen = 0;
                self.chosen(&state).any(|chosen| {
                    let again = seen & chosen & self.commands != 0;
                    seen |= chosen;
                    again
                })
            }
            Property::Decides => false,
            _ => self.is_executed_wrongly(key, &state),
        }
    }

    fn is_symmetric(&self) -> bool {
        self.alike != Symmetry::NONE
    }

    fn canonical(&self, mut key: K) -> K {
        if self.alike.acceptors {
            key = self.sort_acceptors(key);
        }
        if self.alike.values {
            key = self.sort_commands(key);
        }
        key
    }
}

impl<K: Key> Log<K> {
    /// Gives acceptors the places that go with what they did.
    fn sort_acceptors(&self, key: K) -> K {
        let count = self.model.acceptors;
        let mut order: Vec<((u64, u64), u32)> = Vec::with_capacity(count as usize);
        order.extend((0..count).map(|acceptor| (self.signature(key, acceptor), acceptor)));
        if order.is_sorted() {
            return key;
        }
        order.sort_unstable();
        let mut sorted = key;
        for at in self.layout.masks() {
            let before = key.field(at, count);
            let bits = (0..)
                .zip(&order)
                .map(|(place, (_, from))| (before >> from & 1) << place);
            sorted = sorted.put(at, count, bits.sum());
        }
        let width = self.layout.late_width;
        for (place, (signature, _)) in (0..).zip(&order) {
            sorted = sorted.put(self.layout.late(place), width, signature.1);
        }
        sorted
    }

    /// Numbers commands in the order in which they were first asked for.
    fn sort_commands(&self, key: K) -> K {
        let width = self.layout.value;
        let ballots = 0..self.model.ballots;
        let sent = ballots.flat_map(|ballot| {
            (0..self.model.slots).map(move |slot| self.layout.sent(ballot, slot))
        });
        // What is no command keeps its number: nothing, and the no-op.
        let mut names = [0; 8];
        names[self.model.commands as usize + 1] = u64::from(self.model.commands) + 1;
        let mut next = 1;
        for at in sent.clone() {
            let value = key.field(at, width) as usize;
            if value != 0 && names[value] == 0 {
                names[value] = next;
                next += 1;
            }
        }
        let renamed = sent.chain(self.executed_values()).fold(key, |renamed, at| {
            renamed.put(at, width, names[key.field(at, width) as usize])
        });
        self.rename_answered(renamed, &names)
    }
}
