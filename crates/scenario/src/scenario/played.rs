//! [`Played`]: a scenario that was *played* (simulated) to its end, with all of its events. Exported files are
//! generated from it.

use std::ops::RangeInclusive;

use crate::base::i18n::translate;
use crate::base::mark;
use crate::protocol::AnyMessage;
use crate::scenario::Authoring;
use crate::simulation::{Cluster, Event, Fact, Millis, Names, Phrase, is_blank};

use super::{Asked, Expect, Expected, Limit, Narration, PlayError, Scenario, View};

const UNTITLED: &str = mark!("A run of Paxos");

/// A finished run: its scenario, all of its events, and the final state of the cluster.
#[derive(Clone, Debug)]
pub struct Played {
    scenario: Scenario,
    cluster: Cluster,
    events: Vec<Event>,
    /// The time range that a sequence diagram shows.
    part: RangeInclusive<Millis>,
    authoring: Authoring,
}

impl Played {
    /// Plays a scenario to its end.
    ///
    /// # Errors
    /// Fails if the setup is invalid, or the run reaches the default limit before its end.
    pub fn of(scenario: Scenario) -> Result<Self, PlayError> {
        Self::within(Limit::default(), scenario)
    }

    /// Like [`Played::of`], with a custom limit.
    ///
    /// # Errors
    /// Fails if the setup is invalid, or the run reaches the limit before its end.
    pub fn within(limit: Limit, scenario: Scenario) -> Result<Self, PlayError> {
        let mut events = Vec::new();
        let keep = |_: &Cluster, more: &[Event]| events.extend_from_slice(more);
        let (cluster, reached) = scenario.play_within(limit, keep)?;
        if let Some(reached) = reached {
            return Err(PlayError::Limit(reached));
        }
        Ok(Self {
            scenario,
            cluster,
            events,
            part: Millis(0)..=Millis(u64::MAX),
            authoring: Authoring::default(),
        })
    }

    /// Adds the user commands `given` to a scenario, and plays it up to `end`. If no step is pending by then, the
    /// scenario keeps its own later end time.
    ///
    /// The scenario's expectations are set to the actual outcome, unless `given` is empty and the original expectations
    /// are met.
    ///
    /// # Errors
    /// Fails if the setup is invalid, or the run reaches the limit before its end.
    pub fn with(
        limit: Limit,
        mut scenario: Scenario,
        given: Vec<Asked>,
        end: Millis,
    ) -> Result<Self, PlayError> {
        let touched = !given.is_empty();
        // Merge the new commands with those that the scenario has already recorded.
        let mut asked = given;
        asked.append(&mut scenario.asked);
        // The sort is stable, so a new command precedes a recorded one at the same point.
        asked.sort_by_cached_key(|asked| (asked.at.0, asked.after));
        scenario.asked = asked;
        // Remove the processes that never join in this scenario. They are in the setup only because they joined on
        // another branch of the user's run.
        scenario.settle_unscripted(&|_| false);
        let planned = std::mem::replace(&mut scenario.until, end);
        let mut played = Self::within(limit, scenario)?;
        // If no step is pending, restore the scenario's later end time, which gives the same events.
        if played.cluster.next_due().is_none() && planned >= end {
            played.scenario.until = planned;
        }
        let missed = played.scenario.expect.missed(&played.cluster);
        Ok(match touched || !missed.is_empty() {
            true => played.expected(),
            false => played,
        })
    }

    /// Restricts sequence diagrams to this time range. Other export formats still show the whole run.
    pub fn part(self, part: RangeInclusive<Millis>) -> Self {
        Self { part, ..self }
    }

    /// Attaches an author's notes (captions), which animations and the exported scenario include. If the narration has
    /// a title, it replaces the scenario's.
    pub fn narrated(mut self, mut narration: Option<Narration>) -> Self {
        if let Some(narration) = &mut narration {
            self.scenario.notes.clear();
            let title = std::mem::take(&mut narration.title);
            if !is_blank(&title) {
                self.scenario.title = title;
            }
        }
        self.authoring.narration = narration;
        self
    }

    /// Like [`Played::narrated`], but with everything that an author can add.
    #[doc(hidden)]
    pub fn authored(mut self, mut authoring: Authoring) -> Self {
        let narration = authoring.narration.take();
        self.authoring = authoring;
        self.narrated(narration)
    }

    /// Overrides the author's view, if `view` is given.
    #[doc(hidden)]
    pub fn with_view(mut self, view: Option<View>) -> Self {
        self.authoring.view = view.or(self.authoring.view);
        self
    }

    /// Returns what the author has added to the scenario.
    #[doc(hidden)]
    pub fn authoring(&self) -> &Authoring {
        &self.authoring
    }

    /// Returns the author's notes, if any.
    pub fn narration(&self) -> Option<&Narration> {
        self.authoring.narration.as_ref()
    }

    /// Returns the scenario that was played.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns the final state of the cluster.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Returns all events of the run.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// Sets the scenario's expectations to the run's actual outcome.
    pub fn expected(mut self) -> Self {
        let chosen = self.cluster.chosen();
        let failed = self.cluster.invariants();
        // Expect only the first violation, since it explains the later ones.
        let first = failed
            .filter_map(|(invariant, failure)| Some((failure?.event, invariant)))
            .min_by_key(|(event, _)| *event);
        self.scenario.expect = Expect {
            chosen: chosen.map_or(Expected::Nothing, |vote| {
                Expected::Just(self.cluster.text(vote.value).clone())
            }),
            learned: Expected::Anything,
            violation: first.map_or(Expected::Nothing, |(_, invariant)| {
                Expected::Just(invariant)
            }),
            ..Expect::default()
        };
        self
    }

    /// Returns the time range that a sequence diagram shows.
    #[doc(hidden)]
    pub fn shown_part(&self) -> &RangeInclusive<Millis> {
        &self.part
    }

    /// Formats a time of the run for display.
    #[doc(hidden)]
    pub fn moment(&self, at: u64) -> String {
        self.cluster.moment(Millis(at))
    }

    #[doc(hidden)]
    pub fn names(&self) -> Names<'_> {
        Names::new(&self.scenario.setup, &self.cluster)
    }

    /// Describes an event as a sentence.
    #[inline(never)]
    #[doc(hidden)]
    pub fn describe(&self, fact: &Fact) -> String {
        self.names().fact(fact).to_string()
    }

    /// Formats a message in the papers' notation, such as `Accept(1.P, Hello)`.
    #[doc(hidden)]
    pub fn message(&self, message: &AnyMessage) -> String {
        Phrase(vec![self.names().message(message)]).to_string()
    }

    /// Returns the scenario's title, or else its id, or else a default.
    #[doc(hidden)]
    pub fn title(&self) -> &str {
        let Scenario { title, id, .. } = &self.scenario;
        let named = [title, id].into_iter().find(|name| !is_blank(name));
        named.map_or(UNTITLED, |name| name)
    }

    /// Like [`Played::title`], in the reader's language unless an author wrote it.
    #[doc(hidden)]
    pub fn shown_title(&self) -> String {
        match [&self.scenario.title, &self.scenario.id].map(|name| is_blank(name)) {
            [false, _] => self.scenario.shown_title(),
            [true, false] => self.scenario.id.clone(),
            [true, true] => translate(UNTITLED).into(),
        }
    }
}
