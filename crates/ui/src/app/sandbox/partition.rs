//! The bar of the tool that partitions the network: a hint, and buttons that pick the processes for one side.

use yew::prelude::*;

use crate::base::{ProcessId, t};
use crate::simulation::{Command, shorten_name};

use crate::app::browser::focus::focus_soon;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, StageItem, Tool, ViewAction};
use crate::app::widgets::buttons::press;

/// Draws the bar while the tool is in use.
pub fn partition_bar(page: &Page, dispatch: &Dispatch) -> Html {
    if page.stage.tool != Tool::Partition {
        return Html::default();
    }
    let session = page.session.borrow();
    let (setup, cluster) = (&session.run().scenario().setup, session.run().cluster());
    let ids = || cluster.processes().map(|(id, _)| id);
    let side = |id: ProcessId| {
        let pick = Action::View(ViewAction::Select(Some(StageItem::Process(id))));
        html! {
            <button type="button" translate="no" aria-pressed={page.stage.picked.contains(&id).to_string()} onclick={press(dispatch, pick, None)}>
                { shorten_name(&setup.spec(id).name, 12) }
            </button>
        }
    };
    // List the processes in the order in which they are drawn: proposers and clients, acceptors, learners.
    let column = |id: ProcessId| match setup.spec(id).roles {
        roles if roles.acceptor => 1,
        roles if roles.can_be_asked() => 0,
        _ => 2,
    };
    let listed =
        (0..3).flat_map(|wanted| ids().filter(move |&id| column(id) == wanted && page.has(id)));
    let (there, here): (Vec<_>, Vec<_>) = ids().partition(|id| page.stage.picked.contains(id));
    let off =
        (here.is_empty() || there.is_empty()).then_some(t!("pick the processes on one side first"));
    let groups = vec![here, there];
    let split = press(
        dispatch,
        Action::Cluster(ClusterAction::Do(Command::Partition { groups })),
        off,
    );
    let onclick = Callback::from(move |event: MouseEvent| {
        // The bar is about to disappear, so move a keyboard user's focus. A click with `detail` 0 comes from a key.
        if off.is_none() && event.detail() == 0 {
            focus_soon(".status button");
        }
        split.emit(event);
    });
    html! {
        <div class="sides" role="group" aria-labelledby="sides-hint">
            <p id="sides-hint">{ t!("Draw a line across the stage, or pick one side:") }</p>
            { for listed.map(side) }
            <button type="button" class="splits" aria-disabled={off.is_some().to_string()} {onclick}>{ t!("Split") }</button>
        </div>
    }
}
