//! Who sees every step at its instant, and so knows which slots are chosen and whether the log is one.

use crate::base::{Ballot, ProcessId, Quorums, Value, Vote};
use crate::protocol::single::Choices;
use crate::protocol::{Invariant, InvariantSet, Membership, Seen, Tally};

use super::results::Results;
use super::{AcceptorStep, ClientStep, Config, LeaderStep, LeaseStep, NOOP, ReplicaStep, Step};

/// What nobody in the cluster can know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    /// The votes and choices of each slot, from slot 1.
    slots: Vec<Choices>,
    /// The log as it was executed by whoever is furthest, with the slots.
    order: Vec<(u32, Value)>,
    /// What each process has executed, by its number.
    logs: Vec<Executed>,
    /// What it knows of each command, by its number.
    commands: Vec<Known>,
    /// The last slot of a command that was answered.
    answered: u32,
    /// What clients have asked for, and what they were told, in the order in which they began to ask.
    operations: Vec<Operation>,
    /// The commands of the store that were proposed directly to a server and have an answer, in the order of those.
    direct: Vec<Operation>,
    /// The command that the next step is about, and whether it is proposed for the first time.
    issuing: Option<(Value, bool)>,
    pub(super) results: Results,
    /// How much has happened at clients so far.
    moments: u32,
    watches: bool,
    /// The configurations, if the membership can change.
    pub(super) membership: Option<Box<Membership>>,
    /// The proposals whose leader counts other acceptors than the log says, which takes a broken rule.
    strays: Vec<(u32, Ballot, Quorums)>,
}

/// What is known of a command. A slot that is 0 is none.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Known {
    /// The first slot in which it is chosen.
    slot: u32,
    /// Whether somebody has asked for it, and behind which slot it has to stand: what was there then had been answered.
    issued: bool,
    behind: u32,
    /// When it was first proposed directly to a server; 0 if it never was.
    moment: u32,
    /// The server to which it was proposed directly, until it is answered.
    asked_at: Option<ProcessId>,
}

/// A command of a client, and when what happened to it: moments only have an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Who wants it.
    pub client: ProcessId,
    /// The command.
    pub command: Value,
    /// When the client first asked.
    pub asked: u32,
    /// What it was told, if it has an answer.
    pub told: Option<Told>,
}

/// An answer that a client has got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    /// When.
    pub at: u32,
    /// By which server.
    pub by: ProcessId,
    /// How many commands that had carried out by then.
    pub after: u32,
}

/// What one process has executed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Executed {
    count: usize,
    /// Whether it has carried out each command, by its number.
    commands: Vec<bool>,
}

impl Observer {
    pub(super) fn new(processes: usize, membership: Option<Membership>) -> Self {
        Self {
            slots: Vec::new(),
            order: Vec::new(),
            logs: vec![Executed::default(); processes],
            commands: Vec::new(),
            answered: 0,
            operations: Vec::new(),
            direct: Vec::new(),
            issuing: None,
            results: Results::new(processes),
            moments: 0,
            watches: true,
            membership: membership.map(Box::new),
            strays: Vec::new(),
        }
    }

    pub(super) fn unwatch(&mut self) {
        self.watches = false;
    }

    /// What was first chosen in a slot, which is counted from 1.
    pub fn chosen(&self, slot: u32) -> Option<Vote> {
        let slot = self.slots.get(slot.checked_sub(1)? as usize)?;
        slot.votes().learned()
    }

    /// The slots that it counts votes for, and those that it has seen executed.
    pub(super) fn remembered(&self) -> usize {
        self.slots.len() + self.order.len()
    }

    /// How many slots anybody has voted in.
    pub fn slots(&self) -> u32 {
        self.slots.len() as u32
    }

    pub(super) fn votes_cast(&self) -> &[Tally] {
        // Of the first slot: those of others are asked for by slot.
        self.slots
            .first()
            .map_or(&[], |slot| slot.votes().tallies())
    }

