//! The stage: the processes where they stand, their links, and what flies between them.

mod card;
mod drag;
mod drawings;
pub(super) mod flights;
mod floor;
mod ghosts;
mod ground;
mod leaving;
pub(crate) mod links;
mod overlays;
pub(crate) mod plans;
mod process;
mod quorums;
mod server;

use std::rc::Rc;

use yew::prelude::*;

use crate::base::ProcessId;
use crate::history::Run;
use crate::protocol::single::Proposer;
use crate::scenario::{About, Place};
use crate::simulation::{Cluster, Fact, MessageId, Process, Setup};

use super::look::Look;
use super::state::{Action, ClusterAction, Dispatch, Mode, Page, Thing, Tool, ViewAction};
use crate::app::browser::dom::{prefers_reduced_motion, window_size};
use crate::app::browser::focus::{enter_card, focus_stage};
use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::browser::size::use_size;
use crate::app::panels::message_entries::MOST;
use crate::app::playback::painter::{Flight, Painter, Surroundings};
use crate::app::sandbox::popover::popover;
use crate::app::sandbox::process_keys::act;
use crate::view::area::Area;
use crate::view::arrange::arranged;
use crate::view::captions;
use crate::view::flights::CROWD;
use crate::view::floor::Floor;
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, px};
use crate::view::lecture::magnification;
use crate::view::partial_quorums::PartialQuorum;
use crate::view::wall::Split;

use drag::{Dragging, use_drag};
pub use drag::{Standing, on_stage};
use drawings::Drawings;
use ground::use_ground;
use process::Figure;
use server::Servers;

/// How far an arrow key moves a process, in pixels.
const NUDGE: f64 = 16.0;
/// Without cards, at most this many processes are marked as being in both quorums.
const MARKED: usize = 4;
/// Where a process stands that has not joined.
const NOWHERE: Point = Point { x: -1e6, y: -1e6 };

/// What the stage needs.
#[derive(Clone, Properties, PartialEq)]
pub struct StageProps {
    /// The page.
    pub page: Page,
    /// Moves the messages.
    pub painter: ByAddress<Painter>,
    /// Takes the gestures.
    pub dispatch: Dispatch,
    /// The drawing, whose position on the screen others need to know.
    pub svg: NodeRef,
}

