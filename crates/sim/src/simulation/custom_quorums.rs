//! Settings for quorums that are not just a number of acceptors: weights and explicit sets.

use crate::base::{ProcessId, ProcessSet, Quorum, QuorumError, Quorums};

/// The maximum weight of an acceptor.
pub const WEIGHT_LIMIT: u16 = 100;
/// The maximum number of explicit quorum sets per phase.
pub const SET_LIMIT: usize = 256;

/// The weights and explicit quorum sets of a setup. They make quorums *uneven*: by default there are none, and all
/// acceptors count equally.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Uneven {
    /// The weights of individual acceptors. An acceptor that is not listed has weight 1. With weights, a quorum size is
    /// a total weight.
    pub weights: Vec<(ProcessId, u16)>,
    /// The explicit quorums of phase 1. If this is empty, the quorum size applies.
    pub promises: Vec<ProcessSet>,
    /// The explicit quorums of phase 2. If this is empty, the quorum size applies.
    pub votes: Vec<ProcessSet>,
}

impl Uneven {
    /// Returns whether there are no weights and no explicit sets.
    pub fn is_none(&self) -> bool {
        *self == Self::default()
    }

    /// Builds the quorums of these acceptors. A phase without explicit sets uses its size, which defaults to more than
    /// half of the total weight.
    pub(super) fn quorums(
        &self,
        acceptors: ProcessSet,
        phase1: Option<u16>,
        phase2: Option<u16>,
    ) -> Result<Quorums, QuorumError> {
        let range = 1..=WEIGHT_LIMIT;
        let wrong =
            |(id, weight): &&(ProcessId, u16)| !range.contains(weight) || !acceptors.contains(*id);
        if let Some(&(process, _)) = self.weights.iter().find(wrong) {
            return Err(QuorumError::Weight { process });
        }
        for (phase, sets) in [(1, self.promises.len()), (2, self.votes.len())] {
            if sets > SET_LIMIT {
                return Err(QuorumError::TooMany { phase, sets });
            }
        }
        let quorum = |size: Option<u16>, sets: &[ProcessSet]| {
            if !sets.is_empty() {
                return Quorum::Sets(sets.to_vec());
            }
            if self.weights.is_empty() {
                return Quorum::Size(size.unwrap_or(acceptors.len() / 2 + 1));
            }
            let weighed = |need| Quorum::Weight {
                need,
                weights: self.weights.clone(),
            };
            let (all, _) = weighed(0).count(&acceptors);
            weighed(size.unwrap_or(all / 2 + 1))
        };
        let promises = quorum(phase1, &self.promises);
        let votes = quorum(phase2, &self.votes);
        Quorums::new(acceptors, promises, votes)
    }

    /// Translates the process ids with `to`, and removes any process that maps to `None`.
    pub fn map_ids(&mut self, to: &dyn Fn(ProcessId) -> Option<ProcessId>) {
        let weights = std::mem::take(&mut self.weights).into_iter();
        self.weights = weights
            .filter_map(|(id, weight)| Some((to(id)?, weight)))
            .collect();
        for sets in [&mut self.promises, &mut self.votes] {
            for set in sets.iter_mut() {
                *set = set.iter().filter_map(to).collect();
            }
            // Drop the sets that have become empty, because an empty set is not a valid quorum.
            sets.retain(|set| !set.is_empty());
        }
    }
}
