//! Explains a run in which two values are learned. The learner only reveals that; the cause is earlier.

use paxos_sim::base::{ProcessId, shorten};
use paxos_sim::simulation::{Cluster, Command, Selector};
use serde_json::{Value, json};

use super::narration::Narrated;
use crate::program::Program;
use crate::protocol::Programmed;

/// Adds a remark to each step after which the messages to the learners are enough for another value, which is when that
/// value is chosen. `frames` has the cluster at the start and after each step.
pub fn mark_choices(program: &Program, frames: &[Cluster<Programmed>], steps: &mut [Narrated]) {
    let is_learner = |id: ProcessId| program.roles(id).names().eq(["learner"]);
    let mut has_first = false;
    for (step, pair) in steps.iter_mut().zip(frames.windows(2)) {
        let [before, pending] = [&pair[0], &pair[1]].map(|cluster| {
            let envelopes = cluster.by_number(usize::MAX).into_iter();
            Vec::from_iter(envelopes.filter(|it| is_learner(it.to)).map(|it| it.id))
        });
        has_first |= pair[1].observer().first.is_some();
        if pending.iter().all(|id| before.contains(id)) {
            continue;
        }
        let mut ahead = pair[1].clone();
        for message in pending.into_iter().map(Selector::Id) {
            ahead.apply(Command::Deliver { message }, &mut Vec::new());
        }
        let monitor = ahead.observer();
        let chosen = match (&monitor.first, &monitor.second) {
            (Some((_, first)), Some(second)) => {
                let [first, second] = [first, second].map(|it| shorten(&it.text, 40));
                step.choice = Some(format!(
                    "Now the learner can count both {first} and {second} as chosen."
                ));
                return;
            }
            (Some((_, first)), None) if !has_first => shorten(&first.text, 40),
            _ => continue,
        };
        has_first = true;
        step.choice = Some(format!(
            "Now {chosen} counts as chosen: the learner's code will learn it if its messages arrive."
        ));
    }
}

/// For each of the first two learned values, the last step of a proposer in the chain of messages that led to it.
pub fn origins(program: &Program, steps: &[Narrated]) -> Vec<Value> {
    let mut learning = steps
        .iter()
        .zip(1..)
        .filter(|(step, _)| step.learned.is_some());
    let first = learning.next();
    let second = learning.find(|(step, _)| first.is_some_and(|(it, _)| it.learned != step.learned));
    let origin = |(learner, number): (&Narrated, usize)| {
        let mut chain =
            std::iter::successors(Some(number), |number| steps[number - 1].sent_in).skip(1);
        let is_proposer = |id| program.roles(ProcessId(id)).proposer;
        let number = chain.find(|number| steps[number - 1].process.is_some_and(is_proposer))?;
        let value = shorten(learner.learned.as_deref()?, 40);
        Some(json!({"value": value, "step": number, "text": steps[number - 1].effects.first()?}))
    };
    [first, second]
        .into_iter()
        .flatten()
        .filter_map(origin)
        .collect()
}
