//! The acceptors' steps in the Multi-Paxos model: promises, votes and crashes that lose storage. `tests` compares every
//! step with the simulator's acceptor.
//!
//! A state is packed into one integer, the `key`, and `state` has its messages unpacked. Under some *mutations*
//! (deliberately broken rules or safe variants), the key also has a *block* of bits with each acceptor's [`Disk`].

use crate::protocol::multi::Mutation;

use super::super::key::Key;
use super::block::{Block, Disk};
use super::state::State;
use super::{Log, LogAction};

impl<K: Key> Log<K> {
    /// Generates the steps of acceptors whose state follows from the messages.
    pub(super) fn derived_acceptors(
        &self,
        key: K,
        state: &State,
        each: &mut dyn FnMut(LogAction, K),
    ) {
        let is_strict = self.has(Mutation::StrictAccept);
        for (acceptor, promise) in (0..self.model.acceptors).zip(state.promise_by_acceptor()) {
            let promise = u32::from(promise);
            // `promise` counts from 1 and `ballot` from 0, so these are the ballots above the promise.
            for ballot in promise..self.model.ballots {
                if state.prepared >> ballot & 1 == 1 {
                    let next = key.with(self.layout.promised(ballot) + acceptor, 1);
                    each(LogAction::Phase1b { acceptor, ballot }, next);
                }
            }
            // An acceptor may vote from the promised ballot up, or only in that ballot under `StrictAccept`.
            let end = if is_strict {
                promise
            } else {
                self.model.ballots
            };
            for ballot in promise.saturating_sub(1)..end {
                for slot in 0..self.model.slots {
                    let value = state.sent[ballot as usize][slot as usize];
                    if value != 0
                        && state.voted[ballot as usize][slot as usize] >> acceptor & 1 == 0
                    {
                        let next = key.with(self.layout.voted(ballot, slot) + acceptor, 1);
                        let command = self.command(value);
                        each(
                            LogAction::Phase2b {
                                acceptor,
                                ballot,
                                slot,
                                command,
                            },
                            next,
                        );
                    }
                }
            }
        }
    }

    /// Generates the steps of acceptors whose state is stored in a [`Block`].
    pub(super) fn stored_acceptors(
        &self,
        block: &Block,
        key: K,
        state: &State,
        each: &mut dyn FnMut(LogAction, K),
    ) {
        let mut step = |action, next| {
            if next != key {
                each(action, next);
            }
        };
        for acceptor in 0..self.model.acceptors {
            let at = self.layout.block_of(block, acceptor);
            let disk = block.read(key, at);
            for ballot in 0..self.model.ballots {
                if let Some(after) = self
                    .promise(disk, ballot)
                    .filter(|_| state.prepared >> ballot & 1 == 1)
                {
                    let next = key.with(self.layout.promised(ballot) + acceptor, 1);
                    let next = block.add_report(block.write(next, at, &after), at, ballot, &disk);
                    step(LogAction::Phase1b { acceptor, ballot }, next);
                }
            }
            for ballot in 0..self.model.ballots {
                for slot in 0..self.model.slots {
                    let value = state.sent[ballot as usize][slot as usize];
                    if let Some(after) = self
                        .vote(disk, ballot, slot as usize)
                        .filter(|_| value != 0)
                    {
                        let next = key.with(self.layout.voted(ballot, slot) + acceptor, 1);
                        let command = self.command(value);
                        step(
                            LogAction::Phase2b {
                                acceptor,
                                ballot,
                                slot,
                                command,
                            },
                            block.write(next, at, &after),
                        );
                    }
                }
            }
            self.crash(block, key, acceptor, &disk, &mut step);
        }
    }

    /// Returns an acceptor's state after a `Prepare`, or `None` if it does not promise. `ballot` counts from 0, but a
    /// [`Disk`] counts ballots from 1.
    fn promise(&self, mut disk: Disk, ballot: u32) -> Option<Disk> {
        let number = ballot as u8 + 1;
        let answers = number > disk.promise
            || number == disk.promise && self.has(Mutation::AnswersEqualPrepare)
            || number < disk.promise && self.has(Mutation::AnswersAnyPrepare);
        disk.promise = disk.promise.max(number);
        answers.then_some(disk)
    }

    /// Returns an acceptor's state after an `Accept`, or `None` if it does not vote.
    fn vote(&self, mut disk: Disk, ballot: u32, slot: usize) -> Option<Disk> {
        let number = ballot as u8 + 1;
        let ignores_promise = self.has(Mutation::AcceptIgnoresPromise)
            || self.has(Mutation::PromiseForFirstSlotOnly)
                && slot > 0
                && number >= disk.votes[slot];
        let may =
            number == disk.promise || number > disk.promise && !self.has(Mutation::StrictAccept);
        if self.has(Mutation::KeepsHighestVote) {
            disk.votes[slot] = disk.votes[slot].max(number);
        } else {
            disk.votes[slot] = number;
            disk.promise = disk.promise.max(number);
        }
        (may || ignores_promise).then_some(disk)
    }

    /// Generates an acceptor's crashes that lose state.
    fn crash(
        &self,
        block: &Block,
        key: K,
        acceptor: u32,
        disk: &Disk,
        each: &mut impl FnMut(LogAction, K),
    ) {
        let at = self.layout.block_of(block, acceptor);
        let counted = match &self.model.forgets {
            Some(budgets) => block.count_crash(key, at, budgets[acceptor as usize]),
            None => Some(key),
        };
        let Some(counted) = counted else { return };
        for &lost in &self.crash_losses {
            let mut after = *disk;
            if lost.vote {
                after.votes.fill(0);
            }
            if lost.promise {
                after.promise = after.votes.into_iter().max().unwrap_or(0);
            }
            if after != *disk {
                each(
                    LogAction::Forget { acceptor, lost },
                    block.write(counted, at, &after),
                );
            }
        }
    }

    /// Returns an acceptor's durable state, whether it is stored or derived from the messages.
    pub(super) fn disk(&self, key: K, state: &State, acceptor: u32) -> Disk {
        match &self.layout.block {
            Some(block) => block.read(key, self.layout.block_of(block, acceptor)),
            None => state.disk_before(
                acceptor,
                self.model.ballots as usize,
                self.model.slots as usize,
            ),
        }
    }
}
