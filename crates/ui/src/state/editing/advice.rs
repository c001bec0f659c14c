//! Advice for a run that makes no progress: the reason, and what the user can do about it.

use crate::simulation::{Cluster, Command, Obstacle};

use crate::state::{Action, ClusterAction};

/// The maximum number of buttons that are offered at once.
pub(in crate::state) const MAX_BUTTONS: usize = 3;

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
    pub(in crate::state) fn offer(&mut self, cluster: &Cluster, label: String, command: Command) {
        if self.moves.len() < MAX_BUTTONS && cluster.check(&command).is_ok() {
            self.moves
                .push((label, Action::Cluster(ClusterAction::Do(command))));
        }
    }
}
