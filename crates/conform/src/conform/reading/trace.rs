//! The parsed form of a trace: the steps of each process in their logged order, with ballots and slots renumbered in
//! ascending order.
//!
//! - An *entry* is one step, with its line and timestamp.
//! - An *instance* is one independent run of the protocol. Each `key` of the trace is an instance, and in single-decree
//!   Paxos so is each `slot`.
//! - A *decision* is one slot of one instance, in which at most one value may be chosen.
//! - A *participant* is one process in one instance. Only the order of each participant's own entries is known.

use std::ops::Range;

use crate::base::{Ballot, ProcessId, Quorums, Round, Value, Vote};
use crate::protocol::ProtocolName;
use crate::protocol::multi::SlotVote;

use super::ballots::{Kind, Label};
use super::header::{Basis, Header};
use super::source::Source;
use super::tables::{NONE, TextList};
use super::ties::Ties;

/// One step of one process, with its position in the trace.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Entry {
    /// The line, counted from 1 across all files.
    pub line: u32,
    /// The participant that takes the step, as an index into [`Log::participants`].
    pub participant: u32,
    /// The slot, or the first slot that a promise covers. Slots are renumbered from 1, whatever the trace calls them.
    pub slot: u32,
    /// The timestamp, or NaN.
    pub time: f64,
    pub step: Step,
}

/// A step of a process.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Step {
    Prepare { ballot: Ballot },
    Promise { ballot: Ballot, votes: Votes },
    Propose { vote: Vote },
    Accept { vote: Vote },
    Learn { value: Value },
    Crash,
    Restart,
}

impl Step {
    /// Returns whether the step concerns a single slot. In Multi-Paxos, promises and crashes concern all slots.
    pub(crate) fn is_in_slot(self) -> bool {
        matches!(
            self,
            Step::Propose { .. } | Step::Accept { .. } | Step::Learn { .. }
        )
    }

    pub fn ballot(self) -> Option<Ballot> {
        match self {
            Step::Prepare { ballot } | Step::Promise { ballot, .. } => Some(ballot),
            Step::Propose { vote } | Step::Accept { vote } => Some(vote.ballot),
            Step::Learn { .. } | Step::Crash | Step::Restart => None,
        }
    }

    /// Returns whether only an acceptor can take this step.
    pub fn needs_acceptor(self) -> bool {
        matches!(self, Step::Promise { .. } | Step::Accept { .. })
    }
}

/// The votes that a promise reports, as a range of [`Log::votes`]. It is [`Votes::UNLOGGED`] if the line does not say.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Votes {
    pub first: u32,
    pub count: u32,
}

impl Votes {
    pub const UNLOGGED: Self = Self {
        first: NONE,
        count: 0,
    };

    pub fn range(self) -> Range<usize> {
        match self.count {
            0 => 0..0,
            count => self.first as usize..(self.first + count) as usize,
        }
    }
}

/// One process in one instance of the protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Participant {
    /// The instance, as an index into [`Log::instances`].
    pub instance: u32,
    /// The process, as an index into [`Log::nodes`].
    pub node: u32,
}

/// The kind of `slot` field that a line has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Slot {
    None,
    Number,
    /// A slot that is not a number. Its JSON is stored in `Log::keys`.
    Text,
    /// A promise's `from` field: the first slot that the promise covers. It is used only in Multi-Paxos.
    From,
}

/// The `key` and `slot` of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The index of the key's JSON in `Log::keys`, or [`NONE`].
    pub key: u32,
    pub slot: Slot,
    /// The slot's number or, for [`Slot::Text`], the index of its JSON in `Log::keys`.
    pub number: u64,
}

impl Place {
    pub const NOWHERE: Self = Self {
        key: NONE,
        slot: Slot::None,
        number: 0,
    };

    pub fn in_slot(self, number: u64) -> Self {
        Self {
            slot: Slot::Number,
            number,
            ..self
        }
    }

    pub fn without_slot(self) -> Self {
        Self {
            key: self.key,
            ..Self::NOWHERE
        }
    }
}

