//! The sandbox's tools: adding processes, partitioning the network, injecting random faults, and arranging and zooming
//! the picture of the cluster.

use yew::prelude::*;

use super::palette::Palette;
use crate::app::browser::focus::focus_soon;
use crate::app::state::{Action, ClusterAction, Dispatch, Page, Tool, ViewAction};
use crate::app::widgets::buttons::{button, press};
use crate::base::t;
use crate::view::geometry::Point;

/// The zoom factor of one button press.
pub const ZOOM_STEP: f64 = 1.4;

/// Returns the action that zooms by this factor around the center.
pub fn zoom(page: &Page, by: f64) -> Action {
    Action::View(ViewAction::SetView(
        page.stage.view.zoomed(by, Point { x: 0.5, y: 0.5 }),
    ))
}

/// Draws the palette and the partition tool, which are always visible, and the chaos switch if the page shows it beside
/// them.
pub fn build_tools(page: &Page, dispatch: &Dispatch, svg: &NodeRef) -> Html {
    let is_partitioning = page.stage.tool == Tool::Partition;
    let toggle = {
        let dispatch = dispatch.clone();
        let other = if is_partitioning {
            Tool::Drag
        } else {
            Tool::Partition
        };
        Callback::from(move |event: MouseEvent| {
            // With a pointer, the user partitions the network by drawing a line across it. A keyboard user, whose click
            // has `detail` 0, cannot do that, so focus the buttons that pick each process's side.
            if event.detail() == 0 {
                focus_soon(".sides button");
            }
            dispatch.dispatch(Action::View(ViewAction::SetTool(other)));
        })
    };
    html! {
        <div class="build">
            <Palette page={page.clone()} dispatch={dispatch.clone()} svg={svg.clone()} />
            <button type="button" aria-pressed={is_partitioning.to_string()} onclick={toggle}
                title={t!("Split the network in two (X)")}>{ t!("Partition") }</button>
            if page.has_chaos_switch_in_view() { { chaos(page, dispatch) } }
        </div>
    }
}

/// Draws the switch that injects random faults.
pub fn chaos(page: &Page, dispatch: &Dispatch) -> Html {
    let on = page.has_chaos(page.session.borrow().run());
    let onclick = press(
        dispatch,
        Action::Cluster(ClusterAction::SetChaos(!on)),
        None,
    );
    html! {
        <button type="button" class="chaos" aria-pressed={on.to_string()} {onclick}
            title={t!("Inject random faults until an invariant is violated")}>{ t!("Chaos") }</button>
    }
}

/// Draws the buttons for tidying up and zooming.
pub fn view_tools(page: &Page, dispatch: &Dispatch) -> Html {
    let reached = |scale: f64, why: &'static str| (page.stage.view.scale == scale).then_some(why);
    let whole = reached(1.0, t!("everything is shown"));
    let close = reached(crate::view::frame::CLOSEST, t!("this is the maximum zoom"));
    html! {
        <div class="zoom" role="group" aria-label={t!("View")}>
            { button(dispatch, Action::Cluster(ClusterAction::Tidy), None, t!("Tidy").into(), Some(t!("Tidy up: arrange all processes").into())) }
            { button(dispatch, zoom(page, 1.0 / ZOOM_STEP), whole, "−".into(), Some(t!("Zoom out").into())) }
            { button(dispatch, zoom(page, ZOOM_STEP), close, "+".into(), Some(t!("Zoom in").into())) }
            { button(dispatch, zoom(page, 0.01), whole, t!("Fit").into(), Some(t!("Fit: show everything").into())) }
        </div>
    }
}
