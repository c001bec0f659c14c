//! Quiz mode: playback pauses before a key event to ask what happens next, and again after it to show the answer.
//!
//! A `Prediction` is a quiz question. It is *decided* by the event that reveals its answer. A *note* is a text attached
//! to a moment of a run. `Run::beats` lists the notes with their moments, and `Run::beat` is the index of the last one
//! reached. The run's `Story` holds those notes.

use std::rc::Rc;
use std::sync::Arc;

use crate::history::Run;
use crate::prediction::{Prediction, predictions};
use crate::scenario::reading;
use crate::view::address::Controls;

use crate::state::edition::has_tools;
use crate::state::lessons::teaching::{AskedQuestion, QuestionPhase};
use crate::state::runs::capacity::{is_full, room};
use crate::state::{
    Action, LessonAction, Lessons, Mode, Page, Runs, Screen, StageItem, TeachAction, TimeAction,
    ViewAction,
};

/// Returns whether a run is at or past the step at which a question stops playback.
pub(in crate::state) fn has_reached(run: &Run, stop: Option<u64>) -> bool {
    stop.is_some_and(|steps| run.cursor().steps >= steps)
}

impl Page {
    /// Returns whether quiz mode is on. It is on by default in presentation mode.
    pub fn is_quiz_on(&self) -> bool {
        Self::HAS_QUIZ && has_tools() && self.teaching.quiz_choice.unwrap_or(self.teaching.presents)
    }

    /// Returns whether a question, or the explanation of its answer, is shown in place of a note.
    pub fn shows_question(&self) -> bool {
        let asked = self.teaching.asked.as_ref();
        asked.is_some_and(|asked| asked.phase != QuestionPhase::Awaited)
    }

    /// Returns whether the shown run has quiz questions but no notes. Only such a run needs a notice when a change ends
    /// its quiz, because in a run with notes the caption explains that.
    pub(in crate::state) fn has_open_quiz(&self) -> bool {
        !self.shows_notes() && !self.questions(&self.run(), None).is_empty()
    }

    /// Computes the run's questions if quiz mode is on, unless they are cached.
    fn find_questions(&mut self) {
        // An embedded page without controls has nowhere to show questions.
        if !self.is_quiz_on() || self.embed == Some(Controls::None) {
            self.teaching.found = None;
            return;
        }
        let session = self.session.borrow();
        let run = session.run();
        let run_notes = run.story();
        let known = self.teaching.found.as_ref();
        // The cache key is the run's `Story`, which is replaced when the run changes or a process is renamed.
        if !known.is_some_and(|(of, _)| Arc::ptr_eq(of, run_notes)) {
            let found = match run.narration() {
                Some(_) => predictions(&self.as_scenario(), &run_notes.beats),
                None => predictions(run.scenario(), &run_notes.beats),
            };
            self.teaching.found = Some((run_notes.clone(), Rc::new(found)));
        }
    }

    /// Returns the questions that may be asked before the note `next_note`. A question that is decided only after that
    /// note has to wait, because playback stops there.
    fn questions(&self, run: &Run, next_note: Option<usize>) -> &[Prediction] {
        let found = self.teaching.found.as_ref();
        let found = found.filter(|(of, _)| self.is_quiz_on() && Arc::ptr_eq(of, run.story()));
        // A lesson's questions were computed for the unchanged run, so they do not apply after a change. For a
        // narration (notes that were added to a run), they were computed with the user's commands, and do apply.
        let all =
            found.filter(|_| run.narration().is_some() || !run.is_changed() && !run.is_touched());
        let all: &[Prediction] = all.map_or(&[], |(_, all)| all);
        let note = next_note.and_then(|note| run.beats().get(note));
        &all[..all
            .partition_point(|question| note.is_none_or(|note| question.decided <= note.steps))]
    }

    /// Returns the step count at which playback must stop, to ask a question or to show its answer.
    pub(in crate::state) fn question_stop(&self, run: &Run) -> Option<u64> {
        let asked = self.teaching.asked.as_ref();
        if let Some(asked) = asked.filter(|asked| asked.phase == QuestionPhase::Awaited) {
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
            let mut timed_notes = run.beats().iter();
            timed_notes.any(|timed_note| (timed_note.steps, timed_note.time) == at)
        };
        ahead
            .find(|question| question.steps > now && !after_note(question))
            .map(|question| question.steps)
    }

    /// Asks the question at the current moment, if any, before playback heads for the note `next_note`. With reduced
    /// motion, jumps ahead to the next question or answer. Returns whether playback has stopped for the quiz.
    pub(in crate::state) fn pause_for_question(&mut self, next_note: Option<usize>) -> bool {
        self.find_questions();
        let now = self.run().cursor();
        let mut all = self.questions(&self.run(), next_note).iter();
        let due = all.find(|its| its.steps == now.steps && its.time <= now.time);
        if let Some(question) = due.cloned() {
            self.ask(question, next_note);
            return true;
        }
        self.notes.next_stop = next_note;
        let jumps = (self.time.reduced_motion)();
        jumps && self.skip_to_question()
    }

    /// Jumps to the next question or answer, if one comes before the next note. Returns whether it got there.
    pub(in crate::state) fn skip_to_question(&mut self) -> bool {
        let stop = self.question_stop(&self.run());
        if stop.is_none() {
            return false;
        }
        let room = room(&self.session.borrow());
        let mut run = self.run_mut();
        while !has_reached(&run, stop) && !is_full(&run, room) && run.step() {}
        let arrived = has_reached(&run, stop);
        drop(run);
        if arrived {
            self.arrive_at_question();
        }
        arrived
    }

