//! Which acceptors are enough, where that is more than a number. Sets of acceptors are bits here.

/// The most acceptors of which every set can be weighed.
pub const WEIGHED_LIMIT: u32 = 16;

/// The sets that are a quorum of a phase; whatever contains one is a quorum, too.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sets(pub Vec<u32>);

impl Sets {
    /// Whether sizes decide.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether these are a quorum, of which there are so many if sizes decide.
    #[inline(always)]
    pub(super) fn has(&self, size: u32, who: u64) -> bool {
        match self.0.is_empty() {
            true => who.count_ones() >= size,
            false => self.contained_in(who).is_some(),
        }
    }

    /// The first of them all of whose members are among these.
    #[cold]
    #[doc(hidden)]
    pub fn contained_in(&self, who: u64) -> Option<u32> {
        let mut sets = self.0.iter();
        sets.find(|set| u64::from(**set) & !who == 0).copied()
    }

    /// The smallest sets of acceptors that weigh so much together.
    pub fn weighing(need: u32, weights: &[u32]) -> Self {
        let weight = |set: u32| {
            let members = weights.iter().enumerate();
            let members = members.filter(|(place, _)| set >> place & 1 == 1);
            members.map(|(_, weight)| weight).sum::<u32>()
        };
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
