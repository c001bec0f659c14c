//! A seeded random number generator that makes the same choices on every platform.

use rand_core::Rng as _;
use rand_pcg::Pcg32;

pub struct Random(Pcg32);

impl Random {
    /// Creates a generator. Different streams of one seed are independent.
    pub fn new(seed: u64, stream: u64) -> Self {
        // Neighboring streams with the same initial state are correlated, so mix the stream into that state too.
        Self(Pcg32::new(
            Pcg32::new(seed, 0).next_u64() ^ stream.wrapping_mul(0x9e37_79b9_7f4a_7c15),
            stream,
        ))
    }

    pub fn seed(&mut self) -> u64 {
        u64::from(self.0.next_u32())
    }

    /// Returns a number below `bound`, or 0 if `bound` is 0.
    pub fn below(&mut self, bound: usize) -> usize {
        // Treat the 32 random bits as a fraction of `bound`.
        ((u64::from(self.0.next_u32()) * bound as u64) >> 32) as usize
    }

    /// Returns `true` with this chance, in percent.
    pub fn percent(&mut self, chance: u8) -> bool {
        self.below(100) < usize::from(chance)
    }

    /// Returns a random item of a non-empty slice.
    pub fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        items[self.below(items.len())].clone()
    }

    pub fn shuffle<T>(&mut self, items: &mut [T]) {
        for index in 1..items.len() {
            items.swap(index, self.below(index + 1));
        }
    }
}
