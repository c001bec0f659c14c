//! The timers of leader election: a leader sends heartbeats, and a server that hears none starts a ballot.
//!
//! A server runs one of two timers: the heartbeat timer while it leads, and otherwise the retry timer as its election
//! timeout. None of this affects safety. `multi/election.rs` explains the election itself.

use super::context::{Context, TimerName, Timing, Unfinished};

const HEARTBEAT: TimerName = TimerName("heartbeat");

/// The effect of a step on a server's election and heartbeat timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pulse {
    /// The server leads, so its heartbeat timer runs.
    Leads,
    /// The server has just heard from the leader, so its election timeout restarts and its backoff is reset.
    Hears,
    /// The server has just started or promised a ballot, which gets a full timeout.
    Begins,
    /// The server keeps waiting for a leader. If it was the leader until now, its election timeout starts.
    Waits,
    /// The server has left the cluster, so both timers stop.
    Stops,
}

/// Starts the first timer of a process that has just come up, if leaders send heartbeats in this run.
pub(super) fn start<M>(waits_for: Option<Unfinished>, context: &mut Context<M>) {
    match waits_for.filter(|_| context.heartbeat().is_some()) {
        None => {}
        Some(Unfinished::Command(_)) => context.retry(Timing::Begins),
        Some(_) => wait_for_leader(context),
    }
}

/// Switches or restarts a server's timer after a step.
pub(super) fn after_step<M>(pulse: Pulse, context: &mut Context<M>) {
    let was_leading = context.is_running(HEARTBEAT);
    if matches!(pulse, Pulse::Leads | Pulse::Hears) {
        context.reset_backoff();
    }
    match pulse {
        Pulse::Leads if was_leading => {}
        // A new leader announces itself at once.
        Pulse::Leads => schedule_heartbeat(0, context),
        Pulse::Waits if !was_leading => {}
        Pulse::Stops => {
            context.cancel_timer(HEARTBEAT);
            context.cancel_timer(TimerName::RETRY);
        }
        Pulse::Waits | Pulse::Hears | Pulse::Begins => wait_for_leader(context),
    }
}

/// Handles a timer that has fired while the server was waiting for `left`. After a leader's heartbeat, schedules the
/// next one. Anything else is recorded as a timeout.
pub(super) fn after_timer<M>(left: Unfinished, context: &mut Context<M>) {
    match (left, context.heartbeat()) {
        (Unfinished::Heartbeat, Some(every)) => schedule_heartbeat(every, context),
        _ => context.timed_out(left),
    }
}

fn schedule_heartbeat<M>(delay: u64, context: &mut Context<M>) {
    context.cancel_timer(TimerName::RETRY);
    context.set_timer(HEARTBEAT, delay);
}

/// Starts the election timeout. It is always random, because otherwise all servers would start a ballot together.
fn wait_for_leader<M>(context: &mut Context<M>) {
    context.cancel_timer(HEARTBEAT);
    context.retry_at_random();
}
