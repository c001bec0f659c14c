//! The graph that the search walks.

use crate::protocol::InvariantSet;

use super::key::Key;

/// All states of a model and the steps between them.
pub trait Space: Sync {
    /// A packed state; the initial one is the default.
    type Key: Key;
    /// What a step is called.
    type Action: Copy + Send;

    /// Whether every step sends a message that was not sent before. A state is then reached by
    /// paths of one length only, so that only states of the same depth can be equal.
    fn is_graded(&self) -> bool;

    /// Hands over every step that changes the state: what it is, where it leads, and what of the
    /// property the step itself breaks.
    fn steps(&self, state: Self::Key, each: impl FnMut(Self::Action, Self::Key, InvariantSet));

    /// What of the property is broken in a state.
    fn broken(&self, state: Self::Key) -> InvariantSet;

    /// Whether a value is chosen in a state.
    fn has_choice(&self, state: Self::Key) -> bool;

    /// Whether a rest is looked for in which nothing is chosen.
    fn wants_rest(&self) -> bool;

    /// Whether a state is a rest although this step leads on: nobody has to take it.
    fn may_stop(&self, action: &Self::Action) -> bool;

    /// Whether a state is the one that is looked for.
    fn is_wanted(&self, _: Self::Key) -> bool {
        false
    }

    /// Whether [`Space::canonical`] has anything to do.
    fn is_symmetric(&self) -> bool;

    /// The one that stands for all states that differ only in names.
    fn canonical(&self, state: Self::Key) -> Self::Key;
}
