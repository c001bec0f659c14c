//! The controls of the *sandbox*, the screen on which the user builds and drives a cluster. They are on and around the
//! picture of the cluster, and include the *cards*: the popovers of a selected process, message or network link.

mod action_rows;
pub mod cards;
pub mod inspector;
pub mod next_actions;
pub mod popover;
pub mod propose;
mod selection_bar;
pub mod suggestions;
