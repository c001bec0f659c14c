//! The messages in flight: shape by kind, colour and pattern by ballot.
//!
//! Round means phase 1 and square phase 2; hollow is a question and full is an answer. A `Nack`
//! has six corners. Their nodes are made once and the painter moves them; nothing here depends on
//! the time.

use std::rc::Rc;

use web_sys::{Document, Element};
use yew::prelude::*;

use crate::app::browser::dom::{closest, prefers_reduced_motion};
use crate::app::browser::focus::enter_card;
use crate::app::browser::keyed::{Templates, drawn, set_all};
use crate::app::look::Look;
use crate::app::panels::message_entries::MOST;
use crate::app::playback::painter::{Flight, Painter, Signature};
use crate::app::state::{Action, Dispatch, Page, Thing, ViewAction};
use crate::protocol::Kind;
use crate::scenario::About;
use crate::simulation::{Cluster, Envelope, MessageId, Phrase, Token};
use crate::view::address::Controls;
use crate::view::area::Area;
use crate::view::flights::{self, CROWD, HALF_HEIGHT, SIGN};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way, length, px};
use crate::view::thread::{GivesWay, Thread, gives_way, threads};

use super::ground::message;

/// What is between the processes.
pub struct Scene {
    /// The messages that fly.
    pub flights: Vec<Flight>,
    /// The threads from votes to proposers that give way to them.
    pub lines: Html,
    /// What a label must not cover.
    pub taken: Vec<Area>,
}

/// What is between the processes, which stand where their figures are; these areas are written on. The
/// messages are in the order of their numbers, as their nodes are.
pub fn scene(
    page: &Page,
    cluster: &Cluster,
    frame: Frame,
    figures: &[(Point, Shape)],
    written: &[Area],
) -> Scene {
    let session = page.session.borrow();
    let run = session.run();
    let look = Look::new(&run.scenario().setup, cluster).shortened(frame.shown());
    // Whoever prefers little movement sees messages at rest also while time passes.
    let still = page.mode.is_still() || prefers_reduced_motion();
    let nodes = figures.iter().map(|&figure| Area::around(figure));
    let mut taken: Vec<Area> = nodes.chain(written.iter().copied()).collect();
    // Messages make room for what is said about the votes.
    let mut threads = threads(&look.names, cluster, frame, figures, &taken);
    let subject = page.subject_of_caption(run);
    let is_subject = |its: &GivesWay| subject.contains(&About::Process(its.proposer));
    if !subject.is_empty() && !gives_way(cluster).iter().any(is_subject) {
        threads.clear();
    }
    let mut written = written.to_vec();
    written.extend(threads.iter().map(|thread| thread.area));
    let all = flights::flights(&look.names, cluster, MOST, frame, figures, &written, still);
    let about = page.spotlight(run);
    let is_dim = |id: MessageId| !about.is_empty() && !about.contains(&About::Message(id));
    let holds = |envelope: &Envelope| match cluster.is_in_hand() {
        true => page.held_back().is_some_and(|its| its.holds(envelope)),
        false => envelope.held,
    };
    taken.extend(threads.iter().map(|thread| thread.area));
    let crowded = all.len() > CROWD;
    let is_offered = page.mode.is_still()
        && !crowded
        && !page.teaching.presents
        && page.embed != Some(Controls::None);
    let dressed = all.into_iter().map(|flies| Flight {
        has_label: flies.labelled || !crowded,
        says: is_offered.then(|| describe(&look, &flies)),
        held: holds(&flies.envelope),
        hue: look.hue_of_message(&flies.envelope.message),
        selected: page.selected == Some(Thing::Message(flies.envelope.id)),
        dim: is_dim(flies.envelope.id),
        flies,
    });
    Scene {
        flights: dressed.collect(),
        lines: draw_threads(&look, &threads),
        taken,
    }
}

/// A message's accessible name, which begins with its label, and its description in full.
fn describe(look: &Look, flight: &flights::Flight) -> [String; 2] {
    let [from, to] = [flight.envelope.from, flight.envelope.to].map(|id| look.names.name(id));
    let copy = if flight.envelope.copy {
        format!(", duplicate {}", flight.envelope.id.0)
    } else {
        String::new()
    };
    [
        format!("{} from {from} to {to}{copy}", flight.label),
        look.names.travels(&flight.envelope).to_string(),
    ]
}

