//! What is checked of a log: how many acceptors, commands, slots and ballots, which rules, which property.

use crate::protocol::multi::{Mutation, Mutations, Property, Style};

use super::super::model::{ModelError, Symmetry, bits_for, in_range};
use super::super::wanted::Fair;

/// The most acceptors, commands, slots and ballots of a log that is checked.
pub const LOG_LIMIT: u32 = 6;

/// Multi-Paxos, bounded: acceptors, commands, slots and ballots are numbered from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogModel {
    /// How many acceptors there are.
    pub acceptors: u32,
    /// How many commands there are.
    pub commands: u32,
    /// How many slots the log has.
    pub slots: u32,
    /// How many ballots there are, each with a leader of its own.
    pub ballots: u32,
    /// How many promises a leader needs.
    pub phase1: u32,
    /// How many votes a command needs.
    pub phase2: u32,
    /// How much a leader keeps to.
    pub style: Style,
    /// Which rules are broken.
    pub mutations: Mutations,
    /// What is to hold.
    pub property: Property,
    /// Who goes on, if the property is [`Property::Decides`].
    pub fair: Fair,
    /// Which states count as one.
    pub symmetry: Symmetry,
}

impl LogModel {
    /// Majorities, all rules kept, a leader with one view; agreement is to hold.
    ///
    /// ```
    /// # use paxos_checker::checker::{check, Limits, LogModel, Verdict};
    /// let outcome = check(&LogModel::new(3, 2, 2, 1), Limits::default()).unwrap();
    /// assert_eq!(outcome.verdict, Verdict::Holds);
    /// assert_eq!((outcome.progress.distinct, outcome.progress.depth), (873, 13));
    /// ```
    pub fn new(acceptors: u32, commands: u32, slots: u32, ballots: u32) -> Self {
        let majority = acceptors / 2 + 1;
        // Nobody outbids the last ballot's leader.
        let last = 1 << (ballots.clamp(1, LOG_LIMIT) - 1);
        Self {
            acceptors,
            commands,
            slots,
            ballots,
            phase1: majority,
            phase2: majority,
            style: Style::default(),
            mutations: Mutations::default(),
            property: Property::default(),
            fair: Fair {
                acceptors: (1 << majority.min(LOG_LIMIT)) - 1,
                starts: last,
                proposes: last,
            },
            symmetry: Symmetry::NONE,
        }
    }

    /// Whether all numbers are in range.
    ///
    /// # Errors
    /// The first that is not.
    pub fn validate(&self) -> Result<(), ModelError> {
        let ranges = [
            ("acceptors", self.acceptors, LOG_LIMIT),
            ("values", self.commands, LOG_LIMIT),
            ("slots", self.slots, LOG_LIMIT),
            ("ballots", self.ballots, LOG_LIMIT),
            ("phase1", self.phase1, self.acceptors),
            ("phase2", self.phase2, self.acceptors),
        ];
        in_range(&ranges)?;
        // Who votes below its promise may vote again and again.
        let late = [
            Mutation::AcceptIgnoresPromise,
            Mutation::PromiseForFirstSlotOnly,
        ];
        match late.into_iter().find(|it| self.mutations.has(*it)) {
            Some(mutation) if self.property == Property::Decides => {
                let mutation = mutation.name();
                Err(ModelError::NeverRests { mutation })
            }
            _ => Ok(()),
        }
    }

    /// Whether a leader takes one quorum's promises for all slots.
    pub fn has_views(&self) -> bool {
        self.style == Style::View && !self.mutations.has(Mutation::LeaderMixesViews)
    }

    /// Whether acceptors may vote below their promise. Then neither their last votes nor what their promises
    /// report follows from the messages alone.
    pub(super) fn votes_late(&self) -> bool {
        self.mutations.has(Mutation::AcceptIgnoresPromise)
            || self.mutations.has(Mutation::PromiseForFirstSlotOnly)
    }

    /// The symmetry that is sound: who is fair, or first in order, cannot stand for another.
    pub(super) fn alike(&self) -> Symmetry {
        Symmetry {
            acceptors: self.symmetry.acceptors && self.property != Property::Decides,
            values: self.symmetry.values && !self.is_sequential(),
        }
    }

    /// Whether the second command is issued when the first was answered.
    pub fn is_sequential(&self) -> bool {
        self.property == Property::RealTimeOrder
    }
}

