//! The panel with a diagram of the run, which shows the current moment and lets the user seek.
//!
//! In the timed (space-time) diagram, time runs to the right. Each process has a *lane*, and each message is a `Stroke`, a line between two lanes. The
//! *stage* is the picture of the cluster. The `Painter` moves the diagram's cursor in each frame.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yew::prelude::*;

use crate::Active;
use crate::app::browser::identity::{ByAddress, ByScenario};
use crate::app::browser::size::use_size;
use crate::app::browser::throttle::{READABLE, use_throttled};
use crate::app::browser::wheel::use_wheel;
use crate::app::playback::painter::Painter;
use crate::app::state::{Action, Dispatch, Forecast, Page, PickedDiagram, Playback, ViewAction};
use crate::app::widgets::buttons::{press, toggle};
use crate::app::widgets::choice::Choice;
use crate::app::widgets::drawing::{markup, shared};
use crate::base::t;
use crate::diagram::strip::{HEADER, Labels, Strip, sentence};
use crate::diagram::{Filter, Stroke};
use crate::history::Run;
use crate::scenario::{TRACE, View};
use crate::simulation::{MessageId, Millis, Names};
use crate::view::description::Described;
use crate::view::frame::Frame;
use crate::view::geometry::{px, within};
use crate::view::time_scale::TimeScale;
use crate::view::wrong_line::wrong_line;

use super::chart::{chart, chosen_view};
use super::drawing::{find, highlighted, legend, ticks};
use super::gestures::Gestures;
use super::margin::{ALL, Margin, filter};
use super::runs::{compare, runs};
use super::time_window::{TimeWindow, default_span};

/// The minimum height of a lane, in pixels, like the other heights here.
const LEAST_LANE: f64 = 12.0;
/// The height of the time axis.
const AXIS: f64 = 18.0;
/// The most events and processes of a timed run that starts with the sequence, which refuses runs that are too large.
const MAX_SEQUENCE_EVENTS: usize = 600;
const MAX_SEQUENCE_PROCESSES: usize = 12;

/// The props of [`Timeline`].
#[derive(Properties, PartialEq, Clone)]
struct TimelineProps {
    playback: Playback,
    /// Where the run is heading.
    forecast: ByAddress<Forecast>,
    picked: Option<PickedDiagram>,
    dispatch: Dispatch,
    /// Moves the cursor.
    painter: ByAddress<Painter>,
}

/// Draws the panel.
pub fn timeline(page: &Page, dispatch: &Dispatch, painter: &Rc<Painter>) -> Html {
    html! {
        <Timeline playback={page.playback()} forecast={ByAddress(page.forecast())} picked={page.panels.diagram}
            dispatch={dispatch.clone()} painter={ByAddress(painter.clone())} />
    }
}

/// The panel, in the view that the user picks. It updates less often during playback.
#[component]
fn Timeline(props: &TimelineProps) -> Html {
    let (playback, dispatch) = (use_throttled(&props.playback, READABLE), &props.dispatch);
    let shared = playback.session.clone();
    let session = shared.borrow();
    let (run, authored) = (session.run(), chosen_view(session.run()));
    let votes = Active::view_of_votes(&run.scenario().setup, run.cluster());
    let pick = |view| PickedDiagram {
        view,
        is_timed: run.cluster().is_timed(),
        authored,
    };
    let picked = props.picked.filter(|it| *it == pick(it.view));
    let view = (picked.map(|it| it.view))
        .or(authored.filter(|it| it.is_diagram()))
        .filter(|view| view.suits(votes));

    let view = view.unwrap_or_else(|| default_view(run, &props.forecast.0));
    let button = |it: View| {
        let onclick = press(dispatch, Action::View(ViewAction::PickDiagram(pick(it))));
        html! { <button type="button" aria-pressed={(it == view).to_string()} {onclick}>{ label(it) }</button> }
    };
    let views = [Some(View::Sequence), votes, Some(View::Cluster)]
        .into_iter()
        .flatten();
    html! {
        <section class="timeline" aria-label={t!("Diagram")}>
            <div class="bar">
                <div class="segments" role="group" aria-label={t!("View")}>{ for views.map(button) }</div>
                { runs(&session, dispatch) }
                { compare(&session, dispatch) }
            </div>
            if view.is_diagram() {
                { chart(&playback, view) }
            } else {
                <Timed {playback} ..props.clone() />
            }
        </section>
    }
}

