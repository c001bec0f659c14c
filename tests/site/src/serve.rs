//! Runs the `serve` package from npm, a static web server that redirects `index.html?…` to the folder's URL and drops
//! the query.

use std::path::Path;

use tokio::process::Child;

use crate::driver::{Profile, find_program, spawn_and_parse, supervised};

/// A running `serve`, which ends when it is dropped.
pub struct Serve {
    origin: String,
    _process: Child,
    _folder: Profile,
}

impl Serve {
    /// Serves a folder with the default settings, on a free port of this machine.
    pub async fn start(root: &Path) -> Self {
        let program = find_program(&["serve"]).unwrap_or_else(|missing| panic!("{missing}"));
        let folder = Profile::new();
        let command = || {
            let mut command = supervised(&program, &folder);
            command.args(["--no-clipboard", "--listen", "tcp://127.0.0.1:0"]);
            command.arg(root).env("NO_UPDATE_CHECK", "1");
            command
        };
        let origin = |line: &str| Some(line[line.find("http://")?..].trim().to_owned());
        let (process, origin) = spawn_and_parse(command, origin).await;
        Self {
            origin,
            _process: process,
            _folder: folder,
        }
    }

    /// Returns the server's origin, without a trailing slash.
    pub fn origin(&self) -> &str {
        &self.origin
    }
}
