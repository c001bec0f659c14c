//! The leader: it puts commands into the log, one slot after the other, and waits for none of them.

mod heartbeat;
mod plan;
mod step;

use std::sync::Arc;

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Round, Value};

use super::{Mutation, Mutations, SlotVote};
use heartbeat::Heartbeats;
pub use plan::Source;
use plan::{Entry, plan};
pub use step::LeaderStep;

/// Who gets commands into the log. It may be asked at any time, and leads from then on if it can.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    pub(super) id: ProcessId,
    /// The last round that it began. Durable: a ballot is never used again.
    last_round: Round,
    /// The highest ballot that it has heard of.
    pub(super) heard_of: Option<Ballot>,
    pub(super) phase: Phase,
    /// The commands that clients wait for, in the order in which they came.
    pub(super) waiting: Vec<Value>,
    /// Who is to be answered, where that is a process.
    pub(super) clients: Vec<(Value, ProcessId)>,
    /// What it knows by heartbeats, if leaders send any.
    pub(super) heartbeats: Option<Box<Heartbeats>>,
    /// The last slot in which it may propose for now. Only a membership that can change sets a limit.
    pub(super) limit: Option<u32>,
}

/// How far a leader is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// It leads nothing.
    #[default]
    Idle,
    /// Phase 1, for all slots: it asks what was voted for.
    Preparing {
        /// The ballot.
        ballot: Ballot,
        /// The first slot that it asks about.
        from: u32,
        /// What was reported, and by whom.
        promises: Vec<(ProcessId, Arc<[SlotVote]>)>,
        /// Who has promised.
        promised_by: ProcessSet,
        /// Who has refused.
        refused_by: ProcessSet,
    },
    /// Phase 2, for one slot after the other.
    Leading {
        /// The ballot.
        ballot: Ballot,
        /// By whose promises.
        promised_by: ProcessSet,
        /// What those report.
        promises: Vec<(ProcessId, Arc<[SlotVote]>)>,
        /// The slot of the first entry.
        first: u32,
        /// What it asks votes for, slot by slot.
        log: Vec<Entry>,
        /// For how many of these it has.
        sent: usize,
        /// Who has refused.
        refused_by: ProcessSet,
    },
}

impl Leader {
    /// One that has done nothing yet. If leaders send heartbeats, it waits for so many of them before it does something
    /// about it.
    pub fn new(id: ProcessId, patience: Option<u32>) -> Self {
        Self {
            id,
            last_round: Round(0),
            heard_of: None,
            phase: Phase::Idle,
            waiting: Vec::new(),
            clients: Vec::new(),
            heartbeats: patience.map(|patience| Box::new(Heartbeats::new(patience))),
            limit: None,
        }
    }

    /// Notes who is to be answered once this command is done.
    pub fn owes(&mut self, command: Value, client: ProcessId) {
        if !self.clients.contains(&(command, client)) {
            self.clients.push((command, client));
        }
    }

    /// Who leads, as far as it knows, if that is somebody else.
    pub fn other_leader(&self) -> Option<ProcessId> {
        let leader = self.heard_of.map(|ballot| ballot.proposer);
        let follows = self.is_outdone() || matches!(self.phase, Phase::Idle);
        leader.filter(|leader| follows && *leader != self.id)
    }

    /// How far it is.
    pub fn phase(&self) -> &Phase {
        &self.phase
    }

