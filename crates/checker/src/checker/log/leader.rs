//! Computes which values a leader of the Multi-Paxos model may propose in each slot, given the promises for its ballot.
//! This mirrors the rules of `tests/tla/MultiPaxos.tla`, including those that can be broken on purpose.
//!
//! A leader's *view* is the one quorum whose promises it uses for all slots; only the default [`Style`] has views.
//! Values are numbered from 1, with the no-op after the commands. Sets of values and of acceptors are bit sets.

use crate::protocol::multi::{Mutation, Style};

use super::super::key::{Key, each_bit};
use super::Log;
use super::block::Disk;
use super::state::{MAX_SIZE, State, bit};

/// The vote that a promise reports for each slot, as a ballot and a value. Both are numbered from 1, and 0 means none.
type Report = [(u8, u8); MAX_SIZE];

/// A promise: its sender as a bit, and its report.
type Promise = (u8, Report);

/// The constraints that one quorum's promises put on a leader.
struct Constraints {
    /// For each slot, the bit set of the values of the highest reported votes.
    best: [u8; MAX_SIZE],
    /// For each slot, the bit set of the values that the leader must pick from, or 0 if the slot is unconstrained. This
    /// equals `best` unless a rule is broken.
    binding: [u8; MAX_SIZE],
    /// The number of slots up to and including the last constrained one.
    top: usize,
}

impl<K: Key> Log<K> {
    /// Calls `each` with the proposals that a ballot's leader may send. The arguments are the quorum that the leader
    /// must remember as its view (0 without views), the slot, and the bit set of allowed values.
    pub(super) fn may_send(
        &self,
        key: K,
        state: &State,
        ballot: usize,
        mut each: impl FnMut(u8, usize, u8),
    ) {
        let slots = self.model.slots as usize;
        let sent = &state.sent[ballot];
        if sent[..slots].iter().all(|sent| *sent != 0) {
            return;
        }
        // Under this broken rule, every leader after the first ignores promises, and may propose anything in an unused
        // slot.
        if self.has(Mutation::NoPhase1) && ballot > 0 {
            if state.prepared >> ballot & 1 == 1 {
                let free = (0..slots).filter(|&slot| sent[slot] == 0);
                free.for_each(|slot| {
                    each(0, slot, self.values & self.pickable_values(ballot, slot))
                });
            }
            return;
        }
        let promised = state.promised[ballot];
        if self.elects >> promised & 1 == 0 {
            return;
        }
        let mut derived = [(0, [(0, 0); MAX_SIZE]); MAX_SIZE];
        let mut stored = Vec::new();
        let reports: &[Promise] = match &self.layout.block {
            None => {
                for (place, acceptor) in derived.iter_mut().zip(each_bit(promised.into())) {
                    *place = (
                        1 << acceptor,
                        self.report(state, &state.disk_before(acceptor, ballot, slots)),
                    );
                }
                &derived[..promised.count_ones() as usize]
            }
            // As in Lamport's specification, a leader sees every promise that its quorum has sent for the ballot.
            Some(block) => {
                for acceptor in each_bit(promised.into()) {
                    let disks = block.reports(key, self.layout.block_of(block, acceptor), ballot);
                    stored.extend(disks.map(|disk| (1 << acceptor, self.report(state, &disk))));
                }
                &stored
            }
        };
        let mut any = [0; MAX_SIZE];
        for &quorum in &self.quorums {
            if quorum & !promised != 0 {
                continue;
            }
            if self.has_views && state.view[ballot] != 0 && state.view[ballot] != quorum {
                continue;
            }
            let allowed = self.allowed(sent, ballot, quorum, reports);
            for slot in (0..slots).filter(|&slot| sent[slot] == 0) {
                match self.has_views {
                    true => each(quorum, slot, allowed[slot]),
                    false => any[slot] |= allowed[slot],
                }
            }
        }
        // Without views, the quorum is not stored, so merge the quorums' values and call `each` once per slot.
        for (slot, values) in any.into_iter().enumerate() {
            if values != 0 {
                each(0, slot, values);
            }
        }
    }

    /// Returns the report that an acceptor in state `disk` sends in a promise.
    fn report(&self, state: &State, disk: &Disk) -> Report {
        let mut report = [(0, 0); MAX_SIZE];
        let slots = self.model.slots as usize;
        for (slot, &ballot) in disk.votes[..slots]
            .iter()
            .enumerate()
            .filter(|(_, ballot)| **ballot != 0)
        {
            report[slot] = (ballot, state.sent[usize::from(ballot) - 1][slot]);
        }
        let reported_ballot = if self.has(Mutation::PromiseReportsLastSlot) {
            let last = report.iter().rposition(|vote| vote.0 != 0);
            report[..last.unwrap_or(0)].fill((0, 0));
            0
        } else if self.has(Mutation::OneVoteBallotForAll) {
            highest(&report)
        } else if self.has(Mutation::PromiseAsVoteBallot) {
            disk.promise
        } else {
            0
        };
        if reported_ballot != 0 {
            report
                .iter_mut()
                .filter(|vote| vote.0 != 0)
                .for_each(|vote| vote.0 = reported_ballot);
        }
        report
    }

