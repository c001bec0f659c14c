//! Events and the state of a cluster for programs: the command line writes them as JSON, the
//! module for JavaScript hands them over as objects. The names of the fields are what others rely
//! on; they stay.

mod configuration;
mod kinds;
mod log;
mod shapes;
mod snapshot;

use serde::Serialize;

use crate::base::{Ballot, Vote};
use crate::protocol::{AnyStep, Unfinished};
use crate::simulation::{Cluster, Event, Fact, Names, Setup};

#[doc(hidden)]
pub use configuration::CONFIGURATION_MARK;
pub use configuration::{Configuration, QuorumShape};
pub use kinds::event_kind;
#[doc(hidden)]
pub use kinds::{event_name, loss as loss_name};
pub use log::{ClientCommand, ConfigurationState, LogState, Number, ServerState};
pub use shapes::{Flight, LinkShape, SlotVoteShape, VoteShape};
pub use snapshot::{
    AcceptorState, Choice, Count, LATEST, LearnerState, ProcessState, ProposerState, Settings,
    Snapshot, Violation, counts,
};

use shapes::Shapes;

/// An event. Fields that do not apply are left out.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Record {
    /// Virtual time in milliseconds.
    pub at: u64,
    /// What kind of event it is.
    pub event: &'static str,
    /// The sentence with its reason.
    pub text: String,
    /// Whom it happened to, or who did it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// The ballot that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<String>,
    /// The value that it is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<Flight>,
    /// Why a message was lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<&'static str>,
    /// Who promised, if that made a quorum, or voted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<Vec<String>>,
    /// Of a learner with a broken rule: the ballot of each vote of `by`, in the same order, where
    /// they are not all of `ballot`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballots: Option<Vec<String>>,
    /// What of its stored promise and vote a crash took, of a crash and of the restart after it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost: Option<Vec<&'static str>>,
    /// How many promises or votes there are now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub have: Option<u16>,
    /// The slot, if it is one of a log.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<u32>,
    /// How many it takes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub need: Option<u16>,
    /// The link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<LinkShape>,
    /// The groups of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<Vec<String>>>,
    /// The invariant that was violated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invariant: Option<&'static str>,
    /// The command that was refused or waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<&'static str>,
    /// The acceptors of a new configuration.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<String>>,
    /// The speed of a clock, as a percentage of real time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speed: Option<u8>,
}

impl Record {
    /// An event of a cluster that was made of this setup.
    pub fn of(setup: &Setup, cluster: &Cluster, event: &Event) -> Self {
        let names = Names::new(setup, cluster);
        let shapes = Shapes::new(setup, cluster);
        let record = Record {
            at: event.at.0,
            event: event_kind(&event.fact),
            // The fields say what happened, and only the sentence why.
            text: names.fact(&event.fact).to_string(),
            ..Record::default()
        };
        record.with(&shapes, &event.fact)
    }

    fn with(mut self, shapes: &Shapes, fact: &Fact) -> Self {
        match fact {
            Fact::Sent(envelope)
            | Fact::Delivered(envelope)
            | Fact::Lost { envelope, .. }
            | Fact::Duplicated { envelope, .. }
            | Fact::Held { envelope }
            | Fact::Released { envelope }
            | Fact::Delayed { envelope, .. } => {
                self.message = Some(shapes.flight(envelope));
                if let Fact::Lost { why, .. } = fact {
                    self.why = Some(kinds::loss(*why));
                }
            }
            Fact::Step { process, step } => {
                self.process = Some(shapes.name(*process));
                self.step(shapes, step);
            }
            Fact::Chosen {
                slot,
                vote,
                voted_by,
                ..
            } => {
                self.slot = *slot;
                self.about(shapes, *vote);
                self.by = Some(shapes.list(voted_by));
            }
            Fact::TimedOut {
                process,
                left: Unfinished::Command(command),
                ..
            } => {
                self.process = Some(shapes.name(*process));
                self.value = Some(shapes.value(*command));
            }
            Fact::TimedOut {
                process,
                left: Unfinished::Leader | Unfinished::Heartbeat,
                ..
            } => self.process = Some(shapes.name(*process)),
            Fact::TimedOut {
                process,
                left: Unfinished::Ballot(ballot),
                ..
            }
            | Fact::BacksOff {
                process, ballot, ..
            } => {
                self.process = Some(shapes.name(*process));
                self.in_ballot(shapes, *ballot);
            }
            Fact::Joined { process } => self.process = Some(shapes.name(*process)),
            Fact::Reconfigured { from, members } => {
                (self.slot, self.members) = (Some(*from), Some(shapes.list(members)))
            }
            Fact::ClockChanged { process, speed } => {
                (self.process, self.speed) = (Some(shapes.name(*process)), Some(*speed))
            }
            Fact::Crashed {
                process, stored, ..
            }
            | Fact::Restarted { process, stored } => {
                self.process = Some(shapes.name(*process));
                // Not what storage should have lost, but what was in it and is gone.
                let promise = stored.lost_promise().map(|_| "promise");
                let lost: Vec<_> = promise
                    .into_iter()
                    .chain(stored.lost_vote().map(|_| "vote"))
                    .collect();
                self.lost = Some(lost).filter(|lost| !lost.is_empty());
            }
            Fact::Cut { link }
            | Fact::Healed { link: Some(link) }
            | Fact::LinkChanged { link, .. } => self.link = Some(shapes.link(*link)),
            Fact::Partitioned { groups } => {
                let names = |group: &Vec<_>| group.iter().map(|&id| shapes.name(id)).collect();
                self.groups = Some(groups.iter().map(names).collect());
            }
            Fact::Waits { command }
            | Fact::Refused { command, .. }
            | Fact::Cancelled { command, .. } => {
                self.command = Some(command.name());
                self.process = command.process().map(|id| shapes.name(id));
            }
            Fact::Violated { invariant } => self.invariant = Some(invariant.name()),
            // By name, so that a new fact does not compile until it is decided what programs learn
            // of it.
            Fact::Healed { link: None }
            | Fact::AllHeld
            | Fact::AllReleased
            | Fact::NetworkChanged { .. } => {}
        }
        self
    }

    fn step(&mut self, shapes: &Shapes, step: &AnyStep) {
        let summary = step.summary();
        self.ballot = summary.ballot.map(|ballot| shapes.ballot(ballot));
        self.value = summary.value.map(|value| shapes.value(value));
        self.slot = summary.slot;
        (self.have, self.need) = summary.counted.unzip();
        // Who sent a single promise or vote is in the event before, which delivered it.
        if let Some(quorum) = summary.quorum {
            self.by = Some(shapes.list(quorum));
            let usual = summary.ballot.unwrap_or(Ballot::NONE);
            self.ballots = shapes.ballots(usual, quorum, summary.elsewhere);
        }
    }

    fn about(&mut self, shapes: &Shapes, vote: Vote) {
        self.in_ballot(shapes, vote.ballot);
        self.value = Some(shapes.value(vote.value));
    }

    fn in_ballot(&mut self, shapes: &Shapes, ballot: Ballot) {
        self.ballot = Some(shapes.ballot(ballot));
    }
}

#[cfg(test)]
mod tests;
