//! A step that the trace does not justify.

use super::index::Proposal;
use super::variant::Variant;

/// What is wrong with a step. Plain numbers are other entries.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Why {
    /// It votes below this promise.
    BelowPromise(u32),
    /// It is a promise that does not report this vote.
    Hides(u32),
    /// It is a promise whose report at this position is not in the trace.
    NeverCast(u32),
    /// This proposal has another value in the same ballot.
    Taken(Proposal),
    /// The promises of its ballot do not allow its value.
    Unjustified,
    /// Its value differs from that of this lower proposal, which every phase 1 quorum has to report.
    Overwrites(Proposal),
    /// It can only be justified by steps that follow it.
    Circular,
    /// It learns a value that is not chosen.
    NotChosen,
    /// It learns another value than this entry learns, or votes for with a quorum.
    Disagrees(u32),
    /// By the timestamps, it learns a value before this vote completes the quorum.
    Early(u32),
    /// By the timestamps, the promises that allow its value come later.
    Premature,
    /// It votes below this earlier vote, and a later proposal suggests that the acceptor then reported the lower one.
    BelowVote(u32),
    /// It needs a variant that `--strict` does not allow.
    Variant(Variant),
}

impl Why {
    /// Whether it holds whatever the quorums are.
    pub fn is_local(self) -> bool {
        matches!(
            self,
            Why::BelowPromise(_)
                | Why::Hides(_)
                | Why::NeverCast(_)
                | Why::Taken(_)
                | Why::Variant(_)
        )
    }
}

/// A step and what is wrong with it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Finding {
    pub entry: u32,
    pub why: Why,
    /// Whether it is a violation no matter what is missing from the trace.
    pub is_certain: bool,
}

/// What the checks have found so far.
#[derive(Debug, Default)]
pub struct Findings {
    pub all: Vec<Finding>,
    /// Each variant that the trace shows, with the first entry that shows it.
    pub variants: Vec<(Variant, u32)>,
    /// How many promises were assumed, with `--partial`.
    pub assumed: usize,
}

impl Findings {
    pub fn add(&mut self, entry: u32, why: Why, is_certain: bool) {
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
