//! Sets what moves with every frame directly on the nodes: positions of messages, and the time.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::Element;
use yew::prelude::*;

use crate::protocol::Kind;
use crate::simulation::{Envelope, MessageId, Millis, Network, Phrase};

use super::dom::{prefers_reduced_motion, root};
use super::keyed::{Child, Keyed, Templates};
use crate::view::flights;
use crate::view::geometry::{px, within};
use crate::view::time_scale::TimeScale;

/// A message on the stage, with its look: its node is the child of the layer at the same position.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message.
    pub flies: flights::Flight,
    /// The class of its ballot.
    pub hue: &'static str,
    /// Whether it is held, while others go on.
    pub held: bool,
    /// Whether its card is open.
    pub selected: bool,
    /// Whether the note that is read speaks of others.
    pub dim: bool,
}

/// All that the node of a message shows but its number.
#[derive(Clone, Debug, PartialEq)]
pub struct Signature {
    /// Its kind.
    pub kind: Kind,
    /// Whether it is a copy.
    pub copy: bool,
    /// Whether it is held.
    pub held: bool,
    /// Whether its card is open.
    pub selected: bool,
    /// What is written on it, if there is room for that.
    pub label: Option<Rc<Phrase>>,
    /// Half of its width and of its height.
    pub half: (f64, f64),
    /// The class of its ballot.
    pub hue: &'static str,
}

impl Flight {
    /// What its node shows: as long as this stays, the node does.
    pub fn signature(&self) -> Signature {
        let Envelope { message, copy, .. } = &self.flies.envelope;
        Signature {
            kind: message.kind(),
            copy: *copy,
            held: self.held,
            selected: self.selected,
            label: self.flies.labelled.then(|| self.flies.label.clone()),
            half: self.flies.half,
            hue: self.hue,
        }
    }
}

/// Of more messages than this, half move with each frame.
const MANY: usize = 300;
/// How long messages glide to where they rest, in milliseconds: as `style.css` says.
const GLIDE: u32 = 260;

/// Knows the nodes that move.
#[derive(Default)]
pub struct Painter {
    /// The group whose children are the messages.
    pub layer: NodeRef,
    /// The group of the messages that arrive by hand.
    pub leaving: NodeRef,
    /// Where the time is written.
    pub readout: NodeRef,
    /// The group that stands at the instant in the space-time diagram.
    pub cursor: NodeRef,
    /// Where times are there.
    pub scale: Cell<Option<TimeScale>>,
    /// The nodes of the messages.
    pub nodes: Keyed<Signature>,
    /// What they are made after.
    pub templates: Templates<Signature>,
    /// Says how time is counted.
    pub network: Cell<Network>,
    /// Whose turn it is to move, where there are very many.
    turn: Cell<bool>,
    /// What is in the layer, in its order.
    pub flights: RefCell<Vec<Flight>>,
    /// While one thing is to happen: when it does. Only what arrives then flies.
    pub until: Cell<Option<f64>>,
    /// Hears of the message that the reader points at on the stage.
    pub onpoint: RefCell<Callback<Option<MessageId>>>,
    /// Hears of it too, to say what would come of its arrival.
    pub onforesee: RefCell<Callback<Option<MessageId>>>,
    /// Whether nothing moves; nothing yet at first.
    posed: Cell<Option<bool>>,
    /// Says that it does not, as soon as it is so.
    gliding: RefCell<Option<Timeout>>,
}

impl Painter {
    /// Draws what belongs to this instant, in virtual milliseconds, while time stands still: every
    /// message rests where it can be read.
    pub fn pose(&self, instant: f64) {
        self.tell(instant, true);
        let flights = self.flights.borrow();
        self.nodes.each(|index, child| {
            if let Some(Flight { flies, dim, .. }) = flights.get(index) {
                child.dim.set(&child.node, *dim);
                rest(child, flies, instant);
            }
        });
    }

    /// Draws it while time passes: of very many messages every second one moves, by turns.
    pub fn animate(&self, instant: f64) {
        self.tell(instant, false);
        let turn = !self.turn.get();
        self.turn.set(turn);
        let flights = self.flights.borrow();
        let many = flights.len() > MANY;
        let until = self.until.get().unwrap_or(f64::INFINITY);
        self.nodes.each(|index, child| {
            // A new one has no place yet, and cannot wait for its turn.
            let waits = many && (index % 2 == 0) != turn && child.last.get().is_some();
            let Some(Flight { flies, dim, .. }) = flights.get(index).filter(|_| !waits) else {
                return;
            };
            // While time passes no note is read that could speak of others, but runs can differ.
            child.dim.set(&child.node, *dim);
            if flies.envelope.held {
                rest(child, flies, instant);
            } else if flies.envelope.arrives.0 as f64 <= until || child.last.get().is_none() {
                child.below.set(&child.node, false);
                child.put(flies.at(instant, child.from.get()));
            }
        });
    }

    /// Writes the time, and whether it stands still.
    pub fn tell(&self, instant: f64, still: bool) {
        let whole = format!("{}", instant as u64);
        if let Some(root) = root() {
            set(&root, "data-time", &whole);
            let before = self.posed.replace(Some(still));
            if before != Some(still) {
                let rests = move |root: &Element| drop(root.set_attribute("data-pose", "true"));
                // What has just flown still glides to its place.
                let glides = still && before.is_some() && !prefers_reduced_motion();
                let later = glides.then(|| {
                    let root = root.clone();
                    Timeout::new(GLIDE, move || rests(&root))
                });
                match still {
                    true if later.is_none() => rests(&root),
                    true => {}
                    false => drop(root.remove_attribute("data-pose")),
                }
                self.gliding.replace(later);
            }
        }
        if let Some(readout) = self.readout.cast::<Element>() {
            let says = self.network.get().moment(Millis(instant as u64));
            readout.set_text_content(Some(&says));
        }
        self.point(instant);
    }

    /// Lights the message on the stage that the reader points at in the diagram.
    pub fn light(&self, message: Option<MessageId>) {
        let flights = self.flights.borrow();
        self.nodes.each(|index, child| {
            let is_meant =
                flights.get(index).map(|it| it.flies.envelope.id) == message && message.is_some();
            let _ = child.node.toggle_attribute_with_force("data-lit", is_meant);
        });
    }

    /// Puts the cursor of the space-time diagram where this instant is.
    pub fn point(&self, instant: f64) {
        if let (Some(cursor), Some(scale)) = (self.cursor.cast::<Element>(), self.scale.get()) {
            // Where its time is out of sight, the cursor waits at the edge.
            let x = within(scale.x(instant), scale.left, scale.right);
            set(&cursor, "transform", &format!("translate({})", px(x)));
        }
    }
}

/// Puts a message where it rests. When time passes again, it flies on from there.
fn rest(child: &Child, flight: &flights::Flight, instant: f64) {
    child.from.set(Some((instant, flight.pose.at)));
    child.below.set(&child.node, flight.pose.below > 0);
    child.put(flight.pose.at);
}

/// Sets an attribute unless it is so already: setting makes the browser work even then.
fn set(node: &Element, name: &str, value: &str) {
    if node.get_attribute(name).as_deref() != Some(value) {
        let _ = node.set_attribute(name, value);
    }
}
