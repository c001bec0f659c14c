//! The *greedy* form of the exhaustive search. It replaces a process's move (a sequence of its steps) with a move that
//! *dominates* it, which means that it ends in the same state but has sent more messages.
//!
//! Messages may be lost, so having sent more only adds possibilities. A search over such moves therefore finds a
//! violation if there is one, and needs far fewer states, but its runs are not the shortest.
//!
//! States, messages and inputs are the ids that [`Machine`] assigns. An input below [`CRASH`] is a message.

use hashbrown::HashSet;

use super::machine::{CRASH, Halt, Machine};

/// The number of outcomes at which `Outcome::reachable` stops looking for more. A lower limit only makes moves less
/// greedy, and hides no violation.
const MAX_OUTCOMES: usize = 200;

/// A process after a sequence of deliveries.
#[derive(Clone)]
pub struct Outcome {
    pub state: u32,
    /// The id of the first value that the process has learned, or 0.
    pub learned: u32,
    /// The ids of the messages that the process has sent, sorted.
    pub sent: Vec<u32>,
    /// The messages that were delivered, in order.
    pub path: Vec<u32>,
}

impl Outcome {
    /// Returns the outcome after one more delivery, or `None` if the delivery fails, learns a new value or changes
    /// nothing.
    fn after(&self, machine: &mut Machine, input: u32) -> Result<Option<Self>, Halt> {
        let effect = match machine.step(self.state, input) {
            // Ignore the error here: the search also takes this step as an ordinary move, and handles the error then.
            Err(Halt::Rejected(_)) => return Ok(None),
            result => result?,
        };
        let is_new = |id: &&u32| self.sent.binary_search(id).is_err();
        let is_idle = effect.state == self.state && !effect.sends.iter().any(|id| is_new(&id));
        if is_idle || effect.failure.is_some() || effect.learns.iter().any(|it| *it != self.learned)
        {
            return Ok(None);
        }
        let mut next = self.clone();
        next.state = effect.state;
        next.path.push(input);
        next.sent.extend(effect.sends.iter().filter(is_new));
        next.sent.sort_unstable();
        next.sent.dedup();
        Ok(Some(next))
    }

    /// Adds every delivery that sends without changing the state, such as one that is answered with a rejection.
    pub fn saturated(mut self, machine: &mut Machine, inputs: &[u32]) -> Result<Self, Halt> {
        for &input in inputs.iter().filter(|input| **input < CRASH) {
            if let Some(next) = self
                .after(machine, input)?
                .filter(|next| next.state == self.state)
            {
                self = next;
            }
        }
        Ok(self)
    }

    /// Returns this outcome and the outcomes that further deliveries reach, breadth-first, up to about `MAX_OUTCOMES`.
    pub fn reachable(self, machine: &mut Machine, inputs: &[u32]) -> Result<Vec<Self>, Halt> {
        let (mut all, mut seen, mut index) = (vec![self], HashSet::new(), 0);
        while index < all.len() && all.len() < MAX_OUTCOMES {
            for &input in inputs.iter().filter(|input| **input < CRASH) {
                let Some(next) = all[index].after(machine, input)? else {
                    continue;
                };
                let next = next.saturated(machine, inputs)?;
                if seen.insert((next.state, next.sent.clone())) {
                    all.push(next);
                }
            }
            index += 1;
        }
        Ok(all)
    }

    /// Returns whether this outcome has the state and learned value of `row`, and has sent at least its messages. The
    /// row, from `Space::nodes`, lists a state, a learned value and then the sent messages.
    pub fn dominates(&self, row: &[u32]) -> bool {
        [self.state, self.learned] == row[..2]
            && row[2..]
                .iter()
                .all(|id| self.sent.binary_search(id).is_ok())
    }
}
