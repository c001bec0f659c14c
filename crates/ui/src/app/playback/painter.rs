//! Animates the *stage*, which is the picture of the cluster, without Yew: in each frame, sets the positions of
//! messages, the timers and the time directly on the DOM nodes.
//!
//! While playback is paused, the stage is *posed*: every message moves to a resting place where it can be read. A
//! *marker* is a message without a label, and the *diagram* is the space-time diagram below the stage.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::{Element, HtmlInputElement, Node};
use yew::prelude::*;

use crate::app::browser::identity::ByAddress;
use crate::app::state::{Dispatch, Page};
use crate::base::{ProcessId, t};
use crate::simulation::{Envelope, MessageId, Millis, Network};

use super::marker_batch::MarkerBatch;
use crate::app::browser::dom::{prefers_reduced_motion, set_on_root};
use crate::app::browser::keyed::{Child, Keyed, Templates};
use crate::view::area::Area;
use crate::view::flights;
use crate::view::geometry::{Point, Way, length, px, within};
use crate::view::scene::Timer;
use crate::view::scene::message::Appearance;
use crate::view::style::Style;
use crate::view::time_scale::TimeScale;
use crate::view::traffic::{Label, choose_all, make_way};

/// A message on the stage. Its node is the child of `Painter::layer` with the same index.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message and its path.
    pub trajectory: flights::Flight<Style>,
    /// The content of the message's node, which is recreated when this changes. With many messages, only one of each
    /// broadcast has a label.
    pub appearance: Appearance,
    /// The message's accessible name and description, if it can be focused.
    pub says: Option<[String; 2]>,
    /// Whether the message is dimmed, because the lesson's current caption or a comparison highlights something else.
    pub dim: bool,
}

impl Flight {
    /// Returns whether only the message's kind, color and direction are shown.
    pub fn is_plain_marker(&self) -> bool {
        let look = &self.appearance;
        !(look.label.is_some()
            || look.style.is_delayed
            || look.is_held
            || look.is_selected
            || self.dim
            || self.trajectory.envelope.held)
    }
}

/// The duration of the transition with which messages move to their resting places on a pause, in milliseconds. It must
/// match `style.css`.
const GLIDE: u32 = 260;

/// How long playback pauses when the pointer stops on a message, in milliseconds.
const CAUGHT: f64 = 1_500.0;

/// The rest of the stage, as far as the painter needs it.
#[derive(Default)]
pub struct Surroundings {
    /// The areas that labels must not cover.
    pub taken: Vec<Area>,
    /// The number of processes, whose areas come first in `taken`.
    pub processes: usize,
    /// The labels of quorums and of adopted votes, which would hide a marker.
    pub labels: Vec<Area>,
    /// The size of the stage.
    pub size: (f64, f64),
    /// The countdown rings of timers.
    pub rings: Vec<Timer>,
    /// The due time of each retry timer that is shown as text.
    pub retries: Vec<f64>,
}

impl Surroundings {
    /// Returns whether a message at this point is behind a process that it only passes.
    fn hides(&self, at: Point, flight: &Flight) -> bool {
        let envelope = &flight.trajectory.envelope;
        let center = Area { at, w: 1.0, h: 1.0 };
        let mut processes = (0..).map(ProcessId).zip(&self.taken[..self.processes]);
        processes.any(|(id, area)| {
            center.covers(area) > 0.0 && ![envelope.from, envelope.to].contains(&id)
        })
    }
}

