//! The Multi-Paxos leader, which runs phase 1 once for all slots and then proposes one command per slot.
//!
//! Proposals are pipelined: the leader does not wait for a slot to be chosen before it proposes the next one. In this
//! file, a `chosen` parameter is the last slot up to which this server knows the log to be chosen.
//!
//! A *slot* is a position in the replicated log, counted from 1. A *broken rule* is a deliberate bug that can be
//! switched on, to show why the rule is needed. A server is *outdone* once it has heard of a ballot above its own.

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

/// The proposer role of a Multi-Paxos server. It starts a ballot when it has a command or its election timeout fires,
/// and leads once a quorum has promised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    pub(super) id: ProcessId,
    /// The last round that this server started. This is durable, so that no ballot is used twice.
    last_round: Round,
    /// The round that a user has picked for the next ballot. That ballot may start without a command.
    pub(super) picked_round: Option<Round>,
    /// The highest ballot that this server has heard of.
    pub(super) heard_of: Option<Ballot>,
    pub(super) phase: Phase,
    /// The commands that await a reply, in order of arrival.
    pub(super) waiting: Vec<Value>,
    /// The client to reply to for each command. A command that was proposed directly to this server has no entry.
    pub(super) clients: Vec<(Value, ProcessId)>,
    /// The election state, if leaders send heartbeats.
    pub(super) heartbeats: Option<Box<Heartbeats>>,
    /// The last slot in which this server may currently propose. There is a limit only if the membership can change.
    pub(super) limit: Option<u32>,
}

/// The progress of a leader's current ballot.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// The server has no ballot of its own.
    #[default]
    Idle,
    /// Phase 1: the server is collecting promises for all slots.
    Preparing {
        /// The ballot.
        ballot: Ballot,
        /// The first slot for which it asks for earlier votes.
        from: u32,
        /// The promises so far, each with its sender and the votes that it reports.
        promises: Vec<(ProcessId, Arc<[SlotVote]>)>,
        /// The acceptors that have promised.
        promised_by: ProcessSet,
        /// The acceptors that have refused.
        refused_by: ProcessSet,
    },
    /// Phase 2: the server leads, and proposes commands slot by slot.
    Leading {
        /// The ballot.
        ballot: Ballot,
        /// The acceptors whose promises elected it.
        promised_by: ProcessSet,
        /// Those promises, each with its sender and the votes that it reports.
        promises: Vec<(ProcessId, Arc<[SlotVote]>)>,
        /// The slot of the first entry in `log`.
        first: u32,
        /// The proposal for each slot, starting at `first`.
        log: Vec<Entry>,
        /// The number of entries of `log` for which an `Accept` was sent.
        sent: usize,
        /// The acceptors that have refused.
        refused_by: ProcessSet,
    },
}

impl Leader {
    /// Creates an idle leader. `patience` is the timeout in heartbeat intervals, or `None` if leaders send no
    /// heartbeats.
    pub fn new(id: ProcessId, patience: Option<u32>) -> Self {
        Self {
            id,
            last_round: Round(0),
            picked_round: None,
            heard_of: None,
            phase: Phase::Idle,
            waiting: Vec::new(),
            clients: Vec::new(),
            heartbeats: patience.map(|patience| Box::new(Heartbeats::new(patience))),
            limit: None,
        }
    }

    /// Returns the last round that this server started, or 0.
    pub(crate) fn last_round(&self) -> Round {
        self.last_round
    }

    /// Uses this round for the next ballot, if it is above all that this server has used.
    pub(super) fn pick_round(&mut self, round: Round) {
        self.picked_round = (self.last_round < round).then_some(round);
    }

    /// Records that `client` needs a reply once `command` is done.
    pub fn owes(&mut self, command: Value, client: ProcessId) {
        if !self.clients.contains(&(command, client)) {
            self.clients.push((command, client));
        }
    }

    /// Returns the server that is believed to be the leader, unless that is this server.
    pub fn other_leader(&self) -> Option<ProcessId> {
        let leader = self.heard_of.map(|ballot| ballot.proposer);
        let follows = self.is_outdone() || matches!(self.phase, Phase::Idle);
        leader.filter(|leader| follows && *leader != self.id)
    }

    /// Returns the progress of the current ballot.
    pub fn phase(&self) -> &Phase {
        &self.phase
    }

