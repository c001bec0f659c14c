//! Leader election for Multi-Paxos, by heartbeats and timeouts.
//!
//! # The problem
//!
//! Any proposer may start a ballot, but each new ballot interrupts the previous one. To make progress, the cluster
//! needs one server to lead for a while, and another to take over when it fails (*Paxos Made Simple*, §2.4). Without
//! heartbeats, a server starts a ballot only when it has a command to get chosen. With them, the cluster also keeps a
//! leader while it is idle.
//!
//! # The rules
//!
//! 1. The leader sends a `Heartbeat` at a fixed interval, with its ballot and the length of the chosen prefix of the
//!    replicated log.
//! 2. A server follows the sender of a heartbeat, unless it knows of a higher ballot. A follower forwards commands to
//!    its leader, and asks it for any slots that it is missing.
//! 3. A server that hears from no leader for an election timeout starts a new ballot. Phase 1 is the election: the
//!    server leads once a quorum has promised. The timeout is random and its range grows with each failed attempt, up
//!    to a limit, so that two candidates are unlikely to keep interrupting each other.
//! 4. A leader that hears of a higher ballot steps down.
//!
//! Messages can be lost, so two more rules repeat work that has stalled for a whole timeout:
//!
//! - A leader whose open slots are not getting chosen starts a new ballot, which proposes them again.
//! - A follower forwards its waiting commands again. It also does so at once when the leader changes.
//!
//! This file has the decisions. The timers are in `protocol/election.rs`.
//!
//! # Why it is safe
//!
//! Safety does not depend on any of this. Two servers may both believe that they lead, but the acceptors' promises
//! still let each slot choose only one command. At worst, a wrong timeout causes an unnecessary ballot.
//!
//! # Not implemented
//!
//! There is no pre-vote: a server that was cut off may depose a working leader when it returns. Unlike in Raft, a
//! candidate's log need not be up to date, because phase 1 reports the votes that it lacks.

use crate::base::{Ballot, ProcessId, Value};
use crate::protocol::Unfinished;

use super::{Leader, LeaderStep, Mutations, Phase};

impl Leader {
    /// Returns whether leaders send heartbeats in this run.
    pub fn has_heartbeats(&self) -> bool {
        self.heartbeats.is_some()
    }

    /// Returns the highest ballot that this server has heard of.
    pub fn heard_of(&self) -> Option<Ballot> {
        self.heard_of
    }

    /// Returns whether this server has a quorum of promises and has heard of no higher ballot.
    pub fn leads(&self) -> bool {
        matches!(self.phase, Phase::Leading { .. }) && !self.is_outdone()
    }

    /// Returns what this server's timer is waiting for, or `None` if leaders send no heartbeats.
    pub(super) fn waits_for(&self) -> Option<Unfinished> {
        let heartbeats = self.heartbeats.as_ref()?;
        Some(match self.phase {
            Phase::Idle => Unfinished::Leader,
            Phase::Leading { .. } if !heartbeats.has_stalled() => Unfinished::Heartbeat,
            Phase::Preparing { ballot, .. } | Phase::Leading { ballot, .. } => {
                Unfinished::Ballot(ballot)
            }
        })
    }

    /// Handles a timeout. A leader sends a heartbeat, unless its log has stalled for too long. In every other case, the
    /// server starts a new ballot. `chosen` is the last slot up to which it knows the log to be chosen.
    pub(super) fn on_timeout(&mut self, chosen: u32, mutations: Mutations) -> Option<LeaderStep> {
        match (&self.phase, &mut self.heartbeats) {
            (
                Phase::Leading {
                    ballot, first, log, ..
                },
                Some(heartbeats),
            ) if !heartbeats.has_stalled() => {
                // The log has stalled if a proposed slot is not chosen, and none was chosen since the last heartbeat.
                let is_open = first + log.len() as u32 > chosen + 1;
                let is_stalled = is_open && heartbeats.chosen == chosen;
                heartbeats.without_progress = if is_stalled {
                    heartbeats.without_progress + 1
                } else {
                    0
                };
                heartbeats.chosen = chosen;
                let ballot = *ballot;
                Some(LeaderStep::Beat { ballot, chosen })
            }
            // Start a new ballot. If this server is a stalled leader, `Accept`s or votes may have been lost, and the
            // new ballot proposes those slots again.
            _ => self.start_ballot(self.waiting.first().copied(), chosen, mutations),
        }
    }

    /// Steps down if this server leads but has heard of a higher ballot. Without heartbeats this does nothing, because
    /// the server could not tell whether the other leader is alive.
    pub(super) fn step_down_if_outdone(&mut self) {
        let leads = matches!(self.phase, Phase::Leading { .. });
        let steps_down = leads && self.is_outdone();
        if let Some(heartbeats) = self.heartbeats.as_mut().filter(|_| steps_down) {
            heartbeats.forget();
            self.phase = Phase::Idle;
        }
    }

    /// Handles a heartbeat by following its sender, unless a higher ballot is known.
    pub(super) fn on_heartbeat(&mut self, ballot: Ballot) -> Option<LeaderStep> {
        let highest = self.heard_of.max(self.ballot());
        let heartbeats = self.heartbeats.as_mut()?;
        heartbeats.must_forward = false;
        if let Some(higher) = highest.filter(|higher| *higher > ballot) {
            return Some(LeaderStep::Unheeded { ballot, higher });
        }
        let is_new = heartbeats.follows != Some(ballot);
        heartbeats.follows = Some(ballot);
        heartbeats.without_progress += 1;
        // Forward the waiting commands to a new leader, which has not seen them. Repeat this after a timeout, because
        // they may have been lost.
        if is_new || self.waiting.is_empty() || heartbeats.has_stalled() {
            heartbeats.without_progress = 0;
            heartbeats.must_forward = true;
        }
        self.heard_of = Some(ballot);
        self.phase = Phase::Idle;
        Some(LeaderStep::Heard { ballot, is_new })
    }

    /// Returns the commands to forward to the leader in response to the latest heartbeat.
    pub(super) fn commands_to_forward(&self) -> &[Value] {
        match &self.heartbeats {
            Some(heartbeats) if heartbeats.must_forward => &self.waiting,
            _ => &[],
        }
    }

    /// Forwards a command to the leader `to`. The command stays in `waiting` until it is executed, so that it can be
    /// forwarded again: whoever proposed it may never retry.
    pub(super) fn forward(&mut self, command: Value, to: ProcessId) -> LeaderStep {
        if !self.waiting.contains(&command) {
            self.waiting.push(command);
        }
        let client = self.clients.iter().find(|(known, _)| *known == command);
        LeaderStep::PassedOn {
            command,
            client: client.map_or(self.id, |(_, client)| *client),
            to,
        }
    }
}
