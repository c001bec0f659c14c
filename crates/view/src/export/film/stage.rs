//! The stage at one moment, as `view` lays it out for the page.

use std::fmt::Write as _;

use crate::base::ProcessId;
use crate::base::hundredths;
use crate::scenario::{Place, Scenario};
use crate::simulation::{Cluster, Command, Envelope, LossReason, Names, Process, shorten_name};
use crate::view::area::Area;
use crate::view::arrange::arranged;
use crate::view::barriers::{barred, talk};
use crate::view::cards::Cards;
use crate::view::face::{Face, below, face};
use crate::view::flights::{Flight, flights};
use crate::view::floor::Floor;
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, Way};
use crate::view::hues::Hues;
use crate::view::server::Status;
use crate::view::thread::threads;
use crate::view::wall::Split;

use super::draw::{Pen, rectangle, shape};
use super::log;
use crate::export::svg::{CLASSES, escape};

/// Where somebody stands who has not joined.
const NOWHERE: Point = Point { x: -1e6, y: -1e6 };
/// From its outline to the line that says that two quorums meet at a process.
const HALO: f64 = 6.0;

/// The stage of one scenario.
pub struct Stage<'a> {
    scenario: &'a Scenario,
    places: Vec<Place>,
    frame: Frame,
}

/// What is on it at one moment.
pub struct Scene {
    /// The links between processes, and what parts them.
    pub links: String,
    /// The quorums that grow.
    pub outlines: String,
    /// Each process, by its number, or nothing if it is not there; then the rows of the replicated log, if any.
    pub processes: Vec<String>,
    /// What is written over all that: at the quorums, and along the threads.
    pub words: String,
    /// Where each process is drawn.
    figures: Vec<(Point, Shape)>,
    /// Where something is written.
    written: Vec<Area>,
}

impl<'a> Stage<'a> {
    /// The stage in this size.
    pub fn new(scenario: &'a Scenario, (width, height): (f64, f64)) -> Self {
        let places = arranged(scenario);
        let processes = &scenario.setup.processes;
        let frame = match scenario.setup.protocol.has_log() {
            true => Frame::new(width - log::WIDTH, height).for_log(processes),
            false => Frame::new(width, height).of(processes, &places),
        };
        let frame = frame.showing(View::default(), &places);
        Self {
            scenario,
            places,
            frame,
        }
    }

