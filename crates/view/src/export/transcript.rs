//! A read-only view of a run of any protocol, from which the Mermaid diagram and the ShiViz log are written.

use std::ops::RangeInclusive;

use crate::base::Phrase;
use crate::protocol::Any;
use crate::scenario::Played;
use crate::simulation::{Cluster, Event, Fact, Millis, Names, Setup};
use crate::view::description::Described;
use crate::view::gist::Gist;

/// The events of a run, and the cluster at its end.
pub struct Transcript<'a, P: Described = Any> {
    pub(super) title: String,
    pub(super) names: Names<'a, P>,
    pub(super) cluster: &'a Cluster<P>,
    pub(super) events: &'a [Event<P>],
    /// The time range that a sequence diagram shows.
    pub(super) part: RangeInclusive<Millis>,
}

impl<'a> Transcript<'a> {
    pub(super) fn of(played: &'a Played) -> Self {
        Self {
            part: played.shown_part().clone(),
            ..Self::new(
                &played.shown_title(),
                played.names(),
                played.cluster(),
                played.events(),
            )
        }
    }
}

impl<'a, P: Described> Transcript<'a, P> {
    /// Creates a transcript that shows the whole run.
    pub fn new(
        title: &str,
        names: Names<'a, P>,
        cluster: &'a Cluster<P>,
        events: &'a [Event<P>],
    ) -> Self {
        let part = Millis(0)..=Millis(u64::MAX);
        Self {
            title: title.into(),
            names,
            cluster,
            events,
            part,
        }
    }

    pub(super) fn setup(&self) -> &'a Setup {
        self.names.setup()
    }

    pub(super) fn moment(&self, at: u64) -> String {
        self.cluster.moment(Millis(at))
    }

    pub(super) fn describe(&self, fact: &Fact<P>) -> String {
        self.names.fact(fact).to_string()
    }

    pub(super) fn message(&self, message: &P::Message) -> String {
        Phrase(vec![self.names.message(message)]).to_string()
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
