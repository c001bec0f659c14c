//! Buttons that give a command; off, with the reason, when it would change nothing.

use yew::prelude::*;

use crate::history::RunId;
use crate::simulation::{Cluster, Command, refusal};

use crate::app::browser::focus::focus_soon;
use crate::app::state::{
    Action, ClusterAction, Dispatch, HistoryAction, NarrateAction, NoticeAction,
};

/// A button for a command.
pub fn command_button(
    cluster: &Cluster,
    dispatch: &Dispatch,
    command: Command,
    label: impl Into<AttrValue>,
) -> Html {
    let why = cluster.check(&command).err().map(refusal);
    button(
        dispatch,
        Action::Cluster(ClusterAction::Do(command)),
        why,
        label.into(),
        None,
    )
}

/// A button for any action; off, if there is a reason, which it says when it is pressed.
pub fn button(
    dispatch: &Dispatch,
    action: Action,
    off: Option<&'static str>,
    label: AttrValue,
    name: Option<AttrValue>,
) -> Html {
    let onclick = press(dispatch, action, off);
    html! {
        // Not `disabled`: such a button loses the focus, and says nothing when it is pressed.
        <button type="button" aria-disabled={off.is_some().to_string()} title={off} aria-label={name} {onclick}>
            { label }
        </button>
    }
}

/// What a button does when it is pressed: if there is a reason why it is off, it says that.
pub fn press(
    dispatch: &Dispatch,
    action: Action,
    off: Option<&'static str>,
) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_: MouseEvent| {
        dispatch.dispatch(match off {
            None => action.clone(),
            // Not everybody has a mouse that could rest on the button.
            Some(why) => Action::Notice(NoticeAction::Explain(why)),
        });
    })
}

/// The sign on a button.
pub fn shape_icon(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg> }
}

/// Shows a run with its notes in the editor.
pub fn edit_notes(dispatch: &Dispatch, run: RunId) -> Callback<MouseEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |_| {
        dispatch.dispatch(Action::History(HistoryAction::ShowRun(run)));
        dispatch.dispatch(Action::Narrate(NarrateAction::Edit(true)));
        focus_soon(".add-note");
    })
}
