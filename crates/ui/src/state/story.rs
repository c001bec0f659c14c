//! The beats of a scenario: which note is shown, and how time passes from one to another.

use crate::history::Run;
use crate::scenario::About;

use crate::view::address::Controls;
use crate::view::commentary::commentary;

use super::full::room;
use super::{Mode, Page, Progress, Screen, StoryAction};

/// Going back to a note is seen for so long, in real milliseconds.
const REWINDING: f64 = 900.0;

/// Where the story goes back to.
pub enum Back {
    /// To a note.
    Note(usize),
    /// To what comes before the first one.
    Beginning,
}

impl Page {
    /// Whether there is one.
    pub fn has_story(&self) -> bool {
        let session = self.session.borrow();
        let run = session.run();
        // In the sandbox, the event list already says what the key events would.
        let is_automatic = run.narration().is_some_and(|it| it.notes.is_empty());
        !run.beats().is_empty() && (!is_automatic || self.tells())
    }

    /// The beat whose note is shown: that of the moment, while time stands still.
    pub fn shown_note(&self, run: &Run) -> Option<usize> {
        let moves = matches!(self.time.mode, Mode::Playing | Mode::Rewinding);
        let alone = self.screen != Screen::Compare;
        let shown = self.latest_note(run).filter(|_| !moves && alone);
        // A question stands in its place.
        shown.filter(|_| self.teaching.asked.is_none())
    }

    /// The beat that the story is at, or on its way to.
    pub fn place_in_story(&self, run: &Run) -> Option<usize> {
        self.notes.next_stop.or_else(|| self.latest_note(run))
    }

    /// The beat that is shown, or was shown last.
    pub fn latest_note(&self, run: &Run) -> Option<usize> {
        self.notes.shown.or_else(|| run.beat())
    }

    /// What the run says about itself, once it has moved on from the latest note.
    pub fn commentary(&self, run: &Run) -> Option<String> {
        let passed = self.latest_note(run).map_or(0, |note| note + 1);
        // Until time passes, a run shows its first note, title or summary.
        let has_begun = run.cursor().time > run.stops().start.unwrap_or_default().time;
        commentary(run, run.stops(), passed)
            .filter(|_| has_begun && self.time.mode != Mode::Rewinding)
    }

    /// For how long the note that is read stands, in milliseconds, if time passes again then.
    pub fn reading_time(&self) -> Option<u32> {
        // Whoever is in a hurry also reads faster.
        let time = f64::from(self.notes.reading) / self.time.speed.max(1.0);
        (self.time.mode == Mode::Reading).then_some(time as u32)
    }

    /// Whether the page is there to tell the story: where one builds, time is the reader's, and the notes
    /// stand aside.
    pub fn tells(&self) -> bool {
        self.screen != Screen::Build || self.embed.is_some() || self.teaching.presents
    }

    /// What the note that is read speaks of, or what differs from the run beside it, while all else is
    /// dimmed.
    pub fn spotlight<'r>(&'r self, run: &'r Run) -> &'r [About] {
        if let Some(differing) = &self.comparing.differing {
            return differing;
        }
        self.subject_of_caption(run)
    }

    /// What the caption or the question is about, while it is read.
    pub fn subject_of_caption<'r>(&'r self, run: &'r Run) -> &'r [About] {
        if let Some(asked) = &self.teaching.asked {
            return match asked.progress {
                Progress::Awaited => &[],
                _ => &asked.question.about,
            };
        }
        let beat = self
            .shown_note(run)
            .filter(|_| (self.tells() || self.notes.is_editing) && !run.is_changed());
        let beat = beat.and_then(|beat| run.beats().get(beat));
        // The editor shows any moment, and a pointer belongs only to its own.
        let is_current = || self.tells() && self.commentary(run).is_none();
        let beat = beat.filter(|beat| beat.steps == run.cursor().steps || is_current());
        beat.map_or(&[], |beat| &beat.about)
    }

    /// The way back from what is shown, if there is one.
    pub fn note_before(&self, run: &Run) -> Option<Back> {
        if run.beats().is_empty() {
            return None;
        }
        // After a change the way back leads to before it, where the notes are true again.
        if let Some(beat) = run.beat_before_change() {
            return Some(Back::Note(beat));
        }
        let start = run.stops().start.unwrap_or_default();
        match self.latest_note(run) {
            None | Some(0) => (run.cursor().steps > start.steps).then_some(Back::Beginning),
            Some(index) => Some(Back::Note(index - 1)),
        }
    }

    /// The beat after the one that is shown, if there is one and nobody has changed the run.
    pub fn note_after(&self, run: &Run) -> Option<usize> {
        let next = self.latest_note(run).map_or(0, |index| index + 1);
        (next < run.beats().len() && !run.is_changed()).then_some(next)
    }

