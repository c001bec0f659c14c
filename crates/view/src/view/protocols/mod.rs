//! Tells the drawing code how the processes, messages and steps of each protocol are shown, by implementing the trait
//! `Described`.
//!
//! | file | purpose |
//! |---|---|
//! | `single` | the texts and tables for single-decree Paxos, and for a simpler protocol in which an acceptor's first vote is final |
//! | `multi` | the texts and tables for Multi-Paxos |
//! | `any` | implements `Described` for the built-in protocols, by calling `single` or `multi` |
//! | `actor` | implements `Described` for a protocol that the user wrote |
//! | `turns` | picks the steps that change the course of a run, for the sandbox's caption |
//! | `evidence` | extracts the promises, proposals and votes of one slot, to explain two chosen values |
//! | `featured` | the bugs that the page lists first |
//! | `registry` | looks up a built-in protocol's `Profile`: the roles, settings and pseudocode that the web page offers |

mod actor;
mod any;
pub(crate) mod evidence;
pub mod featured;
pub(crate) mod multi;
pub mod registry;
pub(crate) mod single;
pub(crate) mod turns;
