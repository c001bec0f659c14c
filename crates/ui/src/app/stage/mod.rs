//! The stage: an SVG picture of the processes, their network links, and the messages in flight.
//!
//! `view::scene` lays out the picture, and this component adds the page's controls and gestures. The *painter* moves
//! the messages' DOM nodes in each frame, without Yew. A *card* is the popover of the selected process, message or
//! network link. A `Place` is a position on the *plane*, a coordinate system that is independent of the stage's size,
//! and a `Frame` maps places to pixels. `is_in_hand` means manual delivery, in which the user delivers each message.

mod arrivals;
mod background;
pub(super) mod canvas;
pub(super) mod drag;
mod flick;
pub(super) mod flights;
mod glide;
mod overlays;
pub(crate) mod plans;

use std::cell::RefCell;
use std::rc::Rc;

use yew::prelude::*;

use crate::Active;
use crate::base::{ProcessId, t};
use crate::diagram::lanes::rank;
use crate::history::Run;
use crate::scenario::About;
use crate::simulation::{Cluster, Command, Envelope, Fact, MessageId, Process, Setup};
use crate::view::broadcasts::left_behind;

use super::state::{
    Action, ClusterAction, Dispatch, Mode, Page, Rests, Runs, StageItem, Tool, ViewAction,
    crash_or_restart, front_frame, has_tools,
};
use crate::app::browser::dom::{closest, prefers_reduced_motion, window_size};
use crate::app::browser::focus::{enter_card, focus_stage};
use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::browser::size::use_size;
use crate::app::playback::painter::{Flight, Painter};
use crate::app::sandbox::popover::{Anchor, popover};
use crate::app::widgets::drawing::markup;
use crate::view::area::Area;
use crate::view::description::{Described as _, Moment, Placement};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, px};
use crate::view::lecture::magnification;
use crate::view::scene::{self, Focus, Item, Layer, Scene, has_too_many_links};

use background::use_background;
use canvas::{Listeners, Motion, stage_classes, use_layers};
use drag::use_drag;
pub use drag::{Positions, on_stage};
use flights::MAX_DRAWN_MESSAGES;
use glide::use_glide;

/// How far an arrow key moves a process, in pixels.
const NUDGE: f64 = 16.0;

/// The zoom factor of one button or key press.
pub const ZOOM_STEP: f64 = 1.4;

/// Returns the action that zooms by this factor around the center.
pub fn zoom(page: &Page, by: f64) -> Action {
    let center = Point { x: 0.5, y: 0.5 };
    Action::View(ViewAction::SetView(page.stage.view.zoomed(by, center)))
}

/// The props of [`Stage`].
#[derive(Clone, Properties, PartialEq)]
pub struct StageProps {
    pub page: Page,
    /// Moves the messages.
    pub painter: ByAddress<Painter>,
    pub dispatch: Dispatch,
    /// The SVG element, whose position on the screen other components need.
    pub svg: NodeRef,
}

/// Cancels the click that follows a tap. The tap opens a card, whose buttons may be under the finger by then.
fn cancel_click(event: TouchEvent) {
    if closest(&event, "[data-process], [data-flight]").is_some() {
        event.prevent_default();
    }
}

/// Returns the layout. During playback, it changes only when processes join, leave or show other variables.
#[hook]
fn use_layout(page: &Page, size: Frame) -> scene::Layout {
    let run = &*page.run();
    let cluster = run.cluster();
    let members = cluster.membership().map(|_| page.revision);
    let processes = (
        cluster.processes().count(),
        Active::extra_rows(cluster),
        members,
    );
    let stage = (size, page.stage.view, ByScenario(page.scenario()));
    let layout = use_memo((page.calm_revision(), stage, processes), |_| {
        page.layout(size)
    });
    scene::Layout::clone(&layout)
}

