//! Describes the contents of a run as JSON, so that what the current code reads from a share link or saved session can
//! be compared with what an earlier release read. The recorded descriptions were made by compiling this file against
//! each release.

use paxos_playground::history::{Position, Run};
use paxos_playground::scenario::{Scenario, built_in};
use serde_json::{Value, json};

pub fn describe(run: &Run) -> Value {
    let position = |at: Position| [at.steps, at.time.0];
    let branches = run.branches().iter().map(|branch| {
        let mut run = run.clone();
        run.switch(branch.id()).unwrap();
        let cursor = position(run.cursor());
        run.seek(branch.end().time);
        let commands = run
            .commands()
            .map(|(at, command)| (at.time, command.clone()));
        // Wrap the branch's commands in a scenario, only to serialize them as its script.
        let script = Scenario::new(run.scenario().setup.clone(), commands.collect());
        json!({
            "id": branch.id().0,
            "name": branch.name(),
            "parent": branch.parent().map(|id| id.0),
            "fork": position(branch.fork()),
            "end": position(branch.end()),
            "cursor": cursor,
            "commands": file(&script)["script"],
            "events": run.events().len(),
        })
    });
    json!({
        "scenario": without_library_prose(run.scenario()),
        "branches": branches.collect::<Vec<_>>(),
        "shown": run.branch().id().0,
        "cursor": position(run.cursor()),
    })
}

/// Returns the scenario's file contents as a JSON value.
pub fn file(scenario: &Scenario) -> Value {
    serde_json::from_str(&scenario.to_json()).unwrap()
}

/// Returns the scenario's JSON, leaving out its title, summary or notes if they equal those of the built-in scenario
/// with the same id. Built-in prose may be reworded, but text that a user wrote must survive.
fn without_library_prose(scenario: &Scenario) -> Value {
    let mut fields = file(scenario);
    let library = built_in(&scenario.id).map_or(Value::Null, |known| file(&known));
    fields.as_object_mut().unwrap().retain(|key, value| {
        !["title", "summary", "notes"].contains(&key.as_str()) || *value != library[key]
    });
    fields
}
