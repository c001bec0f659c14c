//! Shrinks a scenario that violates an invariant to a minimal one that still does, using `proptest`'s shrinker.

use paxos_playground::base::ProcessId;
use paxos_playground::protocol::single::Invariant;
use paxos_playground::scenario::Scenario;
use paxos_playground::simulation::{Chance, Network, Retry};
use proptest::bool::weighted;
use proptest::strategy::Strategy as _;
use proptest::test_runner::{Config, TestCaseError, TestError, TestRunner};

/// A part of a scenario that can be removed.
#[derive(Clone, Copy)]
enum Part {
    /// An entry of the script.
    Entry(usize),
    /// A process, together with the script entries that refer to it.
    Process(ProcessId),
    /// Random message loss.
    Loss,
    /// Random message duplication.
    Duplicates,
    /// Variation in message delays.
    Delays,
    /// Automatic retries by proposers.
    Retries,
}

/// Removes parts of the scenario, as long as what remains still violates `invariant`. No single part of the result can
/// be removed.
pub fn shrink(scenario: &Scenario, invariant: Invariant) -> Scenario {
    let mut smallest = scenario.clone();
    loop {
        let parts = parts(&smallest);
        // Each part has a flag, which `proptest` shrinks from `true` to `false` to remove the part.
        let all = vec![weighted(1.0); parts.len()];
        let mut runner = TestRunner::new(Config {
            failure_persistence: None,
            max_shrink_iters: u32::MAX,
            ..Config::default()
        });
        let tree = all.new_tree(&mut runner).expect("nothing is rejected");
        let outcome = runner.run_one(tree, |keep| {
            match cut_at_violation(&with_parts(&smallest, &parts, &keep), invariant) {
                Some(_) => Err(TestCaseError::fail("it still breaks")),
                None => Ok(()),
            }
        });
        let Err(TestError::Fail(_, keep)) = outcome else {
            panic!("the scenario does not break {}", invariant.name());
        };
        let found = cut_at_violation(&with_parts(&smallest, &parts, &keep), invariant)
            .expect("the shrinker has tested this candidate");
        if found == smallest {
            return smallest;
        }
        smallest = found;
    }
}

/// Returns the scenario cut off at the time at which it violates `invariant`, or `None` if it never does.
fn cut_at_violation(scenario: &Scenario, invariant: Invariant) -> Option<Scenario> {
    let cluster = scenario.play(|_, _| {}).ok()?;
    let failure = cluster.failure(invariant)?;
    let mut shorter = scenario.clone();
    shorter.keep_entries(&mut |entry, _| scenario.script[entry].0 <= failure.at);
    shorter.until = failure.at;
    Some(shorter)
}

/// Lists the removable parts. Processes come first, because removing one also removes much of the script.
fn parts(scenario: &Scenario) -> Vec<Part> {
    let processes = scenario.setup.ids().map(Part::Process);
    let settings = [Part::Loss, Part::Duplicates, Part::Delays, Part::Retries];
    let entries = (0..scenario.script.len()).map(Part::Entry);
    processes.chain(settings).chain(entries).collect()
}

/// Returns the scenario with only the parts whose flag in `keep` is set.
fn with_parts(scenario: &Scenario, parts: &[Part], keep: &[bool]) -> Scenario {
    let mut scenario = scenario.clone();
    let left_out = parts.iter().zip(keep).filter(|(_, keep)| !**keep);
    // Remove from last to first, so that earlier indices stay valid.
    for (part, _) in left_out.rev() {
        let setup = &mut scenario.setup;
        match *part {
            Part::Entry(place) => scenario.keep_entries(&mut |entry, _| entry != place),
            Part::Process(id) => scenario.remove(id),
            Part::Loss => setup.network.loss = Chance::NEVER,
            Part::Duplicates => setup.network.duplicate = Chance::NEVER,
            Part::Delays => {
                setup.network.delay = Network::with_delay(50, 50)
                    .expect("the delay range is ordered")
                    .delay
            }
            Part::Retries => setup.retry = Retry::default(),
        }
    }
    scenario
}