/// The stage, with the fields for values to propose, and the card of the selected item.
#[component]
pub fn Stage(props: &StageProps) -> Html {
    let StageProps {
        page,
        painter,
        dispatch,
        svg,
    } = props;

    let size = use_size(svg);
    let reduced = scaled_frame(page, size);
    let view_box = reduced.map(|frame| format!("0 0 {} {}", px(frame.width), px(frame.height)));
    let mut layout = use_layout(page, reduced.unwrap_or(size));
    let frame = layout.frame;
    let drag = use_drag(svg, frame, dispatch);
    let run = &*page.run();
    let seen_as = page.seen_as(run);
    // If the user asked to see only what one process knows, draw the cluster as that process knows it.
    let known = seen_as.map(|id| run.known_by(id));
    let setup = &run.scenario().setup;
    let cluster = known.as_ref().unwrap_or(run.cluster());
    let mut moment = Moment::new(setup, cluster, frame);
    (moment.viewer, moment.key_ballot) = (seen_as, run.built_in().and_then(|it| it.key_ballot()));
    moment.starts_at_sender = page.is_sandbox() && !page.shows_notes();
    if page.time.resumes {
        moment.labeled = painter.0.labeled();
    }
    if page.teaching.asked.is_none() {
        moment.left_behind = left_behind(run);
    }
    // Servers send so much that a lesson's note shows only the messages that it is about.
    moment.shows_only_cited = frame.has_ring()
        && page.shown_by_note().is_some()
        && !page.subject_of_caption(run).is_empty();
    let dragged = drag.dragged(run.id());
    if let Some((id, place)) = dragged {
        layout.drag(id, place);
    }
    // Until the stage is measured in the sandbox, the cards are not at positions to glide from.
    let size_on_entry = *use_memo(page.is_sandbox(), |_| size);
    let glides = page.is_sandbox() && dragged.is_none() && size != size_on_entry;
    let is_gliding = use_glide(&mut layout, setup, glides);
    let positions = Positions::of(page, std::mem::take(&mut layout.places).into());
    let placement = layout.placement(page.subject_of_caption(run));
    let figures = placement.figures;
    let background = use_background(svg, frame, page, &positions, &painter.0, dispatch);
    let stage = use_memo(ByScenario(page.scenario()), |_| {
        RefCell::new(scene::Stage::default())
    });
    let mut picked = picked(page, background.line, &positions, frame);
    picked.extend(dragged.map(|(id, _)| id));
    let focus = focus(page, &picked, page.spotlight(run));
    let mut scene = stage.borrow_mut().scene(&moment, placement, focus);
    scene
        .items
        .sort_by_cached_key(|item| tab_order(item, setup));
    let lifted = dragged.and_then(|(id, _)| {
        let mut items = scene.items.iter();
        items.find(|item| (item.layer, item.index) == (Layer::Processes, id.0))
    });
    // Moving the card's own node to the top would end the drag, so a copy covers the other cards.
    let lifted = lifted
        .map(|item| html! { <g class="lifted" aria-hidden="true">{ markup(&item.drawing) }</g> });
    // `written` lists the areas that already have text. Each overlay avoids them, and then adds its own areas.
    let retries = overlays::timers(page, cluster, placement, &scene);
    scene.written.extend(retries.iter().map(|(area, _)| area));
    let plans = plans::plans(page, run, frame, figures, &scene.written);
    scene.written.extend(plans.iter().map(|plan| plan.area));
    // A resting place is a point on the screen, which means nothing once the processes have moved.
    let rests = use_memo(figures.to_vec(), |_| RefCell::new(Rests::default()));
    let motion = motion(
        page,
        &scene,
        &moment,
        placement,
        retries,
        &mut rests.borrow_mut(),
    );
    let rest_of = |time, id| rests.borrow().position(time, id);
    let crosses = (seen_as.is_none()).then(|| scene.crosses(placement, run, &rest_of));
    let anchor = anchor(page.stage.selected, figures, &motion.flights).map(|item| Anchor {
        item,
        taken: taken(figures, &motion),
    });
    let held = drag.gestures(&positions);
    let listeners = Listeners {
        processes: held.clone(),
        process_keys: keys(dispatch, frame, positions),
        message_keys: flights::keys(dispatch),
    };
    painter.0.network.set(run.cluster().network());
    let layers = use_layers(&scene, placement, &painter.0, motion, listeners);
    let recalled = use_recalled(&painter.0);
    let class = classes!(
        stage_classes(frame, &scene),
        looks(page, run),
        is_gliding.then_some("gliding"),
        dragged.map(|_| "dragging")
    );
    html! {
        <>
        // The stage takes the focus when the focused element disappears, but it is not a tab stop.
        <svg ref={svg.clone()} viewBox={view_box} {class} role="group" aria-label={t!("Cluster")} tabindex="-1"
            onpointerdown={background.down.clone()} onpointermove={background.pointer_move.clone()}
            onpointerup={background.up.clone()} onpointercancel={background.cancel.clone()} oncontextmenu={background.menu.clone()}
            ontouchend={cancel_click} ondragstart={|event: DragEvent| event.prevent_default()}>
            // A cross on top of another message would seem to be about that one.
            if let Some(crosses) = crosses { <g class="ghosts" aria-hidden="true">{ markup(&crosses) }</g> }
            { layers }
            { plans::draw(plans, setup, dispatch) }
            if let Some((from, to)) = background.line { <path class="parting" d={format!("M{from}L{to}")} /> }
            if let Some(envelope) = recalled.as_ref().filter(|it| cluster.under_way().all(|other| other.id != it.id)) {
                <g aria-hidden="true">{ markup(&scene::message::recalled(&moment, placement, envelope)) }</g>
            }
            { crowd_hint(cluster, setup) }
            { lifted.unwrap_or_default() }
        </svg>
        <div class="value-fields" inert={page.stage.tool != Tool::Drag} onpointerdown={held.down} onpointermove={held.pointer_move} onpointerup={held.up} onpointercancel={held.cancel}
            oncontextmenu={background.menu.clone()}>
            // A field that is placed before the stage is measured would shift the layout.
            if size != Frame::UNMEASURED { { overlays::fields(page, run, &moment, placement, dispatch) } }
        </div>
        { popover(page, dispatch, anchor, overlays::has_fields(page, run, frame)) }
        </>
    }
}

