//! The global view of a Multi-Paxos run.
//!
//! The observer sees every step as it happens. From that it determines which slots are chosen, checks the invariants,
//! and records the clients' requests and replies for the linearizability check.
//!
//! A *step* records what one handler did, and why. A *slot* is a position in the replicated log, counted from 1. A
//! *configuration* is the set of acceptors that decides a range of slots. A *broken rule* is a deliberate bug that can
//! be switched on, to show why the rule is needed.

use crate::base::{Ballot, ProcessId, Quorums, Value, Vote};
use crate::protocol::single::Choices;
use crate::protocol::{Invariant, InvariantSet, Membership, Seen, Tally};

use super::results::Results;
use super::{AcceptorStep, ClientStep, Config, LeaderStep, LeaseStep, NOOP, ReplicaStep, Step};

/// The global view of a Multi-Paxos run, which no process has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    /// The votes and choices of each slot. Index 0 is slot 1.
    slots: Vec<Choices>,
    /// The longest sequence of slots and commands that any replica has executed.
    order: Vec<(u32, Value)>,
    /// The executed commands of each process, indexed by process id.
    logs: Vec<Executed>,
    /// What the observer knows about each command, indexed by value.
    commands: Vec<CommandFacts>,
    /// The highest slot whose command has had a reply.
    last_answered_slot: u32,
    /// The commands of client processes, in the order of their first requests.
    operations: Vec<Operation>,
    /// The store commands that were proposed directly to a server and have a reply, in the order of the replies.
    direct: Vec<Operation>,
    /// The command that the next step proposes, and whether this is its first proposal.
    pending_proposal: Option<(Value, bool)>,
    /// The result of each executed command.
    pub(super) results: Results,
    /// A logical clock that orders requests and replies.
    clock: u32,
    /// Whether the invariants are checked.
    checks_invariants: bool,
    /// The configurations, if the membership can change.
    pub(super) membership: Option<Box<Membership>>,
    /// The slot, ballot and counted acceptors of each proposal whose leader uses a different configuration than the log
    /// defines. Only a broken rule causes that.
    voter_overrides: Vec<(u32, Ballot, Quorums)>,
    /// Each slot that a new leader has already learned and proposes again, with its ballot and the chosen command.
    pub(super) known_slots: Vec<(u32, Vote)>,
}

/// What the observer knows about one command. In the slot fields, 0 means none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct CommandFacts {
    /// The lowest slot in which it is chosen.
    slot: u32,
    /// Whether it has been proposed.
    issued: bool,
    /// The highest slot that had a reply when this command was first proposed. Real-time order requires that this
    /// command gets a later slot.
    must_follow: u32,
    /// The logical time at which it was first proposed directly to a server, or 0 if it never was.
    proposed_at: u32,
    /// The server to which it was proposed directly, until it is answered.
    proposed_to: Option<ProcessId>,
}

/// A client's command, with the logical times of its request and reply. Logical times only define an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client that sent the command.
    pub client: ProcessId,
    /// The command.
    pub command: Value,
    /// The logical time of the first request.
    pub asked: u32,
    /// The reply, if one has arrived.
    pub told: Option<Told>,
}

/// A reply that a client has received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    /// The logical time of its arrival.
    pub at: u32,
    /// The server that replied.
    pub by: ProcessId,
    /// The number of commands that the server had executed.
    pub after: u32,
}

/// The slots and commands that one process has executed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Executed {
    /// The number of slots that the process has handled, including no-ops and skipped duplicates.
    count: usize,
    /// Whether it has executed each command, indexed by value.
    commands: Vec<bool>,
    /// Whether it has learned each slot, indexed by slot.
    learned: Vec<bool>,
}