    pub(super) fn saw_step(&mut self, config: &Config, process: ProcessId, step: &Step) -> Seen {
        if let Some((command, is_new)) = self.issuing.take()
            && !matches!(step, Step::Client(_))
        {
            self.moments += 1;
            let (now, known) = (self.moments, self.known(command));
            if known.moment == 0 {
                (known.moment, known.asked_at) = (now, is_new.then_some(process));
            }
        }
        let mut seen = match *step {
            Step::Acceptor(AcceptorStep::Voted { slot, vote, .. }) => {
                self.saw_vote(config, process, slot, vote)
            }
            Step::Replica(
                ReplicaStep::Executed { slot, command } | ReplicaStep::Skipped { slot, command },
            ) => {
                let again = matches!(step, Step::Replica(ReplicaStep::Executed { .. }));
                if again {
                    self.results.execute(process, command);
                }
                self.saw_execution(process, (slot, command), again)
            }
            Step::Replica(ReplicaStep::Passed { slot }) => {
                self.saw_execution(process, (slot, NOOP), false)
            }
            Step::Leader(LeaderStep::Answered { command, after, .. }) => {
                self.saw_answer(process, command, after);
                let slot = self.known(command).slot;
                self.answered = self.answered.max(slot);
                broken(InvariantSet::unless(slot > 0, Invariant::AckedIsChosen))
            }
            Step::Lease(LeaseStep::Read {
                command,
                executed,
                after,
                ..
            }) => {
                self.saw_answer(process, command, after);
                let is_fresh = executed >= self.known(command).behind;
                broken(InvariantSet::unless(is_fresh, Invariant::FreshReads))
            }
            Step::Client(ref step) => {
                self.saw_client(process, step);
                Seen::default()
            }
            _ => Seen::default(),
        };
        if !self.watches {
            seen.broken = InvariantSet::EMPTY;
        }
        seen
    }

    /// Somebody asks for a command. Whoever repeats itself issues nothing new.
    pub(super) fn saw_proposal(&mut self, command: Value) {
        let (behind, known) = (self.answered, self.known(command));
        let is_new = !std::mem::replace(&mut known.issued, true);
        if is_new {
            known.behind = behind;
        }
        self.issuing = Some((command, is_new));
    }

