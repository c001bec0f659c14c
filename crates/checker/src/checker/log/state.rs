//! Unpacks the sent messages of a Multi-Paxos state into arrays, and derives the state of correct acceptors from them.

use super::super::key::{Key, each_bit};
use super::block::Disk;
use super::layout::Layout;
use super::model::LOG_LIMIT;

pub(super) const MAX_SIZE: usize = LOG_LIMIT as usize;

/// The messages that were sent. Sets of acceptors and of ballots are bit sets.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct State {
    /// Bit set of the ballots whose `Prepare` was sent.
    pub(super) prepared: u8,
    /// The acceptors that have promised, by ballot.
    pub(super) promised: [u8; MAX_SIZE],
    /// The quorum whose promises the leader uses, by ballot. It is 0 before the leader's first `Accept`, and in models
    /// without views.
    pub(super) view: [u8; MAX_SIZE],
    /// The value sent in `Accept`, by ballot and slot: 0 for none, then the commands, then the no-op.
    pub(super) sent: [[u8; MAX_SIZE]; MAX_SIZE],
    /// The acceptors that have voted, by ballot and slot.
    pub(super) voted: [[u8; MAX_SIZE]; MAX_SIZE],
}

impl State {
    pub(super) fn read<K: Key>(key: K, layout: &Layout) -> Self {
        let mut state = Self {
            prepared: key.field(layout.prepared, layout.ballots) as u8,
            ..Self::default()
        };
        let mask = |at| key.field(at, layout.acceptors) as u8;
        for ballot in 0..layout.ballots {
            let place = ballot as usize;
            state.promised[place] = mask(layout.promised(ballot));
            state.view[place] = layout.view(ballot).map_or(0, mask);
            for slot in 0..layout.slots {
                let sent = key.field(layout.sent(ballot, slot), layout.value) as u8;
                // There are no votes without an `Accept`.
                if sent != 0 {
                    state.sent[place][slot as usize] = sent;
                    state.voted[place][slot as usize] = mask(layout.voted(ballot, slot));
                }
            }
        }
        state
    }

    /// Returns the highest ballot in which each acceptor has promised or voted. Ballots are numbered from 1 here, and 0
    /// means none.
    pub(super) fn promises(&self) -> [u8; MAX_SIZE] {
        let mut promises = [0; MAX_SIZE];
        for (number, (promised, voted)) in (1..).zip(self.promised.iter().zip(&self.voted)) {
            let took_part = voted.iter().fold(*promised, |all, who| all | who);
            for acceptor in each_bit(took_part.into()) {
                promises[acceptor as usize] = number;
            }
        }
        promises
    }

    /// Returns the durable state of a correct acceptor before it took part in `ballot` or a higher one.
    pub(super) fn disk_before(&self, acceptor: u32, ballot: usize, slots: usize) -> Disk {
        let mut disk = Disk::default();
        for (number, (promised, voted)) in
            (1..).zip(self.promised.iter().zip(&self.voted).take(ballot))
        {
            if promised >> acceptor & 1 == 1 {
                disk.promise = number;
            }
            for (vote, voters) in disk.votes.iter_mut().zip(voted).take(slots) {
                if voters >> acceptor & 1 == 1 {
                    (*vote, disk.promise) = (number, number);
                }
            }
        }
        disk
    }
}

/// Converts a value, numbered from 1, to a bit set with that one member. Value 0 gives the empty set.
pub(super) fn bit(value: u8) -> u8 {
    (1_u16 << value >> 1) as u8
}
