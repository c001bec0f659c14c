//! The result of a linearizability check.

/// Whether the answers that clients received are linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Linearizability {
    /// No client has received a result, so there is nothing to check.
    Unchecked,
    /// Some order of the commands explains every answer.
    Holds,
    /// No order explains the answers.
    Violated,
    /// The order of the replicated log does not explain the answers, and the search for another order ran out of
    /// budget.
    Unknown,
}

impl Linearizability {
    /// Returns the verdict's name in JSON output.
    pub fn name(self) -> &'static str {
        match self {
            Self::Unchecked => "unchecked",
            Self::Holds => "holds",
            Self::Violated => "violated",
            Self::Unknown => "unknown",
        }
    }
}