/// The threads, each with what it says.
fn draw_threads(look: &Look, threads: &[Thread]) -> Html {
    let draw = |thread: &Thread| {
        let (at, w, h) = (thread.area.at, thread.area.w, thread.area.h);
        // Its words are as large as those on messages.
        let scale = h / 14.0;
        html! {
            <>
                <path class="glow" d={thread.path.clone()} />
                <path class="line" d={thread.path.clone()} />
                <circle class="end" cx={px(thread.start.x)} cy={px(thread.start.y)} r="5" />
                <g transform={format!("translate({at}) scale({})", px(scale))}>
                    <rect x={px(-w / scale)} y="-14" width={px(2.0 * w / scale)} height="28" rx="14" />
                    <text y="4.5" font-size="13">{ look.spans(&thread.says) }</text>
                </g>
            </>
        }
    };
    threads.iter().map(draw).collect()
}

/// Brings the nodes in the painter's layer in line with the messages.
pub fn draw(painter: &Painter, flights: &[Flight]) {
    if let Some(layer) = painter.layer.cast::<Element>() {
        let wanted = flights.iter();
        let wanted: Vec<_> = wanted
            .map(|flight| {
                (
                    flight.flies.envelope.id.0,
                    (flight.signature(), flight.flies.way),
                )
            })
            .collect();
        painter.nodes.sync(&layer, &wanted, |document, index| {
            node(document, &painter.templates, &flights[index])
        });
        // A message at rest can be reached with Tab.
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
}

/// The message under the pointer waits to be caught, and the diagram highlights it.
pub fn point(painter: &Rc<Painter>, on: bool) -> Callback<PointerEvent> {
    let painter = painter.clone();
    Callback::from(move |event: PointerEvent| {
        let flight = closest(&event, "[data-flight]").filter(|_| on);
        let id = flight.and_then(|it| it.get_attribute("data-flight")?.parse().ok());
        // A press moves the pointer's capture to the stage, which is not the pointer leaving.
        if on || event.buttons() == 0 {
            painter.catch(on);
        }
        painter.light_slot(id.and_then(|id| painter.slot_of(MessageId(id))));
        painter.onpoint.borrow().emit(id.map(MessageId));
        painter.onforesee.borrow().emit(id.map(MessageId));
    })
}

/// Enter or Space opens the card of the focused message.
pub fn keys(dispatch: &Dispatch) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            enter_card();
            let thing = closest(&event, "[data-flight]").and_then(|flight| message(&flight));
            dispatch.dispatch(Action::View(ViewAction::Select(thing)));
        }
    })
}

/// The node of a message.
fn node(document: &Document, templates: &Templates<Signature>, flight: &Flight) -> Option<Element> {
    let node = templates.copy(&flight.signature(), || template(document, flight))?;
    let Flight { flies, .. } = flight;
    let id = flies.envelope.id.0.to_string();
    node.set_attribute("data-flight", &id).ok()?;
    node.last_element_child()?
        .set_text_content(Some(&flies.label.to_string()));
    // The marker and the label each begin with an arrowhead, which goes where the link leaves them.
    let Way { start, end } = flies.way;
    let long = length(end.x - start.x, end.y - start.y).max(1e-9);
    let (dx, dy) = ((end.x - start.x) / long, (end.y - start.y) / long);
    let label = (flies.half.0 * HALF_HEIGHT / flies.half.1, HALF_HEIGHT);
    let mut part = node.first_element_child()?;
    for (w, h) in [(SIGN, SIGN), label]
        .into_iter()
        .take(1 + usize::from(flight.has_label))
    {
        part = part.next_element_sibling()?;
        // On a wide label it sits at the end, unless the link is steep.
        let (x, y) = match w > h && dx.abs() > 0.6 {
            true => (w.copysign(dx) - 2.0 * dx, h * dy),
            false => [dx, dy]
                .map(|part| part * (h + 1.0) / dx.abs().max(dy.abs()).max(0.8))
                .into(),
        };
        let [x, y, dx, dy, back] = [x, y, dx, dy, -dy].map(px);
        let turned = format!("matrix({dx} {dy} {back} {dx} {x} {y})");
        part.first_element_child()?
            .set_attribute("transform", &turned)
            .ok()?;
    }
    Some(node)
}

