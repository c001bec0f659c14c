//! Runs the model checker to find the shortest counterexample for the broken rule that is the likely cause of a
//! violation in a trace.

use paxos_sim::with_protocol;

use crate::checker::{Limits, Verdict, check};
use crate::protocol::ProtocolName;
use crate::question::{Checkable, PosedModel};
use crate::scenario::Scenario;

/// The shortest counterexample for a broken rule.
#[derive(Clone, Debug)]
pub struct Counterexample {
    /// The number of steps in the counterexample.
    pub steps: usize,
    /// The counterexample as a scenario, if the simulator can replay it.
    pub scenario: Option<Scenario>,
}

/// Returns the shortest counterexample for a broken rule with three acceptors. If the model of `protocol` lacks the
/// rule, single-decree Paxos is searched instead.
pub fn shortest_counterexample(name: &str, protocol: ProtocolName) -> Option<Counterexample> {
    let mut protocols = [protocol, ProtocolName::default()].into_iter();
    protocols.find_map(|protocol| with_protocol!(protocol, P => shortest::<P>(name)))
}

fn shortest<P: Checkable>(rule: &str) -> Option<Counterexample> {
    // `exposing` gives the checker options under which the rule causes a violation, and `pose` builds their model.
    // `None` means that no scenario supplies the cluster.
    let posed = P::pose(&P::exposing(rule)?, None).ok()?;
    let verdict = check(posed.model(), Limits::default()).ok()?.verdict;
    let (Verdict::Violated { trace, .. } | Verdict::Found { trace }) = &verdict else {
        return None;
    };
    Some(Counterexample {
        steps: trace.len(),
        scenario: posed.replay(&verdict, None).and_then(Result::ok),
    })
}
