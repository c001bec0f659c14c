//! Turns a stale read that the model checker found into a scenario. A *trace* is the list of the model's actions that
//! lead to that read.
//!
//! In the model, only a clock tick takes time, but in the simulator every step does. The scenario therefore makes one
//! tick last longer than all other steps together.

use crate::base::{Amnesia, ProcessId};
use crate::checker::{LeaseAction, LeaseModel, LogAction, ModelNames};
use crate::protocol::{ExtensionRule, ExtensionRules, Invariant, Kind, LeaseTerms};
use crate::scenario::Scenario;
use crate::simulation::{Command, Millis};

use super::replay::STEP;
use super::script_builder::{LEADERS, ScriptBuilder, acceptor, two_leader_setup};

/// Creates a cluster with leases in which no timer fires for `quiet` milliseconds. Also returns its two clients.
fn lease_cluster(
    names: &ModelNames,
    terms: LeaseTerms,
    broken: ExtensionRules,
    quiet: u64,
) -> Result<(ScriptBuilder, [ProcessId; 2]), String> {
    let mut setup = two_leader_setup(names, &["Ann", "Ben"]);
    (setup.heartbeat, setup.retry.timeout) = (Some(Millis(quiet)), Millis(quiet + 1));
    (setup.extensions.lease, setup.extensions.broken) = (Some(terms), broken);
    // The clients' ids follow those of the acceptors.
    let clients = [0, 1].map(|place| acceptor(names.acceptors.len() as u32 + place));
    Ok((ScriptBuilder::new(setup)?, clients))
}

/// Delivers a client's command to `leader`. A client starts by contacting `LEADERS[0]`, so it needs a timeout to turn
/// to the other leader.
fn request(script: &mut ScriptBuilder, client: ProcessId, command: &str, leader: ProcessId) {
    script.propose(client, command);
    if leader != LEADERS[0] {
        script.command(Command::Timeout { process: client });
    }
    script.deliver(Kind::Request, Some(client), leader, None);
}

/// Converts a trace of the lease model to a scenario.
pub(super) fn of_lease(
    model: &LeaseModel,
    names: &ModelNames,
    trace: &[LeaseAction],
) -> Result<Scenario, String> {
    // Make a tick long enough for the steps of the trace, the election and the clients' messages.
    let tick = (trace.len() as u32 + 2 * model.acceptors + 4) * STEP.0 as u32;
    let terms = LeaseTerms {
        duration: model.lease * tick,
        clock_error: model.clock_error * tick,
    };
    let ticks = trace
        .iter()
        .filter(|action| matches!(action, LeaseAction::Tick | LeaseAction::SlowTick));
    let (mut script, [reader, writer]) = lease_cluster(
        names,
        terms,
        model.broken,
        (ticks.count() as u64 + 2) * u64::from(tick),
    )?;
    let [holder, rival] = LEADERS;
    // The model starts with the leaseholder already elected, so elect it here. It then requests its lease at once.
    script.command(Command::Timeout { process: holder });
    for number in 0..=model.acceptors / 2 {
        script.deliver(Kind::Prepare, Some(holder), acceptor(number), None);
    }
    script.deliver(Kind::Promise, None, holder, None);
    let mut has_rival = false;
    for action in trace {
        match *action {
            // Nothing to do: the election above has sent the lease request, and the read follows after the loop.
            LeaseAction::Request | LeaseAction::Read => {}
            LeaseAction::Grant(who) => {
                script.deliver(Kind::Heartbeat, Some(holder), acceptor(who), None)
            }
            LeaseAction::Answer(who) => {
                script.deliver(Kind::Grant, Some(acceptor(who)), holder, None)
            }
            LeaseAction::Tick => script.wait(Millis(tick.into())),
            LeaseAction::SlowTick => {
                script.command(Command::Clock {
                    process: holder,
                    speed: 0,
                });
                script.wait(Millis(tick.into()));
                script.command(Command::Clock {
                    process: holder,
                    speed: 100,
                });
            }
            LeaseAction::Restart(who) => {
                let (process, amnesia) = (acceptor(who), Amnesia::NONE);
                script.command(Command::Crash { process, amnesia });
                script.wait(STEP);
                script.command(Command::Restart { process });
            }
            LeaseAction::Promise(who) => {
                // Before the first promise, make the rival leader start a ballot by sending it the client's write.
                if !std::mem::replace(&mut has_rival, true) {
                    request(&mut script, writer, "set x 1", rival);
                }
                script.deliver(Kind::Prepare, Some(rival), acceptor(who), None);
            }
            LeaseAction::Vote(who) => {
                script.deliver(Kind::Promise, None, rival, None);
                script.deliver(Kind::Accept, Some(rival), acceptor(who), None);
            }
            LeaseAction::Acknowledge => {
                script.deliver(Kind::Accepted, None, rival, None);
                script.deliver(Kind::Reply, None, writer, None);
            }
        }
    }
    request(&mut script, reader, "get x", holder);
    script.deliver(Kind::Reply, None, reader, None);
    let summary = format!(
        "It adds the first leader's election and the clients' messages to the model's steps. A tick lasts {tick} ms."
    );
    script.finish(Invariant::FreshReads, trace.len(), &summary)
}

/// Converts a trace to a scenario in which a new leader answers a read before it has caught up with the replicated log.
pub(super) fn of_recovery(names: &ModelNames, trace: &[LogAction]) -> Result<Scenario, String> {
    let duration = (2 * trace.len() + 8) as u32 * STEP.0 as u32;
    let broken = ExtensionRules::default().with(ExtensionRule::ReadsBeforeRecovery, true);
    let (mut script, [reader, writer]) = lease_cluster(
        names,
        LeaseTerms {
            duration,
            clock_error: 0,
        },
        broken,
        2 * u64::from(duration),
    )?;
    let [old, new] = LEADERS;
    let leader = |ballot: u32| LEADERS[ballot as usize];
    let mut promisers = Vec::new();
    for action in trace {
        match *action {
            LogAction::Phase1a { ballot: 0 } => request(&mut script, writer, "set x 1", old),
            LogAction::Phase1a { .. } => script.command(Command::Timeout { process: new }),
            LogAction::Phase1b {
                acceptor: who,
                ballot,
            } => {
                promisers.extend((ballot == 1).then_some(acceptor(who)));
                script.deliver(Kind::Prepare, Some(leader(ballot)), acceptor(who), None);
            }
            LogAction::Phase2a { ballot, .. } => {
                script.deliver(Kind::Promise, None, leader(ballot), None)
            }
            LogAction::Phase2b {
                acceptor: who,
                ballot,
                ..
            } => script.deliver(Kind::Accept, Some(leader(ballot)), acceptor(who), None),
            LogAction::Execute { replica, .. } => {
                script.deliver(Kind::Accepted, None, leader(replica), None)
            }
            LogAction::Answer { .. } => script.deliver(Kind::Reply, None, writer, None),
            LogAction::Read { .. } | LogAction::Forget { .. } => {}
        }
    }
    // The model has no steps for the lease. Elect the new leader, and let the acceptors that promised grant it a lease.
    script.deliver(Kind::Promise, None, new, None);
    for granter in promisers {
        script.deliver(Kind::Heartbeat, Some(new), granter, None);
    }
    script.deliver(Kind::Grant, None, new, None);
    request(&mut script, reader, "get x", new);
    script.deliver(Kind::Reply, None, reader, None);
    let summary =
        "It adds the second leader's lease and the clients' messages to the model's steps.";
    script.finish(Invariant::FreshReads, trace.len(), summary)
}