/// Returns the sequence, unless only the timed diagram can scroll through the run, or mark the wrong line of a trace.
fn default_view(run: &Run, forecast: &Forecast) -> View {
    let scenario = run.scenario();
    let is_small = forecast.terminates
        && forecast.events <= MAX_SEQUENCE_EVENTS
        && scenario.setup.processes.len() <= MAX_SEQUENCE_PROCESSES;
    if run.cluster().is_timed() && (!is_small || scenario.id == TRACE) {
        return View::Cluster;
    }
    View::Sequence
}

fn label(view: View) -> &'static str {
    match view {
        View::Cluster => t!("Timed"),
        View::Sequence => t!("Sequence"),
        View::Lanes => t!("Lanes"),
        View::Log => t!("Log"),
    }
}

/// The timed diagram, with its own controls.
#[component]
fn Timed(props: &TimelineProps) -> Html {
    let (playback, dispatch) = (&props.playback, &props.dispatch);
    let window = use_mut_ref(TimeWindow::default);
    let chosen = use_state_eq(|| String::from(ALL));
    let why = use_state_eq(|| false);
    let lit = use_lit(&props.painter.0);
    let render = use_force_update();
    let (area, svg) = (use_node_ref(), use_node_ref());
    let pressed = use_memo((), |()| Cell::new(None));
    let size = use_size(&area);

    let session = playback.session.borrow();
    let run = session.run();
    let setup = &run.scenario().setup;
    let instant = playback.instant.get();
    let span = default_span(run, &props.forecast.0, size.width);
    window
        .borrow_mut()
        .update(run, instant, playback.hides_future, span);
    let scale = scale(run, size, &window.borrow());
    use_cursor(&props.painter.0, scale, instant);
    let margin = use_margin(run, size.compact(), scale);
    let gestures = Gestures {
        order: margin.order.clone(),
        window: window.clone(),
        pressed,
        svg,
        scale,
        lanes: setup.processes.len(),
        filter: filter(&chosen, setup),
        next: run.events().len(),
        count: run.recorded().len(),
        delayed: use_state_eq(|| None::<f64>),
        lit: lit.clone(),
        painter: props.painter.0.clone(),
        dispatch: dispatch.clone(),
    };
    use_zoom(&area, &gestures, &render);
    let onchoose = {
        let chosen = chosen.setter();
        // Keep the same callback, or the dropdown would render again with every event.
        use_callback((), move |now: String, ()| chosen.set(now))
    };
    html! {
        <>
            <div class="bar timed">
                <Choice class="show" label={t!("Show")} value={shown_choice(gestures.filter, &chosen)} options={margin.options.clone()} {onchoose} />
                <button type="button" aria-pressed={why.to_string()} onclick={toggle(&why)}
                    title={t!("Highlight the messages that led to the last event")}>{ t!("Why?") }</button>
                { zoom_buttons(&window, &render, run.end().time.0 as f64) }
            </div>
            <div class="area" ref={area}>
                { picture(run, instant, &props.painter.0, &margin, &gestures, (*why, playback.cycle)) }
            </div>
            <div class="legend">
                <ul aria-label={t!("Legend")}>
                    if *why { <li>{ t!("The thick messages led to the last event.") }</li> } else { { legend(&window.borrow().diagram) } }
                </ul>
            </div>
        </>
    }
}

/// Returns the filter option to show as selected, which is “all messages” if the chosen process no longer exists.
fn shown_choice(filter: Filter, chosen: &str) -> String {
    match filter {
        Filter::All => ALL.into(),
        Filter::Ballots(_) | Filter::Process(_) | Filter::Slot(_) => chosen.into(),
    }
}

/// Scrolls and zooms the diagram with the wheel.
#[hook]
fn use_zoom(area: &NodeRef, gestures: &Gestures, render: &UseForceUpdateHandle) {
    let (gestures, render) = (gestures.clone(), render.clone());
    use_wheel(area, move |event| {
        let used = gestures.wheel(event);
        if used {
            render.force_update();
        }
        used
    });
}

/// Memoizes the lanes and their names, which change only with the processes and the size.
#[hook]
fn use_margin(run: &Run, compact: bool, scale: TimeScale) -> Rc<Margin> {
    let about = (ByScenario(run.scenario().clone()), compact, scale.lanes());
    use_memo(about, |(scenario, compact, _)| {
        Margin::new(&scenario.0.setup, *compact, &scale)
    })
}

