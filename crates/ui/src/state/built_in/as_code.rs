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
    let learners = processes
        .iter()
        .filter(|process| process.roles.learner)
        .count();
    let proposers = processes
        .iter()
        .filter(|process| process.roles.proposer)
        .count();
    for (name, roles, is_missing) in [
        ("L", Roles::LEARNER, learners == 0),
        ("Q", Roles::PROPOSER, proposers == 1),
    ] {
        if is_missing && processes.iter().all(|process| &*process.name != name) {
            processes.push(ProcessSpec {
                name: name.into(),
                roles,
            });
        }
    }
    processes
}

impl Page {
    /// Returns the URL of this protocol's example program, with this run's processes and values.
    pub fn code_url(&self) -> String {
        let (session, shown) = (self.session.borrow(), self.scenario());
        let example = format!("./?code={}", shown.setup.protocol.name());
        if shown.setup.processes.is_empty() {
            return example;
        }
        let given = session
            .run()
            .commands()
            .map(|(at, command)| (at.time, command));
        let proposals = shown
            .commands()
            .chain(given)
            .filter(|(_, command)| matches!(command, Command::Propose { .. }));
        let is_timed = !shown.setup.network.hand && !shown.setup.network.hold;
        let mut script: Vec<(Millis, Command)> = Vec::new();
        let typed = self
            .prepared()
            .into_iter()
            .filter_map(|process| Some((Millis(0), self.proposal(process).ok()?)));
        for (at, command) in proposals
            .map(|(at, command)| (at, command.clone()))
            .chain(typed)
        {
            let at = if is_timed {
                at
            } else {
                Millis(script.len() as u64 * PROPOSAL_INTERVAL)
            };
            script.push((at, command));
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
        // A process that was added could land on top of another, so then all get their default places.
        let is_same = setup.processes.len() == shown.setup.processes.len();
        let places = if is_same {
            shown.places.clone()
        } else {
            Scenario::new(setup.clone(), Vec::new()).places
        };
        let scenario = Scenario {
            places,
            until: shown
                .until
                .max(Scenario::new(setup.clone(), Vec::new()).until),
            ..Scenario::new(setup, script)
        };
        let link = Run::new(scenario.into()).map(|run| format!("#{}", run.to_link()));
        example + &link.unwrap_or_default()
    }
}
