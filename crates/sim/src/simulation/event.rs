//! The events of a run. Each records what happened, with the data that explains why.
//!
//! The *script* is the list of commands that are scheduled for later. A *held* message is paused in the network until a
//! command releases or delivers it. A *link* is the network connection between two processes.

use crate::base::{Amnesia, Ballot, Durable, ProcessId, ProcessSet, Vote};
use crate::protocol::{Any, Invariant, Protocol, Unfinished};

use super::command::{Command, Refusal};
use super::envelope::{Envelope, MessageId, Millis};
use super::network::{DelayRange, Link, Network};

/// One thing that happened, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<P: Protocol = Any> {
    /// The virtual time.
    pub at: Millis,
    /// What happened.
    pub fact: Fact<P>,
}

/// The content of an [`Event`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact<P: Protocol = Any> {
    /// A message was sent. An event that loses, duplicates or holds it may follow at once.
    Sent(Envelope<P::Message>),
    /// A message arrived. The receiver's steps follow as separate events.
    Delivered(Envelope<P::Message>),
    /// A message was lost.
    Lost {
        /// The message.
        envelope: Envelope<P::Message>,
        /// The reason for the loss.
        why: LossReason,
    },
    /// A message was duplicated.
    Duplicated {
        /// The duplicate.
        envelope: Envelope<P::Message>,
        /// The id of the original.
        of: MessageId,
        /// Whether a command caused this, rather than the network's random duplication.
        by_hand: bool,
    },
    /// A message was held, and does not move until it is released.
    Held {
        /// The message.
        envelope: Envelope<P::Message>,
    },
    /// A held message was released, and continues with its remaining delay.
    Released {
        /// The message.
        envelope: Envelope<P::Message>,
    },
    /// A message was delayed.
    Delayed {
        /// The message, with its new time of arrival.
        envelope: Envelope<P::Message>,
        /// The extra delay, in milliseconds.
        by: u32,
    },
    /// A process took a step of its protocol.
    Step {
        /// The process.
        process: ProcessId,
        /// What it did and why.
        step: P::Step,
    },
    /// A phase-2 quorum has voted for one value in one ballot. This is a fact about the whole cluster: it occurs at the
    /// deciding vote, before any process knows.
    Chosen {
        /// The slot, if the protocol has a replicated log.
        slot: Option<u32>,
        /// The ballot and the value.
        vote: Vote,
        /// The acceptors that voted.
        voted_by: ProcessSet,
        /// An earlier choice, if there was one. If there were several, one with a different value (which violates
        /// agreement) is preferred.
        before: Option<Vote>,
    },
    /// A process timed out. A proposer then starts a higher ballot, and a client tries the next server.
    TimedOut {
        /// The process that timed out.
        process: ProcessId,
        /// What it was waiting for.
        left: Unfinished,
        /// Whether a `timeout` command caused this, rather than the timer.
        by_hand: bool,
    },
    /// Too many acceptors have refused a ballot, so its proposer shortens its timeout to a random delay. Answers that
    /// were sent before the refusals may still complete the ballot before then.
    BacksOff {
        /// The proposer.
        process: ProcessId,
        /// The refused ballot.
        ballot: Ballot,
        /// The time at which the proposer starts a higher ballot.
        until: Millis,
    },
    /// A process crashed, and lost its volatile state.
    Crashed {
        /// The process that crashed.
        process: ProcessId,
        /// The durable state that a storage fault erased, whether or not anything was stored there.
        lost: Amnesia,
        /// The acceptor's stored state before and after the crash.
        stored: Stored,
    },
    /// A process restarted from its durable state.
    Restarted {
        /// The process that restarted.
        process: ProcessId,
        /// The acceptor's stored state before and after the crash.
        stored: Stored,
    },
    /// A process that was absent at the start joined the cluster.
    Joined {
        /// The process that joined.
        process: ProcessId,
    },
    /// A change to the set of acceptors is chosen, and so is every slot of the replicated log before it. As with
    /// [`Fact::Chosen`], it is possible that no process knows yet.
    Reconfigured {
        /// The first slot that the new acceptors decide.
        from: u32,
        /// The new acceptors.
        members: ProcessSet,
    },
    /// The speed of a process's clock changed.
    ClockChanged {
        /// The process.
        process: ProcessId,
        /// The speed as a percentage of real time.
        speed: u8,
    },
    /// A command was removed from the script.
    Cancelled {
        /// The removed command.
        command: Command,
        /// Its index in the script. `None` for a command that was waiting for a message or a number of events.
        entry: Option<u32>,
    },
    /// A link was cut.
    Cut {
        /// The link, in one or both directions.
        link: Link,
    },
    /// A link was restored.
    Healed {
        /// The link, in one or both directions. `None` means all links.
        link: Option<Link>,
    },
    /// The network was partitioned, so that two processes can communicate only if they share a group.
    Partitioned {
        /// The groups. A process in no group is isolated.
        groups: Vec<Vec<ProcessId>>,
    },
    /// All messages are held from now on. A [`Fact::Held`] follows for each message in flight.
    AllHeld,
    /// Messages are no longer held. A [`Fact::Released`] follows for each held message.
    AllReleased,
    /// The network's settings changed, for messages that are sent from now on.
    NetworkChanged {
        /// All of the new settings.
        network: Network,
    },
    /// A link's delay changed, for messages that are sent from now on.
    LinkChanged {
        /// The link, in one or both directions.
        link: Link,
        /// The new range of delays, or `None` for the network's.
        delay: Option<DelayRange>,
    },
    /// A command names a message that has not been sent yet. It runs once the message is sent.
    Waits {
        /// The command.
        command: Command,
    },
    /// A command could not be executed, and changed nothing.
    Refused {
        /// The command.
        command: Command,
        /// The reason.
        why: Refusal,
    },
    /// An invariant was violated for the first time. The cause is the most recent preceding event that is not itself a
    /// `Violated`.
    Violated {
        /// The violated invariant.
        invariant: Invariant,
    },
}