    /// Returns the current ballot, if there is one.
    pub fn ballot(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. } | Phase::Leading { ballot, .. } => Some(ballot),
        }
    }

    /// Returns the proposal for each slot, starting at the first slot of the ballot. It is empty before phase 2.
    pub(super) fn log(&self) -> &[Entry] {
        match &self.phase {
            Phase::Leading { log, .. } => log,
            _ => &[],
        }
    }

    /// Returns the first slot of the current ballot, if there is one.
    pub fn first_slot(&self) -> Option<u32> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { from: first, .. } | Phase::Leading { first, .. } => Some(first),
        }
    }

    /// Appends no-ops to the proposals, up to and including slot `last`.
    pub(super) fn pad_to(&mut self, last: u32) {
        if let Phase::Leading { first, log, .. } = &mut self.phase {
            let length = (last + 1).saturating_sub(*first) as usize;
            log.resize(log.len().max(length), Entry::PADDING);
        }
    }

    /// Stops waiting for the matching commands, without replying to them.
    pub(super) fn stop_waiting(&mut self, is_match: &dyn Fn(Value) -> bool) {
        self.waiting.retain(|command| !is_match(*command));
        self.clients.retain(|(command, _)| !is_match(*command));
    }

    /// Returns the commands that await a reply, in order of arrival.
    pub fn waiting(&self) -> &[Value] {
        &self.waiting
    }

    /// Handles a command by proposing it, queuing it during phase 1, or starting a ballot for it. `chosen` is the last
    /// slot up to which the log is known to be chosen.
    ///
    /// Returns `None` if no higher ballot is left.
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
            return self.start_ballot(Some(command), chosen, mutations);
        }
        match &mut self.phase {
            Phase::Idle => self.start_ballot(Some(command), chosen, mutations),
            Phase::Preparing { ballot, .. } => Some(LeaderStep::Queued {
                ballot: *ballot,
                command,
            }),
            Phase::Leading {
                first, log, sent, ..
            } => {
                // Search only the slots after the chosen prefix. A command in that prefix is already executed, so its
                // retry is answered without calling this method.
                let open = (chosen + 1).saturating_sub(*first) as usize;
                let mut unchosen = log.iter().skip(open);
                let known = unchosen.position(|entry| entry.value == Some(command));
                let known = known.map(|place| open + place);
                // A retried command is proposed again in its old slot, because a vote may have been lost. Under
                // `NoSessions` the leader does not recognize a retry, and gives it a new slot.
                let place = known.filter(|_| !mutations.has(Mutation::NoSessions));
                if place.is_none() {
                    log.push(Entry::own(command));
                }
                let place = place.unwrap_or(log.len() - 1);
                let slot = *first + place as u32;
                if self.limit.is_some_and(|limit| slot > limit) {
                    return Some(LeaderStep::Deferred { slot, command });
                }
                // Mark this entry as sent, so that `next` continues after it.
                *sent = (*sent).max(place + 1);
                self.propose_entry(place, chosen)
            }
        }
    }

    /// Records a ballot that this server has heard of. Its next ballot will be higher.
    pub fn hears_of(&mut self, ballot: Option<Ballot>) {
        self.heard_of = self.heard_of.max(ballot);
    }

    /// Returns whether this server has heard of a ballot above its current one, so another server may be leading.
    pub fn is_outdone(&self) -> bool {
        let ballot = self.ballot();
        ballot.is_some() && ballot < self.heard_of
    }

    /// Starts a new ballot if a command still awaits a reply.
    pub fn retry(&mut self, chosen: u32, mutations: Mutations) -> Option<LeaderStep> {
        let command = *self.waiting.first()?;
        self.start_ballot(Some(command), chosen, mutations)
    }

    /// Returns the current ballot if any command still awaits a reply.
    pub fn unfinished(&self) -> Option<Ballot> {
        self.ballot().filter(|_| !self.waiting.is_empty())
    }

    /// Starts a ballot above every ballot that this server has used or heard of. Returns `None` if no round is left.
    pub(super) fn start_ballot(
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
        let next = self.last_round.max(heard_of).next();
        let round = self.picked_round.take().or(next)?;
        self.last_round = round;
        let (ballot, from) = (
            Ballot {
                round,
                proposer: self.id,
            },
            chosen + 1,
        );
        let empty = ProcessSet::new;
        if mutations.has(Mutation::NoPhase1) {
            let log = self.waiting.iter().map(|command| Entry::own(*command));
            self.phase = Phase::Leading {
                ballot,
                promised_by: empty(),
                promises: Vec::new(),
                first: from,
                log: log.collect(),
                sent: 1,
                refused_by: empty(),
            };
            // If there is no command to propose, send a heartbeat instead.
            let proposal = self.propose_entry(0, chosen);
            return proposal.or(Some(LeaderStep::Beat { ballot, chosen }));
        }
        self.phase = Phase::Preparing {
            ballot,
            from,
            promises: Vec::new(),
            promised_by: empty(),
            refused_by: empty(),
        };
        Some(LeaderStep::Began {
            ballot,
            command,
            from,
            abandoned,
        })
    }

    /// Handles a promise. Once a quorum has promised, the server becomes leader and plans a proposal for each slot.
    pub fn on_promise(
        &mut self,
        sender: ProcessId,
        promised_ballot: Ballot,
        votes: &Arc<[SlotVote]>,
        quorums: &Quorums,
        mutations: Mutations,
    ) -> LeaderStep {
        let (ballot, from, promises, promised_by, proposed) = match &mut self.phase {
            Phase::Preparing {
                ballot,
                from,
                promises,
                promised_by,
                ..
            } => (*ballot, *from, promises, promised_by, Vec::new()),
            // Normally the first quorum of promises decides all slots. Under this broken rule, a promise that arrives
            // after the election changes the plan for the slots that have not been proposed yet.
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
            _ => {
                return LeaderStep::Ignored {
                    ballot: promised_ballot,
                };
            }
        };
        if ballot != promised_ballot || !quorums.is_acceptor(sender) || !promised_by.insert(sender)
        {
            return LeaderStep::Ignored {
                ballot: promised_ballot,
            };
        }
        promises.push((sender, votes.clone()));
        let (have, need) = quorums.promises().count(promised_by);
        if have < need {
            return LeaderStep::PromiseCounted {
                ballot: promised_ballot,
                from: sender,
                votes: votes.len(),
                counted: (have, need),
            };
        }
        let (promises, promised_by) = (std::mem::take(promises), promised_by.clone());
        let sent = proposed.len();
        let (reported, log) = plan(from, proposed, &promises, &self.waiting, mutations);
        self.phase = Phase::Leading {
            ballot: promised_ballot,
            promised_by: promised_by.clone(),
            promises,
            first: from,
            log,
            sent,
            refused_by: ProcessSet::new(),
        };
        LeaderStep::Elected {
            ballot: promised_ballot,
            promised_by,
            reported,
            from,
        }
    }

    /// Returns the step that sends the next `Accept`, if a planned slot has not been proposed yet and is not beyond
    /// `limit`.
    pub fn next(&mut self, chosen: u32) -> Option<LeaderStep> {
        let Phase::Leading {
            first, log, sent, ..
        } = &mut self.phase
        else {
            return None;
        };
        // Skip the gaps that a broken rule leaves without a proposal.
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
        self.propose_entry(place, chosen)
    }

    /// Returns the step that proposes the entry at index `place` of the log, unless that slot is left open.
    fn propose_entry(&self, place: usize, chosen: u32) -> Option<LeaderStep> {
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

    /// Handles an acceptor's refusal of a ballot.
    pub fn on_nack(
        &mut self,
        from: ProcessId,
        refused_ballot: Ballot,
        promised: Ballot,
        quorums: &Quorums,
    ) -> LeaderStep {
        self.hears_of(Some(promised));
        let (ballot, refused_by, quorum) = match &mut self.phase {
            Phase::Idle => {
                return LeaderStep::Ignored {
                    ballot: refused_ballot,
                };
            }
            Phase::Preparing {
                ballot, refused_by, ..
            } => (*ballot, refused_by, quorums.promises()),
            Phase::Leading {
                ballot, refused_by, ..
            } => (*ballot, refused_by, quorums.votes()),
        };
        if ballot != refused_ballot {
            return LeaderStep::Ignored {
                ballot: refused_ballot,
            };
        }
        // Whether the acceptors that have not refused still form a quorum.
        let leaves_quorum = |refused_by: &ProcessSet| {
            let others = quorums.acceptors().iter();
            quorum.is_filled_by(&others.filter(|id| !refused_by.contains(*id)).collect())
        };
        let before = leaves_quorum(refused_by);
        refused_by.insert(from);
        LeaderStep::Refused {
            ballot,
            from,
            promised,
            hopeless: before && !leaves_quorum(refused_by),
        }
    }

    /// Replies to the first waiting command for which `is_done` holds, if any. `after` is the number of commands that
    /// this server has executed.
    pub fn answer(&mut self, after: u32, is_done: impl Fn(Value) -> bool) -> Option<LeaderStep> {
        let place = self.waiting.iter().position(|command| is_done(*command))?;
        let command = self.waiting.remove(place);
        Some(self.answered(command, after))
    }

    /// Returns the step that replies to a finished command, and forgets its client.
    pub fn answered(&mut self, command: Value, after: u32) -> LeaderStep {
        let client = self.clients.iter().position(|(known, _)| *known == command);
        LeaderStep::Answered {
            command,
            to: client.map(|place| self.clients.remove(place).1),
            after,
            left: self.waiting.len(),
        }
    }

    /// Erases everything except the last round, as a crash does.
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

    /// Returns the slots and commands that a leader proposes in this case: the third of three promises arrives after
    /// the election, and reports a vote in slot 2.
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
    fn late_promise_changes_the_plan_only_if_leaders_mix_views() {
        let own = (1, Value(5));
        assert_eq!(sent(Mutations::default()), [own]);
        let mixed = sent(Mutations::of([Mutation::LeaderMixesViews]));
        assert_eq!(mixed, [own, (2, Value(7))]);
    }
}
