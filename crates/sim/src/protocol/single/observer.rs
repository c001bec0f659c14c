//! The global view of a single-decree run.
//!
//! The observer sees every vote as it is cast, so it knows that a value is chosen before any process does. It also
//! passes each step to the [`Monitor`], which checks the invariants.
//!
//! A *step* records what one handler did, and why.
//!
//! *Looks* count the entries that the observer examines or moves, from which the simulator estimates how long a run
//! takes to replay. `Seen::looks` has those for the vote or promise first, and then those for the acceptor's new state.

use crate::base::{Ballot, ProcessId, ProcessSet, Quorums, Round, Value, Vote};
use crate::protocol::{Choice, InvariantSet, Nodes, Seen};

use super::config::Config;
use super::{
    AcceptorStep, Learner, LearnerStep, Message, Monitor, Mutations, Node, Phase, ProposerStep,
    Step, Undecided,
};

/// All votes of one Paxos instance, and the values that they have chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::protocol) struct Choices {
    votes: Learner,
    /// The first choice whose value differs from the first chosen value, if agreement is violated.
    second: Option<Vote>,
}

impl Choices {
    /// Returns a learner that has counted every vote.
    pub(in crate::protocol) fn votes(&self) -> &Learner {
        &self.votes
    }

    /// Returns the first two different values that were chosen, if agreement is violated.
    pub(in crate::protocol) fn conflict(&self) -> Option<[Vote; 2]> {
        Some([self.votes.learned()?, self.second?])
    }

    /// Counts a vote. Returns the choice that it completes, if any, and the cost in looks: the number of tallies that
    /// were shifted in their sorted list to make room for a new one.
    pub(in crate::protocol) fn saw_vote(
        &mut self,
        voter: ProcessId,
        vote: Vote,
        quorums: &Quorums,
    ) -> (Option<Choice>, usize) {
        let first = self.votes.learned();
        let Vote { ballot, value } = vote;
        // Count without mutations, because the definition of chosen stays the same even if the run deliberately breaks
        // a rule of Paxos.
        let mutations = Mutations::NONE;
        let known = self.votes.tallies().len();
        let step = self
            .votes
            .on_accepted(voter, ballot, value, quorums, mutations);
        let moved = self.votes.moved(known, vote, mutations);
        let complete = matches!(
            step,
            LearnerStep::Learned { .. }
                | LearnerStep::Confirmed { .. }
                | LearnerStep::Contradicted { .. }
        );
        if !complete {
            return (None, moved);
        }
        // `before` is an earlier choice to report with this one. Prefer one of a different value, because the two
        // together show that agreement is violated.
        let same = first.is_some_and(|first| first.value == value);
        let before = if same { self.second.or(first) } else { first };
        if first.is_some() && !same {
            self.second = self.second.or(Some(vote));
        }
        let choice = self.votes.tally(vote).map(|tally| Choice {
            slot: None,
            vote,
            voted_by: tally.voted_by.clone(),
            before,
        });
        (choice, moved)
    }
}

/// The global view of a single-decree run, which no process has: what is chosen, and which invariants hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observer {
    choices: Choices,
    monitor: Option<Monitor>,
    /// Each proposer's latest ballot that has completed phase 1, with the acceptors whose promises it counted.
    counted: Vec<(Ballot, ProcessSet)>,
}

impl Default for Observer {
    fn default() -> Self {
        Self {
            choices: Choices::default(),
            monitor: Some(Monitor::default()),
            counted: Vec::new(),
        }
    }
}

impl Observer {
    /// Returns whether an acceptor's promise was in the quorum of a ballot, which must be its proposer's latest.
    #[doc(hidden)]
    pub fn has_counted(&self, ballot: Ballot, acceptor: ProcessId) -> bool {
        let mut all = self.counted.iter();
        all.any(|(its, quorum)| *its == ballot && quorum.contains(acceptor))
    }

    pub(super) fn votes(&self) -> &Learner {
        self.choices.votes()
    }

    pub(super) fn unwatch(&mut self) {
        self.monitor = None;
    }

    pub(super) fn remembered(&self) -> usize {
        self.monitor.as_ref().map_or(0, Monitor::remembered)
    }

    pub(super) fn saw_proposal(&mut self, value: Value) {
        if let Some(monitor) = &mut self.monitor {
            monitor.saw_proposal(value);
        }
    }

    pub(super) fn saw_step(
        &mut self,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        process: ProcessId,
        step: &Step,
    ) -> Seen {
        match step {
            Step::Proposer(step) => self.saw_proposer(config, nodes, step),
            Step::Acceptor(step) => {
                let Some(one) = nodes.get(usize::from(process.0)) else {
                    return Seen::default();
                };
                match *step {
                    AcceptorStep::Voted { vote, .. } => {
                        self.saw_vote(config, process, one.node, vote)
                    }
                    AcceptorStep::Promised { ballot, report, .. }
                    | AcceptorStep::PromisedAgain { ballot, report, .. } => {
                        self.saw_promise(config, process, one.node, ballot, report.vote)
                    }
                    // Refusals and repeated answers do not change the acceptor, so there is nothing to check.
                    _ => Seen::default(),
                }
            }
            Step::Learner(step) => match step {
                LearnerStep::Learned { vote, .. }
                | LearnerStep::Confirmed { vote }
                | LearnerStep::Contradicted { vote, .. } => self.saw_learned(vote.value),
                _ => Seen::default(),
            },
        }
    }

