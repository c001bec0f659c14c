//! Two small pieces of markup for the built-in protocols: the state of a process in its popover, and the button of a
//! notice about a saved session that could not be restored.

use yew::prelude::*;

use super::session::storage::{session_of_other_page, unreadable_session};
use crate::app::browser::focus::focus_stage;
use crate::app::look::Look;
use crate::app::session::file::save;
use crate::app::state::{Action, Dispatch, Notice, NoticeAction, Offer, OpenAction};
use crate::app::widgets::buttons::plain_button;
use crate::base::{ProcessId, t};
use crate::simulation::{Cluster, Process, Setup};
use crate::view::server::{Status, lease_lines};

/// Draws the state of a process as a list.
pub fn condition(setup: &Setup, cluster: &Cluster, id: ProcessId, process: &Process) -> Html {
    let look = Look::new(setup, cluster);
    let mut lines = look.condition(id, process);
    lines.extend(lease_lines(cluster, &look.names, id));
    let status = Status::of(cluster, id, None).filter(|_| process.up);
    lines.splice(..0, status.map(|it| it.title(&look.names)));
    if lines.is_empty() {
        return html! { <p class="nothing">{ t!("It has done nothing yet.") }</p> };
    }
    html! { <ul>{ for lines.iter().map(|line| html! { <li>{ look.phrase(line) }</li> }) }</ul> }
}

/// Draws the button of a notice about a saved session that could not be read, or that another tab has replaced.
pub fn recovery_offer(notice: &Notice, dispatch: &Dispatch) -> Html {
    match notice.offers {
        Offer::SaveUnreadable => {
            let name = "paxos-session-put-aside.json";
            let onclick = Callback::from(move |_: MouseEvent| {
                if let Some(text) = unreadable_session() {
                    save(name, "application/json", &text);
                }
            });
            plain_button(t!("Save it as a file").into(), onclick)
        }
        Offer::OpenOther => {
            let (dispatch, id) = (dispatch.clone(), notice.id);
            let onclick = Callback::from(move |_: MouseEvent| {
                focus_stage();
                dispatch.dispatch(Action::Notice(NoticeAction::Dismiss(id)));
                if let Some(text) = session_of_other_page() {
                    let name = t!("The saved session").into();
                    dispatch.dispatch(Action::Open(OpenAction::Files {
                        files: vec![(name, Ok(text))],
                        left: 0,
                    }));
                }
            });
            plain_button(t!("Open it here too").into(), onclick)
        }
        _ => Html::default(),
    }
}
