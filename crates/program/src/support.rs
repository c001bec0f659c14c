//! Infers the quorum behind a learned value, for drawing: the processes whose matching messages the learner has
//! received.

use std::collections::VecDeque;

use paxos_sim::base::ProcessId;

use crate::reply::Learned;

/// How many of the latest deliveries are remembered.
const MAX_RECENT: usize = 256;

/// The key by which messages match: their handler, the hue (color index) of their value, and their first argument if it
/// is a number, such as a ballot.
pub type Topic = (usize, Option<usize>, Option<i64>);

/// A learned value, and the processes whose messages led to it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    pub value: Learned,
    pub supporters: Vec<ProcessId>,
}

/// The recent deliveries of a run, and the quorums inferred from them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Support {
    /// The receiver, the sender and the topic of each delivery.
    received: VecDeque<(ProcessId, ProcessId, Topic)>,
    /// The sender and topic of each message that was sent after several matching messages arrived, with the senders of
    /// the matching messages.
    relayed: VecDeque<((ProcessId, Topic), Vec<ProcessId>)>,
    /// The first two different values that a message has made a process learn.
    pub decisions: Vec<Decision>,
}

/// Appends an item, and drops the oldest if the list is full.
fn remember<T>(list: &mut VecDeque<T>, item: T) {
    if list.len() == MAX_RECENT {
        list.pop_front();
    }
    list.push_back(item);
}

impl Support {
    /// Returns the processes from which `process` has received a message with a matching topic.
    fn senders(&self, process: ProcessId, matches: impl Fn(Topic) -> bool) -> Vec<ProcessId> {
        let matching = self
            .received
            .iter()
            .filter(|it| it.0 == process && matches(it.2));
        let mut senders = Vec::from_iter(matching.map(|it| it.1));
        senders.sort_unstable();
        senders.dedup();
        senders
    }

    /// Records that a process has handled a message, and what it has sent and learned as a result.
    pub fn see(
        &mut self,
        process: ProcessId,
        message: (ProcessId, Topic),
        mut sent: impl Iterator<Item = Topic>,
        learned: Option<&Learned>,
    ) {
        remember(&mut self.received, (process, message.0, message.1));
        let senders = self.senders(process, |it| it == message.1);
        let is_new = |it: &&Learned| {
            self.decisions
                .iter()
                .all(|known| known.value.json != it.json)
        };
        if let Some(value) = learned.filter(is_new).filter(|_| self.decisions.len() < 2) {
            // If the learner has heard from only one process, that may be a proposer which has counted the votes
            // itself. The quorum is then the senders of those votes.
            let relayed = self
                .relayed
                .iter()
                .rfind(|it| it.0 == message && senders.len() == 1);
            let supporters = match (relayed, message.1) {
                (Some((_, voters)), _) => voters.clone(),
                // Otherwise, learning after only one matching message suggests a learner that counts votes by ballot
                // and ignores their values, so include the votes for other values.
                (None, (handler, _, number @ Some(_))) if senders.len() == 1 => {
                    self.senders(process, |it| (it.0, it.2) == (handler, number))
                }
                _ => senders.clone(),
            };
            self.decisions.push(Decision {
                value: value.clone(),
                supporters,
            });
        }
        if let Some(topic) = sent.next().filter(|_| senders.len() > 1) {
            remember(&mut self.relayed, ((process, topic), senders));
        }
    }
}
