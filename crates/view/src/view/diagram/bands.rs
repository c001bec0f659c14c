//! The time spans of each ballot's two phases, which the space-time diagram draws as bars. A [`Stroke`] is a
//! message's line.

use crate::base::Ballot;
use crate::protocol::Any;
use crate::view::description::Described;

use super::{Stroke, class};

/// The time span of one phase of a ballot.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Band {
    /// The ballot.
    pub ballot: Ballot,
    /// Whether it is phase 2, in which acceptors vote.
    pub votes: bool,
    /// The time at which its first message was sent, in milliseconds.
    pub start: u64,
    /// The time at which its last message ended, or at which the ballot's phase 2 began if that is earlier.
    pub end: u64,
}

/// Returns the phases of all ballots that these messages are about, in the order in which they began. Returns `None` if
/// there are more than `most` phases.
pub fn bands<'a>(mut strokes: impl Iterator<Item = &'a Stroke>, most: usize) -> Option<Vec<Band>> {
    phases::<Any>(&mut strokes, most)
}

/// Like [`bands`], for any protocol.
pub(crate) fn phases<'a, P: Described<Message: 'a>>(
    strokes: &mut dyn Iterator<Item = &'a Stroke<P::Message>>,
    most: usize,
) -> Option<Vec<Band>> {
    let mut bands: Vec<Band> = Vec::new();
    // Keep the messages of phase 1 and phase 2. A Nack has the ballot that it rejects, but may answer either phase.
    // Heartbeats belong to neither.
    for stroke in strokes.filter(|stroke| matches!(class(stroke.kind), "one" | "two")) {
        let (Some(ballot), _) = P::subject(&stroke.message) else {
            continue;
        };
        let votes = class(stroke.kind) == "two";
        let known = |band: &Band| (band.ballot, band.votes) == (ballot, votes);
        match bands.iter().position(known) {
            Some(index) => bands[index].end = bands[index].end.max(stroke.end),
            None if bands.len() == most => return None,
            None => bands.push(Band {
                ballot,
                votes,
                start: stroke.start,
                end: stroke.end,
            }),
        }
    }
    // Promises can still arrive after phase 2 has begun, so end phase 1 at the start of phase 2.
    for index in 0..bands.len() {
        let first = bands[index];
        let second = bands
            .iter()
            .find(|band| band.ballot == first.ballot && band.votes);
        if let Some(second) = second.filter(|_| !first.votes) {
            bands[index].end = first.end.min(second.start);
        }
    }
    Some(bands)
}

/// Returns a row for each of these phases, so that none overlaps another. A ballot keeps its row if it can.
pub(super) fn rows(bands: &[Band]) -> Vec<usize> {
    let mut last_in_row: Vec<Band> = Vec::new();
    let row_of = |band: &Band| {
        let own = last_in_row.iter().position(|it| it.ballot == band.ballot);
        let free = || last_in_row.iter().position(|it| it.end <= band.start);
        let Some(row) = own.or_else(free) else {
            last_in_row.push(*band);
            return last_in_row.len() - 1;
        };
        last_in_row[row] = *band;
        row
    };
    bands.iter().map(row_of).collect()
}
