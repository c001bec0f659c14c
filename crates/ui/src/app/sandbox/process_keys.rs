//! What letters do to the process that has the focus: on the stage, and in the table of a log.

use yew::prelude::*;

use crate::base::{Amnesia, ProcessId};
use crate::simulation::{Cluster, Command};

use crate::app::state::{Action, ClusterAction, Dispatch};

/// What a key does to a process that is up or down; nothing if it means nothing to it.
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

/// Listens to them where a process is a button, whose Enter and Space are its own.
pub fn on_button(
    dispatch: &Dispatch,
    cluster: &Cluster,
    process: ProcessId,
) -> Callback<KeyboardEvent> {
    let is_up = cluster.process(process).is_some_and(|its| its.up);
    let may_retry = cluster.check(&Command::Timeout { process }).is_ok();
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_browsers = event.ctrl_key() || event.meta_key() || event.alt_key();
        let action = act(&event.key(), process, is_up, may_retry);
        if let Some(action) = action.filter(|_| !is_browsers) {
            // The keys of the whole page would have their turn after that.
            event.prevent_default();
            event.stop_propagation();
            dispatch.dispatch(action);
        }
    })
}
