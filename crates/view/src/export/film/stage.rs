//! Draws one moment of an animation: the *stage* (the picture of the cluster), the table of ballots or slots, the
//! legend and the status line.
//!
//! The markup is returned in parts that change independently, so that the animation stores each part only once. Lengths
//! are pixels, and the `w` and `h` of an [`Area`] are half sizes. A *card* is a box that lists a process's state, and a
//! run's *cursor* is the position that is shown.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::export::markup::markup;
use crate::history::Run;
use crate::scenario::{About, Scenario};
use crate::simulation::{Cluster, Envelope, LossReason, Roles};
use crate::view::area::Area;
use crate::view::cards::{Form, UPRIGHT};
use crate::view::description::{Described, Moment, Tabulator};
use crate::view::element::Element;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, Way};
use crate::view::scene::message::Appearance;
use crate::view::scene::{self, Extent, Focus, Layer, Layout, Scene, cross};
use crate::view::style::Style;

use super::footer::{self, LEGEND_HEIGHT, STATUS_HEIGHT};
use super::table::{self, Grid};

/// The step in which the ring that shows a timer's remaining time shrinks, in percent. It is coarse, because each step
/// adds another SVG fragment to the animation.
const RING_STEP: f64 = 25.0;

/// The kind of a part of the picture, in painting order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// An item of the stage's drawing (the *scene*), with its layer and index.
    Item(Layer, u16),
    /// The ring of a timer.
    Timer,
    /// The background of a table's column.
    Background,
    /// Any other part of the table, a legend or the status line.
    Annotation,
}

/// The space for a stage with its legend and status line, and whether the table goes beside or below the stage.
#[derive(Clone, Copy)]
pub struct Size {
    width: f64,
    height: f64,
    is_stacked: bool,
}

impl Size {
    /// Returns a size with the table to the right of the stage.
    pub const fn beside(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            is_stacked: false,
        }
    }

    /// Returns a size with the table below the stage. If there is a table, `height` is ignored, and the picture becomes
    /// as tall as stage and table need.
    pub const fn stacked(width: f64, height: f64) -> Self {
        Self {
            is_stacked: true,
            ..Self::beside(width, height)
        }
    }
}

/// The minimum width of a stage beside a table.
const MIN_STAGE_WIDTH: f64 = 360.0;
/// The height of a stage above a table, without and with a row of learners.
const STACKED_HEIGHTS: (f64, f64) = (300.0, 380.0);

/// A table, its position, and the number of events that it has recorded.
struct Panel<P: Described> {
    tabulator: Box<dyn Tabulator<P>>,
    grid: Grid,
    recorded: usize,
}

/// Draws the moments of one scenario.
pub struct Stage<'a, P: Described> {
    scenario: &'a Scenario,
    /// The size of the stage alone.
    pub size: Frame,
    /// The width and height of the whole picture.
    pub whole: (f64, f64),
    panel: Option<Panel<P>>,
    scenes: scene::Stage<P>,
    /// The latest scene.
    shown: Option<(Layout, Scene)>,
    /// The cached markup of each item, with the drawing that it was generated from.
    markup_cache: BTreeMap<Part, (Rc<Element>, String)>,
}

/// Returns whether a run, up to its cursor, needs a table: either it has more to show than cards can, or cards do not
/// fit on this stage.
fn needs_table<P: Described>(run: &Run<P>, stage: Frame) -> bool {
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let tabulator = P::tabulator(&scenario.setup).filter(|_| P::has_table(cluster));
    tabulator.is_some_and(|mut tabulator| {
        run.events()
            .iter()
            .for_each(|event| tabulator.record(event));
        let layout = Layout::of(scenario, cluster, stage, Extent::Processes, View::default());
        tabulator.is_needed() || layout.frame.cards().is_none()
    })
}

/// Returns whether this stage has one-line cards, and a name that is too long for them.
fn truncates_names<P: Described>(run: &Run<P>, stage: Frame) -> bool {
    let scenario = run.scenario();
    let layout = Layout::of(
        scenario,
        run.cluster(),
        stage,
        Extent::Processes,
        View::default(),
    );
    let mut names = scenario.setup.processes.iter().map(|spec| &spec.name);
    layout.frame.cards().is_some_and(|it| it.form == Form::Flat)
        && names.any(|it| it.chars().count() > 3)
}