    /// `stop`: the beat that the page was on its way to.
    pub(super) fn reduce_story(&mut self, action: StoryAction, stop: Option<usize>) {
        // Who asks again while the page is on its way does not want to wait for it.
        let hurried = stop.filter(|_| !self.time.mode.is_still());
        match action {
            StoryAction::Begin => {
                let first = self.session.borrow().run().beat();
                let first = first.filter(|_| self.embed != Some(Controls::None));
                match first {
                    Some(note) => {
                        self.notes.performs = true;
                        self.arrive_at_note(note);
                    }
                    None => self.perform(),
                }
            }
            // The note was read, unless the reader did something meanwhile.
            StoryAction::GoOn if self.time.mode == Mode::Reading => self.perform(),
            StoryAction::GoOn => {}
            StoryAction::Next if self.time.mode == Mode::Reading => self.perform(),
            StoryAction::Next => match hurried {
                // Whoever cannot wait is there at once.
                Some(note) if self.time.mode == Mode::Playing => {
                    self.notes.next_stop = stop;
                    if !self.hurries_to_question() {
                        self.go_to_note(note);
                    }
                }
                _ => {
                    let next = self.note_after(self.session.borrow().run());
                    // Whoever asks for one note decides about the next one as well.
                    self.notes.performs = false;
                    next.into_iter().for_each(|note| self.play_to_note(note));
                }
            },
            StoryAction::Back => self.go_back(hurried),
            StoryAction::Resume => self.resume_lesson(),
            StoryAction::GoTo(note) => {
                let (now, next) = {
                    let session = self.session.borrow();
                    let run = session.run();
                    (self.latest_note(run), self.note_after(run))
                };
                self.notes.performs = false;
                match now {
                    // Further ahead the way would lead past notes that nobody has read, so the page
                    // jumps there.
                    _ if next == Some(note) => self.play_to_note(note),
                    Some(now) if note < now => self.rewind_to_note(note),
                    _ => self.go_to_note(note),
                }
            }
        }
    }

    fn go_back(&mut self, hurried: Option<usize>) {
        let back = self.note_before(self.session.borrow().run());
        self.notes.performs = false;
        match (hurried, back) {
            // To the note that was just left, or further back than the page is already going.
            (Some(note), _) if note > 0 => self.rewind_to_note(note - 1),
            (Some(note), _) if self.time.mode == Mode::Rewinding => self.go_to_note(note),
            (_, Some(Back::Note(note))) => self.rewind_to_note(note),
            (_, Some(Back::Beginning)) => self.go_to_start(),
            (_, None) => {}
        }
    }

    /// Time passes, and stands still at each note for as long as it takes to read. Without a story, or
    /// after its end, it just passes.
    pub(super) fn perform(&mut self) {
        let next = self.note_after(self.session.borrow().run());
        // Where no notes are seen, nobody reads them.
        let next = next.filter(|_| self.embed != Some(Controls::None));
        self.notes.performs = true;
        self.time.mode = Mode::Playing;
        match next {
            Some(note) => self.play_to_note(note),
            None => drop(self.stops_to_ask(None)),
        }
    }

    pub(super) fn play_to_note(&mut self, note: usize) {
        // The user has rewound to before a change of theirs, which comes in place of this note.
        if !self.session.borrow().run().leads_to_beat(note) {
            self.notes.shown = None;
            self.time.mode = Mode::Playing;
            return;
        }
        if self.stops_to_ask(Some(note)) {
            return;
        }
        // Where nothing moves there is no way to be seen.
        if self.is_idle() || (self.time.reduced_motion)() {
            return self.go_to_note(note);
        }
        self.notes.shown = None;
        self.notes.left_at = Some(self.session.borrow().run().events().len());
        self.notes.next_stop = Some(note);
        self.time.mode = Mode::Playing;
    }

    pub(super) fn rewind_to_note(&mut self, note: usize) {
        let time = {
            let session = self.session.borrow();
            session.run().beats().get(note).map(|beat| beat.time.0)
        };
        let way = time.map_or(0.0, |time| self.time.instant.get() - time as f64);
        // Several notes may belong to one instant, with no time between them to go back through. A mere
        // rounding error would give a pace too small to move the clock.
        if way < 1.0 || (self.time.reduced_motion)() {
            return self.go_to_note(note);
        }
        self.notes.shown = None;
        self.notes.next_stop = Some(note);
        self.time.mode = Mode::Rewinding;
        self.time.pace.set(-way / REWINDING);
    }

    /// The picture has gone back, and the session follows.
    pub(super) fn rewind(&mut self) {
        let instant = self.time.instant.get();
        let Some(note) = self.notes.next_stop else {
            return self.pause();
        };
        let arrived = {
            let mut session = self.session.borrow_mut();
            let run = session.run_mut();
            let time = run.beats().get(note).map_or(0, |beat| beat.time.0) as f64;
            // One event after the other, as the picture goes past them.
            while instant > time && run.cursor().time.0 as f64 > instant && run.step_back() {}
            instant <= time
        };
        if arrived {
            self.go_to_note(note);
        }
    }

    /// Goes to the moment of a note. What has not come yet is let happen, unseen.
    pub(super) fn go_to_note(&mut self, index: usize) {
        let found = {
            let mut session = self.session.borrow_mut();
            let room = room(&session);
            session.run_mut().go_to_beat(index, room)
        };
        self.pause();
        if found {
            self.arrive_at_note(index);
        } else {
            let text = "The event that this note describes does not happen in this run.";
            self.notify(text.into(), false);
        }
    }

    /// Time stands still at the moment of a note: while it is read, or until the reader goes on.
    pub(super) fn arrive_at_note(&mut self, note: usize) {
        self.notes.next_stop = None;
        self.notes.shown = Some(note);
        let reading = {
            let session = self.session.borrow();
            let (run, beats) = (session.run(), session.run().beats());
            // A lesson ends at its last note. After an author's last note, the run narrates itself to its end.
            let is_narrated = run.has_notes()
                && run
                    .narration()
                    .is_some_and(|it| !it.notes_only && it.end.is_none());
            let continues = note + 1 < beats.len()
                || is_narrated && run.next_due().is_some() && self.outlook().comes_to_rest
                || is_narrated
                    && crate::PROGRAMS
                    && self.is_in_hand()
                    && !self.is_at_rest()
                    && Self::violation(run).is_none();
            beats
                .get(note)
                .filter(|_| continues)
                .map(|beat| beat.reading.as_millis() as u32)
        };
        self.notes.reading = reading.unwrap_or_default();
        self.time.mode = match reading {
            Some(_) if self.notes.performs => Mode::Reading,
            _ => Mode::Paused,
        };
    }
}
