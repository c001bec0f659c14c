//! What a user or a scenario can ask for.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Change, HasKind, Kind};

use super::{DelayRange, Envelope, Link, MessageId, NetworkChange};

/// One request. Everything that reaches a running cluster from outside is one of these, and each
/// is one `do` of a scenario file ([`Command::name`]).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// A client asks a proposer to get this value chosen.
    Propose {
        /// The proposer.
        process: ProcessId,
        /// Any text.
        value: Arc<str>,
    },
    /// The process stops: it loses what is not durable, and the messages that reach it. What it
    /// had sent stays on its way.
    Crash {
        /// The process that stops.
        process: ProcessId,
        /// What is lost although it should be durable; broken rules may add to it.
        amnesia: Amnesia,
    },
    /// The process comes back with what is durable.
    Restart {
        /// The process that comes back.
        process: ProcessId,
    },
    /// The proposer's retry timer fires now, running or not: an unfinished ballot is left behind
    /// and the next one starts with the same value of its own. Where leaders send heartbeats, who leads sends the next one,
    /// and any other server begins a ballot.
    Timeout {
        /// The proposer.
        process: ProcessId,
    },
    /// A process that was to come later ([`Setup::late`](super::Setup::late)) is there from now on,
    /// up and with nothing done or heard. Its links are whole, also while others are parted.
    Join {
        /// Who. An acceptor is not a member until [`Command::Reconfigure`] adds it.
        process: ProcessId,
    },
    /// A server is asked to change the membership through the log. New servers that have not joined yet join now.
    Reconfigure {
        /// The server that is asked; by default the leader.
        process: Option<ProcessId>,
        /// The change.
        change: Change,
    },
    /// The process's clock runs at another speed from now on. Only leases read that clock.
    Clock {
        /// The process.
        process: ProcessId,
        /// The speed as a percentage of real time, from 0 to 100.
        speed: u8,
    },
    /// What the script was going to do is dropped.
    Cancel {
        /// Which entry, counted from 0; `None` is all that is left.
        entry: Option<u32>,
    },
    /// Nothing gets through this link any more.
    Cut {
        /// The link, one way or both.
        link: Link,
    },
    /// The link works again; `None` mends everything, partitions included.
    Heal {
        /// The link, one way or both.
        link: Option<Link>,
    },
    /// From now on whoever shares a group reach each other, and nobody else does: a process in no
    /// group reaches only itself. This replaces every cut made before. Groups may overlap.
    Partition {
        /// The groups.
        groups: Vec<Vec<ProcessId>>,
    },
    /// The message is lost.
    Drop {
        /// The message that is lost.
        message: Selector,
    },
    /// There is a second one of the message, with a delay of its own.
    Duplicate {
        /// The message that is doubled.
        message: Selector,
    },
    /// The message stays where it is until it is let go; `None` holds every message, those to
    /// come included.
    Hold {
        /// The message that is held.
        message: Option<Selector>,
    },
    /// The message goes on with what was left of its way; `None` lets all messages go and those
    /// to come pass.
    Release {
        /// The message that goes on.
        message: Option<Selector>,
    },
    /// The message arrives now, held or not, whatever was sent before it.
    Deliver {
        /// The message that arrives.
        message: Selector,
    },
    /// The message arrives this much later.
    Delay {
        /// The message that is slowed down.
        message: Selector,
        /// In milliseconds.
        by: u32,
    },
    /// The network has other settings for the messages sent from now on.
    Network {
        /// What changes.
        change: NetworkChange,
    },
    /// A link has delays of its own, or those of the network again, for the messages sent from
    /// now on.
    Link {
        /// The link, one way or both.
        link: Link,
        /// The range; `None` is the network's.
        delay: Option<DelayRange>,
    },
}

/// Which message is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Selector {
    /// The one with this number, as a page knows it.
    Id(MessageId),
    /// The one that a script can name in advance. Named before it is sent, the command waits.
    Nth(Nth),
}

/// The nth message of a kind from one process to another, counted over the whole run from 1. A
/// duplicate has the number of its original, and is meant once the original is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Nth {
    /// The kind.
    pub kind: Kind,
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// From 1; 0 is never sent.
    pub nth: u32,
}

impl Nth {
    /// Returns the name of a message, which stays the same wherever its run is played again.
    pub fn of(envelope: &Envelope<impl HasKind>) -> Self {
        Self {
            kind: envelope.message.kind(),
            from: envelope.from,
            to: envelope.to,
            nth: envelope.nth,
        }
    }
}

