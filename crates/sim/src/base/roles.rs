//! The roles that a process can have: proposer, acceptor and learner in any combination, or client.

use super::mark;

/// The set of roles of one process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    /// Whether the process proposes values.
    pub proposer: bool,
    /// Whether the process promises and votes.
    pub acceptor: bool,
    /// Whether the process learns the chosen value.
    pub learner: bool,
    /// Whether the process sends commands to the servers. A client has no other role.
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
    /// A client of a replicated log.
    pub const CLIENT: Roles = Roles {
        client: true,
        ..Roles::NONE
    };

    /// Returns the union of both sets of roles.
    pub fn and(self, other: Roles) -> Roles {
        Roles {
            proposer: self.proposer || other.proposer,
            acceptor: self.acceptor || other.acceptor,
            learner: self.learner || other.learner,
            client: self.client || other.client,
        }
    }

    /// Returns whether there is no role.
    pub fn is_empty(self) -> bool {
        self == Roles::NONE
    }

    /// Returns whether a process with these roles can be given a value to propose: it is a proposer or a client.
    pub fn can_be_asked(self) -> bool {
        self.proposer || self.client
    }

    /// Returns the names of the roles, in the order proposer, acceptor, learner, client.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        [
            (self.proposer, mark!("proposer")),
            (self.acceptor, mark!("acceptor")),
            (self.learner, mark!("learner")),
            (self.client, mark!("client")),
        ]
        .into_iter()
        .filter_map(|(has, name)| has.then_some(name))
    }
}
