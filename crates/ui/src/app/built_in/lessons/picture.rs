//! Draws a thumbnail of a scenario, which shows the cluster at the end of its run.

use yew::prelude::*;

use crate::base::ProcessId;
use crate::protocol::Any;
use crate::scenario::{Limit, PLANE_HEIGHT, PLANE_WIDTH, Place, Scenario};
use crate::simulation::Process;
use crate::view::arrange::arranged;
use crate::view::description::{Described as _, Moment};
use crate::view::face::Tint;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, px};
use crate::view::hues::Hues;
use crate::view::log_table::LogTable;
use crate::view::node::Badge;
use crate::view::partial_quorums::partial_quorums;
use crate::view::scene::tint;

use crate::app::look::Look;

/// The thumbnail's width. `HEIGHT` is its height, and `EDGE` its margin.
const WIDTH: f64 = 120.0;
const HEIGHT: f64 = 84.0;
const EDGE: f64 = 16.0;
/// The number of slots shown of a replicated log.
const SLOTS: usize = 4;
/// The maximum number of events to simulate, in case a run never ends.
const MAX_EVENTS: u64 = 3_000;

/// Draws the processes, the acceptors' promises and votes, and the quorums that chose a value.
pub fn picture(scenario: &Scenario) -> Html {
    let played = scenario.play_within(Limit::of_events(MAX_EVENTS), |_, _| {});
    let Ok((cluster, _)) = played else {
        return Html::default();
    };
    let look = Look::new(&scenario.setup, &cluster);
    let moment = Moment::new(&scenario.setup, &cluster, Frame::UNMEASURED);
    let places = arranged(scenario);
    let at = |id: ProcessId| point(places[usize::from(id.0)]);
    let chosen = partial_quorums(&cluster).into_iter();
    let members = chosen
        .filter(|quorum| quorum.chosen)
        .flat_map(|quorum| quorum.members);
    let quorums =
        members.map(|id| html! { <circle cx={px(at(id).x)} cy={px(at(id).y)} r="12.5" /> });
    let figures = cluster.processes().map(|(id, process)| {
        html! {
            <g transform={format!("translate({})", at(id))} class={classes!((!process.up).then_some("down"))}>
                { figure(&moment, id, process) }
            </g>
        }
    });
    let log = LogTable::of(&cluster, SLOTS).map(|table| log(&look, &table));
    let is_broken = cluster.invariants().any(|(_, failure)| failure.is_some());
    html! {
        <svg class={classes!("picture", is_broken.then_some("broken"))} viewBox={format!("0 0 {} {}", px(WIDTH), px(HEIGHT))} aria-hidden="true">
            if let Some(log) = log {
                { log }
            } else {
                <g class="quorum">{ for quorums }</g>
                { for figures }
            }
        </svg>
    }
}

/// Draws a replicated log without text: a row for each server, with its vote in each slot.
fn log(look: &Look, table: &LogTable) -> Html {
    let count = table.rows.len().max(2) as f64;
    let rows = table.rows.iter().enumerate().map(|(place, row)| {
        let y = EDGE + place as f64 * (HEIGHT - 2.0 * EDGE) / (count - 1.0);
        let ring = row.promised.map_or("none", |ballot| look.hue(ballot));
        let cells = row.cells.iter().enumerate().map(|(slot, cell)| {
            let x = px(16.0 + 21.0 * slot as f64);
            let class = match cell.vote {
                Some(vote) => classes!("vote", look.hue(vote.ballot)),
                None => classes!("outline"),
            };
            html! { <rect {class} {x} y="-6" width="17" height="12" rx="3" /> }
        });
        html! {
            <g transform={format!("translate({})", Point { x: EDGE, y })} class={classes!((!row.up).then_some("down"))}>
                <circle class={classes!("outline", "ring", ring)} r="7.5" />
                { for cells }
            </g>
        }
    });
    html! { <>{ for rows }</> }
}

/// Scales a process's position to the thumbnail.
fn point(place: Place) -> Point {
    let along = |part: f64, whole: f64| EDGE + part * (whole - 2.0 * EDGE);
    Point {
        x: along(place.x / PLANE_WIDTH, WIDTH),
        y: along(place.y / PLANE_HEIGHT, HEIGHT),
    }
}

/// Draws a process without text. A proposer is a box. An acceptor's `emblem` has the colors of a ring for its promise
/// and of a disc for its vote. Any other process is a diamond.
fn figure(moment: &Moment<Any>, id: ProcessId, process: &Process) -> Html {
    let node = Any::describe_node(moment, id, process);
    let color = |it| tint(Hues(moment.setup), id, it);
    if moment.setup.spec(id).roles.proposer {
        let class = classes!("outline", "owner", color(Tint::Own));
        return html! { <rect {class} x="-10" y="-7" width="20" height="14" rx="4" /> };
    }
    let Some((ring, disc)) = node.emblem else {
        let class = classes!(node.has(Badge::Learned).then_some("learned"));
        return html! { <g {class}><rect class="outline" x="-6" y="-6" width="12" height="12" rx="2" transform="rotate(45)" /></g> };
    };
    let (ring, disc) = (color(ring), color(disc));
    html! {
        <>
            <circle class={classes!("outline", "ring", ring)} r="8.5" />
            <circle class={classes!("vote", disc)} r={px(4.5)} />
        </>
    }
}
