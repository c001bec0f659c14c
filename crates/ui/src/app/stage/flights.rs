//! Creates the DOM nodes of the messages in flight. The `Painter` moves them in each frame, so nothing here depends on
//! the time.

use std::rc::Rc;

use web_sys::{Document, Element};
use yew::prelude::*;

use crate::Active;
use crate::app::browser::dom::closest;
use crate::app::browser::focus::{enter_card, focus_stage};
use crate::app::browser::keyed::Templates;
use crate::app::parts::PARTS;
use crate::app::playback::painter::{Flight, Painter};
use crate::app::state::{Action, ClusterAction, Dispatch, Page, StageItem, Tool, ViewAction};
use crate::app::widgets::buttons::sender;
use crate::app::widgets::drawing::append;
use crate::base::t;
use crate::scenario::About;
use crate::simulation::{Command, Envelope, MessageId, Names, Phrase, Selector};
use crate::view::address::Controls;
use crate::view::description::Moment;
use crate::view::element;
use crate::view::flights::{self, CROWD};
use crate::view::scene::message::Appearance;
use crate::view::style::Style;

use super::background::message;

/// The maximum number of messages that are drawn and listed. Those that arrive next are preferred.
pub const MAX_DRAWN_MESSAGES: usize = PARTS.stage.max_drawn_messages;
/// The most labels of a moving crowd, which has no room for more. The oldest broadcasts get them.
const MAX_LABELS_IN_CROWD: usize = 16;

/// Adds the page's selection, dimming and accessible names to the messages of a scene, which are sorted by id.
pub fn on_page(
    page: &Page,
    moment: &Moment<Active>,
    all: Vec<flights::Flight<Style>>,
) -> Vec<Flight> {
    let run = &*page.run();
    let about = page.spotlight(run);
    let crowded = all.len() > CROWD;
    // Whether the messages can be focused with the keyboard.
    let is_offered = page.time.mode.is_still()
        && !crowded
        && matches!(page.stage.tool, Tool::Drag | Tool::Drop)
        && !page.teaching.presents
        && page.embed != Some(Controls::None);
    let all_wait =
        moment.cluster.is_in_hand() || moment.setup.network.hold && moment.cluster.network().hold;
    // The cluster's own records of the messages, also sorted by id, so that one pass finds them all. Skip them if they
    // are not needed.
    let mut envelopes = moment
        .cluster
        .by_number(if is_offered || all_wait {
            MAX_DRAWN_MESSAGES
        } else {
            0
        })
        .into_iter();
    let mut labels_left = if page.time.mode.is_still() {
        usize::MAX
    } else {
        MAX_LABELS_IN_CROWD
    };
    let dress = |mut trajectory: flights::Flight<Style>| {
        let id = trajectory.envelope.id;
        let dim = !about.is_empty() && !about.contains(&About::Message(id));
        // Another message's label would distract from the ones that a mistake has just sent.
        trajectory.labelled &= !dim || page.feedback.blame.is_none();
        let envelope = envelopes.find(|its| its.id == id);
        let has_label = !crowded || trajectory.labelled && labels_left > 0;
        labels_left -= usize::from(crowded && has_label);
        let mut appearance = Appearance::of(&trajectory, has_label);
        appearance.is_selected = page.stage.selected == Some(StageItem::Message(id));
        // In manual delivery and in a counterexample every message waits, so mark as held only those that the user has
        // chosen to hold back while the rest arrive.
        if all_wait {
            appearance.is_held = envelope
                .zip(page.held_back())
                .is_some_and(|(it, held)| held.holds(it));
        }
        Flight {
            appearance,
            says: envelope
                .filter(|_| is_offered)
                .map(|it| describe(&moment.names, it, &trajectory.label)),
            dim,
            trajectory,
        }
    };
    all.into_iter().map(dress).collect()
}

/// Returns a message's accessible name, which begins with its label, and its full description.
fn describe(names: &Names, envelope: &Envelope, label: &Phrase) -> [String; 2] {
    let [from, to] = [envelope.from, envelope.to].map(|id| names.name(id));
    let mut message = t!("{message} from {from} to {to}", message = label);
    if envelope.copy {
        message = t!("{message}, duplicate {number}", number = envelope.id.0);
    }
    [message, names.travels(envelope).to_string()]
}

