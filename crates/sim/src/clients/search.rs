//! Searches for an order of the clients' commands that explains all their replies.
//!
//! This is the linearizability search of Wing and Gong (1993), with the cache of visited states from Lowe, *Testing for
//! linearizability* (2017). The parent module defines linearizability and outlines the steps.
//!
//! A *session* is a sequence of commands that never overlap, such as those of one client. Any valid order keeps each
//! session's commands in sequence. A search state is therefore small: the number of commands taken from each session,
//! and the key's value after them.
//!
//! In the worst case, the search is exponential in the number of concurrent commands. A correct run never needs it,
//! because the order of the replicated log explains all replies, which one pass verifies. Other runs are searched key
//! by key, within a budget.

use std::collections::HashSet;

use litemap::LiteMap;

use crate::protocol::multi::Request;

use super::answer::Answer;
use super::verdict::Linearizability::{self, Holds, Unchecked, Unknown, Violated};

/// The search budget that all keys share, in units of about one word of state that is read or stored. It bounds both
/// time and memory.
const BUDGET: usize = 2_000_000;
/// The extra budget per operation, so that long histories with little concurrency are decided too.
const BUDGET_PER_OPERATION: usize = 1_000;
/// The budget that one search state costs, on top of one word per session.
const STATE_COST: usize = 16;

/// A command as its client saw it.
#[derive(Clone, Debug)]
pub struct Operation {
    /// The session that the command belongs to. Operations of one session never overlap.
    pub session: usize,
    /// The parsed command.
    pub request: Request,
    /// The logical time of the request. Logical times only order the requests and replies.
    pub asked: u32,
    /// The logical time and content of the reply, if there was one.
    pub answered: Option<(u32, Answer)>,
    /// The command's index in the history.
    pub place: usize,
    /// The command's position in the replicated log, if a replica has executed it.
    pub rank: Option<u32>,
}

impl Operation {
    /// Returns the time of the reply, or `u32::MAX` if there was none.
    fn end(&self) -> u32 {
        self.answered.map_or(u32::MAX, |(at, _)| at)
    }

    /// Returns whether `result` is consistent with the reply. A reply after the time `until` is ignored.
    fn allows(&self, result: Option<i64>, until: u32) -> bool {
        !matches!(self.answered, Some((at, Answer::Number(replied))) if at <= until && replied != result)
    }
}

/// Returns the verdict and, for a violation, the history index of the earliest reply that is known to have no
/// explanation.
pub fn check(operations: &[Operation]) -> (Linearizability, Option<usize>) {
    let has_result = |op: &Operation| matches!(op.answered, Some((_, Answer::Number(_))));
    if !operations.iter().any(has_result) {
        return (Unchecked, None);
    }
    // Commands on different keys are independent, so each key is checked separately.
    let mut by_key: LiteMap<&str, Vec<&Operation>> = LiteMap::new();
    for operation in operations {
        let group = by_key.entry(operation.request.key()).or_default();
        group.push(operation);
    }
    let suspects: Vec<_> = by_key
        .values()
        .filter(|key_operations| !log_explains(key_operations, u32::MAX))
        .collect();
    let (mut verdict, mut wrong) = (Holds, None::<&Operation>);
    for key_operations in &suspects {
        let mut budget = BUDGET / suspects.len() + BUDGET_PER_OPERATION * key_operations.len();
        match search(key_operations, u32::MAX, &mut budget) {
            Some(true) => {}
            Some(false) => {
                let found = first_wrong(key_operations, &mut budget);
                // Of the violations on different keys, keep the one with the earliest reply.
                wrong = wrong
                    .filter(|known| known.end() < found.end())
                    .or(Some(found));
            }
            None => verdict = Unknown,
        }
    }
    wrong.map_or((verdict, None), |wrong| (Violated, Some(wrong.place)))
}

fn sorted<'a>(
    operations: &[&'a Operation],
    key: fn(&Operation) -> (u32, u32),
) -> Vec<&'a Operation> {
    let mut sorted = operations.to_vec();
    sorted.sort_by_cached_key(|operation| {
        let (first, second) = key(operation);
        (u64::from(first), u64::from(second))
    });
    sorted
}

/// Bisects for the shortest prefix of the history that is not linearizable, and returns the operation whose reply ends
/// that prefix. The whole history must not be linearizable, which implies that it has a reply.
fn first_wrong<'a>(operations: &[&'a Operation], budget: &mut usize) -> &'a Operation {
    let mut answered = sorted(operations, |op| (op.end(), op.asked));
    answered.retain(|operation| operation.answered.is_some());
    // The prefix that ends at `high` is always a proven violation.
    let (mut low, mut high) = (0, answered.len() - 1);
    while low < high {
        let middle = (low + high) / 2;
        let until = answered[middle].end();
        if !log_explains(operations, until) && search(operations, until, budget) == Some(false) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    answered[high]
}

/// Returns whether the order of the replicated log respects real time and explains all replies up to the time `until`.
/// Real time is respected if no command gets its reply before an earlier command in that order was requested.
fn log_explains(operations: &[&Operation], until: u32) -> bool {
    let (mut number, mut latest_start) = (None, 0);
    let order = sorted(operations, |op| (op.rank.unwrap_or(u32::MAX), op.asked));
    order
        .iter()
        .filter(|op| op.asked <= until)
        .all(|operation| {
            number = operation.request.after(number);
            latest_start = latest_start.max(operation.asked);
            latest_start < operation.end() && operation.allows(number, until)
        })
}

