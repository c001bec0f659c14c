//! Which sets of acceptors are enough to go on.

use std::fmt;

use super::{ProcessId, ProcessSet};

/// What makes a quorum in one phase. Whatever contains a quorum is one, too.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quorum {
    /// Any so many acceptors.
    Size(u16),
    /// Any acceptors that weigh so much together.
    Weight {
        /// How much it takes.
        need: u16,
        /// Who does not weigh 1, and how much instead.
        weights: Vec<(ProcessId, u16)>,
    },
    /// One of these sets.
    Sets(Vec<ProcessSet>),
}

impl Quorum {
    /// How much of a quorum these are, and how much one takes: acceptors, or what they weigh. Of several
    /// sets it is the one that misses the fewest.
    pub fn count(&self, members: &ProcessSet) -> (u16, u16) {
        match self {
            Quorum::Size(need) => (members.len(), *need),
            Quorum::Weight { need, weights } => {
                let heavy = weights.iter().filter(|(id, _)| members.contains(*id));
                let more: u16 = heavy.map(|(_, weight)| weight - 1).sum();
                (members.len() + more, *need)
            }
            Quorum::Sets(sets) => {
                let counts = sets.iter().map(|set| {
                    let here = set.iter().filter(|&id| members.contains(id));
                    (here.count() as u16, set.len())
                });
                let least = counts.min_by_key(|(have, need)| need - have);
                least.unwrap_or((0, 1))
            }
        }
    }

    /// Whether these are a quorum.
    pub fn is_filled_by(&self, members: &ProcessSet) -> bool {
        let (have, need) = self.count(members);
        have >= need
    }

    /// The fewest acceptors that can be one; of these acceptors all, if none of them are.
    pub fn fewest(&self, acceptors: &ProcessSet) -> u16 {
        match self {
            Quorum::Size(need) => *need,
            Quorum::Weight { .. } => {
                let some = self.within(acceptors);
                some.map_or(acceptors.len(), |some| some.len())
            }
            Quorum::Sets(sets) => sets.iter().map(ProcessSet::len).min().unwrap_or(0),
        }
    }

    /// A quorum among these, if there is one.
    fn within(&self, members: &ProcessSet) -> Option<ProcessSet> {
        if let Quorum::Sets(sets) = self {
            let mut sets = sets.iter();
            return sets
                .find(|set| set.iter().all(|id| members.contains(id)))
                .cloned();
        }
        let mut all: Vec<ProcessId> = members.iter().collect();
        if let Quorum::Weight { weights, .. } = self {
            all.sort_by_cached_key(|id| u64::MAX - u64::from(weight(weights, *id)));
        }
        let mut some = ProcessSet::new();
        for id in all {
            if self.is_filled_by(&some) {
                break;
            }
            some.insert(id);
        }
        self.is_filled_by(&some).then_some(some)
    }
}

fn weight(weights: &[(ProcessId, u16)], id: ProcessId) -> u16 {
    let own = weights.iter().find(|(who, _)| *who == id);
    own.map_or(1, |(_, weight)| *weight)
}

/// The acceptors of the configuration and what makes a quorum of them in each phase.
///
/// The acceptors are those of the configuration, crashed ones included: who is up at the moment
/// never counts, or two halves of a cut cluster would both believe themselves complete.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorums {
    acceptors: ProcessSet,
    promises: Quorum,
    votes: Quorum,
}

/// What makes a quorum of a phase, 1 or 2, cannot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuorumError {
    /// A size is 0 or more than there are acceptors, or than they weigh.
    Size {
        /// 1 or 2.
        phase: u8,
        /// What was asked for.
        size: u16,
        /// The most there can be.
        most: u16,
        /// Whether acceptors are weighed.
        weighed: bool,
    },
    /// A set is empty, or there is none.
    Empty {
        /// 1 or 2.
        phase: u8,
    },
    /// There are too many sets.
    TooMany {
        /// 1 or 2.
        phase: u8,
        /// How many.
        sets: usize,
    },
    /// Somebody weighs nothing or too much, or is no acceptor.
    Weight {
        /// Who.
        process: ProcessId,
    },
    /// A set names a process that is no acceptor.
    Stranger {
        /// 1 or 2.
        phase: u8,
        /// The process.
        process: ProcessId,
    },
}

impl fmt::Display for QuorumError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Size {
                phase,
                size,
                most,
                weighed,
            } => {
                let what = match weighed {
                    true => "the total weight of the acceptors",
                    false => "the number of acceptors",
                };
                write!(
                    f,
                    "quorum.phase{phase} is {size} but must be from 1 to {what}, {most}"
                )
            }
            Self::Empty { phase } => write!(f, "quorum.phase{phase} contains an empty set"),
            Self::TooMany { phase, sets } => {
                write!(f, "quorum.phase{phase} has too many sets ({sets})")
            }
            Self::Weight { .. } => write!(
                f,
                "quorum.weights has a weight out of range or names a process that is not an acceptor"
            ),
            Self::Stranger { phase, .. } => {
                write!(
                    f,
                    "quorum.phase{phase} names a process that is not an acceptor"
                )
            }
        }
    }
}

