//! Reading a scenario.

use std::fs::File;
use std::io::{self, ErrorKind, Read as _};
use std::path::Path;

use paxos_playground::scenario::{BUILT_IN, Scenario, built_in, limits};

use super::suggest::hint;

/// A file of this name, or else the built-in scenario with this id.
pub fn read(source: &Path) -> Result<Scenario, String> {
    let name = source.display();
    let said = |why: &dyn std::fmt::Display| format!("{name}: {why}");
    let known = source.to_str().and_then(built_in);
    // One byte more than allowed is enough to see that it is too much.
    let limit = limits::FILE as u64 + 1;
    let mut bytes = Vec::new();
    let length = if source == Path::new("-") {
        io::stdin().take(limit).read_to_end(&mut bytes)
    } else {
        match File::open(source) {
            Ok(file) => file.take(limit).read_to_end(&mut bytes),
            Err(error) if error.kind() == ErrorKind::NotFound => {
                // A file of that name comes first: whoever has one means it.
                return known.ok_or_else(|| {
                    let ids = BUILT_IN.iter().map(|(id, _)| *id);
                    let hint = hint(&source.to_string_lossy(), ids);
                    said(&format_args!("no such file or built-in scenario{hint}"))
                });
            }
            // The file is there and cannot be read, so it is not the built-in scenario that is
            // meant.
            Err(error) => Err(error),
        }
    };
    if let Err(error) = length {
        return Err(said(&error));
    }
    if bytes.len() > limits::FILE {
        let limit = limits::FILE;
        return Err(said(&format_args!(
            "the scenario exceeds the limit of {limit} bytes"
        )));
    }
    Scenario::from_bytes(&bytes).map_err(|why| said(&why))
}

/// Writes a scenario to where `--save` says.
pub fn save_scenario(path: &Path, scenario: &Scenario) -> Result<(), String> {
    let written = std::fs::write(path, scenario.to_json());
    written.map_err(|why| format!("--save: {}: {why}", path.display()))
}
