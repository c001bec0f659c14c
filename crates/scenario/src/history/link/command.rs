//! Encodes and decodes the commands in a share link, the URL that holds a run. A command is an opcode byte followed by
//! its arguments.
//!
//! `Link` and `opcode::LINK` mean something else: a network link between two processes.

use std::sync::Arc;

use crate::base::{Amnesia, ProcessId};
use crate::protocol::{Change, Kind};
use crate::scenario::limits;
use crate::simulation::{
    Chance, Cluster, Command, DelayRange, Link, MessageId, NetworkChange, Nth, Selector, Setup,
};

use super::bytes::{Reader, Writer, packed, place, unpacked};
use super::wire::KINDS;

/// The first byte of each command. Old links depend on these numbers, so never change or reuse one.
mod opcode {
    pub const PROPOSE: u8 = 0;
    pub const CRASH: u8 = 1;
    pub const RESTART: u8 = 2;
    pub const TIMEOUT: u8 = 3;
    pub const CUT: u8 = 4;
    pub const HEAL: u8 = 5;
    pub const PARTITION: u8 = 6;
    pub const DROP: u8 = 7;
    pub const DUPLICATE: u8 = 8;
    pub const HOLD: u8 = 9;
    pub const RELEASE: u8 = 10;
    pub const DELIVER: u8 = 11;
    pub const DELAY: u8 = 12;
    pub const NETWORK: u8 = 13;
    pub const LINK: u8 = 14;
    pub const JOIN: u8 = 15;
    pub const CANCEL: u8 = 16;
    pub const RECONFIGURE: u8 = 17;
    pub const CLOCK: u8 = 18;
}

/// The context for encoding commands: the values and processes that they refer to by number.
pub struct CommandContext<'a> {
    pub values: Vec<Arc<str>>,
    pub setup: &'a Setup,
    /// The number that share links give to the first script entry, which `Command::Cancel` calls 0.
    ///
    /// The simulator once numbered a cluster's initial election timers before its script entries. Links keep that
    /// numbering, so that released links still replay.
    first_entry: u32,
}

impl<'a> CommandContext<'a> {
    pub fn new(values: Vec<Arc<str>>, setup: &'a Setup) -> Self {
        let cluster = setup.heartbeat.and_then(|_| Cluster::new(setup).ok());
        let first_entry = cluster.map_or(0, |cluster| cluster.initial_timers);
        Self {
            values,
            setup,
            first_entry,
        }
    }
}

/// How many script entry numbers are valid. A scenario file allows those from 0 to `limits::KEPT` inclusive.
const ENTRY_NUMBERS: u32 = limits::KEPT as u32 + 1;

/// Adds `by` to an entry number, wrapping around, so that a valid number stays valid and an invalid one stays invalid.
fn shifted(entry: u32, by: u32) -> u32 {
    if entry < ENTRY_NUMBERS {
        (entry + by) % ENTRY_NUMBERS
    } else {
        entry
    }
}

