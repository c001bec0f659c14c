//! What the runs of a test have not reached or could not check. A pass says nothing about those parts of a program.

use super::activity::Activity;
use super::world::{MAX_TICKS, World};
use crate::property::Property;
use crate::reply::{Traits, Unreached};
use crate::words::{count, list};

/// The most functions that a sentence names.
const MAX_NAMED: usize = 8;
/// Shorter runs have no room for the two or three ballots that most bugs need.
const MIN_STEPS_PER_RUN: u64 = 30;

#[derive(Default)]
pub struct Gaps {
    /// The functions that have not run, or `None` before the first run.
    pub unreached: Option<Vec<Unreached>>,
    /// The number of processes in each cluster that has run.
    pub sizes: Vec<usize>,
    unchecked: Option<String>,
    /// The runs whose commands had too many possible orders, and those that had too many ticks.
    unordered: u64,
    cut_short: u64,
    /// The long runs that ended because a handler sent too many messages.
    pub bursts: u64,
}

/// Returns why the runs could not have violated a property, if that is so.
pub fn why_unexercised(
    property: Property,
    activity: &Activity,
    traits: Traits,
) -> Option<&'static str> {
    Some(match property {
        Property::Agreement if !traits.uses_learn && traits.hides_commit => {
            "the program's own `commit` hides the one that records a slot. Rename it"
        }
        Property::Agreement if !traits.uses_learn && !traits.uses_commit => {
            "the program never calls `learn` or `commit`"
        }
        Property::Agreement if traits.uses_learn && activity.most_values == 1 => {
            "no run has proposed two values"
        }
        Property::Agreement if activity.comparisons == 0 => {
            "nothing was learned or committed a second time"
        }
        Property::Validity if activity.learned == 0 => "no value was learned",
        Property::Assertion if activity.assertions == 0 => "no run has reached an `assert`",
        Property::Linearizability if traits.hides_reply => {
            "no client was answered: the program's own `reply` hides the one that answers clients. Rename it"
        }
        Property::Linearizability if !traits.uses_reply => {
            "no client was answered: the program never calls `reply`"
        }
        Property::Linearizability if activity.replies == 0 => "no client was answered",
        Property::Linearizability if activity.results == 0 => {
            "no reply had a number or `null` as its result"
        }
        _ => return None,
    })
}

impl Gaps {
    pub fn of(world: &World) -> Self {
        Self {
            unreached: None,
            bursts: 0,
            sizes: vec![world.processes.len()],
            unchecked: world.monitor.unchecked.clone(),
            unordered: world.monitor.is_order_unknown.into(),
            cut_short: (world.ticks >= MAX_TICKS).into(),
        }
    }

    pub fn add(&mut self, other: Self) {
        match (&mut self.unreached, other.unreached) {
            (Some(known), Some(others)) => {
                known.retain(|function| others.iter().any(|other| other.number == function.number))
            }
            (known, others) => *known = known.take().or(others),
        }
        for size in other.sizes {
            if !self.sizes.contains(&size) {
                self.sizes.push(size);
            }
        }
        self.unchecked = self.unchecked.take().or(other.unchecked);
        self.unordered += other.unordered;
        self.cut_short += other.cut_short;
        self.bursts += other.bursts;
    }

    /// Returns whether idle timers have ended most runs before they could do much.
    pub fn is_starved(&self, activity: &Activity) -> bool {
        2 * self.cut_short > activity.runs && activity.steps < MIN_STEPS_PER_RUN * activity.runs
    }

    /// Returns the functions that have never run, without those inside them.
    pub fn functions(&self) -> Vec<Unreached> {
        let all = self.unreached.as_deref().unwrap_or_default();
        all.iter()
            .filter(|function| all.iter().all(|other| Some(other.number) != function.outer))
            .cloned()
            .collect()
    }

    pub fn sentences(
        &self,
        properties: &[Property],
        activity: &Activity,
        traits: Traits,
    ) -> Vec<String> {
        let is_expected = |property: &&Property| match property {
            Property::Assertion => traits.uses_assert,
            Property::Validity => traits.uses_learn,
            _ => true,
        };
        let unexercised = |&property: &Property| {
            Some(format!(
                "Nothing has exercised {}, because {}.",
                property.name(),
                why_unexercised(property, activity, traits)?
            ))
        };
        let mut sentences = Vec::from_iter(
            properties
                .iter()
                .filter(is_expected)
                .filter_map(unexercised),
        );
        if let Some(reply) = &self.unchecked {
            sentences.push(format!(
                "Results such as {reply} were not checked, and count as success. To have them checked, reply with \
                 what `apply` returns."
            ));
        }
        let functions = self.functions();
        let named = |Unreached { name, line, .. }: &Unreached| {
            if name.is_empty() {
                format!("a function in line {line}")
            } else {
                format!("`{name}` (line {line})")
            }
        };
        let mut names = Vec::from_iter(functions.iter().take(MAX_NAMED).map(named));
        names.extend(
            (functions.len() > MAX_NAMED).then(|| format!("{} more", functions.len() - MAX_NAMED)),
        );
        sentences.extend((!names.is_empty()).then(|| format!("Never ran: {}.", list(&names))));
        sentences.extend((activity.longest_log > 0).then(|| {
            format!(
                "The longest log had {}.",
                count(activity.longest_log, "entry", "entries")
            )
        }));
        for (runs, what) in [
            (
                self.bursts,
                "ended early, when a long log made one handler send over 256 messages",
            ),
            (
                self.unordered,
                "had too many concurrent commands to decide linearizability",
            ),
            (
                self.cut_short,
                "ended early, after thousands of idle timers (fewer ticks per timeout would help)",
            ),
        ] {
            sentences.extend((runs > 0).then(|| format!("{} {what}.", count(runs, "run", "runs"))));
        }
        sentences
    }
}
