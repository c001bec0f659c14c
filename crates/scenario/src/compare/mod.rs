//! Two runs at the same times: where they part, what differs at an instant, and how each stands.
//!
//! Runs are compared by what can be read of them: by the names of processes and the texts of values. So
//! two branches, two runs of different clusters, and a run with and without a rule are all compared in
//! one way, and a process that is only in one of them differs.

mod differing;
mod outcome;
mod parting;
mod rule;

use crate::history::Run;
use crate::protocol::{Any, AnyMutation, Mutation, Protocol};
use crate::scenario::limits;
use crate::simulation::{Millis, SetupError};

use outcome::Outcome;

pub use differing::differing;
pub use outcome::Standing;
pub use parting::Parting;

/// One of the two.
#[derive(Clone, Debug)]
pub struct Side<P: Protocol = Any> {
    /// The run, played to its end, or as far as its scenario goes.
    pub run: Run<P>,
    /// What it is, in a few words.
    pub name: String,
    /// What to expect of it; may be empty.
    pub title: String,
    outcome: Outcome,
}

impl<P: Protocol + 'static> Side<P> {
    /// A run under a name. What has not happened in it yet is let happen, so that its end can be seen.
    pub fn new(run: Run<P>, name: String, title: String) -> Self {
        // What a link may cost, so that nobody is kept waiting.
        Self::within(run, name, title, limits::LINK_EVENTS)
    }

    /// The same, if what is still to happen costs no more than this.
    fn within(mut run: Run<P>, name: String, title: String, most: u64) -> Self {
        run.seek_event(usize::MAX);
        let until = run.scenario().until;
        let most = run.work() + run.affordable(most);
        while run.next_due().is_some_and(|due| due <= until) && run.work() < most && run.step() {}
        Self {
            outcome: Outcome::of(&run),
            run,
            name,
            title,
        }
    }

    /// Returns how things stand after so many events.
    pub fn standing(&self, events: usize) -> Standing {
        self.outcome.after(events)
    }

    /// Returns when the last thing happened.
    fn end(&self) -> Millis {
        let last = self.run.recorded().last();
        last.map_or(Millis(0), |event| event.at)
    }
}

/// Two runs beside each other.
#[derive(Clone, Debug)]
pub struct Comparison<P: Protocol = Any> {
    /// The left one and the right one.
    pub sides: [Side<P>; 2],
    /// The rule that is kept on one side and broken on the other, if that is what is compared.
    pub rule: Option<Mutation>,
    /// The same for a rule of any protocol; `rule` has only those of single-decree Paxos.
    pub any_rule: Option<AnyMutation>,
    /// Where they part; `None` if the same happens in both.
    pub parting: Option<Parting>,
    /// When the last thing happens in the longer one.
    pub end: Millis,
}

impl<P: Protocol + 'static> Comparison<P> {
    /// Compares two runs, or two lines of one.
    pub fn new(sides: [Side<P>; 2]) -> Self {
        let end = sides[0].end().max(sides[1].end());
        Self {
            parting: Parting::of(&sides[0].run, &sides[1].run),
            sides,
            rule: None,
            any_rule: None,
            end,
        }
    }

    /// Returns a moment of both in words: "120 ms", or "act 3" if the network is in hand.
    pub fn moment(&self, at: Millis) -> String {
        self.sides[0].run.cluster().moment(at)
    }

    /// Returns when the last thing happened before this time, in either; the beginning if nothing did.
    pub fn moment_before(&self, time: Millis) -> Millis {
        let last = |side: &Side<P>| {
            let recorded = side.run.recorded();
            let mut times = recorded.iter().rev().map(|event| event.at);
            times.find(|&at| at < time)
        };
        let times = self.sides.iter().filter_map(last);
        times.max().unwrap_or_default()
    }

    /// Returns the same with the sides swapped.
    pub fn swapped(mut self) -> Self {
        self.sides.swap(0, 1);
        if let Some(parting) = &mut self.parting {
            parting.says.swap(0, 1);
        }
        self
    }
}

impl Comparison {
    /// Compares the shown line of a run as it goes with a rule, which is on the left, and without it.
    ///
    /// # Errors
    /// If the protocol of the run has no such rule.
    pub fn of_rule(run: &Run, rule: Mutation) -> Result<Self, SetupError> {
        Self::of_any_rule(run, rule.into())
    }

    /// The same for a rule of any protocol. Where protocols share the name of a rule, the run's own is meant.
    ///
    /// # Errors
    /// If the protocol of the run has no such rule.
    pub fn of_any_rule(run: &Run, rule: AnyMutation) -> Result<Self, SetupError> {
        let own = run.scenario().setup.protocol.rule_named(rule.name());
        Self::of_rule_within(run, own.unwrap_or(rule), limits::LINK_EVENTS)
    }

    fn of_rule_within(run: &Run, rule: AnyMutation, most: u64) -> Result<Self, SetupError> {
        let (run, other) = (run.clone(), rule::toggled(run, rule)?);
        let (kept, broken) = match run.scenario().setup.has_rule(rule) {
            true => (other, run),
            false => (run, other),
        };
        let (with, without) = rule::titles(rule);
        Ok(Self {
            rule: rule.single(),
            any_rule: Some(rule),
            ..Self::new([
                Side::within(kept, "With the rule".into(), with.into(), most),
                Side::within(broken, "Without it".into(), without.into(), most),
            ])
        })
    }

    /// Returns the single-decree rule that has the most to show in a run: see [`Comparison::most_telling`].
    pub fn telling_rule(run: &Run) -> Mutation {
        let rule = Self::most_telling(run).single();
        rule.unwrap_or(Mutation::PromiseHidesVote)
    }

    /// Returns the rule that has the most to show in a run: one that is broken there, one without which something goes
    /// wrong, or else one without which anything differs.
    pub fn most_telling(run: &Run) -> AnyMutation {
        let setup = &run.scenario().setup;
        // All of them are tried, so each gets a share.
        let most = limits::LINK_EVENTS / 10;
        let tells = |rule: &AnyMutation| match Self::of_rule_within(run, *rule, most) {
            Ok(both) if both.sides[1].standing(usize::MAX).wrong => 3,
            Ok(both) if both.parting.is_some() => 2,
            Ok(_) => 1,
            Err(_) => 0,
        };
        // `max_by_key` returns the last of equals, and the first is wanted.
        let telling = || setup.possible_rules().into_iter().rev().max_by_key(tells);
        let rule = setup.rules().first().copied().or_else(telling);
        rule.unwrap_or(Mutation::PromiseHidesVote.into())
    }
}

#[cfg(test)]
mod tests;
