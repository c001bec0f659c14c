//! How a run stands after so many events, and how it ended, in a sentence.

use crate::history::Run;
use crate::protocol::Invariant;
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
    /// Each choice: the number of its event, and the value.
    choices: Vec<(usize, String)>,
    /// Each invariant that was broken, likewise.
    broken: Vec<(usize, Invariant)>,
    events: usize,
}

impl Outcome {
    /// Of a run that has been played to its end.
    pub fn of(run: &Run) -> Self {
        let names = Names::new(&run.scenario().setup, run.cluster()).knowing(run.values());
        let (mut choices, mut broken) = (Vec::new(), Vec::new());
        for (index, event) in run.recorded().iter().enumerate() {
            match &event.fact {
                Fact::Chosen { vote, .. } => choices.push((index, names.value_text(vote.value))),
                Fact::Violated { invariant } => broken.push((index, *invariant)),
                _ => {}
            }
        }
        Self {
            choices,
            broken,
            events: run.recorded().len(),
        }
    }

    /// How things stand after so many events.
    pub fn after(&self, events: usize) -> Standing {
        let chosen = self.choices.iter().filter(|(index, _)| *index < events);
        let chosen: Vec<&str> = chosen.map(|(_, value)| &**value).collect();
        let mut values: Vec<String> = Vec::new();
        for value in &chosen {
            let quoted = format!("“{value}”");
            if !values.contains(&quoted) {
                values.push(quoted);
            }
        }
        let broken = self.broken.iter().find(|(index, _)| *index < events);
        let mut says = match (&*values, chosen.len()) {
            ([], _) if events >= self.events => "No value is chosen.".into(),
            ([], _) => "Nothing is chosen yet.".into(),
            ([value], 1) => format!("{value} is chosen."),
            ([value], 2) => format!("One value: {value}, chosen twice."),
            ([value], times) => format!("One value: {value}, chosen {times} times."),
            ([one, other], _) => format!("Two values chosen: {one} and {other}."),
            (all, _) => format!("{} values chosen: {}.", all.len(), all.join(", ")),
        };
        // Two values say themselves what is wrong.
        if let (Some((_, invariant)), 0..=1) = (broken, values.len()) {
            says += &format!(" Invariant violated: {}.", invariant.name());
        }
        Standing {
            wrong: broken.is_some(),
            chosen: !values.is_empty(),
            says,
        }
    }
}
