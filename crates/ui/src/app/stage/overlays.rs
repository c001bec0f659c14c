//! What the page adds to the picture of the cluster: input fields for values, and retry timers.
//!
//! Where there is room, a process is drawn as a *card*: a box with a *slot* for each of its variables. An `Area` is a
//! center with half a width and half a height.

use yew::prelude::*;

use crate::Active;
use crate::app::sandbox::propose::ValueField;
use crate::app::state::{Dispatch, Editing, Page, StageItem};
use crate::base::ProcessId;
use crate::history::Run;
use crate::simulation::{Cluster, Process};
use crate::view::area::Area;
use crate::view::description::{Described, Moment, Placement};
use crate::view::face::{Tint, card};
use crate::view::frame::Frame;
use crate::view::geometry::Point;
use crate::view::scene::Scene;

/// Half the width and height of a timer's text.
const TIMER: (f64, f64) = (54.0, 8.0);

/// Returns whether values are typed on the proposers' cards. Commands for a log are typed in the selection's bar.
pub(super) fn has_fields(page: &Page, run: &Run, frame: Frame) -> bool {
    frame.cards().is_some()
        && !page.profile().input.is_sequence
        && page.is_sandbox()
        && page.takes_proposals()
        && !run.cluster().is_scripted()
}

/// Draws an input field over the value slot of each proposer's card.
pub(super) fn fields(
    page: &Page,
    run: &Run,
    moment: &Moment<Active>,
    Placement { frame, figures, .. }: Placement,
    dispatch: &Dispatch,
) -> Html {
    let (Some(cards), true) = (frame.cards(), has_fields(page, run, frame)) else {
        return Html::default();
    };
    let (setup, cluster) = (&run.scenario().setup, run.cluster());
    let field = |(id, process): (ProcessId, &Process)| {
        let spec = Some(setup.spec(id)).filter(|spec| spec.roles.proposer && process.up)?;
        let node = Active::describe_node(moment, id, process);
        let slots = card(&cards, frame.extra_rows(), spec, &node).slots;
        // The value slot is the last one, unless a learner's slot follows it.
        let slot = slots.iter().nth_back(usize::from(spec.roles.learner))?;
        let center = figures[usize::from(id.0)].0;
        let mut area = Area {
            at: Point {
                x: center.x + slot.area.at.x * cards.scale,
                y: center.y + slot.area.at.y * cards.scale,
            },
            w: slot.area.w * cards.scale,
            h: slot.area.h * cards.scale,
        };
        area.is_inside((frame.width, frame.height)).then_some(())?;
        // The field is positioned from the lower left corner.
        area.at.y -= frame.height;
        let is_idle = slot.tint == Tint::Nobody && cluster.planned_value(id).is_none();
        Some(html! {
            <ValueField key={&*spec.name} {id} owner={spec.name.to_string()} name={spec.shown()} {area} text={page.draft(id).to_owned()}
                is_valid={page.proposal(id).is_ok()} {is_idle} has_free_title={slots.len() == 1} is_selected={page.stage.selected == Some(StageItem::Process(id))} dispatch={dispatch.clone()} />
        })
    };
    cluster.processes().filter_map(field).collect()
}

/// Returns the area of each running retry timer's text, and its due time. It avoids what the `scene` shows. No timers
/// are shown outside the sandbox, in a large cluster without captions, or for servers in a circle.
pub(super) fn timers(
    page: &Page,
    cluster: &Cluster,
    placement: Placement,
    scene: &Scene,
) -> Vec<(Area, f64)> {
    let Placement { frame, figures, .. } = placement;
    if !page.is_sandbox() || !frame.has_captions() || frame.has_ring() {
        return Vec::new();
    }
    let mut taken = scene.taken(placement);
    // On an upright stage, the other side is in the path of messages.
    let is_busy = cluster.count_under_way() > 0;
    let usable = if frame.upright() && is_busy { 2 } else { 3 };
    let timer = |(id, process): (ProcessId, &Process)| {
        let due = process.retries_at()?;
        // A server also sends to itself, so messages pass on both of its sides.
        if is_busy && cluster.quorums().is_acceptor(id) {
            return None;
        }
        let (at, shape) = figures[usize::from(id.0)];
        let (w, h) = TIMER;
        // Put the timer above or below the process, whichever has neither outgoing messages nor a caption.
        let side = if frame.upright() || frame.cards().is_none() {
            -1.0
        } else {
            1.0
        };
        // The gap clears the ring of a focused process.
        let y = at.y + side * (shape.half_height() + h + 8.0);
        // A process or a label may already be in that place. Then the timer moves further out, or to the other side.
        let places = [y, y + side * 24.0, 2.0 * at.y - y].map(|y| Area {
            at: Point { y, ..at },
            w,
            h,
        });
        let is_free = |area: &Area| {
            (h..frame.height - h).contains(&area.at.y)
                && taken.iter().all(|other| area.covers(other) == 0.0)
        };
        let free = places.into_iter().take(usable).filter(is_free);
        let area = free.min_by_key(|area| scene.is_on_wall(area))?;
        taken.push(area);
        Some((area, due.0 as f64))
    };
    cluster.processes().filter_map(timer).collect()
}
