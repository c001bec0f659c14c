//! The keyboard shortcuts of a focused process.

use crate::base::{Amnesia, ProcessId};
use crate::simulation::Command;

use crate::app::state::{Action, ClusterAction};

/// Returns the action for a key on a process, if there is one.
pub fn act(key: &str, process: ProcessId, is_up: bool, may_retry: bool) -> Option<Action> {
    let amnesia = Amnesia::NONE;
    Some(Action::Cluster(match key {
        "c" if is_up => ClusterAction::Do(Command::Crash { process, amnesia }),
        "c" => ClusterAction::Do(Command::Restart { process }),
        "t" if may_retry => ClusterAction::Do(Command::Timeout { process }),
        "Delete" | "Backspace" => ClusterAction::Remove(process),
        _ => return None,
    }))
}
