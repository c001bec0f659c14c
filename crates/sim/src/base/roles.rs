//! The roles of Paxos, of which a process may hold several, and the client that is none of them.

/// Which roles a process has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    /// It proposes values.
    pub proposer: bool,
    /// It promises and votes.
    pub acceptor: bool,
    /// It learns the chosen value.
    pub learner: bool,
    /// It has commands done by the others, and is no server: it has no other role.
    pub client: bool,
}

impl Roles {
    const NONE: Roles = Roles {
        proposer: false,
        acceptor: false,
        learner: false,
        client: false,
    };
    /// Only a proposer.
    pub const PROPOSER: Roles = Roles {
        proposer: true,
        ..Roles::NONE
    };
    /// Only an acceptor.
    pub const ACCEPTOR: Roles = Roles {
        acceptor: true,
        ..Roles::NONE
    };
    /// Only a learner.
    pub const LEARNER: Roles = Roles {
        learner: true,
        ..Roles::NONE
    };
    /// A client of a log.
    pub const CLIENT: Roles = Roles {
        client: true,
        ..Roles::NONE
    };

    /// The roles of both.
    pub fn and(self, other: Roles) -> Roles {
        Roles {
            proposer: self.proposer || other.proposer,
            acceptor: self.acceptor || other.acceptor,
            learner: self.learner || other.learner,
            client: self.client || other.client,
        }
    }

    /// Whether there is no role.
    pub fn is_empty(self) -> bool {
        self == Roles::NONE
    }

    /// Whether somebody with these roles can be asked to get something chosen.
    pub fn can_be_asked(self) -> bool {
        self.proposer || self.client
    }

    /// The names of the roles, in the order proposer, acceptor, learner, client.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        [
            (self.proposer, "proposer"),
            (self.acceptor, "acceptor"),
            (self.learner, "learner"),
            (self.client, "client"),
        ]
        .into_iter()
        .filter_map(|(has, name)| has.then_some(name))
    }
}
