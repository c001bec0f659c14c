//! The simulator's seeded random number generator, which is its only source of randomness.

use rand_core::{Rng as _, SeedableRng as _};
use rand_pcg::Pcg32;

use super::Chance;

/// A PCG-XSH-RR 64/32 generator. Share links and files store seeds, so the numbers that a seed produces must never
/// change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Rng(Pcg32);

impl Rng {
    pub(super) fn new(seed: u64) -> Self {
        Self(Pcg32::seed_from_u64(seed))
    }

    /// Returns a uniformly distributed number in `low..=high`. `low` must not exceed `high`.
    ///
    /// This takes exactly one draw, even if `low == high`, so that a setting cannot shift later draws. The price is a
    /// bias of up to `n / 2^32` for `n` outcomes.
    pub(super) fn between(&mut self, low: u32, high: u32) -> u32 {
        let outcomes = u64::from(high - low) + 1;
        let draw = u64::from(self.0.next_u32());
        // Scale by multiplication. Rejection sampling would have no bias, but would take a varying number of draws.
        low + ((draw * outcomes) >> 32) as u32
    }

    /// Returns `true` with the given probability. This takes exactly one draw.
    pub(super) fn happens(&mut self, chance: Chance) -> bool {
        // The draw is below a million, so `NEVER` is always false and `CERTAIN` is always true.
        self.between(0, Chance::CERTAIN.per_million() - 1) < chance.per_million()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stored runs depend on the seeding, the generator and the scaling, so never update these values.
    #[test]
    fn a_seed_always_gives_the_same_draws() {
        let half = Chance::per_million_of(500_000).unwrap();
        for (seed, word, delays, outcomes) in [
            (0, 298_703_107, [45, 31, 33, 33], [true, true, false, true]),
            (
                7,
                2_442_223_337,
                [31, 40, 43, 38],
                [true, true, false, true],
            ),
            (
                u64::MAX,
                2_553_256_318,
                [35, 44, 42, 38],
                [true, true, true, false],
            ),
        ] {
            let mut rng = Rng::new(seed);
            assert_eq!(rng.between(0, u32::MAX), word);
            assert_eq!(delays.map(|_| rng.between(30, 45)), delays);
            assert_eq!(outcomes.map(|_| rng.happens(half)), outcomes);
        }
    }

    #[test]
    fn a_draw_stays_in_its_range_and_reaches_both_ends() {
        let mut rng = Rng::new(1);
        let draws: Vec<u32> = (0..1000).map(|_| rng.between(40, 43)).collect();
        for wanted in 40..=43 {
            let share = draws.iter().filter(|&&draw| draw == wanted).count();
            assert!((200..300).contains(&share), "{wanted}: {share} of 1000");
        }
        assert_eq!(rng.between(7, 7), 7);
        rng.between(0, u32::MAX);
    }

    #[test]
    fn frequency_matches_the_probability() {
        let mut rng = Rng::new(1);
        let mut count = |chance: u32| {
            let chance = Chance::per_million_of(chance).unwrap();
            (0..10_000).filter(|_| rng.happens(chance)).count()
        };
        assert_eq!(count(0), 0);
        assert_eq!(count(1_000_000), 10_000);
        assert!((2_300..2_700).contains(&count(250_000)));
    }

    #[test]
    fn never_and_always_are_not_off_by_one_in_a_million() {
        let mut rng = Rng::new(1);
        for _ in 0..4_000_000 {
            assert!(!rng.happens(Chance::NEVER));
            assert!(rng.happens(Chance::CERTAIN));
        }
    }

    #[test]
    fn every_call_takes_exactly_one_draw() {
        let mut one = Rng::new(9);
        let mut two = one.clone();
        one.between(5, 5);
        one.happens(Chance::NEVER);
        two.between(0, u32::MAX);
        two.happens(Chance::CERTAIN);
        assert_eq!(one, two);
    }
}
