//! A deterministic simulator that runs a protocol on a faulty network, in virtual time.
//!
//! # The problem
//!
//! Bugs in consensus protocols need rare orderings of messages and crashes, which a real network does not reproduce on
//! demand. Here a whole cluster is one value, a [`Cluster`], whose state depends only on its [`Setup`] and on the
//! [`Command`]s that it was given. The same input gives the same [`Event`]s, byte for byte, on every machine. A run can
//! therefore be saved as a list of commands, and rewound by cloning a cluster and replaying.
//!
//! # Running a cluster
//!
//! 1. [`Cluster::new`] creates the processes that a setup lists.
//! 2. [`Cluster::apply`] executes a command now, such as a proposal or a crash. [`Cluster::schedule`] adds one to the
//!    *script*, the list of commands for later.
//! 3. [`Cluster::step`] and [`Cluster::run_until`] jump to each delivery, timer and scripted command in turn, and call
//!    the protocol's handlers.
//!
//! Each call appends events to a vector. A command that cannot be executed changes nothing, and its event says why.
//! [`Names`] turns an event into a sentence.
//!
//! # Time
//!
//! Time is virtual, in whole milliseconds, and handlers take none. A message's delay is drawn uniformly from the range
//! of its network link, or else from the default range. A message from a process to itself bypasses the network: it
//! arrives in the same instant, and is lost only if the process crashes first. Things that are due at the same instant
//! happen in the order in which they were sent or scheduled.
//!
//! Under *manual delivery* ([`Network::hand`]), nothing happens by itself and each action takes one unit of time.
//! [`Cluster::possible`] lists the actions that can come next.
//!
//! # Faults
//!
//! - The network loses and duplicates messages at random, and its random delays reorder them.
//! - A command can drop, duplicate, delay or deliver one message, or *hold* it in the network until it is released.
//! - A link can be cut in one or both directions. A message is lost if its link is cut when it is sent or when it
//!   arrives, or if its receiver is down when it arrives.
//! - A process can crash and restart. It keeps its durable state, unless the crash includes a storage fault.
//! - A process's clock can run slow, which matters only to leases.
//!
//! Messages are never corrupted or forged, and storage has no latency or partial writes.
//!
//! # Why it is deterministic
//!
//! All randomness comes from one seeded generator. The simulator reads no real clock, and never iterates over a hash
//! map. Sending a message takes the same number of random draws whatever happens to it. Changing the loss rate, for
//! example, therefore leaves the delays unchanged until the runs send different messages.
//!
//! # Observing a run
//!
//! The protocol's *observer* sees each step of each process as it happens. It reports [`Fact::Chosen`] at the instant
//! of the deciding vote, before any process knows, and [`Fact::Violated`] when an invariant first fails.
//! [`Cluster::invariants`] lists the state of each. A run follows only one schedule; the model checker explores all
//! schedules of a small, bounded model.

mod advance;
mod chaos;
mod clock;
mod cluster;
mod command;
mod custom_quorums;
mod envelope;
mod event;
mod execute;
mod leases;
mod links;
mod local_view;
mod manual_delivery;
mod network;
mod observe;
mod process;
mod prospects;
mod queue;
mod quorum_text;
mod reconfigure;
mod replicated_log;
mod rng;
mod rounds;
mod schedule;
mod sending;
mod sentences;
mod setup;
mod setup_error;
#[cfg(test)]
mod tests;
mod timers;
mod transit;
mod violations;
mod waiting;
mod workload;

pub use command::{Command, Nth, Refusal, Selector};
pub use custom_quorums::{SET_LIMIT, Uneven, WEIGHT_LIMIT};
pub use envelope::{Envelope, MessageId, Millis};
pub use event::{Event, Fact, LossReason, Stored};
pub use network::{Chance, DelayRange, Link, Network, NetworkChange};
pub use process::Process;
pub use queue::Asked;
pub use quorum_text::{read_quorums, read_shape, write_quorums};
pub use sentences::{Names, refusal, shorten_value};
pub use setup::{Backoff, ProcessSpec, Retry, Setup, as_read, is_name};
pub use setup_error::{ExtensionError, NAME_LIMIT, PROCESS_LIMIT, SetupError, WINDOW_LIMIT};
pub use violations::Failure;

#[doc(hidden)]
pub use crate::base::is_blank;
pub use crate::base::{Phrase, Roles, Token, shorten, shorten_name, visible};
pub use crate::protocol::{Obstacle, PrepareTo};
pub use cluster::Cluster;
