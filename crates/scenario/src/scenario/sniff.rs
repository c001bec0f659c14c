//! Tells programs from other files, for the command line and the page alike.

use super::json::{self, Json};

/// Whether a file is a program, or a scenario that has one.
pub fn is_program(name: &str, text: &str) -> bool {
    let extension = name.rsplit_once('.').map(|(_, it)| it.to_ascii_lowercase());
    if matches!(extension.as_deref(), Some("js" | "mjs" | "cjs" | "ts")) {
        return true;
    }
    if !is_json(text) {
        // A trace in plain text can mention proposals too, but it does not declare them.
        let declarations = [
            "function propose",
            "const propose",
            "let propose",
            "var propose",
        ];
        return declarations.into_iter().any(|it| text.contains(it));
    }
    match json::parse(text).map(|tree| tree.json) {
        Ok(Json::Object(fields)) => fields.iter().any(|(name, _)| name == "program"),
        _ => false,
    }
}

/// Whether a text starts like a JSON object.
pub fn is_json(text: &str) -> bool {
    let rest = text
        .trim_start_matches('\u{feff}')
        .trim_start()
        .strip_prefix('{');
    rest.is_some_and(|rest| rest.trim_start().starts_with(['"', '}']))
}
