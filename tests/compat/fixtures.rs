//! Loads the inputs and results that were recorded with earlier releases. Each release has a folder in `tests/compat`,
//! named after its commit.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

pub const RELEASES: [&str; 3] = ["1fe3534", "3deb79d", "1187049"];

pub fn folder(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/compat")
        .join(release)
}

pub fn json(release: &str, file: &str) -> Value {
    serde_json::from_str(&read(release, file)).unwrap()
}

/// Reads a file with one case per line.
pub fn cases(release: &str, file: &str) -> Vec<Value> {
    let cases = json_lines(&read(release, file));
    assert!(!cases.is_empty(), "{release}/{file} has no cases");
    cases
}

pub fn json_lines(text: &str) -> Vec<Value> {
    let parse = |line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
    text.lines().map(parse).collect()
}

pub fn strings(list: &Value) -> impl Iterator<Item = &str> {
    list.as_array()
        .unwrap()
        .iter()
        .map(|item| item.as_str().unwrap())
}

fn read(release: &str, file: &str) -> String {
    fs::read_to_string(folder(release).join(file))
        .unwrap_or_else(|error| panic!("{release}/{file}: {error}"))
}
