//! The second stage of trace validation: checks a parsed trace, the logged steps of a user's implementation, against
//! the rules of Paxos.
//!
//! `validator` runs the checks on the sorted tables of `index`, and each check reports a `finding` for a step that the
//! trace does not justify. `acceptors`, `proposers` and `learners` check each role's rules, and `causal` checks that
//! the steps have an order in which each follows the steps that justify it.

mod acceptors;
mod causal;
pub(super) mod finding;
pub(super) mod index;
mod learners;
pub(super) mod promises;
pub(super) mod proposers;
mod register;
pub(super) mod validator;
