//! Runs the built-in scenarios, natively and in a browser.

use paxos_playground::scenario::{BUILT_IN, Scenario, built_in};
use paxos_playground::simulation::Cluster;

use super::play::transcript;

/// Returns a hash of each built-in scenario's transcript, for browser tests, which cannot read the golden files.
pub fn digests() -> String {
    let line = |(id, _): &(&str, &str)| {
        let (text, _) = run_scenario(&built_in(id).unwrap());
        let hash = text.bytes().fold(0_u32, |hash, byte| {
            hash.wrapping_mul(31).wrapping_add(byte.into())
        });
        format!("{id} {hash:08x}\n")
    };
    BUILT_IN.iter().map(line).collect()
}

/// Runs a scenario to its end. Returns the transcript of its events and the final cluster.
pub fn run_scenario(scenario: &Scenario) -> (String, Cluster) {
    let mut text = format!("# {}\n", scenario.title);
    let cluster = scenario.play(|cluster, events| {
        text += &transcript(&scenario.setup, cluster, events);
    });
    (text, cluster.expect("a parsed scenario is valid"))
}
