//! The time range that the space-time diagram shows, and its cached drawing. The *span* is the visible duration.

use crate::app::state::Forecast;
use crate::diagram::Diagram;
use crate::history::{LineId, Run, RunId};
use crate::view::geometry::within;

use super::drawing::Chunks;

/// The most milliseconds per pixel at which a run is shown whole.
const MAX_DENSITY: f64 = 1.8;
/// The same for a run that fails, which makes sense only with both of the events that conflict.
const MAX_FAILURE_DENSITY: f64 = 3.6;
/// The milliseconds per pixel of a longer run, which keep the lines of a broadcast apart.
const SCROLLING_DENSITY: f64 = 0.85;
/// The shortest initial span, in milliseconds.
const MIN_INITIAL_SPAN: f64 = 240.0;
/// The shortest and longest span to which the user can zoom.
const SPANS: (f64, f64) = (8.0, 1e7);

/// What decides how much time is shown.
#[derive(Clone, Copy, Default)]
enum Zoom {
    /// The span covers a short run, or has a default.
    #[default]
    Automatic,
    /// The span covers the whole run, and grows with it.
    Whole,
    /// The user has chosen the span.
    Manual,
}

/// The diagram's state that persists between renderings.
#[derive(Default)]
pub(super) struct TimeWindow {
    pub(super) diagram: Diagram,
    pub(super) drawn: Chunks,
    /// The branch that the diagram shows.
    branch: Option<LineId>,
    /// The first visible time, in milliseconds.
    pub(super) start: f64,
    /// The visible duration, in milliseconds.
    pub(super) span: f64,
    /// The time of the cursor at the last rendering.
    pub(super) cursor: f64,
    zoom: Zoom,
    /// The run that the zoom was chosen for.
    run: Option<RunId>,
}

impl TimeWindow {
    /// Adds the new events to the diagram, or rebuilds it for another branch, and follows the `cursor`. With
    /// `hides_future`, leaves out the events after it. `span` is the default; see [`default_span`].
    pub(super) fn update(&mut self, run: &Run, cursor: f64, hides_future: bool, span: f64) {
        let branch = Some(run.line_id());
        let recorded = match hides_future {
            true => run.events(),
            false => run.recorded(),
        };
        if self.branch != branch || recorded.len() < self.diagram.events() {
            self.branch = branch;
            self.diagram = Diagram::default();
            self.drawn = Chunks::default();
        }
        for event in recorded.iter().skip(self.diagram.events()) {
            self.diagram.push(event);
        }
        let is_new_run = self.run.replace(run.id()) != Some(run.id());
        if is_new_run {
            (self.zoom, self.start) = (Zoom::Automatic, 0.0);
        }
        let (end, old_span) = (run.end().time.0 as f64, self.span);
        match self.zoom {
            Zoom::Automatic => self.span = span,
            Zoom::Whole if end > 0.85 * self.span => self.fit(end),
            Zoom::Whole | Zoom::Manual => {}
        }
        // The start was chosen for another span.
        let is_rescaled = self.span != old_span;
        if is_rescaled {
            self.start = 0.0;
        }
        // While nothing changes, the user can scroll elsewhere.
        if is_new_run || cursor != self.cursor || is_rescaled {
            self.keep_in_view(cursor, run.next_due().is_some());
        }
    }

    /// Scrolls so that the cursor is in view, with room ahead of it if the run `continues`.
    fn keep_in_view(&mut self, cursor: f64, continues: bool) {
        self.cursor = cursor;
        let share = if continues { 0.5 } else { 0.9 };
        // Scroll before the cursor reaches the edge.
        if matches!(self.zoom, Zoom::Whole) {
            self.span = self.span.max(cursor * 1.05);
        } else if cursor < self.start || cursor > self.start + self.span * 0.94 {
            self.start = (cursor - self.span * share).max(0.0);
        }
    }

    /// Multiplies the span by a factor, keeping the time `about` in place.
    pub(super) fn zoom(&mut self, by: f64, about: f64) {
        let span = within(self.span * by, SPANS.0, SPANS.1);
        self.start = (about - (about - self.start) * span / self.span).max(0.0);
        self.span = span;
        self.zoom = Zoom::Manual;
    }

    /// Shows everything until `end`.
    pub(super) fn fit(&mut self, end: f64) {
        self.start = 0.0;
        // Leave room ahead, or the cursor would soon be out of view during playback.
        self.span = (end * 1.25).max(SPANS.0);
        self.zoom = Zoom::Whole;
    }
}

/// The minimum number of actions that are visible in manual delivery.
const MIN_VISIBLE_ACTIONS: f64 = 12.0;

/// Returns the default span of a diagram that is `width` pixels wide: up to the run's failure or else its end, if that
/// stays readable.
pub(super) fn default_span(run: &Run, forecast: &Forecast, width: f64) -> f64 {
    if run.cluster().is_in_hand() {
        // In manual delivery, time counts the actions. Leave room for the next one.
        let actions = run.end().time.0 as f64 + 2.0;
        return within(actions, MIN_VISIBLE_ACTIONS, 3.0 * MIN_VISIBLE_ACTIONS);
    }
    // Leave room for the labels of the last events.
    let (whole, density) = match forecast.failure() {
        Some(failure) => (failure.0 as f64 * 1.15, MAX_FAILURE_DENSITY),
        None => (forecast.end.0 as f64 * 1.08, MAX_DENSITY),
    };
    if whole <= width * density {
        return whole.max(MIN_INITIAL_SPAN);
    }
    (width * SCROLLING_DENSITY).max(MIN_INITIAL_SPAN)
}
