//! The roles, settings, pseudocode and legend that the web page offers for single-decree Paxos, and for
//! first-vote-wins, a simpler protocol without ballots.

use crate::simulation::{Backoff, Roles};
use crate::view::profile::{Arrangement, Bound, Input, Profile, Setting, Symbol};
use crate::view::style::Outline;

use super::steps;

/// The legend of the messages of both phases, which Multi-Paxos has too.
pub const MESSAGES: [(Symbol, &str); 5] = [
    (Symbol::Message(Outline::Round, false), "Prepare"),
    (Symbol::Message(Outline::Round, true), "Promise"),
    (Symbol::Message(Outline::Square, false), "Accept"),
    (Symbol::Message(Outline::Square, true), "Accepted"),
    (Symbol::Message(Outline::Pointed, false), "Nack"),
];

pub const PAXOS: Profile = Profile {
    sandbox: "Single-decree",
    starter: None,
    example: "late-proposer",
    arrangement: Arrangement::Columns,
    has_panel: false,
    palette: &[
        (Roles::PROPOSER, "proposer"),
        (Roles::ACCEPTOR, "acceptor"),
        (Roles::LEARNER, "learner"),
    ],
    input: Input {
        label: "Value",
        placeholder: "Type a value",
        prompt: "Select a proposer and type a value.",
        missing: "Type a value to propose.",
        check: |_| Ok(()),
        is_sequence: false,
    },
    settings: |setup| Vec::from_iter(Setting::timeout(setup)),
    legend: |_| MESSAGES.into(),
    code: &[
        ("Proposer", &steps::PROPOSER),
        ("Acceptor", &steps::ACCEPTOR),
        ("Learner", &steps::LEARNER),
    ],
    extensions: [&[], &[]],
    bounds: &[Bound::Ballots],
    liveness: "a value is eventually chosen",
    backoff: Backoff::Random,
    why_fixed: "Acceptors are fixed within a run",
};

pub const FIRST_VOTE: Profile = Profile {
    legend: |_| Vec::new(),
    code: &[
        ("Proposer", &steps::FIRST_VOTE_PROPOSER),
        ("Acceptor", &steps::FIRST_VOTE_ACCEPTOR),
        ("Learner", &steps::FIRST_VOTE_LEARNER),
    ],
    bounds: &[],
    backoff: Backoff::None,
    ..PAXOS
};
