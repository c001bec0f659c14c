//! Events ([`Record`]) and cluster states ([`Snapshot`]) in serializable form, with names in place of ids.
//!
//! The command line writes them as JSON, and the JavaScript module returns them as objects. Users' programs depend on
//! the field names, so those must not change.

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

/// An event in serializable form. Fields that do not apply to it are omitted.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Record {
    /// Virtual time in milliseconds.
    pub at: u64,
    /// The kind of event, such as `sent` or `chosen`.
    pub event: &'static str,
    /// A sentence that says what happened and why.
    pub text: String,
    /// The process that acted or was affected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// The ballot that the event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballot: Option<String>,
    /// The value that the event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The message that the event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<Flight>,
    /// The reason why the message was lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<&'static str>,
    /// The acceptors whose promises or votes formed a quorum.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<Vec<String>>,
    /// The ballot of each vote in `by`, if they are not all in `ballot`. Only a learner with a broken rule mixes
    /// ballots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ballots: Option<Vec<String>>,
    /// For a crash or the following restart, the stored state that the crash erased: `promise`, `vote` or both.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost: Option<Vec<&'static str>>,
    /// The number of promises or votes counted so far.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub have: Option<u16>,
    /// The slot of the replicated log that the event is about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub slot: Option<u32>,
    /// The number of promises or votes that a quorum needs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub need: Option<u16>,
    /// The network link that was cut, healed or changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<LinkShape>,
    /// The groups of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<Vec<String>>>,
    /// The invariant that was violated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invariant: Option<&'static str>,
    /// The name of the command that was refused, was canceled or is waiting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<&'static str>,
    /// After a membership change, the complete new set of acceptors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<String>>,
    /// The speed of a clock, as a percentage of real time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speed: Option<u8>,
}

impl Record {
    /// Converts an event of `cluster`, which must have been created from `setup`.
    pub fn of(setup: &Setup, cluster: &Cluster, event: &Event) -> Self {
        let names = Names::new(setup, cluster);
        let shapes = Shapes::new(setup, cluster);
        let record = Record {
            at: event.at.0,
            event: event_kind(&event.fact),
            // The other fields say what happened, but only this text says why.
            text: names.fact(&event.fact).to_string(),
            ..Record::default()
        };
        record.with(&shapes, &event.fact)
    }

    /// Fills in the fields that this kind of event has.
    #[expect(clippy::too_many_lines, reason = "one arm per kind of event")]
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
                self.set_vote(shapes, *vote);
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
                self.set_ballot(shapes, *ballot);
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
                // Report what was really stored and is now gone, not what the crash was allowed to erase.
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
            // No wildcard, so that a new kind of event does not compile until its fields are decided.
            Fact::Healed { link: None }
            | Fact::AllHeld
            | Fact::AllReleased
            | Fact::NetworkChanged { .. } => {}
        }
        self
    }

    /// Fills in the fields of a step that a process took.
    fn step(&mut self, shapes: &Shapes, step: &AnyStep) {
        let summary = step.summary();
        self.ballot = summary.ballot.map(|ballot| shapes.ballot(ballot));
        self.value = summary.value.map(|value| shapes.value(value));
        self.slot = summary.slot;
        (self.have, self.need) = summary.counted.unzip();
        // List the acceptors only for a quorum. For a single promise or vote, the preceding delivery event names the
        // sender.
        if let Some(quorum) = summary.quorum {
            self.by = Some(shapes.list(quorum));
            let usual = summary.ballot.unwrap_or(Ballot::NONE);
            self.ballots = shapes.ballots(usual, quorum, summary.elsewhere);
        }
    }

    fn set_vote(&mut self, shapes: &Shapes, vote: Vote) {
        self.set_ballot(shapes, vote.ballot);
        self.value = Some(shapes.value(vote.value));
    }

    fn set_ballot(&mut self, shapes: &Shapes, ballot: Ballot) {
        self.ballot = Some(shapes.ballot(ballot));
    }
}

#[cfg(test)]
mod tests;