/// Writes a command. A proposed value is written as its index in `context.values`.
pub fn write(out: &mut Writer, command: &Command, context: &CommandContext) {
    let write_head = |out: &mut Writer, code, process: ProcessId| {
        out.byte(code);
        out.number(process.0);
    };
    match command {
        Command::Propose { process, value } => {
            write_head(out, opcode::PROPOSE, *process);
            // A link stores each value once, however often it is proposed. The caller has put every proposed value into
            // the list, so the search cannot fail.
            let index = context.values.iter().position(|text| text == value);
            out.number(index.unwrap_or(0) as u64);
        }
        Command::Crash { process, amnesia } => {
            write_head(out, opcode::CRASH, *process);
            out.byte(packed([amnesia.promise, amnesia.vote]));
        }
        Command::Restart { process } => write_head(out, opcode::RESTART, *process),
        Command::Timeout { process } => write_head(out, opcode::TIMEOUT, *process),
        Command::Join { process } => write_head(out, opcode::JOIN, *process),
        Command::Reconfigure { process, change } => {
            out.byte(opcode::RECONFIGURE);
            out.option(process.map(|id| id.0), Writer::number);
            for servers in [&change.add, &change.remove] {
                out.list(servers.iter(), |out, id| out.number(id.0));
            }
        }
        Command::Clock { process, speed } => {
            write_head(out, opcode::CLOCK, *process);
            out.byte(*speed);
        }
        Command::Cancel { entry } => {
            out.byte(opcode::CANCEL);
            let entry = entry.map(|entry| shifted(entry, context.first_entry));
            out.option(entry, Writer::number);
        }
        Command::Cut { link } => {
            out.byte(opcode::CUT);
            write_network_link(out, *link);
        }
        Command::Heal { link } => {
            out.byte(opcode::HEAL);
            out.option(*link, write_network_link);
        }
        Command::Partition { groups } => {
            out.byte(opcode::PARTITION);
            out.list(groups.iter(), |out, group| {
                out.list(group.iter(), |out, id| out.number(id.0));
            });
        }
        Command::Network { change } => {
            out.byte(opcode::NETWORK);
            out.option(change.delay, write_delay);
            out.option(change.loss, write_chance);
            out.option(change.duplicate, write_chance);
        }
        Command::Link { link, delay } => {
            out.byte(opcode::LINK);
            write_network_link(out, *link);
            out.option(*delay, write_delay);
        }
        Command::Drop { message } => write_message_command(out, opcode::DROP, *message),
        Command::Duplicate { message } => write_message_command(out, opcode::DUPLICATE, *message),
        Command::Hold { message } => write_command_for_message_or_all(out, opcode::HOLD, *message),
        Command::Release { message } => {
            write_command_for_message_or_all(out, opcode::RELEASE, *message)
        }
        Command::Deliver { message } => write_message_command(out, opcode::DELIVER, *message),
        Command::Delay { message, by } => {
            write_message_command(out, opcode::DELAY, *message);
            out.number(*by);
        }
    }
}

/// Reads a command.
pub fn read(from: &mut Reader, context: &CommandContext) -> Command {
    let code = from.byte();
    match code {
        opcode::PROPOSE => {
            let process = process(from, context);
            let index: u32 = from.number();
            let value = context.values.get(index as usize).cloned();
            let value = value.unwrap_or_else(|| from.fail("commands propose an unknown value"));
            Command::Propose { process, value }
        }
        opcode::CRASH => {
            let process = process(from, context);
            let [promise, vote] = unpacked(from.byte());
            let amnesia = Amnesia { promise, vote };
            Command::Crash { process, amnesia }
        }
        opcode::RESTART => Command::Restart {
            process: process(from, context),
        },
        opcode::TIMEOUT => Command::Timeout {
            process: process(from, context),
        },
        opcode::JOIN => Command::Join {
            process: process(from, context),
        },
        opcode::RECONFIGURE => {
            let proposer = from.option(|from| process(from, context));
            let [add, remove] = [(); 2].map(|()| from.list(|from| process(from, context)));
            Command::Reconfigure {
                process: proposer,
                change: Change { add, remove },
            }
        }
        opcode::CLOCK => Command::Clock {
            process: process(from, context),
            speed: from.byte(),
        },
        // Adding `ENTRY_NUMBERS - first_entry` with wraparound undoes the writer's shift.
        opcode::CANCEL => Command::Cancel {
            entry: from.option(|from| shifted(from.number(), ENTRY_NUMBERS - context.first_entry)),
        },
        opcode::CUT => Command::Cut {
            link: read_network_link(from, context),
        },
        opcode::HEAL => Command::Heal {
            link: from.option(|from| read_network_link(from, context)),
        },
        opcode::PARTITION => Command::Partition {
            groups: from.list(|from| from.list(|from| process(from, context))),
        },
        opcode::NETWORK => Command::Network {
            change: NetworkChange {
                delay: from.option(read_delay),
                loss: from.option(read_chance),
                duplicate: from.option(read_chance),
            },
        },
        opcode::LINK => Command::Link {
            link: read_network_link(from, context),
            delay: from.option(read_delay),
        },
        _ => read_message_command(code, from, context),
    }
}

