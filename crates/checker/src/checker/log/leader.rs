//! What a leader may send, by the promises that it has: the rules of `tla/MultiPaxos.tla`, slot by slot.

use crate::protocol::multi::{Mutation, Style};

use super::super::key::{Key, each_bit};
use super::Log;
use super::state::{MOST, State, bit};

/// The vote that a promise reports for each slot: its ballot, from 1, and its value; 0 is none.
type Report = [(u8, u8); MOST];

/// What the promises of one quorum let a leader send.
struct Bound {
    /// The values of the votes with the highest ballot, by slot, as bits.
    best: [u8; MOST],
    /// Those that bind the leader: the same, as long as no rule is broken.
    binding: [u8; MOST],
    /// How many slots there are up to the last one that is bound.
    top: usize,
}

impl<K: Key> Log<K> {
    /// Hands over what a leader may send in its ballot: the quorum by whose promises, if that is to be kept, the slot,
    /// and the values as bits.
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
        if self.has(Mutation::NoPhase1) && ballot > 0 {
            if state.prepared >> ballot & 1 == 1 {
                let free = (0..slots).filter(|&slot| sent[slot] == 0);
                free.for_each(|slot| each(0, slot, self.values));
            }
            return;
        }
        let promised = state.promised[ballot];
        if promised.count_ones() < self.model.phase1 {
            return;
        }
        let mut reports = [[(0, 0); MOST]; MOST];
        for acceptor in each_bit(promised.into()) {
            reports[acceptor as usize] = self.report(key, state, acceptor, ballot);
        }
        let mut any = [0; MOST];
        for &quorum in &self.quorums {
            if quorum & !promised != 0 {
                continue;
            }
            if self.has_views && state.view[ballot] != 0 && state.view[ballot] != quorum {
                continue;
            }
            let allowed = self.allowed(sent, quorum, &reports);
            for slot in (0..slots).filter(|&slot| sent[slot] == 0) {
                match self.has_views {
                    true => each(quorum, slot, allowed[slot]),
                    false => any[slot] |= allowed[slot],
                }
            }
        }
        // Which quorum it was is not kept: whatever one of them allows is one step.
        for (slot, values) in any.into_iter().enumerate() {
            if values != 0 {
                each(0, slot, values);
            }
        }
    }

    /// What an acceptor's promise of a ballot reports.
    fn report(&self, key: K, state: &State, acceptor: u32, ballot: usize) -> Report {
        let mut report = [(0, 0); MOST];
        for (slot, reported) in report[..self.model.slots as usize].iter_mut().enumerate() {
            let last = match self.late {
                // What it voted for below its promise came before the promise.
                false => {
                    let voted = |below: &usize| state.voted[*below][slot] >> acceptor & 1 == 1;
                    (0..ballot).rev().find(voted).map_or(0, |below| below + 1)
                }
                true => {
                    let at = self.layout.reported(acceptor, ballot as u32, slot as u32);
                    key.field(at, self.layout.ballot) as usize
                }
            };
            if let Some(in_ballot) = last.checked_sub(1) {
                *reported = (last as u8, state.sent[in_ballot][slot]);
            }
        }
        self.misreport(key, state, acceptor, ballot, &mut report);
        report
    }

    /// What is left of a report, or made of it, where a rule about it is broken.
    fn misreport(&self, key: K, state: &State, acceptor: u32, ballot: usize, report: &mut Report) {
        let says = if self.has(Mutation::PromiseReportsLastSlot) {
            if let Some(last) = report.iter().rposition(|vote| vote.0 != 0) {
                report[..last].fill((0, 0));
            }
            return;
        } else if self.has(Mutation::OneVoteBallotForAll) {
            highest(report)
        } else if self.has(Mutation::PromiseAsVoteBallot) {
            match self.late {
                false => {
                    let took_part = |below: &usize| {
                        let voted = state.voted[*below].iter();
                        voted.fold(state.promised[*below], |all, who| all | who) >> acceptor & 1
                            == 1
                    };
                    (0..ballot)
                        .rev()
                        .find(took_part)
                        .map_or(0, |below| below as u8 + 1)
                }
                true => {
                    let at = self.layout.before(acceptor, ballot as u32);
                    key.field(at, self.layout.ballot) as u8
                }
            }
        } else {
            return;
        };
        for vote in report.iter_mut().filter(|vote| vote.0 != 0) {
            vote.0 = says;
        }
    }

    /// What these promises let a leader send in each slot, as bits.
    fn allowed(&self, sent: &[u8; MOST], quorum: u8, reports: &[Report; MOST]) -> [u8; MOST] {
        if self.has(Mutation::TakesOneWholeLog) {
            return self.whole_log(quorum, reports);
        }
        let bound = self.bound(quorum, reports);
        let mut allowed = bound.binding;
        let slots = allowed.iter_mut().take(self.model.slots as usize);
        for (slot, allowed) in slots.enumerate().filter(|(_, allowed)| **allowed == 0) {
            *allowed = self.fresh(sent, slot, &bound);
        }
        allowed
    }

    /// What the votes bind that a quorum reports.
    fn bound(&self, quorum: u8, reports: &[Report; MOST]) -> Bound {
        let mut bound = Bound {
            best: [0; MOST],
            binding: [0; MOST],
            top: 0,
        };
        let slots = 0..self.model.slots as usize;
        slots.for_each(|slot| {
            let votes = each_bit(quorum.into()).map(|acceptor| reports[acceptor as usize][slot]);
            let votes = votes.filter(|vote| vote.0 != 0);
            let of = |ballot: Option<u8>| {
                let those = votes.clone().filter(|vote| Some(vote.0) == ballot);
                those.fold(0, |all, vote| all | bit(vote.1))
            };
            let ballots = votes.clone().map(|vote| vote.0);
            bound.best[slot] = of(ballots.clone().max());
            bound.binding[slot] = if self.has(Mutation::OwnValueAlways)
                || self.has(Mutation::LeaderReadsOneSlot) && slot > 0
            {
                0
            } else if self.has(Mutation::LowestVote) {
                of(ballots.min())
            } else if self.has(Mutation::AnyVote) {
                votes.fold(0, |all, vote| all | bit(vote.1))
            } else {
                bound.best[slot]
            };
            if bound.binding[slot] != 0 {
                bound.top = slot + 1;
            }
        });
        bound
    }

    /// What a leader may put into a slot that nothing binds.
    fn fresh(&self, sent: &[u8; MOST], slot: usize, bound: &Bound) -> u8 {
        if self.model.style == Style::Free {
            return self.values;
        }
        if slot < bound.top {
            return if self.has(Mutation::GapGetsCommand) {
                self.commands
            } else if self.has(Mutation::GapLeftOpen) {
                0
            } else {
                self.values & !self.commands
            };
        }
        let left_open = |below: usize| {
            self.has(Mutation::GapLeftOpen) && below < bound.top && bound.best[below] == 0
        };
        if (0..slot).any(|below| sent[below] == 0 && !left_open(below)) {
            return 0;
        }
        // Without sessions it cannot tell a command that a client repeats from a new one.
        let once = match self.has(Mutation::NoSessions) {
            true => 0,
            false => sent.iter().fold(0, |all, sent| all | bit(*sent)),
        };
        self.commands & !once
    }

    /// The same by the whole log of a promise with the highest vote: what that lacks may be anything.
    fn whole_log(&self, quorum: u8, reports: &[Report; MOST]) -> [u8; MOST] {
        let reports = each_bit(quorum.into()).map(|acceptor| &reports[acceptor as usize]);
        let most = reports.clone().map(highest).max();
        let mut allowed = [0; MOST];
        for report in reports.filter(|report| Some(highest(report)) == most) {
            for (allowed, vote) in allowed.iter_mut().zip(report) {
                *allowed |= match vote.0 {
                    0 => self.values,
                    _ => bit(vote.1),
                };
            }
        }
        allowed
    }
}

/// The highest ballot of a report.
fn highest(report: &Report) -> u8 {
    report.iter().map(|vote| vote.0).max().unwrap_or(0)
}
