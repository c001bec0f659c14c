//! The time slider among the playback controls. The `Painter` moves its thumb between renderings.

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::base::t;
use crate::simulation::Millis;
use crate::view::geometry::{px, within};

use super::painter::Painter;
use crate::app::state::{Action, Dispatch, Mark, Page, ShownMark, TimeAction};
use crate::app::widgets::buttons::{send_typed, sender};
use crate::app::widgets::calm::throttled;

/// The most marks that fit side by side on the slider.
const MAX_MARKS_ACROSS: u64 = 18;
/// The same on a phone, whose sandbox has a short slider.
const MAX_MARKS_ON_PHONE: u64 = 7;
/// The room that a mark needs, in pixels.
const MARK_WIDTH: f64 = 15.0;
/// The slider snaps to a mark from this fraction of its length away.
const SNAPS_ACROSS: u64 = 80;
/// The share of a short slider that a band needs for a word, in percent.
const MIN_BAND_PERCENT: f64 = 22.0;
/// The width of the slider's thumb in pixels, as in `transport.css`.
const THUMB_WIDTH: f64 = 16.0;

/// Draws the slider over the whole run, with marks for its key moments. Arrow keys step between events.
pub fn scrubber(page: &Page, dispatch: &Dispatch, painter: &Rc<Painter>) -> Html {
    let painter = painter.clone();
    throttled(page, dispatch, move |page, dispatch| {
        track(page, dispatch, &painter)
    })
}

/// Draws the slider and the time. The time names the slider's end too, which a fault can move.
pub fn scrubber_and_time(page: &Page, dispatch: &Dispatch, painter: &Rc<Painter>) -> Html {
    let painter = painter.clone();
    throttled(page, dispatch, move |page, dispatch| {
        let (run, end) = (page.run(), page.forecast().end);
        let end = end.max(run.end().time);
        let is_ahead = end > run.cursor().time && !run.cluster().is_in_hand();
        let end = is_ahead.then(|| run.cluster().moment(end));
        html! {
            <>
                { track(page, dispatch, &painter) }
                // Not a live region, because a screen reader would announce the time without pause.
                <output class="time" ref={painter.readout.clone()} data-end={end} aria-label={t!("Virtual time")} aria-live="off"></output>
            </>
        }
    })
}

fn track(page: &Page, dispatch: &Dispatch, painter: &Painter) -> Html {
    let forecast = page.forecast();
    let run = &*page.run();
    let now = Millis(page.time.instant.get() as u64);
    let played = run.end().time.max(now);
    let end = forecast.end.max(played).max(Millis(1));
    let onkeydown = sender(dispatch, step_by_arrow);
    // In an embedded page, the slider starts where the run's author has trimmed it.
    let start = run.stops().start.filter(|_| page.embed.is_some());
    let start = start.map_or(0, |start| start.time.0).min(end.0 - 1);
    let share = |at: Millis| 100.0 * (at.0 as f64 - start as f64) / (end.0 - start) as f64;
    let x = |at| format!("{}%", px(share(at)));
    // Hide the marks of future moments that would give away a quiz's answer, or the choice in the user's own run.
    let is_spoiler = |mark: Mark, at: Millis| {
        at > now && page.is_quiz_on() || at > played && mark == Mark::Choice && page.is_sandbox()
    };
    let marks = forecast
        .marks
        .iter()
        .filter(|&&(mark, at)| !is_spoiler(mark, at))
        .filter(|(mark, _)| *mark != Mark::Note || page.shows_notes());
    let marks = Vec::from_iter(marks.copied());
    let stops = Vec::from_iter(marks.iter().map(|&(_, at)| at.0));
    let row = |class, most: u64| {
        let gap = (end.0 - start) / most;
        let marks = Mark::spaced(&marks, gap).into_iter();
        // A mark that has stepped aside may be beyond the end.
        let marks = marks.filter(|shown| shown.place <= end.0);
        html! { <g {class}>{ for marks.map(|shown| sign(shown, x(shown.at), gap)) }</g> }
    };
    let seek = move |time: u64| {
        // Just before a mark, the slider seems to be on it, but its event has not happened yet.
        let is_near = |at: &&u64| (time..=time + (end.0 - start) / SNAPS_ACROSS).contains(at);
        // A time beyond the recorded events cannot be sought: the run has to be simulated up to it.
        Action::Time(match Millis(*stops.iter().find(is_near).unwrap_or(&time)) {
            time if time > played => TimeAction::RunTo(time),
            time => TimeAction::Seek(time),
        })
    };
    let onpointermove = {
        let (seek, is_touched) = (seek.clone(), painter.is_scrubber_touched.clone());
        sender(dispatch, move |event: PointerEvent| {
            let offset = touched_share(&event)? * (end.0 - start) as f64;
            is_touched.set(true);
            Some(seek(start + offset.round() as u64))
        })
    };
    let is_touched = painter.is_scrubber_touched.clone();
    let oninput = send_typed(dispatch, move |time| {
        let time = time.parse().ok()?;
        (!is_touched.get()).then(|| seek(time))
    });
    let is_touched = painter.is_scrubber_touched.clone();
    let onlostpointercapture = move |_| is_touched.set(false);
    let branch = run.branch();
    let says = t!(
        "{now} of {end}",
        now = now.0,
        end = run.cluster().moment(end)
    );
    html! {
        <div class="track">
            <svg aria-hidden="true">
                if branch.parent().is_some() { <line class="branched" x1={x(branch.fork().time)} x2="100%" y1="23" y2="23" /> }
                if page.is_sandbox() && page.tells_possible() { { bands(page, [now, played, end], &share) } }
                { row("all-marks", MAX_MARKS_ACROSS) }{ row("few-marks", MAX_MARKS_ON_PHONE) }
            </svg>
            <input ref={painter.scrubber.clone()} class="position" type="range" aria-label={t!("Position")} aria-valuetext={says}
                title={t!("Marks: • note, × fault, ✓ repair, ◆ value chosen. Bands: what can still be chosen.")} min={start.to_string()} max={end.0.to_string()} {oninput} {onpointermove} {onlostpointercapture} {onkeydown} />
        </div>
    }
}