impl Observer {
    pub(super) fn new(processes: usize, membership: Option<Membership>) -> Self {
        Self {
            slots: Vec::new(),
            order: Vec::new(),
            logs: vec![Executed::default(); processes],
            commands: Vec::new(),
            last_answered_slot: 0,
            operations: Vec::new(),
            direct: Vec::new(),
            pending_proposal: None,
            results: Results::new(processes),
            clock: 0,
            checks_invariants: true,
            membership: membership.map(Box::new),
            voter_overrides: Vec::new(),
            known_slots: Vec::new(),
        }
    }

    pub(super) fn unwatch(&mut self) {
        self.checks_invariants = false;
    }

    /// Returns the first value that was chosen in a slot, with its ballot. Slots count from 1.
    pub fn chosen(&self, slot: u32) -> Option<Vote> {
        let slot = self.slots.get(slot.checked_sub(1)? as usize)?;
        slot.votes().learned()
    }

    /// Returns the number of slots with votes plus the number of executed slots, as a measure of memory.
    pub(super) fn remembered(&self) -> usize {
        self.slots.len() + self.order.len()
    }

    /// Returns the highest slot in which an acceptor has voted.
    pub fn slots(&self) -> u32 {
        self.slots.len() as u32
    }

    pub(super) fn votes_cast(&self) -> &[Tally] {
        // The `Protocol` method that calls this has no slot parameter, so report slot 1.
        self.slots
            .first()
            .map_or(&[], |slot| slot.votes().tallies())
    }

    pub(super) fn saw_step(&mut self, config: &Config, process: ProcessId, step: &Step) -> Seen {
        // A proposal whose first step is not a client's was made directly to this server. Record its logical time.
        if let Some((command, is_new)) = self.pending_proposal.take()
            && !matches!(step, Step::Client(_))
        {
            self.clock += 1;
            let (now, known) = (self.clock, self.facts_mut(command));
            if known.proposed_at == 0 {
                (known.proposed_at, known.proposed_to) = (now, is_new.then_some(process));
            }
        }
        self.track_knowledge(process, step);
        let mut seen = match *step {
            Step::Acceptor(AcceptorStep::Voted { slot, vote, .. }) => {
                self.saw_vote(config, process, slot, vote)
            }
            Step::Replica(
                ReplicaStep::Executed { slot, command } | ReplicaStep::Skipped { slot, command },
            ) => {
                let is_executed = matches!(step, Step::Replica(ReplicaStep::Executed { .. }));
                if is_executed {
                    self.results.execute(process, command);
                }
                self.saw_execution(process, (slot, command), is_executed)
            }
            Step::Replica(ReplicaStep::Passed { slot }) => {
                self.saw_execution(process, (slot, NOOP), false)
            }
            Step::Leader(LeaderStep::Answered { command, after, .. }) => {
                self.saw_answer(process, command, after);
                let slot = self.facts_mut(command).slot;
                self.last_answered_slot = self.last_answered_slot.max(slot);
                findings(InvariantSet::unless(slot > 0, Invariant::AckedIsChosen))
            }
            Step::Lease(LeaseStep::Read {
                command,
                executed,
                after,
                ..
            }) => {
                self.saw_answer(process, command, after);
                // The read must see every slot that had a reply when the read was first proposed.
                let is_fresh = executed >= self.facts_mut(command).must_follow;
                findings(InvariantSet::unless(is_fresh, Invariant::FreshReads))
            }
            Step::Client(ref step) => {
                self.saw_client(process, step);
                Seen::default()
            }
            _ => Seen::default(),
        };
        if !self.checks_invariants {
            seen.broken = InvariantSet::EMPTY;
        }
        seen
    }

    /// Records which slots a process has learned, and which of them it proposes again as a new leader.
    fn track_knowledge(&mut self, process: ProcessId, step: &Step) {
        let learned = &mut self.logs[usize::from(process.0)].learned;
        match *step {
            Step::Replica(ReplicaStep::Learned { slot, .. } | ReplicaStep::Heard { slot, .. }) => {
                learned.resize(learned.len().max(slot as usize + 1), false);
                learned[slot as usize] = true;
            }
            Step::Leader(LeaderStep::Elected {
                ballot,
                from,
                reported,
                ..
            }) => {
                let mut slots = Vec::from_iter(from..=reported);
                slots.retain(|&slot| learned.get(slot as usize) == Some(&true));
                for slot in slots {
                    if let (Some(chosen), None) = (self.chosen(slot), self.conflict(slot)) {
                        self.known_slots.push((slot, Vote { ballot, ..chosen }));
                    }
                }
            }
            _ => {}
        }
    }

