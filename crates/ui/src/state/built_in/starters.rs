//! Opens the starting clusters of the built-in protocols.

use crate::base::{ProcessId, t};
use crate::protocol::ProtocolName;
use crate::scenario::text::SERVER;
use crate::simulation::{ProcessSpec, Setup};
use crate::state::runs::history::OPEN;
use crate::state::{Build, Editing, OpenAction, Page, Runs};
use crate::view::registry::profile;

impl Page {
    /// Opens five servers, S1 to S5, with a value ready to propose.
    pub(super) fn open_servers(&mut self) {
        let server = |number| ProcessSpec {
            name: format!("S{number}").into(),
            roles: SERVER,
        };
        let mut setup = Setup {
            processes: (1..=5).map(server).collect(),
            ..Setup::default()
        };
        (
            setup.extensions.starts_above_promise,
            setup.extensions.is_loopback_off,
        ) = (true, true);
        self.open_cluster(setup);
        self.set_draft(ProcessId(0), "X".into());
    }

    /// Switches to a protocol's sandbox: to the run that the user last had in that sandbox, or else to its starting
    /// cluster.
    pub(super) fn switch_protocol(&mut self, protocol: ProtocolName) {
        let profile = profile(protocol);
        if self.try_return_to_sandbox(profile.sandbox) {
            return;
        }
        let (old, is_edited) = (
            self.session.borrow().number(),
            self.is_own() && !self.history.undo_stack.is_empty(),
        );
        match profile.starter {
            Some(id) => self.reduce_open(OpenAction::BuiltIn(id)),
            None => self.open_sandbox(false),
        }
        if is_edited && self.embed.is_none() {
            self.notify(
                t!("Each protocol has its own cluster. Run {old} is saved."),
                false,
            );
        }
    }

    /// Shows the run that the user last left by switching protocols, if it belongs to the sandbox named `wanted`.
    /// Returns whether it did so. Also remembers the current run, for the switch back.
    fn try_return_to_sandbox(&mut self, wanted: &str) -> bool {
        let shown = (self.session.borrow().run().id(), self.profile().sandbox);
        let left = std::mem::replace(
            &mut self.tools.left_by_switch,
            Some(shown).filter(|it| it.1 != wanted),
        );
        let left = left.filter(|(_, sandbox)| *sandbox == wanted && shown.1 != wanted);
        let returns =
            left.is_some_and(|(run, _)| self.switch_run(OPEN, |session| session.show(run)));
        if returns {
            self.challenge = None;
            if self.scenario().setup.workload.is_some() {
                self.play_with_notes();
            }
        }
        returns
    }
}
