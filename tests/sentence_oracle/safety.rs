//! Evaluates invariants independently of the simulator, as part of the oracle in `record.rs`, and compares the results
//! with the violations that the simulator reports.

use paxos_playground::base::{Ballot, ProcessId, Round, Value, Vote};
use paxos_playground::protocol::single::Invariant;
use paxos_playground::simulation::Fact;

use super::record::Record;

impl Record {
    /// Asserts that the `next` event reports a violation of `invariant` exactly if the invariant has just failed for
    /// the first time.
    pub fn expect(&mut self, invariant: Invariant, holds: bool, next: Option<&Fact>) {
        let new = !holds && self.failed.insert(invariant.name());
        let mut reported =
            matches!(next, Some(Fact::Violated { invariant: reported }) if *reported == invariant);
        // If two invariants fail in one step, the other invariant may be reported first, so accept any violation.
        reported |= new && matches!(next, Some(Fact::Violated { .. }));
        assert_eq!(new, reported, "{invariant:?}, and then {next:?}");
    }

    /// Evaluates `AcceptIsSafe` literally, by enumerating every possible lower ballot. An `Accept` is safe if no lower
    /// ballot can still choose another value, and if its own ballot cannot choose a value that a higher `Accept`
    /// contradicts.
    pub fn is_safe(&self, accept: Vote) -> bool {
        let Vote { ballot, value } = accept;
        let other = |other: &Value| *other != value;
        let lower = self.lower_ballots(ballot);
        let lower_can = lower.into_iter().any(|lower| {
            let sent = self.sent.iter().filter(|sent| sent.ballot == lower);
            let mut sent = sent.map(|sent| sent.value).filter(other);
            let may_send = self.is_undecided(lower);
            let mut may_send = self.proposed_values.iter().filter(|v| may_send && other(v));
            sent.any(|value| self.could_be_chosen(lower, value))
                || may_send.any(|&value| self.could_be_chosen(lower, value))
        });
        let higher = |sent: &Vote| sent.ballot > ballot && sent.value != value;
        let contradicts = self.sent.iter().any(higher) && self.could_be_chosen(ballot, value);
        !lower_can && !contradicts
    }

    fn lower_ballots(&self, ballot: Ballot) -> Vec<Ballot> {
        let ids: Vec<ProcessId> = self.attempts.values().map(|its| its.ballot_owner).collect();
        let rounds = 1..=ballot.round.0;
        let all = rounds.flat_map(|round| {
            ids.iter().map(move |&proposer| Ballot {
                round: Round(round),
                proposer,
            })
        });
        all.filter(|lower| *lower < ballot).collect()
    }

    /// Returns whether an `Accept` may still be sent in `ballot`: the proposer is in phase 1 of that ballot, or has not
    /// reached its round yet.
    fn is_undecided(&self, ballot: Ballot) -> bool {
        self.attempts.values().any(|its| {
            let preparing = its.ballot == Some(ballot) && its.value.is_none();
            its.ballot_owner == ballot.proposer && (preparing || its.last_round < ballot.round.0)
        })
    }

    /// Returns whether `value` could still be chosen in `ballot`: a quorum of acceptors have each voted for it or
    /// promised nothing higher.
    fn could_be_chosen(&self, ballot: Ballot, value: Value) -> bool {
        let could_be_chosen = self.acceptors.iter().filter(|&&who| {
            self.cast.contains(&(ballot, value, who))
                || self.stored[&who]
                    .promised
                    .is_none_or(|promised| promised <= ballot)
        });
        could_be_chosen.count() >= self.phase2
    }
}
