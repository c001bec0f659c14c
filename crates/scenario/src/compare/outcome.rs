//! How a run stands after so many events, and how it ended, in a sentence.

use crate::history::Run;
use crate::protocol::{Invariant, Protocol};
use crate::simulation::{Fact, Names};

/// How a run stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Standing {
    /// Whether something has happened that Paxos never lets happen.
    pub wrong: bool,
    /// Whether a value is chosen.
    pub chosen: bool,
    /// The sentence.
    pub says: String,
}

/// All that a run comes to.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Each choice: the number of its event, the value, and its slot if there is a replicated log.
    choices: Vec<(usize, String, Option<u32>)>,
    /// The number of each event that chose a slot for the first time.
    slots: Vec<usize>,
    /// Each invariant that was broken, likewise.
    broken: Vec<(usize, Invariant)>,
    events: usize,
}

impl Outcome {
    /// Of a run that has been played to its end.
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

    /// How things stand after so many events.
    pub fn after(&self, events: usize) -> Standing {
        let so_far = || self.choices.iter().filter(|(index, ..)| *index < events);
        let broken = self.broken.iter().find(|(index, _)| *index < events);
        // The choices of a replicated log compete only within a slot. The event before a violation of agreement is the
        // second choice in one.
        let disputed = self
            .broken
            .iter()
            .find(|(index, invariant)| *index < events && *invariant == Invariant::Agreement);
        let slot = disputed.and_then(|(at, _)| so_far().rfind(|(index, ..)| index < at)?.2);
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
            ([], _) if slots == 1 => "One slot is chosen.".into(),
            ([], _) if slots > 0 => {
                format!("{slots} slots are chosen, each with one command.")
            }
            ([], _) if events >= self.events => "No value is chosen.".into(),
            ([], _) => "Nothing is chosen yet.".into(),
            ([value], 1) => format!("{value} is chosen."),
            ([value], 2) => format!("One value: {value}, chosen twice."),
            ([value], times) => format!("One value: {value}, chosen {times} times."),
            ([one, other], _) => format!("Two values chosen: {one} and {other}."),
            (all, _) => format!("{} values chosen: {}.", all.len(), all.join(", ")),
        };
        let is_chosen = |slot| so_far().any(|(.., its)| *its == Some(slot));
        let last = so_far().filter_map(|(.., slot)| *slot).max();
        if let Some(slot) = slot {
            says = format!("Slot {slot}: {says}");
        } else if let Some(last) = last.filter(|last| *last as usize > slots)
            && let Some(gap) = (1..last).rfind(|slot| !is_chosen(*slot))
        {
            says += &format!(" Slot {gap} is a gap.");
        }
        // Two values say themselves what is wrong.
        if let (Some((_, invariant)), 0..=1) = (broken, values.len()) {
            let violated = format!("Invariant violated: {}.", invariant.name());
            says = match slots {
                0 => format!("{says} {violated}"),
                _ => format!("{violated} {}", invariant.violation()),
            };
        }
        Standing {
            wrong: broken.is_some(),
            chosen: so_far().next().is_some(),
            says,
        }
    }
}
