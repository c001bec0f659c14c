//! The *stage* with a ballot table: the *canvas*, which is the picture of the cluster, with the table beside or below
//! it.

use std::rc::Rc;

use yew::prelude::*;

use super::ballots::{Ballots, ballots, reply};
use crate::app::browser::dom::window_size;
use crate::app::browser::identity::ByScenario;
use crate::app::browser::size::use_size;
use crate::app::playback::painter::Painter;
use crate::app::stage::{Stage, StageProps};
use crate::app::widgets::cached::cached;
use crate::simulation::MessageId;
use crate::view::address::Controls;
use crate::view::lecture::magnification;

/// The stage width in pixels below which the ballot table goes under the canvas.
const BALLOTS_BESIDE: f64 = 640.0;
/// The minimum width of the ballot table beside the canvas, its fraction of the stage's width, and its maximum width,
/// as in `log.css`.
const BALLOTS: (f64, f64, f64) = (266.0, 0.27, 420.0);
/// The part of the table's width that the acceptors' names and the margins take, in pixels.
const NAMES: f64 = 32.0;

/// The stage with its ballot table. The canvas stays mounted while the table comes and goes, so that it keeps the focus
/// and a drag in progress.
#[component]
pub fn BallotStage(props: &StageProps) -> Html {
    let StageProps {
        page,
        painter,
        dispatch,
        ..
    } = props;
    let place = use_node_ref();
    let scale = if page.teaching.presents {
        magnification(window_size())
    } else {
        1.0
    };
    let width = use_size(&place).width / scale;
    let history = use_mut_ref(Ballots::default);
    let pointed = use_state_eq(|| None);
    let session = page.session.borrow();
    let run = session.run();
    let is_shown = page.shows_ballots();
    let is_stacked = width < BALLOTS_BESIDE;
    let room = if is_stacked {
        width
    } else {
        (width * BALLOTS.1).clamp(BALLOTS.0, BALLOTS.2)
    };
    let table = is_shown
        .then(|| history.borrow_mut().at(run, room - NAMES))
        .flatten();
    // A cell that disappears does not report that the pointer has left it, so check that the cell is still there.
    let cells = || {
        table
            .iter()
            .flat_map(|it| &it.rows)
            .flat_map(|row| &row.cells)
    };
    // The message to draw and highlight for the cell that the user points at.
    let recalled = pointed
        .filter(|&event| cells().any(|cell| cell.event == Some(event)))
        .and_then(|event| reply(run, event));
    use_highlight(
        &painter.0,
        recalled.as_ref().map(|it| it.id),
        run.cursor().steps,
    );
    let onpoint = Callback::from(move |event| pointed.set(event));
    let is_active = !page.teaching.presents && page.embed != Some(Controls::None);
    let inputs = (table, ByScenario(run.scenario().clone()), is_active);
    let drawn = use_memo(inputs, |(table, ..)| {
        html! { if let Some(table) = table { { ballots(run, table, is_active, dispatch, &onpoint) } } }
    });
    // The table shows every vote, which no single process can know. So it is masked while the user views the cluster as
    // one process, the `viewer`.
    let viewer = page
        .seen_as(run)
        .map(|id| run.scenario().setup.spec(id).shown());
    let class = match is_shown {
        true => classes!(
            "table-stage",
            "ballot-stage",
            is_stacked.then_some("stacked")
        ),
        false => classes!("bare-stage"),
    };
    html! {
        <div {class} ref={place}>
            <div class="canvas"><Stage {recalled} ..props.clone() /></div>
            if is_shown {
                <div class={classes!("ledger", viewer.is_some().then_some("unknown"))}>
                    <div class="sheets">{ cached(drawn) }</div>
                    if let Some(viewer) = viewer { <p>{ format!("{viewer} cannot see this table of all votes.") }</p> }
                </div>
            }
        </div>
    }
}

/// Highlights `message` in the picture until it changes. The highlight is renewed after each simulation step, which may
/// replace the message's DOM node.
#[hook]
fn use_highlight(painter: &Rc<Painter>, message: Option<MessageId>, steps: u64) {
    let painter = painter.clone();
    use_effect_with((message, steps), move |_| {
        if message.is_some() {
            painter.highlight(message);
        }
        move || {
            if message.is_some() {
                painter.highlight(None);
            }
        }
    });
}
