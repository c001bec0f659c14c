//! Describes each event of a run in one sentence, including its reason.
//!
//! A sentence is a [`Phrase`], a list of tokens, so that the web page can color a ballot while a terminal prints plain
//! text. Values and process names are untrusted input: they remain plain text, and long values are shortened.
//!
//! A `Fact` is the content of an event. Its `by_hand` field means that a command caused the event, rather than a
//! timer or chance.

mod faults;
mod names;

use crate::base::i18n::translate;
use crate::base::{Phrase, ProcessId, ProcessSet, Vote, tp};
use crate::protocol::{Protocol, Unfinished};

use super::{Envelope, Fact, LossReason, Millis};

use faults::{network_changed, range};

pub use faults::refusal;
pub use names::{Names, shorten_value};

impl<P: Protocol> Names<'_, P> {
    /// Describes an event in a sentence.
    #[expect(clippy::too_many_lines, reason = "one arm per kind of event")]
    pub fn fact(&self, fact: &Fact<P>) -> Phrase {
        match fact {
            Fact::Sent(it) => {
                let (message, from, to) = (
                    self.message(&it.message),
                    self.process(it.from),
                    self.process(it.to),
                );
                tp!("{from} sends {message} to {to}")
            }
            Fact::Delivered(it) => {
                let (message, from, to) = (
                    self.message(&it.message),
                    self.process(it.from),
                    self.process(it.to),
                );
                tp!("{message} from {from} reaches {to}")
            }
            Fact::Lost { envelope, .. }
            | Fact::Duplicated { envelope, .. }
            | Fact::Held { envelope }
            | Fact::Released { envelope }
            | Fact::Delayed { envelope, .. } => self.fate(envelope, fact),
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
                until: Millis(until),
            } => {
                let (me, ballot) = (self.process(*process), self.ballot(*ballot));
                tp!(
                    "{me} no longer expects a quorum for ballot {ballot}: without one, it tries a higher ballot at {until} ms"
                )
            }
            Fact::Crashed {
                process,
                lost,
                stored,
            } => self.crashed(*process, *lost, stored),
            Fact::Restarted { process, stored } => self.restarted(*process, stored),
            Fact::Joined { process } => tp!(
                "{me} joins as {role}",
                me = self.process(*process),
                role = self.roles(*process)
            ),
            Fact::Reconfigured { from, members } => tp!(
                "From slot {from} on, the configuration is {members}",
                members = self.list(members)
            ),
            Fact::ClockChanged { process, speed } => tp!(
                "{me}’s clock runs at {speed}% speed from now on",
                me = self.process(*process)
            ),
            Fact::Cancelled { command, .. } => self.cancelled(command),
            Fact::Cut { link } => tp!("The link {link} is cut", link = self.link(*link)),
            Fact::Healed { link: Some(link) } => {
                tp!("The link {link} is healed", link = self.link(*link))
            }
            Fact::Healed { link: None } => tp!("All links are healed"),
            Fact::Partitioned { groups } => self.partitioned(groups),
            Fact::AllHeld => tp!("All messages are held from now on"),
            Fact::AllReleased => tp!("All messages are released"),
            Fact::NetworkChanged { network } => network_changed(network),
            Fact::LinkChanged { link, delay } => match (self.link(*link), delay.map(range)) {
                (link, Some(delay)) => tp!("The link {link} takes {delay} from now on"),
                (link, None) => tp!("The link {link} has the default delay again"),
            },
            Fact::Waits { command } => tp!(
                "Scheduled: {action} once it is sent",
                action = self.command(command)
            ),
            Fact::Refused { command, why } => self.refused(command, *why),
            Fact::Violated { invariant } => {
                let (name, violation) = (translate(invariant.name()), invariant.violation());
                tp!("Invariant violated: {name}. {violation}")
            }
        }
    }

    /// Describes what the network does to a message.
    fn fate(&self, envelope: &Envelope<P::Message>, fact: &Fact<P>) -> Phrase {
        let message = self.travels(envelope);
        match *fact {
            Fact::Lost { why, .. } => match why {
                LossReason::ReceiverDown => tp!("{message} is lost: the receiver is down"),
                LossReason::CutWhenSent => tp!("{message} is lost: the link is cut"),
                LossReason::CutOnTheWay => {
                    tp!("{message} is lost: the link was cut before it arrived")
                }
                LossReason::Chance => tp!("{message} is lost by the network"),
                LossReason::ByHand => tp!("{message} is dropped"),
            },
            Fact::Duplicated { by_hand: true, .. } => tp!("{message} is duplicated"),
            Fact::Duplicated { .. } => tp!("{message} is duplicated by the network"),
            Fact::Released { .. } => tp!(
                "{message} is released and arrives in {delay} ms",
                delay = envelope.arrives.since(envelope.since).0
            ),
            Fact::Delayed { by: delay, .. } => tp!("{message} is delayed by {delay} ms"),
            _ => tp!("{message} is held"),
        }
    }

    fn timed_out(&self, process: ProcessId, left: Unfinished, by_command: bool) -> Phrase {
        let me = self.process(process);
        match left {
            Unfinished::Ballot(ballot) => match self.ballot(ballot) {
                ballot if by_command => {
                    tp!("{me} stops waiting for ballot {ballot} and tries a higher one")
                }
                ballot => tp!("Ballot {ballot} times out: {me} tries a higher one"),
            },
            Unfinished::Leader if by_command => tp!("{me} stops waiting for a leader"),
            Unfinished::Leader => tp!("{me} times out waiting for a leader"),
            Unfinished::Heartbeat => tp!("{me} is due to send a heartbeat"),
            Unfinished::Command(command) => match self.value(command) {
                command if by_command => {
                    tp!("{me} stops waiting for a reply to {command} and retries")
                }
                command => tp!("{me} times out waiting for a reply to {command} and retries"),
            },
        }
    }

    fn chosen(
        &self,
        slot: Option<u32>,
        vote: Vote,
        voted_by: &ProcessSet,
        before: Option<Vote>,
    ) -> Phrase {
        // The number of acceptors can differ from slot to slot, if the membership can change.
        let quorums = self
            .built_in
            .map(|cluster| cluster.voters_in(slot.unwrap_or(1), vote.ballot));
        let all = quorums.unwrap_or(self.cluster.quorums()).acceptors().len();
        let (voters, have) = (self.list(voted_by), voted_by.len());
        let reason = match vote.ballot.is_none() {
            true => tp!("{voters}, {have} of {all}, voted for it"),
            false => tp!(
                "{voters}, {have} of {all}, voted in ballot {ballot}",
                ballot = self.ballot(vote.ballot)
            ),
        };
        let value = self.value(vote.value);
        let other = before.filter(|it| it.value != vote.value);
        match (other.map(|it| self.value(it.value)), before, slot) {
            (Some(other), _, None) => {
                tp!("Two values are chosen! {other} earlier, and now {value}: {reason}")
            }
            (Some(other), _, Some(slot)) => tp!(
                "Two values are chosen for slot {slot}! {other} earlier, and now {value}: {reason}"
            ),
            (_, None, None) => tp!("{value} is chosen: {reason}"),
            (_, None, Some(slot)) => tp!("{value} is chosen for slot {slot}: {reason}"),
            (_, _, None) => tp!("{value} is chosen again, as it must be: {reason}"),
            (_, _, Some(slot)) => {
                tp!("{value} is chosen again for slot {slot}, as it must be: {reason}")
            }
        }
    }
}
