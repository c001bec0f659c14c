//! Gestures on the space-time diagram: seeking, scrolling, zooming, and dragging an arrival to delay it.
//!
//! Each process has a lane, and each message is a `Stroke`, a line between two lanes. The scale's `across` is in pixels
//! per millisecond, and its `down` in pixels per lane.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::app::browser::wheel::factor;
use crate::app::playback::painter::Painter;
use crate::app::stage::on_stage;
use crate::app::state::{Action, ClusterAction, Dispatch, StageItem, TimeAction, ViewAction};
use crate::diagram::lanes::Lanes;
use crate::diagram::strip::is_in;
use crate::diagram::{Fate, Filter, Stroke, nearest};
use crate::simulation::{Command, MessageId, Millis, Selector};
use crate::view::geometry::{Point, length, within};
use crate::view::time_scale::TimeScale;

use super::time_window::TimeWindow;

/// The distance within which a click hits an event or message, in pixels.
const REACH: f64 = 9.0;
/// A pointer that moves fewer pixels than this makes a click.
const SLACK: f64 = 4.0;

/// A pointer that is down.
#[derive(Clone, Copy)]
pub(super) struct Press {
    from: Point,
    /// Whether the pointer has moved since it went down.
    moved: bool,
    /// If the pointer went down on a message's arrival, that message and its arrival time. Dragging then delays the
    /// message.
    arrival: Option<(MessageId, u64)>,
}

/// Everything that the handlers need, as of the last rendering.
#[derive(Clone)]
pub(super) struct Gestures {
    pub(super) window: Rc<RefCell<TimeWindow>>,
    pub(super) pressed: Rc<Cell<Option<Press>>>,
    /// The new arrival time, while an arrival is dragged.
    pub(super) delayed: UseStateHandle<Option<f64>>,
    pub(super) svg: NodeRef,
    pub(super) scale: TimeScale,
    pub(super) lanes: usize,
    pub(super) order: Rc<Lanes>,
    pub(super) filter: Filter,
    /// The index of the event after the cursor.
    pub(super) next: usize,
    /// The number of recorded events.
    pub(super) count: usize,
    /// The message that the user points at.
    pub(super) lit: UseStateHandle<Option<MessageId>>,
    pub(super) painter: Rc<Painter>,
    pub(super) dispatch: Dispatch,
}

impl Gestures {
    /// Seeks to the time at a point of the diagram. With `near`, seeks to an event close to that point instead, if
    /// there is one.
    fn go(&self, at: Point, near: bool) {
        let found = near.then(|| {
            let lane = (at.y - self.scale.top) / self.scale.down;
            let lane = within(lane, 0.0, self.lanes as f64);
            let (time, reach) = (self.scale.time(at.x), REACH / self.scale.across);
            let diagram = &self.window.borrow().diagram;
            let process = self.order.process_in(lane as usize);
            diagram.near(time, process.unwrap_or(self.lanes), reach, self.filter)
        });
        let found = found.flatten();
        let action = match found {
            Some(event) => TimeAction::SeekEvent(event),
            None => TimeAction::Seek(Millis(self.scale.time(at.x) as u64)),
        };
        self.dispatch.dispatch(Action::Time(action));
        // A click on the middle of a message's line also selects the message, since it is in flight at that time.
        let message = self.message(at).filter(|_| near && found.is_none());
        if let Some(message) = message {
            let item = Some(StageItem::Message(message));
            self.dispatch
                .dispatch(Action::View(ViewAction::Select(item)));
        }
    }

