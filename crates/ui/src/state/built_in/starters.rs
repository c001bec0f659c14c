//! Opens the starting clusters of the built-in protocols.

use crate::base::{ProcessId, t};
use crate::protocol::ProtocolName;
use crate::scenario::text::SERVER;
use crate::simulation::{ProcessSpec, Setup};
use crate::state::{Build, OpenAction, Page, Runs};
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
        setup.extensions.starts_above_promise = true;
        setup.extensions.is_loopback_off = true;
        self.open_cluster(setup);
        self.set_draft(ProcessId(0), "X".into());
    }

    /// Opens a protocol's starting cluster.
    pub(super) fn open_starter(&mut self, protocol: ProtocolName) {
        let is_edited = self.is_own() && !self.history.undo_stack.is_empty();
        match profile(protocol).starter {
            Some(id) => self.reduce_open(OpenAction::BuiltIn(id)),
            None => self.open_sandbox(false),
        }
        if is_edited && self.embed.is_none() {
            self.notify(t!("Your previous cluster is saved in the list of scenarios.").into());
        }
    }
}
