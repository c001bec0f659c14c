//! Hands a program over to the code editor, which is another page.

use crate::app::browser::dom::is_framed;
use crate::scenario::limits;

/// The entry of the session storage that `www/code/library.js` reads.
const HANDOVER: &str = "paxos-code-file";

/// If a file is a program or a scenario with one, goes to the editor and returns `true`.
pub fn opens_in_editor(name: &str, text: &str) -> bool {
    let is_scenario = text.contains("\"processes\"");
    let is_program = match is_scenario {
        true => text.contains("\"program\":"),
        false => name.ends_with(".js") || text.contains("function propose("),
    };
    let go = || {
        let window = web_sys::window()?;
        let storage = window.session_storage().ok()??;
        storage
            .set_item(HANDOVER, &format!("{name}\n{text}"))
            .ok()?;
        window.location().assign("./?code=file").ok()
    };
    is_program && text.len() <= limits::FILE && !is_framed() && go().is_some()
}
