//! Gestures on the *stage*, the picture of the cluster, other than dragging a process: panning, pinching, drawing a
//! partition line, and clicking or flicking a message or network link.
//!
//! A *card* is the popover of the selected item. `Frame::parts` converts pixels to fractions of the stage's size.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::app::browser::dom::{closest, closest_attribute};
use crate::app::browser::wheel::{factor, use_wheel};
use crate::app::playback::painter::Painter;
use crate::app::state::{
    Action, ClusterAction, Dispatch, NoticeAction, Page, StageItem, Tool, ViewAction,
};
use crate::base::{ProcessId, t};
use crate::simulation::{Command, MessageId};
use crate::view::area::Area;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, length};

use super::drag::{Positions, on_stage};
use super::flick::Flick;

/// A pointer that moves fewer pixels than this makes a click.
const SLACK: f64 = 5.0;
/// The tool that drops a message takes the nearest one within this many pixels.
const REACH: f64 = 80.0;
/// The duration of a long press, which opens a card, in milliseconds.
const LONG: u32 = 550;

/// The state of the gesture in progress.
#[derive(Default)]
struct Gesture {
    /// The pointers that are down, by id, and where they are.
    pointers: Vec<(i32, Point)>,
    /// Where the first pointer went down.
    origin: Option<Point>,
    moved: bool,
    /// The message or link on which the first pointer went down.
    item: Option<StageItem>,
    /// The partition line being drawn.
    line: Option<(Point, Point)>,
    /// The message being dragged.
    flicked: Option<Flick>,
    /// The timer that opens the card after a long press.
    long: Option<Timeout>,
}

/// The pointer handlers for the stage's SVG element.
pub(super) struct Background {
    /// The partition line being drawn.
    pub(super) line: Option<(Point, Point)>,
    pub(super) down: Callback<PointerEvent>,
    pub(super) pointer_move: Callback<PointerEvent>,
    pub(super) up: Callback<PointerEvent>,
    pub(super) cancel: Callback<PointerEvent>,
    pub(super) menu: Callback<MouseEvent>,
}

/// Creates the handlers for panning, pinching, partitioning and clicking.
#[hook]
pub(super) fn use_background(
    svg: &NodeRef,
    frame: Frame,
    page: &Page,
    positions: &Positions,
    painter: &Rc<Painter>,
    dispatch: &Dispatch,
) -> Background {
    let gesture = use_mut_ref(Gesture::default);
    let render = use_force_update();
    {
        // Zoom only with Ctrl, which a touchpad's pinch also sends. Without it, the page scrolls as usual.
        let (node, dispatch) = (svg.clone(), dispatch.clone());
        use_wheel(svg, move |event| {
            let close = event.ctrl_key() || event.meta_key();
            if close {
                let by = factor(-event.delta_y());
                let at = frame.parts(on_stage(&node, event));
                dispatch.dispatch(Action::View(ViewAction::SetView(frame.view.zoomed(by, at))));
            }
            close
        });
    }
    let stage = Rc::new(Stage {
        gesture: gesture.clone(),
        render,
        svg: svg.clone(),
        frame,
        tool: page.stage.tool,
        is_manual: page.is_manual(),
        positions: positions.clone(),
        painter: painter.clone(),
        dispatch: dispatch.clone(),
    });
    let handler = |what: fn(&Stage, &PointerEvent)| {
        let stage = stage.clone();
        Callback::from(move |event: PointerEvent| what(&stage, &event))
    };
    Background {
        line: gesture.borrow().line,
        down: handler(Stage::down),
        pointer_move: handler(Stage::pointer_move),
        up: handler(Stage::up),
        cancel: handler(Stage::cancel),
        menu: Callback::from(move |event: MouseEvent| stage.menu(&event)),
    }
}

/// Everything that the handlers need, as of the last rendering.
struct Stage {
    gesture: Rc<RefCell<Gesture>>,
    render: UseForceUpdateHandle,
    svg: NodeRef,
    frame: Frame,
    tool: Tool,
    /// Whether manual delivery is on, in which a click delivers a message and a flick drops it.
    is_manual: bool,
    positions: Positions,
    painter: Rc<Painter>,
    dispatch: Dispatch,
}