/// Where everything is in a packed state. What all acceptors did is a mask of them.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub(super) acceptors: u32,
    pub(super) slots: u32,
    pub(super) ballots: u32,
    /// How many bits a mask, a value and a ballot take; of the last two, 0 is none.
    pub(super) value: u32,
    pub(super) ballot: u32,
    /// Who has promised, by ballot.
    promised: u32,
    /// By whose promises a leader goes, by ballot; no bits if that is not one quorum.
    view: Option<u32>,
    /// Who has voted, by ballot and slot.
    voted: u32,
    /// What was asked for, by ballot and slot.
    sent: u32,
    /// Whose leader has begun, a bit for each ballot.
    pub(super) prepared: u32,
    /// What is kept of each acceptor that may vote late, and how much that is.
    late: u32,
    pub(super) late_width: u32,
    /// What replicas have executed, an entry for each slot.
    log: u32,
    /// In an entry, which slot it is of; no bits if they come in order.
    pub(super) slot: u32,
    /// Which commands were answered.
    pub(super) answered: u32,
    pub(super) bits: u32,
}

impl Layout {
    pub(super) fn new(model: &LogModel) -> Self {
        let LogModel {
            acceptors,
            slots,
            ballots,
            commands,
            ..
        } = *model;
        let (value, ballot) = (bits_for(commands + 2), bits_for(ballots + 1));
        let mut bits = 0;
        let mut next = |width: u32| {
            let at = bits;
            bits += width;
            at
        };
        let promised = next(ballots * acceptors);
        let view = model.has_views().then(|| next(ballots * acceptors));
        let voted = next(ballots * slots * acceptors);
        let sent = next(ballots * slots * value);
        let prepared = next(ballots);
        let late_width = match model.votes_late() {
            // Its last vote in each slot; and of each promise what it reported, and what was promised before.
            true => (slots + ballots * (slots + 1)) * ballot,
            false => 0,
        };
        let late = next(acceptors * late_width);
        let executes = model.property.is_about_execution();
        let slot = match model.mutations.has(Mutation::ExecutesOutOfOrder) {
            true => bits_for(slots),
            false => 0,
        };
        let replicas = if executes { replicas(model) } else { 0 };
        let log = next(replicas * slots * (slot + value));
        let answered = next(if executes { commands } else { 0 });
        Self {
            acceptors,
            slots,
            ballots,
            value,
            ballot,
            promised,
            view,
            voted,
            sent,
            prepared,
            late,
            late_width,
            log,
            slot,
            answered,
            bits,
        }
    }

    pub(super) fn promised(&self, ballot: u32) -> u32 {
        self.promised + ballot * self.acceptors
    }

    pub(super) fn view(&self, ballot: u32) -> Option<u32> {
        Some(self.view? + ballot * self.acceptors)
    }

    pub(super) fn voted(&self, ballot: u32, slot: u32) -> u32 {
        self.voted + (ballot * self.slots + slot) * self.acceptors
    }

    pub(super) fn sent(&self, ballot: u32, slot: u32) -> u32 {
        self.sent + (ballot * self.slots + slot) * self.value
    }

    /// All that is kept of an acceptor that may vote late: its last votes first.
    pub(super) fn late(&self, acceptor: u32) -> u32 {
        self.late + acceptor * self.late_width
    }

    pub(super) fn last_vote(&self, acceptor: u32, slot: u32) -> u32 {
        self.late(acceptor) + slot * self.ballot
    }

    /// The ballot of the vote that a promise reported.
    pub(super) fn reported(&self, acceptor: u32, ballot: u32, slot: u32) -> u32 {
        self.late(acceptor) + (self.slots + ballot * (self.slots + 1) + slot) * self.ballot
    }

    /// What an acceptor had promised before it promised this ballot.
    pub(super) fn before(&self, acceptor: u32, ballot: u32) -> u32 {
        self.reported(acceptor, ballot, self.slots)
    }

    /// What a replica executed first, second, …
    pub(super) fn executed(&self, replica: u32, place: u32) -> u32 {
        self.log + (replica * self.slots + place) * (self.slot + self.value)
    }

    /// All masks of acceptors.
    pub(super) fn masks(&self) -> impl Iterator<Item = u32> {
        let ballots = self.ballots * if self.view.is_some() { 2 } else { 1 };
        // They stand one after the other.
        (0..ballots + self.ballots * self.slots).map(|place| place * self.acceptors)
    }
}

/// Each ballot is led by a replica of its own, and there are two at least.
pub(super) fn replicas(model: &LogModel) -> u32 {
    model.ballots.max(2)
}
