//! Stores one acceptor's state in a packed Multi-Paxos state. This is needed only under the mutations (deliberately
//! broken rules or safe variants) that make it impossible to derive the acceptor's state from the sent messages.
//!
//! A correct acceptor's promise is the highest ballot that it took part in, and each of its promises reports its
//! earlier votes. Votes below the promise, lost storage (amnesia) and most safe variants break that. Each acceptor then
//! gets a *block* of bits with its promise, its last votes and the reports that it has sent. Ballots are numbered from
//! 1 here, and 0 means none.

use crate::protocol::multi::Mutation;

use super::super::key::{Key, each_bit};
use super::super::model::bits_for;
use super::model::{LOG_LIMIT, LogModel};

const MAX_SIZE: usize = LOG_LIMIT as usize;

/// An acceptor's durable state: its promise, and the ballot of its last vote in each slot. A ballot has one value per
/// slot, so the ballot identifies the vote.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Disk {
    pub(super) promise: u8,
    pub(super) votes: [u8; MAX_SIZE],
}

/// The layout of one acceptor's bits: its promise, its votes, its amnesia count, and its reports for each ballot.
#[derive(Clone, Debug)]
pub(super) struct Block {
    pub(super) width: u32,
    slots: u32,
    /// The width of a ballot.
    ballot: u32,
    /// The width of the amnesia count, which is 0 unless amnesia is limited.
    count: u32,
    reports: Vec<Reports>,
    /// Whether an acceptor can promise one ballot several times. Its reports for a ballot are then a bit set instead of
    /// one number.
    repeats: bool,
    /// Whether a report depends on the acceptor's previous promise, as under `promise-as-vote-ballot`.
    reports_promise: bool,
}

/// The field that holds the reports for one ballot. A report is a number in `base` with one digit per slot: the ballot
/// of the last vote there.
#[derive(Clone, Copy, Debug)]
struct Reports {
    at: u32,
    width: u32,
    base: u32,
}

impl Block {
    /// Returns the layout for this model, or `None` if the acceptors' state follows from the messages.
    pub(super) fn of(model: &LogModel) -> Option<Self> {
        let has = |mutation| model.mutations.has(mutation);
        let lost = model.mutations.amnesia();
        let (equal, lower) = (
            has(Mutation::AnswersEqualPrepare),
            has(Mutation::AnswersAnyPrepare),
        );
        let repeats = lost.promise || equal || lower;
        let keeps_highest = has(Mutation::KeepsHighestVote);
        let votes_below_promise =
            has(Mutation::AcceptIgnoresPromise) || has(Mutation::PromiseForFirstSlotOnly);
        if !(repeats || lost.vote || keeps_highest || votes_below_promise) {
            return None;
        }
        let reports_promise = has(Mutation::PromiseAsVoteBallot)
            && !has(Mutation::PromiseReportsLastSlot)
            && !has(Mutation::OneVoteBallotForAll);
        let ballot = bits_for(model.ballots + 1);
        let most = model.forgets.iter().flatten().max();
        let count = most.map_or(0, |most| bits_for(most + 1));
        let mut width = (1 + model.slots) * ballot + count;
        let reports = (0..model.ballots).map(|promised| {
            // A digit is 0 for no vote, or one of the ballots that a promise for `promised` can report.
            let base = 1 + if lower || keeps_highest {
                model.ballots
            } else {
                promised + u32::from(equal)
            };
            // The number of possible reports. If the previous promise matters, it is one more digit.
            let possible = base.pow(model.slots + u32::from(reports_promise));
            let at = width;
            width += if repeats {
                possible
            } else {
                bits_for(possible)
            };
            Reports {
                at,
                width: width - at,
                base,
            }
        });
        Some(Self {
            reports: reports.collect(),
            width,
            slots: model.slots,
            ballot,
            count,
            repeats,
            reports_promise,
        })
    }

    /// Returns whether each field fits in 64 bits.
    pub(super) fn fits(&self) -> bool {
        self.reports.iter().all(|reports| reports.width <= 64)
    }

    /// Reads an acceptor's state from its block, which starts at the offset `at` of a packed state.
    pub(super) fn read<K: Key>(&self, key: K, at: u32) -> Disk {
        let field = |place: u32| key.field(at + place * self.ballot, self.ballot) as u8;
        let mut disk = Disk {
            promise: field(0),
            ..Disk::default()
        };
        for slot in 0..self.slots {
            disk.votes[slot as usize] = field(1 + slot);
        }
        disk
    }

    /// Stores an acceptor's state in its block, which starts at the offset `at`.
    pub(super) fn write<K: Key>(&self, key: K, at: u32, disk: &Disk) -> K {
        let votes = disk.votes[..self.slots as usize].iter().rev();
        let bits = votes
            .chain([&disk.promise])
            .fold(0, |all, ballot| all << self.ballot | u64::from(*ballot));
        key.put(at, (1 + self.slots) * self.ballot, bits)
    }

    /// Counts one more amnesia crash. Returns `None` if the acceptor has already had `most` of them.
    pub(super) fn count_crash<K: Key>(&self, key: K, at: u32, most: u32) -> Option<K> {
        let at = at + (1 + self.slots) * self.ballot;
        let times = key.field(at, self.count);
        (times < most.into()).then(|| key.put(at, self.count, times + 1))
    }

    /// Records that an acceptor in state `disk` sent a promise for `ballot`, which is numbered from 0.
    pub(super) fn add_report<K: Key>(&self, key: K, at: u32, ballot: u32, disk: &Disk) -> K {
        let reports = self.reports[ballot as usize];
        let votes = &disk.votes[..self.slots as usize];
        // A report without votes does not reveal the previous promise, so store 0 for it. Otherwise equal reports would
        // give different states.
        let is_reported = self.reports_promise && votes.iter().any(|vote| *vote != 0);
        let first = if is_reported { disk.promise.into() } else { 0 };
        let number = votes.iter().rev().fold(first, |all: u32, vote| {
            all * reports.base + u32::from(*vote)
        });
        match (self.repeats, reports.width) {
            (_, 0) => key,
            (true, _) => key.with(at + reports.at, 1 << number),
            (false, _) => key.with(at + reports.at, number.into()),
        }
    }

    /// Returns the states that an acceptor was in when it promised a ballot. It must have promised that ballot.
    pub(super) fn reports<K: Key>(
        &self,
        key: K,
        at: u32,
        ballot: usize,
    ) -> impl Iterator<Item = Disk> {
        let Reports {
            at: offset,
            width,
            base,
        } = self.reports[ballot];
        let field = if width == 0 {
            0
        } else {
            key.field(at + offset, width)
        };
        let (set, one) = if self.repeats {
            (field, None)
        } else {
            (0, Some(field as u32))
        };
        let slots = self.slots as usize;
        each_bit(set).chain(one).map(move |mut number| {
            let mut disk = Disk::default();
            for vote in &mut disk.votes[..slots] {
                *vote = (number % base) as u8;
                number /= base;
            }
            disk.promise = number as u8;
            disk
        })
    }
}