    /// Pauses and shows a question. `next_note` is the note to head for afterward.
    pub(in crate::state) fn ask(&mut self, question: Prediction, next_note: Option<usize>) {
        self.teaching.asked = Some(AskedQuestion {
            question: Rc::new(question),
            phase: QuestionPhase::Open,
            given_answer: None,
            next_note,
        });
        self.notes.next_stop = None;
        self.notes.shown = None;
        self.stage.selected = None;
        self.pause();
    }

    /// Stops playback at a question, or at the event that decides the current one.
    pub(in crate::state) fn arrive_at_question(&mut self) {
        let next_note = self.notes.next_stop.take();
        self.pause();
        if let Some(asked) = &mut self.teaching.asked {
            asked.phase = QuestionPhase::Decided;
            let why = asked.question.verdict(asked.given_answer).why;
            self.notes.reading = reading(&[why]).as_millis() as u32;
            if self.notes.auto_advances {
                self.time.mode = Mode::Reading;
            }
            return;
        }
        let steps = self.run().cursor().steps;
        let mut all = self.questions(&self.run(), next_note).iter();
        if let Some(question) = all.find(|question| question.steps == steps).cloned() {
            self.ask(question, next_note);
        }
    }

    /// Records the user's answer, and plays on to the event that decides the question.
    fn answer(&mut self, given_answer: Option<usize>) {
        let Some(asked) = &mut self.teaching.asked else {
            return;
        };
        if asked.phase == QuestionPhase::Open {
            (asked.phase, asked.given_answer) = (QuestionPhase::Awaited, given_answer);
        }
        self.notes.next_stop = asked.next_note;
        match (self.time.reduced_motion)() {
            true => drop(self.skip_to_question()),
            false => self.time.mode = Mode::Playing,
        }
    }

    /// Closes the question, and continues to the next note.
    fn continue_after_answer(&mut self) {
        let next_note = self.teaching.asked.take().and_then(|asked| asked.next_note);
        let has_come = |note| self.run().has_come(note);
        match next_note {
            // The event that decides a question is often the subject of the next note.
            Some(note) if has_come(note) => self.arrive_at_note(note),
            Some(note) => self.play_to_note(note),
            None => self.time.mode = Mode::Playing,
        }
    }

    /// Handles an action while a question is shown. Returns whether the action was consumed.
    pub(in crate::state) fn reduce_during_question(&mut self, action: &Action) -> bool {
        let Some(asked) = &self.teaching.asked else {
            return false;
        };
        let phase = asked.phase;
        match action {
            // A click on a process that is one of the answers gives that answer.
            Action::View(ViewAction::Select(Some(StageItem::Process(id))))
                if phase == QuestionPhase::Open
                    && let Some(answer) = asked.question.answer_of(*id) =>
            {
                self.answer(Some(answer));
                true
            }
            // Ignore a stale `FinishReading`. The clock may send it twice for one note, before it learns of the
            // question that follows.
            Action::Lesson(LessonAction::FinishReading) if self.time.mode != Mode::Reading => true,
            Action::Lesson(LessonAction::Next | LessonAction::FinishReading)
            | Action::Time(TimeAction::Play) => {
                if matches!(action, Action::Time(_)) {
                    self.notes.auto_advances = true;
                }
                match phase {
                    QuestionPhase::Awaited if self.time.mode == Mode::Playing => {
                        self.notes.next_stop = asked.next_note;
                        self.skip_to_question();
                    }
                    // Continuing without an answer, as a presentation remote must, still shows the outcome.
                    QuestionPhase::Open | QuestionPhase::Awaited => self.answer(None),
                    QuestionPhase::Decided => self.continue_after_answer(),
                }
                true
            }
            Action::Lesson(LessonAction::Back) => {
                let next_note = asked.next_note;
                self.teaching.asked = None;
                self.notes.auto_advances = false;
                let read = self.run().beat();
                // Return to the last note that was reached, which the question had replaced. If that is the note that
                // playback was heading for, which may share the question's moment, leave the action to the lesson's
                // reducer.
                let back = read.filter(|_| read != next_note);
                back.map(|note| self.rewind_to_note(note)).is_some()
            }
            Action::Time(TimeAction::Pause) | Action::Teach(_) => false,
            // Any other action on time or the run abandons the question.
            other => {
                if !other.keeps_next_stop() {
                    self.teaching.asked = None;
                }
                false
            }
        }
    }

    /// Prepares a lesson for the quiz: undoes the user's changes to it, and restarts it if no question is left.
    fn restart_for_quiz(&mut self) {
        if self.screen == Screen::Lesson && self.is_experiment() {
            self.resume_lesson();
        }
        self.find_questions();
        let last = self.questions(&self.run(), None).last();
        let is_over = last.is_some_and(|last| last.steps < self.run().cursor().steps);
        if is_over && self.teaching.asked.is_none() {
            self.notes.next_stop = None;
            self.go_to_start();
            self.reduce_lesson(LessonAction::Begin, None);
        }
    }

    pub(in crate::state) fn reduce_teach(&mut self, action: TeachAction) {
        match action {
            TeachAction::SetQuiz(is_on) => {
                self.teaching.quiz_choice = Some(is_on);
                match is_on {
                    true => self.restart_for_quiz(),
                    false => self.teaching.asked = None,
                }
            }
            TeachAction::Answer(given_answer) => {
                let asked = self.teaching.asked.as_ref();
                if asked.is_some_and(|asked| asked.phase == QuestionPhase::Open) {
                    self.answer(given_answer);
                }
            }
            TeachAction::Present(presents) => self.present(presents),
            TeachAction::Blank => self.teaching.is_blank = !self.teaching.is_blank,
            TeachAction::ShowChoice => self.show_choice(),
        }
    }
}
