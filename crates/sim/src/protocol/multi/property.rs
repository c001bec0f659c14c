//! The properties of Multi-Paxos that the model checker can check.

use crate::base::named_enum;

struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// A property of Multi-Paxos that the model checker can check.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Property: Row {
        /// [`Invariant::Agreement`](crate::protocol::Invariant::Agreement) holds in every slot.
        #[default]
        Agreement = Row {
            name: "agreement",
            meaning: "At most one command is ever chosen in a slot.",
        },
        /// A replica may lag behind the others, but never executes a different sequence.
        PrefixConsistency = Row {
            name: "prefix-consistency",
            meaning: "Of any two replicas, one's executed commands are a prefix of the other's.",
        },
        /// A replica executes each command at most once, however often a client retries it.
        ExactlyOnce = Row {
            name: "exactly-once",
            meaning: "No replica executes a command twice.",
        },
        /// A client gets a reply only for a command that is chosen.
        AckedIsChosen = Row {
            name: "acked-is-chosen",
            meaning: "A client gets a reply only for a chosen command.",
        },
        /// The log respects the real-time order of commands, as linearizability requires.
        RealTimeOrder = Row {
            name: "real-time-order",
            meaning: "A command issued after the reply to another comes later in the log.",
        },
        /// No command is chosen in two slots. If this always held, replicas would not need to detect duplicates.
        CommandsOnce = Row {
            name: "commands-once",
            meaning: "No command is chosen in two slots.",
        },
        /// Liveness: in every terminal state (one with no further step), slot 1 is chosen and the replicated log has no
        /// gap.
        Decides = Row {
            name: "decides",
            meaning: "Eventually slot 1 is chosen and every gap is filled, if the fair processes keep running.",
        },
        /// Agreement, prefix consistency, exactly-once, acked-is-chosen and real-time order together. This excludes
        /// `commands-once`, which correct Multi-Paxos violates with three ballots.
        All = Row {
            name: "all",
            meaning: "Agreement, prefix consistency, exactly-once execution, acked-is-chosen and real-time order all hold.",
        },
        /// Not a property: the checker searches for a given state instead.
        Reach = Row {
            name: "reach",
            meaning: "A given state can be reached.",
        },
        /// A read that a leader answers from its own state, under a lease, is never stale. In the model, the last
        /// ballot's leader holds the lease. Users cannot select this property for Multi-Paxos; it is checked as part of
        /// a check of leases.
        FreshReads = Row {
            name: "fresh-reads",
            meaning: "A read sees every write that was acknowledged before it.",
        },
    }
}

impl Property {
    /// Returns the property as one sentence.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// Returns whether a user can select this property for a check of Multi-Paxos.
    pub fn is_offered(self) -> bool {
        !matches!(self, Property::Reach | Property::FreshReads)
    }

    /// Returns whether the property concerns replicas and replies, rather than only the chosen log.
    pub fn is_about_execution(self) -> bool {
        match self {
            Property::PrefixConsistency
            | Property::ExactlyOnce
            | Property::AckedIsChosen
            | Property::RealTimeOrder
            | Property::FreshReads
            | Property::All => true,
            Property::Agreement | Property::CommandsOnce | Property::Decides | Property::Reach => {
                false
            }
        }
    }
}
