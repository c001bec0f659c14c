//! Draws a process that is being dragged from the dock, as the stage will draw it.

use std::rc::Rc;

use crate::app::parts::PARTS;
use crate::app::state::Page;
use crate::scenario::{PLANE_HEIGHT, PLANE_WIDTH, Place, Scenario};
use crate::simulation::Roles;
use crate::view::description::Moment;
use crate::view::element::Element;
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::scene::{Extent, Focus, Layer, Layout, Stage};

/// The drawing of a process that does not exist yet.
pub struct Ghost {
    pub parts: Vec<Rc<Element>>,
    /// The center of the process in that drawing.
    pub center: Point,
}

/// Returns the ghost of a new process on a stage of this size.
pub fn ghost(page: &Page, roles: Roles, size: Frame) -> Option<Ghost> {
    let run = &*page.run();
    let mut scenario = Scenario::clone(run.scenario());
    let middle = Place {
        x: PLANE_WIDTH / 2.0,
        y: PLANE_HEIGHT / 2.0,
    };
    let mut id = scenario.add(roles, middle);
    let fresh = (PARTS.stage.new_cluster)(&scenario.setup);
    // Without a cluster that has the new process, one with the same roles stands in for it.
    if fresh.is_none() {
        let spec = scenario.setup.spec(id).clone();
        scenario.remove(id);
        let mut ids = scenario.setup.ids();
        id = ids.find(|&other| scenario.setup.spec(other).roles == roles)?;
        scenario.setup.processes[usize::from(id.0)] = spec;
    }
    let cluster = fresh.as_ref().unwrap_or(run.cluster());
    let layout = Layout::of(&scenario, cluster, size, Extent::Plane, page.stage.view);
    let placement = layout.placement(&[]);
    let moment = Moment::new(&scenario.setup, cluster, layout.frame);
    let items = Stage::default()
        .scene(&moment, placement, Focus::default())
        .items;
    let own = items
        .into_iter()
        .filter(|item| item.index == id.0 && matches!(item.layer, Layer::Processes | Layer::Words));
    let (center, _) = placement.figures[usize::from(id.0)];
    Some(Ghost {
        parts: own.map(|item| item.drawing).collect(),
        center,
    })
}