    /// Its ballot, if it has begun one.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. } | Phase::Leading { ballot, .. } => Some(ballot),
        }
    }

    /// What it asks votes for, slot by slot.
    pub(super) fn log(&self) -> &[Entry] {
        match &self.phase {
            Phase::Leading { log, .. } => log,
            _ => &[],
        }
    }

    /// The first slot of its ballot, if it has begun one.
    pub fn first_slot(&self) -> Option<u32> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { from: first, .. } | Phase::Leading { first, .. } => Some(first),
        }
    }

    /// Fills its log with no-ops up to this slot.
    pub(super) fn pad_to(&mut self, last: u32) {
        if let Phase::Leading { first, log, .. } = &mut self.phase {
            let length = (last + 1).saturating_sub(*first) as usize;
            log.resize(log.len().max(length), Entry::PADDING);
        }
    }

    /// Stops waiting for these commands without answering them.
    pub(super) fn give_up(&mut self, is_meant: &dyn Fn(Value) -> bool) {
        self.waiting.retain(|command| !is_meant(*command));
        self.clients.retain(|(command, _)| !is_meant(*command));
    }

    /// The commands that clients wait for.
    pub fn waiting(&self) -> &[Value] {
        &self.waiting
    }

    /// A client wants a command in the log. `chosen` is how far the log is known to be. `None` if all ballots are
    /// used up.
    pub fn on_request(
        &mut self,
        command: Value,
        chosen: u32,
        mutations: Mutations,
    ) -> Option<LeaderStep> {
        if !self.waiting.contains(&command) {
            self.waiting.push(command);
        }
        if self.is_outdone() {
            return self.begin(Some(command), chosen, mutations);
        }
        match &mut self.phase {
            Phase::Idle => self.begin(Some(command), chosen, mutations),
            Phase::Preparing { ballot, .. } => Some(LeaderStep::Queued {
                ballot: *ballot,
                command,
            }),
            Phase::Leading {
                first, log, sent, ..
            } => {
                // What is chosen is executed too, and then nobody asks the leader for it.
                let open = (chosen + 1).saturating_sub(*first) as usize;
                let mut behind = log.iter().skip(open);
                let known = behind.position(|entry| entry.value == Some(command));
                let known = known.map(|place| open + place);
                // Without sessions it cannot tell that the client repeats itself. Otherwise it asks once more where
                // the command stands: a vote may be lost.
                let place = known.filter(|_| !mutations.has(Mutation::NoSessions));
                if place.is_none() {
                    log.push(Entry::own(command));
                }
                let place = place.unwrap_or(log.len() - 1);
                let slot = *first + place as u32;
                if self.limit.is_some_and(|limit| slot > limit) {
                    return Some(LeaderStep::Deferred { slot, command });
                }
                // Those before it go first, and it follows by itself.
                *sent = (*sent).max(place + 1);
                self.ask(place, chosen)
            }
        }
    }

    /// Notes a ballot that it has heard of: its next one is higher.
    pub fn hears_of(&mut self, ballot: Option<Ballot>) {
        self.heard_of = self.heard_of.max(ballot);
    }

    /// Whether it has heard of a higher ballot than its own: somebody else may lead.
    pub fn is_outdone(&self) -> bool {
        let ballot = self.ballot();
        ballot.is_some() && ballot < self.heard_of
    }

    /// Begins the next ballot for the first command that somebody still waits for.
    pub fn retry(&mut self, chosen: u32, mutations: Mutations) -> Option<LeaderStep> {
        let command = *self.waiting.first()?;
        self.begin(Some(command), chosen, mutations)
    }

    /// The ballot in which commands are not done that somebody waits for.
    pub fn unfinished(&self) -> Option<Ballot> {
        self.ballot().filter(|_| !self.waiting.is_empty())
    }

    /// Begins its next ballot.
    pub(super) fn begin(
        &mut self,
        command: Option<Value>,
        chosen: u32,
        mutations: Mutations,
    ) -> Option<LeaderStep> {
        let abandoned = self.unfinished();
        if let Some(heartbeats) = &mut self.heartbeats {
            heartbeats.forget();
        }
        let heard_of = self.heard_of.map_or(Round(0), |ballot| ballot.round);
        let round = self.last_round.max(heard_of).next()?;
        self.last_round = round;
        let (ballot, from) = (
            Ballot {
                round,
                proposer: self.id,
            },
            chosen + 1,
        );
        let nobody = ProcessSet::new;
        if mutations.has(Mutation::NoPhase1) {
            let log = self.waiting.iter().map(|command| Entry::own(*command));
            self.phase = Phase::Leading {
                ballot,
                promised_by: nobody(),
                promises: Vec::new(),
                first: from,
                log: log.collect(),
                sent: 1,
                refused_by: nobody(),
            };
            // With no command to ask for it says that it leads.
            let asks = self.ask(0, chosen);
            return asks.or(Some(LeaderStep::Beat { ballot, chosen }));
        }
        self.phase = Phase::Preparing {
            ballot,
            from,
            promises: Vec::new(),
            promised_by: nobody(),
            refused_by: nobody(),
        };
        Some(LeaderStep::Began {
            ballot,
            command,
            from,
            abandoned,
        })
    }

    /// An acceptor has promised, and reports its votes.
    pub fn on_promise(
        &mut self,
        sender: ProcessId,
        of: Ballot,
        votes: &Arc<[SlotVote]>,
        quorums: &Quorums,
        mutations: Mutations,
    ) -> LeaderStep {
        let (ballot, from, promises, promised_by, asked) = match &mut self.phase {
            Phase::Preparing {
                ballot,
                from,
                promises,
                promised_by,
                ..
            } => (*ballot, *from, promises, promised_by, Vec::new()),
            // One quorum speaks for all slots. By this broken rule a later promise has its say about those that are
            // left.
            Phase::Leading {
                ballot,
                promised_by,
                promises,
                first,
                log,
                sent,
                ..
            } if mutations.has(Mutation::LeaderMixesViews) => {
                log.truncate(*sent);
                (*ballot, *first, promises, promised_by, log.clone())
            }
            _ => return LeaderStep::Ignored { ballot: of },
        };
        if ballot != of || !quorums.is_acceptor(sender) || !promised_by.insert(sender) {
            return LeaderStep::Ignored { ballot: of };
        }
        promises.push((sender, votes.clone()));
        let (have, need) = quorums.promises().count(promised_by);
        if have < need {
            return LeaderStep::PromiseCounted {
                ballot: of,
                from: sender,
                votes: votes.len(),
                counted: (have, need),
            };
        }
        let (promises, promised_by) = (std::mem::take(promises), promised_by.clone());
        let sent = asked.len();
        let (reported, log) = plan(from, asked, &promises, &self.waiting, mutations);
        self.phase = Phase::Leading {
            ballot: of,
            promised_by: promised_by.clone(),
            promises,
            first: from,
            log,
            sent,
            refused_by: ProcessSet::new(),
        };
        LeaderStep::Elected {
            ballot: of,
            promised_by,
            reported,
            from,
        }
    }

    /// The next `Accept`, if there is a slot that it has not asked votes for.
    pub fn next(&mut self, chosen: u32) -> Option<LeaderStep> {
        let Phase::Leading {
            first, log, sent, ..
        } = &mut self.phase
        else {
            return None;
        };
        // A slot that is left open has nothing to ask for.
        let open = |entry: &&Entry| entry.value.is_none();
        *sent += log[(*sent).min(log.len())..]
            .iter()
            .take_while(open)
            .count();
        let place = *sent;
        if place >= log.len()
            || self
                .limit
                .is_some_and(|limit| *first + place as u32 > limit)
        {
            return None;
        }
        *sent += 1;
        self.ask(place, chosen)
    }

    fn ask(&self, place: usize, chosen: u32) -> Option<LeaderStep> {
        let Phase::Leading {
            ballot, first, log, ..
        } = &self.phase
        else {
            return None;
        };
        let entry = log.get(place)?;
        Some(LeaderStep::Asked {
            ballot: *ballot,
            slot: first + place as u32,
            value: entry.value?,
            source: entry.source,
            chosen,
        })
    }

    /// An acceptor has refused.
    pub fn on_nack(
        &mut self,
        from: ProcessId,
        of: Ballot,
        promised: Ballot,
        quorums: &Quorums,
    ) -> LeaderStep {
        self.hears_of(Some(promised));
        let (ballot, refused_by, quorum) = match &mut self.phase {
            Phase::Idle => return LeaderStep::Ignored { ballot: of },
            Phase::Preparing {
                ballot, refused_by, ..
            } => (*ballot, refused_by, quorums.promises()),
            Phase::Leading {
                ballot, refused_by, ..
            } => (*ballot, refused_by, quorums.votes()),
        };
        if ballot != of {
            return LeaderStep::Ignored { ballot: of };
        }
        // Whether those that have not refused are a quorum.
        let could = |refused_by: &ProcessSet| {
            let others = quorums.acceptors().iter();
            quorum.is_filled_by(&others.filter(|id| !refused_by.contains(*id)).collect())
        };
        let before = could(refused_by);
        refused_by.insert(from);
        LeaderStep::Refused {
            ballot,
            from,
            promised,
            hopeless: before && !could(refused_by),
        }
    }

    /// Tells a client that its command is done, if one waits for such: `after` so many were carried out.
    pub fn answer(&mut self, after: u32, is_done: impl Fn(Value) -> bool) -> Option<LeaderStep> {
        let place = self.waiting.iter().position(|command| is_done(*command))?;
        let command = self.waiting.remove(place);
        Some(self.answered(command, after))
    }

    /// The answer for a command that is done.
    pub fn answered(&mut self, command: Value, after: u32) -> LeaderStep {
        let client = self.clients.iter().position(|(known, _)| *known == command);
        LeaderStep::Answered {
            command,
            to: client.map(|place| self.clients.remove(place).1),
            after,
            left: self.waiting.len(),
        }
    }

    /// A crash: clients are forgotten, and so is what it led.
    pub fn forget(&mut self) {
        *self = Self {
            last_round: self.last_round,
            ..Self::new(self.id, self.heartbeats.as_ref().map(|its| its.patience))
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Vote;

    /// The commands that a leader sends, with their slots, if the last of three promises comes after it has been
    /// elected, and reports a vote for slot 2.
    fn sent(mutations: Mutations) -> Vec<(u32, Value)> {
        let acceptors = [1, 2, 3].map(ProcessId);
        let quorums = Quorums::majority(acceptors.into_iter().collect());
        let vote = Vote {
            ballot: Ballot {
                round: Round(1),
                proposer: ProcessId(9),
            },
            value: Value(7),
        };
        let mut leader = Leader::new(ProcessId(0), None);
        leader.on_request(Value(5), 0, mutations);
        let ballot = leader.ballot().unwrap();
        let mut sent = Vec::new();
        for (acceptor, reported) in acceptors.into_iter().zip([None, None, Some(vote)]) {
            let reported = reported.map(|vote| SlotVote { slot: 2, vote });
            let votes = reported.into_iter().collect();
            leader.on_promise(acceptor, ballot, &votes, &quorums, mutations);
            while let Some(LeaderStep::Asked { slot, value, .. }) = leader.next(0) {
                sent.push((slot, value));
            }
        }
        sent
    }

    #[test]
    fn one_quorum_speaks_for_all_slots_unless_that_rule_is_broken() {
        let own = (1, Value(5));
        assert_eq!(sent(Mutations::default()), [own]);
        let mixed = sent(Mutations::of([Mutation::LeaderMixesViews]));
        assert_eq!(mixed, [own, (2, Value(7))]);
    }
}
