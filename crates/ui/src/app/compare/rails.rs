//! What happens in both runs as a diagram: once while it is the same, and then one below the other.

use std::ops::Range;

use yew::prelude::*;

use crate::app::look::Look;
use crate::base::ProcessId;
use crate::compare::{Comparison, Side};
use crate::simulation::{Fact, Setup, shorten_name};
use crate::view::diagram::{Diagram, Line, Mark, Stroke, brief, class, lane, lines};
use crate::view::geometry::{Point, px};
use crate::view::letters::width;
use crate::view::rails::{Rails, ends_in_trunk};
use crate::view::time_scale::TimeScale;

/// Nor are more signs than this.
const SIGNS: usize = 150;
/// Lanes that are lower than this have no room for words, or not even for names.
const READABLE: f64 = 13.0;
const NAMED: f64 = 10.0;
/// How far what is said about a choice is from its sign.
const ASIDE: f64 = 12.0;
/// More messages than this are not drawn: nobody could tell them apart.
const MOST: usize = 3_000;

/// The drawing. It does not depend on the time that is shown.
pub fn draw(comparison: &Comparison, rails: &Rails) -> Html {
    let diagrams = comparison.sides.each_ref().map(|side| {
        let mut diagram = Diagram::default();
        let recorded = side.run.recorded();
        recorded.iter().for_each(|event| diagram.push(event));
        diagram
    });
    let same = match &comparison.parting {
        Some(parting) => parting.event,
        None => usize::MAX,
    };
    let part = |side: usize| Part {
        comparison,
        rails,
        diagram: &diagrams[side],
        side,
        same,
    };
    html! {
        <>
            { part(0).trunk() }
            if rails.futures.is_some() {
                { part(0).future() }
                { part(1).future() }
                { fork(comparison, rails) }
            }
        </>
    }
}

/// The place where they part.
fn fork(comparison: &Comparison, rails: &Rails) -> Html {
    let Some(parting) = &comparison.parting else {
        return Html::default();
    };
    let trunk = &rails.trunk;
    let at = Point {
        x: trunk.right,
        y: trunk.y(parting.process.map_or(0.0, lane)),
    };
    let words = "runs diverge";
    // Where there is no time before it, the words have no room on that side.
    let (class, x) = match trunk.right - trunk.left > width(words, 13.0) {
        true => ("before", at.x + 4.0),
        false => ("after", trunk.left),
    };
    let top = trunk.top - 16.0;
    html! {
        <g class="fork">
            <path d={format!("M{} {}V{}", px(at.x), px(top + 6.0), px(at.y))} />
            <circle cx={px(at.x)} cy={px(at.y)} r="6" />
            <text {class} x={px(x)} y={px(top)}>{ words }</text>
        </g>
    }
}

/// One of the runs, or what both have of it.
struct Part<'a> {
    comparison: &'a Comparison,
    rails: &'a Rails,
    diagram: &'a Diagram,
    side: usize,
    /// How many events are the same in both.
    same: usize,
}