/// Writes a command that applies to one message.
fn write_message_command(out: &mut Writer, code: u8, message: Selector) {
    out.byte(code);
    write_selector(out, message);
}

/// Writes a command that applies to one message, or to all messages if `message` is `None`.
fn write_command_for_message_or_all(out: &mut Writer, code: u8, message: Option<Selector>) {
    out.byte(code);
    out.option(message, write_selector);
}

/// Reads the arguments of a command that applies to messages. Any other opcode is an error.
fn read_message_command(code: u8, from: &mut Reader, context: &CommandContext) -> Command {
    match code {
        opcode::DROP => Command::Drop {
            message: read_selector(from, context),
        },
        opcode::DUPLICATE => Command::Duplicate {
            message: read_selector(from, context),
        },
        opcode::HOLD => Command::Hold {
            message: from.option(|from| read_selector(from, context)),
        },
        opcode::RELEASE => Command::Release {
            message: from.option(|from| read_selector(from, context)),
        },
        opcode::DELIVER => Command::Deliver {
            message: read_selector(from, context),
        },
        opcode::DELAY => Command::Delay {
            message: read_selector(from, context),
            by: from.number(),
        },
        _ => {
            from.fail::<()>("commands are of an unknown kind");
            // This placeholder is never used, because the error rejects the whole link.
            Command::Heal { link: None }
        }
    }
}

fn process(from: &mut Reader, context: &CommandContext) -> ProcessId {
    let id: u16 = from.number();
    match usize::from(id) < context.setup.processes.len() {
        true => ProcessId(id),
        false => ProcessId(from.fail("commands name an unknown process")),
    }
}

fn write_network_link(out: &mut Writer, link: Link) {
    out.number(link.from.0);
    out.number(link.to.0);
    out.byte(u8::from(link.one_way));
}

fn read_network_link(from: &mut Reader, context: &CommandContext) -> Link {
    Link {
        from: process(from, context),
        to: process(from, context),
        one_way: from.flag(),
    }
}

fn write_selector(out: &mut Writer, message: Selector) {
    match message {
        Selector::Id(id) => {
            out.byte(0);
            out.number(id.0);
        }
        Selector::Nth(Nth {
            kind,
            from,
            to,
            nth,
        }) => {
            out.byte(1);
            out.byte(place(&KINDS, &kind));
            out.number(from.0);
            out.number(to.0);
            out.number(nth);
        }
    }
}

/// Reads which message a command applies to. An unknown kind records an error that rejects the whole link, so its
/// placeholder is never used.
fn read_selector(from: &mut Reader, context: &CommandContext) -> Selector {
    match from.flag() {
        false => Selector::Id(MessageId(from.varint())),
        true => Selector::Nth(Nth {
            kind: from.listed(&KINDS).unwrap_or(Kind::Prepare),
            from: process(from, context),
            to: process(from, context),
            nth: from.number(),
        }),
    }
}

/// Writes a range of message delays.
pub fn write_delay(out: &mut Writer, delay: DelayRange) {
    out.number(delay.shortest());
    out.number(delay.longest());
}

/// Reads a range of message delays.
pub fn read_delay(from: &mut Reader) -> DelayRange {
    let range = DelayRange::new(from.number(), from.number());
    range.unwrap_or_else(|_| from.fail("minimum delay exceeds its maximum"))
}

/// Writes a probability, in parts per million.
pub fn write_chance(out: &mut Writer, chance: Chance) {
    out.number(chance.per_million());
}

/// Reads a probability, in parts per million.
pub fn read_chance(from: &mut Reader) -> Chance {
    let chance = Chance::per_million_of(from.number());
    chance.unwrap_or_else(|| from.fail("probabilities exceed 1"))
}
