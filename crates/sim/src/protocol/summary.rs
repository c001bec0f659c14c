//! What steps and proposers are about, for those who do not know their protocol.

use crate::base::{Ballot, ProcessId, ProcessSet, Value};

/// What a step means to whoever watches a run, whatever protocol it is of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// A proposer takes over a value that was voted for.
    Adopted,
    /// An acceptor votes.
    Voted,
    /// A learner knows which value is chosen.
    Learned,
    /// A learner has heard enough votes for another value than it has learned.
    Contradicted,
}

/// What a step is about. Whatever it does not speak of is empty.
#[derive(Clone, Copy, Debug, Default)]
pub struct StepSummary<'a> {
    /// What the process did: a name that programs rely on. Where protocols do the same they share it.
    pub name: &'static str,
    /// The role in which a process made it.
    pub role: &'static str,
    /// What it means, if it is more than a step on the way.
    pub milestone: Option<Milestone>,
    /// The ballot; [`Ballot::NONE`] for a vote where there are no ballots.
    pub ballot: Option<Ballot>,
    /// The slot, if it is one of a log.
    pub slot: Option<u32>,
    /// The value.
    pub value: Option<Value>,
    /// Who promised or voted, if that completed a quorum.
    pub quorum: Option<&'a ProcessSet>,
    /// Who of them voted in another ballot, and in which: nobody, unless a rule is broken.
    pub elsewhere: &'a [(ProcessId, Ballot)],
    /// How many promises or votes there are now, and how many it takes.
    pub counted: Option<(u16, u16)>,
}

/// How far a proposer is with getting a value chosen.
#[derive(Clone, Copy, Debug)]
pub struct Attempt<'a> {
    /// `idle`, `preparing`, `accepting` or `done`.
    pub phase: &'static str,
    /// The current ballot, if there are ballots.
    pub ballot: Option<Ballot>,
    /// The value that it was asked for.
    pub own_value: Option<Value>,
    /// The value that it asks votes for, once that is fixed.
    pub value: Option<Value>,
    /// Who has promised, while it prepares.
    pub promised_by: Option<&'a ProcessSet>,
    /// Who is known to have voted, after that.
    pub voted_by: Option<&'a ProcessSet>,
}
