//! The types of trace validation on the page. A trace is a file of events from the user's own Paxos implementation.

use std::rc::Rc;

use crate::history::RunId;
use crate::scenario::Scenario;

/// A step in validating a trace.
#[derive(Clone, Debug)]
pub enum TraceAction {
    /// A worker has started to read the trace with this name.
    Begin(Rc<str>),
    /// Validation has finished.
    Validated(Rc<Validation>),
    /// The trace cannot be read, for this reason.
    Failed(String),
    /// Closes the result.
    Close,
}

/// The state of an imported trace.
#[derive(Clone, Debug)]
pub enum TraceState {
    /// The trace with this name is being read.
    Reading(Rc<str>),
    /// The result of validation, and the run that replays the trace, if there is one.
    Validated(Rc<Validation>, Option<RunId>),
}

/// The result of validating a trace.
#[derive(Debug, Default)]
pub struct Validation {
    /// The name of the trace.
    pub name: Rc<str>,
    /// `conforms`, `violated` or `undecided`.
    pub verdict: String,
    /// The location of the first line that violates Paxos, such as `line 6`.
    pub place: Option<String>,
    /// The result in one sentence.
    pub says: String,
    /// The id of the line of Paxos's pseudocode that the trace violates.
    pub rule: Option<String>,
    /// The likely cause, in a sentence.
    pub cause: Option<String>,
    /// The shortest counterexample for the likely cause: its number of steps, as a JavaScript number, and its scenario.
    pub counterexample: Option<(f64, Rc<Scenario>)>,
    /// The other lines of the trace that the finding depends on.
    pub related: Vec<String>,
    /// Help, warnings, and what was and was not checked.
    pub remarks: Vec<String>,
    /// The number of lines that the replay skips because they do not affect it, as a JavaScript number.
    pub left_out: f64,
    /// The scenario that replays the trace.
    pub scenario: Option<Rc<Scenario>>,
}