/// What it shows but its number, and its words where they are not written.
fn template(document: &Document, flight: &Flight) -> Option<Element> {
    let signature = flight.signature();
    let Signature {
        kind, copy, held, ..
    } = signature;
    let mut class = format!("flight {} {}", kind.name(), flight.hue);
    for (is, name) in [
        (held, " held"),
        (copy, " copy"),
        (signature.quiet, " quiet"),
        (flight.selected, " selected"),
    ] {
        if is {
            class += name;
        }
    }
    // Where it is is the painter's, which begins with this.
    let whole = drawn(
        document,
        "g",
        &[("transform", "translate(0)"), ("role", "button")],
    )?;
    whole.set_attribute("class", &class).ok()?;
    add(
        &whole,
        // The sign is too small for a finger: this is what it hits.
        drawn(document, "circle", &[("class", "touch"), ("r", "22")]),
    );
    add(&whole, part(document, "sign", &signature, (SIGN, SIGN)));
    if let Some(label) = &signature.label {
        add(&whole, labelled(document, &signature, label));
    }
    add(&whole, drawn(document, "title", &[]));
    Some(whole)
}

fn add(parent: &Element, child: Option<Element>) {
    if let Some(child) = child {
        let _ = parent.append_child(&child);
    }
}

/// The body of a message, with what shows that it is a copy, or held.
fn part(
    document: &Document,
    name: &str,
    signature: &Signature,
    (w, h): (f64, f64),
) -> Option<Element> {
    let group = drawn(document, "g", &[("class", name)])?;
    add(
        &group,
        drawn(
            document,
            "path",
            &[("class", "heading"), ("d", "M-1 -5.5L7 0L-1 5.5Z")],
        ),
    );
    let body = || body(document, signature.kind, w, h);
    if signature.copy {
        // A copy looks like two sheets, one behind the other.
        let behind = drawn(document, "g", &[("transform", "translate(4 -4)")])?;
        add(&behind, body());
        add(&group, Some(behind));
    }
    // The two bars of a pause, beside it.
    if signature.held {
        let d = format!("M{} -5v10M{} -5v10", px(w + 5.0), px(w + 9.5));
        add(
            &group,
            drawn(document, "path", &[("class", "stopped"), ("d", &d)]),
        );
    }
    add(&group, body());
    Some(group)
}

/// A message with its words.
fn labelled(document: &Document, signature: &Signature, says: &Phrase) -> Option<Element> {
    let half = signature.half;
    // Larger where all is.
    let scale = half.1 / HALF_HEIGHT;
    let (w, h) = (half.0 / scale, HALF_HEIGHT);
    let shown = part(document, "label", signature, (w, h))?;
    shown
        .set_attribute("transform", &format!("scale({})", px(scale)))
        .ok()?;
    // The line inside a full message that carries its ballot's pattern.
    let radius = match signature.kind {
        Kind::Promise => Some(h),
        Kind::Accepted | Kind::Voted => Some(1.0),
        _ => None,
    };
    if let Some(radius) = radius {
        let inlay = rectangle(document, "inlay", w - 3.5, h - 3.5, radius);
        add(&shown, inlay);
    }
    add(&shown, words(document, says));
    Some(shown)
}

/// What is written on a message; its ballots look like ballots.
fn words(document: &Document, label: &Phrase) -> Option<Element> {
    let text = drawn(document, "text", &[("y", "4.5")])?;
    for token in &label.0 {
        let class = match token {
            Token::Ballot(..) => "ballot",
            _ => "words",
        };
        let part = drawn(document, "tspan", &[("class", class)])?;
        let says = Phrase(vec![token.clone()]).to_string();
        part.set_text_content(Some(&says));
        text.append_child(&part).ok()?;
    }
    Some(text)
}

fn rectangle(document: &Document, class: &str, w: f64, h: f64, radius: f64) -> Option<Element> {
    let rectangle = drawn(document, "rect", &[("class", class)])?;
    set_all(
        &rectangle,
        &[
            ("x", &px(-w)),
            ("y", &px(-h)),
            ("width", &px(2.0 * w)),
            ("height", &px(2.0 * h)),
            ("rx", &px(radius)),
        ],
    );
    Some(rectangle)
}

fn body(document: &Document, kind: Kind, w: f64, h: f64) -> Option<Element> {
    if kind != Kind::Nack {
        let round = matches!(
            kind,
            Kind::Prepare | Kind::Promise | Kind::Heartbeat | Kind::Grant
        );
        return rectangle(document, "body", w, h, if round { h } else { 2.0 });
    }
    let cut = h * 0.6;
    let corners = [
        (-w, 0.0),
        (cut - w, h),
        (w - cut, h),
        (w, 0.0),
        (w - cut, -h),
        (cut - w, -h),
    ];
    let points: String = corners
        .iter()
        .map(|&(x, y)| format!("{} ", Point { x, y }))
        .collect();
    drawn(
        document,
        "polygon",
        &[("class", "body"), ("points", &points)],
    )
}
