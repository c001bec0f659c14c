//! The scene of one moment as markup, in parts that change independently.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::export::markup::markup;
use crate::scenario::{About, Scenario};
use crate::simulation::{Cluster, Envelope, LossReason, MessageId};
use crate::view::area::Area;
use crate::view::description::{Described, Moment};
use crate::view::element::Element;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, Way};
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

/// The room for a stage, and where a protocol's panel goes.
#[derive(Clone, Copy)]
pub struct Size {
    width: f64,
    height: f64,
    is_stacked: bool,
}

impl Size {
    /// The panel is at the right. The picture gets wider if that would leave the stage too little room.
    pub const fn beside(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            is_stacked: false,
        }
    }

    /// The panel is below the stage, and the picture is as wide as the panel.
    pub const fn stacked(width: f64, height: f64) -> Self {
        Self {
            is_stacked: true,
            ..Self::beside(width, height)
        }
    }
}

/// The least width of a stage beside a panel, and the heights of a stage and a panel that are stacked.
const NARROWEST: f64 = 360.0;
const STACKED: (f64, f64) = (330.0, 250.0);

/// The stage of one scenario.
pub struct Stage<'a, P: Described> {
    scenario: &'a Scenario,
    size: Frame,
    /// The width and height of the stage with its panel.
    pub whole: (f64, f64),
    is_stacked: bool,
    scenes: scene::Stage<P>,
    /// The latest scene.
    shown: Option<(Layout, Scene)>,
    /// The markup of each item, with the drawing that it was written from.
    written: BTreeMap<Part, (Rc<Element>, String)>,
}

impl<'a, P: Described> Stage<'a, P> {
    /// The stage in this size.
    pub fn new(scenario: &'a Scenario, size: Size) -> Self {
        let Size { width, height, .. } = size;
        let (stage, whole) = match profile(scenario.setup.protocol).panel {
            None => (Frame::new(width, height), (width, height)),
            Some(panel) if size.is_stacked => {
                (Frame::new(panel, STACKED.0), (panel, STACKED.0 + STACKED.1))
            }
            Some(panel) => {
                let width = (width - panel).max(NARROWEST);
                (Frame::new(width, height), (width + panel, height))
            }
        };
        Self {
            scenario,
            size: stage,
            whole,
            is_stacked: size.is_stacked,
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
        let (beside, below) = match self.is_stacked {
            true => (Frame::new(0.0, STACKED.1), STACKED.0),
            false => (frame, 0.0),
        };
        for (index, row) in P::panel(&moment, beside).into_iter().enumerate() {
            let at = Point { x: 0.0, y: below };
            let row = Element::new("g", &[]).placed(at, 1.0).with(row);
            parts.push((Part::Panel(index), markup(&row)));
        }
        let most = if wants_flights { usize::MAX } else { 0 };
        let mut flights = scene.flights(&moment, placement, most, true);
        // A message to oneself takes no time, and is not seen flying.
        flights.retain(|flight| !flight.envelope.is_own());
        self.shown = Some((layout, scene));
        (parts, flights)
    }

    /// Outlines the processes and the resting messages that a caption is about.
    pub fn pointers(&self, about: &[About], resting: &dyn Fn(MessageId) -> Option<Area>) -> String {
        let outline = |about: &About| {
            let (at, shape) = match *about {
                About::Process(id) => {
                    let placement = self.shown.as_ref()?.0.placement(&[]);
                    let figure = placement.figures[usize::from(id.0)];
                    placement.is_on_stage(id).then_some(figure)?
                }
                About::Message(id) => resting(id).map(|it| (it.at, Shape::Box(it.w, it.h)))?,
            };
            let area = Area::around((at, shape)).grown(4.0);
            let corner = match shape {
                Shape::Box(..) => 16.0,
                _ => area.w,
            };
            Some(markup(&Element::rectangle(&["pointer"], area, corner)))
        };
        about.iter().filter_map(outline).collect()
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
