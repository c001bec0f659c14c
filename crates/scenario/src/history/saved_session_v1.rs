//! Reads a run from a version 1 saved session: JSON in which each branch's commands are a scenario script.
//!
//! This format is no longer written, but must stay readable, because browsers and files still hold such sessions.
//! `KEPT`, the size limit of a saved session, also bounds each list and string in it.

use std::sync::Arc;

use crate::scenario::fields::{Field, Read};
use crate::scenario::limits::{KEPT, LATEST};
use crate::scenario::{Scenario, ScenarioError};
use crate::simulation::Millis;

use super::branch::{Branch, Recorded};
use super::run::restore::{RebuildError, ReplayBudget, RunInputs};
use super::shared_list::SharedList;
use super::{BranchId, Position, Run};

impl Run {
    /// Reads a run and replays it.
    pub(super) fn from_json(field: &Field, budget: &mut ReplayBudget) -> Read<Self> {
        let object = field.object(&["scenario", "branches", "shown", "cursor", "cut"])?;
        let scenario = object.need("scenario")?;
        let scenario = match Scenario::parse_unfinished(scenario.text(KEPT)?) {
            Ok(found) => Arc::new(found),
            Err(error) => return scenario.wrong(format_args!("is not a scenario: {error}")),
        };
        let shown = object.need("shown")?;
        let list = object.need("branches")?;
        let branches = list.items(KEPT)?.map(|item| branch(&item.of(&list)));
        let [cursor] = positions(&object.need("cursor")?)?;
        let cut = object.get("cut").map(|field| positions::<1>(&field));
        let inputs = RunInputs {
            cut: cut.transpose()?.map(|[cut]| cut),
            scenario,
            branches: branches.collect::<Read<_>>()?,
            shown: BranchId(shown.small(0..=BranchId::MAX_IN_SESSION.0)?),
            cursor,
        };
        Run::rebuild(inputs, budget).or_else(|RebuildError { branch, why }| {
            // The replay reports only the branch's index. Look up its JSON field, so that the error has a line and
            // column. Without an index the error is about `shown`, so use the index `KEPT`, which is past the end of
            // any list.
            let item = list.items(KEPT)?.nth(branch.unwrap_or(KEPT));
            match item {
                Some(item) => item.of(&list).wrong(why),
                None => shown.wrong(why),
            }
        })
    }
}

/// Reads one branch.
fn branch(field: &Field) -> Read<Branch> {
    let object = field.object(&["id", "name", "parent", "places", "script", "steps"])?;
    let mut commands = SharedList::default();
    if let Some(script) = object.get("script") {
        let read: Result<Scenario, ScenarioError> = Scenario::parse_unfinished(script.text(KEPT)?);
        let read = match read {
            Ok(read) => read.script,
            Err(error) => return script.wrong(format_args!("cannot be read: {error}")),
        };
        let steps = object.need("steps")?;
        let numbers = numbers(&steps, KEPT)?;
        // Each command has two numbers: its step, and 1 plus the id of the branch that it forked from (or 0).
        if numbers.len() != 2 * read.len() {
            return steps.wrong("must have two numbers per command");
        }
        for ((time, command), numbers) in read.into_iter().zip(numbers.chunks(2)) {
            let at = Position {
                steps: numbers[0],
                time,
            };
            let opened_from = numbers[1].checked_sub(1).map(|id| BranchId(id as u32));
            commands.push(Recorded {
                at,
                command,
                opened_from,
            });
        }
    }
    let [fork, end, left_at] = positions(&object.need("places")?)?;
    let small = |field: Field| field.small(0..=BranchId::MAX_IN_SESSION.0).map(BranchId);
    let mut read = Branch::first();
    read.id = small(object.need("id")?)?;
    read.parent = object.get("parent").map(small).transpose()?;
    if let Some(name) = object.get("name") {
        read.rename(name.text(KEPT)?);
    }
    read.commands = commands;
    read.fork = fork;
    read.end = end;
    read.left_at = left_at;
    Ok(read)
}

fn numbers(field: &Field, limit: usize) -> Read<Vec<u64>> {
    let items = field.items(limit)?;
    items.map(|item| item.of(field).whole(0..=LATEST)).collect()
}

/// Reads `N` positions from a flat list, in which each is a step count followed by a time.
fn positions<const N: usize>(field: &Field) -> Read<[Position; N]> {
    let numbers = numbers(field, 2 * N)?;
    if numbers.len() != 2 * N {
        return field.wrong(format_args!("must have {} numbers", 2 * N));
    }
    Ok(std::array::from_fn(|index| Position {
        steps: numbers[2 * index],
        time: Millis(numbers[2 * index + 1]),
    }))
}
