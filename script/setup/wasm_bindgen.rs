//! The `wasm-bindgen` command with only the options that the site's build passes. `script/bootstrap` compiles it if it
//! cannot download the real one, most of whose dependencies belong to its test runner. To compile it again after
//! an edit, delete `wasm-bindgen-*` in the tools folder.

use std::error::Error;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let (mut bindgen, mut folder) = (Bindgen::new(), None);
    // The command's defaults differ from the library's.
    bindgen.typescript(true).omit_default_module_path(false);
    for argument in std::env::args().skip(1) {
        match argument.split_once('=').unwrap_or((&argument, "")) {
            ("--version", "") => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            ("--out-dir", path) => folder = Some(path.to_owned()),
            ("--out-name", name) => _ = bindgen.out_name(name),
            ("--target", "web") => _ = bindgen.web(true)?,
            ("--no-typescript", "") => _ = bindgen.typescript(false),
            ("--no-demangle", "") => _ = bindgen.demangle(false),
            ("--remove-name-section", "") => _ = bindgen.remove_name_section(true),
            _ if argument.starts_with('-') => {
                return Err(format!("script/setup/wasm_bindgen.rs lacks {argument}").into());
            }
            _ => _ = bindgen.input_path(&argument),
        }
    }
    Ok(bindgen.generate(folder.ok_or("--out-dir is missing")?)?)
}
