//! Carries the cluster of a built-in protocol over to the code editor.

use crate::history::Run;
use crate::scenario::Scenario;
use crate::simulation::{Command, Millis, Network, ProcessSpec, Roles, Setup};

use crate::state::Page;

/// The time between proposals that have no time of their own, in milliseconds.
const PROPOSAL_INTERVAL: u64 = 400;

/// Adds what a program's check needs: a learner, and two proposers that can disagree.
fn checkable(processes: &[ProcessSpec]) -> Vec<ProcessSpec> {
    let mut processes = processes.to_vec();
    let has_learner = processes.iter().any(|process| process.roles.learner);
    let proposers = processes.iter().filter(|it| it.roles.proposer).count();
    for (name, roles, is_missing) in [
        ("L", Roles::LEARNER, !has_learner),
        ("Q", Roles::PROPOSER, proposers == 1),
    ] {
        if is_missing && processes.iter().all(|process| &*process.name != name) {
            let name = name.into();
            processes.push(ProcessSpec { name, roles });
        }
    }
    processes
}

impl Page {
    /// Returns the URL of this protocol's example program, with this run's processes and values.
    pub fn code_url(&self) -> String {
        let (run, shown) = (self.run(), self.scenario());
        let example = format!("./?code={}", shown.setup.protocol.name());
        if shown.setup.processes.is_empty() {
            return example;
        }
        let given = run.commands().map(|(at, command)| (at.time, command));
        let proposals = shown
            .commands()
            .chain(given)
            .filter(|(_, command)| matches!(command, Command::Propose { .. }))
            .map(|(at, command)| (at, command.clone()));
        let is_timed = !shown.setup.network.hand && !shown.setup.network.hold;
        let typed = self.prepared().into_iter().flat_map(|id| self.proposal(id));
        let mut script = Vec::from_iter(proposals.chain(typed.map(|command| (Millis(0), command))));
        if !is_timed {
            for ((at, _), index) in script.iter_mut().zip(0..) {
                *at = Millis(index * PROPOSAL_INTERVAL);
            }
        }
        script.sort_by_cached_key(|(at, _)| at.0);
        let setup = Setup {
            protocol: shown.setup.protocol,
            seed: shown.setup.seed,
            processes: checkable(&shown.setup.processes),
            network: if is_timed {
                shown.setup.network
            } else {
                Network::default()
            },
            workload: shown.setup.workload,
            ..Setup::default()
        };
        let usual = Scenario::new(setup.clone(), Vec::new());
        // A process that was added could land on top of another, so then all get their default places.
        let is_same = setup.processes.len() == shown.setup.processes.len();
        let placed = if is_same { &*shown } else { &usual };
        let scenario = Scenario {
            places: placed.places.clone(),
            until: shown.until.max(usual.until),
            ..Scenario::new(setup, script)
        };
        let link = Run::new(scenario.into()).map(|run| format!("#{}", run.to_link()));
        example + &link.unwrap_or_default()
    }
}
