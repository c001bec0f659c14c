//! Quorums that are explicit sets of acceptors rather than a size. A set of acceptors is a bit set here.

/// The largest number of acceptors for weighted quorums, because [`Sets::weighing`] enumerates all their subsets.
pub const WEIGHED_LIMIT: u32 = 16;

/// The quorums of one phase, each a bit set of acceptors. Any superset of a listed quorum is a quorum too.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sets(pub Vec<u32>);

impl Sets {
    /// Returns whether there are no explicit sets, so that quorums are defined by their size.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether the acceptors in `who` are a quorum. `size` applies if there are no explicit sets.
    #[inline(always)]
    pub(super) fn has(&self, size: u32, who: u64) -> bool {
        match self.0.is_empty() {
            true => who.count_ones() >= size,
            false => self.contained_in(who).is_some(),
        }
    }

    /// Returns the first quorum that is a subset of `who`.
    #[cold]
    #[doc(hidden)]
    pub fn contained_in(&self, who: u64) -> Option<u32> {
        let mut sets = self.0.iter();
        sets.find(|set| u64::from(**set) & !who == 0).copied()
    }

    /// Returns the minimal sets of acceptors whose weights add up to at least `need`.
    pub fn weighing(need: u32, weights: &[u32]) -> Self {
        let weight = |set: u32| {
            let members = weights.iter().enumerate();
            let members = members.filter(|(place, _)| set >> place & 1 == 1);
            members.map(|(_, weight)| weight).sum::<u32>()
        };
        // A set is minimal if removing any one member takes its weight below `need`.
        let is_small = |set: u32| {
            let members = (0..weights.len()).filter(|place| set >> place & 1 == 1);
            members
                .into_iter()
                .all(|place| weight(set & !(1 << place)) < need)
        };
        let sets = (1_u32..1 << weights.len()).filter(|&set| weight(set) >= need);
        Self(sets.filter(|&set| is_small(set)).collect())
    }
}
