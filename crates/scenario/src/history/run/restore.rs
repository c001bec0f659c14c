//! A run made again from what was chosen in it: a kept session and a link both come back this way.

use std::sync::Arc;

use crate::protocol::Protocol;
use crate::scenario::Scenario;

use super::super::branch::{BRANCH_COST, Branch, BranchId};
use super::super::position::Position;
use super::Run;

/// What was chosen in a run, from which all else follows.
///
/// It may come from anywhere: [`Run::rebuild`] believes none of it before it was played.
#[derive(Clone)]
pub(in super::super) struct Choices {
    pub(in super::super) scenario: Arc<Scenario>,
    pub(in super::super) branches: Vec<Branch>,
    pub(in super::super) shown: BranchId,
    /// Where the shown line was cut by taking a command back.
    pub(in super::super) cut: Option<Position>,
    pub(in super::super) cursor: Position,
}

/// Why choices make no run: what is wrong about the branch in this place of the list, or else
/// about which one is shown.
#[derive(Debug)]
pub(in super::super) struct Wrong {
    pub(in super::super) branch: Option<usize>,
    pub(in super::super) why: String,
}

impl Run {
    /// Like [`Run::rebuild_from`], for the built-in protocol that the scenario names.
    pub(in super::super) fn rebuild(
        choices: Choices,
        playing: &mut Playing,
    ) -> Result<Self, Wrong> {
        let start = playing.begin(&choices.scenario);
        let start = start.map_err(|why| Wrong {
            branch: Some(0),
            why,
        })?;
        Self::rebuild_from(&start, choices, playing)
    }
}

impl<P: Protocol> Run<P> {
    /// Plays again what was chosen, as long as what is left of the budget does for its steps and
    /// events. A place that is on no line becomes the nearest one before.
    pub(in super::super) fn rebuild_from(
        start: &Self,
        choices: Choices,
        playing: &mut Playing,
    ) -> Result<Self, Wrong> {
        let mut branches: Vec<Branch> = Vec::new();
        let mut found = None;
        for (index, mut branch) in choices.branches.into_iter().enumerate() {
            let wrong = |why: String| Wrong {
                branch: Some(index),
                why,
            };
            if branches.last().is_some_and(|last| last.id >= branch.id) {
                return Err(wrong("must have a higher id than earlier branches".into()));
            }
            // Their ids rise, and there may be many.
            let known = |id| branches.binary_search_by_key(&id, Branch::id).is_ok();
            if branch.parent.is_some_and(|id| !known(id)) {
                let why = "must have an earlier branch as its parent";
                return Err(wrong(why.into()));
            }
            // Each from the start, also what it has in common with others: a text may say anything of
            // its branches, and only what was played is known to be possible.
            let run = playing.play(start, &branch).map_err(wrong)?;
            branch.fork = run.nearest(branch.fork);
            branch.left_at = run.nearest(branch.left_at);
            branch.work = run.branch().work;
            if branch.id == choices.shown {
                found = Some((index, run));
            }
            branches.push(branch);
        }
        let Some((index, mut run)) = found else {
            return Err(Wrong {
                branch: None,
                why: "is not a branch".into(),
            });
        };
        // Numbers are never given again, also not those of branches that were deleted.
        run.next_branch = branches.last().map_or(1, |last| last.id.0 + 1);
        run.branches = branches;
        run.shown = index;
        if let Some(cut) = choices.cut {
            run.cut_at(cut);
        }
        run.seek_to(choices.cursor);
        Ok(run)
    }

    /// Returns whether the same was chosen in both: they differ at most in how far they were
    /// played, in what is shown and in names.
    pub fn is_same_choice(&self, other: &Self) -> bool {
        let same = |(one, other): (&Branch, &Branch)| {
            one.id == other.id && one.has_only(&other.commands, other.commands.len())
        };
        let (mine, its) = (&*self.scenario, &*other.scenario);
        mine.setup == its.setup
            && mine.script == its.script
            && mine.asked == its.asked
            && self.narration == other.narration
            && self.branches.len() == other.branches.len()
            && self.branches.iter().zip(&other.branches).all(same)
    }
}

/// What may still be played: steps of all branches together, and what they cost.
pub(in super::super) struct Playing {
    left: u64,
    of: u64,
}

impl Playing {
    pub(in super::super) fn at_most(budget: u64) -> Self {
        Self {
            left: budget,
            of: budget,
        }
    }

    /// Returns the start of every branch.
    fn begin(&mut self, scenario: &Arc<Scenario>) -> Result<Run, String> {
        self.spend(scenario.setup.processes.len() as u64)?;
        Run::new(scenario.clone()).map_err(|error| format!("cannot be run: {error}"))
    }

    /// A run that has only this branch, played to its end.
    fn play<P: Protocol>(&mut self, start: &Run<P>, branch: &Branch) -> Result<Run<P>, String> {
        let size = start.scenario.setup.processes.len() as u64;
        // Also a branch in which nothing happens costs something: a text may have a million of
        // them.
        self.spend(BRANCH_COST + size)?;
        let mut run = start.clone();
        for recorded in branch.commands.range(0..branch.commands.len()) {
            self.drive(&mut run, recorded.at)?;
            let named = recorded.command.processes();
            // A cluster may rely on it that whoever is named has been there from the start, or is
            // to join.
            if named.iter().any(|id| u64::from(id.0) >= size) {
                return Err("names an unknown process".into());
            }
            let before = run.cluster.work();
            run.apply(recorded.command.clone());
            self.spend(1 + run.cluster.work() - before)?;
        }
        self.drive(&mut run, branch.end)?;
        Ok(run)
    }

    /// Plays on to a place that was seen before.
    fn drive<P: Protocol>(&mut self, run: &mut Run<P>, to: Position) -> Result<(), String> {
        while run.cursor.steps < to.steps {
            let before = run.cluster.work();
            if !run.step() {
                return Err("has more steps than the run allows".into());
            }
            self.spend(1 + run.cluster.work() - before)?;
        }
        // Between the last step and this place nothing may be due, or the place lies after something
        // that did not happen.
        let early = run.cluster.next_due().is_some_and(|due| due <= to.time);
        if run.cursor.steps > to.steps || run.cursor.time > to.time {
            return Err("goes back in time".into());
        }
        if run.cursor.time < to.time {
            if early {
                return Err("skips an event that is due".into());
            }
            run.run_until(to.time);
        }
        Ok(())
    }

    fn spend(&mut self, cost: u64) -> Result<(), String> {
        match self.left.checked_sub(cost) {
            Some(left) => self.left = left,
            None => {
                let of = self.of;
                return Err(format!("exceeds the replay limit of {of} events"));
            }
        }
        Ok(())
    }
}