impl Command {
    /// Asks the cluster to add a server, to remove one, or to replace one with another.
    pub fn change_server(add: Option<ProcessId>, remove: Option<ProcessId>) -> Self {
        let change = Change {
            add: add.as_slice().to_vec(),
            remove: remove.as_slice().to_vec(),
        };
        Command::Reconfigure {
            process: None,
            change,
        }
    }

    /// The `do` of a scenario file.
    pub fn name(&self) -> &'static str {
        match self {
            Command::Propose { .. } => "propose",
            Command::Crash { .. } => "crash",
            Command::Restart { .. } => "restart",
            Command::Timeout { .. } => "timeout",
            Command::Join { .. } => "join",
            Command::Reconfigure { .. } => "reconfigure",
            Command::Clock { .. } => "clock",
            Command::Cancel { .. } => "cancel",
            Command::Cut { .. } => "cut",
            Command::Heal { .. } => "heal",
            Command::Partition { .. } => "partition",
            Command::Drop { .. } => "drop",
            Command::Duplicate { .. } => "duplicate",
            Command::Hold { .. } => "hold",
            Command::Release { .. } => "release",
            Command::Deliver { .. } => "deliver",
            Command::Delay { .. } => "delay",
            Command::Network { .. } => "network",
            Command::Link { .. } => "link",
        }
    }

    /// The process that it is done to, if it is done to one.
    pub fn process(&self) -> Option<ProcessId> {
        match *self {
            Command::Propose { process, .. }
            | Command::Crash { process, .. }
            | Command::Restart { process }
            | Command::Join { process }
            | Command::Clock { process, .. }
            | Command::Timeout { process } => Some(process),
            Command::Reconfigure { process, .. } => process,
            _ => None,
        }
    }

    /// The message that it is done to, if it is done to one.
    pub fn message(&self) -> Option<Selector> {
        match *self {
            Command::Drop { message }
            | Command::Duplicate { message }
            | Command::Deliver { message }
            | Command::Delay { message, .. } => Some(message),
            Command::Hold { message } | Command::Release { message } => message,
            _ => None,
        }
    }

    /// If it is done to a message, it is done to this one instead.
    pub fn set_message(&mut self, to: Selector) {
        match self {
            Command::Drop { message }
            | Command::Duplicate { message }
            | Command::Deliver { message }
            | Command::Delay { message, .. }
            | Command::Hold {
                message: Some(message),
            }
            | Command::Release {
                message: Some(message),
            } => *message = to,
            _ => {}
        }
    }

    /// The link that it is done to, if it is done to one.
    pub fn link(&self) -> Option<Link> {
        match *self {
            Command::Cut { link } | Command::Link { link, .. } => Some(link),
            Command::Heal { link } => link,
            _ => None,
        }
    }

    /// Every process that it names, in no particular order and maybe twice.
    pub fn processes(&self) -> Vec<ProcessId> {
        // A copy, so that one function knows where commands have ids, and not a second one for
        // reading.
        let mut copy = self.clone();
        let mut named = Vec::new();
        copy.each_process(|id| named.push(*id));
        named
    }

    /// The same command after a process has left the configuration: `None` if it was about that
    /// one. Ids above it move down, and groups lose it.
    pub fn without(mut self, gone: ProcessId) -> Option<Self> {
        let moved = |id: ProcessId| ProcessId(id.0 - u16::from(id > gone));
        let stays = self.map_ids(&|id| (id != gone).then(|| moved(id)));
        stays.then_some(self)
    }

    /// Makes it a command to a cluster in which processes have other ids; groups lose who is not
    /// there. `false` if it is about somebody who is not.
    pub fn map_ids(&mut self, to: &dyn Fn(ProcessId) -> Option<ProcessId>) -> bool {
        // First, since a partition without somebody is still one; any other command that names who
        // is gone is not.
        if let Command::Partition { groups } = self {
            let here = |group: &mut Vec<ProcessId>| group.retain(|&id| to(id).is_some());
            groups.iter_mut().for_each(here);
            groups.retain(|group| !group.is_empty());
        }
        let mut whole = true;
        self.each_process(|id| match to(*id) {
            Some(there) => *id = there,
            None => whole = false,
        });
        whole
    }

    fn each_process(&mut self, mut each: impl FnMut(&mut ProcessId)) {
        match self {
            Command::Propose { process, .. }
            | Command::Crash { process, .. }
            | Command::Restart { process }
            | Command::Join { process }
            | Command::Clock { process, .. }
            | Command::Timeout { process } => each(process),
            Command::Reconfigure { process, change } => process
                .iter_mut()
                .chain(&mut change.add)
                .chain(&mut change.remove)
                .for_each(each),
            Command::Cut { link }
            | Command::Heal { link: Some(link) }
            | Command::Link { link, .. } => {
                each(&mut link.from);
                each(&mut link.to);
            }
            Command::Partition { groups } => groups.iter_mut().flatten().for_each(each),
            Command::Drop { message }
            | Command::Duplicate { message }
            | Command::Hold {
                message: Some(message),
            }
            | Command::Release {
                message: Some(message),
            }
            | Command::Deliver { message }
            | Command::Delay { message, .. } => {
                if let Selector::Nth(nth) = message {
                    each(&mut nth.from);
                    each(&mut nth.to);
                }
            }
            Command::Heal { link: None }
            | Command::Cancel { .. }
            | Command::Hold { message: None }
            | Command::Release { message: None }
            | Command::Network { .. } => {}
        }
    }
}

