//! Draws links, partitions and messages with the shared scene. The page lays out the cards, whose size depends on the code.

use std::rc::Rc;

use paxos_sim::base::ProcessId;
use paxos_sim::simulation::{Cluster, Envelope, Names, Setup};
use paxos_view::view::area::Area;
use paxos_view::view::description::Described;
use paxos_view::view::element::Element;
use paxos_view::view::flights::HALF_HEIGHT;
use paxos_view::view::frame::Frame;
use paxos_view::view::geometry::{Point, Shape, Way};
use paxos_view::view::letters::phrase_width;
use paxos_view::view::pose::{Resting, poses};
use paxos_view::view::scene::message::Appearance;
use paxos_view::view::scene::network;
use serde::Deserialize;
use serde_json::{Map, Value, json};

use super::schedule::selector;
use crate::program::Program;
use crate::protocol::{Message, Programmed};

/// The most messages that are drawn, oldest first.
const MESSAGES: usize = 60;
/// Labels are a little smaller than on the main stage, because cards are wider here.
const SCALE: f64 = 0.92;

/// The size of the stage, and the center and half the size of each card.
#[derive(Deserialize)]
pub struct Geometry {
    width: f64,
    height: f64,
    pub cards: Vec<[f64; 4]>,
}

/// An element as `[tag, attributes, children]`, or a text.
fn tree(element: &Element) -> Value {
    if !element.text.is_empty() {
        return json!(element.text);
    }
    let attributes = element
        .attributes
        .iter()
        .map(|(name, value)| ((*name).to_owned(), json!(value)));
    json!([
        element.tag,
        Map::from_iter(attributes),
        Vec::from_iter(element.children.iter().map(tree))
    ])
}

fn way(figures: &[(Point, Shape)], envelope: &Envelope<Message>) -> Way {
    let [from, to] = [envelope.from, envelope.to].map(|id| figures[usize::from(id.0)]);
    if !envelope.is_own() {
        return Way::between(from, to, 0.0);
    }
    let (Point { x, y }, shape) = from;
    let above = |x| Point {
        x,
        y: y - shape.half_height() - HALF_HEIGHT,
    };
    Way {
        start: above(x - shape.half_width()),
        end: above(x + shape.half_width()),
    }
}

pub fn draw(
    program: &Program,
    setup: &Setup,
    cluster: &Cluster<Programmed>,
    geometry: &Geometry,
) -> Value {
    let Geometry {
        width,
        height,
        cards,
    } = geometry;
    let figures = Vec::from_iter(
        cards
            .iter()
            .map(|&[x, y, w, h]| (Point { x, y }, Shape::Box(w, h))),
    );
    let (names, envelopes) = (
        Names::of_protocol(setup, cluster),
        cluster.by_number(MESSAGES),
    );
    let labels = Vec::from_iter(
        envelopes
            .iter()
            .map(|it| Programmed::label(&names, &it.message, true)),
    );
    let resting = Vec::from_iter(envelopes.iter().zip(&labels).map(|(envelope, label)| {
        Resting {
            way: way(&figures, envelope),
            half: (
                SCALE * (phrase_width(label, 13.0) / 2.0 + 7.0),
                SCALE * HALF_HEIGHT,
            ),
            alike: labels
                .iter()
                .position(|other| other == label)
                .unwrap_or_default(),
            held: false,
            share: 0.5,
        }
    }));
    let taken = Vec::from_iter(figures.iter().map(|&figure| Area::around(figure)));
    let poses = poses(&resting, &taken, (*width, *height));
    let messages = envelopes.iter().enumerate().map(|(index, envelope)| {
        let Resting { way, half, .. } = resting[index];
        let appearance = Appearance {
            style: Programmed::style_of(setup, envelope),
            is_copy: envelope.copy,
            is_held: false,
            is_selected: false,
            label: Some((Rc::new(labels[index].clone()), half)),
        };
        let mut parts = appearance.parts();
        for (part, heading) in parts.iter_mut().zip(appearance.headings(way)) {
            part.children[0].attributes.push(("transform", heading));
        }
        let (from, to) = (program.name(envelope.from), program.name(envelope.to));
        let [start, at, end] = [way.start, poses[index].at, way.end].map(|it| [it.x, it.y]);
        json!({
            "id": envelope.id.0,
            "selector": selector(program, envelope),
            "text": envelope.message.label(300),
            "route": format!("from {from} to {to}"),
            "line": envelope.message.line,
            "drawing": tree(&appearance.group().with_all(parts)),
            "hasRoom": poses[index].below == 0,
            "start": start,
            "at": at,
            "end": end,
        })
    });
    let [boundary, links] = network(setup, cluster, Frame::new(*width, *height), &figures);
    let pairs = program
        .ids()
        .flat_map(|from| program.ids().map(move |to| (from, to)));
    let cuts = pairs.filter(|&(from, to): &(ProcessId, ProcessId)| cluster.is_cut(from, to));
    json!({
        "boundary": tree(&boundary),
        "links": tree(&links),
        "messages": Vec::from_iter(messages),
        "cuts": Vec::from_iter(cuts.map(|(from, to)| [from.0, to.0])),
    })
}
