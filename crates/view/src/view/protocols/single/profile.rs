//! The roles, settings, pseudocode and legend that the web page offers for single-decree Paxos, and for
//! first-vote-wins, a simpler protocol without ballots.

use crate::base::mark;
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
    sandbox: mark!("Single-decree"),
    starter: None,
    example: "late-proposer",
    arrangement: Arrangement::Columns,
    has_panel: false,
    palette: &[
        (Roles::PROPOSER, mark!("proposer")),
        (Roles::ACCEPTOR, mark!("acceptor")),
        (Roles::LEARNER, mark!("learner")),
    ],
    input: Input {
        label: mark!("Value"),
        placeholder: mark!("Type a value"),
        prompt: mark!("Select a proposer and type a value."),
        missing: mark!("Type a value to propose."),
        check: |_| Ok(()),
        is_sequence: false,
    },
    settings: |setup| Vec::from_iter(Setting::timeout(setup)),
    legend: |_| MESSAGES.into(),
    code: &[
        (mark!("Proposer"), &steps::PROPOSER),
        (mark!("Acceptor"), &steps::ACCEPTOR),
        (mark!("Learner"), &steps::LEARNER),
    ],
    extensions: [&[], &[]],
    bounds: &[Bound::Ballots],
    liveness: "a value is eventually chosen",
    backoff: Backoff::Random,
    why_fixed: mark!("Acceptors are fixed within a run"),
};

pub const FIRST_VOTE: Profile = Profile {
    legend: |_| Vec::new(),
    code: &[
        (mark!("Proposer"), &steps::FIRST_VOTE_PROPOSER),
        (mark!("Acceptor"), &steps::FIRST_VOTE_ACCEPTOR),
        (mark!("Learner"), &steps::FIRST_VOTE_LEARNER),
    ],
    bounds: &[],
    backoff: Backoff::None,
    ..PAXOS
};
