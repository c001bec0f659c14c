//! Summarizes the outcome of a run in a sentence, after any number of its events.

use crate::base::i18n::{add_sentence, sentences};
use crate::base::t;
use crate::history::Run;
use crate::protocol::{Invariant, Protocol};
use crate::simulation::{Fact, Names};

/// The outcome of a run so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standing {
    /// Whether an invariant has been violated.
    pub wrong: bool,
    /// Whether a value is chosen.
    pub chosen: bool,
    /// A summary for the user, such as "“Hello” is chosen."
    pub says: String,
}

/// The chosen values and violated invariants of a whole run, from which a [`Standing`] can be computed for any prefix.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Each time a value was chosen: the index of the event, the value's text, and its slot if there is a replicated
    /// log.
    choices: Vec<(usize, String, Option<u32>)>,
    /// For each slot that has a chosen value, the index of the event that first chose one.
    slots: Vec<usize>,
    /// Each violated invariant, with the index of its event.
    broken: Vec<(usize, Invariant)>,
    /// The number of events up to the end of the comparison.
    pub events: usize,
}

impl Outcome {
    /// Collects the outcome of a run that has been played to its end.
    pub fn of(run: &Run<impl Protocol + 'static>) -> Self {
        let names = Names::new(&run.scenario().setup, run.cluster()).knowing(run.values());
        let (mut choices, mut slots, mut broken) = (Vec::new(), Vec::new(), Vec::new());
        for (index, event) in run.recorded().iter().enumerate() {
            match &event.fact {
                Fact::Chosen {
                    vote, slot, before, ..
                } => {
                    choices.push((index, names.value_text(vote.value), *slot));
                    slots.extend((slot.is_some() && before.is_none()).then_some(index));
                }
                Fact::Violated { invariant } => broken.push((index, *invariant)),
                _ => {}
            }
        }
        Self {
            choices,
            slots,
            broken,
            events: run.recorded().len(),
        }
    }

    /// Returns the index of the last event that chose a value or violated an invariant.
    pub fn last_change(&self) -> Option<usize> {
        let choice = self.choices.last().map(|(index, ..)| *index);
        choice.max(self.broken.last().map(|(index, _)| *index))
    }

    /// Returns the outcome after the first `events` events.
    pub fn after(&self, events: usize) -> Standing {
        let so_far = || self.choices.iter().filter(|(index, ..)| *index < events);
        let broken = self.broken.iter().find(|(index, _)| *index < events);
        // In a replicated log, chosen values conflict only within a slot. The disputed slot is the last one in which a
        // value was chosen before agreement was violated.
        let disputed = self
            .broken
            .iter()
            .find(|(index, invariant)| *index < events && *invariant == Invariant::Agreement);
        let slot = disputed.and_then(|(at, _)| so_far().rfind(|(index, ..)| index < at)?.2);
        // This selects the values chosen in the disputed slot, or all chosen values if there is no replicated log. For
        // a replicated log without a conflict, it selects nothing.
        let chosen = so_far().filter(|(.., its)| *its == slot);
        let chosen: Vec<&str> = chosen.map(|(_, value, _)| &**value).collect();
        let slots = self.slots.partition_point(|index| *index < events);
        let mut values: Vec<String> = Vec::new();
        for value in &chosen {
            let quoted = format!("“{value}”");
            if !values.contains(&quoted) {
                values.push(quoted);
            }
        }
        let mut says = match (&*values, chosen.len()) {
            ([], _) if slots == 1 => t!("One slot is chosen.").into(),
            ([], _) if slots > 0 => t!(
                "{count} slot is chosen, with one command."
                    | "{count} slots are chosen, each with one command.",
                count = slots
            ),
            ([], _) if events >= self.events => t!("No value is chosen.").into(),
            ([], _) => t!("Nothing is chosen yet.").into(),
            ([value], 1) => t!("{value} is chosen."),
            ([value], 2) => t!("One value: {value}, chosen twice."),
            ([value], count) => t!("One value: {value}, chosen {count} time."
                | "One value: {value}, chosen {count} times."),
            ([one, other], _) => t!("Two values chosen: {one} and {other}."),
            (all, _) => t!(
                "{count} value chosen: {values}." | "{count} values chosen: {values}.",
                count = all.len(),
                values = all.join(", ")
            ),
        };
        // Slots count from 1, so there is a gap if the highest chosen slot exceeds the number of chosen slots.
        let is_chosen = |slot| so_far().any(|(.., its)| *its == Some(slot));
        let last = so_far().filter_map(|(.., slot)| *slot).max();
        if let Some(slot) = slot {
            says = t!("Slot {slot}: {outcome}", outcome = says);
        } else if let Some(last) = last.filter(|last| *last as usize > slots)
            && let Some(gap) = (1..last).rfind(|slot| !is_chosen(*slot))
        {
            add_sentence(&mut says, &t!("Slot {slot} is a gap.", slot = gap));
        }
        // If two values are chosen, the sentence already shows the violation. Otherwise describe it.
        if let (Some((_, invariant)), 0..=1) = (broken, values.len()) {
            let violation = invariant.violation().into();
            says = match slots {
                0 => sentences([says, violation]),
                _ => violation,
            };
        }
        Standing {
            wrong: broken.is_some(),
            chosen: so_far().next().is_some(),
            says,
        }
    }
}
