//! Where the processes of a run are drawn on a stage of some size.

use crate::base::ProcessId;
use crate::scenario::{About, Place, Scenario};
use crate::simulation::{Cluster, ProcessSpec};
use crate::view::description::{Described, NOWHERE, Placement};
use crate::view::frame::{Frame, View};
use crate::view::geometry::{Point, Shape};
use crate::view::profile::Arrangement;
use crate::view::registry::profile;
use crate::view::seats::{places, ring_frame};

/// Which part of the plane a stage with cards spans.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Extent {
    /// The part that the processes occupy.
    Processes,
    /// All of it, so that adding a process moves no other.
    Plane,
}

/// A stage with the processes on it.
pub struct Layout {
    /// The stage.
    pub frame: Frame,
    /// The place of each process in the plane.
    pub places: Vec<Place>,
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
        let (processes, places) = (&scenario.setup.processes, places(scenario, cluster));
        let frame = match (profile(scenario.setup.protocol).arrangement, extent) {
            (Arrangement::Ring, _) => ring_frame(size, scenario, cluster),
            (Arrangement::Columns, Extent::Plane) => {
                let canvas = size.canvas(processes);
                // A card with several roles is tall. On a low stage, it may fit only if the empty margins go.
                let is_tall = |spec: &ProcessSpec| spec.roles.names().count() > 1;
                let needs_room = canvas.cards().is_none() && processes.iter().any(is_tall);
                let fitted = needs_room.then(|| size.of(processes, &places));
                fitted.filter(|it| it.cards().is_some()).unwrap_or(canvas)
            }
            (Arrangement::Columns, Extent::Processes) => size.of(processes, &places),
        };
        let frame = frame.showing(view, &places);
        let figure = |(id, &place): (ProcessId, &Place)| {
            let shape = frame.shape(cluster.roles(id));
            match cluster.process(id).is_some() && !P::has_left(cluster, id) {
                true => (frame.kept_inside(frame.point(place), shape), shape),
                false => (NOWHERE, shape),
            }
        };
        let figures = (0..).map(ProcessId).zip(&places).map(figure).collect();
        Self {
            frame,
            places,
            figures,
        }
    }

    /// Draws a process elsewhere while it is dragged. Its place stays.
    pub fn drag(&mut self, id: ProcessId, to: Place) {
        let figure = self.figures.get_mut(usize::from(id.0));
        if let Some((at, shape)) = figure.filter(|(at, _)| *at != NOWHERE) {
            *at = self.frame.kept_inside(self.frame.point(to), *shape);
        }
    }

    /// What a scene needs of it, under a caption with this subject.
    pub fn placement<'a>(&'a self, subject: &'a [About]) -> Placement<'a> {
        Placement {
            frame: self.frame,
            figures: &self.figures,
            subject,
        }
    }
}