    fn pen(&self) -> Pen<'a> {
        Pen(Hues(&self.scenario.setup))
    }

    fn names<'c>(&self, cluster: &'c Cluster) -> Names<'c>
    where
        'a: 'c,
    {
        Names::new(&self.scenario.setup, cluster).shortened(self.frame.shown())
    }

    #[inline(never)]
    fn figures(&self, cluster: &Cluster) -> Vec<(Point, Shape)> {
        let setup = &self.scenario.setup;
        let figure = |(id, &place): (ProcessId, &Place)| {
            let shape = self.frame.shape(setup.spec(id).roles);
            match cluster.process(id) {
                Some(_) => (
                    self.frame.kept_inside(self.frame.point(place), shape),
                    shape,
                ),
                None => (NOWHERE, shape),
            }
        };
        setup.ids().zip(&self.places).map(figure).collect()
    }

    /// What is on it now.
    #[inline(never)]
    pub fn scene(&self, cluster: &Cluster) -> Scene {
        let (names, pen) = (self.names(cluster), self.pen());
        let figures = self.figures(cluster);
        let floor = Floor::new(cluster, &names, self.frame, &figures);
        let nodes = figures.iter().map(|&figure| Area::around(figure));
        let taken: Vec<Area> = nodes.chain(floor.written.iter().copied()).collect();
        let threads = threads(&names, cluster, self.frame, &figures, &taken);
        let draw = |id: ProcessId| {
            let process = cluster.process(id)?;
            if let Some(status) = Status::of(cluster, id, None) {
                return Some(log::process(
                    pen,
                    &names,
                    id,
                    &status,
                    figures[usize::from(id.0)],
                ));
            }
            let in_both = floor.in_both.contains(&id);
            Some(self.process(
                cluster,
                &names,
                id,
                process,
                figures[usize::from(id.0)],
                in_both,
            ))
        };
        let ids = self.scenario.setup.ids();
        let mut processes: Vec<String> = ids.map(|id| draw(id).unwrap_or_default()).collect();
        processes.extend(log::table(pen, &names, cluster, self.frame));
        let (outlines, words) = (
            pen.outlines(&floor),
            pen.tags(&floor) + &pen.threads(&threads),
        );
        let mut written = floor.written;
        written.extend(threads.iter().map(|thread| thread.area));
        Scene {
            links: self.links(cluster, &figures),
            outlines,
            processes,
            words,
            figures,
            written,
        }
    }

    /// The messages on their way between processes, with the places where they rest.
    #[inline(never)]
    pub fn flights(&self, cluster: &Cluster, scene: &Scene) -> Vec<Flight> {
        let names = self.names(cluster);
        let (figures, written) = (&scene.figures, &scene.written);
        let mut all = flights(
            &names,
            cluster,
            usize::MAX,
            self.frame,
            figures,
            written,
            true,
        );
        // What a process tells itself takes no time, and is not seen flying.
        all.retain(|flight| !flight.envelope.is_own());
        all
    }

    /// A message as it is drawn, around its own centre.
    pub fn message(&self, flight: &Flight) -> String {
        self.pen().message(flight)
    }

    /// The sign of a message that was lost as soon as it was sent, and its way up to where that was.
    #[inline(never)]
    pub fn lost(&self, cluster: &Cluster, envelope: &Envelope, why: LossReason) -> (String, Way) {
        let figures = self.figures(cluster);
        let figure = |id: ProcessId| figures[usize::from(id.0)];
        let way = Way::between(figure(envelope.from), figure(envelope.to), 4.0);
        let share = match why {
            // It never left: without a wall to end at, the cross is where its link begins.
            LossReason::CutWhenSent => {
                let split = Split::of(cluster, figure, self.frame);
                split.crosses(&way).unwrap_or(0.12)
            }
            _ => 0.5,
        };
        let end = way.at(share);
        (self.pen().sign(&envelope.message), Way { end, ..way })
    }

    #[inline(never)]
    fn process(
        &self,
        cluster: &Cluster,
        names: &Names,
        id: ProcessId,
        process: &Process,
        (at, outline): (Point, Shape),
        in_both: bool,
    ) -> String {
        let spec = self.scenario.setup.spec(id);
        let hue = CLASSES[Hues(&self.scenario.setup).of(id)];
        let learner = process.node.learner();
        let knows = learner.is_some_and(|learner| learner.learned().is_some());
        let proposes = spec.roles.proposer && !spec.roles.acceptor;
        let classes: &[&str] = match outline {
            Shape::Diamond(_) if knows => &["know"],
            Shape::Diamond(_) => &["lone", "none"],
            _ if proposes => &["own", hue],
            _ => &["card"],
        };
        let mut svg = format!("<g transform=\"translate({at})");
        let centre = Point { x: 0.0, y: 0.0 };
        let cards = self.frame.cards();
        let scale = cards.map_or(1.0, |cards| cards.scale);
        if scale != 1.0 {
            let _ = write!(svg, " scale({})", hundredths(scale));
        }
        svg.push_str(if process.up {
            "\">"
        } else {
            "\" class=\"down\">"
        });
        let outline = natural(outline, scale);
        if in_both {
            let (w, h) = (outline.half_width() + HALO, outline.half_height() + HALO);
            rectangle(&mut svg, &["both"], &Area { at: centre, w, h }, 18.0);
        }
        shape(&mut svg, classes, centre, outline);
        match cards {
            Some(cards) => {
                let face = self.face(cards, cluster, names, id, process, at);
                self.pen().face(&mut svg, id, &face);
            }
            None => self.crowded(&mut svg, id, process, outline),
        }
        svg + "</g>"
    }

    /// What is on a card, or on the sign of a learner and below it.
    #[inline(never)]
    fn face(
        &self,
        cards: Cards,
        cluster: &Cluster,
        names: &Names,
        id: ProcessId,
        process: &Process,
        at: Point,
    ) -> Face {
        let spec = self.scenario.setup.spec(id);
        let quorums = cluster.quorums();
        match self.frame.caption((at, self.frame.shape(spec.roles))) {
            Some(line) => below(&cards, names, quorums, spec, process, line.w),
            None => {
                let planned = cluster.planned().find_map(|(_, _, command)| match command {
                    Command::Propose { process, value } if *process == id => Some(&**value),
                    _ => None,
                });
                face(&cards, names, quorums, spec, process, planned)
            }
        }
    }

    /// One of many: the ring of an acceptor is its promise, the disc inside its vote.
    #[inline(never)]
    fn crowded(&self, svg: &mut String, id: ProcessId, process: &Process, outline: Shape) {
        let hues = Hues(&self.scenario.setup);
        let centre = Point { x: 0.0, y: 0.0 };
        if let (Some(acceptor), Shape::Circle(radius)) = (process.node.acceptor(), outline) {
            let promise = acceptor.promised().map(|ballot| hues.of(ballot.proposer));
            let vote = acceptor.vote().map(|vote| hues.of_vote(vote));
            for (kind, hue, radius) in [("ring", promise, radius), ("disc", vote, radius * 0.68)] {
                let hue = hue.map_or("none", |hue| CLASSES[hue]);
                shape(svg, &[kind, hue], centre, Shape::Circle(radius));
            }
        }
        if self.frame.has_names() {
            let name = escape(&shorten_name(&self.scenario.setup.spec(id).name, 6));
            let _ = write!(
                svg,
                "<text class=\"who mid\" y=\"4\" font-size=\"12\">{name}</text>"
            );
        }
    }

    /// The links, those that are cut, and what stands between the sides of a split network.
    #[inline(never)]
    fn links(&self, cluster: &Cluster, figures: &[(Point, Shape)]) -> String {
        let setup = &self.scenario.setup;
        let figure = |id: ProcessId| figures[usize::from(id.0)];
        let split = Split::of(cluster, figure, self.frame);
        let ids: Vec<ProcessId> = cluster.processes().map(|(id, _)| id).collect();
        let (mut whole, mut cut, mut bars) = (String::new(), String::new(), String::new());
        for (index, &from) in ids.iter().enumerate() {
            for &to in &ids[index + 1..] {
                if !talk(setup.spec(from).roles, setup.spec(to).roles) {
                    continue;
                }
                let Way { start, end } = Way::between(figure(from), figure(to), 0.0);
                let line = format!("M{start}L{end}");
                match (cluster.is_cut(from, to), cluster.is_cut(to, from)) {
                    (false, false) if cluster.roles(from).client || cluster.roles(to).client => {}
                    (false, false) => whole += &line,
                    // The wall says so.
                    _ if split.parts(from, to) => {}
                    (there, back) => {
                        cut += &line;
                        bars += &barred((start, end, there, back));
                    }
                }
            }
        }
        let wall = split.path(&figure, self.frame);
        let mut svg = wall.map_or_else(String::new, |(d, thick)| {
            format!(
                "<path class=\"wall\" stroke-width=\"{}\" d=\"{d}\"/>",
                hundredths(thick)
            )
        });
        for (class, d) in [("link", whole), ("link cut", cut), ("bar", bars)] {
            if !d.is_empty() {
                let _ = write!(svg, "<path class=\"{class}\" d=\"{d}\"/>");
            }
        }
        svg
    }
}

/// The same outline before it is magnified.
fn natural(outline: Shape, scale: f64) -> Shape {
    match outline {
        Shape::Circle(r) => Shape::Circle(r / scale),
        Shape::Box(w, h) => Shape::Box(w / scale, h / scale),
        Shape::Diamond(half) => Shape::Diamond(half / scale),
    }
}
