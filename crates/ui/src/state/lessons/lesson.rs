//! Drives the playback of a lesson or narration: decides which note is shown, and moves playback from one note to
//! another.
//!
//! A *note* is a text attached to a moment of a run. A *lesson* is a built-in scenario with notes. A *narration* is a
//! set of notes that was added to a run, by a user or automatically. Notes are identified by their index in
//! `Run::beats`, which lists each note with its moment. A *stop* is the moment of a note, where playback pauses. A
//! lesson's run is *changed* once a command of the user may have made its notes untrue. An *embed* is this page inside
//! a frame of another site, the *host page*.

use crate::base::t;
use crate::history::Run;
use crate::scenario::{About, Beat};
use crate::view::address::Controls;
use crate::view::commentary::commentary;

use crate::state::runs::capacity::room;
use crate::state::{LessonAction, ManualDelivery, Mode, Page, QuestionPhase, Screen};

/// The duration of the animation that rewinds to a note, in real milliseconds.
const REWIND_DURATION: f64 = 900.0;

/// The destination of the Back button.
pub enum Back {
    /// The note with this index.
    Note(usize),
    /// The start of the run, before the first note.
    Beginning,
}

impl Page {
    /// Returns whether the shown run has notes to display.
    pub fn shows_notes(&self) -> bool {
        let run = &*self.run();
        // A narration without written notes only describes the key events. Hide it in the sandbox, where the event list
        // already does that.
        let is_automatic = run.narration().is_some_and(|it| it.notes.is_empty());
        !run.beats().is_empty() && (!is_automatic || self.follows_notes())
    }

    /// Returns the index of the note to display. There is none while playback moves, or while two runs are compared.
    pub fn shown_note(&self, run: &Run) -> Option<usize> {
        let moves = matches!(self.time.mode, Mode::Playing | Mode::Rewinding);
        let alone = self.screen != Screen::Compare;
        let shown = self.latest_note(run).filter(|_| !moves && alone);
        // A quiz question replaces the note.
        shown.filter(|_| self.teaching.asked.is_none())
    }

    /// Returns the index of the note that playback is at or heading for.
    pub fn current_or_next_note(&self, run: &Run) -> Option<usize> {
        self.notes.next_stop.or_else(|| self.latest_note(run))
    }

    /// Returns the index of the note that is shown, or was shown last.
    pub fn latest_note(&self, run: &Run) -> Option<usize> {
        // Rewinding passes the last event before its note, where the note before that one would show.
        let is_rewinding = self.time.mode == Mode::Rewinding;
        let target = self.notes.next_stop.filter(|_| is_rewinding);
        self.notes.shown.or(target).or_else(|| run.beat())
    }

    /// Returns the automatic description of the latest events, once the run has moved on from the latest note.
    pub fn commentary(&self, run: &Run) -> Option<String> {
        let passed = self.latest_note(run).map_or(0, |note| note + 1);
        // Until time has passed, the run shows its first note, title or summary instead.
        let has_begun = run.cursor().time > run.stops().start.unwrap_or_default().time;
        // A text script's commentary says how its line ends, which is what a quiz asks.
        let spoils = self.is_quiz_on() && run.cluster().is_scripted();
        commentary(run, run.stops(), passed)
            .filter(|_| has_begun && !spoils && self.time.mode != Mode::Rewinding)
    }

    /// Returns how long playback waits at the current note, in milliseconds. Returns `None` unless playback then
    /// continues by itself.
    pub fn reading_time(&self) -> Option<u32> {
        // A higher playback speed also shortens the reading time.
        let time = f64::from(self.notes.reading) / self.time.speed.max(1.0);
        (self.time.mode == Mode::Reading).then_some(time as u32)
    }

    /// Returns whether the notes drive playback. In the sandbox they do not: the user controls time, and the notes stay
    /// in the background.
    pub fn follows_notes(&self) -> bool {
        self.screen != Screen::Build || self.embed.is_some() || self.teaching.presents
    }

    /// Returns the items to highlight while everything else is dimmed: the subject of the current note or of a
    /// step's mistake, or the differences from the other side of a comparison.
    pub fn spotlight<'r>(&'r self, run: &'r Run) -> &'r [About] {
        if let Some(differing) = &self.comparing.differing {
            return differing;
        }
        match &self.feedback.blame {
            Some(blame) => &blame.about,
            None => self.subject_of_caption(run),
        }
    }