impl Stage {
    fn down(&self, event: &PointerEvent) {
        // Leave a press on a process to the module `drag`.
        if event.button() != 0 || closest(event, "[data-process]").is_some() {
            return;
        }
        let flight = self.flight(event);
        if flight.is_some() {
            self.painter.catch(true);
        }
        let at = on_stage(&self.svg, event);
        let is_partitioning = self.tool == Tool::Partition;
        let mut gesture = self.gesture.borrow_mut();
        // The first pointer decides what the gesture is about; a second one can only pinch.
        if gesture.pointers.is_empty() {
            *gesture = Gesture {
                origin: Some(at),
                item: self.item(event),
                line: is_partitioning.then_some((at, at)),
                ..Gesture::default()
            };
        }
        if gesture.pointers.is_empty() && gesture.item.is_some() && self.tool == Tool::Drag {
            gesture.flicked = flight.and_then(|node| self.pick_up(node, at));
            gesture.long = Some(self.card_of(gesture.item));
        } else {
            // A second finger cancels the flick and the long press.
            gesture.put_back();
        }
        gesture.pointers.push((event.pointer_id(), at));
        // Do not capture a finger, which may be scrolling the page, unless it draws a partition.
        let catches = event.pointer_type() != "touch" || is_partitioning;
        if catches && let Some(svg) = self.svg.cast::<Element>() {
            let _ = svg.set_pointer_capture(event.pointer_id());
        }
    }

    fn pointer_move(&self, event: &PointerEvent) {
        let mut gesture = self.gesture.borrow_mut();
        let at = on_stage(&self.svg, event);
        let id = event.pointer_id();
        let Some(index) = gesture.pointers.iter().position(|&(known, _)| known == id) else {
            return;
        };
        // Allow more movement on a message, because the pointer may be chasing it.
        let slack = match gesture.item {
            Some(StageItem::Message(_)) => 2.0 * SLACK,
            _ => SLACK,
        };
        let is_far = |from: Point| length(at.x - from.x, at.y - from.y) > slack;
        // Once the pointer has moved, it is not a click, even if it returns to its origin.
        gesture.moved |= gesture.origin.is_some_and(is_far);
        if !gesture.moved {
            return;
        }
        gesture.long = None;
        if let Some(flick) = &gesture.flicked {
            return flick.follow(at);
        }
        let before = std::mem::replace(&mut gesture.pointers[index].1, at);
        if let Some((start, _)) = gesture.line {
            gesture.line = Some((start, at));
            return self.render.force_update();
        }
        let other = gesture.pointers.iter().find(|&&(known, _)| known != id);
        let view = self.moved((before, at), other.map(|&(_, other)| other));
        // At the edge of the pannable area the view does not change, so skip the rendering.
        if view != self.frame.view {
            self.dispatch
                .dispatch(Action::View(ViewAction::SetView(view)));
        }
    }

    /// Returns the view after a pointer has moved. One pointer pans, and two pinch.
    fn moved(&self, (before, at): (Point, Point), other: Option<Point>) -> View {
        let (view, frame) = (self.frame.view, self.frame);
        let Some(other) = other else {
            let by = Point {
                x: at.x - before.x,
                y: at.y - before.y,
            };
            return view.panned(frame.parts(by));
        };
        let apart = |one: Point| length(one.x - other.x, one.y - other.y).max(1.0);
        // Zoom around the other finger, so that it stays on what it touches.
        view.zoomed(apart(at) / apart(before), frame.parts(other))
    }

    fn up(&self, event: &PointerEvent) {
        let mut gesture = self.gesture.borrow_mut();
        let before = gesture.pointers.len();
        gesture.pointers.retain(|&(id, _)| id != event.pointer_id());
        // Ignore a pointer that went down on a process, and wait for the last finger.
        if before == 0 || !gesture.pointers.is_empty() {
            return;
        }
        let ended = std::mem::take(&mut *gesture);
        // Whether a long press has already opened the card, in which case releasing does nothing.
        let pressed = ended.flicked.is_some() && ended.long.is_none() && !ended.moved;
        match (ended.line, ended.moved) {
            _ if pressed => {}
            (Some(line), true) => partition(
                sides(&self.positions.figures(self.frame), line).into(),
                &self.dispatch,
            ),
            // A click with the partition tool picks the process under it.
            (Some((at, _)), false) => {
                let finger = Area { at, w: 4.0, h: 4.0 };
                let mut figures = self.positions.figures(self.frame).into_iter();
                let hit = figures.find(|&(_, figure)| Area::around(figure).covers(&finger) > 0.0);
                self.select(hit.map(|(id, _)| StageItem::Process(id)));
            }
            (None, moved) if let Some(flick) = &ended.flicked => {
                let command = if moved {
                    flick.command(on_stage(&self.svg, event))
                } else {
                    Some(flick.clicked(event.alt_key()))
                };
                match command.map(ClusterAction::Do) {
                    Some(action) => self.dispatch.dispatch(Action::Cluster(action)),
                    None => flick.put_back(),
                }
            }
            (None, false) => self.select(ended.item),
            // A pan or pinch has already been applied while the pointer moved.
            _ => {}
        }
        self.render.force_update();
    }

    fn cancel(&self, event: &PointerEvent) {
        let mut now = self.gesture.borrow_mut();
        now.pointers.retain(|&(id, _)| id != event.pointer_id());
        now.line = None;
        now.put_back();
        self.render.force_update();
    }

