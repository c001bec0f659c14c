//! The scene of one moment as markup, in parts that change independently.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::export::markup::markup;
use crate::scenario::Scenario;
use crate::simulation::{Cluster, Envelope, LossReason};
use crate::view::description::{Described, Moment};
use crate::view::element::Element;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Way};
use crate::view::registry::profile;
use crate::view::scene::message::Appearance;
use crate::view::scene::{self, Extent, Focus, Layer, Layout, Scene, cross};
use crate::view::style::Style;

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
    size: Frame,
    scenes: scene::Stage<P>,
    /// The latest scene.
    shown: Option<(Layout, Scene)>,
    /// The markup of each item, with the drawing that it was written from.
    written: BTreeMap<Part, (Rc<Element>, String)>,
}

impl<'a, P: Described> Stage<'a, P> {
    /// The stage in this size.
    pub fn new(scenario: &'a Scenario, (width, height): (f64, f64)) -> Self {
        let panel = profile(scenario.setup.protocol).panel.unwrap_or(0.0);
        Self {
            scenario,
            size: Frame::new(width - panel, height),
            scenes: scene::Stage::default(),
            shown: None,
            written: BTreeMap::new(),
        }
    }

    /// What is on the stage now, and its messages at rest if they are wanted: finding their places takes the longest.
    #[inline(never)]
    pub fn see(
        &mut self,
        cluster: &Cluster<P>,
        wants_flights: bool,
    ) -> (Vec<(Part, String)>, Vec<Flight<Style>>) {
        let (scenario, view) = (self.scenario, View::default());
        let layout = Layout::of(scenario, cluster, self.size, Extent::Processes, view);
        let (frame, placement) = (layout.frame, layout.placement(&[]));
        let moment = Moment::new(&scenario.setup, cluster, frame);
        let scene = self.scenes.scene(&moment, placement, Focus::default());
        let mut parts = Vec::new();
        for item in &scene.items {
            let part = Part::Item(item.layer, item.index);
            let known = self.written.remove(&part);
            let known = known.filter(|(drawing, _)| Rc::ptr_eq(drawing, &item.drawing));
            let grouped =
                |class| markup(&Element::new("g", &[class]).with((*item.drawing).clone()));
            let drawn = match (known, item.layer) {
                (Some((_, drawn)), _) => drawn,
                (None, Layer::Processes | Layer::Words) if !frame.is_small() => {
                    markup(&item.drawing)
                }
                (None, Layer::Processes | Layer::Words) => grouped("small"),
                (None, layer) => grouped(layer.class()),
            };
            parts.push((part, drawn.clone()));
            self.written.insert(part, (item.drawing.clone(), drawn));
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
        self.shown = Some((layout, scene));
        (parts, flights)
    }

    /// Where a message ends that is lost on arrival, so that its cross covers no text.
    pub fn clear_end(&self, way: Way) -> Option<Point> {
        let (layout, scene) = self.shown.as_ref()?;
        scene.clear_point(layout.placement(&[]), way, 1.0)
    }

    /// The cross where a message was lost.
    pub fn cross(&self, at: Point) -> String {
        let draw = |(layout, _): &(Layout, Scene)| markup(&cross(at, layout.placement(&[])));
        self.shown.as_ref().map(draw).unwrap_or_default()
    }

    /// The marker of a message that was lost as soon as it was sent, and its way. `None` if an end is not on the stage.
    #[inline(never)]
    pub fn lost(
        &self,
        cluster: &Cluster<P>,
        envelope: &Envelope<P::Message>,
        why: LossReason,
    ) -> Option<(String, Way)> {
        let (layout, scene) = self.shown.as_ref().filter(|_| !envelope.is_own())?;
        let way = scene.way_until_lost(layout.placement(&[]), envelope, (cluster.now(), why))?;
        let appearance = Appearance {
            style: P::style_of(&self.scenario.setup, envelope),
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
