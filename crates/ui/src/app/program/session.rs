//! The hook that sets up the page for users' JavaScript programs.

use std::rc::Rc;

use yew::prelude::*;

use super::{glue, navigation, pane, saving};
use crate::app::shell::launch::Extras;
use crate::app::state::Page;
use crate::view::address::Wanted;

/// Connects the page to the code editor, the workers, the browser's storage and the URL.
#[hook]
pub fn use_session(page: &UseReducerHandle<Page>, wanted: &Rc<Wanted>) -> Extras {
    let dispatch = page.dispatcher();
    glue::use_workers(page, &dispatch);
    pane::use_editor(page, &dispatch);
    let unsaved = saving::use_saving(page, &dispatch);
    navigation::use_navigation(page, &dispatch, wanted);
    Extras {
        before: pane::pane(page, &dispatch, unsaved),
        ..Extras::default()
    }
}
