//! The time slider of the screen that compares two runs: a Play button, a track with a handle, and below it the
//! space-time diagram of both runs, whose layout is `Rails`.

use std::rc::Rc;

use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use crate::app::state::{Action, Dispatch, Mode, Page, SideBySide, TimeAction};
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

/// Returns the layout of the diagram in an area of this size.
pub fn rails(comparison: &Comparison, size: Frame) -> Rails {
    let count = |side: &Side| side.run.scenario().setup.processes.len();
    let room = Room {
        sides: (LEFT, size.width - 20.0),
        top: TOP,
        bottom: size.height - 8.0,
    };
    let parting = comparison.parting.as_ref().map(|parting| parting.at);
    let lanes = comparison.sides.each_ref().map(count);
    Rails::new(room, lanes, parting, comparison.end)
}

/// Everything needed to draw the scrubber.
pub struct Scrubber<'a> {
    pub page: &'a Page,
    pub side_by_side: &'a SideBySide,
    /// Moves the handle.
    pub animator: &'a Rc<Animator>,
    pub dispatch: &'a Dispatch,
    /// The references of the container and of the SVG element.
    pub nodes: [NodeRef; 2],
    /// Whether the track is shown without the diagram.
    pub alone: bool,
}

impl Scrubber<'_> {
    /// Draws the scrubber around the diagram.
    pub fn draw(&self, rails: &Rails, drawing: &Html) -> Html {
        let [area, svg] = &self.nodes;
        let (animator, alone) = (self.animator, self.alone);
        let height = if alone { TOP } else { rails.height + 8.0 };
        let plays = self.page.time.mode == Mode::Playing;
        let gestures = Gestures {
            svg: svg.clone(),
            plays,
            animator: animator.clone(),
            dispatch: self.dispatch.clone(),
        };
        let (now, end) = (
            self.side_by_side.instant.get() as u64,
            self.side_by_side.comparison.end,
        );
        let standings = self.side_by_side.standings();
        let says = sentences(standings.map(|standing| standing.says));
        let play = PlayButton {
            class: "icon round primary",
            ..PlayButton::default()
        };
        html! {
            <div class={classes!("scrubber", alone.then_some("alone"))} ref={area}>
                { play.draw(self.page, self.dispatch) }
                <svg ref={svg} class="diagram rails" height={px(height)} role="slider" tabindex="0" aria-label={t!("Time in both runs")}
                    aria-valuemin="0" aria-valuemax={end.0.to_string()} aria-valuenow={now.to_string()}
                    aria-valuetext={t!("{now} of {end}. {outcomes}", outcomes = says, end = self.side_by_side.comparison.moment(end))}
                    onpointerdown={gestures.down()} onpointermove={gestures.pointer_move()} onkeydown={gestures.keys()}>
                    { drawing.clone() }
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
}

/// The scrubber's pointer and keyboard handlers.
#[derive(Clone)]
struct Gestures {
    svg: NodeRef,
    plays: bool,
    animator: Rc<Animator>,
    dispatch: Dispatch,
}

impl Gestures {
    /// Seeks to the time under the pointer.
    fn seek(&self, event: &PointerEvent) {
        let Some(svg) = self.svg.cast::<Element>() else {
            return;
        };
        let x = f64::from(event.client_x()) - svg.get_bounding_client_rect().left();
        let time = self
            .animator
            .rails
            .borrow()
            .as_ref()
            .map(|rails| rails.time(x));
        if let Some(time) = time {
            let time = Millis(time.max(0.0).round() as u64);
            self.dispatch.dispatch(Action::Time(TimeAction::Seek(time)));
        }
    }

    fn down(&self) -> Callback<PointerEvent> {
        let gestures = self.clone();
        Callback::from(move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            // Capture the pointer, so that dragging continues outside the element.
            let svg = gestures.svg.cast::<Element>();
            let _ = svg.map(|svg| svg.set_pointer_capture(event.pointer_id()));
            gestures.seek(&event);
        })
    }

    fn pointer_move(&self) -> Callback<PointerEvent> {
        let gestures = self.clone();
        Callback::from(move |event: PointerEvent| {
            // Seek only while the primary button is down.
            if event.buttons() & 1 == 1 {
                gestures.seek(&event);
            }
        })
    }

    fn keys(&self) -> Callback<KeyboardEvent> {
        let (dispatch, plays) = (self.dispatch.clone(), self.plays);
        Callback::from(move |event: KeyboardEvent| {
            let action = match event.key().as_str() {
                "ArrowRight" | "ArrowUp" => TimeAction::Step,
                "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
                "Home" => TimeAction::Seek(Millis(0)),
                "End" => TimeAction::SeekEvent(usize::MAX),
                " " if plays => TimeAction::Pause,
                " " => TimeAction::Play,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            dispatch.dispatch(Action::Time(action));
        })
    }
}