    /// Returns the bit set of the values that a leader may pick for an unconstrained slot. That is any value, unless
    /// the search is for a leader that adopts another's command in this slot. Each leader then has a command of its
    /// own, and may pick only that or the no-op.
    fn pickable_values(&self, ballot: usize, slot: usize) -> u8 {
        match self.contested_slot == Some(slot as u32) {
            true => self.own_command(ballot) | !self.commands,
            false => u8::MAX,
        }
    }

    /// Returns for each slot the bit set of the values that a quorum's promises allow.
    fn allowed(
        &self,
        sent: &[u8; MAX_SIZE],
        ballot: usize,
        quorum: u8,
        reports: &[Promise],
    ) -> [u8; MAX_SIZE] {
        if self.has(Mutation::TakesOneWholeLog) {
            return self.whole_log(ballot, quorum, reports);
        }
        let constraints = self.constraints(quorum, reports);
        let mut allowed = constraints.binding;
        let slots = allowed.iter_mut().take(self.model.slots as usize);
        for (slot, allowed) in slots.enumerate().filter(|(_, allowed)| **allowed == 0) {
            *allowed = self.unconstrained_values(sent, slot, &constraints)
                & self.pickable_values(ballot, slot);
        }
        allowed
    }

    /// Computes the constraints from the votes that a quorum reports.
    fn constraints(&self, quorum: u8, reports: &[Promise]) -> Constraints {
        let mut constraints = Constraints {
            best: [0; MAX_SIZE],
            binding: [0; MAX_SIZE],
            top: 0,
        };
        let slots = 0..self.model.slots as usize;
        slots.for_each(|slot| {
            let votes = sent_by(quorum, reports).map(|report| report[slot]);
            let votes = votes.filter(|vote| vote.0 != 0);
            let values_in = |ballot: Option<u8>| {
                let those = votes.clone().filter(|vote| Some(vote.0) == ballot);
                those.fold(0, |all, vote| all | bit(vote.1))
            };
            let ballots = votes.clone().map(|vote| vote.0);
            constraints.best[slot] = values_in(ballots.clone().max());
            constraints.binding[slot] = if self.has(Mutation::OwnValueAlways)
                || self.has(Mutation::LeaderReadsOneSlot) && slot > 0
            {
                0
            } else if self.has(Mutation::LowestVote) {
                values_in(ballots.min())
            } else if self.has(Mutation::AnyVote) {
                votes.fold(0, |all, vote| all | bit(vote.1))
            } else {
                constraints.best[slot]
            };
            if constraints.binding[slot] != 0 {
                constraints.top = slot + 1;
            }
        });
        constraints
    }

    /// Returns the bit set of the values that a leader may propose in an unconstrained slot.
    fn unconstrained_values(
        &self,
        sent: &[u8; MAX_SIZE],
        slot: usize,
        constraints: &Constraints,
    ) -> u8 {
        if self.model.style == Style::Free {
            return self.values;
        }
        // A gap (an unconstrained slot below a constrained one) gets the no-op, unless a rule is broken.
        if slot < constraints.top {
            return if self.has(Mutation::GapGetsCommand) {
                self.commands
            } else if self.has(Mutation::GapLeftOpen) {
                0
            } else {
                self.values & !self.commands
            };
        }
        let left_open = |below: usize| {
            self.has(Mutation::GapLeftOpen)
                && below < constraints.top
                && constraints.best[below] == 0
        };
        // New commands are proposed in slot order, so every lower slot needs its proposal first.
        if (0..slot).any(|below| sent[below] == 0 && !left_open(below)) {
            return 0;
        }
        // A leader proposes each command once. Under the broken rule `NoSessions`, it cannot tell a retried command
        // from a new one.
        let already_sent = match self.has(Mutation::NoSessions) {
            true => 0,
            false => sent.iter().fold(0, |all, sent| all | bit(*sent)),
        };
        self.commands & !already_sent
    }

    /// Returns the allowed values under `takes-one-whole-log`: the leader copies all votes from one promise with the
    /// highest vote, and is free in the slots where that promise has none.
    fn whole_log(&self, ballot: usize, quorum: u8, reports: &[Promise]) -> [u8; MAX_SIZE] {
        let reports = sent_by(quorum, reports);
        let most = reports.clone().map(highest).max();
        let mut allowed = [0; MAX_SIZE];
        for report in reports.filter(|report| Some(highest(report)) == most) {
            for (slot, (allowed, vote)) in allowed.iter_mut().zip(report).enumerate() {
                *allowed |= match vote.0 {
                    0 => self.values & self.pickable_values(ballot, slot),
                    _ => bit(vote.1),
                };
            }
        }
        allowed
    }
}

/// Returns the highest ballot in a report.
fn highest(report: &Report) -> u8 {
    report.iter().map(|vote| vote.0).max().unwrap_or(0)
}

/// Returns the reports that the members of a quorum sent.
fn sent_by(quorum: u8, promises: &[Promise]) -> impl Iterator<Item = &Report> + Clone {
    promises
        .iter()
        .filter(move |(sender, _)| quorum & sender != 0)
        .map(|(_, report)| report)
}
