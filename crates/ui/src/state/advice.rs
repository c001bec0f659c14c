//! Explains why a run makes no progress, and suggests what the user can do about it.
//!
//! A *lesson* is a built-in scenario with notes.

use crate::base::ProcessId;
use crate::simulation::{Cluster, Command, Names, Obstacle};
use crate::view::address::Controls;

use super::{Action, Build, ClusterAction, Page};

/// The maximum number of buttons that are offered at once.
const MAX_BUTTONS: usize = 3;

/// Advice for the status line.
#[derive(Clone, Debug, Default)]
pub struct Advice {
    /// The reason why the running processes can no longer choose a value, if there is one.
    pub obstacle: Option<Obstacle>,
    /// Why nothing is happening. Empty if nothing blocks progress, or if `obstacle` explains it.
    pub why: String,
    /// The label and the action of each button.
    pub moves: Vec<(String, Action)>,
}

impl Advice {
    /// Adds a button for the command, if there is room and the cluster would accept the command.
    pub(super) fn offer(&mut self, cluster: &Cluster, label: String, command: Command) {
        if self.moves.len() < MAX_BUTTONS && cluster.check(&command).is_ok() {
            self.moves
                .push((label, Action::Cluster(ClusterAction::Do(command))));
        }
    }
}

/// Returns whether a server can be replaced now, and the script is not about to remove it.
fn needs_replacing(cluster: &Cluster, server: ProcessId) -> bool {
    let removes = |command: &Command| matches!(command, Command::Reconfigure { change, .. } if change.remove.contains(&server));
    cluster.check_addition(Some(server)).is_ok()
        && !cluster.planned().any(|(.., command)| removes(command))
}

impl Page {
    /// Returns what blocks a decision, and the actions that would unblock it.
    pub fn advice(&self) -> Advice {
        let session = self.session.borrow();
        let run = session.run();
        let (setup, cluster) = (&run.scenario().setup, run.cluster());
        let obstacle = cluster.obstacle();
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
        advice.offer(cluster, "Heal".into(), Command::Heal { link: None });
        // More advice would compete with the notes, or give away the solution of a challenge.
        if notes_apply || self.challenge.is_some() || run.source().is_some() {
            return advice;
        }
        self.advise(cluster, &Names::new(setup, cluster), advice)
    }

    /// Offers to restart each process that is down, or to replace a server that has lost its disk.
    pub(super) fn offer_restarts(&self, cluster: &Cluster, names: &Names, advice: &mut Advice) {
        for (process, its) in cluster
            .processes()
            .filter(|&(id, its)| !its.up && !cluster.is_retired(id))
        {
            // A server that has lost its disk must not vote again under its old name, so offer to replace it instead of
            // restarting it.
            if its.has_lost_state() && cluster.membership().is_some() {
                if self.is_sandbox()
                    && advice.moves.len() < MAX_BUTTONS
                    && needs_replacing(cluster, process)
                {
                    let replace = Action::Cluster(ClusterAction::Replace(process));
                    advice
                        .moves
                        .push((format!("Replace {}", names.name(process)), replace));
                }
                continue;
            }
            let label = format!("Bring {} back", names.name(process));
            advice.offer(cluster, label, Command::Restart { process });
        }
    }
}