impl<'a, P: Described> Stage<'a, P> {
    /// Lays out the stage for a run whose cursor is at its end. If a table is needed at any point, it gets its space
    /// from the start, so nothing moves later.
    pub fn new(run: &'a Run<P>, size: Size) -> Self {
        let (scenario, Size { width, height, .. }) = (&**run.scenario(), size);
        let footer =
            STATUS_HEIGHT + footer::broken_rules(&scenario.setup).map_or(0.0, |_| LEGEND_HEIGHT);
        let mut stage = Frame::new(width, height - LEGEND_HEIGHT - footer);
        let mut bottom = height - footer;
        let tabulator = P::tabulator(&scenario.setup).filter(|_| needs_table(run, stage));
        let panel = tabulator.map(|tabulator| {
            let corner = if size.is_stacked {
                let acceptors = scenario
                    .setup
                    .processes
                    .iter()
                    .filter(|it| it.roles.acceptor);
                let mut roles = scenario.setup.processes.iter().map(|it| it.roles);
                let has_learners = roles.any(|it| it == Roles::LEARNER);
                stage = Frame::new(
                    width,
                    if has_learners {
                        STACKED_HEIGHTS.1
                    } else {
                        STACKED_HEIGHTS.0
                    },
                );
                bottom = stage.height + LEGEND_HEIGHT + table::height_for(acceptors.count());
                Point {
                    x: 0.0,
                    y: stage.height + LEGEND_HEIGHT,
                }
            } else {
                let rest = width - table::width_for(&scenario.setup, tabulator.columns());
                stage = Frame::new(rest.max(MIN_STAGE_WIDTH), stage.height);
                if truncates_names(run, stage) {
                    // Make the stage just narrow enough to count as upright (portrait), where cards are taller and have
                    // more room for a name.
                    stage = Frame::new((stage.height / UPRIGHT).ceil() - 1.0, stage.height);
                }
                Point {
                    x: stage.width,
                    y: 0.0,
                }
            };
            let (w, h) = ((width - corner.x) / 2.0, (bottom - corner.y) / 2.0);
            let at = Point {
                x: corner.x + w,
                y: corner.y + h,
            };
            let grid = Grid::new(&scenario.setup, Area { at, w, h }, tabulator.columns().0);
            Panel {
                tabulator,
                grid,
                recorded: 0,
            }
        });
        Self {
            scenario,
            size: stage,
            whole: (width, bottom + footer),
            panel,
            scenes: scene::Stage::default(),
            shown: None,
            markup_cache: BTreeMap::new(),
        }
    }