/// Returns the placeholder ballot that stands for the trace's ballot with this rank, counted from 0. This is the
/// inverse of [`rank`].
pub fn numbered(number: u32) -> Ballot {
    Ballot {
        round: Round(number + 1),
        proposer: ProcessId(0),
    }
}

/// Returns a ballot's rank among the ballots of the trace, from 0.
pub fn rank(ballot: Ballot) -> u32 {
    ballot.round.0 - 1
}

/// A parsed trace of an implementation, which a [`Reader`](crate::conform::Reader) returns. It is not a replicated log.
#[derive(Debug)]
pub struct Log {
    pub(crate) header: Header,
    pub(crate) source: Source,
    pub(crate) entries: Vec<Entry>,
    pub(crate) participants: Vec<Participant>,
    /// The votes that promises report. Each promise's range is sorted by slot and ballot.
    pub(crate) votes: Vec<SlotVote>,
    /// The names of the processes.
    pub(crate) nodes: TextList,
    /// For each node its position among the acceptors, if it is one.
    pub(crate) acceptors: Vec<Option<ProcessId>>,
    pub(crate) instances: Vec<Place>,
    pub(crate) keys: TextList,
    pub(crate) values: TextList,
    /// The ballots as the trace writes them, in ascending order.
    pub(crate) ballots: Vec<Label>,
    /// The parts of ballots that follow the round, such as a proposer's name.
    pub(crate) tails: TextList,
    /// How ballots of the same round are ordered.
    pub(crate) ties: Ties,
    /// For Multi-Paxos, each decision's slot as the trace numbers it. Empty if the trace names no slot.
    pub(crate) slots: Vec<u64>,
    /// For Multi-Paxos, each instance's first decision, followed by the number of decisions.
    pub(crate) first_slots: Vec<u32>,
}

impl Log {
    /// Returns the protocol of the trace, whether declared or inferred.
    pub fn protocol(&self) -> ProtocolName {
        self.header.protocol
    }

    pub(crate) fn is_multi(&self) -> bool {
        self.header.protocol.has_log()
    }

    /// Returns whether the acceptors of every slot are known.
    pub(crate) fn knows_quorums(&self) -> bool {
        self.header.basis != Basis::Unknown && self.source.membership.is_none()
    }

    /// Returns the *configuration* that governs a decision: its acceptors and quorums, after any membership changes.
    pub(crate) fn quorums(&self, decision: u32) -> &Quorums {
        let changes = &self.header.changes;
        if changes.is_empty() {
            return &self.header.quorums;
        }
        let slot = match self.is_multi() {
            true => self.slots.get(decision as usize).copied().unwrap_or(0),
            false => self.instances[decision as usize].number,
        };
        let earlier = &changes[..changes.partition_point(|(from, _)| *from <= slot)];
        earlier
            .last()
            .map_or(&self.header.quorums, |(_, quorums)| quorums)
    }

    /// Returns the configuration of an entry's slot.
    pub(crate) fn quorums_at(&self, entry: u32) -> &Quorums {
        self.quorums(self.decision_of(self.entry(entry)))
    }

    /// Returns the configuration before that of an entry's slot, if there was one.
    pub(crate) fn quorums_before(&self, entry: u32) -> Option<&Quorums> {
        let (own, changes) = (self.quorums_at(entry), &self.header.changes);
        let place = changes.iter().position(|(_, its)| std::ptr::eq(its, own))?;
        Some(
            changes[..place]
                .last()
                .map_or(&self.header.quorums, |(_, its)| its),
        )
    }

    /// Returns whether the trace could be that of CASPaxos, a register that replaces its chosen value on purpose.
    pub(crate) fn may_be_register(&self) -> bool {
        !self.header.is_protocol_declared && !self.is_multi()
    }

    /// Returns whether a quorum of votes fixes this instance's value permanently. It may not if the quorums are
    /// unknown, or if the key may be that of a CASPaxos register.
    pub(crate) fn can_rely_on_choices(&self, instance: u32) -> bool {
        self.knows_quorums()
            && !(self.may_be_register() && self.instances[instance as usize].key != NONE)
    }

