//! Draws one moment of an animation: the *stage* (the picture of the cluster), the table of ballots or slots, the
//! legend and the status line.
//!
//! The markup is returned in parts that change independently, so that the animation stores each part only once. Lengths
//! are pixels, and the `w` and `h` of an [`Area`] are half sizes. A *card* is a box that lists a process's state, and a
//! run's *cursor* is the position that is shown.

use std::rc::Rc;

use litemap::LiteMap;

use crate::export::markup::markup;
use crate::history::Run;
use crate::scenario::{About, Scenario};
use crate::simulation::{Cluster, Envelope, LossReason, Setup};
use crate::view::area::Area;
use crate::view::broadcasts::left_behind;
use crate::view::description::{Described, Moment, Tabulator, legend_of};
use crate::view::element::Element;
use crate::view::flights::Flight;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, Way};
use crate::view::scene::message::Appearance;
use crate::view::scene::{self, Extent, Focus, Layer, Layout, Scene, cross};
use crate::view::style::Style;

use super::footer::{self, LEGEND_HEIGHT, STATUS_HEIGHT};
use super::table::{self, Grid};

/// The step in which the bar that shows a timer's remaining time shrinks, in percent. It is coarse, because each step
/// adds another SVG fragment to the animation.
const TIMER_STEP: f64 = 25.0;

/// The kind of a part of the picture, in painting order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// An item of the stage's drawing (the *scene*), with its layer and index.
    Item(Layer, u16),
    /// The bar of a timer.
    Timer,
    /// The background of a table's column.
    Background,
    /// Any other part of the table.
    Table,
    /// The legend or the status line.
    Annotation,
}

/// The space for a stage, and the kind of picture that it is for.
#[derive(Clone, Copy)]
pub struct Size {
    width: f64,
    height: f64,
    is_figure: bool,
}

impl Size {
    /// Returns the size of a picture without controls, whose stage has this size. The picture grows downward for its
    /// legend, table and status line.
    pub const fn film(width: f64, height: f64) -> Self {
        Self {
            width,
            height,
            is_figure: false,
        }
    }

    /// Returns the size of a figure's picture. The figure adds the legend, and a switch to the ballot table.
    pub const fn figure(width: f64, height: f64) -> Self {
        Self {
            width,
            height: height - STATUS_HEIGHT,
            is_figure: true,
        }
    }

    /// Returns the stage, and the top left and bottom right corners of a table of the acceptors' votes.
    fn with_table<P: Described>(
        self,
        setup: &Setup,
        table: &dyn Tabulator<P>,
    ) -> (Frame, [Point; 2]) {
        let Self { width, height, .. } = self;
        let stage = Frame::new(width, height);
        let rows = setup
            .processes
            .iter()
            .filter(|it| it.roles.acceptor)
            .count();
        let mut high = table::height_for(rows);
        let (stage, x, y) = if !self.is_figure {
            let mut stage = stage;
            if !table.is_optional() && rows <= MAX_SMALL_LOG {
                high += SECOND_LINE * rows as f64;
                stage = Frame::new(width, height.min(WIDE_RING_HEIGHT));
            }
            (stage, 0.0, stage.height + LEGEND_HEIGHT + TABLE_GAP)
        } else if table.is_optional() {
            high = height;
            (stage, 0.0, 0.0)
        } else if stage.upright() {
            (Frame::new(width, RING_HEIGHT), 0.0, RING_HEIGHT)
        } else {
            let rest = (width - table::width_for(setup, table.columns())).max(MIN_STAGE_WIDTH);
            high = height;
            (Frame::new(rest, height), rest, 0.0)
        };
        (
            stage,
            [
                Point { x, y },
                Point {
                    x: width,
                    y: y + high,
                },
            ],
        )
    }
}

/// The minimum width of a stage beside a table.
const MIN_STAGE_WIDTH: f64 = 360.0;
/// The height of a ring of servers above its log, on a phone and in a picture without controls.
const RING_HEIGHT: f64 = 300.0;
const WIDE_RING_HEIGHT: f64 = 330.0;
/// The most servers whose log entries have a second line, for the ballot, in a picture without controls.
const MAX_SMALL_LOG: usize = 5;
/// The height that this line adds to a row.
const SECOND_LINE: f64 = 16.0;
/// The gap between the legend and the table below it.
const TABLE_GAP: f64 = 8.0;
/// The minimum width of a table's column in a picture without controls.
const MIN_FILM_COLUMN: f64 = 90.0;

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
    /// Whether the table has the same place as the stage, so that the two take turns.
    pub takes_turns: bool,
    legend: Element,
    /// The smallest font size of the status line.
    least_font_size: f64,
    panel: Option<Panel<P>>,
    scenes: scene::Stage<P>,
    /// The latest scene.
    shown: Option<(Layout, Scene)>,
    /// The cached markup of each item, with the drawing that it was generated from.
    markup_cache: LiteMap<Part, (Rc<Element>, String)>,
}