    /// Returns the items that the shown note or question is about.
    pub fn subject_of_caption<'r>(&'r self, run: &'r Run) -> &'r [About] {
        if let Some(asked) = &self.teaching.asked {
            return match asked.phase {
                QuestionPhase::Awaited => &[],
                _ => &asked.question.about,
            };
        }
        let is_read = self.follows_notes() || self.notes.is_editing;
        if !is_read || run.is_changed() || self.is_trying() {
            return &[];
        }
        let timed_note = self.shown_note(run).and_then(|it| run.beats().get(it));
        // The note editor can show any moment of the run, but a note highlights its subject only at the note's own
        // moment.
        let is_current = || self.follows_notes() && self.commentary(run).is_none();
        let timed_note = timed_note.filter(|it| it.steps == run.cursor().steps || is_current());
        timed_note.map_or(&[], |timed_note| &timed_note.about)
    }

    /// Returns where the Back button leads, if anywhere.
    pub fn note_before(&self, run: &Run) -> Option<Back> {
        if run.beats().is_empty() {
            return None;
        }
        // After a change, Back leads to the last note before the change, which is still true.
        if let Some(index) = run.beat_before_change() {
            return Some(Back::Note(index));
        }
        let start = run.stops().start.unwrap_or_default();
        match self.latest_note(run) {
            None | Some(0) => (run.cursor().steps > start.steps).then_some(Back::Beginning),
            Some(index) => Some(Back::Note(index - 1)),
        }
    }

    /// Returns the index of the next note, if there is one and the user has not changed the run.
    pub fn note_after(&self, run: &Run) -> Option<usize> {
        let next = self.latest_note(run).map_or(0, |index| index + 1);
        (next < run.beats().len() && !run.is_changed()).then_some(next)
    }

    /// Returns whether the lesson has reached its last note.
    pub fn is_at_last_note(&self, run: &Run) -> bool {
        let has_question = self.teaching.asked.is_some();
        !has_question && self.note_after(run).is_none() && self.notes.next_stop.is_none()
    }