    /// Records that a command was proposed. Only the first proposal of a command counts for real-time order.
    pub(super) fn saw_proposal(&mut self, command: Value) {
        let (must_follow, known) = (self.last_answered_slot, self.facts_mut(command));
        let is_new = !std::mem::replace(&mut known.issued, true);
        if is_new {
            known.must_follow = must_follow;
        }
        self.pending_proposal = Some((command, is_new));
    }

    /// Records a server's reply. If the command was proposed directly to a server, the reply arrives at once.
    fn saw_answer(&mut self, by: ProcessId, command: Value, after: u32) {
        let known = self.facts_mut(command);
        let (server, asked) = (known.proposed_to.take(), known.proposed_at);
        if let Some(client) = server.filter(|_| self.results.request(command).is_some()) {
            self.clock += 1;
            let told = Some(Told {
                at: self.clock,
                by,
                after,
            });
            self.direct.push(Operation {
                client,
                command,
                asked,
                told,
            });
        }
    }

    /// Returns the answered commands that were proposed directly to a server, which stands in for their client.
    pub(crate) fn direct_operations(&self) -> &[Operation] {
        &self.direct
    }

    /// Returns the result in the reply of the server `by`, which had executed `after` commands. The outer `None` is a
    /// reply without a result, and the inner `None` is a key that is not set.
    pub(crate) fn result(
        &self,
        by: ProcessId,
        command: Value,
        after: u32,
        has_leases: bool,
    ) -> Option<Option<i64>> {
        self.results.result_of(by, command, after, has_leases)
    }

    /// Returns whether a value is a command of the store.
    pub(crate) fn is_request(&self, command: Value) -> bool {
        self.results.request(command).is_some()
    }

    /// Returns the acceptors that a ballot's leader counts in a slot, if they differ from the slot's configuration.
    pub(crate) fn overridden_voters(&self, slot: u32, ballot: Ballot) -> Option<&Quorums> {
        voter_override(&self.voter_overrides, slot, ballot)
    }

    /// Returns the first two different commands that were chosen in a slot, if agreement is violated there.
    pub(crate) fn conflict(&self, slot: u32) -> Option<[crate::base::Vote; 2]> {
        let choices = slot
            .checked_sub(1)
            .and_then(|place| self.slots.get(place as usize));
        choices?.conflict()
    }

    /// Returns the commands of client processes with their replies, in the order of their first requests.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// Returns when a command was first proposed directly to a server, on the clock of [`Operation::asked`]; 0 if
    /// never.
    pub(crate) fn issued_at(&self, command: Value) -> u32 {
        self.commands
            .get(command.0 as usize)
            .map_or(0, |known| known.proposed_at)
    }

    /// Records a client's first request for a command, or its reply.
    fn saw_client(&mut self, client: ProcessId, step: &ClientStep) {
        self.clock += 1;
        let at = self.clock;
        match *step {
            ClientStep::Asked {
                command,
                again: false,
                ..
            } => self.operations.push(Operation {
                client,
                command,
                asked: at,
                told: None,
            }),
            ClientStep::Told { command, by, after } => {
                // Search from the end: a client waits for one reply at a time, so the operation is recent.
                let mut latest = self.operations.iter_mut().rev();
                if let Some(operation) = latest.find(|its| its.command == command) {
                    operation.told = Some(Told { at, by, after });
                }
            }
            _ => {}
        }
    }

    /// Returns the record of a command, and creates it if necessary.
    fn facts_mut(&mut self, command: Value) -> &mut CommandFacts {
        let place = command.0 as usize;
        if self.commands.len() <= place {
            self.commands.resize(place + 1, CommandFacts::default());
        }
        &mut self.commands[place]
    }

