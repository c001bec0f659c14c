//! The interface between a model and the search: a graph whose nodes are packed states and whose edges are steps.

use crate::protocol::InvariantSet;

use super::key::Key;

/// All states of a model and the steps between them.
pub trait Space: Sync {
    /// A packed state. The default key is the initial state.
    type Key: Key;
    /// The type that describes a step.
    type Action: Copy + Send;

    /// Returns whether all paths to a state have the same length, as when every step sends a new message. Only states
    /// of the same depth can then be equal, so the search can forget the states at lower depths.
    fn is_graded(&self) -> bool;

    /// Calls `each` for every step that changes the state, with its action, its successor, and the checked invariants
    /// that the step itself violates.
    fn steps(&self, state: Self::Key, each: impl FnMut(Self::Action, Self::Key, InvariantSet));

    /// Returns the checked invariants that a state violates.
    fn broken(&self, state: Self::Key) -> InvariantSet;

    /// Returns whether a value is chosen in a state.
    fn has_chosen_value(&self, state: Self::Key) -> bool;

    /// Returns whether the target of the search is a terminal state in which nothing is chosen. See
    /// [`Space::is_optional`].
    fn wants_terminal_state(&self) -> bool;

    /// Returns whether a run may end without taking this step, because the step's process is allowed to stop or the
    /// step is a fault. A state is *terminal* if all its steps are optional.
    fn is_optional(&self, action: &Self::Action) -> bool;

    /// Returns whether a state is the target of the search.
    fn is_wanted(&self, _: Self::Key) -> bool {
        false
    }

    /// Returns whether symmetry reduction is on, so that [`Space::canonical`] can change a state.
    fn is_symmetric(&self) -> bool;

    /// Returns the representative of all states that differ from this one only in the names of acceptors or values.
    fn canonical(&self, state: Self::Key) -> Self::Key;
}