impl Part<'_> {
    fn its(&self) -> &Side {
        &self.comparison.sides[self.side]
    }

    fn look(&self) -> Look<'_> {
        let run = &self.its().run;
        Look::new(&run.scenario().setup, run.cluster()).knowing(run)
    }

    /// The lane of a process in the trunk, which has those of the left run.
    fn known(&self, id: ProcessId) -> Option<f64> {
        let name = &self.its().run.scenario().setup.spec(id).name;
        let left = &self.comparison.sides[0].run.scenario().setup;
        left.id_of(name).map(lane)
    }

    /// What is the same in both.
    fn trunk(&self) -> Html {
        let scale = &self.rails.trunk;
        let setup = &self.its().run.scenario().setup;
        let is_same =
            |stroke: &&Stroke| self.rails.futures.is_none() || ends_in_trunk(stroke, self.same);
        let strokes: Vec<&Stroke> = self.diagram.strokes().iter().filter(is_same).collect();
        // Lower lanes have no room for names.
        let named = setup.ids().filter(|_| scale.down >= NAMED);
        html! {
            <g class="trunk">
                <path class="lanes" d={setup.ids().map(|id| along(scale, id)).collect::<String>()} />
                { for named.map(|id| name(setup, id, scale, 10.0)) }
                { self.draw(&strokes) }
                { self.write(&strokes, scale, 0..self.same) }
            </g>
        }
    }

    /// What comes after it in this run.
    fn future(&self) -> Html {
        let Some(futures) = &self.rails.futures else {
            return Html::default();
        };
        let scale = &futures[self.side];
        let setup = &self.its().run.scenario().setup;
        let lane_of = |id: ProcessId| match self.known(id) {
            Some(known) => self.rails.branching(self.side, known, id) + &along(scale, id),
            None => along(scale, id),
        };
        let strokes = self.diagram.strokes().iter();
        let strokes: Vec<&Stroke> = strokes
            .filter(|stroke| !ends_in_trunk(stroke, self.same))
            .collect();
        let wrong = self.its().standing(usize::MAX).wrong;
        let high = setup.processes.len() as f64 * scale.down;
        // Who is not in both has its name where it begins.
        let new = setup.ids().filter(|&id| self.known(id).is_none());
        html! {
            <g class={classes!("future", wrong.then_some("wrong"))}>
                <rect x={px(scale.left)} y={px(scale.top - 22.0)} width={px(scale.right - scale.left + 12.0)} height={px(high + 24.0)} rx="8" />
                <text class="which" x={px(scale.left + 10.0)} y={px(scale.top - 6.0)}>{ &self.its().name }</text>
                <path class="lanes" d={setup.ids().map(lane_of).collect::<String>()} />
                { for new.map(|id| name(setup, id, scale, 4.0)) }
                { self.draw(&strokes) }
                { self.write(&strokes, scale, self.same..usize::MAX) }
            </g>
        }
    }

    /// The lines of messages, one path for all that look alike.
    fn draw(&self, strokes: &[&Stroke]) -> Html {
        let look = self.look();
        let mut groups: Vec<([&'static str; 2], String)> = Vec::new();
        for stroke in strokes.iter().take(MOST) {
            let known = self.known(stroke.from).unwrap_or_else(|| lane(stroke.from));
            let (from, to) = self.rails.ends(self.side, stroke, self.same, known);
            let looks = [look.hue_of(stroke.proposer), class(stroke.kind)];
            let d = format!("M{from}L{to}");
            match groups.iter_mut().find(|(known, _)| *known == looks) {
                Some((_, path)) => *path += &d,
                None => groups.push((looks, d)),
            }
        }
        let path = |([hue, kind], d): ([&'static str; 2], String)| {
            html! { <path class={classes!(hue, kind)} {d} /> }
        };
        html! { <g class="strokes">{ for groups.into_iter().map(path) }</g> }
    }

    /// The signs of what happened in these events, and what is written at them and along the messages.
    fn write(&self, strokes: &[&Stroke], scale: &TimeScale, events: Range<usize>) -> Html {
        let look = self.look();
        let marks = self.diagram.marks().iter();
        let marks: Vec<(&Mark, Point)> = marks
            .filter(|mark| events.contains(&mark.event))
            .take(SIGNS)
            .filter_map(|mark| {
                Some((
                    mark,
                    Point {
                        x: scale.x(mark.at as f64),
                        y: scale.y(lane(mark.process?)),
                    },
                ))
            })
            .collect();
        // A replicated log chooses several slots at once. The first label keeps its place.
        let mut choices: Vec<(Point, f64, String)> = Vec::new();
        for (at, wide, says) in marks
            .iter()
            .filter_map(|(mark, at)| self.choice(mark, *at, scale))
        {
            let is_clear = |(other, its, _): &(Point, f64, String)| {
                other.x + its <= at.x || at.x + wide <= other.x
            };
            if !self.its().run.scenario().setup.protocol.has_log() || choices.iter().all(is_clear) {
                choices.push((at, wide, says));
            }
        }
        // These words have their place first, and those along the lines keep off them.
        let covers = |(at, wide, _): &(Point, f64, String)| {
            let (at, steps) = (*at, (wide / 13.0).ceil() as usize);
            (0..=steps).map(move |step| Point {
                x: at.x + 13.0 * step as f64,
                y: at.y - 4.0,
            })
        };
        let taken = choices.iter().flat_map(covers).collect();
        let says = |stroke: &Stroke| brief(&look.names, &stroke.message);
        // A message that comes from the trunk has no stretch of its own here.
        let whole = strokes
            .iter()
            .copied()
            .filter(|stroke| events.contains(&stroke.sent));
        let along = match scale.down >= READABLE {
            true => lines(whole, scale, says, taken),
            false => Vec::new(),
        };
        let line = |line: Line| {
            let turn = format!("translate({}) rotate({})", line.at, px(line.turn));
            let hue = look.hue_of(line.stroke.proposer);
            html! { <text class={classes!("says", hue)} transform={turn}>{ line.text }</text> }
        };
        let sign = |(mark, at): &(&Mark, Point)| {
            let (class, d) = mark.sign.drawn();
            html! { <path class={classes!("mark", class)} {d} transform={format!("translate({at})")} /> }
        };
        html! {
            <>
                { for along.into_iter().map(line) }
                { for marks.iter().map(sign) }
                { for choices.into_iter().map(|(at, _, says)| html! { <text class="choice" x={px(at.x)} y={px(at.y)}>{ says }</text> }) }
            </>
        }
    }

    /// What is said where a value is chosen, how wide that is, and where it begins: on the side of the sign
    /// on which there is room for it, if there is.
    fn choice(&self, mark: &Mark, at: Point, scale: &TimeScale) -> Option<(Point, f64, String)> {
        let run = &self.its().run;
        let recorded = run.recorded();
        let Fact::Chosen { vote, before, .. } = &recorded.get(mark.event)?.fact else {
            return None;
        };
        let value = self.look().names.value_text(vote.value);
        let says = match before {
            None => format!("“{value}” is chosen"),
            Some(before) if before.value == vote.value => format!("“{value}” chosen again"),
            Some(_) => format!("“{value}” is chosen too"),
        };
        let wide = width(&says, 12.5) * 1.15;
        let x = [at.x + ASIDE, at.x - ASIDE - wide]
            .into_iter()
            .find(|&x| x >= scale.left && x + wide <= scale.right + ASIDE)?;
        Some((Point { x, y: at.y - 7.0 }, wide, says))
    }
}

/// The lane of a process, as far as it goes straight on.
fn along(scale: &TimeScale, id: ProcessId) -> String {
    format!(
        "M{} {}H{}",
        px(scale.left),
        px(scale.y(lane(id))),
        px(scale.right)
    )
}

/// The name of a process, so far before its lane.
fn name(setup: &Setup, id: ProcessId, scale: &TimeScale, before: f64) -> Html {
    let name = shorten_name(&setup.spec(id).name, 8);
    html! { <text class="who" x={px(scale.left - before)} y={px(scale.y(lane(id)) + 4.0)}>{ name }</text> }
}
