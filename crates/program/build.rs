//! Concatenates the modules of the harness into one scope, so that the engine needs no module loader. Comments are left
//! out, because the page downloads the result.

use std::{env, fs, io, path::Path};

/// The modules, in the order in which they are evaluated.
const MODULES: [&str; 26] = [
    "budget",
    "step",
    "meter",
    "sorting",
    "realm",
    "promises",
    "scopes",
    "instrument",
    "tracing",
    "spelling",
    "compile",
    "snapshot",
    "show",
    "failure",
    "codec",
    "process",
    "instance",
    "live",
    "order",
    "changes",
    "variables",
    "status",
    "cluster",
    "contract",
    "stored",
    "main",
];

/// Removes the JSDoc comments. No string in the harness contains their opening.
fn without_jsdoc(source: &str) -> String {
    let mut pieces = source.split("/**");
    let first = pieces.next();
    let rest = pieces.map(|piece| piece.split_once("*/").expect("a comment is closed").1);
    first.into_iter().chain(rest).collect()
}

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=harness");
    let mut script = String::new();
    for module in MODULES {
        let source = fs::read_to_string(format!("harness/{module}.js"))?;
        let mut is_import = false;
        for line in without_jsdoc(&source).lines().map(str::trim) {
            is_import |= line.starts_with("import ");
            if !is_import && !line.is_empty() && !line.starts_with("//") {
                script.extend([line.trim_start_matches("export "), "\n"]);
            }
            is_import &= !line.ends_with(';');
        }
    }
    fs::write(
        Path::new(&env::var_os("OUT_DIR").expect("Cargo sets it")).join("harness.js"),
        script,
    )
}
