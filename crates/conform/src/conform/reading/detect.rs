//! Distinguishes a trace (the logged steps of a user's implementation) from the playground's own files, scenarios and
//! saved sessions, by the start of its text. This is the only part of trace validation that is compiled into the web
//! page's main module.

use super::shorthand::is_shorthand;

/// Returns whether a text that begins like this is a trace, rather than a scenario or a session. The text may be a gzip
/// or UTF-16 file that was decoded as UTF-8.
pub fn is_log(begin: &str) -> bool {
    let text = begin.replace('\0', "");
    let has = |marks: &[&str]| marks.iter().any(|mark| text.contains(mark));
    // A scenario has a version and processes, and a session a version and runs.
    if has(&["\"version\""])
        && has(&["\"processes\"", "\"runs\""])
        && !has(&["\"node\"", "\"acceptors\""])
    {
        return false;
    }
    // Typical fragments of each format: JSON and logfmt steps, simulator events, ITF (from Quint and Apalache), one
    // JSON object per line, ShiViz logs, and the output of the model checker TLC.
    let marks = [
        "\"paxos\":",
        "\"step\"",
        "step=",
        "\\\"step",
        "\"ballot\"",
        "\"event\"",
        "\"states\"",
        "\"#meta\"",
        "}\n{\"",
        "}\r{\"",
        "}\r\n{\"",
        "(?<host>",
        "State 1:",
        "TLC2",
        "@!@!@",
        "Error: Invariant",
    ];
    let mut lines = text
        .split(['\n', '\r'])
        .filter(|line| !line.trim().is_empty() && !line.starts_with('`'));
    // A gzip file begins with the byte 0x1f.
    text.starts_with('\u{1f}') || has(&marks) || lines.next().is_some_and(is_shorthand)
}