/// The stage.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps {
        page,
        painter,
        dispatch,
        svg,
    } = props;
    let scenario = page.scenario();
    let places = Rc::new(arranged(&scenario));
    let size = use_size(svg);
    // Laid out for a smaller stage, and shown larger.
    let layout = page.teaching.presents.then(|| in_hall(size));
    let view_box = layout.map(|frame| format!("0 0 {} {}", px(frame.width), px(frame.height)));
    let frame = page.frame(layout.unwrap_or(size));
    let drag = use_drag(svg, frame, dispatch);
    let session = page.session.borrow();
    let run = session.run();
    let seen_as = page.seen_as(run);
    let known = seen_as.map(|id| run.known_by(id));
    let (setup, cluster) = (
        &run.scenario().setup,
        known.as_ref().unwrap_or(run.cluster()),
    );
    let look = Look::new(setup, cluster).shortened(frame.shown());

    let figures = figures(run, &places, frame, &drag);
    let figure = |id: ProcessId| figures[usize::from(id.0)];
    let standing = Standing::of(page, places);
    let ground = use_ground(svg, frame, page, &standing, &painter.0, dispatch);
    let links = use_links(run, cluster, page.selected, frame, &figures);
    // From here on each part keeps off what those before it have taken.
    let subject = page.subject_of_caption(run);
    let floor = Floor::focused(cluster, &look.names, frame, &figures, subject);
    let mut written = floor.written.clone();
    let timers = match frame.is_log() {
        true => overlays::election_timers(cluster, &figures),
        false => overlays::timers(page, cluster, frame, &figures, &written),
    };
    written.extend(timers.iter().map(|(area, _)| area));
    let plans = plans::plans(page, run, frame, &figures, &written);
    written.extend(plans.iter().map(|plan| plan.area));
    let scene = flights::scene(page, cluster, frame, &figures, &written);
    let anchor = anchor(page.selected, &figures, &scene.flights);
    let many = (scene.flights.len() > CROWD).then_some("many");
    let is_offered = scene.flights.iter().any(|flight| flight.says.is_some());
    let leases = overlays::leases(cluster, &figures, seen_as);
    // The first timeout is at most twice `retry.timeout`.
    let full = frame.is_log().then_some(2.0 * setup.retry.timeout.0 as f64);
    let dues = timers.iter().map(|&(_, due)| (due, full));
    let dues = dues
        .chain(leases.iter().map(|(_, ring)| (ring.due, Some(ring.full))))
        .collect();
    use_painting(
        painter,
        page,
        run,
        scene.flights,
        Surroundings {
            taken: scene.taken,
            size: (frame.width, frame.height),
            dues,
        },
    );

    let drawings = use_mut_ref(Drawings::default);
    let servers = use_mut_ref(Servers::default);
    let processes = match frame.is_log() {
        true => servers
            .borrow_mut()
            .draw(page, run, cluster, &figures, &look),
        false => processes(
            page,
            run,
            cluster,
            frame,
            &floor,
            &look,
            &mut drawings.borrow_mut(),
        ),
    };
    let gestures = drag.gestures(&standing);
    let held = gestures.clone();
    let class = looks(page, run, frame, &floor);
    html! {
        <>
        // The focus comes here when what had it goes, but not by Tab.
        <svg ref={svg.clone()} viewBox={view_box} {class} role="group" aria-label="Cluster" tabindex="-1"
            onpointerdown={ground.down.clone()} onpointermove={ground.shift.clone()}
            onpointerup={ground.up.clone()} onpointercancel={ground.cancel.clone()} oncontextmenu={ground.menu.clone()}>
            // What comes later lies on top: messages over processes, and crosses over both.
            <g class="quorum">{ floor::outlines(&floor, &look) }</g>
            <g class="islands">{ links.0.clone() }</g>
            <g class="links">{ links.1.clone() }</g>
            <g class="processes"
                onpointerdown={gestures.down} onpointermove={gestures.shift}
                onpointerup={gestures.up} onpointercancel={gestures.cancel}
                onclick={gestures.click} onkeydown={keys(dispatch, frame, standing)}>
                { processes }
            </g>
            <g class="tags" aria-hidden="true">{ floor::tags(&floor, &look) }</g>
            <g class="threads" aria-hidden="true">{ scene.lines }</g>
            <g class="timers" aria-hidden="true" ref={painter.0.timers.clone()}>{ overlays::draw_timers(&timers, frame.is_log()) }{ overlays::draw_leases(&leases) }</g>
            // Renderings leave these groups empty and alone: the painter keeps the nodes in them.
            <g class={classes!("swarm", many)} aria-hidden="true" ref={painter.0.swarm_layer.clone()}
                onpointermove={flights::point(&painter.0, true)} onpointerout={flights::point(&painter.0, false)}></g>
            <g class={classes!("flights", many)} aria-hidden={(!is_offered).to_string()} ref={painter.0.layer.clone()}
                onpointermove={flights::point(&painter.0, true)} onpointerout={flights::point(&painter.0, false)} onkeydown={flights::keys(dispatch)}></g>
            // So does what arrives by hand.
            <g class="leaving" aria-hidden="true" ref={painter.0.leaving.clone()}></g>
            { plans::draw(plans, setup, dispatch) }
            if seen_as.is_none() {
                <g class="ghosts" aria-hidden="true">{ ghosts::draw(&look, run, frame, figure) }</g>
            }
            if let Some((from, to)) = ground.line() {
                <path class="parting" d={format!("M{from}L{to}")} />
            }
            { hints(cluster, setup) }
        </svg>
        <div class="value-fields" onpointerdown={held.down} onpointermove={held.shift} onpointerup={held.up} onpointercancel={held.cancel}
            oncontextmenu={ground.menu.clone()}>{ overlays::fields(page, run, &look, frame, &figures, dispatch) }</div>
        { popover(page, dispatch, anchor) }
        </>
    }
}

/// Where the selected thing is.
fn anchor(selected: Option<Thing>, figures: &[(Point, Shape)], flights: &[Flight]) -> Option<Area> {
    let around = |id: ProcessId| figures.get(usize::from(id.0)).copied().map(Area::around);
    match selected? {
        Thing::Process(id) => around(id),
        Thing::Link(one, other) => {
            let (start, end) = (around(one)?.at, around(other)?.at);
            let at = Way { start, end }.at(0.5);
            Some(Area { at, w: 8.0, h: 8.0 })
        }
        Thing::Message(_) => {
            let flight = &flights.iter().find(|flight| flight.selected)?.flies;
            Some(flight.label_area(flight.pose.at))
        }
    }
}

/// The stage of this size, as it is laid out for a hall.
fn in_hall(size: Frame) -> Frame {
    let by = magnification(window_size());
    Frame::new(size.width / by, size.height / by)
}