/// Moves the cursor to this instant after each rendering. Between renderings, the painter moves it.
#[hook]
fn use_cursor(painter: &Rc<Painter>, scale: TimeScale, instant: f64) {
    let painter = painter.clone();
    use_effect(move || {
        painter.scale.set(Some(scale));
        painter.point(instant);
    });
}

/// Tracks the message that the user points at, here or on the stage.
#[hook]
fn use_lit(painter: &Rc<Painter>) -> UseStateHandle<Option<MessageId>> {
    let lit = use_state_eq(|| None::<MessageId>);
    let (painter, setter) = (painter.clone(), lit.setter());
    let onpoint = Callback::from(move |id| setter.set(id));
    use_effect_with((), move |()| _ = painter.onpoint.replace(onpoint));
    lit
}

/// Returns the mapping of times and lanes to pixels. The lanes share the available height, down to a minimum.
fn scale(run: &Run, size: Frame, window: &TimeWindow) -> TimeScale {
    let lanes = run.scenario().setup.processes.len();
    let left = if size.compact() { 48.0 } else { 84.0 };
    let top = HEADER + 2.0;
    let room = size.height - top - AXIS;
    let right = size.width - 8.0;
    TimeScale {
        left,
        right,
        start: window.start,
        across: (right - left).max(1.0) / window.span,
        top,
        down: within(room / lanes.max(1) as f64, LEAST_LANE, 56.0),
    }
}

/// Draws the buttons that zoom out, zoom in, and show everything until `end`.
fn zoom_buttons(window: &Rc<RefCell<TimeWindow>>, render: &UseForceUpdateHandle, end: f64) -> Html {
    let change = |how: fn(&mut TimeWindow, f64)| {
        let (window, render) = (window.clone(), render.clone());
        Callback::from(move |_: MouseEvent| {
            how(&mut window.borrow_mut(), end);
            render.force_update();
        })
    };
    let longer = change(|window, _| window.zoom(2.0, window.cursor));
    let shorter = change(|window, _| window.zoom(0.5, window.cursor));
    let all = change(TimeWindow::fit);
    html! {
        <>
            <span class="spring"></span>
            <button type="button" aria-label={t!("Longer time")} title={t!("Show a longer time span")} onclick={longer}>{ "−" }</button>
            <button type="button" aria-label={t!("Shorter time")} title={t!("Show a shorter time span")} onclick={shorter}>{ "+" }</button>
            <button type="button" aria-label={t!("All: show the whole run")} onclick={all}>{ t!("All") }</button>
        </>
    }
}

/// The minimum width of a livelock's cycle for its label to fit.
const CYCLE_LABEL_WIDTH: f64 = 190.0;

/// Marks the cycle of a livelock.
fn cycle_marker((begin, end): (Millis, Millis), scale: &TimeScale, lanes: usize) -> Html {
    let within = |time: Millis| scale.x(time.0 as f64).max(scale.left).min(scale.right);
    let (from, to) = (within(begin), within(end));
    let (top, height) = (scale.top, scale.down * lanes as f64);
    if to <= from {
        return Html::default();
    }
    html! {
        <g class="round">
            <rect x={px(from)} y={px(top)} width={px(to - from)} height={px(height)} rx="7" />
            if to - from > CYCLE_LABEL_WIDTH {
                <text x={px((from + to) / 2.0)} y={px(top + height - 5.0)}>{ t!("↻ repeats forever") }</text>
            }
        </g>
    }
}

