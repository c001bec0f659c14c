//! A packed state taken apart.

use super::super::key::{Key, each_bit};
use super::block::Disk;
use super::layout::Layout;
use super::model::LOG_LIMIT;

pub(super) const MOST: usize = LOG_LIMIT as usize;

/// What was sent and who has done what; acceptors and ballots are bits.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct State {
    /// Whose leader has sent its `Prepare`.
    pub(super) prepared: u8,
    /// Who has promised, by ballot.
    pub(super) promised: [u8; MOST],
    /// By whose promises the leader goes, by ballot; nobody's yet, or no quorum in particular.
    pub(super) view: [u8; MOST],
    /// What an `Accept` asks for, by ballot and slot, from 1; the highest is the no-op, and 0 is nothing.
    pub(super) sent: [[u8; MOST]; MOST],
    /// Who has voted for it.
    pub(super) voted: [[u8; MOST]; MOST],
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
                // Nobody votes for what nobody asks for.
                if sent != 0 {
                    state.sent[place][slot as usize] = sent;
                    state.voted[place][slot as usize] = mask(layout.voted(ballot, slot));
                }
            }
        }
        state
    }

    /// The highest ballot that each acceptor has promised, by a promise or by a vote, from 1; 0 is none.
    pub(super) fn promises(&self) -> [u8; MOST] {
        let mut promises = [0; MOST];
        for (number, (promised, voted)) in (1..).zip(self.promised.iter().zip(&self.voted)) {
            let took_part = voted.iter().fold(*promised, |all, who| all | who);
            for acceptor in each_bit(took_part.into()) {
                promises[acceptor as usize] = number;
            }
        }
        promises
    }

    /// What a correct acceptor had on disk before it took part in this ballot or a higher one.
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

/// A value that is numbered from 1, as a bit.
pub(super) fn bit(value: u8) -> u8 {
    (1_u16 << value >> 1) as u8
}
