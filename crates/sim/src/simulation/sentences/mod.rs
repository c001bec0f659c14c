//! Describes each event of a run in one English sentence, including its reason.
//!
//! A sentence is a [`Phrase`], a list of tokens, so that the web page can color a ballot while a terminal prints plain
//! text. Values and process names are untrusted input: they remain plain text, and long values are shortened.
//!
//! A `Fact` is the content of an event. Its `by_hand` field means that a command caused the event, rather than a
//! timer or chance.

mod faults;
mod names;

use crate::base::{Ballot, Phrase, ProcessId, ProcessSet, Vote, phrase};
use crate::protocol::{Invariant, Protocol, Unfinished};

use super::{Command, Envelope, Fact, Millis};

use faults::{delay_changed, lost, network_changed};

pub use faults::refusal;
pub use names::{Names, shorten_value};

impl<P: Protocol> Names<'_, P> {
    /// Describes an event in a sentence.
    pub fn fact(&self, fact: &Fact<P>) -> Phrase {
        match fact {
            Fact::Sent(envelope) => self.sent(envelope),
            Fact::Delivered(envelope) => self.delivered(envelope),
            Fact::Lost { envelope, why } => self.travels(envelope).and(phrase![lost(*why)]),
            Fact::Duplicated {
                envelope, by_hand, ..
            } => self.duplicated(envelope, *by_hand),
            Fact::Held { envelope } => self.travels(envelope).and(phrase![" is held"]),
            Fact::Released { envelope } => self.released(envelope),
            Fact::Delayed { envelope, by } => self
                .travels(envelope)
                .and(phrase![format!(" is delayed by {by} ms")]),
            Fact::Step { process, step } => {
                P::describe(self, self.cluster.config(), *process, step)
            }
            Fact::Chosen {
                slot,
                vote,
                voted_by,
                before,
            } => self.chosen(*slot, *vote, voted_by, *before),
            Fact::TimedOut {
                process,
                left,
                by_hand,
            } => self.timed_out(*process, *left, *by_hand),
            Fact::BacksOff {
                process,
                ballot,
                until,
            } => self.backs_off(*process, *ballot, *until),
            Fact::Crashed {
                process,
                lost,
                stored,
            } => self.crashed(*process, *lost, stored),
            Fact::Restarted { process, stored } => self.restarted(*process, stored),
            Fact::Joined { process } => {
                phrase![self.process(*process), " joins ", self.roles(*process)]
            }
            Fact::Reconfigured { from, members } => {
                phrase![format!("From slot {from} on, the configuration is ")]
                    .and(self.list(members))
            }
            Fact::ClockChanged { process, speed } => {
                phrase![
                    self.process(*process),
                    format!("’s clock runs at {speed}% speed from now on")
                ]
            }
            Fact::Cancelled { command, .. } => self.cancelled(command),
            Fact::Cut { link } => self.of_link(*link, " is cut"),
            Fact::Healed { link: Some(link) } => self.of_link(*link, " is healed"),
            Fact::Healed { link: None } => phrase!["All links are healed"],
            Fact::Partitioned { groups } => self.partitioned(groups),
            Fact::AllHeld => phrase!["All messages are held from now on"],
            Fact::AllReleased => phrase!["All messages are released"],
            Fact::NetworkChanged { network } => network_changed(network),
            Fact::LinkChanged { link, delay } => self.of_link(*link, delay_changed(*delay)),
            Fact::Waits { command } => self.waits(command),
            Fact::Refused { command, why } => self.refused(command, *why),
            Fact::Violated { invariant } => violated(*invariant),
        }
    }
}

/// Sentences about messages.
impl<P: Protocol> Names<'_, P> {
    fn sent(&self, envelope: &Envelope<P::Message>) -> Phrase {
        phrase![
            self.process(envelope.from),
            " sends ",
            self.message(&envelope.message),
            " to ",
            self.process(envelope.to),
        ]
    }

    fn delivered(&self, envelope: &Envelope<P::Message>) -> Phrase {
        phrase![
            self.message(&envelope.message),
            " from ",
            self.process(envelope.from),
            " reaches ",
            self.process(envelope.to),
        ]
    }

    fn duplicated(&self, envelope: &Envelope<P::Message>, by_command: bool) -> Phrase {
        self.travels(envelope).and(phrase![if by_command {
            " is duplicated"
        } else {
            " is duplicated by the network"
        }])
    }

    fn released(&self, envelope: &Envelope<P::Message>) -> Phrase {
        self.travels(envelope).and(phrase![format!(
            " is released and arrives in {} ms",
            envelope.arrives.since(envelope.since)
        )])
    }

    fn waits(&self, command: &Command) -> Phrase {
        phrase!["Scheduled: "]
            .and(self.command(command))
            .and(phrase![" once it is sent"])
    }
}

/// Sentences about timeouts and chosen values.
impl<P: Protocol> Names<'_, P> {
    fn timed_out(&self, process: ProcessId, left: Unfinished, by_command: bool) -> Phrase {
        let me = self.process(process);
        let ballot = match left {
            Unfinished::Ballot(ballot) => ballot,
            Unfinished::Leader if by_command => {
                return phrase![me, " stops waiting for a leader"];
            }
            Unfinished::Leader => return phrase![me, " times out waiting for a leader"],
            Unfinished::Heartbeat => return phrase![me, " is due to send a heartbeat"],
            Unfinished::Command(command) => {
                let gives_up = match by_command {
                    true => " stops waiting for a reply to ",
                    false => " times out waiting for a reply to ",
                };
                return phrase![me, gives_up, self.value(command), " and retries"];
            }
        };
        match by_command {
            true => phrase![
                me,
                " abandons ballot ",
                self.ballot(ballot),
                " early and tries a higher one"
            ],
            false => phrase![
                "Ballot ",
                self.ballot(ballot),
                " times out: ",
                me,
                " tries a higher one"
            ],
        }
    }

    fn backs_off(&self, process: ProcessId, ballot: Ballot, until: Millis) -> Phrase {
        phrase![
            self.process(process),
            " no longer expects a quorum for ballot ",
            self.ballot(ballot),
            format!(": without one, it tries a higher ballot at {until} ms")
        ]
    }

    fn chosen(
        &self,
        slot: Option<u32>,
        vote: Vote,
        voted_by: &ProcessSet,
        before: Option<Vote>,
    ) -> Phrase {
        // The number of acceptors can differ from slot to slot, if the membership can change.
        let voters = self
            .built_in
            .map(|cluster| cluster.voters_in(slot.unwrap_or(1), vote.ballot));
        let of = voters.unwrap_or(self.cluster.quorums()).acceptors().len();
        let slot = slot
            .map(|slot| format!(" for slot {slot}"))
            .unwrap_or_default();
        let voted = format!(", {} of {of}, voted ", voted_by.len());
        let evidence = self.list(voted_by).and(match vote.ballot.is_none() {
            true => phrase![voted, "for it"],
            false => phrase![voted, "in ballot ", self.ballot(vote.ballot)],
        });
        let value = self.value(vote.value);
        match before {
            None => phrase![value, " is chosen", slot, ": "].and(evidence),
            Some(before) if before.value == vote.value => {
                phrase![value, " is chosen again", slot, ", as it must be: "].and(evidence)
            }
            Some(before) => phrase![
                "Two values are chosen",
                slot,
                "! ",
                self.value(before.value),
                " earlier, and now ",
                value,
                ": "
            ]
            .and(evidence),
        }
    }
}

fn violated(invariant: Invariant) -> Phrase {
    phrase![
        "Invariant violated: ",
        invariant.name(),
        ". ",
        invariant.violation()
    ]
}
