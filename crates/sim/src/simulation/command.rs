//! The commands that a user or a scenario can give a cluster, and the reasons for refusing one.
//!
//! The *script* is the list of commands that are scheduled for later. A *held* message is paused in the network until a
//! command releases or delivers it. Under *manual delivery*, the user picks each message to deliver, and no timer runs.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Change, HasKind, Kind};

use super::{DelayRange, Envelope, Link, MessageId, NetworkChange};

/// An input to a running cluster. All outside input is a command. A scenario file names the variant in its `do` field
/// ([`Command::name`]).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Asks a proposer or a client to get a value chosen.
    Propose {
        /// The proposer or client.
        process: ProcessId,
        /// The text of the value.
        value: Arc<str>,
    },
    /// Crashes a process. It loses its volatile state and all messages that reach it while it is down. Messages that it
    /// has already sent stay in flight.
    Crash {
        /// The process to crash.
        process: ProcessId,
        /// The durable state to erase as well. A run that deliberately breaks a storage rule may erase more.
        amnesia: Amnesia,
    },
    /// Restarts a crashed process from its durable state.
    Restart {
        /// The process to restart.
        process: ProcessId,
    },
    /// Fires a process's retry timer now, whether or not it is running.
    ///
    /// A proposer abandons its unfinished ballot and starts a higher one with the same value. A client tries the next
    /// server. With heartbeats, a leader sends its next one, and any other server starts a ballot.
    Timeout {
        /// The proposer or client.
        process: ProcessId,
    },
    /// Starts a process that the setup has kept out of the cluster so far (a [late](super::Setup::late) one), in its
    /// initial state. Its links work, even during a partition.
    Join {
        /// The process that joins. An acceptor is not a member until [`Command::Reconfigure`] adds it.
        process: ProcessId,
    },
    /// Asks a server to change the set of acceptors through the replicated log. New servers that have not joined yet
    /// join now.
    Reconfigure {
        /// The server to ask, or `None` for the leader.
        process: Option<ProcessId>,
        /// The change.
        change: Change,
    },
    /// Sets the speed of a process's clock. Only leases read that clock.
    Clock {
        /// The process.
        process: ProcessId,
        /// The speed as a percentage of real time, from 0 to 100.
        speed: u8,
    },
    /// Removes commands from the script.
    Cancel {
        /// The index of the script entry, from 0. `None` removes all remaining commands.
        entry: Option<u32>,
    },
    /// Cuts a network link, so that it loses all messages.
    Cut {
        /// The link, in one or both directions.
        link: Link,
    },
    /// Restores a cut link.
    Heal {
        /// The link, in one or both directions. `None` restores all links, which also ends a partition.
        link: Option<Link>,
    },
    /// Partitions the network, so that two processes can communicate only if they share a group. This replaces all
    /// earlier cuts.
    Partition {
        /// The groups, which may overlap. A process in no group is isolated.
        groups: Vec<Vec<ProcessId>>,
    },
    /// Drops a message.
    Drop {
        /// The message to drop.
        message: Selector,
    },
    /// Duplicates a message. The copy gets its own random delay.
    Duplicate {
        /// The message to duplicate.
        message: Selector,
    },
    /// Pauses a message until it is released.
    Hold {
        /// The message to hold. `None` holds all messages, including future ones.
        message: Option<Selector>,
    },
    /// Lets a held message continue with its remaining delay.
    Release {
        /// The message to release. `None` releases all messages, and stops holding new ones.
        message: Option<Selector>,
    },
    /// Delivers a message now, even if it is held or earlier messages are still in flight.
    Deliver {
        /// The message to deliver.
        message: Selector,
    },
    /// Postpones the arrival of a message.
    Delay {
        /// The message to delay.
        message: Selector,
        /// The extra delay, in milliseconds.
        by: u32,
    },
    /// Changes the network's settings for messages that are sent from now on.
    Network {
        /// The settings to change.
        change: NetworkChange,
    },
    /// Sets or resets one link's delay for messages that are sent from now on.
    Link {
        /// The link, in one or both directions.
        link: Link,
        /// The range of delays, or `None` to use the network's.
        delay: Option<DelayRange>,
    },
}

/// Identifies the message that a command acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Selector {
    /// A message by its id, which it gets when it is sent.
    Id(MessageId),
    /// A message by its kind, endpoints and count, which a script can know in advance. If it has not been sent yet, the
    /// command waits for it.
    Nth(Nth),
}

/// The nth message of a kind from one process to another, counted over the whole run from 1.
///
/// A duplicate has the same `Nth` as its original, and is selected once the original is gone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Nth {
    /// The kind of the message.
    pub kind: Kind,
    /// The sender.
    pub from: ProcessId,
    /// The receiver.
    pub to: ProcessId,
    /// The count, from 1. Zero never matches a message.
    pub nth: u32,
}

