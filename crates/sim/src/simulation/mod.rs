//! The deterministic world in which Paxos runs: processes, a network and a clock.
//!
//! A [`Cluster`] is a function of its [`Setup`] and of the [`Command`]s that it is given: it draws
//! from one seeded generator and reads no clock, so the same commands give the same [`Event`]s,
//! byte for byte, on every machine.
//!
//! # Time
//!
//! Time is virtual, in whole milliseconds. Processing takes none; a message to another process
//! takes a delay drawn evenly from the range of its link or of the network; a message to oneself
//! takes none, cannot be doubled, held or cut, and is lost only if the process crashes at that instant. At the same instant things happen in the
//! order in which they were sent or scheduled.
//!
//! With the network in hand ([`Network::hand`]) time is logical: nothing happens by itself, each act takes one unit, and
//! [`Cluster::possible`] lists what may come next.
//!
//! # What can go wrong
//!
//! Every fault is a [`Command`], and what came of it a [`Fact`] with its reason. A message may be
//! lost or doubled by chance, or taken out, doubled, delayed, held, released or delivered by hand;
//! it is lost if its link is cut when it leaves or when it arrives, or if the receiver is down
//! then. A process may crash, with what is durable or without, and restart. Whatever happens, a
//! message between two processes costs the same number of draws, so that changing one setting
//! leaves the chances of the others alone.
//!
//! The live monitor ([`Cluster::invariants`]) says at each instant which invariants hold.

mod advance;
mod by_hand;
mod chaos;
mod clock;
mod command;
mod envelope;
mod event;
mod execute;
mod known;
mod leases;
mod links;
mod network;
mod observe;
mod plan;
mod post;
mod process;
mod quorum_text;
mod reconfigure;
mod replicated_log;
mod rng;
mod schedule;
mod setup;
mod setup_error;
#[cfg(test)]
mod tests;
mod timers;
mod transit;
mod uneven;
mod waiting;
mod watch;
mod words;
mod workload;
mod world;

pub use command::{Command, Nth, Refusal, Selector};
pub use envelope::{Envelope, MessageId, Millis};
pub use event::{Event, Fact, LossReason, Stored};
pub use network::{Chance, DelayRange, Link, Network, NetworkChange};
pub use plan::Asked;
pub use process::Process;
pub use quorum_text::{read_quorums, read_shape, write_quorums};
pub use setup::{Backoff, ProcessSpec, Retry, Setup, as_read, is_name};
pub use setup_error::{ExtensionError, NAME_LIMIT, PROCESS_LIMIT, SetupError, WINDOW_LIMIT};
pub use uneven::{SET_LIMIT, Uneven, WEIGHT_LIMIT};
pub use watch::Failure;
pub use words::{Names, refusal, shorten_value};

#[doc(hidden)]
pub use crate::base::is_blank;
pub use crate::base::{Phrase, Roles, Token, shorten, shorten_name, visible};
pub use crate::protocol::{Obstacle, PrepareTo};
pub use world::Cluster;
