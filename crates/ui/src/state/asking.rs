//! Asking the reader what happens next: time stops before it does, and again once it has.

use std::rc::Rc;
use std::sync::Arc;

use crate::history::Run;
use crate::prediction::{Prediction, predictions};
use crate::scenario::reading;
use crate::view::address::Controls;

use super::full::{is_full, room};
use super::teaching::{Asked, Progress};
use super::{Action, Mode, Page, Screen, StoryAction, TeachAction, Thing, TimeAction, ViewAction};

/// Whether a run is at or past the step at which a question stops playback.
pub(super) fn has_reached(run: &Run, stop: Option<u64>) -> bool {
    stop.is_some_and(|steps| run.cursor().steps >= steps)
}

impl Page {
    /// Whether something is read that no note says: a question, or why it was so.
    pub fn asks_or_tells(&self) -> bool {
        let asked = self.teaching.asked.as_ref();
        asked.is_some_and(|asked| asked.progress != Progress::Awaited)
    }

    /// Whether questions are asked about a run that has no notes, which would otherwise say what a change has done.
    pub(super) fn has_open_quiz(&self) -> bool {
        let session = self.session.borrow();
        !self.has_story() && !self.questions(session.run(), None).is_empty()
    }

    /// All questions about the run, if any are to be asked.
    fn find_questions(&mut self) {
        // Where no notes are seen, nobody could read them.
        if !self.teaching.asks() || self.embed == Some(Controls::None) {
            self.teaching.found = None;
            return;
        }
        let session = self.session.borrow();
        let run = session.run();
        let story = run.story();
        let known = self.teaching.found.as_ref();
        // Another run has another story, and so has one in which somebody is called otherwise.
        if !known.is_some_and(|(of, _)| Arc::ptr_eq(of, story)) {
            let found = match run.narration() {
                Some(_) => predictions(&self.as_scenario(), &story.beats),
                None => predictions(run.scenario(), &story.beats),
            };
            self.teaching.found = Some((story.clone(), Rc::new(found)));
        }
    }

    /// The questions that may still be asked on the way to this note. One that is decided only after the note has to
    /// wait, because time stops there.
    fn questions(&self, run: &Run, onward: Option<usize>) -> &[Prediction] {
        let found = self.teaching.found.as_ref();
        let found = found.filter(|(of, _)| self.teaching.asks() && Arc::ptr_eq(of, run.story()));
        // After a change the run goes another way than the one they were found on.
        let all =
            found.filter(|_| run.narration().is_some() || !run.is_changed() && !run.is_touched());
        let all: &[Prediction] = all.map_or(&[], |(_, all)| all);
        let note = onward.and_then(|note| run.beats().get(note));
        &all[..all
            .partition_point(|question| note.is_none_or(|note| question.decided <= note.steps))]
    }

    /// After how many steps time is to stop for a question, or for what decides it.
    pub(super) fn question_stop(&self, run: &Run) -> Option<u64> {
        let asked = self.teaching.asked.as_ref();
        if let Some(asked) = asked.filter(|asked| asked.progress == Progress::Awaited) {
            return Some(asked.question.decided);
        }
        // Whoever lets all just pass is not asked.
        if self.notes.next_stop.is_none() && !run.beats().is_empty() {
            return None;
        }
        let now = run.cursor().steps;
        let mut ahead = self.questions(run, self.notes.next_stop).iter();
        // A question after a note is asked by whoever goes on from there.
        let after_note = |question: &Prediction| {
            let at = (question.steps, question.time);
            let mut beats = run.beats().iter();
            beats.any(|beat| (beat.steps, beat.time) == at)
        };
        ahead
            .find(|question| question.steps > now && !after_note(question))
            .map(|question| question.steps)
    }

    /// Asks what belongs to this moment before time goes on to a note, or shows that it was answered where
    /// nothing moves. Whether time stands still for that.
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

    /// Whoever cannot wait is at the next question at once, if one comes before the next note.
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

    /// Time has come to a question, or to what decides one.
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

    /// Time goes on to what decides the question.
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

    /// What was asked is over, and time goes on to the note that comes next.
    fn go_on_from_answer(&mut self) {
        let onward = self.teaching.asked.take().and_then(|asked| asked.onward);
        let has_come = |note| self.session.borrow().run().has_come(note);
        match onward {
            // What decides a question is often what the next note is about.
            Some(note) if has_come(note) => self.arrive_at_note(note),
            Some(note) => self.play_to_note(note),
            None => self.time.mode = Mode::Playing,
        }
    }

    /// What an action means while something is asked. Whether that is all that it means.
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
            // The clock may say twice that a note was read, before it hears of the question after it.
            Action::Story(StoryAction::GoOn) if self.time.mode != Mode::Reading => true,
            Action::Story(StoryAction::Next | StoryAction::GoOn)
            | Action::Time(TimeAction::Play) => {
                if matches!(action, Action::Time(_)) {
                    self.notes.performs = true;
                }
                match progress {
                    // Whoever has nothing to say, or only a clicker, sees it all the same.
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
                // The note that was read last comes back, in whose place the question stood. The one that comes
                // next may belong to this moment, too.
                let back = read.filter(|_| read != onward);
                back.map(|note| self.rewind_to_note(note)).is_some()
            }
            Action::Time(TimeAction::Pause) | Action::Teach(_) => false,
            // Whoever does something else has left the question.
            other => {
                if !other.leaves_time() {
                    self.teaching.asked = None;
                }
                false
            }
        }
    }

    /// Starts a lesson again if it has no question left, because the quiz would otherwise ask nothing.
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
