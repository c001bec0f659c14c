//! The timeline strip of presentation mode: the phases of each ballot, the moment at which a value is chosen, and the
//! current time.

use yew::prelude::*;

use crate::app::browser::size::use_size;
use crate::app::browser::throttle::{READABLE, use_throttled};
use crate::app::look::Look;
use crate::app::state::PlaybackProps;
use crate::base::t;
use crate::diagram::Diagram;
use crate::history::{LineId, Run};
use crate::simulation::Millis;
use crate::view::geometry::px;
use crate::view::lecture::{Phase, strip};
use crate::view::letters::width;

/// The font size of the labels, as a fraction of the strip's height.
const LETTERS: f64 = 0.34;

/// The space-time diagram of all events up to the displayed moment, which is updated incrementally.
#[derive(Default)]
struct Past {
    branch: Option<LineId>,
    diagram: Diagram,
}

impl Past {
    fn update(&mut self, run: &Run) -> &Diagram {
        let (branch, events) = (Some(run.line_id()), run.events());
        if self.branch != branch || events.len() < self.diagram.events() {
            *self = Self {
                branch,
                diagram: Diagram::default(),
            };
        }
        for event in events.iter().skip(self.diagram.events()) {
            self.diagram.push(event);
        }
        &self.diagram
    }
}

/// The timeline strip.
#[component]
pub fn Strip(props: &PlaybackProps) -> Html {
    let playback = use_throttled(&props.playback, READABLE);
    let svg = use_node_ref();
    let size = use_size(&svg);
    let past = use_mut_ref(Past::default);
    let session = playback.session.borrow();
    let run = session.run();
    let look = Look::of(run);
    let now = playback.instant.get();
    // The time of the lesson's last note (caption). A run's `beats` are its notes.
    let last_note = run.beats().last().map_or(0.0, |note| note.time.0 as f64);
    // Extend a little past the last note, so that the current time is never at the edge.
    let end = last_note.max(now) * 1.04;
    let mut past = past.borrow_mut();
    // The phases and the moment of choice, with positions as fractions of the strip's width.
    let (phases, chosen) = strip(past.update(run), now, end);
    let (wide, high) = (size.width, size.height);
    let letters = high * LETTERS;
    let phase = |phase: &Phase| {
        let (from, to) = (phase.start * wide, phase.end * wide);
        let ballot = look.names.ballot_text(phase.ballot);
        let text = match phase.votes {
            true => t!("{ballot} votes"),
            false => t!("{ballot} asks"),
        };
        let fits = width(&text, letters) + letters < to - from;
        html! {
            <g class={look.hue(phase.ballot)}>
                <rect x={px(from)} y="0" width={px((to - from - 2.0).max(1.0))} height={px(high)} rx={px(high * 0.15)} />
                if fits { <text x={px(from + letters * 0.5)} y={px(high * 0.44)}>{ text }</text> }
            </g>
        }
    };
    let here = wide * now / end.max(1.0);
    let choice = chosen.map(|at| {
        let (x, y, r) = (at * wide, high * 0.76, high * 0.16);
        html! {
            <>
                <path class="since" d={format!("M{} {}H{}", px(x), px(y), px(here.max(x)))} />
                <path class="choice" d={format!("M{x} {}l{r} {r}l-{r} {r}l-{r} -{r}z", px(y - r), x = px(x), r = px(r))} />
            </>
        }
    });
    html! {
        <svg ref={svg} class="strip" role="img" aria-label={t!("{time} of the run", time = run.cluster().moment(Millis(now as u64)))}>
            { for phases.iter().map(phase) }
            { choice }
            <path class="now" d={format!("M{} 0V{}", px(here), px(high))} />
        </svg>
    }
}
