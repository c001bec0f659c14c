//! What holds of a log, and of those who execute it.

use crate::base::named_enum;

struct Row {
    name: &'static str,
    meaning: &'static str,
}

named_enum! {
    /// A statement about every moment of every run of Multi-Paxos.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
    pub enum Property: Row {
        /// Slot by slot what [`Invariant::Agreement`](crate::protocol::Invariant::Agreement) says.
        #[default]
        Agreement = Row {
            name: "agreement",
            meaning: "At most one command is ever chosen in a slot.",
        },
        /// Replicas may lag, but never differ.
        PrefixConsistency = Row {
            name: "prefix-consistency",
            meaning: "Of any two replicas, one's executed commands are a prefix of the other's.",
        },
        /// However often a client asks.
        ExactlyOnce = Row {
            name: "exactly-once",
            meaning: "No replica executes a command twice.",
        },
        /// Nobody is told what may still change.
        AckedIsChosen = Row {
            name: "acked-is-chosen",
            meaning: "A client gets a reply only for a chosen command.",
        },
        /// Half of what makes a store linearizable.
        RealTimeOrder = Row {
            name: "real-time-order",
            meaning: "A command issued after the reply to another comes later in the log.",
        },
        /// What a session table would not be needed for, if it always held.
        CommandsOnce = Row {
            name: "commands-once",
            meaning: "No command is chosen in two slots.",
        },
        /// Liveness, told from where runs come to rest.
        Decides = Row {
            name: "decides",
            meaning: "Eventually slot 1 is chosen and every gap is filled, if the fair processes keep running.",
        },
        /// Not `commands-once`, which correct Multi-Paxos violates with three ballots.
        All = Row {
            name: "all",
            meaning: "Agreement, prefix consistency, exactly-once execution, acked-is-chosen and real-time order all hold.",
        },
        /// No property: the checker searches for a state.
        Reach = Row {
            name: "reach",
            meaning: "A given state can be reached.",
        },
        /// The last ballot's leader holds a lease and reads its own state. Queries reach this through the lease model.
        FreshReads = Row {
            name: "fresh-reads",
            meaning: "A read sees every write that was acknowledged before it.",
        },
    }
}

impl Property {
    /// What it says, in one sentence.
    pub fn meaning(self) -> &'static str {
        self.row().meaning
    }

    /// Whether a query for a log can name it.
    pub fn is_offered(self) -> bool {
        !matches!(self, Property::Reach | Property::FreshReads)
    }

    /// Whether it is about replicas that execute the log, and clients that are answered, and not about the log alone.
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
