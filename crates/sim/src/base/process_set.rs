//! A bit set of processes, used for quorums, voters and partitions.

use super::ProcessId;

/// A set of processes that iterates in id order.
///
/// It is a bit set, so counting and comparing quorums is cheap, and no hash order can affect a run. The first 64 ids
/// need no allocation.
#[derive(Clone, Debug, Default)]
pub struct ProcessSet {
    /// The bits of ids 0 to 63.
    first: u64,
    /// The bits of all higher ids, 64 per word.
    rest: Vec<u64>,
}

/// Two sets are equal if they contain the same processes, regardless of how many words they have allocated.
impl PartialEq for ProcessSet {
    fn eq(&self, other: &Self) -> bool {
        // A set that once contained high ids has trailing zero words, which must not affect equality.
        let length = self.rest.len().max(other.rest.len());
        // The range is inclusive because word 0 is `first`, which is not part of `rest`.
        (0..=length).all(|index| self.word(index) == other.word(index))
    }
}

impl Eq for ProcessSet {}

impl ProcessSet {
    /// Creates an empty set.
    pub fn new() -> Self {
        Self::default()
    }

    /// Returns the bits of the 64 ids from `64 * index` on. They are 0 beyond the allocated words.
    fn word(&self, index: usize) -> u64 {
        match index.checked_sub(1) {
            None => self.first,
            Some(index) => self.rest.get(index).copied().unwrap_or(0),
        }
    }

    /// Like `word`, but grows the set if it does not have that word yet.
    fn word_mut(&mut self, index: usize) -> &mut u64 {
        let Some(index) = index.checked_sub(1) else {
            return &mut self.first;
        };
        if index >= self.rest.len() {
            self.rest.resize(index + 1, 0);
        }
        &mut self.rest[index]
    }

    fn words(&self) -> impl Iterator<Item = u64> + '_ {
        std::iter::once(self.first).chain(self.rest.iter().copied())
    }

    /// Returns the index of an id's word, and the mask of its bit in that word.
    fn place(id: ProcessId) -> (usize, u64) {
        (usize::from(id.0) / 64, 1 << (id.0 % 64))
    }

    /// Adds a process. Returns `false` if it was already in the set.
    pub fn insert(&mut self, id: ProcessId) -> bool {
        let (index, bit) = Self::place(id);
        let word = self.word_mut(index);
        let new = *word & bit == 0;
        *word |= bit;
        new
    }

    /// Removes a process. Returns `false` if it was not in the set.
    pub fn remove(&mut self, id: ProcessId) -> bool {
        let (index, bit) = Self::place(id);
        let was_present = self.contains(id);
        // Clear the bit only if it is set, because `word_mut` would grow the set to make room for an absent id.
        if was_present {
            *self.word_mut(index) &= !bit;
        }
        was_present
    }

    /// Returns whether the process is in the set.
    pub fn contains(&self, id: ProcessId) -> bool {
        let (index, bit) = Self::place(id);
        self.word(index) & bit != 0
    }

    /// Returns the number of processes in the set.
    pub fn len(&self) -> u16 {
        let ones: u32 = self.words().map(u64::count_ones).sum();
        u16::try_from(ones).expect("a cluster has fewer than 65,536 processes")
    }

    /// Returns whether the set is empty.
    pub fn is_empty(&self) -> bool {
        self.words().all(|word| word == 0)
    }

    /// Removes every process that is in `others`.
    pub fn remove_all(&mut self, others: &ProcessSet) {
        self.first &= !others.first;
        // `zip` stops at the shorter set, beyond which the sets have no process in common.
        for (word, other) in self.rest.iter_mut().zip(&others.rest) {
            *word &= !other;
        }
    }

    /// Returns whether the set contains no process other than `id`.
    pub fn is_empty_but_for(&self, id: ProcessId) -> bool {
        self.is_equal_but_for(&ProcessSet::new(), id)
    }

    /// Returns whether both sets contain the same processes, ignoring `id`.
    pub fn is_equal_but_for(&self, other: &ProcessSet, id: ProcessId) -> bool {
        let (place, bit) = Self::place(id);
        let length = self.rest.len().max(other.rest.len());
        (0..=length).all(|index| {
            let differ = self.word(index) ^ other.word(index);
            differ == 0 || (index == place && differ == bit)
        })
    }

    /// Removes all processes, but keeps the allocation.
    pub fn clear(&mut self) {
        self.first = 0;
        self.rest.clear();
    }

    /// Iterates over the processes, lowest id first.
    pub fn iter(&self) -> impl Iterator<Item = ProcessId> + '_ {
        self.words().enumerate().flat_map(|(index, mut word)| {
            std::iter::from_fn(move || {
                let bit = word.trailing_zeros() as usize;
                (word != 0).then(|| {
                    // Clear the lowest set bit, which is the one just found.
                    word &= word - 1;
                    ProcessId((index * 64 + bit) as u16)
                })
            })
        })
    }
}

impl FromIterator<ProcessId> for ProcessSet {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(ids: I) -> Self {
        let mut set = Self::new();
        for id in ids {
            set.insert(id);
        }
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn holds_each_process_once_and_in_order() {
        let mut set = ProcessSet::new();
        for id in [70, 3, 70, 64, 3] {
            set.insert(ProcessId(id));
        }
        assert_eq!(set.len(), 3);
        assert_eq!(
            set.iter().map(|id| id.0).collect::<Vec<_>>(),
            [3, 64, 70],
            "lowest id first, across words"
        );
        assert!(set.contains(ProcessId(64)));
        assert!(!set.contains(ProcessId(65)));
        assert!(!set.contains(ProcessId(900)), "beyond what is stored");
        assert!(set.remove(ProcessId(64)));
        assert!(!set.remove(ProcessId(64)) && !set.remove(ProcessId(900)));
        assert_eq!(set.len(), 2);
    }

    #[test]
    fn comparison_can_ignore_one_process() {
        let set = |ids: &[u16]| -> ProcessSet { ids.iter().map(|&id| ProcessId(id)).collect() };
        let mut large = set(&[1, 64, 130]);
        assert!(large.is_equal_but_for(&set(&[1, 130]), ProcessId(64)));
        assert!(set(&[1, 64]).is_equal_but_for(&set(&[1, 64, 130]), ProcessId(130)));
        assert!(!large.is_equal_but_for(&set(&[1]), ProcessId(64)));
        assert!(set(&[70]).is_empty_but_for(ProcessId(70)));
        assert!(!set(&[70, 71]).is_empty_but_for(ProcessId(70)));
        large.remove_all(&set(&[1, 130, 900]));
        assert_eq!(large, set(&[64]));
    }

    #[test]
    fn equality_ignores_spare_capacity() {
        let mut grown: ProcessSet = [ProcessId(200)].into_iter().collect();
        grown.clear();
        assert!(grown.is_empty());
        grown.insert(ProcessId(1));
        let fresh: ProcessSet = [ProcessId(1)].into_iter().collect();
        assert_eq!(grown, fresh);
        grown.insert(ProcessId(130));
        assert_ne!(grown, fresh);
        assert_ne!(fresh, grown);
    }
}
