//! Compares two runs on one time axis, to show what a rule or a fault changes.
//!
//! A [`Comparison`] has two [`Side`]s. They can be two branches of one run, runs of different clusters, or one run with
//! and without a protocol rule. Each side is first played to the end of its scenario, up to a cost limit. The
//! comparison then answers three questions:
//!
//! 1. **Where do the runs diverge?** [`Parting`] walks both event lists in parallel and finds the first pair of events
//!    that differ in time or content.
//! 2. **What differs right now?** [`differing()`] lists the processes and in-flight messages of each run that have no
//!    equal in the other, at the runs' cursors.
//! 3. **What is the outcome?** [`Standing`] sums up a run after a number of events: what is chosen, and whether an
//!    invariant is violated.
//!
//! Process ids and value numbers mean nothing outside their own run, so the comparison matches processes by name and
//! values by text. A process that exists in only one run counts as a difference.
//!
//! # With and without a rule
//!
//! [`Comparison::of_rule`] toggles one rule and replays the run with the same seed, script and user commands. The
//! simulation is deterministic, so both sides have the same events until the rule first matters. The divergence is
//! therefore the first step that the rule affects.

mod differing;
mod divergence;
mod outcome;
mod rule;

use crate::base::t;
use crate::history::{Events, Run};
use crate::protocol::{Any, AnyMutation, Mutation, Protocol};
use crate::scenario::limits;
use crate::simulation::{Millis, SetupError};

use outcome::Outcome;

pub use differing::differing;
pub use divergence::Parting;
pub use outcome::Standing;

/// One of the two runs of a [`Comparison`].
#[derive(Clone, Debug)]
pub struct Side<P: Protocol = Any> {
    /// The run, played until no event is pending, its scenario ends or the limit on its replay cost is reached.
    pub run: Run<P>,
    /// A short label, such as "With the rule".
    pub name: String,
    /// A phrase that describes this side, such as "promises report votes". May be empty.
    pub title: String,
    outcome: Outcome,
}

impl<P: Protocol + 'static> Side<P> {
    /// Creates a side, and plays the run to its end so that its outcome is known.
    pub fn new(run: Run<P>, name: String, title: String) -> Self {
        Self::reaching(run, name, title, Millis(0))
    }

    /// Like [`Side::new`], but plays at least to `time`. The user may have played the other side beyond the end of the
    /// scenario, and this one would otherwise seem to stall.
    #[doc(hidden)]
    pub fn reaching(run: Run<P>, name: String, title: String, time: Millis) -> Self {
        // Use the cost limit for replaying a share link, which is low enough that the user does not have to wait.
        Self::within(run, name, title, time, limits::LINK_EVENTS)
    }

    /// Like [`Side::reaching`], but stops playing once the run's `work` has grown by `max_work`. Work is the cost of a
    /// replay: the number of events, plus a surcharge for expensive operations.
    fn within(mut run: Run<P>, name: String, title: String, time: Millis, max_work: u64) -> Self {
        run.seek_event(usize::MAX);
        let until = run.scenario().until.max(time);
        let max_work = run.work() + run.affordable(max_work);
        while run.next_due().is_some_and(|due| due <= until) && run.work() < max_work && run.step()
        {
        }
        Self {
            outcome: Outcome::of(&run),
            run,
            name,
            title,
        }
    }

    /// Returns the outcome of the run after its first `events` events.
    pub fn standing(&self, events: usize) -> Standing {
        self.outcome.after(events)
    }

    /// Returns the events up to the end of the comparison.
    #[doc(hidden)]
    pub fn events(&self) -> Events<'_, P> {
        self.run.recorded().range(0..self.outcome.events)
    }

    /// Returns how far this side is worth showing, if the runs diverge at `parting`.
    fn end(&self, parting: Millis) -> Millis {
        let recorded = self.run.recorded();
        let last = recorded.last().map_or(Millis(0), |event| event.at);
        let last_change = self.outcome.last_change().map(|index| recorded[index].at);
        let key_moment = last_change.unwrap_or_default().max(parting);
        last.min(self.run.horizon(key_moment))
    }
}

/// Two runs side by side, and the point where they diverge.
#[derive(Clone, Debug)]
pub struct Comparison<P: Protocol = Any> {
    /// The left side and the right side.
    pub sides: [Side<P>; 2],
    /// The single-decree rule that the two sides differ in, if this compares a run with and without a rule. A
    /// `Mutation` names a rule by the way in which it is broken.
    pub rule: Option<Mutation>,
    /// Like `rule`, but for a rule of any protocol.
    pub any_rule: Option<AnyMutation>,
    /// The point where the runs diverge, or `None` if they have the same events.
    pub parting: Option<Parting>,
    /// The time of the last event in either run. A run that retries forever counts only until shortly after its last
    /// command or result, so that it does not crowd out the other.
    pub end: Millis,
}

