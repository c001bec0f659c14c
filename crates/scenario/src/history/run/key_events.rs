//! Picks the *key events* of a run, such as proposals, chosen values, faults and violations, and writes their captions.
//! Playback shows these captions if no author has written any for the run.
//!
//! A *stop* is a position at which playback pauses to show a caption. The *cursor* is the position that the user sees.

use crate::base::i18n::sentences;
use crate::base::{Ballot, t};
use crate::protocol::{Invariant, Milestone, Protocol};
use crate::scenario::wording::sentence;
use crate::simulation::{Event, Fact, LossReason, Names};

use super::super::stops::Stops;
use super::Run;

/// The maximum number of key events at which playback stops. The least important are dropped first.
const MAX_STOPS: usize = 24;
/// The maximum number of events that a search for key events examines.
const MAX_SCANNED: usize = 2_000;

/// The kind of a key event, from least to most important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Importance {
    Progress,
    Learning,
    Command,
    Proposal,
    Adoption,
    Choice,
    Fault,
    Violation,
}

/// Returns how important an event is, or `None` if it is not a key event.
pub(super) fn importance<P: Protocol>(fact: &Fact<P>) -> Option<Importance> {
    Some(match fact {
        Fact::Violated { .. } => Importance::Violation,
        // Only the first time that a value is chosen counts, per slot if there is a replicated log. A log chooses a
        // value for every command, so those events rank lower.
        Fact::Chosen {
            before: None, slot, ..
        } => slot.map_or(Importance::Choice, |_| Importance::Command),
        Fact::Step { step, .. } => {
            let step = P::summary(step);
            match (step.milestone, step.name) {
                (Some(Milestone::Contradicted), _) => Importance::Violation,
                (Some(Milestone::Adopted), _) => Importance::Adoption,
                (_, "ballot-started" | "suggested" | "proposed") => Importance::Proposal,
                (_, "command-asked" | "narrated" | "handled") => Importance::Progress,
                // Skip other steps about a slot: the page's table already shows what each server knows about each slot.
                _ if step.slot.is_some() => return None,
                (Some(Milestone::Learned), _) => Importance::Learning,
                // Any other step is a key event only if it completes a quorum.
                _ => step.quorum.map(|_| Importance::Progress)?,
            }
        }
        Fact::Crashed { .. }
        | Fact::Restarted { .. }
        | Fact::Reconfigured { .. }
        | Fact::ClockChanged { .. }
        | Fact::Joined { .. }
        | Fact::Cut { .. }
        | Fact::Healed { .. }
        | Fact::Partitioned { .. }
        | Fact::Duplicated { by_hand: true, .. }
        | Fact::Lost {
            why: LossReason::ByHand,
            ..
        } => Importance::Fault,
        _ => return None,
    })
}

/// Returns whether an event is a fault or its repair.
#[doc(hidden)]
pub fn is_fault<P: Protocol>(fact: &Fact<P>) -> bool {
    importance(fact) == Some(Importance::Fault)
}

impl<P: Protocol> Run<P> {
    /// Returns the caption of the recorded event at `index`. The caption of a violation includes the event that caused
    /// it.
    fn caption_of(&self, index: usize, names: &Names<P>) -> String {
        let events = self.recorded();
        let Fact::Violated { invariant } = events[index].fact else {
            return sentence(names, &events[index].fact);
        };
        // The cause is the latest protocol step, chosen value, crash or restart before the violation, in the same
        // millisecond.
        let earlier = (0..index).rev().map(|it| &events[it]);
        let mut facts = earlier
            .take_while(|it| it.at == events[index].at)
            .map(|it| &it.fact);
        match facts.find(|it| {
            matches!(
                it,
                Fact::Step { .. }
                    | Fact::Chosen { .. }
                    | Fact::Crashed { .. }
                    | Fact::Restarted { .. }
            )
        }) {
            Some(cause) => {
                let verdict = match invariant {
                    Invariant::Agreement => t!("This violates agreement.").into(),
                    _ => t!(
                        "Invariant violated: {violation}",
                        violation = invariant.violation()
                    ),
                };
                sentences([sentence(names, cause), verdict])
            }
            None => sentence(names, &events[index].fact),
        }
    }

