//! The kinds of messages of all protocols, by which files and commands name a message.

use crate::base::named_enum;

/// What there is to say about a kind.
struct Row {
    name: &'static str,
}

named_enum! {
    /// The kind of a message, without what it says.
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
        /// Of [`naive`](super::naive): proposer to acceptors.
        Suggest = Row { name: "suggest" },
        /// Of [`naive`](super::naive): acceptor to learners.
        Voted = Row { name: "voted" },
        /// Of [`multi`](super::multi): a replica that lacks slots, to another one.
        Ask = Row { name: "ask" },
        /// Of [`multi`](super::multi): the answer.
        Tell = Row { name: "tell" },
        /// Of [`multi`](super::multi): a client, or who passes on what it wants, to a server.
        Request = Row { name: "request" },
        /// Of [`multi`](super::multi): the answer.
        Reply = Row { name: "reply" },
        /// Of [`multi`](super::multi): a leader to the other servers, so that they know that it leads.
        Heartbeat = Row { name: "heartbeat" },
        /// Of [`multi`](super::multi) with leases: an acceptor's answer to a heartbeat.
        Grant = Row { name: "grant" },
    }
}

impl Kind {
    /// Its name as the papers write it: `Prepare`.
    pub fn title(self) -> String {
        let (first, rest) = self.name().split_at(1);
        first.to_ascii_uppercase() + rest
    }

    /// Whether it belongs to the first phase, in which nobody votes.
    pub fn is_first_phase(self) -> bool {
        matches!(self, Kind::Prepare | Kind::Promise)
    }

    /// Whether it answers another message.
    pub fn is_answer(self) -> bool {
        matches!(
            self,
            // An `Accepted` answers the proposer's `Accept`, although learners get it too, who
            // asked for nothing.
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
