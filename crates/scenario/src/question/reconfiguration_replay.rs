//! Turns an unsafe membership change that the model checker found into a scenario.
//!
//! A *configuration* is a set of acceptors. The model's leaders pick any configuration that a broken rule allows, anew
//! in each step, and may propose the change twice. The simulator's leaders do neither, so they cannot follow every
//! counterexample. But each violation needs two disjoint majorities, one of each configuration, so the scenario is
//! scripted directly from such a pair.

use crate::base::ProcessId;
use crate::checker::{ModelNames, ReconfigurationModel};
use crate::protocol::{Change, ExtensionRule, ExtensionRules, Invariant, Kind};
use crate::scenario::Scenario;
use crate::simulation::Command;

use super::script_builder::{LEADERS, ScriptBuilder, acceptor, two_leader_setup};

/// Returns the process ids of a bit set of acceptors.
fn members(set: u32) -> Vec<ProcessId> {
    (0..u32::BITS)
        .filter(|number| set >> number & 1 == 1)
        .map(acceptor)
        .collect()
}

/// Returns a majority of each configuration such that the two are disjoint, if there is such a pair.
fn disjoint_majorities(old: u32, new: u32) -> Option<[Vec<ProcessId>; 2]> {
    let majority = |set: u32| set.count_ones() as usize / 2 + 1;
    // Build the old majority preferably from members that are not in the new configuration, which leaves as many as
    // possible for the new majority.
    let mut of_old = [members(old & !new), members(old & new)].concat();
    of_old.truncate(majority(old));
    let mut of_new = members(new);
    of_new.retain(|member| !of_old.contains(member));
    Some([of_old, of_new.get(..majority(new))?.to_vec()])
}

fn elect(script: &mut ScriptBuilder, leader: ProcessId, by: &[ProcessId]) {
    for &acceptor in by {
        script.deliver(Kind::Prepare, Some(leader), acceptor, None);
    }
    script.deliver(Kind::Promise, None, leader, None);
}

fn vote(script: &mut ScriptBuilder, leader: ProcessId, slot: u32, by: &[ProcessId]) {
    for &acceptor in by {
        script.deliver(Kind::Accept, Some(leader), acceptor, Some(slot));
    }
}

/// Scripts a run in which the model's first broken rule gets two values chosen in one slot.
pub(super) fn replay(
    model: &ReconfigurationModel,
    names: &ModelNames,
    steps: usize,
) -> Result<Scenario, String> {
    let rule = model.broken.iter().next().ok_or("no rule is broken")?;
    let [old, new] = disjoint_majorities(model.old, model.new).ok_or("all majorities intersect")?;
    let change = Change {
        add: members(model.new & !model.old),
        remove: members(model.old & !model.new),
    };
    let mut setup = two_leader_setup(names, &[]);
    setup.late = change.add.iter().copied().collect();
    (setup.extensions.window, setup.extensions.broken) = (
        Some(model.alpha),
        ExtensionRules::default().with(rule, true),
    );
    let mut script = ScriptBuilder::new(setup)?;
    let [first, second] = LEADERS;
    let reconfigure = Command::Reconfigure {
        process: Some(first),
        change,
    };
    // Get a value chosen in the slot `contested`, without any vote from the acceptors in `promisers`. With their
    // promises, the second leader then gets another value chosen in that slot.
    let (contested, promisers) = if rule == ExtensionRule::TakesEffectAtOnce {
        // The second leader hears of the change in slot 2 before it hears of slot 1. Under this broken rule, it then
        // uses the new configuration for slot 1 too.
        script.propose(first, "set x 1");
        script.command(reconfigure);
        elect(&mut script, first, &old);
        (1..=2).for_each(|slot| vote(&mut script, first, slot, &old));
        script.deliver(Kind::Accepted, None, second, Some(2));
        (1, &new)
    } else {
        // The change is proposed in slot 1 and takes effect `alpha` slots later, so this is the first slot of the new
        // configuration.
        let contested = 1 + model.alpha;
        script.command(reconfigure);
        (1..contested).for_each(|number| script.propose(first, &format!("set x {number}")));
        elect(&mut script, first, &old);
        (1..contested).for_each(|slot| vote(&mut script, first, slot, &old));
        if rule != ExtensionRule::WindowIgnored {
            script.deliver(Kind::Accepted, None, first, Some(1));
        }
        (1..contested).for_each(|slot| script.deliver(Kind::Accepted, None, second, Some(slot)));
        let (voters, promisers) = if rule == ExtensionRule::Phase1InOldConfig {
            (&new, &old)
        } else {
            (&old, &new)
        };
        vote(&mut script, first, contested, voters);
        (contested, promisers)
    };
    script.propose(second, "set x 9");
    elect(&mut script, second, promisers);
    vote(&mut script, second, contested, &new);
    let summary = "It has the model's cluster and broken rule, with the steps in an order that real leaders take.";
    script.finish(Invariant::Agreement, steps, summary)
}
