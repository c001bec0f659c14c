//! Finds a causal order of a trace's steps: one in which every step follows the steps that justify it.
//!
//! A proposal or vote needs a quorum of promises that allows its value, and a `learn` step needs a quorum of votes.
//! Each *participant* (one process in one independent run of the protocol) takes its own steps in their logged order.
//!
//! A message stays sent, so a justified step stays justified. No search is needed: each participant takes its next step
//! as soon as it can, and otherwise waits until another promise is given or a value is chosen. If all participants are
//! stuck, no other order would have helped.
//!
//! An *entry* is one step, passed by its index `at`. A *decision* is one slot of one run of the protocol.

use std::collections::HashMap;

use crate::base::{ProcessId, ProcessSet, Vote};

use super::finding::Findings;
use super::index::{Index, Proposal};
use super::promises::allows;
use super::proposers::{Proposers, Status};
use crate::conform::reading::tables::NONE;
use crate::conform::reading::trace::{Entry, Step, rank};

/// The steps that could be put in causal order.
#[derive(Debug)]
pub struct Order {
    /// The indices of the ordered entries, in causal order.
    pub done: Vec<u32>,
    /// For each entry, whether it is in `done`.
    pub is_done: Vec<bool>,
    /// For each participant, how many of its entries are in `done`.
    taken: Vec<u32>,
    /// For each decision, the first proposal that the ordered steps choose, or [`NONE`].
    pub chosen: Vec<Proposal>,
}

impl Order {
    /// Orders as many steps as possible. A participant stops at a step that is certainly a violation.
    pub fn of(index: &Index, proposers: &mut Proposers, findings: &mut Findings) -> Self {
        let trace = index.trace;
        let mut is_wrong = vec![false; trace.entries.len()];
        for finding in findings
            .all
            .iter()
            .filter(|finding| finding.is_certain && finding.why.is_local())
        {
            is_wrong[finding.entry as usize] = true;
        }
        let order = Self {
            done: Vec::new(),
            is_done: vec![false; trace.entries.len()],
            taken: vec![0; trace.participants.len()],
            chosen: vec![NONE; trace.decisions()],
        };
        let mut walk = Walk {
            index,
            proposers,
            findings,
            order,
            is_wrong,
            waiting: vec![NONE; index.promises.len() + trace.decisions()],
            next_waiting: vec![NONE; trace.participants.len()],
            covered: vec![NONE; index.promises.len()],
            voters: HashMap::new(),
            awaits_votes: vec![false; index.proposals() as usize],
            woken: Vec::new(),
        };
        for [.., proposal] in index.choices.iter(0..index.choices.len()) {
            walk.awaits_votes[proposal as usize] = true;
        }
        // Go through the entries in file order. Skip a participant that is stuck at an earlier entry: it continues only
        // when another participant's step wakes it.
        for (at, entry) in (0..).zip(&trace.entries) {
            if walk.order.head(index, entry.participant) == Some(at) {
                walk.advance(entry.participant, at);
            }
        }
        walk.order
    }

    /// Returns a participant's first entry that is not ordered.
    pub fn head(&self, index: &Index, participant: u32) -> Option<u32> {
        index
            .entries_of(participant)
            .get(self.taken[participant as usize] as usize)
            .copied()
    }
}

/// The state of building an [`Order`].
struct Walk<'a, 'b> {
    index: &'a Index<'a>,
    proposers: &'b mut Proposers,
    findings: &'b mut Findings,
    order: Order,
    /// For each entry, whether it is a violation whatever the quorums are and whichever lines are missing.
    is_wrong: Vec<bool>,
    /// The heads of the linked lists of waiting participants. Each ballot has a list of those that wait for its
    /// promises, whose index is the ballot's first row in [`Index::promises`]. After those lists comes one for each
    /// decision, with the learners that wait for a value to be chosen.
    waiting: Vec<u32>,
    /// For each waiting participant, the next one in its list.
    next_waiting: Vec<u32>,
    /// For each ballot, indexed as in `waiting`, the lowest slot that a quorum of its promises is known to cover.
    covered: Vec<u32>,
    /// For each proposal, whether it will be chosen but is not yet.
    awaits_votes: Vec<bool>,
    /// The votes so far for the proposals that await votes.
    voters: HashMap<Proposal, ProcessSet>,
    /// The participants that were woken and can try their next step again.
    woken: Vec<u32>,
}

/// The index of the waiting list for a step that is not yet justified, or `None` if no other step can justify it.
type Stuck = Option<usize>;

