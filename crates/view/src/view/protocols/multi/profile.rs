//! The roles, settings, pseudocode and legend that the page offers for Multi-Paxos.

use crate::base::i18n::translate;
use crate::base::{mark, t};
use crate::protocol::LeaseTerms;
use crate::protocol::multi::Request;
use crate::scenario::LIVE;
use crate::simulation::{Backoff, Millis, Roles, Setup};
use crate::view::profile::{Arrangement, Bound, Input, Profile, Setting, Symbol, Target};
use crate::view::protocols::single::MESSAGES;
use crate::view::style::Outline;

use super::steps;

const SERVER: Roles = Roles {
    proposer: true,
    acceptor: true,
    learner: true,
    client: false,
};

pub const MULTI_PAXOS: Profile = Profile {
    sandbox: mark!("Multi-Paxos"),
    starter: Some(LIVE),
    example: "log-asked-twice",
    arrangement: Arrangement::Ring,
    has_panel: true,
    palette: &[(SERVER, mark!("server")), (Roles::CLIENT, mark!("client"))],
    input: Input {
        label: mark!("Command"),
        placeholder: "set x 1",
        prompt: mark!("Select a server or a client, and type a command."),
        missing: mark!("Type a command: set x 1, get x, add x 1, cas x 1 2."),
        check,
        is_sequence: true,
    },
    settings,
    legend,
    code: &[
        (mark!("Proposer"), &steps::LEADER),
        (mark!("Acceptor"), &steps::ACCEPTOR),
        (mark!("Learner"), &steps::REPLICA),
        (mark!("Client"), &steps::CLIENT),
    ],
    extensions: [&steps::MEMBERSHIP, &steps::LEASE],
    bounds: &[Bound::Ballots, Bound::Slots],
    liveness: "every gap is eventually filled",
    backoff: Backoff::None,
    why_fixed: mark!("Membership changes are off (see Settings)"),
};

fn check(text: &str) -> Result<(), String> {
    let Err(why) = Request::parse(text) else {
        return Ok(());
    };
    let (column, wanted) = (why.column, translate(why.wanted));
    Err(t!(
        "This is not a command: expected {wanted} at character {column}; \
         try “set x 1”, “get x”, “add x 1” or “cas x 1 2”."
    ))
}

fn legend(setup: &Setup) -> Vec<(Symbol, &'static str)> {
    let mut all = vec![
        (Symbol::Countdown("timer election"), mark!("election timer")),
        (Symbol::Circle("answers", 3), "Heartbeat"),
    ];
    all.retain(|_| setup.heartbeat.is_some());
    if setup.extensions.lease.is_some() {
        all.push((Symbol::Countdown("timer lease"), mark!("lease or grant")));
        all.push((Symbol::Circle("lease", 2), "Grant"));
    }
    // Clients' messages have the shapes of phase 2.
    let has_clients = setup.processes.iter().any(|it| it.roles.client);
    all.extend(MESSAGES.map(|(symbol, name)| match symbol {
        Symbol::Message(Outline::Square, false) if has_clients => (symbol, "Accept / Request"),
        Symbol::Message(Outline::Square, true) if has_clients => (symbol, "Accepted / Reply"),
        _ => (symbol, name),
    }));
    all
}

fn settings(setup: &Setup) -> Vec<Setting> {
    let lease = setup.extensions.lease;
    let term = |read: fn(LeaseTerms) -> u32| lease.map(|terms| Millis(read(terms).into()));
    let heartbeat = Setting {
        // Heartbeats renew a lease, so they cannot be switched off while leases are on.
        off: lease.is_none().then_some(mark!("off")),
        ..Setting::millis(
            // The context keeps the message of that name untranslated in the legend.
            t!("a setting" @ "Heartbeat"),
            setup.heartbeat,
            &[50, 100, 200, 400],
            Target::Timing(|it, chosen| it.heartbeat = chosen),
        )
    };
    let window = Setting {
        label: mark!("Window α"),
        value: setup.extensions.window,
        offered: &[1, 2, 3, 4, 8],
        unit: "",
        off: Some(mark!("off")),
        target: Target::Extensions(|it, chosen| it.window = chosen),
    };
    let duration = Setting {
        off: Some(mark!("off")),
        ..Setting::millis(
            mark!("Lease"),
            term(|terms| terms.duration),
            &[200, 400, 800, 1_600],
            Target::Extensions(|it, chosen| {
                let error = it.lease.map(|terms| terms.clock_error);
                it.lease = chosen.map(|duration| LeaseTerms {
                    duration,
                    clock_error: error.unwrap_or(duration / 10),
                });
            }),
        )
    };
    let clock_error = Setting::millis(
        mark!("Clock error"),
        term(|terms| terms.clock_error),
        &[0, 40, 100, 200, 400],
        Target::Extensions(|it, chosen| {
            if let Some(terms) = &mut it.lease {
                terms.clock_error = chosen.unwrap_or(0);
            }
        }),
    );
    let all = [
        Some(heartbeat),
        Setting::timeout(setup),
        Setting::workload(setup),
        Some(window),
        Some(duration),
        lease.map(|_| clock_error),
    ];
    all.into_iter().flatten().collect()
}
