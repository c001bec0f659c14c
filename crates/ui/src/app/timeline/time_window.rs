//! Which part of a run's time the diagram shows, and what is drawn of it.

use yew::prelude::*;

use crate::diagram::{Diagram, Filter};
use crate::history::{LineId, Run, RunId};
use crate::simulation::Setup;
use crate::view::geometry::within;

use super::drawing::Chunks;

/// The time that is seen at first of a run without a story, and the least and the most of one with a story, in
/// milliseconds.
const SPAN: f64 = 600.0;
const LEAST: f64 = 240.0;
const MOST: f64 = 900.0;
/// The shortest and the longest time that can be seen.
const SPANS: (f64, f64) = (8.0, 1e7);

/// What decides how much time is shown.
#[derive(Clone, Copy)]
enum Zoom {
    /// The run's notes.
    Automatic,
    /// The length of the run, as it grows.
    Whole,
    /// The user.
    Manual,
}

/// What is kept from one rendering to the next.
pub(super) struct TimeWindow {
    pub(super) diagram: Diagram,
    drawn: Chunks,
    /// Which line the diagram is of.
    line: Option<LineId>,
    /// The first millisecond that is seen.
    pub(super) start: f64,
    /// How many are seen.
    pub(super) span: f64,
    /// Where the cursor was.
    pub(super) cursor: f64,
    zoom: Zoom,
    /// The run that the zoom was chosen for.
    run: Option<RunId>,
}

impl Default for TimeWindow {
    fn default() -> Self {
        Self {
            diagram: Diagram::default(),
            drawn: Chunks::default(),
            line: None,
            start: 0.0,
            span: SPAN,
            cursor: 0.0,
            zoom: Zoom::Automatic,
            run: None,
        }
    }
}

impl TimeWindow {
    /// Takes in what has happened since, or all of another line; what is recorded of the future only if it may be
    /// seen.
    pub(super) fn update(&mut self, run: &Run, hides_future: bool) {
        let line = Some(run.line_id());
        let recorded = match hides_future {
            true => run.events(),
            false => run.recorded(),
        };
        if self.line != line || recorded.len() < self.diagram.events() {
            self.line = line;
            self.diagram = Diagram::default();
            self.drawn = Chunks::default();
        }
        for event in recorded.iter().skip(self.diagram.events()) {
            self.diagram.push(event);
        }
        if self.run.replace(run.id()) != Some(run.id()) {
            (self.zoom, self.start) = (Zoom::Automatic, 0.0);
            self.cursor = 0.0;
        }
        let end = run.end().time.0 as f64;
        match self.zoom {
            Zoom::Automatic => self.span = span(run),
            Zoom::Whole if end > 0.85 * self.span => self.fit(end),
            Zoom::Whole | Zoom::Manual => {}
        }
    }

    /// Keeps the cursor in view, unless the reader looks elsewhere.
    pub(super) fn keep_in_view(&mut self, cursor: f64) {
        if cursor == self.cursor {
            return;
        }
        self.cursor = cursor;
        // Moved on before the cursor is at the edge, and so far that there is room ahead of it.
        if matches!(self.zoom, Zoom::Whole) {
            self.span = self.span.max(cursor * 1.05);
        } else if cursor < self.start || cursor > self.start + self.span * 0.94 {
            self.start = (cursor - self.span * 0.6).max(0.0);
        }
    }

    /// The messages that are seen.
    pub(super) fn strokes(&mut self, setup: &Setup, filter: Filter) -> Html {
        self.drawn.strokes(setup, &self.diagram, filter)
    }

    /// Shows a longer or a shorter time; what is at `about` stays where it is.
    pub(super) fn zoom(&mut self, by: f64, about: f64) {
        let span = within(self.span * by, SPANS.0, SPANS.1);
        self.start = (about - (about - self.start) * span / self.span).max(0.0);
        self.span = span;
        self.zoom = Zoom::Manual;
    }

    /// Shows everything until `end`.
    pub(super) fn fit(&mut self, end: f64) {
        self.start = 0.0;
        // Some room ahead: while it plays, the cursor would soon be out of sight.
        self.span = (end * 1.25).max(SPANS.0);
        self.zoom = Zoom::Whole;
    }
}

/// So many acts are seen at least where the network is in hand.
const ACTS: f64 = 12.0;

/// The time that is seen of a run until the reader chooses: all of its story, as long as that can be read.
fn span(run: &Run) -> f64 {
    if run.cluster().is_in_hand() {
        // Room for the next one.
        return within(run.end().time.0 as f64 + 2.0, ACTS, 3.0 * ACTS);
    }
    let last = run.beats().last();
    last.map_or(SPAN, |beat| within(beat.time.0 as f64 * 1.1, LEAST, MOST))
}
