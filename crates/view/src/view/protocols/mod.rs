//! The description of each protocol: how its processes, messages and steps are shown.
//!
//! | file | purpose |
//! |---|---|
//! | `single` | single-decree Paxos and first-vote-wins |
//! | `multi` | Multi-Paxos |
//! | `any` | the `Described` implementation that dispatches to those two |
//! | `actor` | the `Described` implementation for a user's own protocol |
//! | `registry` | the `Profile` of each built-in protocol |

mod actor;
mod any;
pub(crate) mod multi;
pub mod registry;
pub(crate) mod single;