impl Walk<'_, '_> {
    /// Advances a participant, and any that it wakes, up to entry `last`. That limit keeps the causal order close to
    /// the order of the file.
    fn advance(&mut self, participant: u32, last: u32) {
        self.woken.push(participant);
        while let Some(participant) = self.woken.pop() {
            while let Some(at) = self
                .order
                .head(self.index, participant)
                .filter(|&at| at <= last)
            {
                if let Err(stuck) = self.step(at, self.index.trace.entry(at)) {
                    if let Some(list) = stuck {
                        self.next_waiting[participant as usize] =
                            std::mem::replace(&mut self.waiting[list], participant);
                    }
                    break;
                }
                self.order.taken[participant as usize] += 1;
                self.order.is_done[at as usize] = true;
                self.order.done.push(at);
            }
        }
    }

    /// Empties a waiting list, so that its participants try again.
    fn wake(&mut self, list: usize) {
        let mut participant = std::mem::replace(&mut self.waiting[list], NONE);
        while participant != NONE {
            self.woken.push(participant);
            participant = self.next_waiting[participant as usize];
        }
    }

    /// Takes an entry's step, if the steps that are ordered so far justify it.
    fn step(&mut self, at: u32, entry: &Entry) -> Result<(), Stuck> {
        // For a promise, `group` is the index of its ballot's waiting list. For a `propose` or `accept` step, it is the
        // proposal.
        let (index, group) = (self.index, self.index.group[at as usize]);
        let decision = index.trace.decision_of(entry);
        let decision_list = index.promises.len() + decision as usize;
        match entry.step {
            _ if self.is_wrong[at as usize] => return Err(None),
            Step::Promise { .. } if group != NONE => self.wake(group as usize),
            Step::Propose { vote } => self.send(group, entry, vote)?,
            Step::Accept { vote } => {
                self.send(group, entry, vote)?;
                if index
                    .trace
                    .acceptor(entry.participant)
                    .is_some_and(|by| self.completes_quorum(group, by))
                {
                    let first = &mut self.order.chosen[decision as usize];
                    *first = if *first == NONE { group } else { *first };
                    self.wake(decision_list);
                }
            }
            Step::Learn { value } => {
                let first = self.order.chosen[decision as usize];
                // In a faulty run, a later proposal may have chosen a different value from the first, so check the
                // other choices too.
                let is_chosen = first != NONE
                    && (index.proposal(first).1.value == value
                        || index
                            .choices
                            .with(&[decision, value.0])
                            .any(|row| !self.awaits_votes[row[3] as usize]));
                if !is_chosen {
                    return Err(Some(decision_list));
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Counts a vote, and returns whether it is the one that gets the proposal chosen.
    fn completes_quorum(&mut self, proposal: Proposal, by: ProcessId) -> bool {
        let quorums = self.index.trace.quorums(self.index.proposal(proposal).0);
        if !self.awaits_votes[proposal as usize] || !quorums.is_acceptor(by) {
            return false;
        }
        let voters = self.voters.entry(proposal).or_default();
        let is_chosen = voters.insert(by) && quorums.votes().is_filled_by(voters);
        if is_chosen {
            self.voters.remove(&proposal);
            self.awaits_votes[proposal as usize] = false;
        }
        is_chosen
    }

    /// Marks a proposal as sent, if the promises given so far allow it, and otherwise returns what it waits for. A vote
    /// calls this too, because proposers need not log their proposals.
    fn send(&mut self, proposal: Proposal, entry: &Entry, vote: Vote) -> Result<(), Stuck> {
        let (index, at) = (self.index, proposal as usize);
        if matches!(
            self.proposers.status[at],
            Status::Unexamined | Status::Allowed
        ) {
            let instance = index.trace.participant(entry).instance;
            let list = index.promises.range(&[instance, rank(vote.ballot)]).next();
            // A shortcut that skips `allows`: if only one value appears in the slot, any quorum of promises will do,
            // and an earlier slot has shown that the ballot has a quorum.
            let is_covered = list.is_some_and(|list| self.covered[list] <= entry.slot)
                && self.proposers.is_unopposed[at]
                && index.trace.header.changes.is_empty();
            let given = || {
                index.promises(instance, vote.ballot, entry.slot, |promise| {
                    self.order.is_done[promise as usize]
                })
            };
            if let Some(list) = list.filter(|_| {
                is_covered
                    || allows(
                        &given(),
                        vote.value,
                        index
                            .trace
                            .quorums(index.trace.decision_of(entry))
                            .promises(),
                    )
                    .is_ok()
            }) {
                self.covered[list] = self.covered[list].min(entry.slot);
                self.proposers.status[at] = Status::Sent;
            }
            self.proposers.examine(index, self.findings, proposal);
            if self.proposers.status[at] == Status::Allowed {
                return Err(list);
            }
        }
        if self.proposers.status[at] == Status::Sent {
            Ok(())
        } else {
            Err(None)
        }
    }
}