impl<P: Protocol> Fact<P> {
    /// Returns the process at which the event happened, or `None` for an event of the network or of the whole cluster.
    pub fn actor(&self) -> Option<ProcessId> {
        match self {
            Fact::Sent(envelope) => Some(envelope.from),
            Fact::Delivered(envelope) => Some(envelope.to),
            Fact::Step { process, .. }
            | Fact::TimedOut { process, .. }
            | Fact::BacksOff { process, .. }
            | Fact::Crashed { process, .. }
            | Fact::Restarted { process, .. }
            | Fact::ClockChanged { process, .. }
            | Fact::Joined { process } => Some(*process),
            _ => None,
        }
    }
}

/// An acceptor's stored state before and after a crash. Both are empty for a process that is not an acceptor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    /// The stored state before the crash.
    pub before: Durable,
    /// The stored state after the crash.
    pub after: Durable,
}

impl Stored {
    /// Returns the promise that the crash erased, unless the remaining vote implies it.
    pub fn lost_promise(&self) -> Option<Ballot> {
        let lost = self.before.promised();
        lost.filter(|_| self.after.promised() < lost)
    }

    /// Returns the vote that the crash erased, if any.
    pub fn lost_vote(&self) -> Option<Vote> {
        let lost = self.before.vote();
        lost.filter(|_| self.after.vote() != lost)
    }

    /// Returns whether the crash erased neither a promise nor a vote.
    pub fn is_unharmed(&self) -> bool {
        self.lost_promise().is_none() && self.lost_vote().is_none()
    }
}

/// The reason why a message was lost.
///
/// A message gets through only if its link works both when it is sent and when it arrives. A cut therefore loses new
/// messages at once, and messages in flight unless it is healed in time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// The receiver was down when the message arrived.
    ReceiverDown,
    /// The link was cut when the message was sent.
    CutWhenSent,
    /// The link was cut when the message should have arrived.
    CutOnTheWay,
    /// The network lost it at random, according to its loss rate.
    Chance,
    /// A `drop` command removed it.
    ByHand,
}
