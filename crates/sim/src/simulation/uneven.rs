//! Quorums that are more than a number: acceptors that weigh more than others, and sets.

use crate::base::{ProcessId, ProcessSet, Quorum, QuorumError, Quorums};

/// The most that one acceptor can weigh.
pub const WEIGHT_LIMIT: u16 = 100;
/// The most sets that can be quorums of a phase.
pub const SET_LIMIT: usize = 256;

/// What makes quorums other than any so many acceptors; nothing, as a rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Uneven {
    /// Who does not weigh 1, and how much instead. A size is then what a quorum weighs.
    pub weights: Vec<(ProcessId, u16)>,
    /// The sets of which one has to promise; none if the size decides.
    pub promises: Vec<ProcessSet>,
    /// The same of votes.
    pub votes: Vec<ProcessSet>,
}

impl Uneven {
    /// Whether sizes alone decide.
    pub fn is_none(&self) -> bool {
        *self == Self::default()
    }

    /// The quorums of these acceptors, with these sizes where there are no sets. One that is not given is
    /// more than half.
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

    /// The same after processes got other ids; who has none any more is gone.
    pub fn map_ids(&mut self, to: &dyn Fn(ProcessId) -> Option<ProcessId>) {
        let weights = std::mem::take(&mut self.weights).into_iter();
        self.weights = weights
            .filter_map(|(id, weight)| Some((to(id)?, weight)))
            .collect();
        for sets in [&mut self.promises, &mut self.votes] {
            for set in sets.iter_mut() {
                *set = set.iter().filter_map(to).collect();
            }
            // Without its last member a set would be a quorum of nobody.
            sets.retain(|set| !set.is_empty());
        }
    }
}
