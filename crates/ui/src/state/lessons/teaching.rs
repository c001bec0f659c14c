//! The state and actions of quiz mode and presentation mode.
//!
//! Quiz mode pauses before each key event to ask what happens next. Presentation mode shows a run and its notes
//! (captions) to an audience.

use std::rc::Rc;
use std::sync::Arc;

use crate::prediction::Prediction;
use crate::scenario::Story;

/// An action of quiz mode or presentation mode.
#[derive(Clone, Debug)]
pub enum TeachAction {
    /// Turns quiz mode on or off. It asks a question before each key event.
    SetQuiz(bool),
    /// Picks the answer with this index, or with `None` reveals the outcome without answering.
    Answer(Option<usize>),
    /// Enters or leaves presentation mode, which shows only the cluster, the notes and a small timeline.
    Present(bool),
    /// Blanks the screen, or shows the picture again.
    Blank,
    /// Seeks to the moment at which a value is chosen.
    ShowChoice,
}

/// The state of quiz mode and presentation mode. None of it is saved or shared in a link.
#[derive(Clone, Default)]
pub struct Teaching {
    /// Whether quiz mode is on, or `None` if neither the user nor the URL has chosen.
    pub quiz_choice: Option<bool>,
    /// Whether presentation mode is on.
    pub presents: bool,
    /// Whether the presenter has blanked the screen.
    pub is_blank: bool,
    /// The current question, from when it is asked until its answer has been read.
    pub asked: Option<AskedQuestion>,
    /// The cached questions, with the notes (`Story`) of the run that they were computed for, which serve as the cache
    /// key.
    pub(in crate::state) found: Option<(Arc<Story>, Rc<Vec<Prediction>>)>,
}

/// A quiz question that has been asked.
#[derive(Clone)]
pub struct AskedQuestion {
    /// The question, its choices and the correct answer.
    pub question: Rc<Prediction>,
    /// The phase that the question is in.
    pub phase: QuestionPhase,
    /// The index of the user's answer, if they gave one.
    pub given_answer: Option<usize>,
    /// The index of the note that playback was heading for.
    pub(in crate::state) next_note: Option<usize>,
}

/// The phase of a quiz question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionPhase {
    /// Playback is paused, waiting for an answer.
    Open,
    /// Playback is running to the event that decides the question.
    Awaited,
    /// The correct answer is shown.
    Decided,
}

impl Teaching {
    /// Returns whether the future must be hidden, because it would give away the answer.
    pub fn hides_future(&self) -> bool {
        let asked = self.asked.as_ref();
        asked.is_some_and(|asked| asked.phase != QuestionPhase::Decided)
    }
}
