//! The space-time diagram of a comparison. The events that both runs share form the *trunk*, which forks into one
//! *future* per run.
//!
//! Time runs to the right. Each process has a horizontal *lane*, each message is a *stroke* between two lanes, and a
//! *mark* is a symbol for an event on a lane. `Rails` has the coordinates. The `parting` is where the runs diverge.
//!
//! Where the lanes would be too close to read, each run is a *storyline* with only its turning points.

use std::ops::Range;

use yew::prelude::*;

use crate::Active;
use crate::app::widgets::drawing::markup;
use crate::base::{ProcessId, t};
use crate::compare::{Comparison, Side};
use crate::diagram::lanes::Lanes;
use crate::diagram::strip::{self, Labels, Strip, lane_name, lane_path};
use crate::diagram::{Diagram, Mark, Sign, Stroke};
use crate::history::Run;
use crate::simulation::{Fact, LossReason, Names};
use crate::view::element::Element;
use crate::view::geometry::{Point, Way, px};
use crate::view::letters::width;
use crate::view::rails::{Rails, ends_in_trunk};
use crate::view::time_scale::TimeScale;

/// The maximum length of a lane's name, in characters.
const MAX_NAME_CHARS: usize = 8;
/// The maximum number of messages that are drawn. A reader could not tell more apart.
const MAX_MESSAGES: usize = 3_000;
/// The maximum number of marks that are drawn.
const MAX_MARKS: usize = 150;

/// Draws the diagram. It does not depend on the displayed time.
pub fn draw(comparison: &Comparison, rails: &Rails, has_lanes: bool) -> Html {
    let diagrams = (comparison.sides.each_ref()).map(|side| Diagram::of_events(side.events()));
    let order = if has_lanes { Lanes::of } else { Lanes::merged };
    let orders = (comparison.sides.each_ref()).map(|side| order(&side.run.scenario().setup));
    let same = match &comparison.parting {
        Some(parting) => parting.event,
        None => usize::MAX,
    };
    let part = |side: usize| Part {
        comparison,
        rails,
        diagram: &diagrams[side],
        order: &orders[side],
        trunk_order: &orders[0],
        side,
        same,
        has_lanes,
    };
    html! {
        <>
            { part(0).future() }
            { part(1).future() }
            // The trunk comes later, so that messages that leave it pass under its labels.
            { part(0).trunk() }
            if rails.futures.is_some() {
                { fork(comparison, rails, &orders[0]) }
            }
        </>
    }
}

/// Marks the point where the runs diverge.
fn fork(comparison: &Comparison, rails: &Rails, order: &Lanes) -> Html {
    let Some(parting) = &comparison.parting else {
        return Html::default();
    };
    let trunk = &rails.trunk;
    // The trunk has no lane for a process that only the right run has.
    let left = &comparison.sides[0].run.scenario().setup;
    let process = left.ids().find(|&id| Some(id) == parting.process);
    let at = Point {
        x: trunk.right,
        y: trunk.y(process.map_or(0.0, |id| order.y(id))),
    };
    let label = t!("runs diverge");
    // If the trunk is too short for the label to end at the fork, start the label at the trunk's left edge. 13 is its
    // font size.
    let (class, x) = match trunk.right - trunk.left > width(label, 13.0) {
        true => ("before", at.x + 4.0),
        false => ("after", trunk.left),
    };
    let top = trunk.top - 16.0;
    html! {
        <g class="fork">
            <path d={format!("M{} {}V{}", px(at.x), px(top + 6.0), px(at.y))} />
            <circle cx={px(at.x)} cy={px(at.y)} r="6" />
            <text {class} x={px(x)} y={px(top)}>{ label }</text>
        </g>
    }
}

/// Draws the parts of the diagram that come from one run: the trunk, or that run's future.
struct Part<'a> {
    comparison: &'a Comparison,
    rails: &'a Rails,
    diagram: &'a Diagram,
    order: &'a Lanes,
    trunk_order: &'a Lanes,
    side: usize,
    /// The number of events that both runs share.
    same: usize,
    has_lanes: bool,
}

