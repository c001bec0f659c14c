//! Concatenates the modules of the harness into one scope, so that the engine needs no module loader. Lines of comments
//! are left out, because the page downloads the result.

use std::{env, fs, io, path::Path};

/// The modules, in the order in which they are evaluated.
const MODULES: [&str; 24] = [
    "budget",
    "step",
    "meter",
    "sorting",
    "realm",
    "promises",
    "scopes",
    "instrument",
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
    "variables",
    "status",
    "cluster",
    "contract",
    "stored",
    "main",
];

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=harness");
    let mut script = String::new();
    for module in MODULES {
        // The text that ends the import or the comment in which the line lies.
        let mut closer = None;
        for line in fs::read_to_string(format!("harness/{module}.js"))?
            .lines()
            .map(str::trim)
        {
            if line.starts_with("import ") {
                closer = Some(";");
            } else if line.starts_with("/**")
                && line
                    .split_once("*/")
                    .is_none_or(|(_, code)| code.is_empty())
            {
                closer = Some("*/");
            }
            if closer.is_none() && !line.starts_with("//") {
                script.extend([line.trim_start_matches("export "), "\n"]);
            }
            closer.take_if(|closer| line.ends_with(*closer));
        }
    }
    fs::write(
        Path::new(&env::var_os("OUT_DIR").expect("Cargo sets it")).join("harness.js"),
        script,
    )
}
