//! Packed states. The model checker stores each state as a *key* of 64, 128 or 256 bits, whose bit fields are the
//! model's variables.

/// A packed state. Zero is the initial state, in which nothing was sent.
pub trait Key: Copy + Eq + Ord + Default + Send + Sync {
    /// The number of bits in the key.
    const BITS: u32;

    /// Returns the `width` bits that start at `offset`. The width is at most 64.
    fn field(self, offset: u32, width: u32) -> u64;

    /// Returns the key with `bits << offset` also set.
    fn with(self, offset: u32, bits: u64) -> Self;

    /// Returns the key with the `width` bits at `offset` replaced by `value`.
    fn put(self, offset: u32, width: u32, value: u64) -> Self;

    /// Returns a hash that depends on all bits of the key. Its high bits are the best mixed.
    fn hash(self) -> u64;
}

/// Returns a mask of the lowest `width` bits.
pub(super) const fn ones(width: u32) -> u64 {
    if width >= 64 {
        u64::MAX
    } else {
        (1 << width) - 1
    }
}

/// Returns the positions of the set bits of `mask`, lowest first.
pub(super) fn each_bit(mut mask: u64) -> impl Iterator<Item = u32> + Clone {
    std::iter::from_fn(move || {
        let bit = mask.trailing_zeros();
        (mask != 0).then(|| {
            mask &= mask - 1;
            bit
        })
    })
}

/// The multiplier of the hash functions: an odd number near 2^64 divided by the golden ratio.
const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

impl Key for u64 {
    const BITS: u32 = 64;

    fn field(self, offset: u32, width: u32) -> u64 {
        (self >> offset) & ones(width)
    }

    fn with(self, offset: u32, bits: u64) -> Self {
        self | bits << offset
    }

    fn put(self, offset: u32, width: u32, value: u64) -> Self {
        self & !(ones(width) << offset) | value << offset
    }

    fn hash(self) -> u64 {
        // Multiplication only carries upward, so fold the high bits into the low ones first.
        (self ^ self >> 29).wrapping_mul(GOLDEN)
    }
}

impl Key for u128 {
    const BITS: u32 = 128;

    fn field(self, offset: u32, width: u32) -> u64 {
        (self >> offset) as u64 & ones(width)
    }

    fn with(self, offset: u32, bits: u64) -> Self {
        self | u128::from(bits) << offset
    }

    fn put(self, offset: u32, width: u32, value: u64) -> Self {
        self & !(u128::from(ones(width)) << offset) | u128::from(value) << offset
    }

    fn hash(self) -> u64 {
        mix((self as u64).hash(), (self >> 64) as u64)
    }
}

/// A 256-bit key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Wide([u128; 2]);

impl Key for Wide {
    const BITS: u32 = 256;

    fn field(self, offset: u32, width: u32) -> u64 {
        let (half, within) = ((offset / 128) as usize, offset % 128);
        let low = self.0[half] >> within;
        // A field has at most 64 bits, so it can continue in the upper half only if it starts above bit 64.
        let high = match within {
            65.. if half == 0 => self.0[1] << (128 - within),
            _ => 0,
        };
        (low | high) as u64 & ones(width)
    }

    fn with(mut self, offset: u32, bits: u64) -> Self {
        let (half, within) = ((offset / 128) as usize, offset % 128);
        self.0[half] |= u128::from(bits) << within;
        if within > 64 && half == 0 {
            self.0[1] |= u128::from(bits) >> (128 - within);
        }
        self
    }

    fn put(mut self, offset: u32, width: u32, value: u64) -> Self {
        // Clear the field by XOR with its old bits, which also works if it spans both halves.
        let old = Self::default().with(offset, self.field(offset, width));
        self.0[0] ^= old.0[0];
        self.0[1] ^= old.0[1];
        self.with(offset, value)
    }

    fn hash(self) -> u64 {
        let [low, high] = self.0;
        mix(mix(low.hash(), high as u64), (high >> 64) as u64)
    }
}

fn mix(hash: u64, word: u64) -> u64 {
    // Rotate before mixing in the next word, so that swapping two words changes the hash.
    (hash.rotate_left(25) ^ word ^ word >> 29).wrapping_mul(GOLDEN)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_fields_are_independent<K: Key + std::fmt::Debug>() {
        for width in [1, 3, 20, 63, 64] {
            for offset in 0..=(K::BITS - width) {
                let low = ones(offset.min(64));
                let full = K::default().with(0, low).put(offset, width, ones(width));
                assert_eq!(full.field(offset, width), ones(width));
                let pattern = 0x5a5a_5a5a_5a5a_5a5a & ones(width);
                let put = full.put(offset, width, pattern);
                assert_eq!(put.field(offset, width), pattern, "{offset} {width}");
                assert_eq!(put.put(offset, width, ones(width)), full);
                if offset > 0 {
                    assert_eq!(put.field(0, offset.min(64)), low, "{offset} {width}");
                }
            }
        }
    }

    #[test]
    fn field_round_trips_without_changing_other_bits() {
        assert_fields_are_independent::<u64>();
        assert_fields_are_independent::<u128>();
        assert_fields_are_independent::<Wide>();
    }

    #[test]
    fn every_key_bit_changes_the_high_bits_of_the_hash() {
        fn high_bits_differ<K: Key>() {
            let hashes = (0..K::BITS).map(|bit| K::default().with(bit, 1).hash() >> 40);
            let mut hashes: Vec<u64> = hashes.collect();
            hashes.sort_unstable();
            hashes.dedup();
            assert_eq!(hashes.len(), K::BITS as usize);
        }
        high_bits_differ::<u64>();
        high_bits_differ::<u128>();
        high_bits_differ::<Wide>();
    }
}
