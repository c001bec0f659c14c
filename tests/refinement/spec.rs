//! Lamport's TLA+ specification of Paxos as a predicate: decides whether a change from one state to another is a step
//! that the specification allows.
//!
//! Its messages 1a, 1b, 2a and 2b are `Prepare`, `Promise`, `Accept` and `Accepted`. `maxBal` is an acceptor's promise,
//! and `msgs` is the set of all messages ever sent.

use std::collections::{BTreeMap, BTreeSet};

use paxos_playground::base::{Ballot, ProcessId, Value};

pub use paxos_playground::export::lamport::{Message, State, Vote};

/// The action of the specification that a step takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Step {
    /// Nothing changed: a stuttering step.
    Nothing,
    Phase1a,
    Phase1b,
    Phase2a,
    Phase2b,
    Forget,
}

/// The specification's constants. A quorum is any set of at least `quorum1` acceptors in phase 1, or `quorum2` in phase
/// 2.
#[derive(Debug)]
pub struct Paxos {
    pub quorum1: usize,
    pub quorum2: usize,
    /// The values that may be proposed.
    pub values: BTreeSet<Value>,
    /// Whether to add the action `Forget`, in which an acceptor loses its promise, its vote or both. The acceptor may
    /// then promise a ballot twice with different reports, of which a proposer counts only one. So `Phase2a` then uses
    /// any one promise per quorum member, whereas Lamport's uses all of them.
    pub forgets: bool,
}

impl Paxos {
    /// Returns the action of `Next`, or the stuttering step, that leads from `before` to `after`, if there is one.
    pub fn is_step(&self, before: &State, after: &State) -> Option<Step> {
        if !before.msgs.is_subset(&after.msgs) {
            return None;
        }
        let mut sent = after.msgs.difference(&before.msgs);
        let message = sent.next();
        if sent.next().is_some() {
            return None;
        }
        if let Some(message) = message {
            return self.sends(before, after, *message);
        }
        if before == after {
            return Some(Step::Nothing);
        }
        // After forgetting, an acceptor can resend a message that is already in `msgs`, so try each of those messages.
        let mut messages = before.msgs.iter();
        let again = messages.find_map(|message| self.sends(before, after, *message));
        again.or_else(|| (self.forgets && forget(before, after)).then_some(Step::Forget))
    }

    /// Returns the action that sends `message`, if that action leads from `before` to `after`.
    fn sends(&self, before: &State, after: &State, message: Message) -> Option<Step> {
        let (step, allowed) = match message {
            Message::P1a(_) => (Step::Phase1a, before.acceptors == after.acceptors),
            Message::P1b(a, bal, vote) => (Step::Phase1b, phase1b(before, after, a, bal, vote)),
            Message::P2a(bal, val) => {
                let allowed = before.acceptors == after.acceptors && self.phase2a(before, bal, val);
                (Step::Phase2a, allowed)
            }
            Message::P2b(a, bal, val) => (Step::Phase2b, phase2b(before, after, a, bal, val)),
        };
        allowed.then_some(step)
    }

    /// Returns whether `Phase2a` is enabled: the ballot has no value yet, and some quorum of promises either has its
    /// highest vote for `val`, or reports no vote and `val` may be proposed.
    fn phase2a(&self, before: &State, bal: Ballot, val: Value) -> bool {
        let mut promises: BTreeMap<ProcessId, Vec<Option<Vote>>> = BTreeMap::new();
        for message in &before.msgs {
            match *message {
                Message::P2a(ballot, _) if ballot == bal => return false,
                Message::P1b(a, ballot, vote) if ballot == bal => {
                    promises.entry(a).or_default().push(vote);
                }
                _ => {}
            }
        }
        let promises: Vec<Vec<Option<Vote>>> = promises.into_values().collect();
        quorums(&promises, self.quorum1).any(|quorum| {
            if self.forgets {
                let mut choices = one_of_each(&quorum).into_iter();
                return choices.any(|chosen| self.allows(&chosen, val));
            }
            let all: Vec<Option<Vote>> = quorum.into_iter().flatten().copied().collect();
            self.allows(&all, val)
        })
    }