/// Returns the number of columns in the table of a run at its cursor, or `None` if it shows no table. The author
/// decides on a ballot table, and a replicated log is always shown.
fn table_columns<P: Described>(run: &Run<P>) -> Option<usize> {
    let (scenario, cluster) = (run.scenario(), run.cluster());
    let mut tabulator = P::tabulator(&scenario.setup).filter(|_| P::has_table(cluster))?;
    if !tabulator.is_optional() {
        return Some(usize::MAX);
    }
    run.shows_table().then(|| {
        run.events()
            .iter()
            .for_each(|event| tabulator.record(event));
        tabulator
            .table(
                &Moment::new(&scenario.setup, cluster, Frame::UNMEASURED),
                usize::MAX,
            )
            .columns
            .len()
    })
}

impl<'a, P: Described> Stage<'a, P> {
    /// Lays out the stage for a run whose cursor is at its end. If a table is needed at any point, it gets its space
    /// from the start, so nothing moves later.
    pub fn new(run: &'a Run<P>, size: Size) -> Self {
        let (scenario, Size { width, height, .. }) = (&**run.scenario(), size);
        let footer =
            STATUS_HEIGHT + footer::broken_rules(&scenario.setup).map_or(0.0, |_| LEGEND_HEIGHT);
        let legend_height = if size.is_figure { 0.0 } else { LEGEND_HEIGHT };
        let (mut stage, mut bottom) = (Frame::new(width, height), height + legend_height);
        let setup = &scenario.setup;
        let tabulator = P::tabulator(setup).zip(table_columns(run));
        let takes_turns = size.is_figure
            && tabulator
                .as_ref()
                .is_some_and(|(tabulator, _)| tabulator.is_optional());
        let panel = tabulator.map(|(tabulator, columns)| {
            let (frame, [start, end]) = size.with_table(setup, &*tabulator);
            (stage, bottom) = (frame, end.y);
            let area = Area {
                at: Way { start, end }.at(0.5),
                w: (end.x - start.x) / 2.0,
                h: (end.y - start.y) / 2.0,
            };
            let least = if size.is_figure { 0.0 } else { MIN_FILM_COLUMN };
            Panel {
                grid: Grid::new(setup, area, tabulator.columns().0.max(least), columns),
                tabulator,
                recorded: 0,
            }
        });
        let below = Point {
            x: stage.width / 2.0,
            y: stage.height + legend_height / 2.0,
        };
        let legend = if size.is_figure {
            Element::default()
        } else {
            footer::symbols(&legend_of(run), below)
        };
        Self {
            scenario,
            size: stage,
            whole: (width, bottom + footer),
            panel,
            takes_turns,
            legend,
            least_font_size: if size.is_figure { 11.0 } else { 12.0 },
            scenes: scene::Stage::default(),
            shown: None,
            markup_cache: LiteMap::new(),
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
        moment.left_behind = left_behind(run);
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
            let dashes = timer.dashes(cluster.now().0 as f64, TIMER_STEP);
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
        let (mut backgrounds, mut cells, mut others) =
            (Vec::new(), Vec::new(), vec![self.legend.clone()]);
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
            let mut table = tabulator.table(moment, grid.columns);
            // The marks of the ballot table are those of the messages, which have a legend already.
            if tabulator.is_optional() {
                table.legend.clear();
            }
            [backgrounds, cells] = grid.draw(&table, moment.setup);
        }
        let (width, height) = self.whole;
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
        let status = |(text, tone): (String, _)| {
            footer::status(&text, tone, last, width, self.least_font_size)
        };
        others.extend(P::status(moment).map(status));
        let backgrounds = backgrounds.iter().map(|it| (Part::Background, markup(it)));
        backgrounds
            .chain(cells.iter().map(|cell| (Part::Table, markup(cell))))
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
