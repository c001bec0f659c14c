//! The message kinds of all protocols. A scenario file, or a simulator command such as `drop`, can select a message by
//! its kind.

use crate::base::named_enum;

/// The data that `named_enum!` stores for each variant: here only its name.
struct Row {
    name: &'static str,
}

named_enum! {
    /// The kind of a message, without its content.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
    pub enum Kind: Row {
        /// Phase 1, proposer to acceptors.
        Prepare = Row { name: "prepare" },
        /// Phase 1, acceptor to proposer.
        Promise = Row { name: "promise" },
        /// Phase 2, proposer to acceptors.
        Accept = Row { name: "accept" },
        /// Phase 2, acceptor to learners and proposer.
        Accepted = Row { name: "accepted" },
        /// Either phase, acceptor to proposer.
        Nack = Row { name: "nack" },
        /// First-vote protocol (which has no ballots), proposer to acceptors: asks for a vote.
        Suggest = Row { name: "suggest" },
        /// First-vote protocol, acceptor to learners: announces a vote.
        Voted = Row { name: "voted" },
        /// Multi-Paxos: a replica asks another for slots that it is missing.
        Ask = Row { name: "ask" },
        /// Multi-Paxos: the answer to `Ask`, with one chosen slot.
        Tell = Row { name: "tell" },
        /// Multi-Paxos: a client sends a command to a server, or a server forwards it to the leader.
        Request = Row { name: "request" },
        /// Multi-Paxos: a server tells a client that its command is done.
        Reply = Row { name: "reply" },
        /// Multi-Paxos: the leader tells the other servers that it is still alive.
        Heartbeat = Row { name: "heartbeat" },
        /// Multi-Paxos with leases: an acceptor answers a heartbeat, and pledges to serve no other leader for a while.
        Grant = Row { name: "grant" },
    }
}

impl Kind {
    /// Returns the capitalized name, such as `Prepare`.
    pub fn title(self) -> String {
        let (first, rest) = self.name().split_at(1);
        first.to_ascii_uppercase() + rest
    }

    /// Returns whether this is a message of phase 1.
    pub fn is_first_phase(self) -> bool {
        matches!(self, Kind::Prepare | Kind::Promise)
    }

    /// Returns whether this kind of message answers another.
    pub fn is_answer(self) -> bool {
        matches!(
            self,
            // An `Accepted` answers the proposer's `Accept`, although it also goes to the learners.
            Kind::Promise
                | Kind::Accepted
                | Kind::Nack
                | Kind::Voted
                | Kind::Tell
                | Kind::Reply
                | Kind::Grant
        )
    }
}
