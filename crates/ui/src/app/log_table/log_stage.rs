//! The *stage* of a replicated log: the *canvas*, which is the picture of the cluster, with the log and its clients
//! beside or below it.

use std::rc::Rc;

use yew::prelude::*;

use super::TablePlace;
use super::clients::{timeline, verdict};
use super::figures::figure;
use crate::app::browser::identity::ByAddress;
use crate::app::browser::size::use_size;
use crate::app::parts::PARTS;
use crate::app::playback::painter::Painter;
use crate::app::stage::{Stage, StageProps};
use crate::app::state::log_room::Room;
use crate::app::state::{CoursePosition, Dispatch, Editing, Page};
use crate::app::widgets::calm::throttled;
use crate::base::t;
use crate::history::Run;
use crate::scenario::Scenario;
use crate::view::ledger::Ledger;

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
        return (PARTS.stage.log_stage)(page, painter, dispatch, svg);
    }
    let shared = match place {
        TablePlace::Beside if page.shows_ballots() => Some("with-table"),
        TablePlace::Behind if page.are_ballots_in_front() => Some("turned"),
        _ => None,
    };
    // The canvas stays mounted while the table comes and goes, so that its processes stay where they are.
    html! {
        <div class={classes!(PARTS.stage.stage_class, shared)}>
            <div class="canvas"><Stage page={page.clone()} painter={painter.clone()} dispatch={dispatch.clone()} svg={svg.clone()} /></div>
            if shared.is_some() { { (PARTS.stage.ballot_panel)(page, painter, dispatch) } }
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
    let StageProps {
        page,
        painter,
        dispatch,
        ..
    } = props;
    let place = use_node_ref();
    let size = use_size(&place);
    let reader = use_mut_ref(R::default);
    let run = &*page.run();
    // A lesson shows only what its notes explain. That leaves out the clients' timeline.
    let is_in_course = |lesson: &Scenario| CoursePosition::is_in_course(&lesson.id);
    let is_guided = page.follows_notes() && page.lesson().is_some_and(is_in_course);
    let specs = &run.scenario().setup.processes;
    let clients = specs.iter().filter(|spec| spec.roles.client).count();
    let lanes = (!is_guided).then_some(clients);
    let rest = height_of_rest(run, lanes);
    let room = Room::on_stage(size.width, size.height, specs.len() - clients, rest);
    let class = classes!(
        "table-stage",
        "log-stage",
        room.is_stacked.then_some("stacked"),
        room.font.1,
        is_guided.then_some("guided"),
        (is_guided && page.guide().is_some_and(|it| it.hides_leader)).then_some("leaderless")
    );
    let painter = painter.0.clone();
    let ledger = throttled(page, dispatch, move |page, _| {
        let (run, mut reader) = (&*page.run(), reader.borrow_mut());
        let (ledger, trouble) = (reader.read(run), R::trouble(run));
        html! {
            <div class="ledger">
                <div class="sheets" role="group" aria-label={t!("Replicated log and clients")} tabindex="0">
                    if let Some(drawn) = page.shown_by_note().and_then(|it| it.figure) {
                        { figure(drawn) }
                    } else {
                        { R::table(page, run, ledger, &painter, room) }
                    }
                    if !is_guided { { timeline(run, ledger, room.width_for_clients()) } }
                </div>
                if !is_guided || trouble.1.is_some() { { verdict(run, ledger, trouble) } }
            </div>
        }
    });
    html! { <div {class} ref={place}><div class="canvas"><Stage ..props.clone() /></div>{ ledger }</div> }
}

/// Returns the height of everything in the log but the servers' rows: the headings and the legend, the row of voters,
/// and, if clients are shown, this many lanes with their heading and verdict.
fn height_of_rest(run: &Run, lanes: Option<usize>) -> f64 {
    let window = run.scenario().setup.extensions.window;
    let voters = if window.is_some() { 16.0 } else { 0.0 };
    let clients = match lanes {
        None => 0.0,
        // The verdict keeps its room, so that nothing moves when it appears.
        Some(0) => 18.0,
        Some(lanes) => 26.0 * lanes.min(4) as f64 + 50.0,
    };
    40.0 + voters + clients
}
