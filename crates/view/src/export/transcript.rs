//! A read-only view of a run of any protocol, from which the Mermaid diagram and the ShiViz log are written.

use std::ops::RangeInclusive;

use crate::base::Phrase;
use crate::protocol::Any;
use crate::scenario::Played;
use crate::simulation::{Cluster, Event, Fact, Millis, Names, Setup};
use crate::view::description::Described;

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
