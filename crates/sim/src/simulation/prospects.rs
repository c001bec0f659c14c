//! Decides whether a ballot can still get a quorum.
//!
//! An acceptor can still be counted if its reply is in flight, or if it can get the request and would grant it. A
//! crashed acceptor can restart and a partition can heal, so neither is final.

use crate::base::{ProcessId, ProcessSet, Vote};
use crate::protocol::Mutation;
use crate::protocol::prospects::Awaited;

use super::Cluster;

/// A count of replies toward a quorum.
struct Count<'a> {
    reply: Awaited,
    counted: &'a ProcessSet,
    /// The process that counts, or `None` if a vote counts as soon as it is cast.
    counter: Option<ProcessId>,
    /// Whether a lost message can be sent again.
    may_resend: bool,
}

impl Cluster {
    /// Returns whether a proposer waits for a quorum that it can no longer get. A leader waits in each `slot`.
    #[doc(hidden)]
    pub fn is_proposer_stuck(&self, proposer: ProcessId, slot: Option<u32>) -> bool {
        self.proposer_count(proposer, slot)
            .is_some_and(|count| self.is_out_of_reach(&count))
    }

    /// Like [`Cluster::is_proposer_stuck`], but assumes that any lost message can be sent again.
    #[doc(hidden)]
    pub fn is_rejected_for_good(&self, proposer: ProcessId, slot: Option<u32>) -> bool {
        self.proposer_count(proposer, slot).is_some_and(|count| {
            self.is_out_of_reach(&Count {
                may_resend: true,
                ..count
            })
        })
    }

    /// Returns whether a single-decree vote can no longer get a quorum: at a `learner`, or else among the acceptors.
    #[doc(hidden)]
    pub fn is_tally_stuck(
        &self,
        learner: Option<ProcessId>,
        vote: Vote,
        voters: &ProcessSet,
    ) -> bool {
        // Under these rules, a learner does not need a quorum in one ballot.
        let rules = [Mutation::LearnerAddsBallots, Mutation::OneVoteLearns];
        if learner.is_some() && rules.iter().any(|&rule| self.mutations().has(rule)) {
            return false;
        }
        self.is_out_of_reach(&Count {
            reply: Awaited::Vote(None, vote),
            counted: voters,
            counter: learner,
            // Without ballots, or if they can be used twice, a new proposal repeats the request.
            may_resend: vote.ballot.is_none() || self.mutations().reuses_ballots(),
        })
    }

    fn proposer_count(&self, proposer: ProcessId, slot: Option<u32>) -> Option<Count<'_>> {
        let (reply, counted) = self.process(proposer)?.node.awaited(slot)?;
        // A leader repeats its Accept for a retried command.
        let is_leader = matches!(reply, Awaited::Vote(Some(_), _));
        Some(Count {
            reply,
            counted,
            counter: Some(proposer),
            may_resend: is_leader || self.mutations().reuses_ballots(),
        })
    }

    fn is_out_of_reach(&self, count: &Count) -> bool {
        let rules = self.config().acceptor_rules();
        let is_promise = matches!(count.reply, Awaited::Promise(_));
        let (quorums, quorum) = match count.reply {
            Awaited::Promise(_) => {
                let node = count.counter.and_then(|id| self.process(id)?.node.multi());
                let first = node.and_then(|node| node.leader.as_ref()?.first_slot());
                let quorums = self.quorums_in(first.unwrap_or(1));
                (quorums, quorums.promises())
            }
            Awaited::Vote(slot, vote) => {
                let quorums = self.voters_in(slot.unwrap_or(1), vote.ballot);
                (quorums, quorums.votes())
            }
        };
        let would_reply = |&id: &ProcessId| {
            self.process(id).is_some_and(|process| {
                process
                    .node
                    .could_give(self.config(), count.reply, count.may_resend)
            })
        };
        let in_flight = self.under_way().filter_map(|envelope| {
            if !count.reply.matches(&envelope.message, rules) {
                return None;
            }
            if envelope.message.kind().is_answer() {
                return (Some(envelope.to) == count.counter).then_some(envelope.from);
            }
            Some(envelope.to).filter(would_reply)
        });
        let asked_again = count.may_resend.then(|| quorums.acceptors().iter());
        let asked_again = asked_again.into_iter().flatten().filter(would_reply);
        let mut reachable = count.counted.clone();
        for acceptor in asked_again.chain(in_flight) {
            reachable.insert(acceptor);
            // Under this rule, duplicates of one promise make a quorum.
            if quorum.is_filled_by(&reachable) || is_promise && rules.has(Mutation::CountsMessages)
            {
                return false;
            }
        }
        !quorum.is_filled_by(&reachable)
    }
}