/// Returns the key that sorts processes into the order in which they stand.
fn tab_order(item: &Item, setup: &Setup) -> u64 {
    if item.layer != Layer::Processes {
        return 0;
    }
    rank(setup.spec(ProcessId(item.index)).roles).into()
}

/// Returns the past message whose cell the user points at in the ballot table.
#[hook]
fn use_recalled(painter: &Rc<Painter>) -> UseStateHandle<Option<Envelope>> {
    let recalled = use_state(|| None);
    let setter = recalled.setter();
    painter
        .onrecall
        .replace(Callback::from(move |envelope| setter.set(envelope)));
    // A rendering may have replaced the message's node, so highlight it again.
    let id = recalled.as_ref().map(|envelope: &Envelope| envelope.id);
    let painter = painter.clone();
    use_effect(move || {
        if id.is_some() {
            painter.light(id);
        }
    });
    recalled
}

/// Returns the frame in which the front page or a presentation lays out a stage of this size, before scaling it.
fn scaled_frame(page: &Page, size: Frame) -> Option<Frame> {
    if page.is_demo() {
        return Some(front_frame(size));
    }
    let by = page
        .teaching
        .presents
        .then(|| magnification(window_size()))?;
    Some(Frame::new(size.width / by, size.height / by))
}

/// Collects the messages and timers that the painter animates until the next rendering.
fn motion(
    page: &Page,
    scene: &Scene,
    moment: &Moment<Active>,
    placement: Placement,
    retries: Vec<(Area, f64)>,
    rests: &mut Rests,
) -> Motion {
    let run = &*page.run();
    // With reduced motion, messages stay at their resting places during playback too.
    let is_still = page.time.mode.is_still() || prefers_reduced_motion();
    let mut flights = scene.flights(moment, placement, MAX_DRAWN_MESSAGES, is_still);
    if is_still && page.is_sandbox() {
        rests.keep(run.cluster().now(), &mut flights, page.time.resumes);
    }
    Motion {
        routes: scene::message::routes(moment, placement, &flights),
        flights: flights::on_page(page, moment, flights),
        retries,
        instant: page.time.instant.clone(),
        is_still,
        step: (page.time.mode == Mode::Stepping).then(|| run.next_due().map(|due| due.0 as f64)),
        delivered: manually_delivered(page, run),
    }
}

/// Returns the areas that the selection's bar should leave in sight.
fn taken(figures: &[(Point, Shape)], motion: &Motion) -> Vec<Area> {
    let mut taken = Vec::from_iter(figures.iter().copied().map(Area::around));
    if motion.is_still {
        let resting = motion.flights.iter().map(|flight| &flight.trajectory);
        let labeled = resting.filter(|it| it.labelled);
        taken.extend(labeled.map(|it| it.label_area(it.pose.at)));
    }
    taken
}

/// Returns the area of the selected item.
fn anchor(
    selected: Option<StageItem>,
    figures: &[(Point, Shape)],
    flights: &[Flight],
) -> Option<Area> {
    let around = |id: ProcessId| figures.get(usize::from(id.0)).copied().map(Area::around);
    match selected? {
        StageItem::Process(id) => around(id),
        StageItem::Link(one, other) => {
            let (start, end) = (around(one)?.at, around(other)?.at);
            let at = Way { start, end }.at(0.5);
            Some(Area { at, w: 8.0, h: 8.0 })
        }
        StageItem::Message(_) => {
            let flight = flights.iter().find(|it| it.appearance.is_selected)?;
            // A selected message shows its label, even if it is otherwise a marker.
            let (at, (w, h)) = (flight.trajectory.pose.at, flight.trajectory.half);
            Some(Area { at, w, h })
        }
    }
}

