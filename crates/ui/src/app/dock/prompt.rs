//! Says what the active tool waits for, in the place of the status line.

use yew::prelude::*;

use crate::app::browser::focus::{focus_soon, focusing_stage};
use crate::app::state::{Action, ClusterAction, Dispatch, Page, Tool, ViewAction};
use crate::app::widgets::buttons::{plain_button, press, press_unless};
use crate::base::t;
use crate::simulation::Command;

/// Draws the prompt. Its live region is always present, so that screen readers announce a new one.
pub fn prompt(page: &Page, dispatch: &Dispatch) -> Html {
    let says = match page.stage.tool {
        Tool::Drag => return html! { <div class="prompt"><p aria-live="polite" /></div> },
        Tool::Crash => t!("Pick a process to crash, or a crashed one to restart."),
        Tool::Drop if page.has_messages_under_way() => t!("Pick the message to drop."),
        Tool::Drop => t!("No message is in flight. Propose a value, or rewind."),
        Tool::Partition => t!("Draw a line across the cluster, or pick the processes of one side."),
    };
    let cancel = press(dispatch, Action::View(ViewAction::SetTool(Tool::Drag)));
    html! {
        <div class="prompt asking">
            <p aria-live="polite">{ says }</p>
            if page.stage.tool == Tool::Partition { { split_button(page, dispatch) } }
            { plain_button(t!("Cancel").into(), cancel.reform(focusing_stage)) }
        </div>
    }
}

/// Draws the button that separates the picked processes from the rest. Until one is picked, it heals any cut.
fn split_button(page: &Page, dispatch: &Dispatch) -> Html {
    let run = &*page.run();
    let ids = run.cluster().processes().map(|(id, _)| id);
    let (there, here): (Vec<_>, Vec<_>) = ids.partition(|id| page.stage.picked.contains(id));
    let off =
        (here.is_empty() || there.is_empty()).then_some(t!("pick the processes on one side first"));
    let heal = Command::Heal { link: None };
    if there.is_empty() && run.cluster().check(&heal).is_ok() {
        let onclick = press(dispatch, Action::Cluster(ClusterAction::Do(heal)));
        return plain_button(t!("Heal").into(), onclick.reform(focusing_stage));
    }
    let groups = vec![here, there];
    let split = Action::Cluster(ClusterAction::Do(Command::Partition { groups }));
    let onclick = press_unless(dispatch, split, off).reform(|event: MouseEvent| {
        // A click with `detail` 0 comes from a key. The status line then offers Heal.
        if event.detail() == 0 {
            focus_soon(".moves > button:last-child, .status > button");
        }
        focusing_stage(event)
    });
    html! {
        <button type="button" class="primary" aria-disabled={off.is_some().to_string()} {onclick}>{ t!("Split") }</button>
    }
}
