//! Selects the part of a run that an animation shows, and its *stops*: the points where it pauses for a caption.
//!
//! The API calls the stops `beats`. They come from *notes*, the captions that an author has written. In a run without
//! notes, the stops are its *key events*, such as proposals, chosen values and faults. *Commentary* is an automatic
//! caption about the latest event, shown between the stops.

use std::sync::Arc;

use crate::base::i18n::sentence_gap;
use crate::base::{shorten, t};
use crate::export::format::ExportError;
use crate::export::language::ends_sentence;
use crate::export::names::put;
use crate::history::{Caption, Position, Run, Stops, is_fault};
use crate::protocol::Any;
use crate::scenario::Narration;
use crate::scenario::{Beat, Played, ScenarioError, When, reading};
use crate::simulation::Millis;
use crate::view::commentary::commentary;
use crate::view::description::Described;

use super::recorder::{Recorder, Recording};
use super::stage::Size;

/// The most events in an animation. A longer one is tedious to watch, and browsers render it badly.
const MAX_EVENTS: usize = 1_500;
/// The length in bytes above which commentary takes longer to read than a message takes to arrive, so that the
/// animation may have to wait.
const LONG_COMMENTARY: usize = 100;

/// The most notes of a scenario that are not taken for a step-by-step account.
const MAX_PLAIN_NOTES: usize = 8;

/// A recorded run and its stops.
pub struct Script<P: Described = Any> {
    /// The run, positioned at the last step that is shown.
    pub run: Run<P>,
    /// The stops with their captions, and the start and end if the run is trimmed.
    pub stops: Stops,
}

impl Script {
    /// Selects the first `events` events of a run, without the parts that its author has trimmed.
    pub fn of(format: &'static str, played: &Played, events: usize) -> Result<Self, ExportError> {
        let events = events.min(played.events().len());
        if is_untrimmed(played.narration()) {
            check_length(format, events)?;
        }
        Self::narrated(format, replay(played, events)?)
    }

    /// Like [`Script::of`] for a whole run, but further restricted to its [part](Played::part).
    pub fn of_part(format: &'static str, played: &Played) -> Result<Self, ExportError> {
        let (&from, &to) = (played.shown_part().start(), played.shown_part().end());
        let (is_start_cut, is_end_cut) = (from.0 > 0, to < played.cluster().now());
        if !is_start_cut && !is_end_cut {
            return Self::of(format, played, usize::MAX);
        }
        let mut run = replay(played, played.events().partition_point(|it| it.at <= to))?;
        let mut stops = stops_of(&run);
        if is_start_cut {
            run.seek(Millis(from.0 - 1));
            stops.start = stops.start.max(Some(run.cursor()));
        }
        stops.end = stops.end.into_iter().chain([run.end()]).min();
        Self::trimmed(format, run, stops)
    }

    /// Returns the [notes](Script::notes) of a whole run of any length.
    pub fn notes_of(played: &Played) -> Result<Vec<(usize, String)>, ExportError> {
        if played.narration().is_none() && played.scenario().notes.is_empty() {
            return Ok(Vec::new());
        }
        Ok(Self::notes_of_run(replay(played, played.events().len())?))
    }
}

/// Replays the first `events` events of a run, with what its author has added.
fn replay(played: &Played, events: usize) -> Result<Run, ExportError> {
    let unsound = |why| ExportError::Scenario(ScenarioError(format!("{why}")));
    let mut run = Run::new(Arc::new(played.scenario().clone())).map_err(unsound)?;
    while run.events().len() < events && run.step() {}
    run.set_authoring(played.authoring().clone());
    run.narrate_itself();
    Ok(run)
}

/// Returns a run's stops, without a lesson's closing suggestion.
fn stops_of<P: Described + 'static>(run: &Run<P>) -> Stops {
    let mut stops = run.stops().clone();
    if run.ends_with_suggestion() {
        Arc::make_mut(&mut stops.story).beats.pop();
    }
    stops
}

