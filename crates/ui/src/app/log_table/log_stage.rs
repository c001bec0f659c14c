//! The *stage* of a replicated log: the *canvas*, which is the picture of the cluster, with the log and its clients
//! beside or below it.

use std::rc::Rc;

use yew::prelude::*;

use super::TablePlace;
use super::clients::{timeline, verdict};
use super::grid::Room;
use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::parts::PARTS;
use crate::app::playback::painter::Painter;
use crate::app::stage::{Stage, StageProps};
use crate::app::state::{Build, Dispatch, Page};
use crate::history::Run;
use crate::view::ledger::Ledger;

/// The stage width in pixels below which the log goes under the canvas.
const SIDE_BY_SIDE: f64 = 560.0;
/// The log's fraction of the stage's height if it is below the canvas, as in `log.css`.
const STACKED_SHARE: f64 = 0.4;
/// Its fraction of the stage's width if it is beside the canvas.
const SHARE: f64 = 0.46;

/// Draws a page's stage, with the table that its protocol has: the replicated log (`has_panel`), the ballot table, or
/// none.
pub fn stage_of(
    page: &Page,
    painter: &ByAddress<Painter>,
    dispatch: &Dispatch,
    svg: &NodeRef,
    place: TablePlace,
) -> Html {
    if page.profile().has_panel {
        return (PARTS.log_stage)(page, painter, dispatch, svg);
    }
    let shared = match place {
        TablePlace::Beside if page.shows_ballots() => Some("with-table"),
        TablePlace::Behind if page.are_ballots_in_front() => Some("turned"),
        _ => None,
    };
    // The canvas stays mounted while the table comes and goes, so that its processes stay where they are.
    html! {
        <div class={classes!(PARTS.stage_class, shared)}>
            <div class="canvas"><Stage page={page.clone()} painter={painter.clone()} dispatch={dispatch.clone()} svg={svg.clone()} /></div>
            if shared.is_some() { { (PARTS.ballot_panel)(page, painter, dispatch) } }
        </div>
    }
}

/// Reads a protocol's replicated log from a run.
pub trait LogReader: Default + 'static {
    /// Reads the run's new events, and returns what the clients have sent and received.
    fn read(&mut self, run: &Run) -> &Ledger;

    /// Returns whether a property is violated, and describes the conflict unless the status line does.
    fn trouble(run: &Run) -> (bool, Option<String>);

    /// Draws the table, with as many of the newest slots as fit.
    fn table(page: &Page, run: &Run, ledger: &Ledger, painter: &Rc<Painter>, room: Room) -> Html;
}

/// Draws the stage of a replicated log.
pub fn log_stage<R: LogReader>(
    page: &Page,
    painter: &ByAddress<Painter>,
    dispatch: &Dispatch,
    svg: &NodeRef,
) -> Html {
    html! { <LogStage<R> page={page.clone()} painter={painter.clone()} dispatch={dispatch.clone()} svg={svg.clone()} /> }
}

#[component]
fn LogStage<R: LogReader>(props: &StageProps) -> Html {
    let StageProps { page, painter, .. } = props;
    let place = use_node_ref();
    let size = use_size(&place);
    let reader = use_mut_ref(R::default);
    let session = page.session.borrow();
    let run = session.run();
    let mut reader = reader.borrow_mut();
    let ledger = reader.read(run);
    let is_stacked = size.width < SIDE_BY_SIDE;
    let room = match is_stacked {
        true => Room {
            width: size.width,
            height: size.height * STACKED_SHARE,
        },
        false => Room {
            width: size.width * SHARE,
            height: size.height,
        },
    };
    html! {
        <div class={classes!("table-stage", "log-stage", is_stacked.then_some("stacked"))} ref={place}>
            <div class="canvas"><Stage ..props.clone() /></div>
            <div class="ledger">
                <div class="sheets" role="group" aria-label="Replicated log and clients" tabindex="0">
                    { R::table(page, run, ledger, &painter.0, room) }
                    { timeline(run, ledger, room.width) }
                </div>
                { verdict(run, ledger, R::trouble(run)) }
            </div>
        </div>
    }
}
