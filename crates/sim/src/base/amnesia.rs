//! Storage faults: which parts of an acceptor's durable state a crash erases.

/// The parts of an acceptor's durable state that a crash erases. Paxos requires that a crash erases nothing (*Paxos
/// Made Simple*, §2.5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Amnesia {
    /// Whether the promise is lost. It then falls back to the ballot of the stored vote, if there is one.
    pub promise: bool,
    /// Whether the vote is lost.
    pub vote: bool,
}

impl Amnesia {
    /// Nothing is lost.
    pub const NONE: Amnesia = Amnesia {
        promise: false,
        vote: false,
    };
    /// Both the promise and the vote are lost.
    pub const ALL: Amnesia = Amnesia {
        promise: true,
        vote: true,
    };
    /// Only the promise is lost.
    pub const PROMISE: Amnesia = Amnesia {
        promise: true,
        vote: false,
    };
    /// Only the vote is lost.
    pub const VOTE: Amnesia = Amnesia {
        promise: false,
        vote: true,
    };

    /// Returns the union of both losses.
    pub fn or(self, other: Amnesia) -> Amnesia {
        Amnesia {
            promise: self.promise || other.promise,
            vote: self.vote || other.vote,
        }
    }

    /// Returns whether nothing is lost.
    pub fn is_none(self) -> bool {
        self == Amnesia::NONE
    }
}
