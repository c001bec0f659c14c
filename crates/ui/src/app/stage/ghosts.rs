//! What just became of messages: where one was lost a cross stays for a while.

use std::cell::LazyCell;

use yew::prelude::*;

use crate::app::look::Look;
use crate::base::ProcessId;
use crate::history::Run;
use crate::simulation::{Envelope, Fact, LossReason};
use crate::view::frame::Frame;
use crate::view::geometry::{Point, Shape, Way};
use crate::view::wall::Split;

/// How long the cross stays, in virtual milliseconds.
const STAYS: u64 = 60;
/// No more crosses than this are drawn.
const MOST: usize = 40;

/// The crosses.
pub(super) fn draw(
    look: &Look,
    run: &Run,
    frame: Frame,
    figure: impl Fn(ProcessId) -> (Point, Shape) + Copy,
) -> Html {
    let now = run.cluster().now();
    let events = run.events();
    // The latest are at the end, so a long run is not gone through for each drawing.
    let recent = events
        .iter()
        .rev()
        .take_while(|event| now.since(event.at).0 < STAYS);
    let lost = recent.filter_map(|event| match &event.fact {
        Fact::Lost { envelope, why } => Some((event.at, envelope, *why)),
        _ => None,
    });
    let split = LazyCell::new(|| Split::of(run.cluster(), figure, frame));
    let cross = |(at, envelope, why): (_, &Envelope, LossReason)| {
        let way = Way::between(figure(envelope.from), figure(envelope.to), 4.0);
        let share = match why {
            // It never left: without a wall to end at, the cross is where its link begins.
            LossReason::CutWhenSent => split.crosses(&way).unwrap_or(0.12),
            // Nobody knows where on its way it was lost.
            LossReason::Chance => 0.5,
            _ => f64::from(envelope.progress(at)) / 1e6,
        };
        let size = if frame.has_captions() { 9 } else { 5 };
        html! {
            <g key={envelope.id.0.to_string()} class={classes!("ghost-of", look.hue_of_message(&envelope.message))}
                transform={format!("translate({})", way.at(share))}>
                <path d={format!("M-{size}-{size}L{size} {size}M{size}-{size}L-{size} {size}")} />
            </g>
        }
    };
    lost.take(MOST).map(cross).collect()
}