/// Updates the nodes in the painter's layer to match the messages.
pub fn draw(painter: &Painter, flights: &[Flight]) {
    let Some(layer) = painter.layer.cast::<Element>() else {
        return;
    };
    let is_hidden = flights.iter().all(|flight| flight.says.is_none());
    let hidden = if is_hidden { "true" } else { "false" };
    if layer.get_attribute("aria-hidden").as_deref() != Some(hidden) {
        // The focus must leave a message before its layer is hidden from screen readers.
        if is_hidden && layer.matches(":focus-within") == Ok(true) {
            focus_stage();
        }
        let _ = layer.set_attribute("aria-hidden", hidden);
    }
    let signature = |flight: &Flight| {
        let path = &flight.trajectory;
        (path.envelope.id.0, (flight.appearance.clone(), path.way))
    };
    let wanted: Vec<_> = flights.iter().map(signature).collect();
    painter.nodes.sync(&layer, &wanted, |document, index| {
        node(document, &painter.templates, &flights[index])
    });
    // While paused, a message is a tab stop.
    painter.nodes.each(|index, child| {
        let says = flights.get(index).and_then(|flight| flight.says.as_ref());
        child.focusable.set(&child.node, says.is_some());
        if let (Some([name, whole]), Some(title)) =
            (says, says.and_then(|_| child.node.last_element_child()))
        {
            title.set_text_content(Some(whole));
            let _ = child.node.set_attribute("aria-label", name);
        }
    });
}

/// Returns the handler for the pointer entering (`on`) or leaving a message. Playback pauses for a moment so that the
/// user can click the message, and the space-time diagram highlights it.
pub fn point(painter: &Rc<Painter>, on: bool) -> Callback<PointerEvent> {
    let painter = painter.clone();
    Callback::from(move |event: PointerEvent| {
        let flight = closest(&event, "[data-flight]").filter(|_| on);
        let id = flight.and_then(|it| it.get_attribute("data-flight")?.parse().ok());
        // Pressing a button moves the pointer's capture to the stage, which fires a leave event. Keep playback paused
        // in that case.
        if on || event.buttons() == 0 {
            painter.catch(on);
        }
        painter.light_slot(id.and_then(|id| painter.slot_of(MessageId(id))));
        painter.onpoint.borrow().emit(id.map(MessageId));
        painter.onpreview.borrow().emit(id.map(MessageId));
    })
}

/// Returns the key handler of the focused message: Enter or Space selects it, and Delete drops it.
pub fn keys(dispatch: &Dispatch) -> Callback<KeyboardEvent> {
    sender(dispatch, |event: KeyboardEvent| {
        let item = message(&closest(&event, "[data-flight]")?);
        let action = match (event.key().as_str(), item) {
            ("Enter" | " ", _) => {
                enter_card();
                Action::View(ViewAction::Select(item))
            }
            ("Delete" | "Backspace", Some(StageItem::Message(id))) => {
                focus_stage();
                let message = Selector::Id(id);
                Action::Cluster(ClusterAction::Do(Command::Drop { message }))
            }
            _ => return None,
        };
        event.prevent_default();
        Some(action)
    })
}

/// Creates the node of a message.
fn node(
    document: &Document,
    templates: &Templates<Appearance>,
    flight: &Flight,
) -> Option<Element> {
    let (trajectory, appearance) = (&flight.trajectory, &flight.appearance);
    let node = templates.copy(appearance, || template(document, appearance))?;
    node.set_attribute("data-flight", &trajectory.envelope.id.0.to_string())
        .ok()?;
    node.last_element_child()?
        .set_text_content(Some(&trajectory.label.to_string()));
    // The node's first child is its touch target. Rotate each later part to the direction of flight.
    let mut part = node.first_element_child()?;
    for heading in appearance.headings(trajectory.way) {
        part = part.next_element_sibling()?;
        part.first_element_child()?
            .set_attribute("transform", &heading)
            .ok()?;
    }
    Some(node)
}

/// Creates the template of a message's node, without its id, tooltip and direction.
fn template(document: &Document, appearance: &Appearance) -> Option<Element> {
    let whole = appearance
        .group()
        // The painter moves the node by changing this translation, so it must exist.
        .set("transform", "translate(0)")
        .set("role", "button")
        // Add a touch target, because the marker is too small for a finger.
        .with(element::Element::circle(&["touch"], element::ORIGIN, 22.0))
        .with_all(appearance.parts())
        .with(element::Element::new("title", &[]));
    let holder = document.create_element("div").ok()?;
    append(document, &holder, &whole)?;
    holder.first_element_child()
}
