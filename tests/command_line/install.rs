//! Checks in Cargo's metadata that `cargo install` installs only `paxos`, and that `cargo run` runs it.

use std::process::Command;

use serde_json::Value;

#[test]
fn only_the_command_line_is_installed() {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args([
        "metadata",
        "--no-deps",
        "--offline",
        "--format-version",
        "1",
    ]);
    let output = cargo
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .output()
        .unwrap();
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let package = packages
        .iter()
        .find(|its| its["name"] == "paxos-playground");
    let package = package.unwrap();
    let targets = package["targets"].as_array().unwrap().iter();
    let programs = targets.filter(|its| its["kind"] == serde_json::json!(["bin"]));
    let installed = programs.filter(|its| its.get("required-features").is_none());
    let installed: Vec<&Value> = installed.map(|its| &its["name"]).collect();
    assert_eq!(installed, ["paxos"]);
    assert_eq!(package["default_run"], "paxos");
}
