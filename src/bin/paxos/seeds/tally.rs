//! Runs a scenario with many seeds on several threads, and collects the results.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::thread;

use paxos_playground::protocol::Invariant;
use paxos_playground::record::LogState;
use paxos_playground::scenario::{Limit, Scenario};
use paxos_playground::simulation::{Event, Fact, SetupError};

/// The combined results of some runs.
#[derive(Debug, Default, PartialEq)]
pub struct Tally {
    /// The time at which a value was chosen, for each run that chose one.
    pub times: Vec<u64>,
    /// The number of messages sent until a value was chosen, for each run that chose one.
    pub messages: Vec<u64>,
    /// The number of runs in which each value was chosen.
    pub values: BTreeMap<Arc<str>, u64>,
    /// For each violated invariant, the number of runs and the lowest seed.
    pub violated: BTreeMap<Invariant, (u64, u64)>,
    /// The seeds that failed an expectation.
    pub missed: Vec<u64>,
    /// The seeds whose runs reached the limit before they ended.
    pub stopped: Vec<u64>,
    /// For a replicated log, the number of slots that each run chose.
    pub slots: Vec<u64>,
    /// The seeds that left client commands unanswered, each with the number of those commands.
    pub unanswered: Vec<(u64, usize)>,
    /// The number of runs with each linearizability verdict.
    pub verdicts: BTreeMap<&'static str, u64>,
}

impl Tally {
    /// Runs the scenario with one seed, and adds the results.
    fn add(&mut self, scenario: &mut Scenario, seed: u64, limit: Limit) -> Result<(), SetupError> {
        scenario.setup.seed = seed;
        let (mut messages, mut chosen) = (0, None);
        let (cluster, reached) = scenario.play_within(limit, |_, events| {
            for Event { at, fact } in events {
                match fact {
                    // A duplicate made by the network is another kind of event, so it is not counted.
                    Fact::Sent(_) => messages += 1,
                    Fact::Chosen { .. } if chosen.is_none() => chosen = Some((at.0, messages)),
                    _ => {}
                }
            }
        })?;
        // A run that was cut short is not comparable with complete runs, so record only its seed.
        if reached.is_some() {
            self.stopped.push(seed);
            return Ok(());
        }
        if let Some((at, messages)) = chosen {
            self.times.push(at);
            self.messages.push(messages);
        }
        if let Some(vote) = cluster.chosen() {
            let value = cluster.text(vote.value).clone();
            *self.values.entry(value).or_default() += 1;
        }
        if let Some(log) = LogState::of(&scenario.setup, &cluster) {
            self.slots.push(log.slots.iter().flatten().count() as u64);
            self.unanswered
                .extend((log.unanswered > 0).then_some((seed, log.unanswered)));
            *self.verdicts.entry(log.linearizability.name()).or_default() += 1;
        }
        for (invariant, failure) in cluster.invariants() {
            if failure.is_some() {
                let (runs, lowest) = self.violated.entry(invariant).or_insert((0, seed));
                (*runs, *lowest) = (*runs + 1, seed.min(*lowest));
            }
        }
        if !scenario.expect.missed(&cluster).is_empty() {
            self.missed.push(seed);
        }
        Ok(())
    }

    fn join(&mut self, other: Tally) {
        self.times.extend(other.times);
        self.messages.extend(other.messages);
        for (value, runs) in other.values {
            *self.values.entry(value).or_default() += runs;
        }
        for (invariant, (more, seed)) in other.violated {
            let (runs, lowest) = self.violated.entry(invariant).or_insert((0, seed));
            (*runs, *lowest) = (*runs + more, seed.min(*lowest));
        }
        self.missed.extend(other.missed);
        self.stopped.extend(other.stopped);
        self.slots.extend(other.slots);
        self.unanswered.extend(other.unanswered);
        for (verdict, runs) in other.verdicts {
            *self.verdicts.entry(verdict).or_default() += runs;
        }
    }

    /// Sorts the lists, so that the result does not depend on which thread ran which seed.
    fn sort(&mut self) {
        for list in [&mut self.times, &mut self.messages, &mut self.slots] {
            list.sort_unstable();
        }
        self.missed.sort_unstable();
        self.stopped.sort_unstable();
        self.unanswered.sort_unstable();
    }
}

/// Runs the scenario with each seed, lowest first, until interrupted. Returns the results and the number of seeds that
/// have run.
pub fn play(
    scenario: &Scenario,
    seeds: &RangeInclusive<u64>,
    limit: Limit,
    threads: usize,
    interrupted: &AtomicBool,
) -> Result<(Tally, u64), SetupError> {
    let (first, count) = (*seeds.start(), seeds.end() - seeds.start() + 1);
    let taken = AtomicU64::new(0);
    let work = || {
        // Each thread needs its own copy of the scenario, because the seed is part of it.
        let (mut tally, mut scenario) = (Tally::default(), scenario.clone());
        loop {
            // Seeds are taken one at a time to balance the load: some runs take much longer than others.
            let nth = taken.fetch_add(1, Ordering::Relaxed);
            if nth >= count {
                return Ok(tally);
            }
            tally.add(&mut scenario, first + nth, limit)?;
            // Check for Ctrl-C only after the run, so that every seed taken is run and the results have no gaps.
            if interrupted.load(Ordering::Relaxed) {
                return Ok(tally);
            }
        }
    };
    let mut all = Tally::default();
    thread::scope(|scope| {
        let others: Vec<_> = (1..threads).map(|_| scope.spawn(work)).collect();
        // The calling thread is one of the workers.
        all.join(work()?);
        for other in others {
            // Propagate a worker's panic.
            let tally = other
                .join()
                .unwrap_or_else(|panic| std::panic::resume_unwind(panic))?;
            all.join(tally);
        }
        Ok(())
    })?;
    all.sort();
    Ok((all, taken.into_inner().min(count)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use paxos_playground::scenario::built_in;

    fn played(id: &str, seeds: RangeInclusive<u64>, threads: usize, stop: bool) -> (Tally, u64) {
        let scenario = built_in(id).unwrap();
        play(&scenario, &seeds, Limit::default(), threads, &stop.into()).unwrap()
    }

    #[test]
    fn results_do_not_depend_on_the_number_of_threads() {
        for id in ["rough-network", "own-value-always"] {
            let (one, count) = played(id, 0..=99, 1, false);
            assert_eq!(count, 100);
            assert!(one.times.is_sorted() && !one.times.is_empty());
            assert_eq!(played(id, 0..=99, 3, false), (one, 100), "{id}");
        }
    }

    #[test]
    fn an_interrupted_run_reports_a_prefix_of_the_seeds() {
        for threads in [1, 3] {
            let (stopped, count) = played("rough-network", 0..=99, threads, true);
            assert!((1..=threads as u64).contains(&count), "{count}");
            let (alone, _) = played("rough-network", 0..=count - 1, 1, false);
            assert_eq!(stopped, alone);
        }
    }
}
