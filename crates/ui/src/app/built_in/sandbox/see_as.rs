//! The switch between seeing everything and seeing only what one process knows.

use yew::prelude::*;

use crate::app::widgets::buttons::IconButton;
use crate::base::{ProcessId, t};
use crate::history::Run;

use crate::app::sandbox::cards::card_name;
use crate::app::state::{Action, Dispatch, Page, ViewAction};

/// Draws the switch, for the popover of a process.
pub fn see_as_button(page: &Page, run: &Run, dispatch: &Dispatch, id: ProcessId) -> Html {
    let is_seen = page.seen_as(run) == Some(id);
    let (label, next): (String, _) = match is_seen {
        true => (t!("See everything").into(), None),
        false => {
            let name = card_name(&run.scenario().setup, id);
            (t!("What {name} knows"), Some(id))
        }
    };
    IconButton::new(icondata_lu::LuEye, label)
        .sending(dispatch, Action::View(ViewAction::SeeAs(next)))
}