    /// Returns the note to which playback is heading.
    pub(in crate::state) fn note_ahead<'r>(&self, run: &'r Run) -> Option<&'r Beat> {
        run.beats().get(self.notes.next_stop?)
    }

    /// Moves between notes. `stop` is the note that playback was heading for.
    pub(in crate::state) fn reduce_lesson(&mut self, action: LessonAction, stop: Option<usize>) {
        // Pressing Next or Back during the animation toward a note acts relative to that note, and skips the rest of
        // the animation.
        let heading_for = stop.filter(|_| !self.time.mode.is_still());
        match action {
            LessonAction::Begin => {
                let first = self.run().beat();
                match first {
                    Some(note) if self.embed != Some(Controls::None) => {
                        self.notes.auto_advances = true;
                        self.arrive_at_note(note);
                    }
                    _ => self.play_with_notes(),
                }
            }
            // The reading time is over. Continue, unless the user has changed the mode in the meantime.
            LessonAction::FinishReading if self.time.mode == Mode::Reading => {
                self.play_with_notes()
            }
            LessonAction::FinishReading => {}
            LessonAction::Next => match heading_for {
                // Jump to the note, or to a question before it.
                Some(note) if self.time.mode == Mode::Playing => {
                    self.notes.next_stop = stop;
                    if !self.skip_to_question() {
                        self.go_to_note(note);
                    }
                }
                _ => {
                    let next = self.note_after(&self.run());
                    next.into_iter().for_each(|note| self.play_to_note(note));
                }
            },
            LessonAction::Back => self.go_back(heading_for),
            LessonAction::JumpTo(note) => {
                self.stop_auto_advance();
                self.go_to_note(note);
            }
            LessonAction::Resume => self.resume_lesson(),
            LessonAction::Try => self.start_exercise(),
            LessonAction::GoTo(note) => {
                let (now, next) = (self.latest_note(&self.run()), self.note_after(&self.run()));
                match now {
                    // Play only to the very next note. For a later one, jump, so as not to play past unread notes.
                    _ if next == Some(note) => self.play_to_note(note),
                    Some(now) if note < now => self.rewind_to_note(note),
                    _ => self.go_to_note(note),
                }
            }
        }
    }

    /// Stops advancing from note to note, because the reader has started to set the pace.
    pub(in crate::state) fn stop_auto_advance(&mut self) {
        self.notes.auto_advances = false;
        if self.time.mode == Mode::Reading {
            self.time.mode = Mode::Paused;
        }
    }

    /// Handles the Back button. `heading_for` is the note that an animation in progress is heading for.
    fn go_back(&mut self, heading_for: Option<usize>) {
        let back = self.note_before(&self.run());
        match (heading_for, back) {
            // During an animation, go back to the note before its destination.
            (Some(note), _) if note > 0 => self.rewind_to_note(note - 1),
            (Some(note), _) if self.time.mode == Mode::Rewinding => self.go_to_note(note),
            (_, Some(Back::Note(note))) => self.rewind_to_note(note),
            (_, Some(Back::Beginning)) => self.go_to_start(),
            (_, None) => {}
        }
    }

    /// Starts playback that waits at each note for its reading time. Without notes, or after the last one, it simply
    /// plays.
    pub(in crate::state) fn play_with_notes(&mut self) {
        let next = self.note_after(&self.run());
        // An embed without controls shows no notes, so do not wait at them.
        let next = next.filter(|_| self.embed != Some(Controls::None));
        self.notes.auto_advances = true;
        self.time.mode = Mode::Playing;
        match next {
            Some(note) => self.play_to_note(note),
            None => drop(self.pause_for_question(None)),
        }
    }

    /// Starts playback toward a note, unless a quiz question comes first.
    pub(in crate::state) fn play_to_note(&mut self, note: usize) {
        // One of the user's commands lies before this note and makes it obsolete, so simply play.
        if !self.run().leads_to_stop(note) {
            self.notes.shown = None;
            self.time.mode = Mode::Playing;
            return;
        }
        if self.pause_for_question(Some(note)) {
            return;
        }
        // Jump if there is nothing to animate.
        if self.is_idle() || (self.time.reduced_motion)() {
            return self.go_to_note(note);
        }
        self.notes.shown = None;
        let events = self.run().events().len();
        self.notes.left_at = Some(events);
        self.notes.next_stop = Some(note);
        self.time.mode = Mode::Playing;
    }

    /// Starts the animation that rewinds to an earlier note.
    pub(in crate::state) fn rewind_to_note(&mut self, note: usize) {
        let time = self.run().beats().get(note).map(|it| it.time.0);
        let distance = time.map_or(0.0, |time| self.time.instant.get() - time as f64);
        // Jump if the note is less than a millisecond back. Several notes may belong to one instant, and a distance
        // that is only a rounding error would give a pace too small to move the clock.
        if distance < 1.0 || (self.time.reduced_motion)() {
            return self.go_to_note(note);
        }
        self.notes.shown = None;
        self.notes.next_stop = Some(note);
        self.time.mode = Mode::Rewinding;
        self.time.pace.set(-distance / REWIND_DURATION);
    }

    /// Steps the run back to the displayed time while rewinding.
    pub(in crate::state) fn rewind(&mut self) {
        let instant = self.time.instant.get();
        let Some(note) = self.notes.next_stop else {
            return self.pause();
        };
        let time = self.run().beats().get(note).map_or(0, |it| it.time.0) as f64;
        let mut run = self.run_mut();
        // Undo each step as the displayed time passes it.
        while instant > time && run.cursor().time.0 as f64 > instant && run.step_back() {}
        drop(run);
        if instant <= time {
            self.go_to_note(note);
        }
    }

    /// Jumps to the moment of a note, simulating any steps that are not recorded yet.
    pub(in crate::state) fn go_to_note(&mut self, index: usize) {
        let room = room(&self.session.borrow());
        let found = self.run_mut().go_to_beat(index, room);
        self.pause();
        if found {
            self.arrive_at_note(index);
        } else {
            let text = t!("The event that this note describes does not happen in this run.");
            self.notify(text.into());
        }
    }

    /// Stops playback at a note, for its reading time or until the user continues.
    pub(in crate::state) fn arrive_at_note(&mut self, note: usize) {
        (self.notes.next_stop, self.notes.trying) = (None, None);
        self.notes.shown = Some(note);
        let reading = {
            let run = &*self.run();
            let timed_notes = run.beats();
            // A lesson ends at its last note. After an author's last note, the automatic commentary may continue to the
            // run's end.
            let is_narrated = run.has_notes()
                && run
                    .narration()
                    .is_some_and(|it| !it.notes_only && it.end.is_none());
            // Playback continues if another note follows, or if the commentary has more to describe and will come to an
            // end: pending events, or for a user's program in manual delivery, further actions before any violation.
            let continues = note + 1 < timed_notes.len()
                || is_narrated && run.next_due().is_some() && self.forecast().terminates
                || is_narrated
                    && Self::continues_after_script(run)
                    && self.is_manual()
                    && !self.is_at_rest();
            timed_notes
                .get(note)
                .filter(|_| continues)
                .map(|timed_note| timed_note.reading.as_millis() as u32)
        };
        self.notes.reading = reading.unwrap_or_default();
        self.time.mode = match reading {
            Some(_) if self.notes.auto_advances => Mode::Reading,
            _ => Mode::Paused,
        };
    }
}
