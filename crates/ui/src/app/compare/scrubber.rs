//! The time slider of the screen that compares two runs: a Play button, a track with a handle, and below it the
//! space-time diagram of both runs, whose layout is `Rails`.

use web_sys::PointerEvent;
use yew::prelude::*;

use crate::app::browser::dom::closest;
use crate::app::state::{Action, Dispatch, Mode, Page, SideBySide, TimeAction};
use crate::app::widgets::buttons::sender;
use crate::app::widgets::play_button::PlayButton;
use crate::base::i18n::sentences;
use crate::base::t;
use crate::compare::{Comparison, Side};
use crate::simulation::Millis;
use crate::view::frame::Frame;
use crate::view::geometry::px;
use crate::view::rails::{Rails, Room};

use super::animator::Animator;

/// The y coordinate of the track, which is level with the center of the Play button.
const TRACK: f64 = 28.0;
/// The height above the diagram's first lane.
const TOP: f64 = 56.0;
/// The left margin, for the Play button and the process names below it.
const LEFT: f64 = 76.0;
/// The most height below the track. The lanes are then 13 pixels apart if there are `MAX_LANES`.
const ROOM: f64 = 220.0;
/// The most processes that get a lane each.
const MAX_LANES: usize = 6;

/// Returns the number of processes in each run, if an area of this size has room for a lane per process.
pub fn lanes(comparison: &Comparison, size: Frame) -> Option<[usize; 2]> {
    let count = |side: &Side| side.run.scenario().setup.processes.len();
    let counts = comparison.sides.each_ref().map(count);
    let fits = !size.compact() && counts.iter().all(|&it| it <= MAX_LANES);
    fits.then_some(counts)
}

/// Returns the layout of the diagram with these numbers of lanes, in an area of this width.
pub fn rails(comparison: &Comparison, width: f64, lanes: [usize; 2]) -> Rails {
    let room = Room {
        sides: (LEFT, width - 20.0),
        top: TOP,
        bottom: TOP + ROOM,
    };
    let parting = comparison.parting.as_ref().map(|parting| parting.at);
    Rails::new(room, lanes, parting, comparison.end)
}

/// Everything needed to draw the scrubber.
pub struct Scrubber<'a> {
    pub page: &'a Page,
    pub side_by_side: &'a SideBySide,
    /// Moves the handle.
    pub animator: &'a Animator,
    pub dispatch: &'a Dispatch,
    /// The reference of the container.
    pub area: NodeRef,
    /// Whether the diagram has a lane per process.
    pub has_lanes: bool,
}

impl Scrubber<'_> {
    /// Draws the scrubber around the diagram, if there is one.
    pub fn draw(&self, rails: &Rails, drawing: Option<&Html>) -> Html {
        let (animator, alone) = (self.animator, drawing.is_none());
        let height = if alone { TOP } else { rails.height + 8.0 };
        let comparison = &self.side_by_side.comparison;
        let (now, end) = (self.side_by_side.instant.get() as u64, comparison.end);
        let says = sentences(self.side_by_side.standings().map(|standing| standing.says));
        let play = PlayButton {
            class: "icon round primary",
            ..PlayButton::default()
        };
        let onpointer = self.seek(rails.clone());
        html! {
            <div class={classes!("scrubber", (!self.has_lanes).then_some("merged"), alone.then_some("alone"))} ref={&self.area}>
                { play.draw(self.page, self.dispatch) }
                <svg class="diagram rails" height={px(height)} role="slider" tabindex="0" aria-label={t!("Time in both runs")}
                    aria-valuemin="0" aria-valuemax={end.0.to_string()} aria-valuenow={now.to_string()}
                    aria-valuetext={t!("{now} of {end}. {outcomes}", outcomes = says, end = comparison.moment(end))}
                    onpointerdown={&onpointer} onpointermove={&onpointer} onkeydown={self.keys()}>
                    { drawing.cloned().unwrap_or_default() }
                    <line class="track" x1={px(LEFT)} x2={px(rails.right())} y1={px(TRACK)} y2={px(TRACK)} />
                    <line class="track gone" ref={&animator.passed} x1={px(LEFT)} y1={px(TRACK)} y2={px(TRACK)} />
                    <g class="handle" ref={&animator.handle}>
                        if !alone { <path d={format!("M0 {}V{}", px(TRACK), px(height))} /> }
                        <circle cy={px(TRACK)} r="10" />
                    </g>
                </svg>
            </div>
        }
    }

    /// Returns the handler that seeks to the time under the pointer, while the primary button is down.
    fn seek(&self, rails: Rails) -> Callback<PointerEvent> {
        sender(self.dispatch, move |event: PointerEvent| {
            let svg = closest(&event, "svg")?;
            if event.type_() == "pointerdown" && event.button() == 0 {
                // Capture the pointer, so that dragging continues outside the element.
                let _ = svg.set_pointer_capture(event.pointer_id());
            } else if event.buttons() & 1 == 0 {
                return None;
            }
            let x = f64::from(event.client_x()) - svg.get_bounding_client_rect().left();
            let time = Millis(rails.time(x).max(0.0).round() as u64);
            Some(Action::Time(TimeAction::Seek(time)))
        })
    }

    fn keys(&self) -> Callback<KeyboardEvent> {
        let plays = self.page.time.mode == Mode::Playing;
        sender(self.dispatch, move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => TimeAction::Step,
                "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
                "Home" => TimeAction::Seek(Millis(0)),
                "End" => TimeAction::SeekEvent(usize::MAX),
                " " if plays => TimeAction::Pause,
                " " => TimeAction::Play,
                _ => return None,
            };
            event.prevent_default();
            event.stop_propagation();
            Some(Action::Time(action))
        })
    }
}
