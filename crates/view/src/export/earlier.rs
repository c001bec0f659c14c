//! Tells an earlier export from a user's file, for commands that write into a folder under a generated name.
//!
//! An export is recognized by the way it begins. TLA+ files, which users often edit, also get a checksum. A scenario
//! is recognized by its exact formatting.

use miniz_oxide::{MZ_ADLER32_INIT, mz_adler32_oxide};

use crate::scenario::{Authoring, Scenario};

/// The start of a TLA+ file's last line.
const CHECKSUM: &str = r"\* paxos export replaces this file only while it has the checksum ";

/// For each file extension, how the first lines of an export begin. An ellipsis stands for any text.
const OPENINGS: &[(&str, &[&str])] = &[
    (
        "tla",
        &["---… MODULE ", r"\* A TLC model of … for one cluster"],
    ),
    (
        "cfg",
        &[r"\* ….tla, checked by TLC:", r"\* java -XX:+UseParallelGC "],
    ),
    (
        "svg",
        &[
            r#"<svg xmlns="http://www.w3.org/2000/svg" … role="img" aria-labelledby="t d""#,
            r#"<title id="t">"#,
            r#"<desc id="d">"#,
            "<style>",
            "svg{font-family:",
        ],
    ),
    (
        "html",
        &[
            "<!DOCTYPE html><html lang=…</title>",
            r#"<div class="paxos-figure">"#,
        ],
    ),
    (
        "mmd",
        &["sequenceDiagram", "    title ", "    participant p0 as "],
    ),
    ("log", &["(?<host>", "", "", "…configuration: {\"paxos\":"]),
    (
        "json",
        &[
            "{",
            r##"  "#meta": {"##,
            "",
            "",
            "",
            r#"    "description": "A run "#,
        ],
    ),
];

fn extension(name: &str) -> &str {
    name.rsplit('.').next().unwrap_or_default()
}

/// Returns the line with the checksum of these lines.
fn checksum_line<'a>(lines: impl Iterator<Item = &'a str>) -> String {
    let bytes = lines.flat_map(|line| [line, "\n"]).map(str::as_bytes);
    let checksum = bytes.fold(MZ_ADLER32_INIT, mz_adler32_oxide);
    format!("{CHECKSUM}{checksum:08x}.")
}

/// Returns the text to write into a folder for an export with this name and text.
pub fn with_checksum(name: &str, text: &str) -> String {
    if !matches!(extension(name), "tla" | "cfg") {
        return text.to_owned();
    }
    let lines = Vec::from_iter(text.lines());
    format!("{}\n{}\n", lines.join("\n"), checksum_line(text.lines()))
}

/// Returns whether a line begins as the pattern says.
fn begins_like(line: &str, pattern: &str) -> bool {
    let (start, later) = pattern.split_once('…').unwrap_or((pattern, ""));
    line.strip_prefix(start)
        .is_some_and(|rest| rest.contains(later))
}

/// Returns the first words of the first two rows of a text diagram, which are processes and their lifelines.
fn row_starts(text: &str) -> impl Iterator<Item = Option<&str>> {
    text.lines()
        .take(2)
        .map(|row| row.split_whitespace().next())
}

/// Returns whether a text is a scenario that exporting would not change.
fn is_as_exported(text: &str) -> bool {
    let (Ok(scenario), Ok(authoring)) = (Scenario::parse_json(text), Authoring::parse(text)) else {
        return false;
    };
    authoring.to_json(&scenario).lines().eq(text.lines())
}

/// Returns whether an export with this name and text may replace the text that was `found` in a folder.
pub fn is_earlier_export(found: &str, name: &str, text: &str) -> bool {
    // Comparing lines ignores what Git does to line endings.
    if found.lines().eq(text.lines()) {
        return true;
    }
    if let Some(line) = found.lines().find(|line| line.starts_with(CHECKSUM)) {
        return line == checksum_line(found.lines().filter(|other| *other != line));
    }
    if extension(name) == "txt" {
        return row_starts(found).eq(row_starts(text));
    }
    if extension(name) == "json" && is_as_exported(found) {
        return true;
    }
    let Some((_, patterns)) = OPENINGS.iter().find(|(known, _)| *known == extension(name)) else {
        return false;
    };
    let mut lines = found.lines();
    patterns
        .iter()
        .all(|pattern| lines.next().is_some_and(|line| begins_like(line, pattern)))
}
