//! The state of the network links between processes: which are cut, and which have their own delay.

use std::sync::Arc;

use litemap::LiteMap;

use crate::base::{ProcessId, ProcessSet};

use super::{DelayRange, Link};

/// The cuts and delays of all links. A process always reaches itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Links {
    /// For each sender, the processes that it cannot reach. Empty if nothing is cut. Senders in the same partition
    /// group share one set, so a set may contain its own sender.
    cut: Vec<Arc<ProcessSet>>,
    delays: LiteMap<(ProcessId, ProcessId), DelayRange>,
}

impl Links {
    pub(super) fn is_cut(&self, from: ProcessId, to: ProcessId) -> bool {
        let cut = self.cut.get(usize::from(from.0));
        // Check `from != to` first, because a shared set may contain the sender itself.
        from != to && cut.is_some_and(|cut| cut.contains(to))
    }

    /// Returns, for each sender, the processes that it cannot reach. Empty if nothing is cut.
    pub(super) fn all_cut(&self) -> &[Arc<ProcessSet>] {
        &self.cut
    }

    pub(super) fn any_cut(&self) -> bool {
        let mut all = (0..).map(ProcessId).zip(&self.cut);
        all.any(|(me, cut)| !cut.is_empty_but_for(me))
    }

    pub(super) fn cut(&mut self, link: Link) {
        for (from, to) in link.directions() {
            let index = usize::from(from.0);
            // The list grows only as needed, because most runs cut few links or none.
            if index >= self.cut.len() {
                self.cut.resize(index + 1, Arc::default());
            }
            Arc::make_mut(&mut self.cut[index]).insert(to);
        }
    }

    pub(super) fn heal(&mut self, link: Link) {
        for (from, to) in link.directions() {
            if let Some(cut) = self.cut.get_mut(usize::from(from.0)) {
                Arc::make_mut(cut).remove(to);
            }
        }
    }

    pub(super) fn heal_all(&mut self) {
        self.cut.clear();
    }

    /// Returns the links after a partition, which replaces all earlier cuts. `joined` lists the processes that have
    /// joined, in id order. Two of them can communicate only if they share a group.
    pub(super) fn partition(&self, groups: &[Vec<ProcessId>], joined: &[ProcessId]) -> Self {
        let all: ProcessSet = joined.iter().copied().collect();
        let all = Arc::new(all);
        // Start with every process cut from all others, and then reconnect the members of each group.
        let count = joined.last().map_or(0, |last| usize::from(last.0) + 1);
        let mut cut = vec![Arc::default(); count];
        for me in joined {
            cut[usize::from(me.0)] = all.clone();
        }
        for group in groups {
            let members: ProcessSet = group.iter().copied().collect();
            let mut others = ProcessSet::clone(&all);
            others.remove_all(&members);
            let others = Arc::new(others);
            for from in group {
                let cut_off = &mut cut[usize::from(from.0)];
                // Members of only one group share its set. A member of several groups gets its own, and reaches all of
                // them.
                if Arc::ptr_eq(cut_off, &all) {
                    *cut_off = others.clone();
                } else if !Arc::ptr_eq(cut_off, &others) {
                    Arc::make_mut(cut_off).remove_all(&members);
                }
            }
        }
        // A partition does not change delays.
        let delays = self.delays.clone();
        Self { cut, delays }
    }

    /// Returns whether the same links are cut.
    pub(super) fn same_cuts(&self, other: &Self) -> bool {
        let none = Arc::default();
        (0..self.cut.len().max(other.cut.len())).all(|index| {
            let [one, two] = [self, other].map(|its| its.cut.get(index).unwrap_or(&none));
            Arc::ptr_eq(one, two) || one.is_equal_but_for(two, ProcessId(index as u16))
        })
    }

    pub(super) fn delay(&self, from: ProcessId, to: ProcessId) -> Option<DelayRange> {
        // A fast path: this runs for every message, and most runs have no link delays.
        if self.delays.is_empty() {
            return None;
        }
        self.delays.get(&(from, to)).copied()
    }

    pub(super) fn set_delay(&mut self, link: Link, delay: Option<DelayRange>) {
        for direction in link.directions() {
            match delay {
                Some(delay) => self.delays.insert(direction, delay),
                None => self.delays.remove(&direction),
            };
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    const P: ProcessId = ProcessId(0);
    const A: ProcessId = ProcessId(1);
    const B: ProcessId = ProcessId(2);

    #[test]
    fn each_direction_of_a_link_is_cut_and_healed_separately() {
        let mut links = Links::default();
        links.cut(Link::both_ways(P, A));
        links.heal(Link::one_way(A, P));
        assert!(links.is_cut(P, A) && !links.is_cut(A, P));
        let cuts = links.all_cut().iter().map(|cut| cut.iter().collect());
        assert_eq!(cuts.collect::<Vec<Vec<_>>>(), [vec![A], vec![]]);
        links.heal(Link::both_ways(P, A));
        assert!(!links.any_cut());
        assert!(
            links.same_cuts(&Links::default()),
            "an empty set is not a cut"
        );
    }

    #[test]
    fn partition_replaces_earlier_cuts_and_groups_may_overlap() {
        let mut before = Links::default();
        before.cut(Link::both_ways(P, A));
        let links = before.partition(&[vec![P, A], vec![A, B]], &first(4));
        assert!(!links.is_cut(P, A), "they share a group now");
        assert!(!links.is_cut(B, A) && links.is_cut(P, B) && links.is_cut(B, P));
        assert!(
            links.is_cut(ProcessId(3), P),
            "a process in no group is isolated"
        );
        assert!(
            !links.is_cut(ProcessId(3), ProcessId(3)),
            "it reaches itself"
        );
    }

    fn first(count: u16) -> Vec<ProcessId> {
        (0..count).map(ProcessId).collect()
    }

    #[test]
    fn members_of_a_group_share_one_set() {
        let groups: Vec<Vec<_>> = [0..400, 400..900]
            .map(|ids| ids.map(ProcessId).collect())
            .into();
        let links = Links::default().partition(&groups, &first(1_000));
        let sets: BTreeSet<_> = links.all_cut().iter().map(Arc::as_ptr).collect();
        assert_eq!(sets.len(), 3, "two groups, and those in none");
        assert!(links.is_cut(ProcessId(950), ProcessId(951)));
        assert!(!links.is_cut(ProcessId(950), ProcessId(950)));
    }

    #[test]
    fn partition_equals_cutting_its_links_one_by_one() {
        let mut one_by_one = Links::default();
        for (from, to) in [(0, 1), (0, 2), (1, 2)] {
            one_by_one.cut(Link::both_ways(ProcessId(from), ProcessId(to)));
        }
        let partition = Links::default().partition(&[], &first(3));
        assert!(partition.same_cuts(&one_by_one) && one_by_one.same_cuts(&partition));
        let alone = Links::default().partition(&[], &first(1));
        assert!(!alone.any_cut() && alone.same_cuts(&Links::default()));
        one_by_one.heal(Link::one_way(A, B));
        assert!(!partition.same_cuts(&one_by_one));
    }

    #[test]
    fn link_delay_can_be_set_and_reset() {
        let slow = DelayRange::new(500, 600).unwrap();
        let mut links = Links::default();
        links.set_delay(Link::one_way(P, A), Some(slow));
        assert_eq!(links.delay(P, A), Some(slow));
        assert_eq!(links.delay(A, P), None);
        links.set_delay(Link::both_ways(P, A), None);
        assert_eq!(links.delay(P, A), None);
    }
}
