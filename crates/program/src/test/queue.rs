//! The messages in flight during a calm.
//!
//! A calm delivers messages without delay, so an endless *chain*, in which each message's handler sends the next one,
//! would stop its clock. The queue can therefore delay a message that is far down a chain.

use super::random::Random;

/// A chain is delayed after this many messages, plus [`HOPS_PER_PROCESS`] for each process.
const MAX_HOPS: usize = 60;
const HOPS_PER_PROCESS: usize = 8;
/// Once one chain has been delayed, the others are delayed after this many, because each timer may start another.
const MAX_LATER_HOPS: usize = 8;
/// That limit also applies once this many messages are in flight, because chains that branch multiply.
const STORM: usize = 500;

/// By default, the queue delays no message.
#[derive(Default)]
pub struct Queue {
    /// The messages that can arrive, each as an index into the world's messages and its position in its chain.
    ready: Vec<(usize, usize)>,
    delayed: Vec<(usize, usize)>,
    /// The position of the message that has just been taken, or 0 once its handler's messages have been added.
    hops: usize,
    /// The position beyond which messages are delayed, if any are.
    max_hops: Option<usize>,
}

impl Queue {
    /// Creates a queue that delays long chains among this many processes.
    pub fn delaying_chains(processes: usize) -> Self {
        Self {
            max_hops: Some(MAX_HOPS + HOPS_PER_PROCESS * processes),
            ..Self::default()
        }
    }

    /// Adds the messages of one step.
    pub fn add(&mut self, messages: impl Iterator<Item = usize>) {
        let hops = std::mem::take(&mut self.hops) + 1;
        for message in messages {
            let is_storm = self.ready.len() > STORM && hops > MAX_LATER_HOPS;
            if self.max_hops.is_some_and(|limit| hops > limit || is_storm) {
                self.max_hops = Some(MAX_LATER_HOPS);
                self.delayed.push((message, hops));
            } else {
                self.ready.push((message, hops));
            }
        }
    }

    /// Removes a random message. The queue must not be empty.
    pub fn take(&mut self, random: &mut Random) -> usize {
        let message;
        (message, self.hops) = self.ready.swap_remove(random.below(self.ready.len()));
        message
    }

    /// Lets the delayed messages arrive, and delays no more. Returns whether there were any.
    pub fn release(&mut self) -> bool {
        let has_delayed = !self.delayed.is_empty();
        self.ready.append(&mut self.delayed);
        self.max_hops = None;
        has_delayed
    }

    /// Returns the number of messages that can arrive.
    pub fn len(&self) -> usize {
        self.ready.len()
    }

    pub fn is_empty(&self) -> bool {
        self.ready.is_empty()
    }
}
