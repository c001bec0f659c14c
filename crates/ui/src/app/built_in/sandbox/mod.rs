//! The sandbox's controls that depend on the rules of Paxos.

pub mod cards;
pub mod conflict;
pub mod experiments;
pub mod quorums;
pub mod rules;
pub mod see_as;
pub mod status;
