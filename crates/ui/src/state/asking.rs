//! Quiz mode: playback pauses before a key event to ask what happens next, and again after it to show the answer.

use std::rc::Rc;
use std::sync::Arc;

use crate::history::Run;
use crate::prediction::{Prediction, predictions};
use crate::scenario::reading;
use crate::view::address::Controls;

use super::full::{is_full, room};
use super::teaching::{Asked, Progress};
use super::{Action, Mode, Page, Screen, StoryAction, TeachAction, Thing, TimeAction, ViewAction};

/// Returns whether a run is at or past the step at which a question stops playback.
pub(super) fn has_reached(run: &Run, stop: Option<u64>) -> bool {
    stop.is_some_and(|steps| run.cursor().steps >= steps)
}

impl Page {
    /// Returns whether a question, or the explanation of its answer, is shown in place of a note.
    pub fn asks_or_tells(&self) -> bool {
        let asked = self.teaching.asked.as_ref();
        asked.is_some_and(|asked| asked.progress != Progress::Awaited)
    }

    /// Returns whether a run without notes has quiz questions. In a run with notes, the note area already explains the
    /// effect of a change.
    pub(super) fn has_open_quiz(&self) -> bool {
        let session = self.session.borrow();
        !self.has_story() && !self.questions(session.run(), None).is_empty()
    }

    /// Computes the run's questions if quiz mode is on, unless they are cached.
    fn find_questions(&mut self) {
        // An embed without controls has nowhere to show questions.
        if !self.teaching.asks() || self.embed == Some(Controls::None) {
            self.teaching.found = None;
            return;
        }
        let session = self.session.borrow();
        let run = session.run();
        let story = run.story();
        let known = self.teaching.found.as_ref();
        // The cache key is the run's `Story`, which is replaced when the run changes or a process is renamed.
        if !known.is_some_and(|(of, _)| Arc::ptr_eq(of, story)) {
            let found = match run.narration() {
                Some(_) => predictions(&self.as_scenario(), &story.beats),
                None => predictions(run.scenario(), &story.beats),
            };
            self.teaching.found = Some((story.clone(), Rc::new(found)));
        }
    }

    /// Returns the questions that may be asked before the note `onward`. A question that is decided only after that
    /// note has to wait, because playback stops there.
    fn questions(&self, run: &Run, onward: Option<usize>) -> &[Prediction] {
        let found = self.teaching.found.as_ref();
        let found = found.filter(|(of, _)| self.teaching.asks() && Arc::ptr_eq(of, run.story()));
        // The questions were computed for the unchanged run, so they do not apply after a change.
        let all =
            found.filter(|_| run.narration().is_some() || !run.is_changed() && !run.is_touched());
        let all: &[Prediction] = all.map_or(&[], |(_, all)| all);
        let note = onward.and_then(|note| run.beats().get(note));
        &all[..all
            .partition_point(|question| note.is_none_or(|note| question.decided <= note.steps))]
    }

    /// Returns the step count at which playback must stop, to ask a question or to show its answer.
    pub(super) fn question_stop(&self, run: &Run) -> Option<u64> {
        let asked = self.teaching.asked.as_ref();
        if let Some(asked) = asked.filter(|asked| asked.progress == Progress::Awaited) {
            return Some(asked.question.decided);
        }
        // Playback that skips a run's notes also skips its questions.
        if self.notes.next_stop.is_none() && !run.beats().is_empty() {
            return None;
        }
        let now = run.cursor().steps;
        let mut ahead = self.questions(run, self.notes.next_stop).iter();
        // A question at the same moment as a note is asked when the user continues from that note.
        let after_note = |question: &Prediction| {
            let at = (question.steps, question.time);
            let mut beats = run.beats().iter();
            beats.any(|beat| (beat.steps, beat.time) == at)
        };
        ahead
            .find(|question| question.steps > now && !after_note(question))
            .map(|question| question.steps)
    }

    /// Asks the question at the current moment, if any, before playback heads for the note `onward`. With reduced
    /// motion, jumps ahead to the next question or answer. Returns whether playback has stopped for the quiz.
    pub(super) fn stops_to_ask(&mut self, onward: Option<usize>) -> bool {
        self.find_questions();
        let due = {
            let session = self.session.borrow();
            let run = session.run();
            let now = run.cursor();
            let mut all = self.questions(run, onward).iter();
            let due = all.find(|its| its.steps == now.steps && its.time <= now.time);
            due.cloned()
        };
        if let Some(question) = due {
            self.ask(question, onward);
            return true;
        }
        self.notes.next_stop = onward;
        let way = (self.time.reduced_motion)();
        way && self.hurries_to_question()
    }

    /// Jumps to the next question or answer, if one comes before the next note. Returns whether it got there.
    pub(super) fn hurries_to_question(&mut self) -> bool {
        let stop = self.question_stop(self.session.borrow().run());
        if stop.is_none() {
            return false;
        }
        let arrived = {
            let mut session = self.session.borrow_mut();
            let room = room(&session);
            let run = session.run_mut();
            while !has_reached(run, stop) && !is_full(run, room) && run.step() {}
            has_reached(run, stop)
        };
        if arrived {
            self.arrive_at_question();
        }
        arrived
    }