/// References to the DOM nodes that change in each frame, and the data to update them.
#[derive(Default)]
pub struct Painter {
    /// The group whose children are the messages.
    pub layer: NodeRef,
    /// The group that animates delivered messages in manual delivery.
    pub arrivals: NodeRef,
    /// The group with a text for each retry timer.
    pub timers: NodeRef,
    /// The table of the replicated log, if there is one.
    pub table: NodeRef,
    /// The replicated log's slot that is highlighted, because the pointer is on one of its messages or on its column in
    /// that table.
    lit_slot: Cell<Option<u32>>,
    /// The time slider among the playback controls.
    pub scrubber: NodeRef,
    /// Whether a finger drags that slider, whose own `input` events then only repeat the finger's moves.
    pub is_scrubber_touched: Rc<Cell<bool>>,
    /// The rest of the stage.
    pub surroundings: RefCell<Surroundings>,
    /// How much longer playback pauses for the pointer, in milliseconds.
    caught: Cell<f64>,
    /// The element that displays the time.
    pub readout: NodeRef,
    /// The time cursor of the space-time diagram.
    pub cursor: NodeRef,
    /// The diagram's mapping from times to x coordinates.
    pub scale: Cell<Option<TimeScale>>,
    /// The nodes of the messages.
    pub nodes: Keyed<(Appearance, Way)>,
    /// The templates from which those nodes are cloned.
    pub templates: Templates<Appearance>,
    /// The network settings, which decide how the time is formatted.
    pub network: Cell<Network>,
    /// The group that holds the paths of `marker_batch`.
    pub marker_layer: NodeRef,
    /// The messages that are drawn without their own nodes, because too many are moving.
    pub marker_batch: RefCell<MarkerBatch>,
    /// The messages in `layer`, in the order of its children.
    pub flights: RefCell<Vec<Flight>>,
    /// During a single step, the time of that step's event. Only the messages that arrive by that time are moved.
    pub until: Cell<Option<f64>>,
    /// Called with the message that the user points at on the stage, to highlight it in the diagram.
    pub onpoint: RefCell<Callback<Option<MessageId>>>,
    /// Called with the message that the user points at, to preview the effect of its arrival.
    pub onpreview: RefCell<Callback<Option<MessageId>>>,
    /// Called with a past message to draw again, because the user points at its cell in the ballot table.
    pub onrecall: RefCell<Callback<Option<Envelope>>>,
    /// Whether the messages are at their resting places. `None` before the first frame.
    posed: Cell<Option<bool>>,
    /// The timer that sets `data-pose` once the messages have reached their resting places.
    gliding: RefCell<Option<Timeout>>,
}

/// The props of a component that draws a part of the page, and works with the painter.
#[derive(Properties, PartialEq)]
pub struct PainterProps {
    pub page: Page,
    pub dispatch: Dispatch,
    pub painter: ByAddress<Painter>,
}

impl Painter {
    /// Draws the paused stage at this instant, in virtual milliseconds. Every message moves to a resting place where it
    /// can be read.
    pub fn pose(&self, instant: f64) {
        self.show_time(instant, true);
        self.each_flight(|flight, child| {
            child.dim.set(&child.node, flight.dim);
            rest(child, &flight.trajectory, instant);
        });
        self.marker_batch.borrow_mut().draw(instant);
        self.caught.set(0.0);
        self.label(None);
    }

    /// Calls `with` for each drawn message and its node.
    pub fn each_flight(&self, mut with: impl FnMut(&Flight, &Child)) {
        let flights = self.flights.borrow();
        self.nodes.each(|index, child| {
            if let Some(flight) = flights.get(index) {
                with(flight, child);
            }
        });
    }

    /// Returns the messages that show their labels.
    pub fn labeled(&self) -> Vec<MessageId> {
        let mut labeled = Vec::new();
        self.each_flight(|flight, child| {
            labeled.extend(
                child
                    .labelled
                    .get()
                    .then_some(flight.trajectory.envelope.id),
            );
        });
        labeled
    }

