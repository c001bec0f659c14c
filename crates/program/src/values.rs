//! The colors of a run's proposed values.

use std::rc::Rc;

use paxos_sim::base::ProcessId;
use paxos_view::view::hues::HUES;

use crate::program::Program;

/// The first proposed values, as JSON, each with a hue (color index) of its own. Once the hues run out, further values
/// are not recorded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Values(Rc<[(String, usize)]>);

impl Values {
    /// Returns a copy with one more proposed value. The value gets the hue of its proposer, unless another value has
    /// that hue.
    pub fn with(&self, program: &Program, proposer: ProcessId, value: &str) -> Self {
        let (json, proposers) = (
            serde_json::Value::from(value).to_string(),
            program.having(|it| it.proposer),
        );
        let own_hue = proposers.iter().position(|it| *it == proposer);
        // Try the proposer's hue, and then all hues, starting after those of the proposers.
        let mut hues = own_hue
            .into_iter()
            .chain(proposers.len()..proposers.len() + HUES)
            .map(|it| it % HUES);
        let free = hues.find(|hue| self.0.iter().all(|it| it.1 != *hue));
        let new = free.filter(|_| self.0.iter().all(|it| it.0 != json));
        Self(
            self.0
                .iter()
                .cloned()
                .chain(new.map(|hue| (json, hue)))
                .collect(),
        )
    }

    /// Returns the hue of the first value that a text mentions.
    pub fn hue(&self, text: &str) -> Option<usize> {
        let found = self
            .0
            .iter()
            .filter_map(|(json, hue)| Some((text.find(json)?, *hue)));
        Some(found.min()?.1)
    }
}
