//! What there is for teachers beside the story: questions before something happens, and a picture for a hall.

use std::rc::Rc;
use std::sync::Arc;

use crate::prediction::Prediction;
use crate::scenario::Story;

/// What can be done by who teaches, or is taught.
#[derive(Clone, Debug)]
pub enum TeachAction {
    /// Ask before what matters happens, or do not.
    AskFirst(bool),
    /// Say what is going to happen, or see it without having said anything.
    Answer(Option<usize>),
    /// Show nothing but the stage, the story and a little of time, or all of the page again.
    Present(bool),
    /// Show nothing at all, or the picture again.
    Blank,
    /// Go to the moment at which a value is chosen.
    ShowChoice,
}

/// What is shown, and whether questions are asked. None of it is kept, nor part of a link.
#[derive(Clone, Default)]
pub struct Teaching {
    /// Whether the reader is asked first, if anybody has said so.
    pub asks: Option<bool>,
    /// Whether the page is shown to a hall.
    pub presents: bool,
    /// Whether nothing is seen meanwhile.
    pub is_blank: bool,
    /// The question that stands, or whose answer is on its way or read.
    pub asked: Option<Asked>,
    /// All questions about the run with this story.
    pub(super) found: Option<(Arc<Story>, Rc<Vec<Prediction>>)>,
}

/// A question, and how far it is.
#[derive(Clone)]
pub struct Asked {
    /// The question.
    pub question: Rc<Prediction>,
    /// How far it is.
    pub progress: Progress,
    /// What the reader said, if anything.
    pub said: Option<usize>,
    /// The note that the page was on its way to.
    pub(super) onward: Option<usize>,
}

/// How far a question is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// It stands, and time with it.
    Open,
    /// Time goes on to what decides it.
    Awaited,
    /// It is seen what is right.
    Decided,
}

impl Teaching {
    /// Whether questions are asked: in a class they are, unless somebody has said otherwise.
    pub fn asks(&self) -> bool {
        self.asks.unwrap_or(self.presents) && !crate::PROGRAMS
    }

    /// Whether what comes next is not to be seen yet.
    pub fn hides_future(&self) -> bool {
        let asked = self.asked.as_ref();
        asked.is_some_and(|asked| asked.progress != Progress::Decided)
    }
}
