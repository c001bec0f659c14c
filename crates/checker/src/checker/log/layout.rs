//! The position of each variable in a Multi-Paxos state, which is packed into one integer, its *key*.

use crate::protocol::multi::{Mutation, Property};

use super::super::model::bits_for;
use super::block::Block;
use super::model::LogModel;

/// The bit offsets and widths of the fields of a key. A *mask* is a field with one bit per acceptor.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub(super) acceptors: u32,
    pub(super) slots: u32,
    pub(super) ballots: u32,
    /// The width of a value field, in which 0 means no value.
    pub(super) value: u32,
    /// The offset of the masks of acceptors that have promised, one per ballot.
    promised: u32,
    /// The offset of the masks of each leader's *view*, which is the one quorum whose promises it uses for all slots.
    /// There is one mask per ballot, or `None` if leaders are not tied to one quorum.
    view: Option<u32>,
    /// The offset of the masks of acceptors that have voted, one per ballot and slot.
    voted: u32,
    /// The offset of the values sent in `Accept`, one per ballot and slot.
    sent: u32,
    /// The offset of the bit set of the ballots whose `Prepare` was sent.
    pub(super) prepared: u32,
    /// The offset of the acceptors' *blocks*, the fields that store their promises and votes. See the module `block`.
    blocks: u32,
    /// The layout of one acceptor's block, or `None` if the acceptors' state follows from the messages and is not
    /// stored.
    pub(super) block: Option<Block>,
    /// The offset of the entries that the replicas have executed. Each replica has room for one entry per slot.
    log: u32,
    /// The width of the slot number in an executed entry, which is 0 if replicas execute in order.
    pub(super) slot: u32,
    /// The offset of the bit set of answered commands.
    pub(super) answered: u32,
    /// The offset of the flag that a read has missed an answered command. The flag exists only if the property is
    /// `fresh-reads`.
    pub(super) stale: u32,
    /// The total width of a key.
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
        // A value is a command, the no-op, or none.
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

    /// Returns the offset of an acceptor's block.
    pub(super) fn block_of(&self, block: &Block, acceptor: u32) -> u32 {
        self.blocks + acceptor * block.width
    }

    /// Returns the offset of the entry that a replica executed at position `place`, from 0.
    pub(super) fn executed(&self, replica: u32, place: u32) -> u32 {
        self.log + (replica * self.slots + place) * (self.slot + self.value)
    }

    /// Returns the offsets of all masks.
    pub(super) fn masks(&self) -> impl DoubleEndedIterator<Item = u32> {
        let ballots = self.ballots * if self.view.is_some() { 2 } else { 1 };
        // The masks are contiguous and start at bit 0.
        (0..ballots + self.ballots * self.slots).map(|place| place * self.acceptors)
    }
}

/// Returns the number of replicas: one for each ballot's leader, and at least two.
pub(super) fn replicas(model: &LogModel) -> u32 {
    model.ballots.max(2)
}
