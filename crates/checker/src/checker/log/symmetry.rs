//! Symmetry reduction for the Multi-Paxos model: maps states that differ only in the names of acceptors or commands to
//! one canonical state.
//!
//! A state is packed into one integer, the `key`. A *mask* is a field of it with one bit per acceptor, and a *block* is
//! the stored state of one acceptor, which only some models have.

use super::super::key::Key;
use super::Log;
use super::state::MAX_SIZE;

impl<K: Key> Log<K> {
    /// Returns the offset and width of each 64-bit word of an acceptor's block. With two or more acceptors, a block has
    /// at most two words.
    fn words(&self, acceptor: u32) -> impl Iterator<Item = (u32, u32)> {
        let block = self.layout.block.as_ref();
        let (at, width) = block.map_or((0, 0), |block| {
            (self.layout.block_of(block, acceptor), block.width)
        });
        (0..width)
            .step_by(64)
            .map(move |done| (at + done, (width - done).min(64)))
    }

    /// Returns an acceptor's sort key: its bit from each mask, followed by its block.
    fn signature(&self, key: K, acceptor: u32) -> [u64; 3] {
        let masks = self.layout.masks();
        let mut signature = [
            masks.fold(0, |all, at| all << 1 | key.field(at + acceptor, 1)),
            0,
            0,
        ];
        for (word, (at, width)) in signature[1..].iter_mut().zip(self.words(acceptor)) {
            *word = key.field(at, width);
        }
        signature
    }

    /// Sorts each group of interchangeable acceptors by signature.
    pub(super) fn sort_acceptors(&self, mut key: K) -> K {
        for group in self.groups.iter().filter(|group| group.len() > 1) {
            let mut signatures = [[0; 3]; MAX_SIZE];
            let signatures = &mut signatures[..group.len()];
            for (signature, &acceptor) in signatures.iter_mut().zip(group) {
                *signature = self.signature(key, acceptor);
            }
            if signatures.is_sorted() {
                continue;
            }
            signatures.sort_unstable();
            // Write the sorted signatures back. The lowest bit of the first word came from the last mask.
            for (signature, &acceptor) in signatures.iter().zip(group) {
                for (place, at) in self.layout.masks().rev().enumerate() {
                    key = key.put(at + acceptor, 1, signature[0] >> place & 1);
                }
                for (word, (at, width)) in signature[1..].iter().zip(self.words(acceptor)) {
                    key = key.put(at, width, *word);
                }
            }
        }
        key
    }

    /// Renumbers the commands in the order of their first `Accept`, by ballot and then by slot.
    pub(super) fn sort_commands(&self, key: K) -> K {
        let width = self.layout.value;
        let ballots = 0..self.model.ballots;
        let sent = ballots.flat_map(|ballot| {
            (0..self.model.slots).map(move |slot| self.layout.sent(ballot, slot))
        });
        // The no-op and 0, which means no value, keep their numbers.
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