impl<P: Described + 'static> Script<P> {
    /// Selects a run with a stop at each note, without the parts that its author has trimmed.
    pub fn narrated(format: &'static str, run: Run<P>) -> Result<Self, ExportError> {
        let stops = stops_of(&run);
        Self::trimmed(format, run, stops)
    }

    /// Returns the [notes](Script::notes) of all that is recorded of a run.
    pub fn notes_of_run(mut run: Run<P>) -> Vec<(usize, String)> {
        let stops = stops_of(&run);
        run.seek_to(run.end());
        Self { run, stops }.notes()
    }

    fn trimmed(format: &'static str, mut run: Run<P>, stops: Stops) -> Result<Self, ExportError> {
        run.seek_to(stops.start.unwrap_or_default());
        let skipped = run.events().len();
        run.seek_to(stops.end.unwrap_or(run.end()));
        check_length(format, run.events().len() - skipped)?;
        Ok(Self { run, stops })
    }

    /// Selects the run of a user's program, with the stops of its author's notes if it has any.
    pub fn of_program(format: &'static str, run: &Run<P>) -> Result<Self, ExportError> {
        if is_untrimmed(run.narration()) {
            check_length(format, run.recorded().len())?;
        }
        match run.narration() {
            Some(_) => Self::narrated(format, run.clone()),
            None => Self::of_run(format, run),
        }
    }
}

impl<P: Described> Script<P> {
    /// Selects all recorded events of a run, with a stop at each of its scenario's notes that has a time, or else at
    /// each key event.
    pub fn of_run(format: &'static str, run: &Run<P>) -> Result<Self, ExportError> {
        check_length(format, run.recorded().len())?;
        let mut run = run.clone();
        let mut stops = Stops::default();
        for note in &run.scenario().clone().notes {
            let When::At(at) = note.when else { continue };
            run.seek(at);
            let caption = [note.title.clone(), note.text.clone()];
            stops.add(caption, Some(run.cursor()), Vec::new());
        }
        run.seek_to(run.end());
        if stops.captions.is_empty() {
            stops = run.with_key_events(stops, &P::names(&run.scenario().setup, run.cluster()));
        }
        Ok(Self { run, stops })
    }

    /// Replays the run and records it on a stage (the picture of the cluster) of this size. Unless the run starts with
    /// a note, the `opening` caption comes first, and the picture pauses for `lead` milliseconds.
    pub fn record(&self, size: Size, opening: Caption, lead: u32) -> Recording {
        let has_opening = !self.opens_with_caption();
        let mut recorder = Recorder::new(&self.run, size, if has_opening { lead } else { 0 });
        if has_opening {
            recorder.remark(opening);
        }
        let (mut replay, end) = (self.run.clone(), self.run.cursor().steps);
        replay.seek_to(self.stops.start.unwrap_or_default());
        let (mut upcoming, mut events) = (&self.stops.story.beats[..], Vec::new());
        let mut previous = None;
        loop {
            let steps = replay.cursor().steps;
            let due;
            (due, upcoming) =
                upcoming.split_at(upcoming.partition_point(|stop| stop.steps <= steps));
            recorder.record_step(&replay, &events, due);
            let passed = self.stops.story.beats.len() - upcoming.len();
            let text = commentary(&replay, &self.stops, passed);
            if let Some(new) = text.clone().filter(|_| text != previous) {
                let has_fault = events.iter().any(|it| is_fault(&it.fact) && it.at.0 > 0);
                // Wait for long commentary only if the run has a narration, whose notes may leave important events to
                // the commentary. A scenario's own notes explain everything important.
                let is_long = self.run.narration().is_some() && new.len() > LONG_COMMENTARY;
                let caption = [String::new(), new];
                let wait = if is_long {
                    reading(&caption).as_millis() as u32 * 3 / 4
                } else {
                    0
                };
                match has_fault || is_long {
                    true => recorder.announce(caption, wait),
                    false => recorder.remark(caption),
                }
            }
            previous = text;
            if steps >= end || !replay.step() {
                return recorder.finish();
            }
            let step = replay.last_step()..usize::MAX;
            events = replay.events().range(step).to_vec();
        }
    }

