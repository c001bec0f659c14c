//! Hands a user's JavaScript file over to the code editor, which is a separate build of the page.

use crate::app::browser::dom::is_framed;
use crate::app::browser::storage::{HANDOVER, tab_storage};
use crate::scenario::limits;
use crate::scenario::sniff::is_program;

/// If a file is a program or a scenario with one, navigates to the code editor and returns `true`.
pub fn opens_in_editor(name: &str, text: &str) -> bool {
    let go = || {
        let (window, file) = (web_sys::window()?, format!("{name}\n{text}"));
        tab_storage()?.set_item(HANDOVER, &file).ok()?;
        window.location().assign("./?code=file").ok()
    };
    text.len() <= limits::FILE && is_program(name, text) && !is_framed() && go().is_some()
}
