//! The actions of the code editor, and of the workers that run and check the user's JavaScript program.
//!
//! A *document* is a program with its runs. The checks run in *stages*, each of which is one *job* for a worker.

use std::rc::Rc;

use super::checks::Problem;
use super::document::Document;
use super::order::Rewind;
use crate::base::ProcessId;

/// An action of the code editor, or a report from a worker.
#[derive(Clone, Debug)]
pub enum CodeAction {
    /// Shows a document, and starts playback of its run if the flag is `true`.
    Open(Rc<Document>, bool),
    /// The user has changed the code to this text. The `Rewind` is set if that was through Undo or Redo.
    Edited(Rc<str>, Option<Rewind>),
    /// Reports whether the code editor's own history has anything to undo or redo. It is sent after Undo or Redo, and
    /// after a document is opened.
    #[allow(missing_docs)]
    History { can_undo: bool, can_redo: bool },
    /// Runs and checks the current code, because the user has paused typing or asked for a check.
    Settle,
    /// Plays the run from its start.
    Run,
    /// Starts another run with the same processes and no script.
    NewRun,
    /// Seeks to the moment after this many steps.
    Seek(u64),
    /// Sets whether the checks include a crash.
    SetCrash(bool),
    /// Plays the counterexample of the check stage with this index.
    Play(usize),
    /// Applies this change to the script of a *pair* (see `PairAction`), and shows both programs side by side.
    Pair(PairAction),
    /// Shows or hides the code.
    Show(bool),
    /// Passes a request on to the code editor.
    Request(Request),
    /// Makes the document the user's own, with this id and title.
    Name(String, String),
    /// The worker's reply to the last batch of requests for steps of the program.
    Answered(Result<String, String>),
    /// The progress of the job with this number, as JSON.
    Progress(u32, String),
    /// The report of the job with this number, as JSON, or the error that prevented it.
    Finished(u32, Result<String, Problem>),
}

impl CodeAction {
    /// Returns whether the action works on the run, and so must wait its turn among the other actions that do.
    pub(super) fn needs_run(&self) -> bool {
        matches!(self, Self::Run | Self::NewRun | Self::Seek(_))
    }
}

/// A request to the code editor.
#[derive(Clone, Debug, PartialEq)]
#[allow(missing_docs)]
pub enum Request {
    Undo,
    Redo,
    /// Scrolls to a line.
    Reveal(u32),
    /// Replaces the code, as an edit that can be undone.
    Replace(Rc<str>),
}

/// A change to the script of a pair, which is two example programs that run the same script side by side.
#[derive(Clone, Copy, Debug)]
pub enum PairAction {
    /// Changes nothing: the pair uses the shown run's script, or its own script if that run does not suit it.
    Show,
    /// Goes back to the pair's own script.
    Reset,
    /// Crashes a server at the displayed moment, or restarts it.
    Crash(ProcessId),
    /// Cuts a server off from all others at the displayed moment, or reconnects it.
    Isolate(ProcessId),
    /// Has a client send a command.
    Send(ProcessId),
}

/// The input of the code editor, as shared code names it.
pub type EditorAction = CodeAction;
