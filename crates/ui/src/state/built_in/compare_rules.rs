//! Starts comparisons for the built-in protocols: of a run with and without a rule, or of the runs of two share links.
//!
//! An `AnyMutation` names the rule to break. A comparison's `parting` is the point where its runs diverge. An *embed*
//! is this page inside a frame of another site, the *host page*.

use crate::base::t;
use crate::compare::{Comparison, Side, Standing, differing};
use crate::history::Run;
use crate::protocol::AnyMutation;
use crate::scenario::{About, built_in};
use crate::simulation::Millis;

use crate::state::{Comparing, Editing, Page, TimeAction, shown_branch};

impl Comparing for Page {
    fn differing(runs: [&Run; 2]) -> [Vec<About>; 2] {
        differing(runs)
    }

    fn standing_as(&self, side: &Side) -> Standing {
        side.standing(self.run().events().len())
    }

    /// Compares the run with and without the rule that changes it most. If no rule changes the run, compares the
    /// protocol's example lesson instead.
    fn compare_any_rule(&mut self) {
        let compare = |run: &Run| Comparison::of_any_rule(run, Comparison::most_telling(run));
        let compared = compare(&self.run());
        match compared {
            Ok(same) if same.parting.is_none() => {
                let example = built_in(self.profile().example)
                    .and_then(|scenario| Run::new(scenario.into()).ok());
                let Some(example) = example else { return };
                if let Ok(comparison) = compare(&example) {
                    let text = t!(
                        "No broken rule changes your run, so this compares the lesson “{title}”.",
                        title = example.scenario().shown_title()
                    );
                    self.show_comparison(comparison, None);
                    self.notify(text);
                }
            }
            Ok(comparison) => self.show_comparison(comparison, None),
            Err(error) => self.warn(t!("Cannot compare: {reason}.", reason = error)),
        }
    }

    fn return_with_rule(&mut self, rule: AnyMutation, now: Millis, why: String) {
        self.reduce_time(TimeAction::RunTo(now));
        let compared = Comparison::of_any_rule(&self.run(), rule).ok();
        let before_effect = compared.and_then(|both| {
            let at = both.parting.as_ref()?.at;
            (at <= now).then(|| both.moment_before(at))
        });
        let mut notice = vec![why.as_str()];
        if self.run().branches().len() > 1 {
            notice.push(t!("This applies to all branches."));
        }
        if let Some(time) = before_effect {
            self.reduce_time(TimeAction::Seek(time));
            notice.push(t!("The run rewinds."));
        }
        self.notify_of_new_run(&notice);
    }

    /// Compares the run with and without this rule.
    fn compare_rule(&mut self, rule: AnyMutation) {
        let compared =
            Comparison::of_any_rule(self.compared_example().unwrap_or(&self.run()), rule);
        match compared {
            Ok(comparison) => {
                if self.embed.is_some() {
                    self.adopt_played_run(&comparison);
                }
                self.show_comparison(comparison, None);
            }
            Err(error) => self.warn(t!("Cannot compare: {reason}.", reason = error)),
        }
    }
}

impl Page {
    /// Returns the run of the protocol's example lesson, while `compare_any_rule` compares that in place of the user's
    /// run.
    pub fn compared_example(&self) -> Option<&Run> {
        let comparison = &self.side_by_side()?.comparison;
        let is_example = |run: &&Run| {
            run.scenario().id == self.profile().example && run.scenario().setup.rules().is_empty()
        };
        let is_replaced =
            comparison.any_rule.is_some() && self.scenario().id != self.profile().example;
        let mut runs = comparison.sides.iter().map(|side| &side.run);
        runs.find(|run| is_replaced && is_example(run))
    }

    /// Replaces an embed's run with the comparison's copy, which has been simulated to its end. The embed reports that
    /// run's events to the host page, so they must all be recorded.
    fn adopt_played_run(&mut self, comparison: &Comparison) {
        let mut session = self.session.borrow_mut();
        let shown = session.run().id();
        if let Some(side) = comparison.sides.iter().find(|side| side.run.id() == shown) {
            *session.run_mut() = side.run.clone();
        }
    }

    /// Compares the runs of two links. If a link is invalid, shows a notice and returns `false`.
    pub(in crate::state) fn compare_links(&mut self, one: &str, other: &str) -> bool {
        let other = match Run::from_link(other) {
            Ok(other) => other,
            Err(error) => {
                self.warn(t!("Cannot open this run: {reason}.", reason = error));
                return false;
            }
        };
        if !self.open_link(one) {
            return false;
        }
        let first = shown_branch(&self.run());
        let mut second = shown_branch(&other);
        // Links to two branches of one run have the same scenario and commands, and differ only in which branch is
        // shown.
        if self.run().is_same_choice(&other) {
            second = (self.run().id(), other.branch().id());
        } else {
            let mut session = self.session.borrow_mut();
            session.add(other);
            session.show(first.0);
        }
        self.compare_branches([first, second]);
        true
    }

    /// Compares the shown run with and without the rule that the embed's URL names, if any.
    pub(in crate::state) fn compare_as_asked(&mut self) {
        if let Some(rule) = self.tools.asked_rule {
            self.compare_rule(rule);
        }
    }
}
