//! The fault injector of the random tests.

pub use paxos_playground::nemesis::Nemesis;
