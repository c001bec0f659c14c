//! Computes where lost messages end in the picture of a cluster (the *stage*), and draws the crosses that mark those
//! points.

use crate::history::Run;
use crate::protocol::Protocol;
use crate::simulation::{Envelope, Fact, LossReason, MessageId, Millis};
use crate::view::area::Area;
use crate::view::description::Placement;
use crate::view::element::Element;
use crate::view::geometry::{Point, Way};

use super::stage::Scene;

/// The time for which a cross stays, in virtual milliseconds.
const CROSS_TIME: u64 = 60;
/// The most crosses that are drawn.
const MAX_CROSSES: usize = 40;
/// Half the width of a cross, in pixels.
const HALF_SIZE: u8 = 9;
/// Half the width of a cross if processes are too small for captions, in pixels.
const SMALL_HALF_SIZE: u8 = 5;

/// Draws the cross that marks a lost message.
pub fn cross(at: Point, placement: Placement) -> Element {
    let size = size(placement);
    let data = format!("M-{size}-{size}L{size} {size}M{size}-{size}L-{size} {size}");
    Element::new("g", &["ghost-of"])
        .placed(at, 1.0)
        .with(Element::path(&[], &data))
}

fn size(placement: Placement) -> u8 {
    match placement.frame.has_captions() {
        true => HALF_SIZE,
        false => SMALL_HALF_SIZE,
    }
}

fn is_cut(why: LossReason) -> bool {
    matches!(why, LossReason::CutWhenSent | LossReason::CutOnTheWay)
}

impl Scene {
    /// Returns the point of a path nearest to the fraction `share` at which a cross covers no process or text.
    pub fn clear_point(&self, placement: Placement, way: Way, share: f64) -> Option<Point> {
        // Processes that are too small for captions have no text to avoid.
        if !placement.frame.has_captions() && !placement.frame.has_ring() {
            return Some(way.at(share));
        }
        let half = f64::from(size(placement)) + 2.0;
        let is_clear = |at: &Point| {
            let (at, w, h) = (*at, half, half);
            let nodes = placement.figures.iter().map(|&it| Area::around(it));
            let mut taken = nodes.chain(self.written.iter().copied());
            taken.all(|other| Area { at, w, h }.covers(&other) == 0.0)
        };
        let shares = (0..25).flat_map(|step| [-0.04, 0.04].map(|by| share + by * f64::from(step)));
        let shares = shares.filter(|share| (0.0..=1.0).contains(share));
        shares.map(|share| way.at(share)).find(is_clear)
    }

    /// Returns whether the divider of a partition runs through an area.
    pub fn is_on_wall(&self, area: &Area) -> bool {
        let mut pieces = self.walls.iter().flat_map(|wall| wall.areas());
        pieces.any(|piece| area.covers(&piece) > 0.0)
    }

    /// Returns the part of its path that a message traveled before it was lost at this time. Returns `None` if its
    /// sender or receiver is not on the stage, or if the path has no room for a cross.
    pub fn way_until_lost<M>(
        &self,
        placement: Placement,
        envelope: &Envelope<M>,
        (at, why): (Millis, LossReason),
    ) -> Option<Way> {
        let ends = [envelope.from, envelope.to];
        ends.iter()
            .all(|&id| placement.is_on_stage(id))
            .then_some(())?;
        let [from, to] = ends.map(|id| placement.figures[usize::from(id.0)]);
        let way = Way::between(from, to, 14.0);
        // A loss to a partition is marked on its divider.
        let walls = if is_cut(why) { &self.walls[..] } else { &[] };
        let crossings = walls.iter().filter_map(|wall| wall.crosses(&way));
        let share = match (why, crossings.reduce(f64::min)) {
            (_, Some(divider)) => divider,
            (LossReason::CutWhenSent, None) => 0.12,
            (LossReason::Chance, _) => 0.5,
            _ => f64::from(envelope.progress(at)) / 1e6,
        };
        let end = self.clear_point(placement, way, share)?;
        Some(Way { end, ..way })
    }

    /// Draws a cross for each message that was just lost, and adds its area to `written`. One cross stands for all that
    /// it would overlap. `shown` returns where a message was shown at a time.
    pub fn crosses<P: Protocol>(
        &mut self,
        placement: Placement,
        run: &Run<P>,
        shown: &dyn Fn(Millis, MessageId) -> Option<Point>,
    ) -> Element {
        let cluster = run.cluster();
        // In manual delivery a unit of time is a whole action, so only the latest action's losses are recent. When it
        // ends, by a release of all messages, its losses are not.
        let time = if cluster.is_in_hand() { 1 } else { CROSS_TIME };
        let recent = run.events().iter().rev().take_while(|event| {
            cluster.now().since(event.at).0 < time && !matches!(event.fact, Fact::AllReleased)
        });
        let points = recent.filter_map(|event| {
            let Fact::Lost { envelope, why } = &event.fact else {
                return None;
            };
            // The cross marked the cut, and would stand somewhere else without it.
            if is_cut(*why) && !cluster.is_cut(envelope.from, envelope.to) {
                return None;
            }
            let end = || {
                Some(
                    self.way_until_lost(placement, envelope, (event.at, *why))?
                        .end,
                )
            };
            // In manual delivery, the message was last shown before the action that dropped it.
            let seen = Millis(event.at.0.saturating_sub(cluster.is_in_hand().into()));
            shown(seen, envelope.id).or_else(end)
        });
        let half = f64::from(size(placement));
        let mut areas: Vec<Area> = Vec::new();
        for at in points.take(MAX_CROSSES) {
            let area = Area {
                at,
                w: half,
                h: half,
            };
            if areas.iter().all(|other| area.covers(other) == 0.0) {
                areas.push(area);
            }
        }
        self.written.extend(&areas);
        Element::default().with_all(areas.iter().map(|area| cross(area.at, placement)))
    }
}
