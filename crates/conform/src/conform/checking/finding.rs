//! Findings: the steps that a trace does not justify, each with the reason and whether it is certainly a violation. An
//! *entry* is one step of the trace, and a *proposal* is a value that a ballot carries in one slot.

use super::index::Proposal;
use crate::conform::reading::variant::Variant;

/// The reason why a step is not justified. A `u32` is the index of another entry, unless noted otherwise.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reason {
    /// The step is a vote in a ballot below this promise.
    BelowPromise(u32),
    /// The step is a promise that fails to report this vote.
    HidesVote(u32),
    /// The step is a promise that reports a vote that is not in the trace. The number is that vote's position in the
    /// promise's list of votes.
    NeverCast(u32),
    /// The step's ballot already carries another value, in this proposal.
    BallotHasOtherValue(Proposal),
    /// The promises for the step's ballot do not allow its value.
    Unjustified,
    /// The step's value differs from that of this proposal in a lower ballot, which every phase 1 quorum has to report.
    Overwrites(Proposal),
    /// The step can only be justified by steps that follow it.
    Circular,
    /// The step learns a value that is not chosen.
    NotChosen,
    /// The step learns a value that conflicts with this entry: another `learn`, or a step of a proposal that is chosen.
    Disagrees(u32),
    /// By the timestamps, the step learns a value before this vote completes the quorum.
    LearnedEarly(u32),
    /// By the timestamps, the promises that allow the step's value come later.
    Premature,
    /// The step is a vote in a lower ballot than this earlier vote of the same acceptor. A later proposal suggests that
    /// the acceptor then reported the lower vote instead of the higher.
    BelowVote(u32),
    /// The step is valid only in a safe variant of Paxos, and `--strict` forbids variants that are not declared.
    Variant(Variant),
}

impl Reason {
    /// Returns whether the finding holds whatever the quorums are, because it needs no counting of promises or votes.
    pub fn is_local(self) -> bool {
        matches!(
            self,
            Reason::BelowPromise(_)
                | Reason::HidesVote(_)
                | Reason::NeverCast(_)
                | Reason::BallotHasOtherValue(_)
                | Reason::Variant(_)
        )
    }
}

/// An unjustified step, given as the index of its entry, and the reason.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Finding {
    pub entry: u32,
    pub why: Reason,
    /// Whether the step is a violation no matter what is missing from the trace.
    pub is_certain: bool,
}

/// The findings, safe variants and assumptions that the checks have collected so far.
#[derive(Debug, Default)]
pub struct Findings {
    pub all: Vec<Finding>,
    /// Each variant that the trace shows, with the first entry that shows it.
    pub variants: Vec<(Variant, u32)>,
    /// How many missing promises were assumed to have been given, which the option `--partial` allows.
    pub assumed: usize,
}

impl Findings {
    pub fn add(&mut self, entry: u32, why: Reason, is_certain: bool) {
        self.all.push(Finding {
            entry,
            why,
            is_certain,
        });
    }

    pub fn variant(&mut self, variant: Variant, entry: u32) {
        match self
            .variants
            .iter_mut()
            .find(|(known, _)| *known == variant)
        {
            Some((_, first)) => *first = entry.min(*first),
            None => self.variants.push((variant, entry)),
        }
    }
}
