//! What happened: facts, each with the evidence for its reason.

use crate::base::{Amnesia, Ballot, Durable, ProcessId, ProcessSet, Vote};
use crate::protocol::{Any, Invariant, Protocol, Unfinished};

use super::command::{Command, Refusal};
use super::envelope::{Envelope, MessageId, Millis};
use super::network::{DelayRange, Link, Network};

/// One thing that happened, and when.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<P: Protocol = Any> {
    /// The instant.
    pub at: Millis,
    /// What happened.
    pub fact: Fact<P>,
}

/// What can happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact<P: Protocol = Any> {
    /// A message left. What becomes of it may follow at once: lost, doubled, held.
    Sent(Envelope<P::Message>),
    /// A message arrived. What the receiver made of it follows, one fact for each role that
    /// took part.
    Delivered(Envelope<P::Message>),
    /// A message is gone.
    Lost {
        /// The message.
        envelope: Envelope<P::Message>,
        /// How it was lost.
        why: LossReason,
    },
    /// There is a second one of a message.
    Duplicated {
        /// The second one.
        envelope: Envelope<P::Message>,
        /// The message that it is a copy of.
        of: MessageId,
        /// Whether somebody asked for it; if not, it was chance.
        by_hand: bool,
    },
    /// A message stands still until it is let go.
    Held {
        /// The message.
        envelope: Envelope<P::Message>,
    },
    /// A message goes on, with the rest of its way.
    Released {
        /// The message.
        envelope: Envelope<P::Message>,
    },
    /// A message takes longer than it would have.
    Delayed {
        /// The message, with its new time of arrival.
        envelope: Envelope<P::Message>,
        /// By how much, in milliseconds.
        by: u32,
    },
    /// A process did something, as its protocol says.
    Step {
        /// The process.
        process: ProcessId,
        /// What it did and why.
        step: P::Step,
    },
    /// A phase-2 quorum has now voted for one value in one ballot. A fact about the whole
    /// cluster, at the instant of the last vote, before any process knows.
    Chosen {
        /// For which slot, if it is one of a log.
        slot: Option<u32>,
        /// The ballot and the value.
        vote: Vote,
        /// Who voted.
        voted_by: ProcessSet,
        /// What had been chosen before, if this is not the first time: another value, if any was,
        /// which is what Paxos exists to prevent, or else the same.
        before: Option<Vote>,
    },
    /// A proposer's ballot was not finished in time, and its next one follows; or a client has waited too long, and
    /// asks another server.
    TimedOut {
        /// Who tries again.
        process: ProcessId,
        /// The unfinished ballot, or the command.
        left: Unfinished,
        /// Whether somebody asked for it; if not, the retry timer ran out.
        by_hand: bool,
    },
    /// So many have refused a ballot that those who have not are too few for a quorum, and its
    /// proposer shortens its time to a random while. What was sent before the refusals may still
    /// finish the ballot by then.
    BacksOff {
        /// The proposer.
        process: ProcessId,
        /// The hopeless ballot.
        ballot: Ballot,
        /// When it tries a higher one.
        until: Millis,
    },
    /// A process stopped. What is not durable is gone.
    Crashed {
        /// The process that stopped.
        process: ProcessId,
        /// What should have been durable and was not: broken storage, whether or not there was
        /// something in it.
        lost: Amnesia,
        /// What its acceptor has stored, before and after.
        stored: Stored,
    },
    /// A process came back with what was durable.
    Restarted {
        /// The process that came back.
        process: ProcessId,
        /// What its acceptor had stored before the crash, and what is left of it.
        stored: Stored,
    },
    /// A process that was not there before has joined.
    Joined {
        /// The process that is there now.
        process: ProcessId,
    },
    /// A membership change is chosen, and so is every slot before it. Like [`Fact::Chosen`], no process may know yet.
    Reconfigured {
        /// The first slot of the new configuration.
        from: u32,
        /// Its acceptors.
        members: ProcessSet,
    },
    /// A process's clock runs at another speed.
    ClockChanged {
        /// The process.
        process: ProcessId,
        /// The speed as a percentage of real time.
        speed: u8,
    },
    /// What the script was going to do is dropped.
    Cancelled {
        /// What will not be done.
        command: Command,
        /// Which entry of the script it is; none, if it was to come after so many events.
        entry: Option<u32>,
    },
    /// Nothing gets through a link any more.
    Cut {
        /// The link, one way or both.
        link: Link,
    },
    /// A link works again.
    Healed {
        /// The link, one way or both; `None` is all of them.
        link: Option<Link>,
    },
    /// The processes are in groups that do not reach each other.
    Partitioned {
        /// The groups. Who is in none reaches nobody.
        groups: Vec<Vec<ProcessId>>,
    },
    /// From now on every message is held. Those on their way follow, each by itself.
    AllHeld,
    /// From now on messages pass. Those that were held follow, each by itself.
    AllReleased,
    /// The network's settings changed, for the messages sent from now on.
    NetworkChanged {
        /// All settings, as they are now.
        network: Network,
    },
    /// A link's delays changed, for the messages sent from now on.
    LinkChanged {
        /// The link, one way or both.
        link: Link,
        /// Its own range, or the network's again.
        delay: Option<DelayRange>,
    },
    /// A command names a message that was not sent yet; it will be carried out once that is sent.
    Waits {
        /// The command.
        command: Command,
    },
    /// A command that could not be followed; nothing changed.
    Refused {
        /// The command.
        command: Command,
        /// Why it cannot be followed.
        why: Refusal,
    },
    /// An invariant does not hold any more. What broke it is the last event before this one that
    /// is not of this kind.
    Violated {
        /// The invariant that does not hold.
        invariant: Invariant,
    },
}

impl<P: Protocol> Fact<P> {
    /// To whom it happened. What happens to the network or to the whole cluster happens to nobody.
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

/// What a crash did to an acceptor's storage; empty for who is no acceptor.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stored {
    /// What was stored before it.
    pub before: Durable,
    /// What is stored after it.
    pub after: Durable,
}

impl Stored {
    /// The promise that was forgotten, unless the vote tells as much.
    pub fn lost_promise(&self) -> Option<Ballot> {
        let lost = self.before.promised();
        lost.filter(|_| self.after.promised() < lost)
    }

    /// The vote that was forgotten.
    pub fn lost_vote(&self) -> Option<Vote> {
        let lost = self.before.vote();
        lost.filter(|_| self.after.vote() != lost)
    }

    /// Whether neither was.
    pub fn is_unharmed(&self) -> bool {
        self.lost_promise().is_none() && self.lost_vote().is_none()
    }
}

/// Why a message is gone.
///
/// A link has to be whole twice for a message to get through: when it leaves and when it arrives.
/// So a cut stops at once whatever is sent, loses what is on its way unless it is healed in time,
/// and forgets nothing that passed before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    /// The receiver was down when it arrived.
    ReceiverDown,
    /// The link was cut when it was sent.
    CutWhenSent,
    /// The link was cut when it should have arrived.
    CutOnTheWay,
    /// The network lost it, by its setting.
    Chance,
    /// Somebody took it out.
    ByHand,
}
