//! Multi-Paxos: a replicated log of commands, and the servers that execute it.
//!
//! # The problem
//!
//! Servers that execute the same commands in the same order have the same state. They therefore agree on a log, whose
//! *slots* count from 1. Each slot is one instance of [single-decree Paxos](super::single), which you should read
//! first. Running both phases for each slot would take two round trips per command. Multi-Paxos runs phase 1 once for
//! all slots, after which each command takes only one.
//!
//! # The roles
//!
//! - A [`Leader`] is a proposer. It *leads* once a quorum has promised its ballot.
//! - An [`Acceptor`] stores one promise, which covers all slots, and one vote per slot.
//! - A [`Replica`] learns each slot from the votes, and executes the log in slot order. Every proposer has one.
//! - A [`Client`] sends commands for a key-value [`Store`], one at a time, and retries until it gets a reply.
//!
//! # The rules
//!
//! 1. To become leader, a server sends `Prepare` with a new ballot and the first slot that it does not know to be
//!    chosen.
//! 2. An acceptor that has promised only lower ballots sends a `Promise` with its latest vote in each slot from that
//!    one on.
//! 3. With promises from a quorum, the leader sends one `Accept` per slot, without waiting for earlier slots:
//!     - A slot with reported votes gets the value of the vote with the highest ballot.
//!     - A slot without one, but below a slot that has one, is a *gap* and gets the [`NOOP`].
//!     - The following slots get the clients' commands.
//! 4. An acceptor votes unless it has promised a higher ballot. It raises its promise to the vote's ballot, and sends
//!    `Accepted` to every replica.
//! 5. A replica executes a slot once it is chosen and all earlier slots are executed. A retried command can be chosen
//!    in two slots, so the replica skips a command that it has already executed.
//! 6. The server sends the client a `Reply` after it has executed the command.
//!
//! A replica that has missed votes catches up with `Ask` and `Tell` messages.
//!
//! # Why it is safe
//!
//! A promise for all slots is a single-decree promise for each of them, and the leader picks each slot's value by the
//! single-decree rule. Each slot therefore chooses at most one command, even if several servers believe that they lead.
//! Replicas execute the same commands in the same order, so they compute the same results.
//!
//! # Optional parts
//!
//! Each of these has its own explanation at the top of its source file.
//!
//! - **Election** (`election.rs`): the leader sends heartbeats, and a server that hears none starts a ballot.
//! - **Leases** (`lease.rs`): the leader answers reads from its own state, without using a slot.
//! - **Membership changes** (`member.rs`): a command in the log adds or removes servers.
//!
//! A [`Mutation`] breaks one of the rules, to show why it is needed, or replaces it with a safe variant.
//!
//! # Not implemented
//!
//! There are no snapshots, so the log and the set of executed commands only grow. Each `Accept` carries one command,
//! without batching.
//!
//! # Sources
//!
//! L. Lamport, *Paxos Made Simple* (2001), section 3. R. van Renesse and D. Altinbuken, *Paxos Made Moderately Complex*
//! (2015), for replicas and retried commands. T. Chandra, R. Griesemer and J. Redstone, *Paxos Made Live* (2007), for
//! leases.

mod acceptor;
mod client;
mod config;
mod election;
mod leader;
mod lease;
mod member;
mod message;
mod mutations;
mod node;
mod observer;
mod property;
mod protocol;
mod replica;
mod results;
mod sentences;
mod step;
mod store;
mod summary;

pub use acceptor::{Acceptor, AcceptorStep};
pub use client::{Client, ClientStep};
pub use config::Config;
pub use leader::{Leader, LeaderStep, Phase, Source};
pub use lease::{Lease, LeaseStep};
pub use member::{Member, MemberStep};
pub use message::{Message, SlotVote};
pub use mutations::{Mutation, Mutations};
pub use node::Node;
pub use observer::{Observer, Operation, Told};
pub use property::Property;
pub use protocol::Multi;
pub use replica::{Replica, ReplicaStep, Slot};
pub use step::Step;
pub use store::{KEY_LIMIT, NoCommand, Request, Store};

use crate::base::{Value, named_enum};

/// The command that does nothing, with which a leader fills a gap. It is the first value of every Multi-Paxos run.
pub const NOOP: Value = Value(0);

struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// How closely the model checker's leaders follow a real implementation. With correct rules, every style guarantees
    /// agreement in each slot.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Style: Row {
        /// Slots are independent: a leader may propose any command in a slot without reported votes.
        Free = Row {
            name: "free",
            meaning: "a leader proposes any command in any slot with no reported vote",
        },
        /// A leader proposes commands in slot order and fills gaps with no-ops, as in *Paxos Made Simple*, section 3.
        Log = Row {
            name: "log",
            meaning: "a leader proposes commands in slot order, each once per ballot, and fills gaps with no-ops",
        },
        /// Like [`Style::Log`], but a leader uses one quorum of promises for all slots, as implementations do. That
        /// quorum is called the leader's *view*.
        #[default]
        View = Row {
            name: "view",
            meaning: "a leader uses one quorum's promises for all slots, proposes commands in slot order, and fills gaps with no-ops",
        },
    }
}

impl Style {
    /// Returns a short description of what a leader does in this style.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }
}