    pub(crate) fn entry(&self, index: u32) -> &Entry {
        &self.entries[index as usize]
    }

    pub(crate) fn participant(&self, entry: &Entry) -> Participant {
        self.participants[entry.participant as usize]
    }

    /// Returns the name of the process that took a step.
    pub(crate) fn node(&self, entry: &Entry) -> &str {
        self.nodes.get(self.participant(entry).node)
    }

    /// Returns how many processes have taken a step.
    pub(crate) fn processes(&self) -> usize {
        self.nodes.len() as usize
    }

    /// Returns a participant's position among the acceptors, if it is an acceptor.
    pub(crate) fn acceptor(&self, participant: u32) -> Option<ProcessId> {
        self.acceptors[self.participants[participant as usize].node as usize]
    }

    /// Returns whether an entry is a promise or vote of a process that is not an acceptor in any configuration.
    pub(crate) fn is_by_standby(&self, entry: &Entry) -> bool {
        entry.step.needs_acceptor() && self.acceptor(entry.participant).is_none()
    }

    /// Returns a value as JSON.
    pub(crate) fn value(&self, value: Value) -> &str {
        self.values.get(value.0)
    }

    pub(crate) fn label(&self, ballot: Ballot) -> Label {
        self.ballots[rank(ballot) as usize]
    }

    /// Returns the name of a ballot's proposer, if the ballot has one.
    pub(crate) fn proposer(&self, ballot: Ballot) -> Option<&str> {
        let label = self.label(ballot);
        (label.kind == Kind::Tuple).then(|| self.tails.get(label.tail))
    }

    /// Returns the `key` and `slot` that identify an instance, if it has any.
    pub(crate) fn instance_name(&self, instance: u32) -> Option<String> {
        let Place { key, slot, number } = self.instances[instance as usize];
        let key = (key != NONE).then(|| self.keys.get(key).to_owned());
        let slot = match slot {
            Slot::Number => Some(number.to_string()),
            Slot::Text => Some(self.keys.get(number as u32).to_owned()),
            Slot::None | Slot::From => None,
        };
        key.into_iter()
            .chain(slot)
            .reduce(|key, slot| key + " " + &slot)
    }

    /// Returns a Multi-Paxos slot as the trace numbers it.
    pub(crate) fn slot(&self, instance: u32, slot: u32) -> Option<u64> {
        self.slots
            .get(self.decision(instance, slot) as usize)
            .copied()
    }

    /// Returns the index of the decision for one slot of an instance. `slot` counts from 1.
    pub(crate) fn decision(&self, instance: u32, slot: u32) -> u32 {
        self.decisions_of(instance).start + slot - 1
    }

    pub(crate) fn decision_of(&self, entry: &Entry) -> u32 {
        self.decision(self.participant(entry).instance, entry.slot)
    }

    pub(crate) fn decisions_of(&self, instance: u32) -> Range<u32> {
        match self
            .first_slots
            .get(instance as usize..instance as usize + 2)
        {
            Some(&[start, end]) => start..end,
            // In single-decree Paxos, each instance is one decision.
            _ => instance..instance + 1,
        }
    }

    pub(crate) fn decisions(&self) -> usize {
        self.first_slots
            .last()
            .map_or(self.instances.len(), |&end| end as usize)
    }

    /// Returns the votes that a promise reports, or `None` if the entry is not a promise or does not say.
    pub(crate) fn reports(&self, entry: &Entry) -> Option<&[SlotVote]> {
        match entry.step {
            Step::Promise { votes, .. } if votes != Votes::UNLOGGED => {
                Some(&self.votes[votes.range()])
            }
            _ => None,
        }
    }
}

/// Returns the highest of these reported votes for a slot.
pub fn highest(reports: &[SlotVote], slot: u32) -> Option<Vote> {
    let end = reports.partition_point(|report| report.slot <= slot);
    reports[..end]
        .last()
        .filter(|report| report.slot == slot)
        .map(|report| report.vote)
}
