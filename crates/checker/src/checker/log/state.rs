//! Unpacks the sent messages of a Multi-Paxos state into arrays, and derives the state of correct acceptors from them.
//!
//! The arrays are indexed by ballots and slots that count from 0. A ballot that is an array's element rather than its
//! index counts from 1, and 0 means none.

use super::super::key::{Key, each_bit};
use super::block::Disk;
use super::layout::Layout;
use super::model::LOG_LIMIT;

pub(super) const MAX_SIZE: usize = LOG_LIMIT as usize;

/// An unpacked state. It consists only of the messages that were sent. Sets of acceptors and of ballots are bit sets.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct State {
    /// Bit set of the ballots whose `Prepare` was sent.
    pub(super) prepared: u8,
    /// The acceptors that have promised, by ballot.
    pub(super) promised: [u8; MAX_SIZE],
    /// Each leader's *view*, by ballot: the one quorum whose promises it uses for all slots. It is 0 before the
    /// leader's first `Accept`, and always 0 unless [`LogModel::has_views`](super::LogModel::has_views).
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
                // There are no votes without an `Accept`, so the voters need to be read only if one was sent.
                if sent != 0 {
                    state.sent[place][slot as usize] = sent;
                    state.voted[place][slot as usize] = mask(layout.voted(ballot, slot));
                }
            }
        }
        state
    }

    /// Returns, by acceptor, the highest ballot in which it has promised or voted. The ballots count from 1, and 0
    /// means none.
    pub(super) fn promise_by_acceptor(&self) -> [u8; MAX_SIZE] {
        let mut promises = [0; MAX_SIZE];
        for (number, (promised, voted)) in (1..).zip(self.promised.iter().zip(&self.voted)) {
            let took_part = voted.iter().fold(*promised, |all, who| all | who);
            for acceptor in each_bit(took_part.into()) {
                promises[acceptor as usize] = number;
            }
        }
        promises
    }

    /// Returns the durable state of a correct acceptor before it took part in `ballot` or a higher one. `ballot` counts
    /// from 0, but the ballots in the result count from 1.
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