    /// Returns the caption of the latest key event that is a milestone or more than routine progress.
    #[doc(hidden)]
    pub fn milestone_caption(&self, names: &Names<P>) -> Option<String> {
        let events = self.events();
        let is_milestone = |&index: &usize| match &events[index].fact {
            Fact::Step { step, .. } if P::summary(step).milestone.is_some() => true,
            fact => importance(fact) > Some(Importance::Progress),
        };
        let mut recent = (0..events.len()).rev().take(MAX_SCANNED);
        Some(self.caption_of(recent.find(is_milestone)?, names))
    }

    /// Returns the ballot of the latest key event that has one.
    #[doc(hidden)]
    pub fn key_ballot(&self) -> Option<Ballot> {
        let recent = self.events().iter().rev().take(MAX_SCANNED);
        let mut key_events = recent.filter(|event| importance(&event.fact).is_some());
        key_events.find_map(|event| match &event.fact {
            Fact::Chosen { vote, .. } => Some(vote.ballot),
            Fact::Step { step, .. } => P::summary(step).ballot,
            _ => None,
        })
    }

    /// Returns one caption for the events between step `steps` and the cursor. It describes a violation of agreement,
    /// or else the latest key event, or else the first event for which `is_notable` is true.
    #[doc(hidden)]
    pub fn caption_since(
        &self,
        steps: u64,
        names: &Names<P>,
        is_notable: &dyn Fn(&Fact<P>) -> bool,
    ) -> Option<String> {
        let events = self.events();
        let start = self.recording.events_at(steps);
        let mut indices = start.max(events.len().saturating_sub(MAX_SCANNED))..events.len();
        let rank = |&index: &usize| {
            let Event { fact, at, .. } = &events[index];
            (
                matches!(
                    fact,
                    Fact::Violated {
                        invariant: Invariant::Agreement
                    }
                ),
                *at,
            )
        };
        // Once two values are chosen, message losses no longer count as key events, because they explain nothing.
        let is_split = self.cluster().failure(Invariant::Agreement).is_some();
        let is_key = |fact: &Fact<P>| {
            importance(fact).is_some() && !(is_split && matches!(fact, Fact::Lost { .. }))
        };
        let key_events = indices.clone().filter(|&it| is_key(&events[it].fact));
        let index = key_events
            .max_by_key(rank)
            .or_else(|| indices.find(|&it| is_notable(&events[it].fact)));
        index.map(|it| self.caption_of(it, names))
    }

    /// Returns the longest caption of a key event, among the first 2,000 recorded events.
    #[doc(hidden)]
    pub fn longest_caption(&self, names: &Names<P>) -> Option<String> {
        let events = self.recorded().iter().take(MAX_SCANNED).enumerate();
        let key_events = events.filter(|(_, event)| importance(&event.fact).is_some());
        key_events
            .map(|(index, _)| self.caption_of(index, names))
            .max_by_key(String::len)
    }

    /// Adds a stop for each of the most important recorded key events between `stops.start` and `stops.end`.
    #[doc(hidden)]
    pub fn with_key_events(&self, mut stops: Stops, names: &Names<P>) -> Stops {
        let mut found = Vec::new();
        for (index, event) in self.recorded().iter().enumerate() {
            let Some(rank) = importance(&event.fact) else {
                continue;
            };
            let moment = self.recording.at_event(index, self.end());
            // A step gets at most one stop, for its most important event.
            match found.last_mut().filter(|(_, at, _)| *at == moment) {
                Some(last) if last.0 < rank => *last = (rank, moment, index),
                None if stops.shows(moment) => found.push((rank, moment, index)),
                _ => {}
            }
            // Drop the least important stop, and the latest of those in a tie.
            if found.len() > MAX_STOPS {
                let ranks = found.iter().enumerate().rev();
                let least = ranks.min_by_key(|(_, (rank, ..))| *rank);
                found.remove(least.map_or(0, |(index, _)| index));
            }
        }
        for (_, moment, index) in found {
            let caption = [String::new(), self.caption_of(index, names)];
            stops.add(caption, Some(moment), Vec::new());
        }
        stops
    }
}
