//! The parts of the status line that every protocol has: the result of a step, and suggested actions.

use yew::prelude::*;

use crate::app::browser::focus::focusing;
use crate::app::look::Look;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, ViewAction};
use crate::app::widgets::buttons::{first_click, plain_button, press};

/// Draws a button for each labeled action.
pub fn suggestions(dispatch: &Dispatch, moves: Vec<(String, Action)>) -> Html {
    let offer = |(label, action): (String, Action)| {
        // The button is about to disappear. Focus the next step of building a cluster, the tab that it opens, or Play.
        let is_addition = matches!(action, Action::Cluster(ClusterAction::Add(..)));
        let next = match action {
            Action::View(ViewAction::ShowTab(_)) => "#tab-panel input",
            _ => ".controls .primary, .bar .primary, .walk .next",
        };
        let onclick = press(dispatch, action);
        // Users add several processes with a burst of clicks.
        let onclick = if is_addition {
            onclick.reform(focusing(
                ".value-fields .vacant input, .status button:not(.asks), .controls .primary",
            ))
        } else {
            first_click(onclick.reform(focusing(next)))
        };
        plain_button(label.into(), onclick)
    };
    moves.into_iter().map(offer).collect()
}

/// Draws what the user's last step did. Screen readers hear that from the page's announcements instead.
pub fn step_line(page: &Page, look: &Look) -> Option<Html> {
    let step = page.step_sentence()?;
    Some(html! { <p class="open step" aria-hidden="true">{ look.phrase(&step) }</p> })
}
