//! What a diagram has to say about a message so that its arrow does not mislead: that it is a repetition, or that its
//! receiver has no use for it.

use crate::base::{ProcessId, t};
use crate::protocol::{HasKind as _, Kind};
use crate::simulation::{Envelope, Event, Fact, Names, Nth};
use crate::view::description::Described;
use crate::view::gist::Gist;

/// How a message repeats an earlier one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Repetition {
    Duplicate,
    /// The sender repeats a lost message.
    Resent,
}

impl Repetition {
    pub fn remark(self) -> &'static str {
        match self {
            Self::Duplicate => t!("noun" @ "duplicate"),
            Self::Resent => t!("sent again"),
        }
    }
}

/// Returns how a message repeats one that has arrived or was lost in the `earlier` events. Of an original and its copy,
/// the duplicate is the one that comes second. So is the reply that an acceptor gives to it.
pub(super) fn repetition<P: Described>(
    names: &Names<P>,
    earlier: &[Event<P>],
    envelope: &Envelope<P::Message>,
) -> Option<Repetition> {
    if is_resent(names, earlier, envelope) {
        return Some(Repetition::Resent);
    }
    let is_grant = [Kind::Promise, Kind::Accepted].contains(&envelope.message.kind());
    let is_repeated = |event: &Event<P>| match &event.fact {
        Fact::Delivered(other) if is_grant => {
            (other.from, other.to, &other.message)
                == (envelope.from, envelope.to, &envelope.message)
        }
        Fact::Delivered(other)
        | Fact::Lost {
            envelope: other, ..
        } => Nth::of(other) == Nth::of(envelope),
        _ => false,
    };
    earlier
        .iter()
        .any(is_repeated)
        .then_some(Repetition::Duplicate)
}

/// Returns whether a copy is a retransmission. A script has to duplicate a message before it is lost, but its reader
/// sees the sender repeat it, unless the sender has moved on.
fn is_resent<P: Described>(
    names: &Names<P>,
    earlier: &[Event<P>],
    copy: &Envelope<P::Message>,
) -> bool {
    if !copy.copy || !names.cluster().is_scripted() {
        return false;
    }
    let is_original = |other: &Envelope<P::Message>| !other.copy && Nth::of(other) == Nth::of(copy);
    let mut is_lost = false;
    for event in earlier.iter().rev() {
        match &event.fact {
            Fact::Lost { envelope, .. } => is_lost |= is_original(envelope),
            Fact::Sent(envelope) if is_original(envelope) => return is_lost,
            _ if is_fresh_start(names, event, copy.from) => return false,
            _ => {}
        }
    }
    false
}

/// Returns whether an event ends what a process was doing: it crashes, or starts a ballot.
pub(super) fn is_fresh_start<P: Described>(
    names: &Names<P>,
    event: &Event<P>,
    id: ProcessId,
) -> bool {
    match &event.fact {
        Fact::Crashed { process, .. } => *process == id,
        Fact::Step { process, step } if *process == id => {
            matches!(P::gist(names, id, step), Some(Gist::Starts(..)))
        }
        _ => false,
    }
}

/// Why a process has no use for a reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Disregard {
    /// It already has a quorum in that ballot, which is routine.
    Surplus,
    /// The reply does not count, for example because it is for an abandoned ballot.
    Ignored,
}

/// Returns why the receiver has no use for the reply that the event with this index delivers.
pub(super) fn disregard<P: Described>(
    names: &Names<P>,
    events: &[Event<P>],
    index: usize,
) -> Option<Disregard> {
    let Fact::Delivered(envelope) = &events.get(index)?.fact else {
        return None;
    };
    let Fact::Step { process, step } = &events.get(index + 1)?.fact else {
        return None;
    };
    if P::gist(names, *process, step) != Some(Gist::IgnoresReply) {
        return None;
    }
    // A proposer that is also a learner takes a second step, in which it counts the vote.
    let next = events.get(index + 2).map(|event| &event.fact);
    if matches!(next, Some(Fact::Step { process: other, step }) if other == process && P::summary(step).role == "learner")
    {
        return None;
    }
    let (ballot, _) = P::subject(&envelope.message);
    for event in events[..index].iter().rev() {
        match &event.fact {
            Fact::Crashed { process: id, .. } if id == process => break,
            Fact::Step { process: id, step } if id == process => {
                let summary = P::summary(step);
                if summary.role == "proposer"
                    && summary.quorum.is_some()
                    && summary.ballot == ballot
                {
                    return Some(Disregard::Surplus);
                }
                if matches!(P::gist(names, *id, step), Some(Gist::Starts(..))) {
                    break;
                }
            }
            _ => {}
        }
    }
    Some(Disregard::Ignored)
}