/// What the whole of it looks like.
fn looks(page: &Page, run: &Run, frame: Frame, floor: &Floor) -> Classes {
    classes!(
        "stage",
        tool_class(page),
        page.mode.is_still().then_some("still"),
        (!page.spotlight(run).is_empty()).then_some("lit"),
        (page.view.scale > 1.0).then_some("close"),
        floor.crack.is_some().then_some("split"),
        page.seen_as(run).map(|_| "known"),
        run.cluster().is_in_hand().then_some("by-hand"),
        (!frame.has_captions()).then_some("crowd"),
        frame.is_small().then_some("small"),
    )
}

/// Where each process is drawn, and in which shape.
fn figures(run: &Run, places: &[Place], frame: Frame, drag: &Dragging) -> Vec<(Point, Shape)> {
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let figure = |(id, &place): (ProcessId, &Place)| {
        let place = drag.place_of(id, run.id()).unwrap_or(place);
        let shape = frame.shape(setup.spec(id).roles);
        let at = match cluster.process(id) {
            Some(_) => frame.kept_inside(frame.point(place), shape),
            // Whoever has not joined is not seen, and in nobody's way.
            None => NOWHERE,
        };
        (at, shape)
    };
    setup.ids().zip(places).map(figure).collect()
}

/// The sides of a split network, and the links. A crowd has a thousand of them, which hardly ever change.
#[hook]
fn use_links(
    run: &Run,
    cluster: &Cluster,
    selected: Option<Thing>,
    frame: Frame,
    figures: &[(Point, Shape)],
) -> Rc<(Html, Html)> {
    let scenario = run.scenario();
    let many = links::are_many(&scenario.setup);
    // Only what the links look different for may be part of `about`: else every click would draw a
    // thousand of them anew.
    let picked =
        selected.filter(|thing| matches!(thing, Thing::Link(..)) || many || frame.is_log());
    let cuts = cluster.cuts().to_vec();
    let about = (
        figures.to_vec(),
        cuts,
        picked,
        ByScenario(scenario.clone()),
        frame,
    );
    use_memo(about, |(figures, ..)| {
        let figure = |id: ProcessId| figures[usize::from(id.0)];
        let split = Split::of(cluster, figure, frame);
        let links = links::links(picked, &scenario.setup, cluster, &split, figure);
        (links::draw_split(&split, &figure, frame), links)
    })
}

/// Hands what flies to the painter, which also sets the positions after every rendering: they are its own.
#[hook]
fn use_painting(
    painter: &ByAddress<Painter>,
    page: &Page,
    run: &Run,
    flights: Vec<Flight>,
    around: Surroundings,
) {
    let painter = painter.0.clone();
    let instant = page.instant.get();
    let still = page.mode.is_still() || prefers_reduced_motion();
    let until = (page.mode == Mode::Stepping).then(|| run.next_due());
    let until = until.flatten().map(|due| due.0 as f64);
    let swarms = !still && page.mode != Mode::Stepping;
    let arrived = arrived_by_hand(run);
    painter.network.set(run.cluster().network());
    use_effect(move || {
        leaving::fly(&painter, &arrived);
        let (mut nodes, mut markers) = (Vec::new(), Vec::new());
        for flight in flights {
            match swarms && flight.is_plain_marker() {
                true => markers.push((flight.flies, flight.hue)),
                false => nodes.push(flight),
            }
        }
        if let Some(layer) = painter.swarm_layer.cast() {
            painter.swarm.borrow_mut().set(&layer, markers);
        }
        flights::draw(&painter, &nodes);
        *painter.flights.borrow_mut() = nodes;
        painter.around.replace(around);
        painter.until.set(until);
        painter.relight();
        match still {
            true => painter.pose(instant),
            false => painter.animate(instant),
        }
    });
}

/// What arrived with the last act, if the network is in the reader's hand.
fn arrived_by_hand(run: &Run) -> Vec<MessageId> {
    if !run.cluster().is_in_hand() {
        return Vec::new();
    }
    let last = run.events().iter().skip(run.last_step());
    let arrived = last.filter_map(|event| match &event.fact {
        Fact::Delivered(envelope) => Some(envelope.id),
        _ => None,
    });
    arrived.collect()
}

