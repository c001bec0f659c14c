//! Symmetry reduction for the full state encoding: renames values and sorts acceptors, so that states that differ only
//! in those names map to one canonical state.
//!
//! The *full encoding* packs every variable of single-decree Paxos into one integer, with one *block* of bits per
//! acceptor. A *report* is the vote that a promise carries.

use crate::base::{Value, Vote};

use super::Full;
use super::numbers::{report, vote};
use crate::checker::ACCEPTOR_LIMIT;
use crate::checker::key::{Key, each_bit};

impl<K: Key> Full<K> {
    /// Returns the state with each value `v` renamed to `order[v]`.
    pub(super) fn renamed(&self, state: K, order: &[u32]) -> K {
        let values = self.model.values;
        let rename = |mask: u64| each_bit(mask).fold(0, |all, v| all | 1 << order[v as usize]);
        let rename_vote = |number: u32| {
            let renamed = vote(number, values).map(|vote| Vote {
                value: Value(order[vote.value.0 as usize]),
                ..vote
            });
            report(renamed, values)
        };
        // Rename the values in each acceptor's last vote, its reports and its sent votes, and then in the `Accept`
        // messages.
        let mut renamed = state;
        for acceptor in 0..self.model.acceptors {
            let at = acceptor * self.block;
            let voted = at + self.promise_width;
            let number = state.field(voted, self.vote_width) as u32;
            renamed = renamed.put(voted, self.vote_width, rename_vote(number).into());
            for field in &self.promises {
                let set = state.field(at + field.at, field.width);
                let set = each_bit(set).fold(0, |all, number| all | 1 << rename_vote(number));
                renamed = renamed.put(at + field.at, field.width, set);
            }
            for field in &self.votes {
                let set = rename(state.field(at + field.at, field.width));
                renamed = renamed.put(at + field.at, field.width, set);
            }
        }
        for ballot in 0..self.model.ballots {
            let at = self.accepts + ballot * values;
            renamed = renamed.put(at, values, rename(self.proposed(state, ballot)));
        }
        renamed
    }

    /// Returns the state with the acceptors' blocks sorted within each group of interchangeable acceptors.
    pub(super) fn sorted(&self, state: K) -> K {
        let groups = self.acceptor_groups.iter();
        groups.fold(state, |state, group| self.sorted_among(state, group))
    }

    /// Returns the state with the blocks of these acceptors in ascending order.
    fn sorted_among(&self, state: K, group: &[u32]) -> K {
        // A block may be longer than the 64 bits that a field can have, so copy it word by word.
        let words = self.block.div_ceil(64);
        let width = |word: u32| (self.block - word * 64).min(64);
        let at = |acceptor: u32, word: u32| acceptor * self.block + word * 64;
        let block = |acceptor| {
            (0..words).fold(K::default(), |block, word| {
                block.put(
                    word * 64,
                    width(word),
                    state.field(at(acceptor, word), width(word)),
                )
            })
        };
        let mut blocks = [K::default(); ACCEPTOR_LIMIT as usize];
        let blocks = &mut blocks[..group.len()];
        for (place, &acceptor) in blocks.iter_mut().zip(group) {
            // A block holds everything about one acceptor, so swapping blocks swaps the acceptors.
            *place = block(acceptor);
        }
        // A step changes at most one acceptor, so the blocks are usually still sorted and need not be written back.
        if blocks.is_sorted() {
            return state;
        }
        blocks.sort_unstable();
        let mut sorted = state;
        for (&acceptor, block) in group.iter().zip(blocks) {
            for word in 0..words {
                let bits = block.field(word * 64, width(word));
                sorted = sorted.put(at(acceptor, word), width(word), bits);
            }
        }
        sorted
    }
}