    /// Turns a method into a pointer handler.
    pub(super) fn on(&self, handle: fn(&Self, &PointerEvent)) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event| handle(&this, &event))
    }

    pub(super) fn down(&self, event: &PointerEvent) {
        if event.button() != 0 {
            return;
        }
        if let Some(svg) = self.svg.cast::<Element>() {
            let _ = svg.set_pointer_capture(event.pointer_id());
        }
        let from = on_stage(&self.svg, event);
        self.pressed.set(Some(Press {
            from,
            moved: false,
            arrival: self.arrival(from),
        }));
    }

    pub(super) fn pointer_move(&self, event: &PointerEvent) {
        let at = on_stage(&self.svg, event);
        let Some(press) = self.pressed.get() else {
            return self.light(self.message(at));
        };
        let Press { from, moved, .. } = press;
        let (across, down) = (at.x - from.x, at.y - from.y);
        if !moved && event.pointer_type() == "touch" && down.abs() > SLACK.max(across.abs()) {
            // A finger that moves vertically scrolls the page instead of seeking.
            return self.pressed.set(None);
        }
        if moved || length(across, down) > SLACK {
            self.pressed.set(Some(Press {
                moved: true,
                ..press
            }));
            match press.arrival {
                Some((_, end)) => {
                    // A message can only be delayed, not sped up.
                    let to = self.scale.time(at.x).max(end as f64);
                    self.delayed.set(Some(to));
                }
                None => self.go(at, false),
            }
        }
    }

    pub(super) fn up(&self, event: &PointerEvent) {
        let Some(press) = self.pressed.take() else {
            return;
        };
        let at = on_stage(&self.svg, event);
        if !press.moved {
            self.go(at, true);
        } else if let Some((message, end)) = press.arrival {
            self.delayed.set(None);
            let message = Selector::Id(message);
            let by = (self.scale.time(at.x) as u64).saturating_sub(end) as u32;
            if by > 0 {
                let later = ClusterAction::Do(Command::Delay { message, by });
                self.dispatch.dispatch(Action::Cluster(later));
            }
        }
    }

    /// Returns the message in flight that arrives near this point, and its arrival time.
    fn arrival(&self, at: Point) -> Option<(MessageId, u64)> {
        let window = self.window.borrow();
        let strokes = window.diagram.strokes().iter();
        let mut open = strokes.filter(|its| its.fate == Fate::Open && self.filter.shows(its));
        let near = |stroke: &&Stroke| {
            let x = self.scale.x(stroke.end as f64);
            length(x - at.x, self.scale.y(self.order.y(stroke.to)) - at.y) <= REACH
        };
        open.find(near).map(|stroke| (stroke.id, stroke.end))
    }

    /// Returns the message whose line is near this point.
    fn message(&self, at: Point) -> Option<MessageId> {
        let window = self.window.borrow();
        let strokes = window.diagram.strokes().iter();
        let shown =
            strokes.filter(|stroke| self.filter.shows(stroke) && is_in(stroke, &self.scale));
        let lines = Vec::from_iter(shown.map(|stroke| self.order.place(stroke)));
        nearest(lines.iter(), &self.scale, at, REACH).map(|stroke| stroke.id)
    }

    /// Highlights a message, both here and in the picture of the cluster.
    fn light(&self, message: Option<MessageId>) {
        if *self.lit != message {
            self.lit.set(message);
            self.painter.light(message);
        }
    }

    pub(super) fn leave(&self, _: &PointerEvent) {
        self.light(None);
    }

    pub(super) fn cancel(&self, _: &PointerEvent) {
        self.pressed.set(None);
        self.delayed.set(None);
    }

    pub(super) fn keys(&self) -> Callback<KeyboardEvent> {
        let (next, count, dispatch) = (self.next, self.count, self.dispatch.clone());
        Callback::from(move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
                "ArrowRight" | "ArrowUp" if next < count => TimeAction::SeekEvent(next),
                // Move by ten events. `SeekEvent` goes to just after an event, and the current one is `next - 1`.
                "PageUp" if next < count => TimeAction::SeekEvent(next + 9),
                "PageDown" if next > 10 => TimeAction::SeekEvent(next - 11),
                "PageDown" | "Home" => TimeAction::Seek(Millis(0)),
                "End" => TimeAction::SeekEvent(usize::MAX),
                _ => return,
            };
            event.prevent_default();
            // Some of these keys are also global shortcuts, which must not fire too.
            event.stop_propagation();
            dispatch.dispatch(Action::Time(action));
        })
    }

    /// Scrolls through time on a sideways wheel movement, and zooms with Ctrl. Returns whether the event was used.
    pub(super) fn wheel(&self, event: &WheelEvent) -> bool {
        let mut window = self.window.borrow_mut();
        // With Shift, some browsers report the movement as horizontal and others as vertical, so add both.
        let sideways = match event.shift_key() {
            true => event.delta_y() + event.delta_x(),
            false => event.delta_x(),
        };
        if event.ctrl_key() || event.meta_key() {
            let about = self.scale.time(on_stage(&self.svg, event).x);
            window.zoom(factor(event.delta_y()), about);
        } else if sideways != 0.0 {
            window.start = (window.start + sideways / self.scale.across).max(0.0);
        } else {
            return false;
        }
        true
    }
}