    /// Draws the stage at a run's cursor, for a caption about `subject`. If `wants_flights` is set, it also returns the
    /// messages in flight, each at the position where it rests during a pause. They are the most expensive part to
    /// compute.
    #[inline(never)]
    pub fn draw(
        &mut self,
        run: &Run<P>,
        subject: &[About],
        wants_flights: bool,
    ) -> (Vec<(Part, String)>, Vec<Flight<Style>>) {
        let (scenario, cluster, view) = (self.scenario, run.cluster(), View::default());
        let layout = Layout::of(scenario, cluster, self.size, Extent::Processes, view);
        let (frame, placement) = (layout.frame, layout.placement(subject));
        let mut moment = Moment::new(&scenario.setup, cluster, frame);
        moment.key_ballot = run.key_ballot();
        let scene = self.scenes.scene(&moment, placement, Focus::default());
        let mut parts = Vec::new();
        for item in &scene.items {
            let part = Part::Item(item.layer, item.index);
            let known = self.markup_cache.remove(&part);
            let known = known.filter(|(drawing, _)| Rc::ptr_eq(drawing, &item.drawing));
            let grouped =
                |class| markup(&Element::new("g", &[class]).with((*item.drawing).clone()));
            let drawn = match (known, item.layer) {
                (Some((_, drawn)), _) => drawn,
                (None, Layer::Processes | Layer::Words) if !frame.is_small() => {
                    markup(&item.drawing)
                }
                (None, Layer::Processes | Layer::Words) => grouped("small"),
                // Wrap the wall that marks a partition in a nested `svg`, which clips it to the stage.
                (None, Layer::Boundary) if !item.drawing.children.is_empty() => {
                    let clip = Element::new("svg", &[])
                        .length("width", frame.width)
                        .length("height", frame.height);
                    markup(&clip.with((*item.drawing).clone()))
                }
                (None, layer) => grouped(layer.class()),
            };
            // `is_split` means that two different values are chosen, which the style sheet shows in red.
            parts.push(match scene.is_split && item.layer == Layer::Processes {
                true => (part, format!(r#"<g class="split">{drawn}</g>"#)),
                false => (part, drawn.clone()),
            });
            self.markup_cache
                .insert(part, (item.drawing.clone(), drawn));
        }
        for timer in &scene.timers {
            let dashes = timer.dashes(cluster.now().0 as f64, RING_STEP);
            parts.push((
                Part::Timer,
                markup(&timer.draw().set("stroke-dasharray", dashes)),
            ));
        }
        parts.extend(self.annotations(run));
        // Lay the messages out as for paused playback (the `true`), which gives their resting positions.
        let max_flights = if wants_flights { usize::MAX } else { 0 };
        let mut flights = scene.flights(&moment, placement, max_flights, true);
        // A message to oneself takes no time, so it is not animated.
        flights.retain(|flight| !flight.envelope.is_own());
        self.shown = Some((layout, scene));
        (parts, flights)
    }

    /// Draws the table, the legend and the status line.
    fn annotations(&mut self, run: &Run<P>) -> Vec<(Part, String)> {
        // The table, legend and status line shorten their own texts, so pass a frame that leaves texts unshortened.
        let moment = &Moment::new(&self.scenario.setup, run.cluster(), Frame::UNMEASURED);
        let (mut backgrounds, mut others) = (Vec::new(), Vec::new());
        if let Some(Panel {
            tabulator,
            grid,
            recorded,
        }) = &mut self.panel
        {
            let events = run.events();
            events
                .range(*recorded..usize::MAX)
                .iter()
                .for_each(|event| tabulator.record(event));
            *recorded = events.len();
            [backgrounds, others] = grid.draw(&tabulator.table(moment, grid.columns), moment.setup);
        }
        let ((width, height), stage) = (self.whole, self.size);
        let below = Point {
            x: stage.width / 2.0,
            y: stage.height + LEGEND_HEIGHT / 2.0,
        };
        others.push(footer::messages(&P::legend(moment.setup), below));
        let last = Point {
            x: width / 2.0,
            y: height - STATUS_HEIGHT / 2.0,
        };
        let rules = Point {
            y: height - STATUS_HEIGHT - LEGEND_HEIGHT / 2.0,
            ..last
        };
        others.extend(
            footer::broken_rules(moment.setup).map(|text| footer::warning(&text, rules, width)),
        );
        others
            .extend(P::status(moment).map(|(text, tone)| footer::status(&text, tone, last, width)));
        let backgrounds = backgrounds.iter().map(|it| (Part::Background, markup(it)));
        backgrounds
            .chain(others.iter().map(|it| (Part::Annotation, markup(it))))
            .collect()
    }

    /// Returns the areas that labels must not cover.
    pub fn taken(&self) -> Vec<Area> {
        let taken = |(layout, scene): &(Layout, Scene)| scene.taken(layout.placement(&[]));
        self.shown.as_ref().map(taken).unwrap_or_default()
    }

    /// Draws an outline around each process and resting message that a caption is about, unless a quorum's outline
    /// already marks it.
    pub fn pointers(&self, about: &[About], resting: &[Flight<Style>]) -> String {
        let outline = |about: &About| {
            let (layout, scene) = self.shown.as_ref()?;
            let (at, shape) = match *about {
                About::Process(id) => {
                    let placement = layout.placement(&[]);
                    let figure = placement.figures[usize::from(id.0)];
                    (placement.is_on_stage(id) && !scene.outlined.contains(&id))
                        .then_some(figure)?
                }
                About::Message(id) => {
                    let flight = resting.iter().find(|it| it.envelope.id == id)?;
                    let Area { at, w, h } = flight.label_area(flight.pose.at);
                    (at, Shape::Box(w, h))
                }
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

    /// Returns the end point of a message that is lost on arrival, chosen so that its cross covers no text.
    pub fn clear_end(&self, way: Way) -> Option<Point> {
        let (layout, scene) = self.shown.as_ref()?;
        scene.clear_point(layout.placement(&[]), way, 1.0)
    }

    /// Draws the cross that marks a lost message.
    pub fn cross(&self, at: Point) -> String {
        let draw = |(layout, _): &(Layout, Scene)| markup(&cross(at, layout.placement(&[])));
        self.shown.as_ref().map(draw).unwrap_or_default()
    }

    /// Returns the marker and the path of a message that was lost as soon as it was sent. Returns `None` if it is not
    /// drawn, for example because its sender or receiver is not on the stage.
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

/// Draws a message, centered on the origin. A message that the network holds looks like any other, because an animation
/// pauses all of them alike.
pub fn message(flight: &Flight<Style>, has_label: bool) -> String {
    let appearance = Appearance {
        is_held: false,
        ..Appearance::of(flight, has_label)
    };
    markup(&appearance.draw(flight.way))
}
