//! Positions the processes of a run on a *stage*, the picture of the cluster, of a given size.
//!
//! The *plane* is the coordinate system in which a scenario stores positions. A *card* is a box that lists a process's
//! state, and may have *extra rows* for the variables of a user's program.

use crate::base::ProcessId;
use crate::scenario::{About, Place, Scenario};
use crate::simulation::{Cluster, ProcessSpec};
use crate::view::cards::{Cards, ExtraRows, Form, USUAL_TITLE_WIDTH};
use crate::view::description::{Described, NOWHERE, Placement};
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape, length};
use crate::view::letters::{bold_width, columns};
use crate::view::profile::Arrangement;
use crate::view::registry::profile;
use crate::view::seats::{places, ring_frame, waiting};

/// The most room that an acceptor's name gets, in pixels.
const MAX_TITLE_WIDTH: f64 = 80.0;
/// An upright stage that is less than this many pixels tall cannot spare the empty border of the plane.
const MIN_HEIGHT_FOR_PLANE: f64 = 470.0;
/// An upright (portrait) stage that is less than this many pixels tall, as on a phone, gives proposers no extra rows,
/// because those would leave no room for the labels of messages.
const MIN_HEIGHT_FOR_PROPOSER_ROWS: f64 = 450.0;

/// The part of the plane that a stage with cards spans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// The part that the processes occupy.
    Processes,
    /// The whole plane, so that adding a process moves no other process.
    Plane,
}

/// A stage, and the positions of the processes on it.
#[derive(Clone)]
pub struct Layout {
    /// The stage.
    pub frame: Frame,
    /// The position of each process on the plane.
    pub places: Vec<Place>,
    /// The center and outline of each process on the stage.
    figures: Vec<(Point, Shape)>,
}

impl Layout {
    /// Lays out a cluster on a stage of this size.
    pub fn of<P: Described>(
        scenario: &Scenario,
        cluster: &Cluster<P>,
        size: Frame,
        extent: Extent,
        view: View,
    ) -> Self {
        let mut places = places(scenario, cluster);
        let frame = match profile(scenario.setup.protocol).arrangement {
            Arrangement::Ring => ring_frame(size, scenario, cluster, &places),
            Arrangement::Columns => card_frame(
                size,
                &scenario.setup.processes,
                &places,
                extent,
                P::extra_rows(cluster),
            ),
        };
        let frame = frame.showing(view, &places);
        let figure = |(id, &place): (ProcessId, &Place)| {
            let shape = frame.shape(cluster.roles(id));
            match cluster.process(id).is_some() && !P::has_left(cluster, id) {
                true => (frame.kept_inside(frame.point(place), shape), shape),
                false => (NOWHERE, shape),
            }
        };
        let mut figures: Vec<_> = (0..).map(ProcessId).zip(&places).map(figure).collect();
        // A Multi-Paxos server that replaces another waits inside the ring of servers until its predecessor has left.
        // Keep it clear of the other processes.
        for index in waiting(scenario, cluster)
            .into_iter()
            .map(|id| usize::from(id.0))
        {
            figures[index].0 = least_covering_point(frame, &figures, index);
            places[index] = frame.place(figures[index].0);
        }
        Self {
            frame,
            places,
            figures,
        }
    }

    /// Draws a process elsewhere while it is dragged. Its entry in `places` does not change.
    pub fn drag(&mut self, id: ProcessId, to: Place) {
        let figure = self.figures.get_mut(usize::from(id.0));
        if let Some((at, shape)) = figure.filter(|(at, _)| *at != NOWHERE) {
            *at = self.frame.kept_inside(self.frame.point(to), *shape);
        }
    }

    /// Returns the positions in the form that the drawing code takes. `subject` lists what the current caption is
    /// about.
    pub fn placement<'a>(&'a self, subject: &'a [About]) -> Placement<'a> {
        Placement {
            frame: self.frame,
            figures: &self.figures,
            subject,
        }
    }
}

/// Returns the frame whose cards show the most of a program's variables. It gives up the `extent` first.
fn card_frame(
    size: Frame,
    processes: &[ProcessSpec],
    places: &[Place],
    extent: Extent,
    mut wanted: ExtraRows,
) -> Frame {
    let frame = |extra, is_canvas| {
        if is_canvas {
            size.with_rows(extra).canvas(processes)
        } else {
            size.with_rows(extra).of(processes, places)
        }
    };
    let is_lower_than = |height| size.upright() && size.height < height;
    let is_canvas =
        extent == Extent::Plane && (processes.is_empty() || !is_lower_than(MIN_HEIGHT_FOR_PLANE));
    if is_lower_than(MIN_HEIGHT_FOR_PROPOSER_ROWS) {
        wanted.proposer = 0;
    }
    // A ballot has its proposer's name, so a long name needs room beside "promised".
    let proposers = processes
        .iter()
        .filter(|spec| spec.roles.proposer)
        .map(|spec| columns(&spec.name));
    if let Some(letters @ 4..) = proposers.max() {
        wanted.name_widths = wanted
            .name_widths
            .map(|width| width.max(36 + 8 * letters.min(8) as u8));
    }
    let titles = processes
        .iter()
        .filter(|spec| spec.roles.acceptor)
        .map(|spec| bold_width(&spec.name, 12.0).ceil());
    wanted.title_width = titles
        .filter(|&width| width > USUAL_TITLE_WIDTH)
        .fold(0.0, f64::max)
        .min(MAX_TITLE_WIDTH) as u8;
    let fits = |frame: &Frame| {
        let is_cramped = |cards: Cards| cards.form == Form::Tall && !size.upright();
        frame
            .cards()
            .is_some_and(|cards| frame.extra_rows() == ExtraRows::NONE || !is_cramped(cards))
    };
    std::iter::successors(Some(wanted), |extra| extra.reduced())
        .flat_map(|extra| [(extra, is_canvas), (extra, !is_canvas)])
        .map(|(extra, is_canvas)| frame(extra, is_canvas))
        .find(fits)
        .unwrap_or_else(|| frame(ExtraRows::NONE, is_canvas))
}

/// Returns a nearby point at which a server and its caption overlap the other processes least.
fn least_covering_point(frame: Frame, figures: &[(Point, Shape)], index: usize) -> Point {
    const STEP: f64 = 12.0;
    let (home, shape) = figures[index];
    let extent = |figure: &(Point, Shape)| frame.extent(*figure).grown(STEP / 2.0);
    let others = figures
        .iter()
        .enumerate()
        .filter(|(other, _)| *other != index);
    let others = Vec::from_iter(others.map(|(_, figure)| extent(figure)));
    let cost = |at: Point| {
        let area = extent(&(at, shape));
        let covered: f64 = others.iter().map(|other| area.covers(other)).sum();
        covered + length(at.x - home.x, at.y - home.y)
    };
    let offsets = || (-10..=10).map(|step| STEP * f64::from(step));
    let points = offsets().flat_map(|dx| {
        offsets().map(move |dy| Point {
            x: home.x + dx,
            y: home.y + dy,
        })
    });
    let inside = points.filter(|&at| extent(&(at, shape)).is_inside((frame.width, frame.height)));
    let best = inside
        .map(|at| (cost(at), at))
        .min_by(|a, b| a.0.total_cmp(&b.0));
    best.map_or(home, |(_, at)| at)
}