impl<P: Protocol + 'static> Comparison<P> {
    /// Compares two runs, or two branches of one run.
    pub fn new(mut sides: [Side<P>; 2]) -> Self {
        let parting = Parting::of(&sides[0].run, &sides[1].run);
        let parts_at = parting.as_ref().map_or(Millis(0), |parting| parting.at);
        let end = sides[0].end(parts_at).max(sides[1].end(parts_at));
        for side in &mut sides {
            let recorded = side.run.recorded().iter();
            side.outcome.events = recorded.take_while(|event| event.at <= end).count();
        }
        Self {
            parting,
            sides,
            rule: None,
            any_rule: None,
            end,
        }
    }

    /// Formats a time for display: "120 ms", or "act 3" in manual delivery, where time counts the user's actions.
    pub fn moment(&self, at: Millis) -> String {
        self.sides[0].run.cluster().moment(at)
    }

    /// Returns the time of the latest event before `time` in either run, or 0 if there is none.
    pub fn moment_before(&self, time: Millis) -> Millis {
        let last = |side: &Side<P>| {
            let recorded = side.run.recorded();
            let mut times = recorded.iter().rev().map(|event| event.at);
            times.find(|&at| at < time)
        };
        let times = self.sides.iter().filter_map(last);
        times.max().unwrap_or_default()
    }

    /// Swaps the left and the right side.
    pub fn swapped(mut self) -> Self {
        self.sides.swap(0, 1);
        if let Some(parting) = &mut self.parting {
            parting.says.swap(0, 1);
        }
        self
    }
}

impl Comparison {
    /// Compares the run's current branch with the rule (left) and without it (right).
    ///
    /// # Errors
    /// Fails if the run's protocol has no such rule.
    pub fn of_rule(run: &Run, rule: Mutation) -> Result<Self, SetupError> {
        Self::of_any_rule(run, rule.into())
    }

    /// Like [`Comparison::of_rule`], for a rule of any protocol. If several protocols have a rule of this name, the
    /// rule of the run's protocol is used.
    ///
    /// # Errors
    /// Fails if the run's protocol has no such rule.
    pub fn of_any_rule(run: &Run, rule: AnyMutation) -> Result<Self, SetupError> {
        let in_protocol = run.scenario().setup.protocol.rule_named(rule.name());
        Self::of_rule_within(run, in_protocol.unwrap_or(rule), limits::LINK_EVENTS)
    }

    /// Compares the run with and without `rule`. Each side may add at most `max_work` to the cost of the run.
    fn of_rule_within(run: &Run, rule: AnyMutation, max_work: u64) -> Result<Self, SetupError> {
        let played = run.end().time;
        let side = |run, name: &str, title: &str| {
            Side::within(run, name.into(), title.into(), played, max_work)
        };
        let (run, other) = (run.clone(), rule::toggled(run, rule)?);
        // `has_rule` is true if the setup has the mutation, that is, if it breaks the rule.
        let (intact, broken) = match run.scenario().setup.has_rule(rule) {
            true => (other, run),
            false => (run, other),
        };
        let (with, without) = rule::titles(rule);
        Ok(Self {
            rule: rule.single(),
            any_rule: Some(rule),
            ..Self::new([
                side(intact, t!("With the rule"), with),
                side(broken, t!("Without it"), without),
            ])
        })
    }

    /// Like [`Comparison::most_telling`], but falls back to `PromiseHidesVote` if that picks a Multi-Paxos rule.
    pub fn telling_rule(run: &Run) -> Mutation {
        let rule = Self::most_telling(run).single();
        rule.unwrap_or(Mutation::PromiseHidesVote)
    }

    /// Returns the most instructive rule to compare a run with and without.
    ///
    /// In order of preference, that is a rule that the run already breaks, a rule whose removal violates an invariant,
    /// or a rule whose removal changes any event.
    pub fn most_telling(run: &Run) -> AnyMutation {
        let setup = &run.scenario().setup;
        // Every rule is tried, so each gets only a fraction of the cost limit.
        let max_work = limits::LINK_EVENTS / 10;
        // A higher score is more instructive. The right side, `sides[1]`, is the run without the rule.
        let score = |rule: &AnyMutation| match Self::of_rule_within(run, *rule, max_work) {
            Ok(both) if both.sides[1].standing(usize::MAX).wrong => 3,
            Ok(both) if both.parting.is_some() => 2,
            Ok(_) => 1,
            Err(_) => 0,
        };
        // `max_by_key` returns the last of equal maxima, so reverse the list to get the first.
        let best = || setup.possible_rules().into_iter().rev().max_by_key(score);
        let rule = setup.rules().first().copied().or_else(best);
        rule.unwrap_or(Mutation::PromiseHidesVote.into())
    }
}

#[cfg(test)]
mod tests;