impl Part<'_> {
    fn its(&self) -> &Side {
        &self.comparison.sides[self.side]
    }

    /// Returns the lane that a process has in the trunk, if any. The trunk has the left run's processes, which are
    /// matched by name.
    fn known(&self, id: ProcessId) -> Option<f64> {
        let name = &self.its().run.scenario().setup.spec(id).name;
        let left = &self.comparison.sides[0].run.scenario().setup;
        left.id_of(name).map(|id| self.trunk_order.y(id))
    }

    /// Returns the messages that are drawn in the trunk, or else those in this run's future.
    fn strokes(&self, of_trunk: bool) -> Vec<&Stroke> {
        let is_shared = |it: &Stroke| self.rails.futures.is_none() || ends_in_trunk(it, self.same);
        let is_drawn = |it: &&Stroke| self.has_lanes && is_shared(it) == of_trunk;
        self.diagram.strokes().iter().filter(is_drawn).collect()
    }

    /// Draws the name of each process before its lane, if it has its own.
    fn names(&self, scale: &TimeScale) -> Option<Html> {
        let setup = &self.its().run.scenario().setup;
        let name = |id| markup(&lane_name(setup, self.order, scale, id, MAX_NAME_CHARS));
        self.has_lanes.then(|| setup.ids().map(name).collect())
    }

    /// Draws the events that both runs share.
    fn trunk(&self) -> Html {
        let scale = &self.rails.trunk;
        let setup = &self.its().run.scenario().setup;
        let lane_of = |id| lane_path(scale, self.order.row(id));
        html! {
            <g class="trunk">
                <path class="lanes" d={setup.ids().map(lane_of).collect::<String>()} />
                { self.names(scale) }
                { markup(&self.draw(&self.strokes(true), scale, 0..self.same)) }
            </g>
        }
    }

    /// Draws this run's events after the fork.
    fn future(&self) -> Html {
        let Some(futures) = &self.rails.futures else {
            return Html::default();
        };
        let scale = &futures[self.side];
        let setup = &self.its().run.scenario().setup;
        let lane_of = |id: ProcessId| {
            let row = self.order.row(id);
            let curve = self
                .known(id)
                .map(|known| self.rails.branching(self.side, known, row));
            curve.unwrap_or_default() + &lane_path(scale, row)
        };
        // Whether the run has a violation after all of its events.
        let wrong = self.its().standing(usize::MAX).wrong;
        let high = self.order.count() as f64 * scale.down;
        html! {
            <g class={classes!("future", wrong.then_some("wrong"))}>
                <rect x={px(scale.left)} y={px(scale.top - 22.0)} width={px(scale.right - scale.left + 12.0)} height={px(high + 24.0)} rx="8" />
                <path class="lanes" d={setup.ids().map(lane_of).collect::<String>()} />
                { markup(&self.draw(&self.strokes(false), scale, self.same..usize::MAX)) }
                { self.names(scale) }
                <text class="which" x={px(scale.left + 10.0)} y={px(scale.top - 6.0)}>{ &self.its().name }</text>
            </g>
        }
    }

    /// Draws the messages in `strokes`, and the labels and marks of the events whose indices are in `events`.
    fn draw(&self, strokes: &[&Stroke], scale: &TimeScale, events: Range<usize>) -> Element {
        let run = &self.its().run;
        let (setup, recorded) = (&run.scenario().setup, run.recorded());
        let lines = strokes.iter().take(MAX_MESSAGES).map(|&stroke| {
            let known = self
                .known(stroke.from)
                .unwrap_or_else(|| self.order.y(stroke.from));
            let (start, end) =
                self.rails
                    .ends(self.side, &self.order.place(stroke), self.same, known);
            (stroke, Way { start, end })
        });
        let mut marks = self.diagram.all_marks().to_vec();
        if !self.has_lanes {
            marks.extend(drops(run));
            marks.sort_by_cached_key(|mark| mark.event as u64);
        }
        marks.retain(|mark| events.contains(&mark.event));
        marks.truncate(MAX_MARKS);
        let strip = Strip::new(
            Names::new(setup, run.cluster()).knowing(run.values()),
            self.order,
            // Widen the scale a little, so that a mark at the last instant survives rounding.
            TimeScale {
                right: scale.right + 0.5,
                ..*scale
            },
            // Pass only the messages that are sent during these events. A message that starts in the trunk is outside
            // this time scale.
            &mut strokes
                .iter()
                .copied()
                .filter(|it| events.contains(&it.sent)),
            &mut marks.iter().map(|&mark| (mark, &recorded[mark.event].fact)),
        );
        if !self.has_lanes {
            return strip.storyline();
        }
        let has_heads = strokes.len() <= strip::MAX_ARROWHEADS;
        let (labels, outcomes) = strip.labels(Labels::Distinct);
        let outcomes = outcomes.into_iter().map(|(_, it)| it);
        Element::default().with_all([
            Element::new("g", &["strokes"])
                .with(strip::strokes::<Active>(setup, &mut lines.clone()))
                .with(strip::arrowheads::<Active>(
                    setup,
                    &mut lines.filter(|_| has_heads),
                )),
            Element::default().with_all(labels).with_all(outcomes),
            strip.crosses(),
            strip.marks(),
        ])
    }
}

/// Returns a mark for each message that was dropped on purpose. A storyline has no strokes that would show it.
fn drops(run: &Run) -> Vec<Mark> {
    let mut marks = Vec::new();
    for (event, recorded) in run.recorded().iter().enumerate() {
        if let Fact::Lost {
            why: LossReason::ByHand,
            ..
        } = recorded.fact
        {
            marks.push(Mark {
                at: recorded.at.0,
                process: None,
                sign: Sign::Crash,
                event,
            });
        }
    }
    marks
}