    /// Decides which messages show their labels and moves them to their positions at `instant`. That is `None` if
    /// the stage is posed.
    fn label(&self, instant: Option<f64>) {
        let (flights, still) = (self.flights.borrow(), instant.is_none());
        let position =
            |flight, child: &Child, has_label| self.position(flight, child, instant, has_label);
        let is_loud = |flight: &Flight| !flight.appearance.style.is_quiet;
        let is_candidate = |index: usize, flight: &Flight| {
            // A later message on the same path is drawn on top and would cover this message's label, so then this one
            // shows none.
            let covers = |later: &Flight| {
                later.trajectory.travels_with(&flight.trajectory) && is_loud(later)
            };
            if still {
                flight.trajectory.labelled
            } else {
                flight.appearance.label.is_some()
                    && is_loud(flight)
                    && !flights[index + 1..].iter().any(covers)
            }
        };
        let (mut labels, mut labeled) = (Vec::new(), Vec::new());
        self.nodes.each(|index, child| {
            let Some(flight) = flights.get(index) else {
                return;
            };
            if is_candidate(index, flight)
                && let Some(at) = position(flight, child, true)
            {
                let (w, h) = flight.trajectory.half;
                labeled.push(index);
                labels.push(Label {
                    area: Area { at, w, h },
                    // While paused, the layout has already decided which labels have room.
                    group: if still {
                        index
                    } else {
                        flight.trajectory.group()
                    },
                    shown: still || child.labelled.get(),
                });
            }
        });
        let surroundings = self.surroundings.borrow();
        choose_all(&mut labels, &surroundings.taken, surroundings.size);
        let shown = Vec::from_iter(
            labeled
                .into_iter()
                .zip(labels)
                .filter(|(_, label)| label.shown),
        );
        self.nodes.each(|index, child| {
            let Some(flight) = flights.get(index) else {
                return;
            };
            let label = shown.iter().find(|(owner, _)| *owner == index);
            child.labelled.set(&child.node, label.is_some());
            let at = match label {
                Some((_, label)) => Some(label.area.at),
                None => position(flight, child, false),
            };
            let Some(mut at) = at else { return };
            let is_moving_marker = !still && label.is_none();
            let areas = || shown.iter().map(|(_, label)| label.area);
            if is_moving_marker {
                let fixed = surroundings.labels.iter().copied();
                at = fixed.chain(areas()).fold(at, make_way);
            }
            child.put(at);
            // Between two labels, a marker may find no room. It then hides, as it does behind a process that it passes.
            let center = Area { at, w: 1.0, h: 1.0 };
            let is_behind = is_moving_marker
                && (areas().any(|it| center.covers(&it) > 0.0) || surroundings.hides(at, flight));
            child.behind.set(&child.node, is_behind);
        });
    }

    /// Holds playback for a moment because the pointer is on a message, or releases it.
    pub fn catch(&self, on: bool) {
        self.caught.set(if on { CAUGHT } else { 0.0 });
    }

    /// Returns how much of a frame's real time counts for playback: all of it, or none while playback pauses for the
    /// pointer.
    pub fn allowed(&self, passed: f64) -> f64 {
        let caught = self.caught.replace((self.caught.get() - passed).max(0.0));
        if caught > 0.0 { 0.0 } else { passed }
    }

    /// Returns the node of the message that is nearest to a point, if it is less than `reach` pixels away.
    pub fn nearest(&self, to: Point, reach: f64) -> Option<Element> {
        let mut nearest = (reach, None);
        self.nodes.each(|_, child| {
            let far = child
                .last
                .get()
                .map_or(f64::MAX, |at| length(at.x - to.x, at.y - to.y));
            if far < nearest.0 {
                nearest = (far, Some(child.node.clone()));
            }
        });
        nearest.1
    }

    /// Draws one frame of playback at this instant.
    pub fn animate(&self, instant: f64) {
        self.show_time(instant, false);
        self.marker_batch.borrow_mut().draw(instant);
        self.each_flight(|flight, child| {
            // Captions dim nothing during playback, but a comparison of two runs does, so apply `dim` here too.
            child.dim.set(&child.node, flight.dim);
            if flight.trajectory.envelope.held {
                rest(child, &flight.trajectory, instant);
            }
        });
        self.label(Some(instant));
    }

    /// Returns where a message's label or marker is at this instant, or where the message rests.
    fn position(
        &self,
        Flight { trajectory, .. }: &Flight,
        child: &Child,
        instant: Option<f64>,
        has_label: bool,
    ) -> Option<Point> {
        let is_due = self
            .until
            .get()
            .is_none_or(|until| trajectory.envelope.arrives.0 as f64 <= until);
        match instant
            .filter(|_| !trajectory.envelope.held && (is_due || child.last.get().is_none()))
        {
            Some(instant) if has_label => Some(trajectory.label_at(instant, child.from.get())),
            Some(instant) => Some(trajectory.at(instant, child.from.get())),
            None => child.last.get(),
        }
    }

