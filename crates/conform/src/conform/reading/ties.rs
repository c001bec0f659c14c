//! Orders ballots that have the same round. Paxos is safe with any total order and implementations differ, so the trace
//! parser picks the candidate order that best fits the trace.
//!
//! A ballot's [`Label`] has a round (`major`) and a *tail*: its remaining parts, usually a proposer's name. For a UUID,
//! the timestamp is the round, and the low 64 bits break the tie.

use std::cmp::Ordering;
use std::sync::Arc;

use super::ballots::{Kind, Label};
use super::tables::TextList;

/// A way to break ties between ballots of the same round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ties {
    /// By position in the `proposers` list of the trace's header, then numbers as numbers and other names as strings.
    /// UUIDs compare as unsigned.
    Usual,
    /// By comparing tails as strings, so 10 is before 9.
    Strings,
    /// By the numbers within names, so n9 is before n10.
    Natural,
    /// By a UUID's low half as a signed number.
    SignedLong,
    /// By a UUID's low half as signed bytes.
    SignedBytes,
}

impl Ties {
    /// Returns the orders that ballots of this kind may have, the usual one first.
    pub fn candidates(kind: Kind) -> &'static [Self] {
        match kind {
            Kind::Number => &[Self::Usual],
            Kind::Tuple => &[Self::Usual, Self::Strings, Self::Natural],
            Kind::Uuid(_) => &[Self::Usual, Self::SignedBytes, Self::SignedLong],
        }
    }

    /// Describes this order for the user, or returns `None` for the usual one.
    pub fn describe(self) -> Option<&'static str> {
        match self {
            Self::Usual => None,
            Self::Strings => Some("by comparing names as strings (10 before 9)"),
            Self::Natural => Some("by the numbers in names (n9 before n10)"),
            Self::SignedLong => Some("by the low half of the UUID as a signed number"),
            Self::SignedBytes => Some("by the low half of the UUID as signed bytes"),
        }
    }
}

/// Returns whether only a tie-break separates two ballots.
pub fn is_tie(one: &Label, other: &Label) -> bool {
    match one.kind {
        Kind::Uuid(_) => one.major[0] == other.major[0],
        _ => one.major == other.major,
    }
}

/// A total order of one trace's ballots.
pub struct Order<'a> {
    pub ties: Ties,
    pub tails: &'a TextList,
    pub proposers: &'a [Arc<str>],
}

impl Order<'_> {
    pub fn compare(&self, one: &Label, other: &Label) -> Ordering {
        // Flipping the sign bits makes an unsigned comparison give the signed order.
        let signs: u64 = match self.ties {
            Ties::SignedLong => 1 << 63,
            Ties::SignedBytes => 0x8080_8080_8080_8080,
            _ => 0,
        };
        let major = |label: &Label| (label.major[0], label.major[1] ^ signs);
        major(one)
            .cmp(&major(other))
            .then_with(|| match one.tail == other.tail {
                true => Ordering::Equal,
                false => self.compare_tails(self.tails.get(one.tail), self.tails.get(other.tail)),
            })
    }

    fn compare_tails(&self, one: &str, other: &str) -> Ordering {
        let order = match self.ties {
            Ties::Strings => Ordering::Equal,
            Ties::Natural => runs(one).cmp(runs(other)),
            _ => {
                let (one, other) = (self.split(one), self.split(other));
                let middles = parts(one.0).cmp(parts(other.0));
                middles
                    .then(one.1.cmp(&other.1))
                    .then(key(one.2).cmp(&key(other.2)))
            }
        };
        order.then_with(|| one.cmp(other))
    }

    /// Splits a tail into the parts before the proposer's name, the proposer's position in `proposers`, and the name.
    /// An unlisted proposer comes last.
    fn split<'t>(&self, tail: &'t str) -> (&'t str, usize, &'t str) {
        let rank = |name: &str| self.proposers.iter().position(|known| **known == *name);
        let (middle, name) = tail
            .rsplit_once('.')
            .filter(|_| rank(tail).is_none())
            .unwrap_or(("", tail));
        (middle, rank(name).unwrap_or(self.proposers.len()), name)
    }
}

/// Returns a sort key under which numbers come before other strings.
fn key(part: &str) -> Result<i128, &str> {
    part.parse().map_err(|_| part)
}

fn parts(text: &str) -> impl Iterator<Item = Result<i128, &str>> {
    text.split('.').map(key)
}

/// Splits a name into its runs of digits and of other characters.
fn runs(mut text: &str) -> impl Iterator<Item = Result<i128, &str>> {
    std::iter::from_fn(move || {
        let is_digit = text.chars().next()?.is_ascii_digit();
        let end = text
            .find(|c: char| c.is_ascii_digit() != is_digit)
            .unwrap_or(text.len());
        let (run, rest) = text.split_at(end);
        text = rest;
        Some(key(run))
    })
}
