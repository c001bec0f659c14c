//! The scene of one moment as markup, in parts that change independently.

use crate::scenario::Scenario;
use crate::simulation::{Cluster, Envelope, LossReason};
use crate::view::description::{Described, Moment, Placement};
use crate::view::element::Element;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, Way};
use crate::view::protocols::multi;
use crate::view::scene::message::Appearance;
use crate::view::scene::{self, Focus, Layer, figures, way_until_lost};
use crate::view::seats::{places, ring_frame};
use crate::view::style::Style;

use super::markup::markup;

/// A ring runs down in steps of this many percent, because each step is a piece of the film.
const RING_STEP: f64 = 25.0;

/// A part of the picture. The order is that of painting.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// An item of the scene.
    Item(Layer, u16),
    /// A timer, by its position on the stage and its size.
    Timer([i32; 3]),
    /// A row of the panel beside the stage.
    Panel(usize),
}

/// The stage of one scenario.
pub struct Stage<'a, P: Described> {
    scenario: &'a Scenario,
    size: (f64, f64),
    scenes: scene::Stage<P>,
}

impl<'a, P: Described> Stage<'a, P> {
    /// The stage in this size.
    pub fn new(scenario: &'a Scenario, size: (f64, f64)) -> Self {
        let scenes = scene::Stage::default();
        Self {
            scenario,
            size,
            scenes,
        }
    }

    fn layout(&self, cluster: &Cluster<P>) -> (Frame, Vec<(Point, Shape)>) {
        let (Self { scenario, .. }, (width, height)) = (self, self.size);
        let places = places(scenario, cluster);
        let frame = match scenario.setup.protocol.has_log() {
            true => ring_frame(Frame::new(width - multi::WIDTH, height), scenario, cluster),
            false => Frame::new(width, height).of(&scenario.setup.processes, &places),
        };
        let frame = frame.showing(View::default(), &places);
        (frame, figures(cluster, frame, &places))
    }

    /// What is on the stage now, and its messages at rest if they are wanted: finding their places takes the longest.
    #[inline(never)]
    pub fn see(
        &mut self,
        cluster: &Cluster<P>,
        wants_flights: bool,
    ) -> (Vec<(Part, String)>, Vec<Flight<Style>>) {
        let (setup, (frame, figures)) = (&self.scenario.setup, self.layout(cluster));
        let moment = Moment {
            setup,
            cluster,
            names: P::names(setup, cluster).shortened(frame.shown()),
            viewer: None,
        };
        let placement = Placement {
            frame,
            figures: &figures,
            subject: &[],
        };
        let scene = self.scenes.scene(&moment, placement, Focus::default());
        let grouped = |class, drawing: Element| markup(&Element::new("g", &[class]).with(drawing));
        let mut parts = Vec::new();
        for item in &scene.items {
            let drawn = match item.layer {
                Layer::Processes if !frame.is_small() => markup(&item.drawing),
                Layer::Processes => grouped("small", Element::clone(&item.drawing)),
                layer => grouped(layer.class(), Element::clone(&item.drawing)),
            };
            parts.push((Part::Item(item.layer, item.index), drawn));
        }
        for timer in &scene.timers {
            let dashes = timer.dashes(cluster.now().0 as f64, RING_STEP);
            let key = [timer.area.at.x, timer.area.at.y, timer.area.w].map(|it| it as i32);
            parts.push((
                Part::Timer(key),
                markup(&timer.draw().set("stroke-dasharray", dashes)),
            ));
        }
        let rows = P::panel(&moment, frame).into_iter().enumerate();
        parts.extend(rows.map(|(index, row)| (Part::Panel(index), markup(&row))));
        let most = if wants_flights { usize::MAX } else { 0 };
        let mut flights = scene.flights(&moment, placement, most, true);
        // A message to oneself takes no time, and is not seen flying.
        flights.retain(|flight| !flight.envelope.is_own());
        (parts, flights)
    }

    /// The marker of a message that was lost as soon as it was sent, and its way. `None` if an end is not on the stage.
    #[inline(never)]
    pub fn lost(
        &self,
        cluster: &Cluster<P>,
        envelope: &Envelope<P::Message>,
        why: LossReason,
    ) -> Option<(String, Way)> {
        let is_seen = |id| !P::has_left(cluster, id);
        (is_seen(envelope.from) && is_seen(envelope.to) && !envelope.is_own()).then_some(())?;
        let (frame, figures) = self.layout(cluster);
        let way = way_until_lost(cluster, (frame, &figures), envelope, (cluster.now(), why));
        let appearance = Appearance {
            style: P::style(&self.scenario.setup, envelope),
            is_copy: false,
            is_held: false,
            is_selected: false,
            label: None,
        };
        Some((markup(&appearance.draw(way)), way))
    }
}

/// A message around its own center. The film rests all messages alike, so none looks held.
pub fn message(flight: &Flight<Style>) -> String {
    let appearance = Appearance {
        is_held: false,
        ..Appearance::of(flight, flight.labelled)
    };
    markup(&appearance.draw(flight.way))
}
