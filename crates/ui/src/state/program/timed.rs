//! Leaving manual delivery in the run of a user's program.

use crate::scenario::Scenario;
use crate::simulation::{Command, Millis, Network};
use crate::state::Page;
use crate::state::editing::new_run::Change;
use crate::state::playback::forecast::is_fault;

/// When the run switches to timed delivery, the user's proposals are repeated at this interval, in milliseconds.
const PROPOSAL_INTERVAL: u64 = 350;

impl Page {
    /// Restarts the same cluster in timed delivery, with the same proposals. The run cannot continue, because in manual
    /// delivery a program has a clock of its own.
    pub(super) fn restart_timed(&mut self) {
        let mut scenario = Scenario::clone(&self.scenario());
        let has_faults;
        {
            let run = &*self.run();
            has_faults = run.commands().any(|(_, command)| is_fault(command));
            // The new script has the user's proposals and then the old script's, at regular intervals.
            let done = run.commands().map(|(_, command)| command);
            let scripted = run.scenario().script.iter().map(|(_, command)| command);
            let wanted = scripted.filter(|wanted| run.commands().all(|(_, done)| done != *wanted));
            let all = Vec::from_iter(done.chain(wanted));
            let is_proposal = |command: &Command| matches!(command, Command::Propose { .. });
            // Proposals that the user made with nothing in between start together, and so still compete.
            let is_given = |command: &Command| run.commands().any(|(_, given)| given == command);
            let groups = all.chunk_by(|one, next| {
                is_proposal(one)
                    && is_proposal(next)
                    && is_given(next)
                    && one.process() != next.process()
            });
            // With a workload, the clients send their commands again by themselves, so leave those out.
            let groups =
                groups.filter(|group| is_proposal(group[0]) && scenario.setup.workload.is_none());
            scenario.script = groups
                .zip(0..)
                .flat_map(|(group, place)| {
                    group
                        .iter()
                        .map(move |&command| (Millis(place * PROPOSAL_INTERVAL), command.clone()))
                })
                .collect();
            scenario.asked.clear();
            // `settle` removes the processes that were meant to join later but never do. That may renumber the rest, so
            // it must come after the script that names them is in place.
            scenario.settle(&|name| self.takes_part(name));
        }
        scenario.setup.network = Network::default();
        scenario.setup.extensions.is_loopback_off = false;
        let change = Change {
            why: match has_faults {
                true => "Manual delivery is off, and the proposals start over without your faults.",
                false => "Manual delivery is off, and the proposals start over.",
            }
            .into(),
            because: Some("A manual run has no real timing"),
        };
        self.begin(scenario, Some(change));
    }
}