    /// Returns the number of events before a stop.
    pub fn events_at(&self, stop: &Beat) -> usize {
        let (steps, time) = (stop.steps, stop.time);
        self.run.events_at(Position { steps, time })
    }

    /// Iterates over the stops that the run reaches.
    pub fn reached(&self) -> impl Iterator<Item = &Beat> {
        let range = self.stops.start.unwrap_or_default().steps..=self.run.cursor().steps;
        let stops = self.stops.story.beats.iter();
        stops.filter(move |stop| range.contains(&stop.steps))
    }

    /// Returns the notes among the captions, each with the number of events before it. Of a step-by-step account, such
    /// as a counterexample's, only the first and the last count: a diagram shows the steps itself.
    pub fn notes(&self) -> Vec<(usize, String)> {
        let is_note = self.run.is_note();
        let note = |stop: &Beat| {
            let [heading, text] = &self.stops.captions[stop.note];
            // The first caption of a text script has its title as a heading.
            let whole = match heading.is_empty() || heading == self.run.title() {
                true => text.clone(),
                false if ends_sentence(heading) => format!("{heading}{}{text}", sentence_gap()),
                false => t!("{label}: {text}", label = heading),
            };
            let has_note = is_note(stop.note, text) && !whole.is_empty();
            has_note.then(|| (self.events_at(stop), whole))
        };
        let mut notes = Vec::from_iter(self.reached().filter_map(note));
        let written = self.run.narration().into_iter().flat_map(|it| &it.notes);
        let is_authored = self.run.has_source() || self.run.is_lesson() || { written }
            .any(|it| !it.origin.is_generated());
        if !is_authored && notes.len() > MAX_PLAIN_NOTES {
            notes.drain(1..notes.len() - 1);
        }
        notes
    }

    /// Returns a warning that quotes the author's notes whose events do not happen, if there are any.
    pub fn warning(&self) -> Option<String> {
        self.run.narration()?;
        let mut quoted = String::new();
        for left_out in &self.stops.story.left_out {
            let text = shorten(&self.stops.captions[left_out.note][1], 40);
            put(&mut quoted, &[" “", &text, "”"]);
        }
        (!quoted.is_empty()).then(|| {
            format!("these notes are left out, because their events do not happen:{quoted}")
        })
    }

    /// Returns whether the first stop comes before the first step.
    fn opens_with_caption(&self) -> bool {
        let first = self.stops.story.beats.first();
        first.is_some_and(|stop| stop.steps == self.stops.start.unwrap_or_default().steps)
    }
}

/// Returns whether more events cannot change a run's animation: it has reached its trimmed end, or is too long.
pub fn is_animation_decided<P: Described + 'static>(run: &Run<P>, narration: &Narration) -> bool {
    let has_ended = narration
        .end
        .as_ref()
        .and_then(|end| run.events_through(end))
        .is_some();
    let skipped = narration
        .start
        .as_ref()
        .map_or(Some(0), |start| run.events_through(start));
    has_ended || skipped.is_some_and(|skipped| run.recorded().len() - skipped > MAX_EVENTS)
}

fn is_untrimmed(narration: Option<&Narration>) -> bool {
    narration.is_none_or(|narration| narration.start.is_none() && narration.end.is_none())
}

fn check_length(format: &'static str, events: usize) -> Result<(), ExportError> {
    match events > MAX_EVENTS {
        true => Err(ExportError::TooLong {
            format,
            limit: MAX_EVENTS,
            unit: "events",
        }),
        false => Ok(()),
    }
}
