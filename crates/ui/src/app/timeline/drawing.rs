//! What the page adds to the space-time diagram: cached paths for long runs, the time axis, and highlights. Each
//! process has a lane, and each message is a `Stroke`, a line between two lanes.

use std::rc::Rc;

use yew::prelude::*;

use crate::Active;
use crate::app::widgets::drawing::{markup, shared};
use crate::diagram::lanes::Lanes;
use crate::diagram::strip::{self, strokes, unscaled};
use crate::diagram::{Diagram, Filter, Stroke, past, path, tick};
use crate::history::Run;
use crate::simulation::{Fact, MessageId, Setup};
use crate::view::element::Element;
use crate::view::geometry::px;
use crate::view::time_scale::TimeScale;

/// The maximum number of unsettled chunks that are drawn. Such a chunk is not full yet, or has a message that has
/// neither arrived nor been lost, so it cannot be cached.
const MAX_UNSETTLED_CHUNKS: usize = 50;

/// A cache for the diagram's message lines, which are drawn in chunks. A chunk is *settled* once it can no longer
/// change.
#[derive(Default)]
pub struct Chunks {
    /// The filter and the lanes for which the chunks were drawn.
    drawn_for: Option<(Filter, Lanes)>,
    settled: Vec<Option<Rc<Element>>>,
}

impl Chunks {
    /// Draws the lines of all messages in units of milliseconds and lanes, so that scrolling and zooming change only a
    /// transform.
    pub fn strokes(
        &mut self,
        setup: &Setup,
        order: &Lanes,
        diagram: &Diagram,
        filter: Filter,
    ) -> Html {
        let is_current = |(known, lanes): &(Filter, Lanes)| *known == filter && lanes == order;
        if !self.drawn_for.as_ref().is_some_and(is_current) {
            self.drawn_for = Some((filter, order.clone()));
            self.settled.clear();
        }
        self.settled.resize(diagram.chunks(), None);
        let mut open = 0;
        let chunk = |(index, settled): (usize, &mut Option<Rc<Element>>)| {
            if let Some(drawing) = settled {
                return Some(shared(index, drawing));
            }
            let is_settled = diagram.is_settled(index);
            open += usize::from(!is_settled);
            (open <= MAX_UNSETTLED_CHUNKS).then_some(())?;
            let mut lines = diagram
                .chunk(index, filter)
                .map(|it| (it, unscaled(&order.place(it))));
            let drawing = Rc::new(strokes::<Active>(setup, &mut lines));
            *settled = is_settled.then(|| drawing.clone());
            Some(shared(index, &drawing))
        };
        let chunks = self.settled.iter_mut().enumerate();
        chunks.filter_map(chunk).collect()
    }
}

/// Draws the labels of the time axis.
pub fn ticks(scale: &TimeScale, bottom: f64) -> Html {
    // Keep the labels at least 64 pixels apart.
    let step = tick(64.0 / scale.across);
    let first = (scale.start.max(0.0) as u64).div_ceil(step);
    let times = (first..).map(|number| number * step);
    let times = times.take_while(|&time| scale.x(time as f64) < scale.right - 16.0);
    let label =
        |time: u64| html! { <text x={px(scale.x(time as f64))} y={px(bottom)}>{ time }</text> };
    times.map(label).collect()
}

/// Highlights the message under the pointer (`lit`). With `why`, also highlights the messages that led to it or, if no
/// message is under the pointer, the messages that led to the last event.
pub fn highlighted(
    run: &Run,
    diagram: &Diagram,
    order: &Lanes,
    lit: Option<&Stroke>,
    why: bool,
) -> Html {
    let led = why.then(|| match lit {
        Some(stroke) => past(diagram.strokes(), stroke.from, stroke.sent),
        None => led_to_last(run, diagram),
    });
    let lines =
        |strokes: &[&Stroke]| path(Vec::from_iter(strokes.iter().map(|it| order.place(it))).iter());
    let thread = led.map(|led| lines(&led));
    html! {
        <>
            if let Some(d) = thread { <path class="past" {d} /> }
            if let Some(stroke) = lit {
                <path class={classes!("lit", strip::classes::<Active>(&run.scenario().setup, stroke)[0])} d={lines(&[stroke])} />
            }
        </>
    }
}

/// Returns the messages in the causal past of the latest event that happened at any process.
fn led_to_last<'a>(run: &Run, diagram: &'a Diagram) -> Vec<&'a Stroke> {
    let mut latest = run.events().iter().enumerate().rev();
    // Not every event belongs to a process.
    let last = latest.find_map(|(index, event)| match &event.fact {
        Fact::Step { process, .. } => Some((*process, index)),
        Fact::Delivered(envelope) => Some((envelope.to, index)),
        _ => None,
    });
    last.map_or_default(|(process, event)| past(diagram.strokes(), process, event))
}

/// Returns the line of the message with this id, if it is in the diagram.
pub fn find(diagram: &Diagram, id: MessageId) -> Option<&Stroke> {
    // Search from the end, because the message is usually one of the latest.
    diagram.strokes().iter().rfind(|stroke| stroke.id == id)
}

/// Draws a legend entry for each kind of mark in the diagram.
pub fn legend(diagram: &Diagram) -> Html {
    let entry = |(sign, means): (Element, &'static str)| {
        html! { <li><svg viewBox="15 -8 18 16" aria-hidden="true"><g class="diagram">{ markup(&sign) }</g></svg>{ means }</li> }
    };
    Html::from_iter(strip::legend(diagram).into_iter().map(entry))
}