/// Returns whether some order explains all replies up to the time `until`, or `None` if the budget runs out first.
fn search(operations: &[&Operation], until: u32, budget: &mut usize) -> Option<bool> {
    let mut begun = sorted(operations, |op| (op.session as u32, 0));
    begun.retain(|op| op.asked <= until);
    let sessions: Vec<&[&Operation]> = begun.chunk_by(|a, b| a.session == b.session).collect();
    let answer = |operation: &Operation| operation.answered.filter(|(at, _)| *at <= until);
    // The stack of states: the number of commands taken from each session, and the key's value after them.
    let mut reached = vec![(vec![0_u32; sessions.len()], None)];
    let mut seen = HashSet::new();
    let cost = STATE_COST + sessions.len();
    while let Some((done, number)) = reached.pop() {
        *budget = budget.checked_sub(cost)?;
        let next = || {
            let next = sessions.iter().zip(&done).enumerate();
            next.filter_map(|(place, (session, done))| Some((place, *session.get(*done as usize)?)))
        };
        // A command can come next only if it was requested before the earliest remaining reply.
        let first_answer = next()
            .filter_map(|(_, operation)| Some(answer(operation)?.0))
            .min();
        let Some(first_answer) = first_answer else {
            // The remaining commands have no reply, so they need not take effect at all.
            return Some(true);
        };
        let ready = || next().filter(|(_, op)| op.asked < first_answer);
        // If a read can come next and returns the current value, take only that read. It changes nothing, so trying it
        // later could not help.
        let read = ready()
            .find(|(_, op)| matches!(op.request, Request::Get(_)) && op.allows(number, until));
        for (place, operation) in ready() {
            let after = operation.request.after(number);
            if !operation.allows(after, until) || read.is_some_and(|(first, _)| first != place) {
                continue;
            }
            *budget = budget.checked_sub(cost)?;
            let mut further = done.clone();
            further[place] += 1;
            if seen.insert((further.clone(), after)) {
                reached.push((further, after));
            }
        }
    }
    Some(false)
}

#[cfg(test)]
mod oracle;

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the index of the first unexplained reply. Each command is `(client, text, request time, reply time,
    /// result)`. A result of -1 means an unset key, and a reply time of 0 means no reply.
    fn wrong(history: &[(usize, &str, u32, u32, i64)]) -> Option<usize> {
        let operations = history.iter().enumerate();
        let operations = operations.map(|(place, &(session, text, asked, at, number))| Operation {
            session,
            request: Request::parse(text).unwrap(),
            asked,
            answered: (at > 0).then_some((at, Answer::Number((number >= 0).then_some(number)))),
            place,
            rank: None,
        });
        let (verdict, wrong) = check(&operations.collect::<Vec<_>>());
        assert_ne!(verdict, Unknown);
        wrong
    }

    #[test]
    fn overlapping_commands_may_take_effect_in_any_order() {
        let late = [(0, "set x 1", 1, 4, 1), (1, "get x", 2, 3, -1)];
        assert_eq!(wrong(&late), None);
        let early = [(0, "set x 1", 1, 4, 1), (1, "get x", 2, 3, 1)];
        assert_eq!(wrong(&early), None);
    }

    #[test]
    fn read_must_see_a_write_that_completed_before_it() {
        let stale = [(0, "set x 1", 1, 2, 1), (1, "get x", 3, 4, -1)];
        assert_eq!(wrong(&stale), Some(1));
        // A read of another key is unaffected.
        let other = [(0, "set x 1", 1, 2, 1), (1, "get y", 3, 4, -1)];
        assert_eq!(wrong(&other), None);
    }

    #[test]
    fn read_of_an_older_value_after_a_newer_one_is_a_violation() {
        let back = [
            (0, "set x 1", 1, 2, 1),
            (0, "set x 2", 3, 9, 2),
            (1, "get x", 4, 5, 2),
            (2, "get x", 6, 7, 1),
        ];
        assert_eq!(wrong(&back), Some(3));
    }

    #[test]
    fn unanswered_command_may_take_effect_late_or_never() {
        let never = [(0, "add x 1", 1, 0, 0), (1, "get x", 2, 3, -1)];
        assert_eq!(wrong(&never), None);
        let late = [
            (0, "add x 1", 1, 0, 0),
            (1, "get x", 2, 3, -1),
            (1, "get x", 4, 5, 1),
        ];
        assert_eq!(wrong(&late), None);
    }

    #[test]
    fn command_executed_twice_is_a_violation() {
        let twice = [(0, "add x 1", 1, 2, 1), (0, "get x", 3, 4, 2)];
        assert_eq!(wrong(&twice), Some(1));
    }

    /// Five clients send a thousand commands each. A search without the cache of visited states would not finish.
    #[test]
    fn long_history_is_decided_within_the_budget() {
        let mut history = Vec::new();
        let mut number = 0;
        for round in 0..1_000 {
            for client in 0..5 {
                number += 1;
                let at = round * 20 + client as u32 + 1;
                history.push((client, "add x 1", at, at + 9, number));
            }
        }
        assert_eq!(wrong(&history), None);
        // Make one result too high. That command can still be ordered after the next one, so the next reply is the
        // first impossible one.
        history[4_321].4 += 1;
        assert_eq!(wrong(&history), Some(4_322));
    }
}