impl std::error::Error for QuorumError {}

impl Quorums {
    /// More than half of the acceptors in both phases. Of no acceptors nobody can be more than
    /// half, so that nothing is ever chosen.
    pub fn majority(acceptors: ProcessSet) -> Self {
        // Any two majorities share an acceptor, which is what the proof needs of quorums.
        let size = acceptors.len() / 2 + 1;
        Self {
            acceptors,
            promises: Quorum::Size(size),
            votes: Quorum::Size(size),
        }
    }

    /// Any sizes that the acceptors can fill.
    ///
    /// # Errors
    /// As [`Quorums::new`].
    pub fn sized(acceptors: ProcessSet, phase1: u16, phase2: u16) -> Result<Self, QuorumError> {
        Self::new(acceptors, Quorum::Size(phase1), Quorum::Size(phase2))
    }

    /// Any quorums that the acceptors can fill. That they need not meet ([`Quorums::apart`]) is allowed:
    /// to see what breaks is what the playground is for.
    ///
    /// # Errors
    /// If a size is 0 or larger than the number of acceptors, or a set is empty or names others.
    pub fn new(
        acceptors: ProcessSet,
        promises: Quorum,
        votes: Quorum,
    ) -> Result<Self, QuorumError> {
        // A quorum of nobody would choose without a vote, and one that cannot be filled never.
        for (phase, quorum) in [(1, &promises), (2, &votes)] {
            if let Quorum::Sets(sets) = quorum {
                if sets.is_empty() || sets.iter().any(ProcessSet::is_empty) {
                    return Err(QuorumError::Empty { phase });
                }
                let mut all = sets.iter().flat_map(ProcessSet::iter);
                if let Some(process) = all.find(|&id| !acceptors.contains(id)) {
                    return Err(QuorumError::Stranger { phase, process });
                }
                continue;
            }
            let (most, size) = quorum.count(&acceptors);
            if size == 0 || size > most {
                return Err(QuorumError::Size {
                    phase,
                    size,
                    most,
                    weighed: matches!(quorum, Quorum::Weight { .. }),
                });
            }
        }
        Ok(Self {
            acceptors,
            promises,
            votes,
        })
    }

    /// Everybody who may promise and vote.
    pub fn acceptors(&self) -> &ProcessSet {
        &self.acceptors
    }

    /// Who has to promise.
    pub fn promises(&self) -> &Quorum {
        &self.promises
    }

    /// Who has to vote.
    pub fn votes(&self) -> &Quorum {
        &self.votes
    }

    /// How many promises phase 1 needs at least.
    pub fn phase1(&self) -> u16 {
        self.promises.fewest(&self.acceptors)
    }

    /// How many votes phase 2 needs at least.
    pub fn phase2(&self) -> u16 {
        self.votes.fewest(&self.acceptors)
    }

    /// Whether this process may promise and vote.
    pub fn is_acceptor(&self, id: ProcessId) -> bool {
        self.acceptors.contains(id)
    }

    /// Whether every phase-1 quorum shares an acceptor with every phase-2 quorum, which is what
    /// safety rests on.
    pub fn intersect(&self) -> bool {
        self.apart().is_none()
    }

    /// A phase-1 quorum and a phase-2 quorum that have no acceptor in common, if there are two.
    pub fn apart(&self) -> Option<(ProcessSet, ProcessSet)> {
        let others = |set: &ProcessSet| {
            let mut others = self.acceptors.clone();
            others.remove_all(set);
            others
        };
        match (&self.promises, &self.votes) {
            (Quorum::Sets(sets), votes) => sets
                .iter()
                .find_map(|set| Some((set.clone(), votes.within(&others(set))?))),
            (promises, Quorum::Sets(sets)) => sets
                .iter()
                .find_map(|set| Some((promises.within(&others(set))?, set.clone()))),
            // More than all acceptors together: then any two quorums share one, whichever they are.
            (Quorum::Size(one), Quorum::Size(two)) => {
                let apart = u32::from(*one) + u32::from(*two) <= u32::from(self.acceptors.len());
                let mut all = self.acceptors.iter();
                apart.then(|| {
                    let promises = all.by_ref().take(usize::from(*one)).collect();
                    (promises, all.take(usize::from(*two)).collect())
                })
            }
            (promises, votes) => self.weighed_apart(promises, votes, others),
        }
    }

