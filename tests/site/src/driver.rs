//! Starts and stops WebDriver processes, and locates the programs and folders that the tests need.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use serde_json::Value;
use thirtyfour::WebDriver;
use thirtyfour::prelude::Capabilities;
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::time::timeout;

use crate::site::repository;

/// How long a driver may take to print its port.
const START_LIMIT: Duration = Duration::from_secs(30);
/// The number of attempts to start a driver.
const START_ATTEMPTS: u32 = 4;
/// How long one WebDriver request may take.
const REQUEST_LIMIT: Duration = Duration::from_secs(60);

/// Opens a WebDriver session with these capabilities through the driver on `port`.
pub async fn connect(port: u16, capabilities: Value) -> WebDriver {
    let capabilities: Capabilities =
        serde_json::from_value(capabilities).expect("capabilities are an object");
    WebDriver::builder(format!("http://127.0.0.1:{port}"), capabilities)
        .request_timeout(REQUEST_LIMIT)
        .connect()
        .await
        .unwrap_or_else(|error| panic!("the browser does not start: {error}"))
}

/// A shell script that runs a program, kills the program's process group when standard input closes, and then deletes
/// `$FOLDER`. Nothing else would delete that folder when the test process exits.
const SUPERVISOR: &str = r#"
    trap : TERM
    "$@" &
    cat >/dev/null
    kill 0
    wait
    sleep 1
    rm -rf "$FOLDER"
"#;

/// Returns a command that runs `program` under [`SUPERVISOR`]. The program and its children stop when [`terminate`] is
/// called, or when the test process exits.
pub fn supervised(program: &Path, folder: &Profile) -> Command {
    let mut command = Command::new("/bin/sh");
    command.args(["-c", SUPERVISOR, "sh"]).arg(program);
    command.env("FOLDER", &folder.0).process_group(0);
    command.stdin(Stdio::piped()).stderr(Stdio::null());
    command
}

/// Stops a process that was started with [`supervised`], and waits for it to exit.
pub async fn terminate(mut process: Child) {
    drop(process.stdin.take());
    if let Err(error) = process.wait().await {
        eprintln!("the driver did not stop: {error}");
    }
}

/// Spawns a command and reads its output until `parse` extracts a value from a line, such as the port that a driver
/// chose.
///
/// A driver exits if another process takes its port before the driver has bound that port for both IPv4 and IPv6, so
/// this tries up to [`START_ATTEMPTS`] times.
pub async fn spawn_and_parse<T>(
    mut command: impl FnMut() -> Command,
    parse: impl Fn(&str) -> Option<T>,
) -> (Child, T) {
    let mut printed = String::new();
    for _ in 0..START_ATTEMPTS {
        let mut program = command()
            .stdout(Stdio::piped())
            .spawn()
            .expect("the driver starts");
        let parsed = timeout(START_LIMIT, read_until_parsed(&mut program, &parse)).await;
        match parsed.expect("the driver prints its port within 30 s") {
            Ok(parsed) => return (program, parsed),
            Err(last) => printed = last,
        }
    }
    panic!(
        "the driver exited {START_ATTEMPTS} times without printing its port; its output was:\n{printed}"
    );
}

/// Reads a program's output until `parse` extracts a value from a line, and then discards the rest so that the pipe
/// never fills. If the program exits first, the error contains its output.
async fn read_until_parsed<T>(
    program: &mut Child,
    parse: impl Fn(&str) -> Option<T>,
) -> Result<T, String> {
    let output = program.stdout.take().expect("its output is piped");
    let mut lines = BufReader::new(output).lines();
    let mut printed = String::new();
    while let Ok(Some(line)) = lines.next_line().await {
        if let Some(parsed) = parse(&line) {
            tokio::spawn(async move { while let Ok(Some(_)) = lines.next_line().await {} });
            return Ok(parsed);
        }
        printed.push_str(&line);
        printed.push('\n');
    }
    Err(printed)
}

/// A temporary folder for a browser profile, which is deleted on drop.
pub struct Profile(pub PathBuf);

impl Profile {
    pub fn new() -> Self {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let name = format!(
            "paxos-site-tests-{}-{}",
            std::process::id(),
            NEXT.fetch_add(1, Ordering::Relaxed)
        );
        let folder = env::temp_dir().join(name);
        fs::create_dir_all(&folder).expect("the temporary folder can be written to");
        Self(folder)
    }
}

impl Drop for Profile {
    fn drop(&mut self) {
        // Ignore a failure, because leftover files are harmless.
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// Returns the first of these programs that is on `PATH`.
pub fn find_program(names: &[&str]) -> Result<PathBuf, String> {
    let path = env::var_os("PATH").unwrap_or_default();
    let mut candidates = names
        .iter()
        .flat_map(|name| env::split_paths(&path).map(move |folder| folder.join(name)));
    candidates.find(|file| file.is_file()).ok_or_else(|| {
        format!(
            "{} is missing: run script/test, which installs it before it tests",
            names.join(" (or ") + if names.len() > 1 { ")" } else { "" }
        )
    })
}

/// Returns the folder for failure screenshots and temporary copies of the site.
pub fn scratch_folder() -> PathBuf {
    let target = env::var_os("CARGO_TARGET_DIR");
    let target = target.map_or_else(|| repository().join("target"), PathBuf::from);
    let folder = target.join("site-tests");
    fs::create_dir_all(&folder).expect("the target folder can be written to");
    folder
}

/// Returns the folder of the built site: `$SITE`, or else Trunk's `dist`.
pub fn built_site() -> PathBuf {
    env::var_os("SITE").map_or_else(|| repository().join("dist"), PathBuf::from)
}

/// Returns the source of axe-core, the accessibility checker that `script/test` installs.
pub fn axe() -> String {
    let file = env::var_os("AXE_JS").expect(
        "AXE_JS is not set: run script/test, which installs axe-core and sets it to axe.min.js",
    );
    fs::read_to_string(Path::new(&file)).unwrap_or_else(|error| {
        panic!(
            "AXE_JS is {}, which cannot be read ({error}): run script/test, which installs axe-core",
            Path::new(&file).display()
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_program_is_named_with_what_installs_it() {
        assert_eq!(
            find_program(&["no-such-browser", "nor-this"]).unwrap_err(),
            "no-such-browser (or nor-this) is missing: run script/test, which installs it before it tests"
        );
    }
}