/// Draws a mark at `x`. It steps aside by as many pixels as on the shortest slider, where `gap` is its width.
fn sign(shown: ShownMark, x: String, gap: u64) -> Html {
    let (class, sign) = match shown.mark {
        Mark::Note => ("step", "•"),
        Mark::Fault if shown.count > 2 => ("fault", "×××"),
        Mark::Fault if shown.count > 1 => ("fault", "××"),
        Mark::Fault => ("fault", "×"),
        Mark::Repair => ("repair", "+"),
        Mark::Choice => ("choice", "◆"),
        Mark::Conflict => ("clash", "◆"),
    };
    let dx = MARK_WIDTH * (shown.place as f64 - shown.at.0 as f64) / gap.max(1) as f64;
    html! { <text {class} {x} dx={px(dx)} y="10">{ sign }</text> }
}

/// Returns the step between events that an arrow key stands for.
fn step_by_arrow(event: KeyboardEvent) -> Option<Action> {
    let action = match event.key().as_str() {
        "ArrowLeft" | "ArrowDown" => TimeAction::StepBack,
        "ArrowRight" | "ArrowUp" => TimeAction::Step,
        _ => return None,
    };
    event.prevent_default();
    Some(Action::Time(action))
}

/// Returns how far along the slider a finger is, from 0 to 1. A browser's own slider ignores the first pixels of a touch
/// drag, which can be many events.
fn touched_share(event: &PointerEvent) -> Option<f64> {
    if event.pointer_type() != "touch" {
        return None;
    }
    let slider = event.target_dyn_into::<Element>()?;
    let length = f64::from(slider.client_width()) - THUMB_WIDTH;
    let x = f64::from(event.offset_x()) - THUMB_WIDTH / 2.0;
    Some(within(x / length, 0.0, 1.0))
}

/// Draws the bands that have begun by `played`, below a slider that ends at `end`. `x` gives the position of a time, in
/// percent.
fn bands(page: &Page, [now, played, end]: [Millis; 3], x: &dyn Fn(Millis) -> f64) -> Html {
    let (forecast, run) = (page.forecast(), page.run());
    let is_blocked = run.cluster().chosen().is_none() && run.cluster().obstacle().is_some();
    let ends = forecast.bands.iter().skip(1).map(|band| band.from);
    let bands = forecast.bands.iter().zip(ends.chain([end]));
    // If the current band has no room for its words, those of an earlier one would be taken for them.
    let mut later = bands.clone().skip_while(|&(_, to)| to < now);
    let is_cramped = later
        .next()
        .is_some_and(|(band, to)| x(to) - x(band.from) < MIN_BAND_PERCENT);
    let bands = bands.filter_map(|(band, to)| {
        let label = band.label.as_ref()?;
        let (mut long, mut short) = (label.sentence.clone(), label.values.clone());
        if is_cramped && to < now {
            long = t!("earlier: {values}", values = label.values);
            short.clone_from(&long);
        } else if is_blocked && label.is_known && (band.from..=to).contains(&now) {
            // The status line then says that nothing can be chosen now.
            long = t!("possible after a restart: {values}", values = label.values);
        }
        let (from, to) = (x(band.from), x(to.min(end)));
        let class = classes!("band", label.class);
        let text = |class: &'static str, text: &str| html! { <span xmlns="http://www.w3.org/1999/xhtml" {class}>{ text }</span> };
        let percent = |share| format!("{}%", px(share));
        (from < to && band.from <= played).then(|| {
            html! { <foreignObject {class} x={percent(from)} width={percent(to - from)} y="27" height="15">{ text("long", &long) }{ text("short", &short) }</foreignObject> }
        })
    });
    bands.collect()
}