    /// The same where acceptors are weighed: those that weigh just enough for one phase leave the most for
    /// the other.
    fn weighed_apart(
        &self,
        promises: &Quorum,
        votes: &Quorum,
        others: impl Fn(&ProcessSet) -> ProcessSet,
    ) -> Option<(ProcessSet, ProcessSet)> {
        let (all, need) = promises.count(&self.acceptors);
        // For each weight some acceptors that have it together, if there are any.
        let mut weighing: Vec<Option<ProcessSet>> = vec![None; usize::from(all) + 1];
        weighing[0] = Some(ProcessSet::new());
        for id in self.acceptors.iter() {
            let own = promises.count(&[id].into_iter().collect()).0;
            for weight in (own..=all).rev() {
                if weighing[usize::from(weight)].is_none()
                    && let Some(mut set) = weighing[usize::from(weight - own)].clone()
                {
                    set.insert(id);
                    weighing[usize::from(weight)] = Some(set);
                }
            }
        }
        let enough = weighing.into_iter().skip(usize::from(need)).flatten();
        let mut enough = enough.filter_map(|set| Some((votes.within(&others(&set))?, set)));
        enough.next().map(|(votes, promises)| (promises, votes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn acceptors(count: u16) -> ProcessSet {
        (0..count).map(ProcessId).collect()
    }

    fn set(ids: &[u16]) -> ProcessSet {
        ids.iter().copied().map(ProcessId).collect()
    }

    fn sets(sets: &[&[u16]]) -> Quorum {
        Quorum::Sets(sets.iter().map(|ids| set(ids)).collect())
    }

    #[test]
    fn a_majority_is_more_than_half() {
        for (count, size) in [(1, 1), (2, 2), (3, 2), (4, 3), (5, 3), (101, 51)] {
            let quorums = Quorums::majority(acceptors(count));
            assert_eq!((quorums.phase1(), quorums.phase2()), (size, size));
            assert!(quorums.intersect());
        }
    }

    #[test]
    fn without_acceptors_a_quorum_is_out_of_reach() {
        let none = Quorums::majority(acceptors(0));
        assert!(none.phase1() > none.acceptors().len());
        assert!(Quorums::sized(acceptors(0), 0, 0).is_err());
    }

    #[test]
    fn flexible_quorums_intersect_exactly_when_they_overfill_the_cluster() {
        let intersect = |a, b| Quorums::sized(acceptors(4), a, b).unwrap().intersect();
        assert!(intersect(3, 2));
        assert!(intersect(4, 1));
        assert!(!intersect(2, 2));
        assert!(!intersect(3, 1));
        let two = Quorums::sized(acceptors(4), 2, 2).unwrap();
        assert_eq!(two.apart(), Some((set(&[0, 1]), set(&[2, 3]))));
    }

    #[test]
    fn impossible_sizes_are_errors_that_name_the_field() {
        let error = Quorums::sized(acceptors(3), 2, 4).unwrap_err();
        assert_eq!(
            error.to_string(),
            "quorum.phase2 is 4 but must be from 1 to the number of acceptors, 3"
        );
        assert!(Quorums::sized(acceptors(3), 0, 2).is_err());
        let new = |promises| Quorums::new(acceptors(3), promises, Quorum::Size(2)).unwrap_err();
        assert!(matches!(new(sets(&[&[0], &[]])), QuorumError::Empty { .. }));
        assert!(matches!(
            new(sets(&[&[0, 3]])),
            QuorumError::Stranger { .. }
        ));
    }

    #[test]
    fn a_grid_meets_row_by_column_and_two_rows_are_apart() {
        let rows = || sets(&[&[0, 1], &[2, 3]]);
        let columns = sets(&[&[0, 2], &[1, 3]]);
        let grid = Quorums::new(acceptors(4), rows(), columns).unwrap();
        assert!(grid.intersect());
        assert_eq!(grid.promises().count(&set(&[0, 2, 3])), (2, 2));
        assert_eq!(grid.promises().count(&set(&[0, 2])), (1, 2));
        let torn = Quorums::new(acceptors(4), rows(), rows()).unwrap();
        assert_eq!(torn.apart(), Some((set(&[0, 1]), set(&[2, 3]))));
        let sized = Quorums::new(acceptors(4), Quorum::Size(2), rows()).unwrap();
        assert_eq!(sized.apart(), Some((set(&[2, 3]), set(&[0, 1]))));
    }

    #[test]
    fn who_weighs_more_counts_for_more() {
        let weighed = |need| Quorum::Weight {
            need,
            weights: vec![(ProcessId(0), 3)],
        };
        assert_eq!(weighed(4).count(&set(&[0, 2])), (4, 4));
        assert_eq!(weighed(4).count(&set(&[1, 2, 3])), (3, 4));
        // Together they weigh 6.
        let quorums = |one, two| Quorums::new(acceptors(4), weighed(one), weighed(two)).unwrap();
        assert!(quorums(4, 4).intersect());
        assert_eq!(quorums(3, 3).apart(), Some((set(&[0]), set(&[1, 2, 3]))));
        assert!(quorums(4, 3).intersect());
        assert_eq!((quorums(4, 3).phase1(), quorums(4, 3).phase2()), (2, 1));
        assert!(Quorums::new(acceptors(4), weighed(7), weighed(1)).is_err());
    }
}
