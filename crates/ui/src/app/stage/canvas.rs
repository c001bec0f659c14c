//! The part of the stage, which is the picture of the cluster, that is the same for every protocol. It draws the layers
//! of a `Scene`, and passes the scene's messages to the `Painter`, which moves them in each frame without Yew.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use crate::app::playback::painter::{Flight, Painter, Surroundings};
use crate::app::widgets::drawing::{markup, shared};
use crate::simulation::MessageId;
use crate::view::area::Area;
use crate::view::description::Placement;
use crate::view::element::Element;
use crate::view::flights::CROWD;
use crate::view::frame::Frame;
use crate::view::geometry::px;
use crate::view::scene::{Layer, Scene};

use super::drag::Gestures;
use super::{arrivals, flights};

/// The event handlers of processes and messages.
#[derive(Default)]
pub struct Listeners {
    pub processes: Gestures,
    pub process_keys: Callback<KeyboardEvent>,
    pub message_keys: Callback<KeyboardEvent>,
}

/// What the painter animates between renderings.
#[derive(Default)]
pub struct Motion {
    /// The messages in flight.
    pub flights: Vec<Flight>,
    /// The links on which they travel.
    pub routes: Element,
    /// The area of each retry timer's text, and its due time.
    pub retries: Vec<(Area, f64)>,
    /// The virtual time on screen. It is shared with the clock, which may tick between a rendering and its effect.
    pub instant: Rc<Cell<f64>>,
    /// Whether messages stay at their resting places, where they can be read, as they do while paused.
    pub is_still: bool,
    /// `Some` while a single step is animated, with the time of its event if there is one.
    pub step: Option<Option<f64>>,
    /// The messages that manual delivery has just delivered.
    pub delivered: Vec<MessageId>,
}

/// Returns the classes that the style sheet needs on the stage.
pub fn stage_classes(frame: Frame, scene: &Scene) -> Classes {
    classes!(
        "stage",
        scene.is_split.then_some("split"),
        (!frame.has_captions()).then_some("crowd"),
        frame.is_small().then_some("small"),
    )
}

/// Draws the layers of a scene, from the bottom up. The painter fills the message layers after each rendering.
#[hook]
pub fn use_layers(
    scene: &Scene,
    placement: Placement<'_>,
    painter: &Rc<Painter>,
    motion: Motion,
    listeners: Listeners,
) -> Html {
    let many = (motion.flights.len() > CROWD).then_some("many");
    let items = |layer: Layer| -> Html {
        let items = scene.items.iter().filter(|item| item.layer == layer);
        items
            .map(|item| shared(item.index.into(), &item.drawing))
            .collect()
    };
    let group = |it: Layer| html! { <g class={it.class()} aria-hidden={(it > Layer::Links).then_some("true")}>{ items(it) }</g> };
    let retry =
        |(area, _): &(Area, f64)| html! { <text x={px(area.at.x)} y={px(area.at.y + 4.0)}></text> };
    let (gestures, point) = (listeners.processes, |on| flights::point(painter, on));
    let layers = html! {
        <>
            { for [Layer::Boundary, Layer::Links].map(group) }
            { markup(&motion.routes) }
            { for [Layer::Quorums, Layer::Threads].map(group) }
            <g class={Layer::Processes.class()}
                onpointerdown={gestures.down} onpointermove={gestures.pointer_move}
                onpointerup={gestures.up} onpointercancel={gestures.cancel}
                onclick={gestures.click} onkeydown={listeners.process_keys}>
                { items(Layer::Processes) }
            </g>
            <g class="timers" translate="no" aria-hidden="true" ref={painter.timers.clone()}>
                { for scene.timers.iter().map(|timer| markup(&timer.draw())) }{ for motion.retries.iter().map(retry) }
            </g>
            <g class={classes!("swarm", many)} aria-hidden="true" ref={painter.marker_layer.clone()}
                onpointermove={point(true)} onpointerout={point(false)}></g>
            <g class={classes!("flights", many)} ref={painter.layer.clone()}
                onpointermove={point(true)} onpointerout={point(false)} onkeydown={listeners.message_keys}></g>
            <g class="leaving" aria-hidden="true" ref={painter.arrivals.clone()}></g>
            { for [Layer::Tags, Layer::Words].map(group) }
        </>
    };
    let surroundings = Surroundings {
        taken: scene.taken(placement),
        processes: placement.figures.len(),
        labels: scene.labels.clone(),
        size: (placement.frame.width, placement.frame.height),
        rings: scene.timers.clone(),
        retries: motion.retries.iter().map(|&(_, due)| due).collect(),
    };
    let painter = painter.clone();
    use_effect(move || paint(&painter, motion, surroundings));
    layers
}

/// Hands the messages and timers to the painter, and draws the first frame.
fn paint(painter: &Painter, motion: Motion, surroundings: Surroundings) {
    arrivals::fly(painter, &motion.delivered);
    // During playback, messages without a label are drawn together as a few paths, instead of a node each.
    let batches = !motion.is_still && motion.step.is_none();
    let (mut nodes, mut markers) = (Vec::new(), Vec::new());
    for flight in motion.flights {
        match batches && flight.is_plain_marker() {
            true => markers.push(flight.trajectory),
            false => nodes.push(flight),
        }
    }
    if let Some(layer) = painter.marker_layer.cast() {
        painter.marker_batch.borrow_mut().set(&layer, markers);
    }
    flights::draw(painter, &nodes);
    *painter.flights.borrow_mut() = nodes;
    painter.surroundings.replace(surroundings);
    painter.until.set(motion.step.flatten());
    painter.relight();
    match motion.is_still {
        true => painter.pose(motion.instant.get()),
        false => painter.animate(motion.instant.get()),
    }
}
