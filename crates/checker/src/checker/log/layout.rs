//! Where each variable is in a packed Multi-Paxos state.

use crate::protocol::multi::{Mutation, Property};

use super::super::model::bits_for;
use super::block::Block;
use super::model::LogModel;

/// Where everything is in a packed state. What all acceptors did is a mask of them.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub(super) acceptors: u32,
    pub(super) slots: u32,
    pub(super) ballots: u32,
    /// The width of a value; 0 is none.
    pub(super) value: u32,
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
    /// Where the acceptors' blocks begin.
    blocks: u32,
    /// The layout of each acceptor's state, unless that follows from the messages.
    pub(super) block: Option<Block>,
    /// What replicas have executed, an entry for each slot.
    log: u32,
    /// In an entry, which slot it is of; no bits if they come in order.
    pub(super) slot: u32,
    /// Which commands were answered.
    pub(super) answered: u32,
    /// Whether a read has missed one of them, if that is checked.
    pub(super) stale: u32,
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
        let value = bits_for(commands + 2);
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
        let block = Block::of(model);
        let blocks = next(acceptors * block.as_ref().map_or(0, |block| block.width));
        let executes = model.executes();
        let slot = match model.mutations.has(Mutation::ExecutesOutOfOrder) {
            true => bits_for(slots),
            false => 0,
        };
        let replicas = if executes { replicas(model) } else { 0 };
        let log = next(replicas * slots * (slot + value));
        let answered = next(if executes { commands } else { 0 });
        let stale = next(u32::from(model.property == Property::FreshReads));
        Self {
            stale,
            acceptors,
            slots,
            ballots,
            value,
            promised,
            view,
            voted,
            sent,
            prepared,
            blocks,
            block,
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

    /// Where an acceptor's block begins.
    pub(super) fn block_of(&self, block: &Block, acceptor: u32) -> u32 {
        self.blocks + acceptor * block.width
    }

    /// What a replica executed first, second, …
    pub(super) fn executed(&self, replica: u32, place: u32) -> u32 {
        self.log + (replica * self.slots + place) * (self.slot + self.value)
    }

    /// All masks of acceptors.
    pub(super) fn masks(&self) -> impl DoubleEndedIterator<Item = u32> {
        let ballots = self.ballots * if self.view.is_some() { 2 } else { 1 };
        // They stand one after the other.
        (0..ballots + self.ballots * self.slots).map(|place| place * self.acceptors)
    }
}

/// Each ballot is led by a replica of its own, and there are two at least.
pub(super) fn replicas(model: &LogModel) -> u32 {
    model.ballots.max(2)
}
