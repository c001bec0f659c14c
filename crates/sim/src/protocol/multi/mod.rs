//! Multi-Paxos: a log of slots, each of which is decided as in [`single`](super::single), and one first phase for
//! all of them.
//!
//! An acceptor has *one* promise, which holds for every slot, and a vote for each. A leader takes one quorum of
//! promises, which report the votes of all slots. What was voted for there it must ask for again; a slot between
//! such, of which nobody has said anything, it closes with a no-op; behind them it puts commands, one slot after
//! the other, and waits for none of them (*Paxos Made Simple*, section 3).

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
mod step;
mod store;
mod summary;
mod words;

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

/// The command that does nothing: it closes a gap. Every run has it as its first value.
pub const NOOP: Value = Value(0);

struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// How much of what implementations do a leader keeps to. All of them agree on every slot.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Style: Row {
        /// Each slot by itself.
        Free = Row {
            name: "free",
            meaning: "a leader proposes any command in any slot with no reported vote",
        },
        /// *Paxos Made Simple*, section 3.
        Log = Row {
            name: "log",
            meaning: "a leader proposes commands in slot order, each once per ballot, and fills gaps with no-ops",
        },
        /// What implementations do.
        #[default]
        View = Row {
            name: "view",
            meaning: "a leader uses one quorum's promises for all slots, proposes commands in slot order, and fills gaps with no-ops",
        },
    }
}

impl Style {
    /// What a leader does, in a few words.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }
}
