//! The second stage of trace validation: checks a parsed trace, the logged steps of a user's implementation, against
//! the rules of Paxos.
//!
//! - `validator` runs all checks, and picks the result that the verdict is about.
//! - `index` sorts the steps into the tables that the checks query.
//! - `finding` defines what a check reports: a step that the trace does not justify, and why.
//! - `acceptors`, `proposers` and `learners` check the rules of each role.
//! - `promises` decides which values a set of promises lets a proposer send.
//! - `causal` checks that the steps have an order in which each follows the steps that justify it.
//! - `register` recognizes traces of CASPaxos, which replaces chosen values on purpose and is not supported.

mod acceptors;
mod causal;
pub(super) mod finding;
pub(super) mod index;
mod learners;
pub(super) mod promises;
pub(super) mod proposers;
mod register;
pub(super) mod validator;
