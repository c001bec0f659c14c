//! Protocol-independent summaries of steps and proposers, for code that works with every protocol.
//!
//! A *step* records what one handler did, and why.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};

/// A kind of step that is important enough to highlight for someone watching a run, in any protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// A proposer adopts the value of a reported vote.
    Adopted,
    /// An acceptor votes.
    Voted,
    /// A learner learns the chosen value.
    Learned,
    /// A learner counts a quorum for a different value than it has learned.
    Contradicted,
}

/// A protocol-independent summary of a step. Fields that do not apply are empty.
#[derive(Clone, Copy, Debug, Default)]
pub struct StepSummary<'a> {
    /// The stable, machine-readable name of the step. Protocols use the same name for the same kind of step.
    pub name: &'static str,
    /// The role that took the step.
    pub role: &'static str,
    /// The milestone that the step reaches, if any.
    pub milestone: Option<Milestone>,
    /// The ballot. A vote in a protocol without ballots has [`Ballot::NONE`].
    pub ballot: Option<Ballot>,
    /// The slot, if the step concerns one slot of a log.
    pub slot: Option<u32>,
    /// The value.
    pub value: Option<Value>,
    /// The acceptors that promised or voted, if the step completed a quorum.
    pub quorum: Option<&'a ProcessSet>,
    /// The members of `quorum` that voted in a different ballot, with that ballot. Empty unless a learner's rule is
    /// deliberately broken.
    pub elsewhere: &'a [(ProcessId, Ballot)],
    /// The promises or votes so far and the number needed, as `(have, need)`.
    pub counted: Option<(u16, u16)>,
}

/// A protocol-independent view of a proposer's progress.
#[derive(Clone, Copy, Debug)]
pub struct Attempt<'a> {
    /// The phase: `idle`, `preparing`, `accepting` or `done`.
    pub phase: &'static str,
    /// The current ballot, if there is one.
    pub ballot: Option<Ballot>,
    /// The value that the proposer was asked to propose.
    pub own_value: Option<Value>,
    /// The value that it proposes in phase 2, once that is fixed.
    pub value: Option<Value>,
    /// The acceptors that have promised, if the proposer still tracks them.
    pub promised_by: Option<&'a ProcessSet>,
    /// The acceptors that are known to have voted, from phase 2 on.
    pub voted_by: Option<&'a ProcessSet>,
}