    /// A server answers a command. If no client process waits for that, the answer takes no time to arrive.
    fn saw_answer(&mut self, by: ProcessId, command: Value, after: u32) {
        let known = self.known(command);
        let (server, asked) = (known.asked_at.take(), known.moment);
        if let Some(client) = server.filter(|_| self.results.request(command).is_some()) {
            self.moments += 1;
            let told = Some(Told {
                at: self.moments,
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

    /// The answered commands that were proposed directly to a server, which stands in for their client.
    pub(crate) fn direct_operations(&self) -> &[Operation] {
        &self.direct
    }

    /// The result in a server's reply, if it has one: a number, or none for a key that is not set.
    pub(crate) fn result(
        &self,
        by: ProcessId,
        command: Value,
        after: u32,
        has_leases: bool,
    ) -> Option<Option<i64>> {
        self.results.of(by, command, after, has_leases)
    }

    /// Whether a command of the store has this number.
    pub(crate) fn is_request(&self, command: Value) -> bool {
        self.results.request(command).is_some()
    }

    /// The acceptors that a ballot's leader counts in a slot, if they are not those that the log says.
    pub(crate) fn stray_voters(&self, slot: u32, ballot: Ballot) -> Option<&Quorums> {
        stray(&self.strays, slot, ballot)
    }

    /// The first two choices of different commands in a slot, if there are two.
    pub(crate) fn conflict(&self, slot: u32) -> Option<[crate::base::Vote; 2]> {
        let choices = slot
            .checked_sub(1)
            .and_then(|place| self.slots.get(place as usize));
        choices?.conflict()
    }

    /// What clients have asked for, and what they were told, in the order in which they began to ask.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }

    /// When a command was first proposed directly to a server, on the clock of [`Operation::asked`]; 0 if never.
    pub(crate) fn issued_at(&self, command: Value) -> u32 {
        self.commands
            .get(command.0 as usize)
            .map_or(0, |known| known.moment)
    }

    fn saw_client(&mut self, client: ProcessId, step: &ClientStep) {
        self.moments += 1;
        let at = self.moments;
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
                // It is one of the last: a client waits for one answer at a time.
                let mut latest = self.operations.iter_mut().rev();
                if let Some(operation) = latest.find(|its| its.command == command) {
                    operation.told = Some(Told { at, by, after });
                }
            }
            _ => {}
        }
    }

    fn known(&mut self, command: Value) -> &mut Known {
        let place = command.0 as usize;
        if self.commands.len() <= place {
            self.commands.resize(place + 1, Known::default());
        }
        &mut self.commands[place]
    }

    /// A leader asks these acceptors to vote. It acts on their votes, so they decide whether the proposal is chosen.
    pub(super) fn saw_voters(&mut self, slot: u32, ballot: Ballot, voters: &Quorums) {
        if self
            .membership
            .as_ref()
            .is_some_and(|all| slot > all.horizon() || all.at(slot).quorums != *voters)
        {
            self.strays.push((slot, ballot, voters.clone()));
        }
    }

    fn saw_vote(&mut self, config: &Config, process: ProcessId, slot: u32, vote: Vote) -> Seen {
        let place = slot.saturating_sub(1) as usize;
        if self.slots.len() <= place {
            self.slots.resize_with(place + 1, Choices::default);
        }
        let stray = stray(&self.strays, slot, vote.ballot);
        let governing = self
            .membership
            .as_ref()
            .map_or(&config.quorums, |all| &all.at(slot).quorums);
        let (mut chosen, moved) =
            self.slots[place].saw_vote(process, vote, stray.unwrap_or(governing));
        let mut configurations = Vec::new();
        if let Some(all) = &mut self.membership {
            let known = all.configurations().len();
            all.follow(&|slot| Some(self.slots.get(slot as usize - 1)?.votes().learned()?.value));
            configurations = all.configurations()[known..].to_vec();
        }
        let (mut agrees, mut in_order) = (true, true);
        if let Some(choice) = &mut chosen {
            choice.slot = Some(slot);
            if vote.value != NOOP {
                let known = self.known(vote.value);
                known.slot = if known.slot == 0 {
                    slot
                } else {
                    known.slot.min(slot)
                };
                in_order = known.slot > known.behind;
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

    /// A process has gone on in its log: `runs`, if it has carried out the command.
    fn saw_execution(&mut self, process: ProcessId, entry: (u32, Value), runs: bool) -> Seen {
        let Some(log) = self.logs.get_mut(usize::from(process.0)) else {
            return Seen::default();
        };
        let command = entry.1.0 as usize;
        log.commands
            .resize(log.commands.len().max(command + 1), false);
        let once = !runs || !std::mem::replace(&mut log.commands[command], true);
        let place = log.count;
        log.count += 1;
        let same = match self.order.get(place) {
            Some(known) => *known == entry,
            // Nobody has come so far.
            None => {
                self.order.push(entry);
                true
            }
        };
        broken(
            InvariantSet::unless(same, Invariant::PrefixConsistency)
                .union(InvariantSet::unless(once, Invariant::ExactlyOnce)),
        )
    }
}

fn stray(strays: &[(u32, Ballot, Quorums)], slot: u32, ballot: Ballot) -> Option<&Quorums> {
    let found = strays
        .iter()
        .rfind(|stray| (stray.0, stray.1) == (slot, ballot));
    found.map(|(.., voters)| voters)
}

fn broken(broken: InvariantSet) -> Seen {
    Seen {
        broken,
        ..Seen::default()
    }
}