    fn saw_proposer(
        &mut self,
        config: &Config,
        nodes: &dyn Nodes<Node>,
        step: &ProposerStep,
    ) -> Seen {
        // A proposer with a quorum of votes has learned the value, so it is checked like a learner.
        if let ProposerStep::VoteQuorum { value, .. } = *step {
            return self.saw_learned(value);
        }
        if let ProposerStep::PromiseQuorum {
            ballot,
            promised_by,
            ..
        } = step
        {
            self.counted
                .retain(|(its, _)| its.proposer != ballot.proposer);
            self.counted.push((*ballot, promised_by.clone()));
        }
        let (Some(Message::Accept { ballot, value }), Some(monitor)) =
            (step.message(), &mut self.monitor)
        else {
            return Seen::default();
        };
        let (votes, quorums) = (self.choices.votes(), &config.quorums);
        let undecided = undecided(nodes, ballot);
        Seen {
            broken: monitor.saw_accept(ballot, value, undecided, votes, quorums),
            ..Seen::default()
        }
    }

    fn saw_vote(&mut self, config: &Config, process: ProcessId, node: &Node, vote: Vote) -> Seen {
        // Count the vote first, because the monitor reads the tallies.
        let quorums = &config.quorums;
        let (chosen, moved) = self.choices.saw_vote(process, vote, quorums);
        let mut seen = Seen {
            chosen,
            ..Seen::default()
        };
        seen.looks[0] = moved;
        let Some(monitor) = &mut self.monitor else {
            return seen;
        };
        seen.broken = monitor.saw_vote(process, vote, self.choices.votes(), quorums);
        self.saw_acceptor(config, process, node, seen)
    }

    fn saw_promise(
        &mut self,
        config: &Config,
        process: ProcessId,
        node: &Node,
        ballot: Ballot,
        reported: Option<Vote>,
    ) -> Seen {
        let mut seen = Seen::default();
        let Some(monitor) = &mut self.monitor else {
            return seen;
        };
        seen.broken = monitor.saw_promise(process, ballot, reported, self.choices.votes());
        seen.looks[0] = monitor.take_looks();
        self.saw_acceptor(config, process, node, seen)
    }

    fn saw_learned(&self, value: Value) -> Seen {
        let monitor = self.monitor.as_ref();
        let broken = monitor.map(|monitor| monitor.saw_learned(value));
        Seen {
            broken: broken.unwrap_or_default(),
            ..Seen::default()
        }
    }

    /// Checks an acceptor's new state, and adds any violations to `seen`. Then removes those of invariants that do not
    /// apply under the run's safe variants. If there is no monitor or the node is not an acceptor, clears all
    /// violations instead.
    pub(super) fn saw_acceptor(
        &mut self,
        config: &Config,
        process: ProcessId,
        node: &Node,
        mut seen: Seen,
    ) -> Seen {
        let (Some(monitor), Some(acceptor)) = (&mut self.monitor, &node.acceptor) else {
            seen.broken = InvariantSet::EMPTY;
            return seen;
        };
        let (votes, quorums) = (self.choices.votes(), &config.quorums);
        let now = monitor.saw_acceptor(process, acceptor, votes, quorums);
        seen.looks[1] = monitor.take_looks();
        let broken = seen.broken.union(now);
        seen.broken = broken.without(config.mutations.replaced());
        seen
    }
}

/// Finds the undecided ballots, in which an `Accept` may still be sent: the ballot's proposer is in phase 1 of it, or
/// has not started it yet. Returns the lowest of them, and the highest below `ballot`.
fn undecided(nodes: &dyn Nodes<Node>, ballot: Ballot) -> Undecided {
    let Undecided {
        mut below,
        mut lowest,
    } = Undecided::default();
    for (_, one) in nodes.all() {
        let Some(proposer) = &one.node.proposer else {
            continue;
        };
        let (id, last) = (proposer.id(), proposer.last_round());
        let highest = ballot.below_of(id);
        // `highest` is undecided if this proposer has not reached its round yet. A proposer that has not joined does
        // not count.
        if one.joined && highest.map(|highest| highest.round) > last {
            below = below.max(highest);
        }
        // The lowest ballot in which this proposer can still send an `Accept`: its current one if that is in phase 1,
        // or else its next.
        let next = last.map_or(Some(Round(1)), Round::next);
        let mut first = next.map(|round| Ballot {
            round,
            proposer: id,
        });
        if let Phase::Preparing {
            ballot: current, ..
        } = *proposer.phase()
        {
            first = Some(current);
            // A ballot in phase 1 has no value yet, so it is undecided. The proposer's earlier ballots are not, because
            // it sends no further `Accept` in them.
            if current < ballot {
                below = below.max(first);
            }
        }
        if let Some(first) = first {
            lowest = Some(lowest.map_or(first, |lowest| first.min(lowest)));
        }
    }
    Undecided { below, lowest }
}