/// Returns the CSS classes for the page's tool and modes.
fn looks(page: &Page, run: &Run) -> Classes {
    let is_at_failure = !page.time.mode.is_playing()
        && (page.explains_play() || has_tools() && page.checked_run().is_some())
        && page.forecast().failure() == Some(run.cluster().now());
    classes!(
        tool_class(page),
        is_at_failure.then_some("failed"),
        page.time.mode.is_still().then_some("still"),
        (!page.spotlight(run).is_empty()).then_some("lit"),
        (page.stage.view.scale > 1.0).then_some("close"),
        page.seen_as(run).map(|_| "known"),
        run.cluster().is_in_hand().then_some("by-hand"),
    )
}

/// Returns one side of the partition that is being made: the smaller side of a line that is being drawn, or else the
/// processes that the user has picked.
fn picked(
    page: &Page,
    line: Option<(Point, Point)>,
    positions: &Positions,
    frame: Frame,
) -> Vec<ProcessId> {
    match line {
        Some((from, to)) if from != to => {
            let [left, right] = background::sides(&positions.figures(frame), (from, to));
            std::cmp::min_by_key(left, right, Vec::len)
        }
        _ => page.stage.picked.clone(),
    }
}

/// Returns the selected, picked and highlighted items.
fn focus<'a>(page: &Page, picked: &'a [ProcessId], spotlight: &'a [About]) -> Focus<'a> {
    let mut focus = Focus {
        picked,
        spotlight,
        ..Focus::default()
    };
    match page.stage.selected {
        Some(StageItem::Process(id)) => focus.inspected = Some(id),
        Some(StageItem::Link(one, other)) => focus.link = Some((one, other)),
        Some(StageItem::Message(_)) | None => {}
    }
    focus
}

/// Returns the messages that the last step delivered, in manual delivery.
fn manually_delivered(page: &Page, run: &Run) -> Vec<MessageId> {
    if !run.cluster().is_in_hand() {
        return Vec::new();
    }
    let last = run.events().iter().skip(page.gesture_start());
    let arrived = last.filter_map(|event| match &event.fact {
        Fact::Delivered(envelope) => Some(envelope.id),
        _ => None,
    });
    arrived.collect()
}

/// Draws a hint if the stage has too many links or messages to draw.
fn crowd_hint(cluster: &Cluster, setup: &Setup) -> Option<Html> {
    let why = if has_too_many_links(setup) {
        t!("Too many links to draw. Select a process to see its links.")
    } else if cluster.count_under_way() > MAX_DRAWN_MESSAGES {
        t!("Too many messages to draw. Showing the next ones to arrive.")
    } else {
        return None;
    };
    Some(html! { <text class="empty" x="50%" y="98%">{ why }</text> })
}

/// Returns the key handler of a focused process.
fn keys(dispatch: &Dispatch, frame: Frame, positions: Positions) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        // Leave combinations to the browser, so that Ctrl+C copies instead of crashing the process.
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        let Some((id, place, _)) = positions.target_of(&event) else {
            return;
        };
        let nudge = NUDGE * if event.shift_key() { 4.0 } else { 1.0 };
        // Compute the move in pixels, so that the process follows the arrow even on a portrait stage, where the plane
        // is rotated.
        let shifted = |dx: f64, dy: f64| {
            let Point { x, y } = frame.point(place);
            let there = Point {
                x: x + dx * nudge,
                y: y + dy * nudge,
            };
            Action::Cluster(ClusterAction::Move(id, frame.place(there)))
        };
        let give = |command| Action::Cluster(ClusterAction::Do(command));
        let action = match event.key().as_str() {
            // While a tool is active, the arrows move between its targets.
            key if key.starts_with("Arrow") && closest(&event, ".targets-processes").is_some() => {
                return;
            }
            "ArrowLeft" => shifted(-1.0, 0.0),
            "ArrowRight" => shifted(1.0, 0.0),
            "ArrowUp" => shifted(0.0, -1.0),
            "ArrowDown" => shifted(0.0, 1.0),
            "Enter" | " " => {
                enter_card();
                Action::View(ViewAction::Select(Some(StageItem::Process(id))))
            }
            "c" => give(crash_or_restart(id, positions.is(id, |process| process.up))),
            "t" if positions.is(id, Process::may_retry) => give(Command::Timeout { process: id }),
            "Delete" | "Backspace" => {
                // The focused node is about to disappear. Focus the stage, or the next Tab would start at the top
                // of the page.
                focus_stage();
                Action::Cluster(ClusterAction::Remove(id))
            }
            _ => return,
        };
        // Keep the arrows from scrolling the page, and the key from reaching the global shortcuts.
        event.prevent_default();
        event.stop_propagation();
        dispatch.dispatch(action);
    })
}

fn tool_class(page: &Page) -> &'static str {
    match page.stage.tool {
        Tool::Drag => "hand",
        Tool::Crash => "targets-processes",
        Tool::Drop => "targets-messages",
        Tool::Partition => "targets-processes parts",
    }
}
