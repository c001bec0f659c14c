//! Reconstructs a process's state from the messages that it has sent, which is all that another process can know about
//! it.

use super::{Acceptor, AcceptorStep, Message, Node, Phase, Step};
use crate::base::{Ballot, ProcessSet, Value, Vote};

impl Node {
    /// Updates this node with what one of its own messages reveals. If the message reports a vote, returns the step
    /// that cast it.
    pub(super) fn hear(&mut self, message: &Message) -> Option<Step> {
        match *message {
            Message::Prepare { ballot } => self.hear_request(ballot, None),
            Message::Accept { ballot, value } => self.hear_request(ballot, Some(value)),
            Message::Promise { ballot, vote } => self.hear_answer(ballot, vote),
            Message::Nack { promised, .. } => self.hear_answer(promised, None),
            Message::Accepted { ballot, value } => {
                self.hear_answer(ballot, Some(Vote { ballot, value }))
            }
        }
    }

    /// Records that this node's proposer sent a `Prepare`, or an `Accept` if there is a value.
    fn hear_request(&mut self, ballot: Ballot, value: Option<Value>) -> Option<Step> {
        let proposer = self.proposer.as_mut()?;
        // Messages can be reordered, but a proposer never returns to an earlier ballot or phase.
        let is_old = match (proposer.ballot(), value) {
            (Some(known), None) => known >= ballot,
            (Some(known), Some(_)) => known > ballot,
            (None, _) => false,
        };
        if is_old {
            return None;
        }
        // The messages do not reveal which acceptors have answered.
        let empty = ProcessSet::new();
        *proposer = proposer.in_phase(match value {
            None => Phase::Preparing {
                ballot,
                promised_by: empty,
                promises: Vec::new(),
            },
            Some(value) => Phase::Accepting {
                ballot,
                value,
                voted_by: empty,
            },
        });
        None
    }

    /// Records that this node's acceptor has promised a ballot, and has cast `vote` if there is one.
    fn hear_answer(&mut self, promised: Ballot, vote: Option<Vote>) -> Option<Step> {
        let acceptor = self.acceptor.as_mut()?;
        let before = acceptor.promised();
        // The highest promise and the highest vote are the latest, in whatever order the messages arrive.
        let latest = [acceptor.vote(), vote].into_iter().flatten();
        let latest = latest.max_by_key(|vote| vote.ballot);
        *acceptor = Acceptor::stored(before.max(Some(promised)), latest);
        vote.map(|vote| {
            Step::Acceptor(AcceptorStep::Voted {
                vote,
                before,
                promised: acceptor.promised(),
                kept: None,
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{ProcessId, Round};
    use crate::protocol::single::Proposer;

    fn ballot(round: u32) -> Ballot {
        Ballot {
            round: Round(round),
            proposer: ProcessId(0),
        }
    }

    fn fresh_node() -> Node {
        Node {
            proposer: Some(Proposer::new(ProcessId(0))),
            acceptor: Some(Acceptor::default()),
            learner: None,
        }
    }

    #[test]
    fn late_message_does_not_roll_back_the_reconstructed_state() {
        let mut node = fresh_node();
        let value = Value(0);
        let (low, high) = (ballot(1), ballot(2));
        let vote = Vote { ballot: low, value };
        assert_eq!(node.hear(&Message::Prepare { ballot: high }), None);
        node.hear(&Message::Accept { ballot: low, value });
        assert_eq!(node.proposer.as_ref().unwrap().ballot(), Some(high));
        node.hear(&Message::Accept {
            ballot: high,
            value,
        });
        node.hear(&Message::Prepare { ballot: high });
        let phase = node.proposer.as_ref().unwrap().phase().clone();
        assert!(matches!(phase, Phase::Accepting { .. }), "{phase:?}");

        let promise = Message::Promise {
            ballot: high,
            vote: Some(vote),
        };
        let step = node.hear(&promise);
        assert!(
            matches!(step, Some(Step::Acceptor(AcceptorStep::Voted { vote: of, .. })) if of == vote)
        );
        // A late `Accepted` for the same vote must not lower the known promise.
        node.hear(&Message::Accepted { ballot: low, value });
        let acceptor = node.acceptor.unwrap();
        assert_eq!(
            (acceptor.promised(), acceptor.vote()),
            (Some(high), Some(vote))
        );
    }
}