/// Every process that is there.
fn processes(
    page: &Page,
    run: &Run,
    cluster: &Cluster,
    frame: Frame,
    floor: &Floor,
    look: &Look,
    drawings: &mut Drawings,
) -> Html {
    drawings.keep_for(run, frame);
    let setup = &run.scenario().setup;
    let seen_as = page.seen_as(run);
    let choosers = choosers(&floor.partial_quorums);
    let about = page.spotlight(run);
    let draw = |id: ProcessId| {
        let process = cluster.process(id)?;
        let (point, shape) = floor.figures[usize::from(id.0)];
        // Among captions, marking most of a large cluster would only add clutter.
        let in_both = floor.in_both.contains(&id)
            && (frame.cards().is_some() || floor.in_both.len() <= MARKED);
        // Where there are no captions, nobody asks what room they have: that compares each process
        // with all others.
        let (room, reach) = match frame.has_captions() {
            true => (
                captions::lines(floor.figures, (point, shape), in_both)
                    .min(captions::lines_above(frame.height, (point, shape))),
                captions::reach(floor.figures, (point, shape)),
            ),
            false => Default::default(),
        };
        let figure = Figure {
            id,
            spec: setup.spec(id),
            process,
            quorums: cluster.quorums(),
            point,
            shape,
            selected: page.selected == Some(Thing::Process(id)) || page.picked.contains(&id),
            frame,
            planned: plans::planned(cluster, id).filter(|_| frame.cards().is_some()),
            chooser: choosers.contains(&id),
            in_both,
            stranger: seen_as.is_some_and(|by| by != id),
            dim: !about.is_empty() && !about.contains(&About::Process(id)),
            room,
            reach,
        };
        Some(drawings.draw(&figure, look))
    };
    setup.ids().filter_map(draw).collect()
}

/// What is to be done, or is left out of the picture.
fn hints(cluster: &Cluster, setup: &Setup) -> Html {
    let left_out = if links::are_many(setup) {
        Some("Too many links to draw. Select a process to see its links.")
    } else if cluster.count_under_way() > MOST {
        Some("Too many messages to draw. Showing the next ones to arrive.")
    } else {
        None
    };
    html! {
        <>
            if let Some(why) = left_out {
                <text class="empty" x="50%" y="98%">{ why }</text>
            }
            if setup.processes.is_empty() {
                <text class="empty" x="50%" y="50%">{ "Add a proposer and some acceptors to begin." }</text>
            }
        </>
    }
}

/// What the keyboard does to a process.
fn keys(dispatch: &Dispatch, frame: Frame, standing: Standing) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        // With these the keys are the browser's: Ctrl and C copies, and crashes nobody.
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let Some((id, place, _)) = standing.whose(&event) else {
            return;
        };
        let nudge = if event.shift_key() {
            NUDGE * 4.0
        } else {
            NUDGE
        };
        // In pixels, since the plane may lie on its side: a key moves a process where its arrow
        // points.
        let shifted = |dx: f64, dy: f64| {
            let Point { x, y } = frame.point(place);
            let there = Point {
                x: x + dx * nudge,
                y: y + dy * nudge,
            };
            Action::Cluster(ClusterAction::Move(id, frame.place(there)))
        };
        let action = match event.key().as_str() {
            "ArrowLeft" => shifted(-1.0, 0.0),
            "ArrowRight" => shifted(1.0, 0.0),
            "ArrowUp" => shifted(0.0, -1.0),
            "ArrowDown" => shifted(0.0, 1.0),
            "Enter" | " " => {
                enter_card();
                Action::View(ViewAction::Select(Some(Thing::Process(id))))
            }
            "Escape" => Action::View(ViewAction::Select(None)),
            key => {
                let is = |what: fn(&Process) -> bool| standing.is(id, what);
                let Some(action) = act(key, id, is(|process| process.up), is(may_retry)) else {
                    return;
                };
                if matches!(action, Action::Cluster(ClusterAction::Remove(_))) {
                    // The node that has the focus goes, and the next Tab would begin at the top of the page.
                    focus_stage();
                }
                action
            }
        };
        // Arrows would scroll the page as well, and after that the keys of the whole page would
        // have their turn.
        event.prevent_default();
        event.stop_propagation();
        dispatch.dispatch(action);
    })
}

fn may_retry(process: &Process) -> bool {
    let waits = |proposer: &Proposer| proposer.unfinished().is_some();
    process.up && (process.node.multi().is_some() || process.node.proposer().is_some_and(waits))
}

/// Whose votes made the value chosen first.
fn choosers(partial_quorums: &[PartialQuorum]) -> &[ProcessId] {
    let chosen = partial_quorums.iter().find(|quorum| quorum.chosen);
    chosen.map_or(&[], |quorum| &quorum.members)
}

fn tool_class(page: &Page) -> &'static str {
    match page.tool {
        Tool::Hand => "hand",
        Tool::Partition => "parts",
    }
}
