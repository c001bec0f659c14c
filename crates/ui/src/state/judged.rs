//! What there is to know about a log of the reader's own Paxos.

use std::rc::Rc;

use crate::history::RunId;
use crate::scenario::Scenario;

/// What can be done with a log.
#[derive(Clone, Debug)]
pub enum LogAction {
    /// A worker reads the one of this name.
    Begin(Rc<str>),
    /// It is judged.
    Judged(Rc<Judged>),
    /// It cannot be read, for this reason.
    Failed(String),
    /// Nothing more is to be said of it.
    Close,
}

/// A log that the reader has brought.
#[derive(Clone, Debug)]
pub enum OwnLog {
    /// It is read.
    Read(Rc<str>),
    /// It was judged; and which run plays it, if one does.
    Judged(Rc<Judged>, Option<RunId>),
}

/// What is said about a log.
#[derive(Debug, Default)]
pub struct Judged {
    /// What the log is called.
    pub name: Rc<str>,
    /// `conforms`, `violated` or `undecided`.
    pub verdict: String,
    /// The line that is no step, such as `line 6`.
    pub place: Option<String>,
    /// All of it in a sentence.
    pub says: String,
    /// The line of the pseudocode that was not kept to.
    pub rule: Option<String>,
    /// The likely cause, in a sentence.
    pub cause: Option<String>,
    /// How many steps it takes that rule to do harm, and how.
    pub harm: Option<(f64, Rc<Scenario>)>,
    /// The other lines that the finding rests on.
    pub related: Vec<String>,
    /// Help, warnings, and what was and was not checked.
    pub remarks: Vec<String>,
    /// How many lines are not played, since they change nothing in what is.
    pub left_out: f64,
    /// The log as it is played.
    pub scenario: Option<Rc<Scenario>>,
}
