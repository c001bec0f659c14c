//! Gestures on the diagram: they go to another moment, or show another part of time.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use web_sys::{Element, WheelEvent};
use yew::prelude::*;

use crate::app::browser::wheel::factor;
use crate::app::playback::painter::Painter;
use crate::app::stage::on_stage;
use crate::app::state::{Action, ClusterAction, Dispatch, Thing, TimeAction, ViewAction};
use crate::diagram::{Fate, Filter, Stroke, lane, nearest};
use crate::simulation::{Command, MessageId, Millis, Selector};
use crate::view::geometry::{Point, length, within};
use crate::view::time_scale::TimeScale;

use super::time_window::TimeWindow;

/// A click finds what is so near, in pixels.
const REACH: f64 = 9.0;
/// Less movement than this is a click.
const SLACK: f64 = 4.0;

/// A pointer that is down.
#[derive(Clone, Copy)]
pub(super) struct Press {
    from: Point,
    /// Whether it has moved since.
    moved: bool,
    /// The message whose arrival it went down on, and when that is to be: it is dragged to a later time.
    arrival: Option<(MessageId, u64)>,
}

/// The diagram as it is drawn now.
#[derive(Clone)]
pub(super) struct Gestures {
    pub(super) window: Rc<RefCell<TimeWindow>>,
    pub(super) pressed: Rc<Cell<Option<Press>>>,
    /// When the message whose arrival is dragged would arrive.
    pub(super) delayed: UseStateHandle<Option<f64>>,
    pub(super) svg: NodeRef,
    pub(super) scale: TimeScale,
    pub(super) lanes: usize,
    pub(super) filter: Filter,
    /// The event after the cursor, and how many there are.
    pub(super) next: usize,
    pub(super) count: usize,
    /// The message that the reader points at.
    pub(super) lit: UseStateHandle<Option<MessageId>>,
    pub(super) painter: Rc<Painter>,
    pub(super) dispatch: Dispatch,
}

impl Gestures {
    /// Goes to the event that is near, if one is looked for, or else to the time that is there.
    fn go(&self, at: Point, near: bool) {
        let found = near.then(|| {
            let lane = within(
                (at.y - self.scale.top) / self.scale.down,
                0.0,
                self.lanes as f64,
            );
            let (time, reach) = (self.scale.time(at.x), REACH / self.scale.across);
            let diagram = &self.window.borrow().diagram;
            diagram.near(time, lane as usize, reach, self.filter)
        });
        let found = found.flatten();
        let action = match found {
            Some(event) => TimeAction::SeekEvent(event),
            None => TimeAction::Seek(Millis(self.scale.time(at.x) as u64)),
        };
        self.dispatch.dispatch(Action::Time(action));
        // Between its ends a message is on its way then, and has its card.
        let message = self.message(at).filter(|_| near && found.is_none());
        if let Some(message) = message {
            let thing = Some(Thing::Message(message));
            self.dispatch
                .dispatch(Action::View(ViewAction::Select(thing)));
        }
    }

    pub(super) fn down(&self) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() == 0 {
                if let Some(svg) = this.svg.cast::<Element>() {
                    let _ = svg.set_pointer_capture(event.pointer_id());
                }
                let from = on_stage(&this.svg, &event);
                let arrival = this.arrival(from);
                this.pressed.set(Some(Press {
                    from,
                    moved: false,
                    arrival,
                }));
            }
        })
    }

    pub(super) fn shift(&self) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| {
            let at = on_stage(&this.svg, &event);
            let Some(press) = this.pressed.get() else {
                return this.light(this.message(at));
            };
            let Press { from, moved, .. } = press;
            let (across, down) = (at.x - from.x, at.y - from.y);
            if !moved && event.pointer_type() == "touch" && down.abs() > SLACK.max(across.abs()) {
                // A finger that moves up or down scrolls the page, and time stays what it is.
                return this.pressed.set(None);
            }
            if moved || length(across, down) > SLACK {
                this.pressed.set(Some(Press {
                    moved: true,
                    ..press
                }));
                match press.arrival {
                    Some((_, end)) => {
                        // A message can only be made slower.
                        let to = this.scale.time(at.x).max(end as f64);
                        this.delayed.set(Some(to));
                    }
                    None => this.go(at, false),
                }
            }
        })
    }

    pub(super) fn up(&self) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |event: PointerEvent| {
            let Some(press) = this.pressed.take() else {
                return;
            };
            let at = on_stage(&this.svg, &event);
            match press {
                Press { moved: false, .. } => this.go(at, true),
                Press {
                    arrival: Some((message, end)),
                    ..
                } => {
                    this.delayed.set(None);
                    let message = Selector::Id(message);
                    let by = (this.scale.time(at.x) as u64).saturating_sub(end) as u32;
                    if by > 0 {
                        let later = Command::Delay { message, by };
                        let later = Action::Cluster(ClusterAction::Do(later));
                        this.dispatch.dispatch(later);
                    }
                }
                Press { .. } => {}
            }
        })
    }

    /// The message that is to arrive there, and when.
    fn arrival(&self, at: Point) -> Option<(MessageId, u64)> {
        let window = self.window.borrow();
        let strokes = window.diagram.strokes().iter();
        let mut open = strokes.filter(|its| its.fate == Fate::Open && self.filter.shows(its));
        let near = |stroke: &&Stroke| {
            let (x, y) = (
                self.scale.x(stroke.end as f64),
                self.scale.y(lane(stroke.to)),
            );
            length(x - at.x, y - at.y) <= REACH
        };
        open.find(near).map(|stroke| (stroke.id, stroke.end))
    }

    /// The message whose line is there.
    fn message(&self, at: Point) -> Option<MessageId> {
        let window = self.window.borrow();
        let strokes = window.diagram.strokes().iter();
        let shown = strokes.filter(|stroke| self.filter.shows(stroke));
        nearest(shown, &self.scale, at, REACH).map(|stroke| stroke.id)
    }

    /// Shows which message it is, here and on the stage.
    fn light(&self, message: Option<MessageId>) {
        if *self.lit != message {
            self.lit.set(message);
            self.painter.light(message);
        }
    }

    pub(super) fn leave(&self) -> Callback<PointerEvent> {
        let this = self.clone();
        Callback::from(move |_| this.light(None))
    }

    pub(super) fn cancel(&self) -> Callback<PointerEvent> {
        let (pressed, delayed) = (self.pressed.clone(), self.delayed.clone());
        Callback::from(move |_| {
            pressed.set(None);
            delayed.set(None);
        })
    }

    pub(super) fn keys(&self) -> Callback<KeyboardEvent> {
        let (next, count, dispatch) = (self.next, self.count, self.dispatch.clone());
        Callback::from(move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
                "ArrowRight" | "ArrowUp" if next < count => TimeAction::SeekEvent(next),
                // The event at `next` is the first of ten.
                "PageUp" if next < count => TimeAction::SeekEvent(next + 9),
                "PageDown" if next > 10 => TimeAction::SeekEvent(next - 11),
                "PageDown" | "Home" => TimeAction::Seek(Millis(0)),
                "End" => TimeAction::SeekEvent(usize::MAX),
                _ => return,
            };
            event.prevent_default();
            // The whole page has uses of its own for some of these keys.
            event.stop_propagation();
            dispatch.dispatch(Action::Time(action));
        })
    }

    /// The wheel moves through time sideways, and zooms with Ctrl. Whether it was used.
    pub(super) fn wheel(&self, event: &WheelEvent) -> bool {
        let mut window = self.window.borrow_mut();
        // With Shift some browsers turn the wheel sideways by themselves, and others leave that to
        // the page.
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
