//! What broken storage loses.

/// What a crash loses of an acceptor's durable state. Nothing, if storage is what Paxos needs it
/// to be (PMS §2.5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Amnesia {
    /// The promise; it falls back to the ballot of the vote, which the vote still tells.
    pub promise: bool,
    /// The vote.
    pub vote: bool,
}

impl Amnesia {
    /// Nothing is lost.
    pub const NONE: Amnesia = Amnesia {
        promise: false,
        vote: false,
    };
    /// Both are lost.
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

    /// Whatever one of the two loses.
    pub fn or(self, other: Amnesia) -> Amnesia {
        Amnesia {
            promise: self.promise || other.promise,
            vote: self.vote || other.vote,
        }
    }

    /// Whether nothing is lost.
    pub fn is_none(self) -> bool {
        self == Amnesia::NONE
    }
}
