//! The roles, input field and settings that the page offers for each kind of JavaScript program that a user can write.

use paxos_program::playground::check_command;

use crate::simulation::{Backoff, Roles};
use crate::view::profile::{Arrangement, Input, Profile, Setting, Symbol};

const SERVER: Roles = Roles {
    proposer: true,
    acceptor: true,
    learner: true,
    client: false,
};

/// The profile of a program that defines `propose` and has separate proposers, acceptors and learners.
pub const ROLES: Profile = Profile {
    sandbox: "Your code",
    starter: None,
    example: "",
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
    settings: |_| Vec::new(),
    legend: |_| Vec::new(),
    code: &[],
    extensions: [&[], &[]],
    bounds: &[],
    liveness: "",
    backoff: Backoff::None,
    why_fixed: "A program knows its processes from the start",
};

/// The profile of a program that defines `propose` and uses `servers`, each of which has all three roles.
pub const SERVERS: Profile = Profile {
    palette: &[(SERVER, "server")],
    ..ROLES
};

/// The profile of a replicated log: a program that defines `request`. Its servers are drawn in a circle.
pub const CLIENTS: Profile = Profile {
    arrangement: Arrangement::Ring,
    has_panel: true,
    settings: |setup| Vec::from_iter(Setting::workload(setup)),
    // Each symbol has a CSS class, and a circle also a radius.
    legend: |_| {
        vec![
            (Symbol::Countdown("timer"), "next timer"),
            (Symbol::Circle("answers", 3), "heartbeat"),
        ]
    },
    palette: &[(SERVER, "server"), (Roles::CLIENT, "client")],
    input: Input {
        label: "Command",
        placeholder: "set x 1",
        prompt: "Select a client and type a command.",
        missing: "Type a command, such as “set x 1”.",
        check: check_command,
        is_sequence: true,
    },
    ..ROLES
};
