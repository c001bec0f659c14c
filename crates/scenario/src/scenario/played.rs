//! A run that was played to its end.

use std::ops::RangeInclusive;

use crate::protocol::AnyMessage;
use crate::simulation::{Cluster, Event, Fact, Millis, Names, Phrase, is_blank};

use super::{Asked, Expect, Expected, Limit, Narration, PlayError, Scenario};

/// A run that was played: its scenario, all that happened, and the cluster at its end.
#[derive(Clone, Debug)]
pub struct Played {
    scenario: Scenario,
    cluster: Cluster,
    events: Vec<Event>,
    /// From when to when a sequence diagram goes.
    part: RangeInclusive<Millis>,
    narration: Option<Narration>,
}

impl Played {
    /// Plays a scenario to its end.
    ///
    /// # Errors
    /// If its setup is unsound, or a limit comes before the end.
    pub fn of(scenario: Scenario) -> Result<Self, PlayError> {
        Self::within(Limit::default(), scenario)
    }

    /// The same with another limit.
    ///
    /// # Errors
    /// If its setup is unsound, or the limit comes before the end.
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
            narration: None,
        })
    }

    /// Plays a scenario up to this time, with what somebody asked for while it ran. If the run had
    /// ended by itself, the scenario keeps its own end.
    ///
    /// What the scenario expects is what has come out, unless nobody asked for anything and its own
    /// expectations are met.
    ///
    /// # Errors
    /// If its setup is unsound, or the limit comes before the end.
    pub fn with(
        limit: Limit,
        mut scenario: Scenario,
        given: Vec<Asked>,
        end: Millis,
    ) -> Result<Self, PlayError> {
        let touched = !given.is_empty();
        // What the scenario had somebody ask for comes after what was really asked before it.
        let mut asked = given;
        asked.append(&mut scenario.asked);
        // Of equal moments what was really asked for comes first: the sort keeps the order.
        asked.sort_by_cached_key(|asked| (asked.at.0, asked.after));
        scenario.asked = asked;
        // Whoever joined only on another line has no part in this one.
        scenario.settle_unscripted(&|_| false);
        let planned = std::mem::replace(&mut scenario.until, end);
        let mut played = Self::within(limit, scenario)?;
        // It has come to rest by then, and the end that its author wanted comes out the same.
        if played.cluster.next_due().is_none() && planned >= end {
            played.scenario.until = planned;
        }
        let missed = played.scenario.expect.missed(&played.cluster);
        Ok(match touched || !missed.is_empty() {
            true => played.expected(),
            false => played,
        })
    }

    /// The same, with a sequence diagram of what happened in this part of it only, both ends
    /// included. The other formats have all of it.
    pub fn part(self, part: RangeInclusive<Millis>) -> Self {
        Self { part, ..self }
    }

    /// The same with an author's notes, which animations and the exported scenario carry. Their title becomes the
    /// scenario's.
    pub fn narrated(mut self, mut narration: Option<Narration>) -> Self {
        if let Some(narration) = &mut narration {
            self.scenario.notes.clear();
            let title = std::mem::take(&mut narration.title);
            if !is_blank(&title) {
                self.scenario.title = title;
            }
        }
        Self { narration, ..self }
    }

    /// The author's notes.
    pub fn narration(&self) -> Option<&Narration> {
        self.narration.as_ref()
    }

    /// The scenario.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// The cluster at the end.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// All that happened.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    /// The same, with a scenario that expects what has come out.
    pub fn expected(mut self) -> Self {
        let chosen = self.cluster.chosen();
        let failed = self.cluster.invariants();
        // What broke first explains the others.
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

    /// From when to when a sequence diagram goes.
    #[doc(hidden)]
    pub fn shown_part(&self) -> &RangeInclusive<Millis> {
        &self.part
    }

    /// A moment of the run in words.
    #[doc(hidden)]
    pub fn moment(&self, at: u64) -> String {
        self.cluster.moment(Millis(at))
    }

    #[doc(hidden)]
    pub fn names(&self) -> Names<'_> {
        Names::new(&self.scenario.setup, &self.cluster)
    }

    /// What happened, as a sentence.
    #[inline(never)]
    #[doc(hidden)]
    pub fn describe(&self, fact: &Fact) -> String {
        self.names().fact(fact).to_string()
    }

    /// A message as the papers write it.
    #[doc(hidden)]
    pub fn message(&self, message: &AnyMessage) -> String {
        Phrase(vec![self.names().message(message)]).to_string()
    }

    /// What the run is called.
    #[doc(hidden)]
    pub fn title(&self) -> &str {
        let Scenario { title, id, .. } = &self.scenario;
        let named = [title, id].into_iter().find(|name| !is_blank(name));
        named.map_or("A run of Paxos", |name| name)
    }
}