    /// Updates everything that displays the time: the root's attributes, the readout, the slider, the timers and the
    /// diagram's cursor. `still` says that the stage is posed.
    pub fn show_time(&self, instant: f64, still: bool) {
        let whole = format!("{}", instant as u64);
        set_on_root("data-time", Some(&whole));
        let before = self.posed.replace(Some(still));
        if before != Some(still) {
            let show = move || set_on_root("data-pose", still.then_some("true"));
            // After playback, the messages first glide to their resting places.
            if still && before.is_some() && !prefers_reduced_motion() {
                self.gliding.replace(Some(Timeout::new(GLIDE, show)));
            } else {
                self.gliding.take();
                show();
            }
        }
        if let Some(readout) = self.readout.cast::<Element>() {
            let says = self.network.get().moment(Millis(instant as u64));
            set_text(&readout, &says);
        }
        if let Some(slider) = self.scrubber.cast::<HtmlInputElement>() {
            slider.set_value(&whole);
        }
        let timers = self.timers.cast::<Element>();
        let first = timers.and_then(|timers| timers.first_element_child());
        // The group's children are the countdown rings, followed by the texts of the retry timers.
        let mut nodes = std::iter::successors(first, Element::next_element_sibling);
        let surroundings = self.surroundings.borrow();
        for (ring, node) in surroundings.rings.iter().zip(&mut nodes) {
            // Set the attribute without comparing it first, because a ring changes in every frame.
            let _ = node.set_attribute("stroke-dasharray", &ring.dashes(instant, 0.01));
        }
        for (due, node) in surroundings.retries.iter().zip(nodes) {
            let says = t!(
                "retry in {time} ms",
                time = ((due - instant.floor()) as u64).next_multiple_of(10)
            );
            set_text(&node, &says);
        }
        self.point(instant);
    }

    /// Highlights a message on the stage, because the user points at it in the diagram.
    pub fn light(&self, message: Option<MessageId>) {
        self.each_flight(|flight, child| {
            let is_meant = Some(flight.trajectory.envelope.id) == message;
            let _ = child.node.toggle_attribute_with_force("data-lit", is_meant);
        });
    }

    /// Returns the slot that a message on the stage is about.
    pub fn slot_of(&self, id: MessageId) -> Option<u32> {
        let flights = self.flights.borrow();
        let flight = flights
            .iter()
            .find(|flight| flight.trajectory.envelope.id == id)?;
        flight.trajectory.envelope.message.slot
    }

    /// Highlights a slot's column in the table together with its messages on the stage.
    pub fn light_slot(&self, slot: Option<u32>) {
        // Do nothing if no slot was or will be highlighted.
        if self.lit_slot.replace(slot).or(slot).is_none() {
            return;
        }
        let light = |node: &Element, its: Option<u32>| {
            let _ = node.toggle_attribute_with_force("data-lit", slot.is_some() && its == slot);
        };
        self.each_flight(|flight, child| {
            light(&child.node, flight.trajectory.envelope.message.slot)
        });
        let table = self.table.cast::<Element>();
        let first = table.and_then(|table| table.first_element_child()?.first_element_child());
        for column in std::iter::successors(first, Element::next_element_sibling) {
            let its = column.get_attribute("data-slot");
            light(&column, its.and_then(|slot| slot.parse().ok()));
        }
    }

    /// Applies the slot highlight again, after a rendering has replaced messages or columns.
    pub fn relight(&self) {
        self.light_slot(self.lit_slot.get());
    }

    /// Moves the cursor of the space-time diagram to this instant.
    pub fn point(&self, instant: f64) {
        if let (Some(cursor), Some(scale)) = (self.cursor.cast::<Element>(), self.scale.get()) {
            // If the instant is outside the visible range, the cursor stays at the edge.
            let x = within(scale.x(instant), scale.left, scale.right);
            set(&cursor, "transform", &format!("translate({})", px(x)));
        }
    }
}

/// Moves a message to its resting place. When playback resumes, it flies on from there.
fn rest(child: &Child, flight: &flights::Flight<Style>, instant: f64) {
    child.from.set(Some((instant, flight.pose.at)));
    child.put(flight.pose.at);
}

/// Sets an attribute only if it differs, because setting the same value still costs the browser work.
fn set(node: &Element, name: &str, value: &str) {
    if node.get_attribute(name).as_deref() != Some(value) {
        let _ = node.set_attribute(name, value);
    }
}

/// Sets an element's text in place. A new text node would make the browser match each ancestor's `:has()` again.
fn set_text(element: &Element, text: &str) {
    match element.first_child() {
        Some(node) if node.node_type() == Node::TEXT_NODE => node.set_node_value(Some(text)),
        _ => element.set_text_content(Some(text)),
    }
}