    /// Starts to drag a message, if manual delivery is on.
    fn pick_up(&self, node: Element, at: Point) -> Option<Flick> {
        if !self.is_manual {
            return None;
        }
        let StageItem::Message(id) = message(&node)? else {
            return None;
        };
        let flights = self.painter.flights.borrow();
        let mut paths = flights.iter().map(|it| &it.trajectory);
        let path = paths.find(|it| it.envelope.id == id)?;
        let mut figures = self.positions.figures(self.frame).into_iter();
        let (_, receiver) = figures.find(|&(id, _)| id == path.envelope.to)?;
        Flick::new(id, node, at, path.way, Area::around(receiver))
    }

    /// Returns the node of the message under the pointer. Touch targets overlap, so the nearest one wins.
    fn flight(&self, event: &MouseEvent) -> Option<Element> {
        if self.tool == Tool::Drop {
            let near = self.painter.nearest(on_stage(&self.svg, event), REACH);
            return closest(event, ".label")
                .and_then(|_| closest(event, "[data-flight]"))
                .or(near);
        }
        let hit = closest(event, "[data-flight]")?;
        let nearest = closest(event, ".touch")
            .and_then(|_| self.painter.nearest(on_stage(&self.svg, event), f64::MAX));
        Some(nearest.unwrap_or(hit))
    }

    /// Returns the message or link under the pointer. If it is over both, the message wins.
    fn item(&self, event: &MouseEvent) -> Option<StageItem> {
        let flight = self.flight(event).and_then(|flight| message(&flight));
        // With many messages, most have no node of their own: they are drawn together in the `swarm` layer.
        let marker = || {
            closest(event, ".swarm")?;
            let marker_batch = self.painter.marker_batch.borrow();
            marker_batch
                .nearest(on_stage(&self.svg, event))
                .map(StageItem::Message)
        };
        flight
            .or_else(marker)
            .or_else(|| link(&closest_attribute(event, "data-link")?))
    }

    /// Opens the card of the item under a right click.
    fn menu(&self, event: &MouseEvent) {
        let process = || Some(StageItem::Process(self.positions.target_of(event)?.0));
        // In a focused field with text, leave the browser's menu alone, because the user needs it for copying.
        let is_editing = closest(event, "input:focus:not(:placeholder-shown)").is_some();
        if let Some(item) = self.item(event).or_else(process).filter(|_| !is_editing) {
            event.prevent_default();
            self.select(Some(item));
        }
    }

    fn select(&self, item: Option<StageItem>) {
        self.dispatch
            .dispatch(Action::View(ViewAction::Select(item)));
    }

    /// Starts the timer that opens the card after a long press.
    fn card_of(&self, item: Option<StageItem>) -> Timeout {
        let (gesture, dispatch) = (self.gesture.clone(), self.dispatch.clone());
        Timeout::new(LONG, move || {
            gesture.borrow_mut().long = None;
            dispatch.dispatch(Action::View(ViewAction::Select(item)));
        })
    }
}

impl Gesture {
    /// Cancels the long press and the flick, and returns the flicked message to its original position.
    fn put_back(&mut self) {
        if let Some(flick) = self.flicked.take() {
            flick.put_back();
        }
        self.long = None;
    }
}

/// Returns the processes on either side of a line.
pub(super) fn sides(
    figures: &[(ProcessId, (Point, Shape))],
    (from, to): (Point, Point),
) -> [Vec<ProcessId>; 2] {
    // The sign of the cross product tells which side of the line a point is on.
    let is_left = |point: &Point| {
        (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x) > 0.0
    };
    [true, false].map(|wanted| {
        let members = figures.iter().filter(|(_, (at, _))| is_left(at) == wanted);
        members.map(|&(id, _)| id).collect()
    })
}

/// Partitions the network into these groups.
fn partition(groups: Vec<Vec<ProcessId>>, dispatch: &Dispatch) {
    if groups.iter().any(Vec::is_empty) {
        let why = t!("all processes are on one side of that line; draw it between them");
        return dispatch.dispatch(Action::Notice(NoticeAction::Explain(why)));
    }
    dispatch.dispatch(Action::Cluster(ClusterAction::Do(Command::Partition {
        groups,
    })));
}

pub(super) fn message(flight: &Element) -> Option<StageItem> {
    let id = flight.get_attribute("data-flight")?.parse().ok()?;
    Some(StageItem::Message(MessageId(id)))
}

fn link(ends: &str) -> Option<StageItem> {
    let (from, to) = ends.split_once(' ')?;
    let id = |text: &str| text.parse().ok().map(ProcessId);
    Some(StageItem::Link(id(from)?, id(to)?))
}
