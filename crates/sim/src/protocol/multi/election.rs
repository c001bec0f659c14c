//! Who leads while nobody wants anything: leaders say that they are there, and whoever hears none wants to lead.
//!
//! Nothing here matters to safety: at worst there is a ballot that nobody needed.

use crate::base::{Ballot, ProcessId, Value};
use crate::protocol::Unfinished;

use super::{Leader, LeaderStep, Mutations, Phase};

impl Leader {
    /// Whether leaders send heartbeats.
    pub fn has_heartbeats(&self) -> bool {
        self.heartbeats.is_some()
    }

    /// The highest ballot that it has heard of.
    pub fn heard_of(&self) -> Option<Ballot> {
        self.heard_of
    }

    /// Whether it has its promises, and has heard of no higher ballot.
    pub fn leads(&self) -> bool {
        matches!(self.phase, Phase::Leading { .. }) && !self.is_outdone()
    }

    /// What its time is for, if leaders send heartbeats.
    pub(super) fn waits_for(&self) -> Option<Unfinished> {
        let heartbeats = self.heartbeats.as_ref()?;
        Some(match self.phase {
            Phase::Idle => Unfinished::Leader,
            Phase::Leading { .. } if !heartbeats.is_impatient() => Unfinished::Heartbeat,
            Phase::Preparing { ballot, .. } | Phase::Leading { ballot, .. } => {
                Unfinished::Ballot(ballot)
            }
        })
    }

    /// Its time is over. A leader says that it is there, unless its log has stood still for too long; everybody else
    /// wants to lead.
    pub(super) fn time_is_over(&mut self, chosen: u32, mutations: Mutations) -> Option<LeaderStep> {
        match (&self.phase, &mut self.heartbeats) {
            (
                Phase::Leading {
                    ballot, first, log, ..
                },
                Some(heartbeats),
            ) if !heartbeats.is_impatient() => {
                let is_open = first + log.len() as u32 > chosen + 1;
                let stands_still = is_open && heartbeats.chosen == chosen;
                heartbeats.in_vain = if stands_still {
                    heartbeats.in_vain + 1
                } else {
                    0
                };
                heartbeats.chosen = chosen;
                let ballot = *ballot;
                Some(LeaderStep::Beat { ballot, chosen })
            }
            // What a leader asked for or the votes may be lost, and a new ballot asks again.
            _ => self.begin(self.waiting.first().copied(), chosen, mutations),
        }
    }

    /// A leader that has heard of a higher ballot follows, where it will hear who leads.
    pub(super) fn gives_way(&mut self) {
        let leads = matches!(self.phase, Phase::Leading { .. });
        let gives_way = leads && self.is_outdone();
        if let Some(heartbeats) = self.heartbeats.as_mut().filter(|_| gives_way) {
            heartbeats.forget();
            self.phase = Phase::Idle;
        }
    }

    /// Somebody says that it leads.
    pub(super) fn on_heartbeat(&mut self, ballot: Ballot) -> Option<LeaderStep> {
        let highest = self.heard_of.max(self.ballot());
        let heartbeats = self.heartbeats.as_mut()?;
        heartbeats.passes_on = false;
        if let Some(higher) = highest.filter(|higher| *higher > ballot) {
            return Some(LeaderStep::Unheeded { ballot, higher });
        }
        let is_new = heartbeats.follows != Some(ballot);
        heartbeats.follows = Some(ballot);
        heartbeats.in_vain += 1;
        // A new leader knows nothing of what it was asked for, and on the way to another one that may be lost.
        if is_new || self.waiting.is_empty() || heartbeats.is_impatient() {
            heartbeats.in_vain = 0;
            heartbeats.passes_on = true;
        }
        self.heard_of = Some(ballot);
        self.phase = Phase::Idle;
        Some(LeaderStep::Heard { ballot, is_new })
    }

    /// What it passes on with the last heartbeat that it got.
    pub(super) fn to_pass_on(&self) -> &[Value] {
        match &self.heartbeats {
            Some(heartbeats) if heartbeats.passes_on => &self.waiting,
            _ => &[],
        }
    }

    /// Passes on a command, and waits until it is executed: whoever wants it does not ask again.
    pub(super) fn pass_on(&mut self, command: Value, to: ProcessId) -> LeaderStep {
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