impl Nth {
    /// Returns the `Nth` of a message, which stays the same whenever its run is replayed.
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
    /// Creates the command that adds a server, removes one, or replaces one with another.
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

    /// Returns the command's name, which is the `do` field in a scenario file.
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

    /// Returns the process that the command acts on, if any.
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

    /// Returns the message that the command acts on, if any.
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

    /// Replaces the message that the command acts on. A command without one is unchanged.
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

    /// Returns the link that the command acts on, if any.
    pub fn link(&self) -> Option<Link> {
        match *self {
            Command::Cut { link } | Command::Link { link, .. } => Some(link),
            Command::Heal { link } => link,
            _ => None,
        }
    }

    /// Returns every process that the command names, in no particular order and possibly with duplicates.
    pub fn processes(&self) -> Vec<ProcessId> {
        // Cloning lets this reuse `each_process`, so that only one function knows where commands store ids.
        let mut copy = self.clone();
        let mut named = Vec::new();
        copy.each_process(|id| named.push(*id));
        named
    }

    /// Adapts the command to a setup from which the process `gone` was deleted. Higher ids move down by one, and
    /// partition groups lose that process. Returns `None` if the command was about it.
    pub fn without(mut self, gone: ProcessId) -> Option<Self> {
        let moved = |id: ProcessId| ProcessId(id.0 - u16::from(id > gone));
        let stays = self.map_ids(&|id| (id != gone).then(|| moved(id)));
        stays.then_some(self)
    }

    /// Translates the command's process ids with `to`. Partition groups lose any process that maps to `None`. Returns
    /// `false` if the command names such a process anywhere else.
    pub fn map_ids(&mut self, to: &dyn Fn(ProcessId) -> Option<ProcessId>) -> bool {
        // Filter the groups first, because only a partition still makes sense without one of its processes.
        if let Command::Partition { groups } = self {
            let keep_mapped = |group: &mut Vec<ProcessId>| group.retain(|&id| to(id).is_some());
            groups.iter_mut().for_each(keep_mapped);
            groups.retain(|group| !group.is_empty());
        }
        let mut all_mapped = true;
        self.each_process(|id| match to(*id) {
            Some(mapped) => *id = mapped,
            None => all_mapped = false,
        });
        all_mapped
    }

    /// Calls `each` on every process id in the command.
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

/// The reason why a command cannot be executed, or would change nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// There is no such process.
    UnknownProcess,
    /// The process has not joined yet.
    NotJoined,
    /// The process is neither a proposer nor a client.
    NotAProposer,
    /// There is no server to send the request to.
    NoServer,
    /// The process is down.
    Down,
    /// The process is already up.
    Up,
    /// The value is blank.
    EmptyValue,
    /// The proposer has no higher ballot left.
    OutOfRounds,
    /// The process has no unfinished ballot and is not waiting for a reply, so there is nothing to retry.
    NothingToRetry,
    /// Both ends of the link are the same process, which always reaches itself.
    SameProcess,
    /// The link is already cut.
    AlreadyCut,
    /// The link is not cut, or no link is.
    NotCut,
    /// The message has already arrived or been lost.
    MessageGone,
    /// No message with this id was sent.
    NoSuchMessage,
    /// The message has not been sent yet. If applied, the command waits for it.
    MessageNotSent,
    /// The message is from a process to itself, so it bypasses the network.
    OwnMessage,
    /// The message is already held, or all messages are.
    AlreadyHeld,
    /// The message is not held, or no message is.
    NotHeld,
    /// The command would change nothing.
    NoChange,
    /// The process has already joined.
    AlreadyThere,
    /// The script has no such entry.
    NotPlanned,
    /// The command changes delays or holds messages, which has no meaning under manual delivery.
    InHand,
    /// The run's membership cannot change.
    FixedMembership,
    /// An earlier membership change has not taken effect.
    ChangePending,
    /// No acceptor would be left.
    EmptyConfiguration,
    /// The server was removed earlier, and cannot be added again under the same name.
    ReusedName,
    /// The server is not one of the current acceptors.
    NotAMember,
    /// The server is already one of the current acceptors.
    AlreadyAMember,
    /// The process has no acceptor role.
    NotAnAcceptor,
    /// The run has no leases, so nothing reads a clock.
    NoLeases,
    /// The speed is above 100%. A clock can only run slow.
    FastClock,
}

#[cfg(test)]
mod tests {
    use super::*;

    const GONE: ProcessId = ProcessId(2);

    #[test]
    fn deleting_a_process_renumbers_the_ids_in_a_command() {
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
    fn command_returns_its_link_and_processes() {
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