    /// Returns whether `val` is the value of the highest reported vote, or may be proposed if no vote is reported.
    fn allows(&self, reported: &[Option<Vote>], val: Value) -> bool {
        let votes: Vec<Vote> = reported.iter().flatten().copied().collect();
        let highest = votes.iter().map(|vote| vote.0).max();
        match highest {
            None => self.values.contains(&val),
            Some(highest) => votes.contains(&(highest, val)),
        }
    }

    /// Returns whether a quorum has voted for this value in this ballot.
    pub fn is_chosen(&self, state: &State, (bal, val): Vote) -> bool {
        let acceptors = state.acceptors.keys();
        let voted = acceptors.filter(|&&a| state.msgs.contains(&Message::P2b(a, bal, val)));
        voted.count() >= self.quorum2
    }
}

/// Checks `Phase1b`: the acceptor answers a 1a message above its `maxBal` by raising `maxBal` and reporting its vote.
fn phase1b(before: &State, after: &State, a: ProcessId, bal: Ballot, vote: Option<Vote>) -> bool {
    let (Some(was), Some(is)) = (before.acceptors.get(&a), after.acceptors.get(&a)) else {
        return false;
    };
    before.msgs.contains(&Message::P1a(bal))
        && Some(bal) > was.max_bal
        && vote == was.vote
        && is.max_bal == Some(bal)
        && is.vote == was.vote
        && others_are_as_before(before, after, a)
}

/// Checks `Phase2b`: the acceptor answers a 2a message that is not below its `maxBal` by raising `maxBal` and voting.
fn phase2b(before: &State, after: &State, a: ProcessId, bal: Ballot, val: Value) -> bool {
    let (Some(was), Some(is)) = (before.acceptors.get(&a), after.acceptors.get(&a)) else {
        return false;
    };
    before.msgs.contains(&Message::P2a(bal, val))
        && Some(bal) >= was.max_bal
        && is.max_bal == Some(bal)
        && is.vote == Some((bal, val))
        && others_are_as_before(before, after, a)
}

/// Checks `Forget`: one acceptor has lost its vote, its promise or both. A lost promise falls back to the vote's
/// ballot.
fn forget(before: &State, after: &State) -> bool {
    before.acceptors.iter().any(|(&a, was)| {
        let fallen = |vote: Option<Vote>| vote.map(|(ballot, _)| ballot);
        // The `(maxBal, vote)` that remains after losing the vote, the promise, or both.
        let lost = [
            (was.max_bal, None),
            (fallen(was.vote), was.vote),
            (None, None),
        ];
        let is = after.acceptors.get(&a);
        is.is_some_and(|is| lost.contains(&(is.max_bal, is.vote)))
            && others_are_as_before(before, after, a)
    })
}

fn others_are_as_before(before: &State, after: &State, a: ProcessId) -> bool {
    let others = |state: &State| {
        let mut others = state.acceptors.clone();
        others.remove(&a);
        others
    };
    others(before) == others(after)
}

/// Returns all subsets with at least `least` members.
fn quorums<T>(all: &[T], least: usize) -> impl Iterator<Item = Vec<&T>> {
    let sets = (0..1_u32 << all.len()).map(move |set| {
        let members = all.iter().enumerate();
        let members = members.filter(|(index, _)| set >> index & 1 == 1);
        members.map(|(_, member)| member).collect::<Vec<&T>>()
    });
    sets.filter(move |set| set.len() >= least)
}

/// Returns the Cartesian product of the sets.
fn one_of_each<T: Copy>(sets: &[&Vec<T>]) -> Vec<Vec<T>> {
    let mut combinations = vec![Vec::new()];
    for set in sets {
        let longer = combinations.iter().flat_map(|combination: &Vec<T>| {
            set.iter().map(|&one| {
                let mut combination = combination.clone();
                combination.push(one);
                combination
            })
        });
        combinations = longer.collect();
    }
    combinations
}
