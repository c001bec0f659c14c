//! The stage of a Multi-Paxos run: the canvas, with the log and the clients beside or below it.

use yew::prelude::*;

use crate::view::ledger::Ledger;

use super::clients::{timeline, verdict};
use super::table::{Room, table};
use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::playback::painter::Painter;
use crate::app::stage::{Stage, StageProps};
use crate::app::state::{Dispatch, Page};

/// On a narrower stage the log is below the canvas.
const SIDE_BY_SIDE: f64 = 560.0;
/// The share of the width that the log has beside the canvas, and of the height below it.
const SHARE: f64 = 0.46;

/// The stage of a page.
pub fn stage_of(
    page: &Page,
    painter: &ByAddress<Painter>,
    dispatch: &Dispatch,
    svg: &NodeRef,
) -> Html {
    let props = StageProps {
        page: page.clone(),
        painter: painter.clone(),
        dispatch: dispatch.clone(),
        svg: svg.clone(),
    };
    match page.profile().has_panel {
        true => html! { <LogStage ..props /> },
        false => html! { <Stage ..props /> },
    }
}

#[component]
fn LogStage(props: &StageProps) -> Html {
    let StageProps { page, painter, .. } = props;
    let place = use_node_ref();
    let size = use_size(&place);
    let ledger = use_mut_ref(Ledger::default);
    let session = page.session.borrow();
    let run = session.run();
    ledger.borrow_mut().update(run);
    let ledger = ledger.borrow();
    let is_stacked = size.width < SIDE_BY_SIDE;
    let room = match is_stacked {
        true => Room {
            width: size.width,
            height: size.height * SHARE,
        },
        false => Room {
            width: size.width * SHARE,
            height: size.height,
        },
    };
    html! {
        <div class={classes!("log-stage", is_stacked.then_some("stacked"))} ref={place}>
            <div class="canvas"><Stage ..props.clone() /></div>
            <div class="ledger">
                <div class="sheets" role="group" aria-label="Replicated log and clients" tabindex="0">
                    { table(page, run, &ledger, &painter.0, room) }
                    { timeline(run, &ledger, room.width) }
                </div>
                { verdict(run, &ledger) }
            </div>
        </div>
    }
}