    /// Records which acceptors a leader asks to vote, if they may differ from the slot's configuration. The leader acts
    /// on their votes, so they decide whether the proposal is chosen.
    pub(super) fn saw_voters(&mut self, slot: u32, ballot: Ballot, voters: &Quorums) {
        if self.membership.as_ref().is_some_and(|membership| {
            slot > membership.horizon() || membership.at(slot).quorums != *voters
        }) {
            self.voter_overrides.push((slot, ballot, voters.clone()));
        }
    }

    /// Counts a vote, and checks agreement and real-time order if it completes a quorum.
    fn saw_vote(&mut self, config: &Config, process: ProcessId, slot: u32, vote: Vote) -> Seen {
        let place = slot.saturating_sub(1) as usize;
        if self.slots.len() <= place {
            self.slots.resize_with(place + 1, Choices::default);
        }
        let voter_override = voter_override(&self.voter_overrides, slot, vote.ballot);
        let governing = self
            .membership
            .as_ref()
            .map_or(&config.quorums, |membership| &membership.at(slot).quorums);
        let (mut chosen, moved) =
            self.slots[place].saw_vote(process, vote, voter_override.unwrap_or(governing));
        let mut configurations = Vec::new();
        if let Some(membership) = &mut self.membership {
            let known = membership.configurations().len();
            membership.scan_chosen(&|slot| {
                Some(self.slots.get(slot as usize - 1)?.votes().learned()?.value)
            });
            configurations = membership.configurations()[known..].to_vec();
        }
        let (mut agrees, mut in_order) = (true, true);
        if let Some(choice) = &mut chosen {
            choice.slot = Some(slot);
            if vote.value != NOOP {
                let known = self.facts_mut(vote.value);
                known.slot = if known.slot == 0 {
                    slot
                } else {
                    known.slot.min(slot)
                };
                in_order = known.slot > known.must_follow;
            }
            agrees = choice
                .before
                .is_none_or(|before| before.value == vote.value);
        }
        Seen {
            chosen,
            broken: InvariantSet::unless(agrees, Invariant::Agreement)
                .union(InvariantSet::unless(in_order, Invariant::RealTimeOrder)),
            looks: [moved, 0],
            configurations,
        }
    }

    /// Records that a process has executed or skipped a slot, and checks prefix consistency and exactly-once execution.
    /// `is_executed` is false for a no-op or a skipped duplicate.
    fn saw_execution(
        &mut self,
        process: ProcessId,
        entry: (u32, Value),
        is_executed: bool,
    ) -> Seen {
        let Some(log) = self.logs.get_mut(usize::from(process.0)) else {
            return Seen::default();
        };
        let command = entry.1.0 as usize;
        log.commands
            .resize(log.commands.len().max(command + 1), false);
        let once = !is_executed || !std::mem::replace(&mut log.commands[command], true);
        let place = log.count;
        log.count += 1;
        let same = match self.order.get(place) {
            Some(known) => *known == entry,
            // This replica is the first to get this far.
            None => {
                self.order.push(entry);
                true
            }
        };
        findings(
            InvariantSet::unless(same, Invariant::PrefixConsistency)
                .union(InvariantSet::unless(once, Invariant::ExactlyOnce)),
        )
    }
}

/// Returns the latest override that was recorded for a slot and ballot.
fn voter_override(
    voter_overrides: &[(u32, Ballot, Quorums)],
    slot: u32,
    ballot: Ballot,
) -> Option<&Quorums> {
    let found = voter_overrides
        .iter()
        .rfind(|voter_override| (voter_override.0, voter_override.1) == (slot, ballot));
    found.map(|(.., voters)| voters)
}

/// Returns a `Seen` that reports only these violated invariants.
fn findings(broken: InvariantSet) -> Seen {
    Seen {
        broken,
        ..Seen::default()
    }
}