    fn ask(&mut self, question: Prediction, onward: Option<usize>) {
        self.teaching.asked = Some(Asked {
            question: Rc::new(question),
            progress: Progress::Open,
            said: None,
            onward,
        });
        self.notes.next_stop = None;
        self.notes.shown = None;
        self.stage.selected = None;
        self.pause();
    }

    /// Stops playback at a question, or at the event that decides the current one.
    pub(super) fn arrive_at_question(&mut self) {
        let onward = self.notes.next_stop.take();
        self.pause();
        if let Some(asked) = &mut self.teaching.asked {
            asked.progress = Progress::Decided;
            let why = asked.question.verdict(asked.said).why;
            self.notes.reading = reading(&[why]).as_millis() as u32;
            if self.notes.performs {
                self.time.mode = Mode::Reading;
            }
            return;
        }
        let due = {
            let session = self.session.borrow();
            let run = session.run();
            let steps = run.cursor().steps;
            let mut all = self.questions(run, onward).iter();
            all.find(|question| question.steps == steps).cloned()
        };
        if let Some(question) = due {
            self.ask(question, onward);
        }
    }

    /// Records the user's answer, and plays on to the event that decides the question.
    fn answer(&mut self, said: Option<usize>) {
        let Some(asked) = &mut self.teaching.asked else {
            return;
        };
        if asked.progress == Progress::Open {
            (asked.progress, asked.said) = (Progress::Awaited, said);
        }
        self.notes.next_stop = asked.onward;
        match (self.time.reduced_motion)() {
            true => drop(self.hurries_to_question()),
            false => self.time.mode = Mode::Playing,
        }
    }

    /// Closes the question, and continues to the next note.
    fn go_on_from_answer(&mut self) {
        let onward = self.teaching.asked.take().and_then(|asked| asked.onward);
        let has_come = |note| self.session.borrow().run().has_come(note);
        match onward {
            // The event that decides a question is often the subject of the next note.
            Some(note) if has_come(note) => self.arrive_at_note(note),
            Some(note) => self.play_to_note(note),
            None => self.time.mode = Mode::Playing,
        }
    }

    /// Handles an action while a question is shown. Returns whether the action was consumed.
    pub(super) fn reduce_asked(&mut self, action: &Action) -> bool {
        let Some(asked) = &self.teaching.asked else {
            return false;
        };
        let progress = asked.progress;
        match action {
            Action::View(ViewAction::Select(Some(Thing::Process(id)))) => {
                let answer = asked.question.answer_of(*id);
                let answer = answer.filter(|_| progress == Progress::Open);
                let is_answer = answer.is_some();
                if is_answer {
                    self.answer(answer);
                }
                is_answer
            }
            // The clock may send `GoOn` twice for one note, before it learns of the question that follows.
            Action::Story(StoryAction::GoOn) if self.time.mode != Mode::Reading => true,
            Action::Story(StoryAction::Next | StoryAction::GoOn)
            | Action::Time(TimeAction::Play) => {
                if matches!(action, Action::Time(_)) {
                    self.notes.performs = true;
                }
                match progress {
                    // A user who gives no answer, or has only a presentation remote, still sees the outcome.
                    Progress::Open => self.answer(None),
                    Progress::Awaited if self.time.mode == Mode::Playing => {
                        self.notes.next_stop = asked.onward;
                        self.hurries_to_question();
                    }
                    Progress::Awaited => self.answer(None),
                    Progress::Decided => self.go_on_from_answer(),
                }
                true
            }
            Action::Story(StoryAction::Back) => {
                let onward = asked.onward;
                self.teaching.asked = None;
                self.notes.performs = false;
                let read = self.session.borrow().run().beat();
                // Return to the last note, which the question had replaced. Skip it if it is the upcoming note, which
                // may belong to this moment too.
                let back = read.filter(|_| read != onward);
                back.map(|note| self.rewind_to_note(note)).is_some()
            }
            Action::Time(TimeAction::Pause) | Action::Teach(_) => false,
            // Any other action on time or the run abandons the question.
            other => {
                if !other.leaves_time() {
                    self.teaching.asked = None;
                }
                false
            }
        }
    }

    /// Restarts a lesson if it has no question left, because the quiz would otherwise ask nothing.
    fn restart_for_quiz(&mut self) {
        if self.screen == Screen::Lesson && self.is_experiment() {
            self.resume_lesson();
        }
        self.find_questions();
        let is_over = {
            let session = self.session.borrow();
            let last = self.questions(session.run(), None).last();
            last.is_some_and(|last| last.steps < session.run().cursor().steps)
        };
        if is_over && self.teaching.asked.is_none() {
            self.notes.next_stop = None;
            self.go_to_start();
            self.reduce_story(StoryAction::Begin, None);
        }
    }

    pub(super) fn reduce_teach(&mut self, action: TeachAction) {
        match action {
            TeachAction::AskFirst(asks) => {
                self.teaching.asks = Some(asks);
                match asks {
                    true => self.restart_for_quiz(),
                    false => self.teaching.asked = None,
                }
            }
            TeachAction::Answer(said) => {
                let asked = self.teaching.asked.as_ref();
                if asked.is_some_and(|asked| asked.progress == Progress::Open) {
                    self.answer(said);
                }
            }
            TeachAction::Present(presents) => self.present(presents),
            TeachAction::Blank => self.teaching.is_blank = !self.teaching.is_blank,
            TeachAction::ShowChoice => self.show_choice(),
        }
    }
}
