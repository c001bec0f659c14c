//! What is written in the diagram, and what of it is lit: the phases, the words along the lines, the message
//! that the reader points at, and what led to it.

use yew::prelude::*;

use crate::app::look::Look;
use crate::history::Run;
use crate::simulation::{Event, Fact, MessageId, Millis};
use crate::view::diagram::{
    Band, Diagram, Fate, Filter, Line, Sign, Stroke, bands, brief, class, lane, lines, past, path,
};
use crate::view::geometry::{Point, px};
use crate::view::letters::width;
use crate::view::time_scale::TimeScale;

/// Room above the lanes for the names of the phases.
pub const ROOM: f64 = 16.0;
/// More phases than this are no help.
const MOST: usize = 16;

/// How far what is said about a choice is from its sign.
const ASIDE: f64 = 12.0;

/// The messages that are seen.
fn seen<'a>(
    diagram: &'a Diagram,
    scale: &TimeScale,
    filter: Filter,
) -> impl Iterator<Item = &'a Stroke> {
    let scale = *scale;
    diagram.strokes().iter().filter(move |stroke| {
        let is_seen =
            scale.x(stroke.end as f64) >= scale.left && scale.x(stroke.start as f64) <= scale.right;
        is_seen && filter.shows(stroke)
    })
}

/// The phases of the ballots, behind everything, each with its name where there is room for it.
pub fn phases(
    look: &Look,
    diagram: &Diagram,
    scale: &TimeScale,
    filter: Filter,
    lanes: usize,
) -> Html {
    let Some(bands) = bands(seen(diagram, scale, filter), MOST) else {
        return Html::default();
    };
    // Where the last name ends, from left to right: the next one must not run into it.
    let mut written = scale.left;
    let draw = |band: &Band| {
        let within = |time: u64| scale.x(time as f64).max(scale.left).min(scale.right);
        let (from, to) = (within(band.start), within(band.end));
        let ballot = look.names.ballot_text(band.ballot);
        let text = format!("{ballot} {}", if band.votes { "votes" } else { "asks" });
        let wide = width(&text, 12.0);
        let has_room = from + 6.0 >= written && to - from > wide + 8.0;
        if has_room {
            written = from + wide + 14.0;
        }
        let (top, height) = (scale.top - ROOM, scale.down * lanes as f64 + ROOM);
        html! {
            <g class={classes!("phase", look.hue_of(band.ballot.proposer))}>
                <rect x={px(from)} y={px(top)} width={px((to - from).max(1.0))} height={px(height)} rx="7" />
                if has_room { <text x={px(from + 6.0)} y={px(top + 12.0)}>{ text }</text> }
            </g>
        }
    };
    bands.iter().map(draw).collect()
}

/// The words along the lines, and at the moment of choice.
pub fn words(look: &Look, run: &Run, diagram: &Diagram, scale: &TimeScale, filter: Filter) -> Html {
    let chosen = diagram.marks().iter();
    let chosen = chosen.filter(|mark| mark.sign == Sign::Chosen && scale.shows(mark.at as f64));
    let mut chosen: Vec<_> = chosen.collect();
    if chosen.len() > MOST {
        // They would cover each other, and their signs are there.
        chosen.clear();
    }
    let chosen: Vec<(Point, f64, &str)> = chosen
        .into_iter()
        .map(|mark| {
            let says = match run.recorded().get(mark.event).map(|event| &event.fact) {
                // Paxos chooses the same value again in each later ballot that gets so far.
                Some(Fact::Chosen {
                    vote,
                    before: Some(before),
                    ..
                }) if vote.value == before.value => "chosen again",
                _ => "chosen here",
            };
            let wide = width(says, 12.0) * 1.15;
            let sign = scale.x(mark.at as f64);
            let x = match sign + ASIDE + wide > scale.right {
                // There its end would be cut off.
                true => sign - ASIDE - wide,
                false => sign + ASIDE,
            };
            let y = scale.y(mark.process.map_or(0.0, lane)) - 8.0;
            (Point { x, y }, wide, says)
        })
        .collect();
    let covers = |&(at, wide, _): &(Point, f64, &str)| {
        let steps = (wide / 13.0).ceil() as usize;
        (0..=steps).map(move |step| Point {
            x: at.x + 13.0 * step as f64,
            y: at.y - 4.0,
        })
    };
    // These words have their place first, and those along the lines keep off them.
    let taken = chosen.iter().flat_map(covers).collect();
    let says = |stroke: &Stroke| brief(&look.names, &stroke.message);
    let line = |line: Line| {
        let turn = format!("translate({}) rotate({})", line.at, px(line.turn));
        let hue = look.hue_of(line.stroke.proposer);
        html! { <text class={classes!("says", hue, class(line.stroke.kind))} transform={turn}>{ line.text }</text> }
    };
    html! {
        <>
            { for lines(seen(diagram, scale, filter), scale, says, taken).into_iter().map(line) }
            { for chosen.iter().map(|(at, _, says)| html! { <text class="says chosen" x={px(at.x)} y={px(at.y)}>{ *says }</text> }) }
        </>
    }
}

/// The message that the reader points at, and if it is asked for all that led to it, or else to what happened
/// last; in milliseconds and lanes, as the lines are.
pub fn highlighted(
    look: &Look,
    run: &Run,
    diagram: &Diagram,
    lit: Option<&Stroke>,
    why: bool,
) -> Html {
    let led = why.then(|| match lit {
        Some(stroke) => past(diagram.strokes(), stroke.from, stroke.sent),
        None => led_to_last(run, diagram),
    });
    let thread = led.map(|led| path(led.into_iter()));
    html! {
        <>
            if let Some(d) = thread { <path class="past" {d} /> }
            if let Some(stroke) = lit {
                <path class={classes!("lit", look.hue_of(stroke.proposer))} d={path(std::iter::once(stroke))} />
            }
        </>
    }
}

/// The messages that led to the last thing that happened to a process.
fn led_to_last<'a>(run: &Run, diagram: &'a Diagram) -> Vec<&'a Stroke> {
    let events = run.events();
    let last = events
        .iter()
        .enumerate()
        .rev()
        // Not every event is one of a process.
        .find_map(|(index, event)| Some((process_of(event)?, index)));
    last.map_or_else(Vec::new, |(process, event)| {
        past(diagram.strokes(), process, event)
    })
}

fn process_of(event: &Event) -> Option<crate::base::ProcessId> {
    match &event.fact {
        Fact::Step { process, .. } => Some(*process),
        Fact::Delivered(envelope) => Some(envelope.to),
        _ => None,
    }
}

/// What became of the message that the reader points at, in a sentence.
pub fn sentence(look: &Look, stroke: &Stroke) -> String {
    let name = |id| look.names.name(id);
    let says = brief(&look.names, &stroke.message);
    let (from, to) = (name(stroke.from), name(stroke.to));
    let moment = |at: u64| look.names.moment(Millis(at));
    let became = match stroke.fate {
        Fate::Open => format!("arrives at {}", moment(stroke.end)),
        Fate::Held => "is held".into(),
        Fate::Arrived => format!("arrived at {}", moment(stroke.end)),
        Fate::Lost => format!("was lost at {}", moment(stroke.end)),
    };
    format!(
        "{says}, from {from} to {to}: sent at {}, {became}",
        moment(stroke.start)
    )
}

/// The message with this number, if it is in the diagram.
pub fn find(diagram: &Diagram, id: MessageId) -> Option<&Stroke> {
    diagram
        .strokes()
        .iter()
        // Whoever points at a message mostly points at one of the latest.
        .rev()
        .find(|stroke| stroke.id == id)
}