/// Draws the lanes with all events, and the cursor. The whole picture acts as a slider. `why` highlights the messages
/// that led to an event, and `cycle` is the time range of a livelock.
fn picture(
    run: &Run,
    instant: f64,
    painter: &Painter,
    margin: &Margin,
    gestures: &Gestures,
    (why, cycle): (bool, Option<(Millis, Millis)>),
) -> Html {
    let (scale, lanes, filter) = (gestures.scale, gestures.lanes, gestures.filter);
    let (next, count) = (gestures.next, gestures.count);
    let window = &mut *gestures.window.borrow_mut();
    let (setup, events) = (&run.scenario().setup, run.recorded());
    let diagram = &window.diagram;
    let strokes = window.drawn.strokes(setup, &margin.order, diagram, filter);
    let names = Names::new(setup, run.cluster()).knowing(run.values());
    let marks = diagram.all_marks().iter().copied();
    // If the run replays a trace of the user's own implementation, also mark the event that violates Paxos.
    let marks = marks.chain(run.built_in().and_then(wrong_line).map(|wrong| wrong.mark));
    let strip = Strip::new(
        names,
        &margin.order,
        scale,
        &mut diagram.strokes().iter().filter(|it| filter.shows(it)),
        &mut marks.map(|mark| (mark, &events[mark.event].fact)),
    );
    let (labels, outcomes) = strip.labels(Labels::Distinct);
    // A label can extend to either side of the cursor, so it appears only once its event has happened.
    let outcomes = outcomes.iter().filter(|(event, _)| *event < next);
    let pointed = gestures.lit.and_then(|id| find(diagram, id));
    // While an arrival is dragged, the line of its message follows.
    let pointed = pointed.map(|stroke| Stroke {
        end: gestures.delayed.map_or(stroke.end, |to| to as u64),
        ..stroke.clone()
    });
    let end = run.end().time;
    let (height, width) = (scale.y(lanes as f64) + AXIS, scale.right + 8.0);
    let axis = scale.y(lanes as f64) + 13.0;
    let transform = to_pixels(&scale);
    html! {
        <svg ref={gestures.svg.clone()} class={classes!("diagram", (why || pointed.is_some()).then_some("dims"))} height={px(height)} role="slider" tabindex="0" aria-label={t!("Time")}
            aria-valuemin="0" aria-valuemax={end.0.to_string()} aria-valuenow={(instant as u64).to_string()}
            aria-valuetext={t!("{now} of {end}, event {number} of {count}", now = instant as u64, number = next, end = run.cluster().moment(end))}
            onpointerdown={gestures.on(Gestures::down)} onpointermove={gestures.on(Gestures::pointer_move)}
            onpointerup={gestures.on(Gestures::up)} onpointercancel={gestures.on(Gestures::cancel)}
            onpointerleave={gestures.on(Gestures::leave)} onkeydown={gestures.keys()}>
            { markup(&strip.phases()) }
            <g>{ shared(0, &margin.lanes) }</g>
            <g class="strokes" transform={transform.clone()}>{ strokes }</g>
            { markup(&strip.arrowheads()) }
            <g class="light" {transform}>{ highlighted(run, diagram, &margin.order, pointed.as_ref(), why) }</g>
            { for cycle.map(|cycle| cycle_marker(cycle, &scale, lanes)) }
            { markup(&strip.crosses()) }
            <g ref={painter.cursor.clone()} class="cursor">
                // The veil dims the future.
                <rect class="veil" x="1" y="0" width={px(width)} height={px(height)} />
                <path d={format!("M0 0V{}", px(axis - 11.0))} /><path class="handle" d="M-6 0H6L0 8Z" />
            </g>
            // The cursor would hide a mark at its time, and cut through a label's words.
            { markup(&strip.marks()) }
            { for labels.iter().map(markup) }
            { for outcomes.map(|(_, label)| markup(label)) }
            // Covers the lines that begin before the visible range, so that the names stay readable.
            <rect class="margin" x="0" y="0" width={px(scale.left)} height={px(height)} />
            <g>{ shared(0, &margin.names) }</g>
            <g class="ticks">{ ticks(&scale, axis) }</g>
            if let Some(stroke) = pointed {
                <text class="tale" x={px(scale.right)} y={px(axis)}>{ sentence(&names, &stroke, &events[stroke.event].fact) }</text>
            }
            if count == 0 { { empty_hint(run, &scale, height) } }
        </svg>
    }
}

/// Returns the SVG transform from milliseconds and lanes to pixels.
fn to_pixels(scale: &TimeScale) -> String {
    // `px` rounds to hundredths, which is too coarse for pixels per millisecond, so scale in two steps.
    format!(
        "translate({} {}) scale(.0001 1) scale({} {})",
        px(scale.x(0.0)),
        px(scale.top),
        px(scale.across * 1e4),
        px(scale.down)
    )
}

/// Draws the hint in the middle of a diagram without events.
fn empty_hint(run: &Run, scale: &TimeScale, height: f64) -> Html {
    html! {
        <text class="hint" x={px((scale.left + scale.right) / 2.0)} y={px(height / 2.0)}>{ match run.next_due() {
            Some(_) => t!("Nothing has happened yet."),
            None => t!("Propose a value to begin."),
        } }</text>
    }
}
