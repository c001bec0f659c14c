//! Gathers the advice that applies to every protocol. The build adds what blocks a run.

use crate::base::{ProcessId, t};
use crate::simulation::{Cluster, Command, Names, Obstacle};
use crate::view::address::Controls;

use crate::state::editing::advice::MAX_BUTTONS;
use crate::state::{Action, Advice, ClusterAction, Editing, Page};

/// Returns whether a server can be replaced now, and the script is not about to remove it.
fn needs_replacing(cluster: &Cluster, server: ProcessId) -> bool {
    let removes = |command: &Command| matches!(command, Command::Reconfigure { change, .. } if change.remove.contains(&server));
    cluster.check_addition(Some(server)).is_ok()
        && !cluster.planned().any(|(.., command)| removes(command))
}

impl Page {
    /// Returns what blocks a decision, and the actions that would unblock it.
    pub fn advice(&self) -> Advice {
        let run = &*self.run();
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let mut obstacle = cluster.obstacle();
        // The hint for a blank canvas recommends three acceptors, so its button keeps adding them until there are.
        if obstacle == Some(Obstacle::NoProposer)
            && run.is_fresh()
            && self.is_sandbox()
            && cluster.quorums().acceptors().len() < 3
        {
            obstacle = Some(Obstacle::NoAcceptor);
        }
        let mut advice = Advice {
            obstacle,
            ..Advice::default()
        };
        // Whether a lesson's notes still describe this run.
        let notes_apply = self.follows_notes() && self.shows_notes() && !run.is_changed();
        // Give no advice in a lesson, whose notes explain its stalls, or in an embed without controls.
        if notes_apply && !self.is_sandbox() || self.embed == Some(Controls::None) {
            return advice;
        }
        // `offer` skips this button unless a network link is cut.
        advice.offer(cluster, t!("Heal").into(), Command::Heal { link: None });
        // More advice would compete with the notes, or give away the solution of a challenge.
        if notes_apply || self.challenge.is_some() || run.source().is_some() {
            return advice;
        }
        self.advise(cluster, &Names::new(setup, cluster), advice)
    }

    /// Offers to restart each process that is down, or to replace a server that has lost its disk.
    pub(in crate::state) fn offer_restarts(
        &self,
        cluster: &Cluster,
        names: &Names,
        advice: &mut Advice,
    ) {
        let down = cluster.processes().filter(|(_, its)| !its.up);
        for (process, its) in down.filter(|&(id, _)| !cluster.is_retired(id)) {
            let name = names.name(process);
            // A server that has lost its disk must not vote again under its old name, so offer to replace it instead of
            // restarting it.
            if its.has_lost_state() && cluster.membership().is_some() {
                if self.is_sandbox()
                    && advice.moves.len() < MAX_BUTTONS
                    && needs_replacing(cluster, process)
                {
                    let replace = Action::Cluster(ClusterAction::Replace(process));
                    advice.moves.push((t!("Replace {name}"), replace));
                }
                continue;
            }
            let label = t!("Bring {name} back");
            advice.offer(cluster, label, Command::Restart { process });
        }
    }
}