/// Why a command cannot be followed, or would change nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// There is no such process.
    UnknownProcess,
    /// The process has not joined yet.
    NotJoined,
    /// The process has no proposer role, and is no client.
    NotAProposer,
    /// A client has no server to ask.
    NoServer,
    /// The process is down.
    Down,
    /// The process is up.
    Up,
    /// There is nothing to propose.
    EmptyValue,
    /// The proposer has used up its ballots.
    OutOfRounds,
    /// The proposer has no unfinished ballot, and a client no command for which it waits.
    NothingToRetry,
    /// Both ends of the link are the same process, which always reaches itself.
    SameProcess,
    /// The link is cut already.
    AlreadyCut,
    /// The link is not cut, or none is.
    NotCut,
    /// The message has arrived or is lost.
    MessageGone,
    /// No message with this number was sent.
    NoSuchMessage,
    /// The message was not sent yet: as a command it would wait for it.
    MessageNotSent,
    /// The message is from a process to itself, which takes no time and cannot go wrong.
    OwnMessage,
    /// The message is held already, or all messages are.
    AlreadyHeld,
    /// The message is not held, or none is.
    NotHeld,
    /// Everything is like that already.
    NoChange,
    /// The process is there already.
    AlreadyThere,
    /// The script is not going to do that.
    NotPlanned,
    /// The network is in somebody's hand: every message waits there, and nothing takes time.
    InHand,
    /// The run's membership cannot change.
    FixedMembership,
    /// An earlier membership change has not taken effect.
    ChangePending,
    /// No acceptor would be left.
    EmptyConfiguration,
    /// The server was removed earlier.
    ReusedName,
    /// The server is not in the configuration.
    NotAMember,
    /// The server is in the configuration already.
    AlreadyAMember,
    /// The process has no acceptor role.
    NotAnAcceptor,
    /// The run has no leases, so nothing reads a clock.
    NoLeases,
    /// A clock can only run slow.
    FastClock,
}

#[cfg(test)]
mod tests {
    use super::*;

    const GONE: ProcessId = ProcessId(2);

    #[test]
    fn a_command_follows_the_ids_when_a_process_leaves() {
        let partition = |groups: &[&[u16]]| Command::Partition {
            groups: groups
                .iter()
                .map(|group| group.iter().copied().map(ProcessId).collect())
                .collect(),
        };
        assert_eq!(
            partition(&[&[0, 2], &[2], &[3]]).without(GONE),
            Some(partition(&[&[0], &[2]]))
        );
        let cut = |from, to| Command::Cut {
            link: Link::both_ways(ProcessId(from), ProcessId(to)),
        };
        assert_eq!(cut(1, 3).without(GONE), Some(cut(1, 2)));
        assert_eq!(cut(1, 2).without(GONE), None);
        let drop = |to| Command::Drop {
            message: Selector::Nth(Nth {
                kind: Kind::Accept,
                from: ProcessId(0),
                to: ProcessId(to),
                nth: 1,
            }),
        };
        assert_eq!(drop(5).without(GONE), Some(drop(4)));
        assert_eq!(drop(2).without(GONE), None);
        let all = Command::Hold { message: None };
        assert_eq!(all.clone().without(GONE), Some(all));
    }

    #[test]
    fn a_command_says_to_which_link_and_to_which_processes_it_is_done() {
        let [p, a] = [ProcessId(0), ProcessId(1)];
        let link = Link::one_way(p, a);
        let slow = Command::Link { link, delay: None };
        let healed = Command::Heal { link: Some(link) };
        for command in [Command::Cut { link }, slow, healed] {
            assert_eq!(command.link(), Some(link));
            assert_eq!(command.processes(), [p, a]);
        }
        let all = Command::Heal { link: None };
        assert_eq!((all.link(), all.processes()), (None, vec![]));
        let back = Command::Restart { process: a };
        assert_eq!((back.link(), back.processes()), (None, vec![a]));
    }
}
